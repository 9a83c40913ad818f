/**
 * Shares bandwidth among image layer downloads, max-min fairly. Each stream, each node and the
 * shared registry have a limit. Nodes with equal limits and stream counts progress alike, so each
 * such class has one virtual time (bytes received per stream). A stream is a tag in that time, and
 * a change costs one step per class.
 *
 * Not modelled: TCP slow start, loss, and bandwidth used by the node's other traffic.
 *
 * A test compares it with a fluid simulator that recomputes every stream on every change.
 */
import {
  addToHeap,
  assert,
  type EventId,
  NO_EVENT,
  NS_PER_S,
  removeFromHeap,
  type Simulation,
} from '../../../engine/core/index.ts';
import type { ResourceProbe } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';

export interface DownloadLimits {
  /** Bytes per second; Infinity = no limit. */
  readonly streamBytesPerSecond: number;
  readonly nodeBytesPerSecond: number;
}

interface Stream {
  /** The class's `virtualBytes` at which this stream completes. */
  tag: number;
  readonly sinceNs: number;
  /** Delay from registry contention. Relative to the class's `waitedNs` while in a class. */
  waitedNs: number;
  readonly doneType: number;
  readonly a: number;
  readonly b: number;
}

interface ActiveNode {
  readonly node: number;
  readonly limits: number;
  readonly streams: Stream[];
  /** The `virtualBytes` value at which this node's next download finishes. */
  firstTag: number;
  /** Index in the heap of the node's class. */
  heapIndex: number;
}

interface NodeClass {
  readonly limits: number;
  /** Number of active downloads on each node of this class. */
  readonly streams: number;
  /** Bytes that each download has received since this class was last empty. */
  virtualBytes: number;
  /** Cumulative delay from registry contention for a stream that was always in this class. */
  waitedNs: number;
  /** Bytes per ns for each stream. */
  rate: number;
  /** Binary heap by firstTag. */
  readonly heap: ActiveNode[];
}

/** Rounding tolerance: a stream with at most this many bytes left is complete. */
const SLACK_BYTES = 1e-3;

export class DownloadShares {
  readonly #sim: Simulation;
  readonly #limits: readonly DownloadLimits[];
  #registryRate: number;
  /** Measures the registry as one shared server; null if its bandwidth is unlimited. */
  readonly #probe: ResourceProbe | null;
  readonly #active = new Map<number, ActiveNode>();
  /** One class per `limits` and stream count. There are few, so empty classes are kept. */
  readonly #classes: NodeClass[] = [];
  readonly #type: number;
  #settledNs = 0;
  #event: EventId = NO_EVENT;
  /** Number of active downloads. */
  streams = 0;

  constructor(
    { sim, metrics }: ModelContext,
    name: string,
    limits: readonly DownloadLimits[],
    registryBytesPerSecond: number,
  ) {
    this.#sim = sim;
    this.#limits = limits;
    this.#registryRate = registryBytesPerSecond / NS_PER_S;
    const isLimited = registryBytesPerSecond < Number.POSITIVE_INFINITY;
    this.#probe = isLimited
      ? metrics.resource(name, 'processor-sharing', 1, { kind: 'registry', name: '' })
      : null;
    this.#type = sim.eventType(`${name}/done`, () => this.#complete());
  }

  /** Fetches `bytes` to a node, then schedules (doneType, a, b). */
  fetch(node: number, limits: number, bytes: number, doneType: number, a: number, b: number): void {
    assert(bytes > 0, 'a download must not be empty');
    this.#settle();
    let active = this.#active.get(node);
    if (active === undefined) {
      active = { node, limits, streams: [], firstTag: 0, heapIndex: -1 };
      this.#active.set(node, active);
    } else {
      this.#leave(active);
    }
    active.streams.push({ tag: bytes, sinceNs: this.#sim.nowNs, waitedNs: 0, doneType, a, b });
    this.streams++;
    this.#probe?.arrive();
    this.#join(active);
    this.#plan();
  }

  /** Sets the registry's total bandwidth. */
  setBandwidth(registryBytesPerSecond: number): void {
    this.#settle();
    this.#registryRate = registryBytesPerSecond / NS_PER_S;
    this.#plan();
  }

  /** Cancels the downloads of a crashed node, without completion events. */
  clear(node: number): void {
    const active = this.#active.get(node);
    if (active === undefined) return;
    this.#settle();
    this.#leave(active);
    this.#active.delete(node);
    this.streams -= active.streams.length;
    this.#plan();
  }

  #settle(): void {
    const elapsedNs = this.#sim.nowNs - this.#settledNs;
    this.#settledNs = this.#sim.nowNs;
    if (elapsedNs === 0) return;
    for (const c of this.#classes) {
      if (c.heap.length === 0) continue;
      c.virtualBytes += c.rate * elapsedNs;
      const alone = Math.min(this.#cap(c), this.#registryRate);
      if (c.rate < alone) c.waitedNs += elapsedNs * (1 - c.rate / alone);
    }
  }

  /** Removes a node from its class and converts its streams' tags to remaining bytes. */
  #leave(active: ActiveNode): void {
    const c = this.#classOf(active.limits, active.streams.length);
    removeFromHeap(c.heap, active, endsSooner);
    for (const stream of active.streams) {
      stream.tag -= c.virtualBytes;
      stream.waitedNs += c.waitedNs;
    }
    if (c.heap.length === 0) c.virtualBytes = 0;
  }

  /** Adds a node to the class for its stream count and converts remaining bytes to tags. */
  #join(active: ActiveNode): void {
    const c = this.#classOf(active.limits, active.streams.length);
    let first = Number.POSITIVE_INFINITY;
    for (const stream of active.streams) {
      stream.tag += c.virtualBytes;
      stream.waitedNs -= c.waitedNs;
      if (stream.tag < first) first = stream.tag;
    }
    active.firstTag = first;
    addToHeap(c.heap, active, endsSooner);
  }

