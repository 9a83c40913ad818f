/**
 * Tracks one server's open watches (kubernetes/apiserver pkg/endpoints/handlers/watch.go). Each
 * ends after the client's timeout, or after a uniformly random 30 to 60 minutes (get.go,
 * min-request-timeout).
 */
import type { Simulation, Stream } from '../../../engine/core/index.ts';
import type { Level } from '../../../engine/metrics/index.ts';
import type {
  ResourceName,
  ServedWatch,
  WatchEvent,
  WatchSink,
} from '../../../spec/objects/index.ts';
import type { CacheWatch } from '../cacher/types.ts';
import type { Request } from '../request/request.ts';

export interface WatchesOwner {
  /** Called when the initial events have been sent, so that the seats can be released. */
  onInitialized(watch: ServerWatch): void;
  /** Called when the watch closes for any reason. */
  onClosed(watch: ServerWatch): void;
}

/** One watch, from its request to its end. */
export class ServerWatch implements ServedWatch, WatchSink {
  readonly #table: WatchTable;
  /** The last bookmark that the client got before `silence`. It resumes from there. */
  #finalBookmark: WatchEvent | null = null;
  readonly sink: WatchSink;
  readonly connection: number;
  /** Identifies the connection, or the cohort of `connections` processes that it belongs to. */
  readonly origin: number;
  readonly connections: number;
  /** The resource, if the watch is expected to receive whole objects. */
  readonly receives: ResourceName | null;
  members: number;
  readonly arrivalNs: number;
  /** The call, if it watches all namespaces and is not limited to one node or object. */
  readonly clusterWide: Request['call'] | null;
  /** The watch's request, until the response is sent and the seats are released. */
  request: Request | null;
  watch: CacheWatch | null = null;
  slot = -1;
  closed = false;
  /** True once the server has responded 200. */
  accepted = false;
  /** True once the server has responded with an error. */
  refused = false;
  /** True once the initial events are sent, or from the start if there are few or none. */
  initialized: boolean;

  constructor(table: WatchTable, request: Request, nowNs: number) {
    this.#table = table;
    this.request = request;
    this.sink = request.source!.sink!;
    this.connection = request.source!.connection;
    this.connections = request.source!.connections ?? 1;
    this.origin = this.connections > 1 ? -1 - (request.source!.cohort ?? 0) : this.connection;
    this.receives = receivedBy(request.call);
    this.members = request.members;
    this.arrivalNs = nowNs;
    this.clusterWide = request.call.namespace || request.call.fieldSelector ? null : request.call;
    this.initialized = request.call.sendInitialEvents !== true;
  }

  /** Marks the watch as rejected and detaches its request, whose slot will be reused. */
  refuse(): void {
    this.refused = true;
    this.request = null;
  }

  /** Called when the client closes the watch. */
  stop(): void {
    this.#table.close(this);
  }

  send(events: readonly WatchEvent[], bytes: number): boolean {
    if (this.closed) return false;
    if (!this.initialized && this.#endsBeginning(events)) {
      this.initialized = true;
      this.#table.initialized(this);
    }
    const open = this.sink.send(events, bytes);
    if (!open) this.#table.close(this);
    return open;
  }

  #endsBeginning(events: readonly WatchEvent[]): boolean {
    if (this.request?.call.sendInitialEvents === true) return hasEnd(events);
    return this.watch?.isCatchingUp !== true;
  }

  get hasCaughtUp(): boolean {
    return !this.closed && this.request === null && this.watch?.hasCaughtUp === true;
  }

  resize(members: number): void {
    this.#table.resize(this, members);
    this.watch?.resize(members);
  }

  get isFull(): boolean {
    return this.sink.isFull === true;
  }

  resume(): void {
    this.watch?.resume();
  }

  lastBookmark(): WatchEvent | null {
    return this.watch?.lastBookmark() ?? this.#finalBookmark;
  }

  /** Sends no further events, but leaves the response open. One that is still starting goes on. */
  silence(): void {
    if (this.request !== null) return;
    this.#finalBookmark = this.lastBookmark();
    this.watch?.stop();
    this.watch = null;
  }

  /** Ends the watch because it is too slow, the cache relists, or the server shuts down. */
  end(reason: string): void {
    if (this.closed) return;
    this.#table.close(this);
    this.sink.end(reason);
  }
}

/** A single watched object rarely changes, unless it is a Node. */
function receivedBy({
  resource,
  fieldSelector,
  metadataOnly,
}: Request['call']): ResourceName | null {
  const isIdle = fieldSelector?.field === 'metadata.name' && resource !== 'nodes';
  return isIdle || metadataOnly ? null : resource;
}

