/**
 * The reference event queue: `fast-priority-queue` with one object per event, ordered by time and
 * sequence number. It is slow but obviously correct, and the differential tests compare with it.
 */
import FastPriorityQueue from 'fast-priority-queue';
import type { EventStore } from '../event-store.ts';
import type { EventQueue } from './event-queue.ts';
import { NO_SLOT } from './wheels.ts';

interface QueuedEvent {
  readonly timeNs: number;
  readonly sequence: number;
  readonly slot: number;
  /** Differs from the slot's current id if this event was cancelled. */
  readonly id: number;
}

export class ReferenceQueue implements EventQueue {
  readonly #store: EventStore;
  readonly #horizonNs: number;
  #sequence = 0;
  readonly #queue = new FastPriorityQueue<QueuedEvent>(
    (x, y) => x.timeNs < y.timeNs || (x.timeNs === y.timeNs && x.sequence < y.sequence),
  );

  constructor(store: EventStore, horizonNs: number) {
    this.#store = store;
    this.#horizonNs = horizonNs;
  }

  insert(slot: number): void {
    const store = this.#store;
    this.#queue.add({
      timeNs: store.floats[slot * 4],
      sequence: this.#sequence++,
      slot,
      id: store.floats[slot * 4 + 1],
    });
  }

  take(): number {
    for (;;) {
      const event = this.#queue.peek();
      if (event === undefined || event.timeNs >= this.#horizonNs) return NO_SLOT;
      this.#queue.poll();
      if (this.#store.floats[event.slot * 4 + 1] === event.id) return event.slot;
    }
  }

  remove(_slot: number): boolean {
    return true;
  }
}
