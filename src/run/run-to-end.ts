/** Runs a simulation in one go, for callers that show no progress and cannot be interrupted. */
import type { Run } from './create-run.ts';
import type { RunResult } from './result.ts';

/** The size of a slice does not change any result. */
const SLICE_EVENTS = 1 << 20;

export function runToEnd(run: Run): RunResult {
  while (!run.advance(SLICE_EVENTS));
  return run.finish();
}

/** The results of each of `pointCount` points, in order. */
export function resultsByPoint(results: readonly RunResult[], pointCount: number): RunResult[][] {
  return Array.from({ length: pointCount }, (_, i) => results.filter((run) => run.point === i));
}
