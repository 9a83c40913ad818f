/**
 * The near tier of the event queue: two small wheels for the events in the current bucket of the
 * fine wheel. One has 2,048 buckets of 1,024 ns. The other divides the current one of those into
 * nanoseconds. A 1 ns bucket holds simultaneous events in insertion order, so nothing is sorted.
 */
import { PLACE } from '../event-record.ts';
import type { EventStore } from '../event-store.ts';
import { NEAR_BUCKETS, NEAR_LENGTH, NO_SLOT, SUMMARY, WORDS } from './wheels.ts';

export class NearWheel {
  // `declare`: see docs/dev/performance.md.
  declare private readonly store: EventStore;
  /**
   * The last slot of each bucket (-1 if empty), followed by the occupancy bitmaps. A bucket is a
   * circular linked list, so its last slot points to its first.
   */
  readonly #buckets = new Int32Array(NEAR_LENGTH);
  /** The 1,024 ns bucket that is currently spread over the 1 ns buckets; -1 at first. */
  #current = -1;

  constructor(store: EventStore) {
    this.store = store;
    this.#buckets.fill(NO_SLOT, 0, NEAR_BUCKETS);
  }

  /** Starts the next 2^21 ns interval that has events. The wheel must be empty. */
  enter(): void {
    this.#current = -1;
  }

  /** Inserts an event. `low` is the lower 32 bits of its time. */
  insert(slot: number, low: number): void {
    const bucket = ((low >> 10) & 2047) + 1024;
    this.#append(bucket === this.#current ? low & 1023 : bucket, slot);
  }

  /** Removes and returns the earliest event, or -1 if the wheel is empty. */
  take(): number {
    const { ints } = this.store;
    const buckets = this.#buckets;
    if (buckets[SUMMARY] === 0) {
      const half = buckets[SUMMARY + 1] !== 0 ? 1 : 2;
      if (buckets[SUMMARY + half] === 0) return NO_SLOT;
      const word = (half << 5) | Math.clz32(buckets[SUMMARY + half]);
      const bucket = (word << 5) | Math.clz32(buckets[WORDS + word]);
      const last = buckets[bucket];
      this.#clear(bucket);
      this.#current = bucket;
      if (ints[(last << 3) | PLACE] === last) return last;
      this.#deal(last);
    }
    const word = Math.clz32(buckets[SUMMARY]);
    const bucket = (word << 5) | Math.clz32(buckets[WORDS + word]);
    const last = buckets[bucket];
    const slot = ints[(last << 3) | PLACE];
    if (slot === last) this.#clear(bucket);
    else ints[(last << 3) | PLACE] = ints[(slot << 3) | PLACE];
    return slot;
  }

  #append(bucket: number, slot: number): void {
    const { ints } = this.store;
    const buckets = this.#buckets;
    const last = buckets[bucket];
    buckets[bucket] = slot;
    if (last >= 0) {
      ints[(slot << 3) | PLACE] = ints[(last << 3) | PLACE];
      ints[(last << 3) | PLACE] = slot;
    } else {
      ints[(slot << 3) | PLACE] = slot;
      buckets[WORDS + (bucket >> 5)] |= 0x80000000 >>> bucket;
      buckets[SUMMARY + (bucket >> 10)] |= 0x80000000 >>> (bucket >> 5);
    }
  }

  #clear(bucket: number): void {
    const buckets = this.#buckets;
    buckets[bucket] = NO_SLOT;
    const bits = buckets[WORDS + (bucket >> 5)] ^ (0x80000000 >>> bucket);
    buckets[WORDS + (bucket >> 5)] = bits;
    if (bits === 0) buckets[SUMMARY + (bucket >> 10)] ^= 0x80000000 >>> (bucket >> 5);
  }

  /** Distributes the list that ends at `last` over the 1 ns buckets, in order. */
  #deal(last: number): void {
    const { floats, ints } = this.store;
    let slot = ints[(last << 3) | PLACE];
    for (;;) {
      const next = ints[(slot << 3) | PLACE];
      this.#append(floats[slot << 2] & 1023, slot);
      if (slot === last) return;
      slot = next;
    }
  }
}
