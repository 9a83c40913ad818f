/**
 * Models the client process on one host and its gRPC connections to the members.
 *
 * A killed member, or a network that rejects packets, resets the connections, and pending calls
 * fail. gRPC redials at once and then after 1 s x 1.6^n (+-20 %, at most 120 s;
 * grpc/doc/connection-backoff.md). Until then requests to that member fail at once (Unavailable).
 *
 * A black hole or a machine without power sends no reset. A client with keep-alives notices it
 * after its keep-alive timeout, because gRPC also sets TCP_USER_TIMEOUT to that time (grpc-go
 * internal/transport/http2_client.go). clientv3 has none by default (DialKeepAliveTime), and then
 * waits until Linux stops retransmitting.
 *
 * A member that stops gracefully sends GOAWAY first. Calls and watches in flight continue, new ones
 * find no connection, and redialing begins.
 *
 * Not modelled: the 20 s timeout of a dial that hangs on an unready member; the transit time of a
 * GOAWAY.
 */

import { assert, type EventId, NO_EVENT, type Stream } from '../../engine/core/index.ts';
import type { Connection } from '../network/index.ts';
import type { EtcdMember } from './member.ts';
import { EtcdProcess } from './process.ts';
import { Op, Outcome } from './requests.ts';
import { SerialWork, type WorkProcess } from './serial-work.ts';
import { acceptsHandshake, type EtcdShared } from './shared.ts';
import { tlsCostsOf } from './tls.ts';

const BACKOFF_FIRST_NS = 1e9;
const BACKOFF_FACTOR = 1.6;
const BACKOFF_MAX_NS = 120e9;
const BACKOFF_JITTER = 0.2;
/** How long one attempt to connect may take (grpc/doc/connection-backoff.md: 20 s at least). */
const DIAL_TIMEOUT_NS = 20e9;
/** Linux's default of 15 retransmissions (tcp_retries2), from 200 ms doubling up to 120 s. */
const RETRANSMIT_NS_MAX = 924.6e9;
/** Polling interval while a dial hangs on a member that listens but does not serve yet. */
const READY_LOOK_NS = 50e6;
/** Size of the frames and headers of a request or response. */
const FRAME_BYTES = 96;

export interface ClientPortOptions {
  /** Prefix of random stream and event names: 'clients/HOST', 'kube-apiserver/0/etcd'. */
  readonly name: string;
  /** The client's host name in the network model. */
  readonly networkHost: string;
  /** The machine that the client runs on. */
  readonly hostName: string;
  /** The process that embeds this client; null creates a dedicated process. */
  readonly cpu: WorkProcess | null;
  /** gRPC pings after `timeNs` of silence, and waits `timeoutNs` for any acknowledgement. */
  readonly keepAlive?: { readonly timeNs: number; readonly timeoutNs: number };
}

/** Callbacks to the clients of one workload. */
export interface PortClients {
  receive(slot: number, generation: number): void;
  onConnectionLost(slot: number, generation: number): void;
}

/** Both directions of a connection to a member. They open and fail together. */
interface MemberConnection {
  readonly to: Connection;
  readonly from: Connection;
  backoffNs: number;
  /** 'draining' means that after a GOAWAY only existing calls and watches continue. */
  state: 'connected' | 'draining' | 'dialing' | 'none';
  /** The next attempt to dial. */
  next: EventId;
  /** How often the member was paused. */
  pauses: number;
}

export class ClientPort {
  readonly name: string;
  readonly networkHost: string;
  readonly #process: EtcdProcess | null;
  /** Called when the process runs for a reason other than a timer. */
  readonly #wakers: (() => void)[] = [];
  readonly #onLostListeners: ((member: number) => void)[] = [];
  readonly #onConnectedListeners: (() => void)[] = [];
  /** Per member: the goroutine that reads the connection's watch events sequentially. */
  readonly readers: readonly SerialWork[];
  readonly #shared: EtcdShared;
  /** The client's host and certificate, for TLS handshakes. */
  readonly #own: { readonly host: string; readonly certificate: string };
  readonly #members: readonly EtcdMember[];
  readonly #connections: MemberConnection[];
  readonly #clients = new Map<number, PortClients>();
  readonly #arriveType: number;
  readonly #lostType: number;
  readonly #dialType: number;
  readonly #jitter: Stream;
  /** Charges both ends for a new connection; null without TLS. */
  readonly #shakeHands: ((member: number) => void) | null;
  /** Time from the last frame until an unanswered ping ends a connection. */
  readonly #pingNs: number;
  #pingType: number | undefined;
  #isOpen = true;

