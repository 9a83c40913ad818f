/**
 * Models client-go's util/workqueue. A key is queued once, however often it is added. If a worker
 * has the key, additions wait until it is done. Failed keys are requeued after a back-off.
 *
 * The default rate limiters are 5 ms x 2^n per item, at most 1000 s, and a bucket of 10/s, burst
 * 100, for all rate-limited additions. The longer wait applies.
 *
 * Sources: client-go util/workqueue/queue.go, delaying_queue.go, default_rate_limiters.go.
 */
import { DOUBLE_ZERO } from '../../../engine/core/index.ts';
import {
  type Counter,
  type Labels,
  type Level,
  type Metrics,
  ProcessTime,
  type Tally,
  type WaitProfile,
} from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { WorkQueue } from '../types.ts';
import { LowPriorityKeys } from './low-priority-keys.ts';
import type { ComponentProcess } from './process.ts';

export interface ItemQueueOptions {
  /** Value of the `name` label in the queue's metrics. */
  readonly name: string;
  /** The queue is cleared when this process exits. */
  readonly process?: ComponentProcess | null;
  /** Retry delay after an item's first failure. Default 5 ms. */
  readonly baseDelayNs?: number;
  readonly maxDelayNs?: number;
  /** Overall limit on rate-limited additions. Default 10 per second. */
  readonly ratePerSecond?: number;
  readonly burst?: number;
  /** Whether a key that is added now waits behind all other keys. */
  readonly isLowPriority?: () => boolean;
}

/** prometheus.ExponentialBuckets(10e-9, 10, 10). */
const BUCKETS = [1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3, 1e-2, 1e-1, 1, 10];

export class ItemQueue implements WorkQueue {
  readonly name: string;
  readonly #sim: ModelContext['sim'];
  readonly #options: ItemQueueOptions;
  /** Keys to be processed, and when each was first added. */
  readonly #dirty = new Map<string, number>();
  /** Keys being processed, and when each was taken. */
  readonly #processing = new Map<string, number>();
  /** When a key that was added during its own sync began to wait for a worker. */
  readonly #requeuedNs = new Map<string, number>();
  /** Keys in order; the first `#head` have been taken. */
  #queue: string[] = [];
  #head = 0;
  #low: LowPriorityKeys | null = null;
  readonly #failures = new Map<string, number>();
  /** The first failure of each key that backs off. It is kept only with `onSuccess`. */
  #failingSinceNs: Map<string, number> | null = null;
  /** Delayed keys, with their timer slot and due time. */
  readonly #waiting = new Map<string, { readonly slot: number; readonly readyNs: number }>();
  readonly #slots: string[] = [];
  readonly #slotLives: number[] = [];
  readonly #free: number[] = [];
  readonly #readyType: number;
  #fullNs = DOUBLE_ZERO;
  #onItem: () => void = () => {};
  readonly #metrics: Metrics;
  readonly #depth: Level;
  readonly #adds: Counter;
  readonly #retries: Counter;
  readonly #queued: Tally;
  readonly #worked: Tally;
  /** Labels of the unfinished-work gauges, created on the first `take`, so standbys have none. */
  readonly #labels: Labels;
  #isRead = false;
  /** Set by the queue's workers. */
  workers = 1;
  /** @internal Called for each key whose sync did not fail. */
  onSuccess: ((key: string) => void) | null = null;
  /** The time of each key in the queue and in a sync, by place; null before the first key. */
  #waits: { profile: WaitProfile; queued: number; syncing: number; inSync: ProcessTime } | null =
    null;

