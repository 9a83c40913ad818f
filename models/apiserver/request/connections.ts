/**
 * Models client connections on the server side: GOAWAY (kubernetes/apiserver
 * pkg/server/filters/goaway.go), and the limit of 100 open streams per connection
 * (pkg/server/secure_serving.go). Requests above the limit wait for a stream, as in an HTTP/2
 * client.
 */
import { assert, type Simulation, type Stream } from '../../../engine/core/index.ts';
import type { User } from '../../../spec/objects/index.ts';
import type { ClassificationCache, Flow, KnownUser } from '../flow-control/classifier.ts';
import type { Arrival } from './held-requests.ts';

const STREAMS_MAX = 100;
/** Probes, load balancers and loopback use negative connection numbers, down to -OWN_MAX. */
const OWN_MAX = 8;
/** The kubelet opens a connection for each probe (pkg/probe/http `DisableKeepAlives`). */
export const PROBE_CONNECTION = -2;

/** One connection, with cached lookups for its user. */
export class ServerConnection implements ClassificationCache {
  /** Open streams. */
  streams = 0;
  /** Requests waiting for a free stream. */
  waiting: Arrival[] | null = null;
  user: User | null = null;
  flows: KnownUser | null = null;
  kind = -1;
  flow: Flow | null = null;
  /** Cached result: whether the user `mastersAsked` is in system:masters. */
  isOfMaster = false;
  mastersAsked: User | null = null;
}

export class ServerConnections {
  readonly #goaways: Stream | null;
  readonly #goawayChance: number;
  /** Indexed by connection number + OWN_MAX. Each dial gets a higher number. */
  readonly #list: (ServerConnection | null)[] = [];

  constructor(sim: Simulation, name: string, goawayChance: number) {
    this.#goawayChance = goawayChance;
    this.#goaways = goawayChance > 0 ? sim.stream(`${name}/goaway`) : null;
  }

  of(number: number): ServerConnection {
    const list = this.#list;
    const at = number + OWN_MAX;
    if (at < 0) assert(false, `no connection has the number ${number}`);
    while (list.length <= at) list.push(null);
    let connection = list[at];
    if (connection === null) {
      connection = new ServerConnection();
      list[at] = connection;
    }
    return connection;
  }

  /** Takes a stream; returns false if none is free. */
  open(connection: ServerConnection): boolean {
    if (connection.streams >= STREAMS_MAX) return false;
    connection.streams++;
    return true;
  }

  /** Waits for a stream. */
  wait(connection: ServerConnection, arrival: Arrival): void {
    if (connection.waiting === null) connection.waiting = [arrival];
    else connection.waiting.push(arrival);
  }

  /** Releases a stream. Returns the next waiting request that its client has not given up. */
  close(number: number, nowNs: number): Arrival | null {
    const connection = this.#list[number + OWN_MAX] ?? null;
    if (connection === null) return null;
    connection.streams--;
    const { waiting } = connection;
    while (waiting !== null && waiting.length > 0) {
      const arrival = waiting.shift()!;
      if (!arrival.stopped && arrival.request.deadlineNs > nowNs) return arrival;
    }
    return null;
  }

  /** Whether a request's answer comes with a GOAWAY. */
  drawGoaway(): boolean {
    return this.#goaways !== null && this.#goaways.uniform() < this.#goawayChance;
  }

  /** Discards the waiting requests of a closed connection. Returns null if no stream is open. */
  drop(number: number): ServerConnection | null {
    const connection = this.#list[number + OWN_MAX] ?? null;
    if (connection === null || connection.streams === 0) return null;
    connection.waiting = null;
    return connection;
  }

  /** Removes a connection's record unless it still has open streams. */
  forget(number: number): void {
    const at = number + OWN_MAX;
    if (this.#list[at]?.streams === 0) this.#list[at] = null;
  }

  reset(): void {
    this.#list.length = 0;
  }
}