function hasEnd(events: readonly WatchEvent[]): boolean {
  for (const event of events) if (event.initialEventsEnd) return true;
  return false;
}

export class WatchTable {
  readonly #sim: Simulation;
  readonly #owner: WatchesOwner;
  readonly #timeouts: Stream;
  readonly #minTimeoutNs: number;
  readonly #open: Level;
  readonly #places: (ServerWatch | null)[] = [];
  readonly #free: number[] = [];
  /** Use count of each slot, to ignore stale timeouts. */
  readonly #uses: number[] = [];
  readonly #timeoutType: number;
  /** Open watches, counting each client that a watch represents. */
  count = 0;
  /** Real connections that carry a watch. */
  connections = 0;
  /** Open watches that receive whole objects, by resource. */
  readonly receivers = new Map<ResourceName, number>();
  readonly #watchesByOrigin = new Map<number, number>();
  #unsimulated = 0;

  constructor(
    sim: Simulation,
    name: string,
    minTimeoutNs: number,
    open: Level,
    owner: WatchesOwner,
  ) {
    this.#sim = sim;
    this.#owner = owner;
    this.#minTimeoutNs = minTimeoutNs;
    this.#open = open;
    this.#timeouts = sim.stream(`${name}/watchTimeout`);
    this.#timeoutType = sim.eventType(`${name}/watchTimeout`, (slot, use) => {
      const watch = this.#places[slot];
      if (watch === null || this.#uses[slot] !== use) return;
      this.#expire(watch);
    });
  }

  /** Reports idle watches whose costs are part of the server's baseline, until it exits. */
  reportUnsimulated(count: number): void {
    this.#unsimulated = count;
    this.#count(0);
  }

  /** Returns the client's timeout, or draws the server's. */
  timeoutNs(askedNs: number | undefined): number {
    if (askedNs !== undefined && askedNs > 0) return askedNs;
    return Math.round(this.#minTimeoutNs * (1 + this.#timeouts.uniform()));
  }

  add(watch: ServerWatch, deadlineNs: number): void {
    const slot = this.#free.pop() ?? this.#places.length;
    this.#places[slot] = watch;
    this.#uses[slot] = ((this.#uses[slot] ?? 0) + 1) | 0;
    watch.slot = slot;
    this.#countWatch(watch, watch.members);
    // If many watches open at once, a deadline may pass before its watch is added.
    const atNs = Math.max(deadlineNs, this.#sim.nowNs);
    this.#sim.scheduleAt(atNs, this.#timeoutType, slot, this.#uses[slot]);
  }

  resize(watch: ServerWatch, members: number): void {
    this.#countWatch(watch, members - watch.members);
    watch.members = members;
  }

  /** Called when a watch has sent its initial events. */
  initialized(watch: ServerWatch): void {
    this.#owner.onInitialized(watch);
  }

  /** Closes a watch without notifying its client. */
  close(watch: ServerWatch): void {
    if (watch.closed) return;
    watch.closed = true;
    watch.watch?.stop();
    if (watch.slot >= 0) {
      this.#places[watch.slot] = null;
      this.#free.push(watch.slot);
      watch.slot = -1;
      this.#countWatch(watch, -watch.members);
    }
    this.#owner.onClosed(watch);
  }

  /** Returns the open watches. */
  list(): ServerWatch[] {
    return this.#places.filter((watch) => watch !== null);
  }

  /** Drops all watches without callbacks when the process exits. */
  drop(): void {
    for (const watch of this.#places) if (watch !== null) watch.closed = true;
    this.#places.length = 0;
    this.#free.length = 0;
    for (let i = 0; i < this.#uses.length; i++) this.#uses[i] = (this.#uses[i] + 1) | 0;
    this.#watchesByOrigin.clear();
    this.receivers.clear();
    this.connections = 0;
    this.#unsimulated = 0;
    this.#count(-this.count);
  }

  #expire(watch: ServerWatch): void {
    this.close(watch);
    watch.sink.end('');
  }

  #countWatch({ origin, connections, receives }: ServerWatch, delta: number): void {
    this.#count(delta);
    if (receives !== null)
      this.receivers.set(receives, (this.receivers.get(receives) ?? 0) + delta);
    const before = this.#watchesByOrigin.get(origin) ?? 0;
    const after = before + delta;
    if (after === 0) this.#watchesByOrigin.delete(origin);
    else this.#watchesByOrigin.set(origin, after);
    this.connections += Math.min(connections, after) - Math.min(connections, before);
  }

  #count(delta: number): void {
    this.count += delta;
    this.#open.set(this.#sim.nowNs, this.count + this.#unsimulated);
  }
}
