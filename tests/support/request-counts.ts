/** Counts the API requests of a run. */
import type { RunResult } from '../../src/run/result.ts';

export function requestCount({ metrics }: RunResult, wanted: Record<string, string>): number {
  return metrics.counters
    .filter(({ name }) => name === 'apiserver_request_total')
    .filter(({ labels }) => Object.entries(wanted).every(([key, value]) => labels[key] === value))
    .flatMap(({ perSegment }) => perSegment)
    .reduce((sum, count) => sum + count, 0);
}
