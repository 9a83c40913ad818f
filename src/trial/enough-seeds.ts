/**
 * The rule of `replications: auto`: whether more seeds can change the answer for one point.
 * docs/guide/run.md describes it, and docs/accuracy.md compares it with five seeds.
 */
import {
  estimateOf,
  hasFaults,
  hasMisses,
  headroomOf,
  isMiss,
  isUpper,
  mayStall,
  type PointSummary,
  SATURATED,
  shownFigures,
  subjectsOf,
  type ThresholdResult,
  toleratedStallSeconds,
} from '../analyze/index.ts';
import type { RunResult } from '../run/index.ts';
import { isHealthThreshold, type Scenario } from '../scenario/index.ts';
import { pointOf } from './reruns.ts';
import { isCheap } from './trials.ts';

/** The numbers of seeds after which the rule is applied. Then a point gets all its seeds. */
export const SEED_STEPS: readonly number[] = [1, 3];
/** One run decides if it is this factor away from a limit. A large run varies less. */
const DISTANCE = { small: 2, large: 1.25 } as const;
/** A stall with this chance per run turns one verdict of five seeds in fifty. */
const STALL_CHANCE = 0.005;
/** The interval of a headline's figure ends within this factor of its value. */
const PRECISION = 1.25;

/** Elections, retransmissions and the victims of a fault differ from seed to seed. */
export function dependsOnChance(scenario: Scenario): boolean {
  const { network } = scenario;
  return hasFaults(scenario) || [network, ...network.pairs].some((one) => one.lossProbability > 0);
}

function isFar(threshold: ThresholdResult, distance: number): boolean {
  const { limit, unit, verdict, operator } = threshold;
  const value = estimateOf(threshold);
  if (value === null) return verdict === 'untested';
  // Of an availability, the share that failed counts.
  const [used, allowed] = unit === 'ratio' ? [1 - value, 1 - limit] : [value, limit];
  const isBelow = (unit === 'ratio' || isUpper(operator)) === (verdict === 'pass');
  return isBelow ? used * distance <= allowed : used >= distance * allowed;
}

/** Ill health in one run fails, whatever the others show. */
function failsForCertain(
  { thresholds }: PointSummary,
  scenario: Scenario,
  distance: number,
): boolean {
  return thresholds.some(
    (one) =>
      one.verdict === 'fail' &&
      ((isHealthThreshold(one) && one.limit === 0) ||
        (!dependsOnChance(scenario) && isFar(one, distance))),
  );
}

function hasPreciseFigure(scenario: Scenario, runs: readonly RunResult[]): boolean {
  const [main] = shownFigures(subjectsOf([scenario]), runs);
  return main === undefined || (main.high ?? Infinity) <= PRECISION * main.value;
}

export function hasEnoughSeeds(scenario: Scenario, runs: readonly RunResult[]): boolean {
  const point = pointOf(scenario, runs);
  const isLarge = !isCheap({ summary: point });
  const distance = isLarge || runs.length > 1 ? DISTANCE.large : DISTANCE.small;
  if (failsForCertain(point, scenario, distance)) return true;
  if (dependsOnChance(scenario) || hasMisses(point, ['room'])) return false;
  if (mayStall(scenario, runs[0], toleratedStallSeconds(scenario), STALL_CHANCE)) return false;
  if (point.thresholds.some((one) => isMiss(one.verdict) || !isFar(one, distance))) return false;
  if (isLarge) return true;
  // Near a limit, chance decides whether a queue grows. Group commit keeps any disk busy.
  const isFull = headroomOf(point, scenario).some(
    ({ kind, used, atMost }) => kind !== 'disk' && !atMost && used > SATURATED,
  );
  return !isFull && (point.thresholds.length > 0 || hasPreciseFigure(scenario, runs));
}
