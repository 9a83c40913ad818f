/**
 * The default event queue, a hierarchical timing wheel. The fine wheel has 32,768 buckets of 2^21
 * ns (2.10 ms, 68.7 s in total), and a near tier holds its current bucket. The coarse wheel has one
 * bucket per turn of the fine one, up to the horizon. An event is moved a few times at most and is
 * never compared with another.
 *
 * Simultaneous events stay in order: every bucket keeps insertion order, and is distributed before
 * a later event can reach the same place.
 *
 * Source: Varghese and Lauck, "Hashed and Hierarchical Timing Wheels", SOSP 1987.
 */
import { DOUBLE_ZERO } from '../double.ts';
import type { EventStore } from '../event-store.ts';
import type { EventQueue } from './event-queue.ts';
import { NearWheel } from './near-wheel.ts';
import { SlotLists } from './slot-lists.ts';
import { BUCKET_COUNT, BUCKET_NS, NO_SLOT, TURN_NS } from './wheels.ts';

export class TwoTierQueue implements EventQueue {
  // `declare`: see docs/dev/performance.md.
  declare private readonly store: EventStore;
  declare private readonly near: NearWheel;
  declare private readonly horizonNs: number;
  /** Number of coarse buckets before the horizon. One extra bucket holds all later events. */
  declare private readonly turnCount: number;
  /** The buckets of the fine timing wheel, followed by those of the coarse wheel. */
  declare private readonly buckets: SlotLists;
  #turn = 0;
  /** Index of the current bucket in the fine wheel. Its events have moved to the near tier. */
  #bucket = 0;
  /** End of the current bucket, capped at the horizon. Earlier events are in the near tier. */
  #nearEndNs = DOUBLE_ZERO;
  /** End of the fine wheel's current rotation, capped at the horizon. */
  #fineEndNs = 0;

  constructor(store: EventStore, horizonNs: number) {
    this.store = store;
    this.near = new NearWheel(store);
    this.horizonNs = horizonNs;
    this.turnCount = Math.ceil(horizonNs / TURN_NS);
    this.buckets = new SlotLists(store, BUCKET_COUNT + this.turnCount + 1);
    this.#enter(0, 0);
  }

  insert(slot: number): void {
    const timeNs = this.store.floats[slot << 2];
    if (timeNs < this.#nearEndNs) {
      this.near.insert(slot, timeNs | 0);
    } else if (timeNs < this.#fineEndNs) {
      this.buckets.append((timeNs / BUCKET_NS) & (BUCKET_COUNT - 1), slot, timeNs | 0);
    } else {
      const turn = timeNs < this.horizonNs ? Math.floor(timeNs / TURN_NS) : this.turnCount;
      this.buckets.append(BUCKET_COUNT + turn, slot, timeNs | 0);
    }
  }

  take(): number {
    for (;;) {
      const slot = this.near.take();
      if (slot >= 0) {
        if (this.store.isLive(slot)) return slot;
        this.store.release(slot);
      } else if (!this.#advance()) {
        return NO_SLOT;
      }
    }
  }

  remove(slot: number): boolean {
    if (this.store.floats[slot << 2] < this.#nearEndNs) return false;
    this.buckets.remove(slot);
    return true;
  }

  /** Advances to the next non-empty bucket. Returns false if there is none before the horizon. */
  #advance(): boolean {
    const buckets = this.buckets;
    let bucket = buckets.next(this.#bucket + 1, BUCKET_COUNT);
    while (bucket < 0) {
      const next = buckets.next(BUCKET_COUNT + this.#turn + 1, BUCKET_COUNT + this.turnCount);
      if (next < 0) return false;
      this.#beginTurn(next - BUCKET_COUNT);
      bucket = buckets.next(0, BUCKET_COUNT);
    }
    this.#enter(this.#turn, bucket);
    buckets.deal(bucket, this.near);
    return true;
  }

  /** Distributes a coarse bucket over the fine wheel, before newer events can be added there. */
  #beginTurn(turn: number): void {
    this.#enter(turn, -1);
    const buckets = this.buckets;
    const count = buckets.take(BUCKET_COUNT + turn);
    const { taken } = buckets;
    const { floats } = this.store;
    for (let i = 0; i < count; i += 2) {
      const slot = taken[i];
      buckets.append((floats[slot << 2] / BUCKET_NS) & (BUCKET_COUNT - 1), slot, taken[i + 1]);
    }
  }

  #enter(turn: number, bucket: number): void {
    this.#turn = turn;
    this.#bucket = bucket;
    const turnNs = turn * TURN_NS;
    this.near.enter();
    this.#nearEndNs = Math.min(turnNs + (bucket + 1) * BUCKET_NS, this.horizonNs);
    this.#fineEndNs = Math.min(turnNs + TURN_NS, this.horizonNs);
  }
}
