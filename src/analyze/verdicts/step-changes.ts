/** Reads the durations of steps from runs, and compares them between paired runs. */
import { STEP_METRIC, STEP_WORK } from '../../../engine/metrics/index.ts';
import type { RunResult } from '../../run/index.ts';
import type { RunPair } from '../compare.ts';
import { estimate } from '../statistics/estimate.ts';
import { comparePaired, type PairedComparison } from '../statistics/paired.ts';
import { judgeGrowth, type Tolerance, valuePairs } from './regression.ts';
import { figureValues, type Verdict } from './thresholds.ts';

/** A step's end varies by about this much with the kubelet's 1 s relist period alone. */
export const STEP_SLACK_SECONDS = 1;

export interface StepChange {
  readonly load: string;
  /** Mean seconds of the runs in which the step finished; null if it finished in none. */
  readonly before: number | null;
  readonly after: number | null;
  /** How many more runs leave the step unfinished after the change. */
  readonly unfinished: number;
  readonly verdict: Verdict;
  /** 'same' unless the change is significant and above the allowed share. */
  readonly direction: 'slower' | 'faster' | 'same';
}

export function stepSelector(load: string): string {
  return `${STEP_METRIC}{load=${JSON.stringify(load)}}`;
}

/** The loads that have a duration, in the order of the scenario. */
export function stepsOf([run]: readonly RunResult[]): string[] {
  const timed = run?.metrics.tallies.filter(({ name }) => name === STEP_METRIC) ?? [];
  return (run?.metrics.work ?? [])
    .filter(({ labels }) => labels.kind === STEP_WORK)
    .map(({ labels }) => labels.load)
    .filter((load) => timed.some(({ labels }) => labels.load === load));
}

/** The change in seconds, or 0 if it may be noise. With one seed, it must exceed the slack. */
function significantChange(paired: PairedComparison | null, limit: Tolerance): number {
  if (paired === null) return 0;
  const { before, difference, pairs, verdict } = paired;
  const size = Math.abs(difference.mean);
  const isCertain = pairs === 1 ? size > limit.absolute : verdict !== 'undecided';
  return isCertain && size > limit.relative * before.mean ? difference.mean : 0;
}

/** Judges each step that both sides have. It may take `percentMax` or the slack longer. */
export function stepChanges(
  pairs: readonly RunPair[],
  percentMax: number,
  slackSecondsOf: (load: string) => number = () => STEP_SLACK_SECONDS,
): StepChange[] {
  const sides = [pairs.map(({ before }) => before), pairs.map(({ after }) => after)];
  const earlier = stepsOf(sides[0]);
  return stepsOf(sides[1])
    .filter((load) => earlier.includes(load))
    .map((load) => {
      const tolerance = { relative: percentMax / 100, absolute: slackSecondsOf(load) };
      const [a, b] = sides.map((runs) => figureValues(stepSelector(load), 'mean', runs).values);
      const [before, after] = [a, b].map((values) => estimate(values)?.mean ?? null);
      const [lostBefore, lostAfter] = [a, b].map((all) => all.filter((one) => one === null).length);
      const unfinished = lostAfter - lostBefore;
      const verdict = unfinished > 0 ? 'fail' : judgeGrowth(valuePairs(a, b), tolerance);
      const change = unfinished || significantChange(comparePaired(a, b), tolerance);
      const direction = change === 0 ? 'same' : change > 0 ? 'slower' : 'faster';
      return { load, before, after, unfinished, verdict, direction };
    });
}
