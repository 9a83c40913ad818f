/**
 * Measures a change's effect on the statistics that thresholds check, paired by seed. Also tests
 * whether the effect holds across the ranges of the model constants.
 */
import { WORK_METRIC } from '../../engine/metrics/index.ts';
import type { RunResult } from '../run/index.ts';
import { isHealthThreshold, type Scenario, type ThresholdScenario } from '../scenario/index.ts';
import { pairBySeed } from './compare.ts';
import type { DecidingConstant } from './constant-samples.ts';
import { REQUEST_METRIC } from './outcome.ts';
import { POD_STARTUP_METRIC } from './pods.ts';
import { comparePaired, type PairedComparison } from './statistics/paired.ts';
import { isUpper, readExpectation } from './verdicts/expectation.ts';
import { evaluateThreshold, type ThresholdResult } from './verdicts/thresholds.ts';
import { WHOLE_RUN } from './verdicts/window.ts';
import { newLosses } from './verdicts/work-changes.ts';
import type { WhatIf } from './what-ifs.ts';

/** A statistic to improve. */
export interface Goal {
  readonly threshold: ThresholdScenario;
  /** Name of the statistic, such as 'p99' or 'mean'. */
  readonly word: string;
  readonly smallerIsBetter: boolean;
  readonly unit: ThresholdResult['unit'];
}

/** Disables the overload check, so that overloaded runs still have a latency to compare. */
const NO_OVERLOAD = { overloaded: false, sinceNs: Infinity, growing: [], kinds: [], dropped: 0 };

export function goalValue({ threshold }: Pick<Goal, 'threshold'>, run: RunResult): number | null {
  return evaluateThreshold(threshold, [run], NO_OVERLOAD).value;
}

const API_DURATION = 'apiserver_request_sli_duration_seconds';

function figuresWithoutThresholds({ kubernetes }: Scenario): string[] {
  return kubernetes === null ? [REQUEST_METRIC] : [API_DURATION, POD_STARTUP_METRIC];
}

/**
 * Returns the statistics that the thresholds check, pooling each threshold's series. Without
 * thresholds, the goal is client request latency. The mean replaces a percentile if any run has too
 * few samples for it.
 */
export function goalsOf(scenario: Scenario, runs: readonly RunResult[]): Goal[] {
  const window = { text: WHOLE_RUN, fromNs: 0, toNs: Infinity };
  const usual = scenario.thresholds.every(isHealthThreshold)
    ? figuresWithoutThresholds(scenario)
    : [];
  const thresholds = [
    ...scenario.thresholds.map(({ metric, expect, window }) => ({ metric, expect, window })),
    ...usual.map((metric) => ({ metric, expect: 'p99 < 0', window })),
  ];
  const goals = new Map<string, Goal>();
  for (const threshold of thresholds) {
    const { word, operator, quantile } = readExpectation(threshold.expect);
    const few = quantile !== null && runs.some((run) => goalValue({ threshold }, run) === null);
    const expect = few ? threshold.expect.replace(word, 'mean') : threshold.expect;
    const used = { ...threshold, expect };
    const { unit, value } = evaluateThreshold(used, runs, NO_OVERLOAD);
    if (value === null || (used.metric === WORK_METRIC && value === 1)) continue;
    if (isHealthThreshold(used) && value === 0) continue;
    const goal = {
      threshold: used,
      word: few ? 'mean' : word,
      smallerIsBetter: isUpper(operator),
      unit,
    };
    goals.set(`${used.metric} ${goal.word} ${used.window.text}`, goal);
  }
  return [...goals.values()];
}

export type EffectVerdict = 'better' | 'worse' | 'none' | 'undecided';

/** The effect of one change on one goal. */
export interface Effect {
  readonly change: WhatIf;
  /** Comparison paired by seed; null if no seed has a value on both sides. */
  readonly paired: PairedComparison | null;
  /** Relative change for each sample of the constants; empty if they were not sampled. */
  readonly underConstants: readonly number[];
  readonly verdict: EffectVerdict;
  /** Set if samples of the constants contradict the result over seeds. */
  readonly decidedBy: DecidingConstant | null;
}

export interface GoalAdvice {
  readonly goal: Goal;
  /** Largest improvement first. */
  readonly effects: readonly Effect[];
}

/** Returns the relative improvement: positive if the change is better. */
export function gainOf(goal: Goal, relativeChange: number): number {
  return goal.smallerIsBetter ? -relativeChange : relativeChange;
}

/** A change has no effect only if its whole interval is within this fraction of the value. */
const NEGLIGIBLE = 0.1;

export function seedVerdict(goal: Goal, paired: PairedComparison | null): EffectVerdict {
  if (paired === null || paired.verdict === 'same') return 'none';
  if (paired.verdict === 'undecided') {
    const { low, high, mean } = paired.difference;
    const largest = Math.max(Math.abs(low ?? mean), Math.abs(high ?? mean));
    return largest > NEGLIGIBLE * Math.abs(paired.before.mean) ? 'undecided' : 'none';
  }
  return (paired.verdict === 'lower') === goal.smallerIsBetter ? 'better' : 'worse';
}

export function effectOf(
  goal: Goal,
  change: WhatIf,
  before: readonly RunResult[],
  after: readonly RunResult[],
): Effect {
  const values = (runs: readonly RunResult[]) => runs.map((run) => goalValue(goal, run));
  const paired = comparePaired(values(before), values(after));
  const verdict =
    newLosses(pairBySeed(before, after)).length > 0 ? 'worse' : seedVerdict(goal, paired);
  return { change, paired, underConstants: [], verdict, decidedBy: null };
}

/** Whether the change also helps in this run. A run without a value counts as agreeing. */
export function agrees(goal: Goal, before: RunResult, after: RunResult): boolean {
  const change = relativeChange(goal, before, after);
  return change === null || gainOf(goal, change) > 0;
}

export function relativeChange(goal: Goal, before: RunResult, after: RunResult): number | null {
  const a = goalValue(goal, before);
  const b = goalValue(goal, after);
  return a === null || b === null || a === 0 ? null : (b - a) / a;
}

export function rankEffects(goal: Goal, effects: readonly Effect[]): Effect[] {
  const gain = ({ paired }: Effect) => gainOf(goal, paired?.relativeChange ?? 0);
  const order: readonly EffectVerdict[] = ['better', 'undecided', 'none', 'worse'];
  const rank = ({ verdict }: Effect) => Math.max(1, order.indexOf(verdict));
  return [...effects].sort((a, b) => rank(a) - rank(b) || gain(b) - gain(a));
}

/**
 * Picks the change to recommend from ranked effects. Skips any that lowers fault tolerance, or that
 * the seeds do not confirm.
 */
export function bestOf(effects: readonly Effect[]): Effect | null {
  const helps = effects.filter(({ verdict }) => verdict === 'better' || verdict === 'undecided');
  return (
    helps.find(({ change, paired }) => !change.lessSafe && paired?.verdict !== 'undecided') ?? null
  );
}
