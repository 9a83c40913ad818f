/**
 * Models the network between hosts: paths with latency, bandwidth and loss, and their faults.
 *
 * A message passes the sender's interface, the link if the pair has its own bandwidth, the
 * receiver's interface, and then half the round trip. Forwarding is cut-through, so only the
 * longest queue and the slowest link count, once. Queueing at the receiver's interface comes before
 * the latency, so messages from different distances queue there in send order. This preserves its
 * rate and needs no event.
 *
 * Not modelled: switches and routes (a path is one hop), ECN, MTU problems, DNS, NAT tables.
 *
 * Source: tests/models/network/*.test.ts.
 */
import { assert } from '../../engine/core/index.ts';
import { type DistributionSpec, mean } from '../../engine/dist/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { NetworkPairScenario, NetworkScenario } from '../../spec/scenario/index.ts';
import { beforeMetricFlush } from '../machine/index.ts';
import { Connection, type ConnectionOptions } from './connection.ts';
import { Lane } from './lane.ts';
import { lossyLink } from './limits.ts';
import { NetworkLink } from './link.ts';
import { Path } from './path.ts';
import { PathWaits } from './path-waits.ts';
import { Tcp } from './tcp.ts';

export type HostId = number;
export type DisturbanceId = number;
export type PartitionId = DisturbanceId;
export type PartitionMode = 'blackhole' | 'reset';

export interface NetworkHost {
  readonly name: string;
  /** The machine name used in the network interface's metrics. Defaults to `name`. */
  readonly machine?: string;
  readonly zone: string;
  /**
   * Other names for the host in the scenario's network pairs, such as an etcd member or 'client'.
   */
  readonly aliases?: readonly string[];
  /** Names in network pairs that it shares with other hosts, such as `nodes`. */
  readonly groups?: readonly string[];
  /** The host represents many machines with their own NICs, so its bandwidth is unlimited. */
  readonly isCrowd?: boolean;
  /** Whether this is a client host, whose round-trip time is `clientRtt`. */
  readonly client?: boolean;
}

/** Event types shared by all connections. `a` is the connection's index, `b` its generation. */
export interface NetworkEvents {
  readonly retransmit: number;
  readonly idleCheck: number;
  readonly stall: number;
  readonly dial: number;
  readonly dialAnswer: number;
  readonly dialTimeout: number;
}

interface Disturbance {
  readonly id: DisturbanceId;
  readonly touches: (path: Path) => boolean;
  readonly begin: (path: Path) => void;
  readonly end: (path: Path) => void;
}

export class Network {
  readonly hosts: readonly NetworkHost[];
  readonly connections: Connection[] = [];
  /** Gives clients on server hosts paths of their own. Set it before the first connection. */
  separatesPeerPort = false;
  private readonly clientPaths = new Set<Path>();
  private readonly ctx: ModelContext;
  private readonly options: NetworkScenario;
  private readonly tcp: Tcp;
  private readonly events: NetworkEvents;
  private readonly out: readonly NetworkLink[];
  private readonly in: readonly NetworkLink[];
  private readonly paths = new Map<number, Path>();
  private readonly ids = new Map<string, HostId>();
  private disturbances: Disturbance[] = [];
  private lastDisturbance = 0;

  constructor(ctx: ModelContext, o: NetworkScenario, hosts: readonly NetworkHost[]) {
    this.ctx = ctx;
    this.options = o;
    this.hosts = hosts;
    this.tcp = new Tcp(ctx.constants, o.congestionControl === 'bbr');
    for (let id = 0; id < hosts.length; id++) {
      for (const name of [hosts[id].name, ...(hosts[id].aliases ?? [])]) this.ids.set(name, id);
    }
    this.out = hosts.map((host) => this.interfaceLink(host, 'out'));
    this.in = hosts.map((host) => this.interfaceLink(host, 'in'));
    const type = (name: string, handle: (connection: Connection, life: number) => void) =>
      ctx.sim.eventType(`network/${name}`, (index, life) => {
        handle(this.connections[index], life);
      });
    this.events = {
      retransmit: type('retransmit', (connection, life) => connection.retransmit(life)),
      idleCheck: type('idleCheck', (connection, life) => connection.idleCheck(life)),
      stall: type('stall', (connection, life) => connection.stall(life)),
      dial: type('dial', (connection, life) => connection.dialStep(life, false)),
      dialAnswer: type('dialAnswer', (connection, life) => connection.dialStep(life, true)),
      dialTimeout: type('dialTimeout', (connection, life) => connection.dialTimeout(life)),
    };
    if (this.limited) beforeMetricFlush(ctx, 'network', () => this.settle());
  }

