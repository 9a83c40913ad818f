/**
 * The interface of an event queue. Events are slots of an `EventStore`. The queue orders them by
 * time, and equal times by insertion.
 */

export interface EventQueue {
  /** Inserts an event. Its time must be in the store, and not before the last event taken. */
  insert(slot: number): void;
  /**
   * Removes and returns the earliest event before the horizon, skipping cancelled ones. Returns -1
   * if there is none; after that, no event before the horizon may be inserted.
   */
  take(): number;
  /**
   * Removes a pending event. Returns true if the caller may release the slot now, and false if the
   * queue still refers to the slot and will release it later.
   */
  remove(slot: number): boolean;
}
