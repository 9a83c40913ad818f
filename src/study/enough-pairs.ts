/** The rule of `replications: auto` for a comparison: whether more seeds can change it. */
import type { Change } from '../analyze/index.ts';
import { dependsOnChance } from '../trial/index.ts';
import type { Compared } from './compare.ts';
import type { ResultSet } from './result-set.ts';

/** One pair of runs decides a change by this factor. */
const FACTOR = 2;

function isLarge(change: Change): boolean {
  if (change.kind !== 'asked' && change.kind !== 'figure') return false;
  const values =
    change.kind === 'asked'
      ? [change.before.value, change.after.value]
      : [change.before ?? 0, change.after ?? 0];
  // A single stall can multiply a tail, and a single event a count.
  const isRobust =
    change.kind === 'asked'
      ? change.unit !== '1' && change.name !== 'write_p99'
      : change.statistic === 'p50';
  return isRobust && Math.max(...values) >= FACTOR * Math.min(...values);
}

/** "No change" is never certain early, and a gate always gets every seed. */
export function hasEnoughPairs(sets: readonly ResultSet[], compared: Compared): boolean {
  const { gates, changes = [], figures = [] } = compared;
  const points = sets.flatMap((set) => set.points);
  if (gates.length > 0 || points.some(({ scenario }) => dependsOnChance(scenario))) return false;
  const moved = [...figures, ...changes].filter((one) => one.isCertain && one.trend !== 'same');
  const isAlone = points.some(({ runs }) => runs.length === 1);
  return moved.some((one) => isLarge(one) || (!isAlone && one.trend === 'worse'));
}
