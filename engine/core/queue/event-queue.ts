/**
 * The interface of an event queue. Events are slots of an `EventStore`. The queue orders them by
 * time, and equal times by insertion.
 */

export interface EventQueue {
  /**
   * Takes in an event whose time is already in the store, and not before that of the last taken.
   */
  insert(slot: number): void;
  /**
   * The earliest event before the horizon, removed; never a cancelled one. -1 where there is none:
   * after that, nothing may be inserted that is due before the horizon.
   */
  take(): number;
  /**
   * Forgets a pending event. True: the slot may be given back now. False: the queue still refers to
   * the slot, and gives it back to the store itself when it comes across it.
   */
  remove(slot: number): boolean;
}
