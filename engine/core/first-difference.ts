/**
 * Finds the first event in which two runs differ: by their checkpoints first, then by a traced pass
 * over one interval.
 */
import { CHECKPOINT_EVENTS } from './digest.ts';
import type { Simulation } from './simulation.ts';
import type { TracedEvent, TraceOptions } from './trace.ts';

/** Builds a new simulation. Every call must produce the same events. */
export type SimulationFactory = (trace?: TraceOptions) => Simulation;

export interface NamedEvent extends TracedEvent {
  readonly typeName: string;
}

export interface FirstDifference {
  /** Place of the event in the order of handling; the first event of a run is 1. */
  readonly event: number;
  /** The event that each run dispatched at this position; undefined if the run had ended. */
  readonly first: NamedEvent | undefined;
  readonly second: NamedEvent | undefined;
}

/**
 * Returns the first event in which two runs differ, or null if they are equal. Differing runs are
 * repeated with tracing, up to the end of the 2^16-event interval that holds the difference.
 */
export function findFirstDifference(
  makeFirst: SimulationFactory,
  makeSecond: SimulationFactory,
): FirstDifference | null {
  const first = makeFirst();
  const second = makeSecond();
  runToEnd(first);
  runToEnd(second);
  if (first.digest() === second.digest() && first.eventCount === second.eventCount) return null;
  const checkpoints = first.digestCheckpoints();
  const others = second.digestCheckpoints();
  let equal = 0;
  while (equal < checkpoints.length && checkpoints[equal] === others[equal]) equal++;
  const fromEvent = equal * CHECKPOINT_EVENTS + 1;
  const trace = { fromEvent, toEvent: fromEvent + CHECKPOINT_EVENTS - 1 };
  return firstUnequal(fromEvent, record(makeFirst(trace), trace), record(makeSecond(trace), trace));
}

function runToEnd(sim: Simulation): void {
  while (!sim.finished) sim.advance(CHECKPOINT_EVENTS);
}

function record(sim: Simulation, trace: TraceOptions): readonly NamedEvent[] {
  while (!sim.finished && sim.eventCount < trace.toEvent) {
    sim.advance(trace.toEvent - sim.eventCount);
  }
  const events = sim.trace?.events ?? [];
  return events.map((event) => ({ ...event, typeName: sim.typeName(event.type) }));
}

function firstUnequal(
  fromEvent: number,
  firsts: readonly NamedEvent[],
  seconds: readonly NamedEvent[],
): FirstDifference | null {
  const length = Math.max(firsts.length, seconds.length);
  for (let i = 0; i < length; i++) {
    const first = firsts[i];
    const second = seconds[i];
    const same =
      first !== undefined &&
      second !== undefined &&
      first.timeNs === second.timeNs &&
      first.typeName === second.typeName &&
      first.a === second.a &&
      first.b === second.b;
    if (!same) return { event: fromEvent + i, first, second };
  }
  return null;
}