  /** Id of a host by its name or alias. */
  host(name: string): HostId {
    const id = this.ids.get(name);
    if (id === undefined) assert(false, `the network knows no host ${name}`);
    return id;
  }

  /** An established connection in one direction. `name` is unique: it names its random streams. */
  connect(name: string, from: HostId, to: HostId, o: ConnectionOptions = {}): Connection {
    const path = this.path(from, to, o.isOfClient);
    const index = this.connections.length;
    const { ctx, tcp, events } = this;
    const connection = new Connection(ctx.sim, tcp, events, index, name, path, o);
    this.connections.push(connection);
    path.connections.push(connection);
    return connection;
  }

  /** Calls the listener whenever a connection from one host to the other sends a message. */
  onMessage(from: HostId, to: HostId, listener: () => void): void {
    this.path(from, to).onMessage = listener;
  }

  /** Round trip between two hosts as it is now. */
  rttNs(from: HostId, to: HostId): number {
    return this.path(from, to).rttNs;
  }

  waitsOf(from: HostId, to: HostId): PathWaits {
    return this.path(from, to).waits;
  }

  /** Whether no partition separates two hosts that have connections to each other. */
  isOpen(a: string, b: string): boolean {
    if (this.disturbances.length === 0) return true;
    return this.paths.get(this.host(a) * this.hosts.length + this.host(b))?.open ?? true;
  }

  /** Like `isOpen`, for hosts that have no connection. */
  reaches(a: string, b: string): boolean {
    return this.disturbances.length === 0 || this.path(this.host(a), this.host(b)).open;
  }

  /** Returns the lane that lightweight client streams share from one host to another. */
  lane(from: HostId, to: HostId): Lane {
    const path = this.path(from, to, true);
    if (path.lane !== null) return path.lane;
    const name = `lane/${this.hosts[from].name}->${this.hosts[to].name}`;
    path.lane = new Lane(this.ctx.sim, this.tcp, name, path);
    return path.lane;
  }

  /** Blocks traffic from A to B and, unless `oneWay`, from B to A. */
  partition(
    groupA: readonly HostId[],
    groupB: readonly HostId[],
    o: { readonly oneWay?: boolean; readonly mode: PartitionMode; readonly isOfPeers?: boolean },
  ): PartitionId {
    const field = o.mode === 'blackhole' ? 'blackholes' : 'resets';
    const isBetween = between(groupA, groupB, o.oneWay ?? false);
    return this.disturb({
      touches: (path) => isBetween(path) && !(o.isOfPeers && this.clientPaths.has(path)),
      begin: (path) => {
        path[field]++;
      },
      end: (path) => {
        path[field]--;
      },
    });
  }

  /** Drops all traffic to and from a host, as after a power or cable failure. */
  isolate(host: HostId): PartitionId {
    return this.partition([host], [...this.hosts.keys()], { mode: 'blackhole' });
  }

