/** Queries on the counters of a result. */
import type { CounterResult, Labels } from './result.ts';

/** Sums the counters with this name over all segments. `isWanted` filters them by label. */
export function countOf(
  counters: readonly CounterResult[],
  name: string,
  isWanted: (labels: Labels) => boolean = () => true,
): number {
  let sum = 0;
  for (const counter of counters) {
    if (counter.name !== name || !isWanted(counter.labels)) continue;
    for (const count of counter.perSegment) sum += count;
  }
  return sum;
}