  constructor(shared: EtcdShared, members: readonly EtcdMember[], o: ClientPortOptions) {
    this.#shared = shared;
    this.#members = members;
    const { name } = o;
    this.name = name;
    this.#own = { host: o.hostName, certificate: `${name.split('/', 2).join('/')}/etcd` };
    this.#process = o.cpu === null ? ownProcess(shared, name, o.hostName) : null;
    const cpu = o.cpu ?? this.process;
    const { sim, network } = shared;
    this.#jitter = sim.stream(`${name}/backoff`);
    const own = network.host(o.networkHost);
    this.networkHost = o.networkHost;
    const { timeNs = Infinity, timeoutNs = RETRANSMIT_NS_MAX } = o.keepAlive ?? {};
    this.#pingNs = timeNs + timeoutNs;
    this.#connections = members.map((member, index) => {
      const there = network.host(member.name);
      const options = {
        dialTimeoutNs: DIAL_TIMEOUT_NS,
        idleTimeoutNs: this.#pingNs,
        isOfClient: true,
        onDown: () => this.#onDown(index),
        onUp: () => this.#onUp(index),
      };
      const sending = { ackTimeoutNs: timeoutNs, ...options };
      return {
        to: network.connect(`${name}->${member.name}`, own, there, sending),
        from: network.connect(`${member.name}->${name}`, there, own, options),
        backoffNs: BACKOFF_FIRST_NS,
        state: member.inCluster ? 'connected' : 'none',
        next: NO_EVENT,
        pauses: 0,
      };
    });
    this.readers = members.map((member) => new SerialWork(sim, cpu, `${name}/read/${member.name}`));
    this.#shakeHands = handshakesOf(shared, members, cpu, name);
    this.#arriveType = sim.eventType(`${name}/arrive`, (slot, g) => this.#onArrive(slot, g));
    this.#lostType = sim.eventType(`${name}/lost`, (member) => this.#onLost(member));
    this.#dialType = sim.eventType(`${name}/dial`, (member) => {
      this.#connections[member].next = NO_EVENT;
      this.#dial(member);
    });
  }

  /** The dedicated client process. Throws if the client is embedded in another process. */
  get process(): EtcdProcess {
    assert(this.#process !== null, 'this port is part of another process');
    return this.#process;
  }

  register(workload: number, clients: PortClients, onWake: () => void): void {
    this.#clients.set(workload, clients);
    this.#wakers.push(onWake);
  }

  isConnected(member: number): boolean {
    return this.#connections[member].state === 'connected';
  }

  /** Whether a message from the member would arrive now. */
  hears(member: number): boolean {
    const { to, from } = this.#connections[member];
    return from.path.blackholes === 0 && !to.isHalfOpen;
  }

  /** Drops all connections and stops redialing when the client process exits. */
  close(): void {
    this.#isOpen = false;
    for (const connection of this.#connections) {
      connection.state = 'none';
      connection.to.resetIfHalfOpen();
      if (connection.next !== NO_EVENT) this.#shared.sim.cancel(connection.next);
      connection.next = NO_EVENT;
    }
  }

  /** Dials every member after the client process restarts. */
  open(): void {
    this.#isOpen = true;
    for (let member = 0; member < this.#connections.length; member++) {
      this.#connections[member].backoffNs = BACKOFF_FIRST_NS;
      this.#dial(member);
    }
  }

  rttNs(member: number): number {
    return this.#connections[member].to.rttNs;
  }

  /** Called when a connection is gone, after the requests on it have failed. */
  onLost(listener: (member: number) => void): void {
    this.#onLostListeners.push(listener);
  }

  /** Registers a listener for newly established connections. */
  onConnected(listener: () => void): void {
    this.#onConnectedListeners.push(listener);
  }

  /** Sends a watch control message to a member. Returns false if there is no connection. */
  request(member: number, bytes: number, type: number, a: number, b: number): boolean {
    const connection = this.#connections[member];
    return carries(connection) && connection.to.send(FRAME_BYTES + bytes, type, a, b);
  }

  /** Sends the request in `slot` to a member. Returns false if there is no connection. */
  send(member: number, slot: number, generation: number): boolean {
    const connection = this.#connections[member];
    if (connection.state !== 'connected') return false;
    const { requests } = this.#shared;
    const copies = requests.copies[slot];
    const bytes = (FRAME_BYTES + requests.payloadBytes(slot)) * copies;
    return connection.to.send(bytes, this.#members[member].requestArriveType, slot, generation);
  }

  /** Sends a member's response to this client. */
  answer(member: number, slot: number, generation: number): void {
    const { requests } = this.#shared;
    const isRange = requests.op[slot] === Op.range;
    const copies = requests.copies[slot];
    const hasValues = isRange && requests.outcome[slot] !== Outcome.tooLarge;
    const valueBytes = hasValues ? requests.count[slot] * requests.valueBytes[slot] : 0;
    const bytes = (FRAME_BYTES + valueBytes) * copies;
    this.#connections[member].from.send(bytes, this.#arriveType, slot, generation);
  }

  /** Sends a member's watch message to this client. Returns false if there is no connection. */
  deliver(member: number, bytes: number, type: number, a: number, b: number): boolean {
    const connection = this.#connections[member];
    return carries(connection) && connection.from.send(bytes, type, a, b);
  }

  /** Handles a member's GOAWAY (grpc-go clientconn.go `createTransport`, `onClose`). */
  onGoAway(member: number): void {
    const connection = this.#connections[member];
    if (connection.state !== 'connected') return;
    connection.state = 'draining';
    connection.backoffNs = BACKOFF_FIRST_NS;
    this.#dial(member);
  }

  /** Called when a member closes its connections. Its reset takes half a round trip, or is lost. */
  onMemberDown(member: number): void {
    const connection = this.#connections[member];
    if (carries(connection) && !connection.to.closeReceiver()) return;
    const delay = Math.round(connection.to.rttNs / 2);
    this.#shared.sim.schedule(delay, this.#lostType, member, 0);
  }

  /** A paused member's kernel still acknowledges data, so only a keep-alive ping finds it. */
  onMemberPaused(member: number): void {
    if (this.#pingNs === Infinity) return;
    const { sim } = this.#shared;
    this.#pingType ??= sim.eventType(`${this.name}/ping`, (index, pause) => {
      const connection = this.#connections[index];
      const isSilent =
        pause === connection.pauses && this.#members[index].process.state === 'paused';
      if (isSilent && carries(connection)) this.#onLost(index);
    });
    sim.schedule(this.#pingNs, this.#pingType, member, ++this.#connections[member].pauses);
  }

  /** Called when a member is added. A client that is backing off keeps its scheduled redial. */
  onMemberAdded(member: number): void {
    if (this.#connections[member].next === NO_EVENT) this.#dial(member);
  }

  wake(): void {
    for (const waker of this.#wakers) waker();
  }

  #onArrive(slot: number, generation: number): void {
    const { requests } = this.#shared;
    if (!requests.isCurrent(slot, generation)) return;
    this.#clients.get(requests.workload[slot])?.receive(slot, generation);
    this.wake();
  }

  #onLost(member: number): void {
    const connection = this.#connections[member];
    if (!this.#isOpen) return;
    const wasConnected = connection.state === 'connected';
    if (carries(connection)) connection.state = 'none';
    const { requests } = this.#shared;
    for (let slot = 0; slot < requests.capacity; slot++) {
      if (!requests.isSentTo(slot, member)) continue;
      this.#clients.get(requests.workload[slot])?.onConnectionLost(slot, requests.generation[slot]);
    }
    for (const listener of this.#onLostListeners) listener(member);
    // A client that is already backing off keeps its scheduled redial.
    if (!wasConnected && connection.next !== NO_EVENT) return;
    connection.backoffNs = BACKOFF_FIRST_NS;
    this.#dial(member);
  }

  /** Called when one direction of a connection breaks, or its dial fails. */
  #onDown(member: number): void {
    const connection = this.#connections[member];
    for (const direction of [connection.to, connection.from])
      if (!direction.isDown) direction.close();
    if (connection.state === 'dialing') {
      connection.state = 'none';
      this.#dialLater(member);
    } else if (carries(connection)) {
      connection.state = 'none';
      this.#shared.sim.schedule(0, this.#lostType, member);
    }
  }

  #onUp(member: number): void {
    const connection = this.#connections[member];
    if (connection.state !== 'dialing' || !connection.to.up || !connection.from.up) return;
    connection.state = 'none';
    this.#dial(member);
  }

  #dial(member: number): void {
    const connection = this.#connections[member];
    const { to, from, state } = connection;
    if (state === 'connected' || state === 'dialing' || !this.#isOpen) return;
    if (!to.up || !from.up) {
      connection.state = 'dialing';
      for (const direction of [to, from]) if (direction.isDown) direction.reopen();
    } else if (!this.#isWelcome(this.#members[member])) this.#dialLater(member);
    else if (!isServing(this.#members[member])) this.#dialAfter(member, READY_LOOK_NS);
    else {
      connection.state = 'connected';
      this.#shakeHands?.(member);
      for (const listener of this.#onConnectedListeners) listener();
    }
  }

  #isWelcome({ isClosing, isListening, name, host }: EtcdMember): boolean {
    if (!isListening || isClosing) return false;
    const server = { host: host.name, certificate: `${name}/server` };
    return acceptsHandshake(this.#shared, this.#own, server);
  }

  #dialLater(member: number): void {
    const connection = this.#connections[member];
    const spread = 1 + BACKOFF_JITTER * (2 * this.#jitter.uniform() - 1);
    this.#dialAfter(member, Math.round(connection.backoffNs * spread));
    connection.backoffNs = Math.min(BACKOFF_MAX_NS, connection.backoffNs * BACKOFF_FACTOR);
  }

  #dialAfter(member: number, delayNs: number): void {
    const connection = this.#connections[member];
    const { sim } = this.#shared;
    if (connection.next !== NO_EVENT) sim.cancel(connection.next);
    connection.next = sim.schedule(delayNs, this.#dialType, member);
  }
}

function handshakesOf(
  shared: EtcdShared,
  members: readonly EtcdMember[],
  cpu: WorkProcess,
  name: string,
): ((member: number) => void) | null {
  const { handshakeNs } = tlsCostsOf(shared);
  if (handshakeNs === 0) return null;
  const doneType = shared.sim.eventType(`${name}/handshake`, () => {});
  return (member) => {
    members[member].process.executeBeside(handshakeNs);
    cpu.execute(handshakeNs, doneType, 0, 0);
  };
}

/** A paused member's kernel accepts connections, but the gRPC handshake never completes. */
function isServing({ isReady, process }: EtcdMember): boolean {
  return isReady && process.state === 'up';
}

function carries({ state }: MemberConnection): boolean {
  return state === 'connected' || state === 'draining';
}

function ownProcess(shared: EtcdShared, name: string, hostName: string): EtcdProcess {
  const host = shared.hosts.get(hostName);
  if (host === undefined) throw new Error(`no host ${hostName}`);
  const options = { weight: 100, quotaCores: Infinity };
  return new EtcdProcess(shared, name, host, options);
}

/** Network node of the clients on a host. */
export function clientNodeName(hostName: string): string {
  return `clients@${hostName}`;
}