  /**
   * Adds `addNs` of latency in each direction between the two groups. The caller will `heal` it
   * after `forNs`, which a long transfer must know when it is sent.
   */
  addDelay(
    groupA: readonly HostId[],
    groupB: readonly HostId[],
    addNs: number,
    forNs = Infinity,
  ): DisturbanceId {
    const untilNs = this.ctx.sim.nowNs + forNs;
    const { waits } = this.ctx.metrics;
    for (const kind of ['peer-latency', 'client-latency']) waits.impair(waits.place(kind));
    return this.disturb({
      touches: between(groupA, groupB, false),
      begin: (path) => path.addDelay(addNs, untilNs),
      end: (path) => path.removeDelay(addNs, untilNs),
    });
  }

  /** Drops segments between the two groups with at least this probability, in each direction. */
  setLoss(
    groupA: readonly HostId[],
    groupB: readonly HostId[],
    probability: number,
    forNs = Infinity,
  ): DisturbanceId {
    const untilNs = this.ctx.sim.nowNs + forNs;
    assert(probability >= 0 && probability < 1, 'loss probability must be in [0, 1)');
    const { waits } = this.ctx.metrics;
    waits.impair(waits.place('packet-loss', lossyLink(this.options) ?? ''));
    return this.disturb({
      touches: between(groupA, groupB, false),
      begin: (path) => path.addLoss(probability, untilNs),
      end: (path) => path.removeLoss(probability, untilNs),
    });
  }

  /** Ends a partition, an added delay or a loss. */
  heal(id: DisturbanceId): void {
    const found = this.disturbances.find((d) => d.id === id);
    assert(found !== undefined, `network fault ${id} is not active`);
    this.disturbances = this.disturbances.filter((d) => d !== found);
    for (const path of this.paths.values()) {
      if (!found.touches(path)) continue;
      this.change(path, found.end);
    }
  }

  private disturb(parts: Omit<Disturbance, 'id'>): DisturbanceId {
    const disturbance = { id: ++this.lastDisturbance, ...parts };
    this.disturbances.push(disturbance);
    for (const path of this.paths.values()) {
      if (disturbance.touches(path)) this.change(path, disturbance.begin);
    }
    return disturbance.id;
  }

  /** Applies a change to a path. If that partitions or heals it, notifies both directions. */
  private change(path: Path, apply: (path: Path) => void): void {
    const wasOpen = path.open;
    const refused = path.refuses;
    apply(path);
    const cut = (wasOpen && !path.open) || (!refused && path.refuses);
    const healed = !wasOpen && path.open;
    if (!cut && !healed) return;
    for (const side of [path, path.back]) {
      if (cut) side.waits.partitions.begin(this.ctx.sim.nowNs);
      else side.waits.partitions.end(this.ctx.sim.nowNs);
      for (const connection of side.connections) {
        if (cut) connection.pathCut();
        else connection.pathHealed();
      }
      const change = path.refuses ? 'refused' : 'cut';
      side.lane?.changed(healed ? 'healed' : change);
    }
  }

  private path(from: HostId, to: HostId, isOfClient = false): Path {
    const { hosts } = this;
    const isApart =
      isOfClient &&
      this.separatesPeerPort &&
      from !== to &&
      !hosts[from].client &&
      !hosts[to].client;
    const offset = isApart ? hosts.length * hosts.length : 0;
    const key = offset + from * hosts.length + to;
    const known = this.paths.get(key);
    if (known !== undefined) return known;
    const path = this.createPath(from, to);
    this.paths.set(key, path);
    if (from === to) return path;
    const back = this.createPath(to, from);
    this.paths.set(offset + to * hosts.length + from, back);
    if (isApart) this.clientPaths.add(path).add(back);
    path.back = back;
    back.back = path;
    for (const disturbance of this.disturbances) {
      if (disturbance.touches(path)) disturbance.begin(path);
      if (disturbance.touches(back)) disturbance.begin(back);
    }
    if (!path.open)
      for (const { waits } of [path, back]) waits.partitions.begin(this.ctx.sim.nowNs);
    return path;
  }