  #classOf(limits: number, streams: number): NodeClass {
    for (const c of this.#classes) {
      if (c.limits === limits && c.streams === streams) return c;
    }
    const made: NodeClass = { limits, streams, virtualBytes: 0, waitedNs: 0, rate: 0, heap: [] };
    this.#classes.push(made);
    // Water filling needs the classes in ascending order of their per-stream limit.
    this.#classes.sort((x, y) => this.#cap(x) - this.#cap(y));
    return made;
  }

  /** Rate limit of one stream in the class, in bytes per ns. */
  #cap(c: NodeClass): number {
    const { streamBytesPerSecond, nodeBytesPerSecond } = this.#limits[c.limits];
    return Math.min(streamBytesPerSecond, nodeBytesPerSecond / c.streams) / NS_PER_S;
  }

  /** Assigns max-min fair rates by water filling and schedules the next completion. */
  #plan(): void {
    let rest = this.#registryRate;
    let restStreams = this.streams;
    let soonestNs = Number.POSITIVE_INFINITY;
    for (const c of this.#classes) {
      if (c.heap.length === 0) continue;
      const streams = c.heap.length * c.streams;
      c.rate = Math.max(0, Math.min(this.#cap(c), rest / restStreams));
      rest -= c.rate * streams;
      restStreams -= streams;
      const left = Math.max(0, c.heap[0].firstTag - c.virtualBytes);
      soonestNs = Math.min(soonestNs, c.rate === Number.POSITIVE_INFINITY ? 0 : left / c.rate);
    }
    if (this.#probe !== null) {
      const used = Number.isFinite(rest) ? (this.#registryRate - rest) / this.#registryRate : 0;
      this.#probe.busy(this.#sim.nowNs, used);
      this.#probe.queue(this.#sim.nowNs, Math.max(0, this.streams - 1));
    }
    this.#sim.cancel(this.#event);
    this.#event = NO_EVENT;
    if (soonestNs < Number.POSITIVE_INFINITY) {
      this.#event = this.#sim.schedule(Math.ceil(soonestNs), this.#type);
    }
  }

  #complete(): void {
    this.#event = NO_EVENT;
    this.#settle();
    // Collect the nodes before reinserting them: a node that loses a stream changes class.
    const done: ActiveNode[] = [];
    for (const c of this.#classes) {
      while (c.heap.length > 0 && this.#isDone(c, c.heap[0].firstTag)) {
        const active = c.heap[0];
        done.push(active);
        removeFromHeap(c.heap, active, endsSooner);
        this.#finish(c, active);
      }
      if (c.heap.length === 0) c.virtualBytes = 0;
    }
    for (const active of done) {
      if (active.streams.length > 0) this.#join(active);
      else this.#active.delete(active.node);
    }
    this.#plan();
  }

  /** Ends a node's completed streams and converts the other tags to remaining bytes. */
  #finish(c: NodeClass, active: ActiveNode): void {
    let kept = 0;
    for (const stream of active.streams) {
      stream.waitedNs += c.waitedNs;
      if (this.#isDone(c, stream.tag)) {
        this.streams--;
        const tookNs = this.#sim.nowNs - stream.sinceNs;
        const waitedNs = Math.min(tookNs, Math.max(0, Math.round(stream.waitedNs)));
        this.#probe?.wait(waitedNs);
        this.#probe?.service(tookNs - waitedNs);
        this.#sim.schedule(0, stream.doneType, stream.a, stream.b);
      } else {
        stream.tag -= c.virtualBytes;
        active.streams[kept++] = stream;
      }
    }
    active.streams.length = kept;
  }

  #isDone(c: NodeClass, tag: number): boolean {
    return c.rate === Number.POSITIVE_INFINITY || tag - c.virtualBytes <= SLACK_BYTES;
  }
}

function endsSooner(a: ActiveNode, b: ActiveNode): boolean {
  return a.firstTag < b.firstTag;
}
