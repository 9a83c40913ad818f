/** The interface of everything that a process can wait for, other than time. */
import type { Simulation } from './simulation.ts';

/** Something that a process can wait for by yielding it: a resource, a lock, a condition. */
export interface Waitable {
  /**
   * Schedules the event (wakeType, a, b) exactly once, when the wait ends. If no wait is needed,
   * the delay is zero.
   */
  wait(sim: Simulation, wakeType: number, a: number, b: number): void;
}

/** Yields a delay in integer nanoseconds, or what it waits for. */
export type Process = Generator<number | Waitable, void, void>;