  constructor(ctx: ModelContext, o: ItemQueueOptions) {
    this.name = o.name;
    this.#sim = ctx.sim;
    this.#options = o;
    const process = o.process ?? null;
    const labels = { name: o.name, component: process?.name ?? '' };
    const { metrics } = ctx;
    this.#depth = metrics.level('workqueue_depth', labels);
    this.#adds = metrics.counter('workqueue_adds_total', labels);
    this.#retries = metrics.counter('workqueue_retries_total', labels);
    const help = { buckets: BUCKETS, series: false };
    this.#queued = metrics.tally('workqueue_queue_duration_seconds', labels, help);
    this.#worked = metrics.tally('workqueue_work_duration_seconds', labels, help);
    this.#metrics = metrics;
    this.#labels = labels;
    this.#readyType = ctx.sim.eventType(`${labels.component}/queue ${o.name}/ready`, (slot, life) =>
      this.#ready(slot, life),
    );
    process?.onStop(() => this.clear());
    metrics.waits.onFinish((nowNs) => {
      // The queue of a standby replica has never had a worker.
      if (!this.#isRead) return;
      for (const key of this.#queue.slice(this.#head)) this.#waitedForWorker(key, nowNs);
      for (const key of this.#low?.ready ?? []) this.#waitedForWorker(key, nowNs);
      for (const sinceNs of this.#processing.values()) this.#waited('syncing', nowNs - sinceNs);
    });
  }

  #waitedForWorker(key: string, nowNs: number): void {
    this.#waited('queued', nowNs - (this.#requeuedNs.get(key) ?? this.#dirty.get(key) ?? nowNs));
    this.#requeuedNs.delete(key);
  }

  #waited(where: 'queued' | 'syncing', ns: number): void {
    if (ns === 0) return;
    const { waits } = this.#metrics;
    this.#waits ??= {
      profile: waits.profile('keys', { ...this.#labels, workers: `${this.workers}` }),
      queued: waits.place('workers', this.name),
      syncing: waits.place('sync', this.name),
      inSync: new ProcessTime(waits, this.#labels.component, 'sync', this.name),
    };
    this.#waits.profile.recordAt(this.#waits[where], ns);
    if (where === 'syncing') this.#waits.inSync.record(this.#sim.nowNs - ns, this.#sim.nowNs);
  }

  get length(): number {
    return this.#queue.length - this.#head + (this.#low?.ready.size ?? 0);
  }

  /** @internal The keys that wait, are in a sync or back off, each with the time since when. */
  unfinished(): [key: string, sinceNs: number][] {
    return [...this.#dirty, ...this.#processing, ...(this.#failingSinceNs ?? [])];
  }

  /** @internal */
  isInSync(key: string): boolean {
    return this.#processing.has(key);
  }

  /** Sets the single listener, which is called whenever a key is available. */
  onItem(listener: () => void): void {
    this.#onItem = listener;
  }

  add(key: string): void {
    if (this.#options.isLowPriority?.()) {
      this.#low ??= new LowPriorityKeys();
      if (!this.#dirty.has(key) && !this.#waiting.has(key)) this.#low.all.add(key);
    } else if (this.#low?.all.delete(key) && this.#low.ready.delete(key)) this.#queue.push(key);
    this.#enqueue(key);
  }

  #enqueue(key: string): void {
    if (this.#dirty.has(key)) return;
    this.#adds.add(1);
    this.#dirty.set(key, this.#sim.nowNs);
    if (!this.#processing.has(key)) this.#push(key);
  }

  addAfter(key: string, delayNs: number): void {
    if (delayNs <= 0) {
      this.add(key);
      return;
    }
    const readyNs = this.#sim.nowNs + Math.round(delayNs);
    const known = this.#waiting.get(key);
    if (known !== undefined) {
      if (known.readyNs <= readyNs) return;
      this.#release(known.slot);
    }
    const slot = this.#free.pop() ?? this.#slots.length;
    this.#slots[slot] = key;
    this.#slotLives[slot] ??= 0;
    this.#waiting.set(key, { slot, readyNs });
    this.#sim.scheduleAt(readyNs, this.#readyType, slot, this.#slotLives[slot]);
  }

  addRateLimited(key: string): void {
    const o = this.#options;
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    if (failures === 0 && this.onSuccess !== null) {
      this.#failingSinceNs ??= new Map();
      this.#failingSinceNs.set(key, this.#sim.nowNs);
    }
    this.#retries.add(1);
    let delayNs = o.baseDelayNs ?? 5e6;
    const maxNs = o.maxDelayNs ?? 1000e9;
    for (let i = 0; i < failures && delayNs < maxNs; i++) delayNs *= 2;
    this.addAfter(key, Math.max(Math.min(delayNs, maxNs), this.#reserve()));
  }

  forget(key: string): void {
    this.#failures.delete(key);
    this.#failingSinceNs?.delete(key);
  }

  retries(key: string): number {
    return this.#failures.get(key) ?? 0;
  }

  #shift(): string {
    if (this.#low !== null && this.#head === this.#queue.length) return this.#low.take();
    const key = this.#queue[this.#head++];
    if (this.#head === this.#queue.length) {
      this.#queue = [];
      this.#head = 0;
    } else if (this.#head >= 1024 && 2 * this.#head > this.#queue.length) {
      this.#queue = this.#queue.slice(this.#head);
      this.#head = 0;
    }
    return key;
  }

  /** Takes the next key for a worker. Returns null if there is none. */
  take(): string | null {
    if (this.length === 0) return null;
    const key = this.#shift();
    const { nowNs } = this.#sim;
    this.#queued.record(nowNs - (this.#dirty.get(key) ?? nowNs));
    this.#waitedForWorker(key, nowNs);
    this.#dirty.delete(key);
    this.#processing.set(key, nowNs);
    this.#depth.set(nowNs, this.length);
    if (!this.#isRead) this.#readWork();
    return key;
  }

  /**
   * Registers the gauges that util/workqueue/metrics.go `updateUnfinishedWork` sets every 500 ms.
   */
  #readWork(): void {
    this.#isRead = true;
    const processing = this.#processing;
    this.#metrics.level('workqueue_unfinished_work_seconds', this.#labels, {
      read: (nowNs) => {
        let sumNs = 0;
        for (const startNs of processing.values()) sumNs += nowNs - startNs;
        return sumNs / 1e9;
      },
    });
    this.#metrics.level('workqueue_longest_running_processor_seconds', this.#labels, {
      read: (nowNs) => {
        // The first entry is the oldest.
        for (const startNs of processing.values()) return (nowNs - startNs) / 1e9;
        return 0;
      },
    });
  }

  /** Marks the key as processed. If it was added in the meantime, it is queued again. */
  done(key: string): void {
    const { nowNs } = this.#sim;
    const startNs = this.#processing.get(key);
    if (startNs === undefined) return;
    this.#worked.record(nowNs - startNs);
    this.#waited('syncing', nowNs - startNs);
    this.#processing.delete(key);
    if (this.onSuccess !== null && !this.#failures.has(key)) this.onSuccess(key);
    if (!this.#dirty.has(key)) return;
    this.#requeuedNs.set(key, nowNs);
    this.#push(key);
  }

  /** Drops all keys and back-offs, as when the process exits. */
  clear(): void {
    this.#dirty.clear();
    this.#processing.clear();
    this.#requeuedNs.clear();
    this.#failures.clear();
    this.#failingSinceNs = null;
    for (const { slot } of this.#waiting.values()) this.#release(slot);
    this.#waiting.clear();
    this.#queue = [];
    this.#head = 0;
    this.#low = null;
    this.#fullNs = 0;
    this.#depth.set(this.#sim.nowNs, 0);
  }

  #push(key: string): void {
    if (this.#low?.all.has(key)) this.#low.ready.add(key);
    else this.#queue.push(key);
    this.#depth.set(this.#sim.nowNs, this.length);
    this.#onItem();
  }

  #ready(slot: number, life: number): void {
    if (this.#slotLives[slot] !== life) return;
    const key = this.#slots[slot];
    this.#waiting.delete(key);
    this.#release(slot);
    this.#enqueue(key);
  }

  #release(slot: number): void {
    this.#slotLives[slot] = (this.#slotLives[slot] + 1) & 0x7fffffff;
    this.#free.push(slot);
  }

  /** Reserves a rate limiter token and returns the wait for it. */
  #reserve(): number {
    const { nowNs } = this.#sim;
    const tokenNs = 1e9 / (this.#options.ratePerSecond ?? 10);
    const slackNs = tokenNs * ((this.#options.burst ?? 100) - 1);
    const readyNs = Math.max(nowNs, Math.ceil(this.#fullNs - slackNs));
    this.#fullNs = Math.max(this.#fullNs, nowNs) + tokenNs;
    return readyNs - nowNs;
  }
}
