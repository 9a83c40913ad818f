/**
 * Tracks each node's value of a topology label, by row, and pod counts per value.
 *
 * The real scheduler recounts the PreFilter and PreScore states of PodTopologySpread and
 * InterPodAffinity in each cycle. Here they are updated incrementally, with one addition per pod
 * added or removed. The cost of the recount is charged elsewhere.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/{podtopologyspread,interpodaffinity}.
 */
import { grown } from '../../../engine/core/index.ts';

/** Assigns a numeric id to each value of one node label. */
export class TopologyColumn {
  readonly key: string;
  /** The value's id per node row; -1 if the node lacks the label. */
  valueOf: Int32Array;
  readonly values = new Map<string, number>();

  constructor(key: string, capacity: number) {
    this.key = key;
    this.valueOf = new Int32Array(capacity).fill(-1);
  }

  set(row: number, value: string | undefined): void {
    if (value === undefined) {
      this.valueOf[row] = -1;
      return;
    }
    let id = this.values.get(value);
    if (id === undefined) {
      id = this.values.size;
      this.values.set(value, id);
    }
    this.valueOf[row] = id;
  }

  grow(capacity: number): void {
    this.valueOf = grown(this.valueOf, capacity, -1);
  }
}

/** Receives every change in the number of a source's pods on a node. */
export interface PodCountSink {
  add(row: number, pods: number, weight: number): void;
}

interface Subscription {
  readonly sink: PodCountSink;
  /** The amount that each pod adds to the sink. */
  readonly weight: number;
}

/** A set of equivalent pods. Tracks their nodes and updates the subscribers. */
export class PodSource {
  /** Pod count by node row. */
  readonly rows = new Map<number, number>();
  #subscriptions: Subscription[] = [];

  add(row: number, delta: number): void {
    const count = (this.rows.get(row) ?? 0) + delta;
    if (count === 0) this.rows.delete(row);
    else this.rows.set(row, count);
    for (const { sink, weight } of this.#subscriptions) sink.add(row, delta, weight);
  }

  /** Passes the current and future pods to the sink. */
  subscribe(sink: PodCountSink, weight: number): void {
    this.#subscriptions.push({ sink, weight });
    for (const [row, count] of this.rows) sink.add(row, count, weight);
  }

  unsubscribe(sink: PodCountSink): void {
    this.#subscriptions = this.#subscriptions.filter((s) => s.sink !== sink);
  }
}

/** Marks the rows whose Node exists. Counters ignore pods on other rows. */
export interface RowSet {
  readonly isNode: Uint8Array;
}

/** Weighted pod count per topology domain, over the nodes that have the label. */
export class TopologyCounter implements PodCountSink {
  readonly column: TopologyColumn;
  readonly #rows: RowSet;
  /** Per node row: 1 if its pods are counted. Null counts all nodes. */
  readonly #eligible: Uint8Array | null;
  readonly #sources: PodSource[] = [];
  readonly #weights: number[] = [];
  counts: Int32Array;
  /** Number of domains with a non-zero count. */
  nonZero = 0;
  /** Number of counted pods, unweighted. */
  matched = 0;

  constructor(column: TopologyColumn, rows: RowSet, eligible: Uint8Array | null) {
    this.column = column;
    this.#rows = rows;
    this.#eligible = eligible;
    this.counts = new Int32Array(Math.max(8, column.values.size));
  }

  /** Counts the current and future pods of this source. */
  subscribe(source: PodSource, weight: number): void {
    this.#sources.push(source);
    this.#weights.push(weight);
    source.subscribe(this, weight);
  }

  /** Recomputes all counts after nodes have changed. */
  recount(): void {
    this.counts.fill(0);
    this.nonZero = 0;
    this.matched = 0;
    for (let i = 0; i < this.#sources.length; i++) {
      for (const [row, count] of this.#sources[i].rows) this.add(row, count, this.#weights[i]);
    }
  }

  dispose(): void {
    for (const source of this.#sources) source.unsubscribe(this);
  }

  /** Adds `pods` x `weight` to the count of the node's domain. */
  add(row: number, pods: number, weight: number): void {
    if (this.#rows.isNode[row] === 0) return;
    if (this.#eligible !== null && this.#eligible[row] === 0) return;
    const value = this.column.valueOf[row];
    if (value < 0) return;
    if (value >= this.counts.length) this.#grow(value);
    const before = this.counts[value];
    const after = before + pods * weight;
    this.counts[value] = after;
    this.matched += pods;
    if (before === 0) this.nonZero += after === 0 ? 0 : 1;
    else if (after === 0) this.nonZero--;
  }

  /** Returns the count of the node's domain; 0 if the node lacks the label. */
  at(row: number): number {
    const value = this.column.valueOf[row];
    return value >= 0 && value < this.counts.length ? this.counts[value] : 0;
  }

  #grow(value: number): void {
    this.counts = grown(this.counts, Math.max(value + 1, this.counts.length * 2));
  }
}