  private createPath(from: HostId, to: HostId): Path {
    const { options, ctx } = this;
    const lossy = lossyLink(options) ?? '';
    const waitsOf = (rtt: DistributionSpec): PathWaits =>
      new PathWaits(ctx.metrics.waits, `${from} ${to}`, mean(rtt) / 2, lossy);
    if (from === to) {
      const value = ctx.constants.get('network.loopbackRttNs');
      const rtt: DistributionSpec = { kind: 'constant', value };
      return new Path({ from, to, rtt, lossProbability: 0, links: [], waits: waitsOf(rtt) });
    }
    const pair = pairBetween(this.options.pairs, this.hosts[from], this.hosts[to]);
    const client = this.hosts[from].client === true || this.hosts[to].client === true;
    const links: NetworkLink[] = this.limited ? [this.out[from], this.in[to]] : [];
    if (pair !== null && pair.bandwidthBytesPerSecond < options.bandwidthBytesPerSecond) {
      const name = `${this.hosts[from].name}-${this.hosts[to].name}/wire`;
      const wire = this.link(name, pair.bandwidthBytesPerSecond);
      links.splice(1, 0, wire);
      this.wires.push(wire);
    }
    const peerLoss = client ? undefined : options.peerLossProbability;
    const rtt = pair?.rtt ?? (client ? options.clientRtt : options.peerRtt);
    return new Path({
      from,
      to,
      rtt,
      waits: waitsOf(rtt),
      lossProbability: pair?.lossProbability ?? peerLoss ?? options.lossProbability,
      links,
    });
  }

  private readonly wires: NetworkLink[] = [];

  private get limited(): boolean {
    return this.options.bandwidthBytesPerSecond !== Infinity;
  }

  private interfaceLink({ name, machine = name, isCrowd }: NetworkHost, way: string): NetworkLink {
    const bytesPerSecond = isCrowd === true ? Infinity : this.options.bandwidthBytesPerSecond;
    return this.link(`${machine}/nic/${way}`, bytesPerSecond);
  }

  private link(name: string, bytesPerSecond: number): NetworkLink {
    const queueBytes = this.ctx.constants.get('network.queueBytes');
    const measured = bytesPerSecond !== Infinity;
    const limit = { kind: 'network-bandwidth', name };
    const probe = measured ? this.ctx.metrics.resource(name, 'server-pool', 1, limit) : null;
    return new NetworkLink(
      bytesPerSecond,
      queueBytes,
      probe,
      this.ctx.metrics.waits.place(limit.kind, name),
    );
  }

  private settle(): void {
    const { nowNs } = this.ctx.sim;
    for (const links of [this.out, this.in, this.wires]) {
      for (const link of links) link.settle(nowNs);
    }
  }
}

/** Returns the most specific network pair that matches both hosts. The last one wins ties. */
export function pairBetween(
  pairs: readonly NetworkPairScenario[],
  a: NetworkHost,
  b: NetworkHost,
): NetworkPairScenario | null {
  let best: NetworkPairScenario | null = null;
  let bestScore = 0;
  for (const pair of pairs) {
    const [x, y] = pair.between;
    const score = Math.max(
      Math.min(1, named(a, x) * named(b, y)) * (named(a, x) + named(b, y)),
      Math.min(1, named(a, y) * named(b, x)) * (named(a, y) + named(b, x)),
    );
    if (score === 0 || score < bestScore) continue;
    best = pair;
    bestScore = score;
  }
  return best;
}

/** Scores a match: 2 for the host's name, alias or group, 1 for its zone, 0 for none. */
function named(host: NetworkHost, name: string): number {
  if (host.name === name || host.aliases?.includes(name) === true) return 2;
  if (host.groups?.includes(name) === true) return 2;
  return host.zone === name ? 1 : 0;
}

function between(a: readonly HostId[], b: readonly HostId[], oneWay: boolean) {
  const inA = new Set(a);
  const inB = new Set(b);
  return (path: Path): boolean => {
    if (path.from === path.to) return false;
    if (inA.has(path.from) && inB.has(path.to)) return true;
    return !oneWay && inB.has(path.from) && inA.has(path.to);
  };
}
