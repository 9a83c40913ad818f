/**
 * Measures a change's effect on the statistics that thresholds check, paired by seed. Also tests
 * whether the effect holds across the ranges of the model constants.
 */
import { WORK_METRIC } from '../../../engine/metrics/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { isUpper, readExpectation, statisticOf } from '../../judge/runs/expectation.ts';
import { REQUEST_METRIC, WHOLE_RUN } from '../../judge/runs/labels.ts';
import { NO_OVERLOAD } from '../../judge/runs/overload.ts';
import { POD_STARTUP_METRIC } from '../../judge/runs/pods.ts';
import type { DecidingConstant } from '../../judge/statistics/constant-samples.ts';
import type { PairedComparison } from '../../judge/statistics/paired.ts';
import { type Goal, type GoalChange, goalValue } from '../../judge/verdicts/goal-changes.ts';
import {
  type Change,
  type Check,
  harmsAmong,
  isNewLoss,
} from '../../judge/verdicts/judge-sides.ts';
import { evaluateExpectation } from '../../judge/verdicts/thresholds.ts';
import type { RunResult } from '../../run/result.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import type { WhatIf } from './what-ifs.ts';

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
  const figures = [
    ...scenario.thresholds.map((one) => ({ ...one, wanted: readExpectation(one.expect) })),
    // advice.json shows a goal as a threshold.
    ...usual.map((metric) => ({ metric, expect: 'p99 < 0', window, wanted: statisticOf('p99') })),
  ];
  const goals = new Map<string, Goal>();
  for (const { metric, expect, window, wanted } of figures) {
    const { operator, limit, duration, quantile } = wanted;
    const smallerIsBetter = isUpper(operator) || (operator === '==' && limit === 0);
    const written = { threshold: { metric, expect, window }, word: wanted.word, smallerIsBetter };
    const few = quantile !== null && runs.some((run) => goalValue(written, run) === null);
    const word = few ? 'mean' : wanted.word;
    const threshold = { metric, expect: expect.replace(wanted.word, word), window };
    const used = { ...statisticOf(word, operator), limit, duration };
    const { unit, value } = evaluateExpectation(threshold, used, runs, NO_OVERLOAD);
    if (value === null || (metric === WORK_METRIC && value === 1)) continue;
    if (isHealthThreshold(threshold) && value === 0) continue;
    goals.set(`${metric} ${word} ${window.text}`, { threshold, word, smallerIsBetter, unit });
  }
  return [...goals.values()];
}

export type EffectVerdict = 'better' | 'worse' | 'none' | 'inconclusive';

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
  /** What the change makes worse, as `gate` judges it. */
  readonly harms: readonly Check[];
}

export interface GoalAdvice {
  readonly goal: Goal;
  /** Largest improvement first. */
  readonly effects: readonly Effect[];
}

/** Returns the relative improvement: positive if the change is better. */
function gainOf(goal: Goal, relativeChange: number): number {
  return goal.smallerIsBetter ? -relativeChange : relativeChange;
}

/** `all` is everything that was judged. A latency omits lost work, so a loss outweighs any gain. */
export function effectOn(
  { paired, trend, isCertain }: GoalChange,
  change: WhatIf,
  all: readonly Change[],
): Effect {
  const own = !isCertain ? 'inconclusive' : trend === 'same' ? 'none' : trend;
  const verdict = all.some(isNewLoss) ? 'worse' : own;
  return { change, paired, underConstants: [], verdict, decidedBy: null, harms: harmsAmong(all) };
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
  const order: readonly EffectVerdict[] = ['better', 'inconclusive', 'none', 'worse'];
  const rank = ({ verdict }: Effect) => Math.max(1, order.indexOf(verdict));
  return [...effects].sort((a, b) => rank(a) - rank(b) || gain(b) - gain(a));
}

/**
 * Picks the change to recommend from ranked effects. Skips any that lowers fault tolerance, or that
 * the seeds do not confirm.
 */
export function bestOf(effects: readonly Effect[]): Effect | null {
  const helps = effects.filter(({ verdict }) => verdict === 'better' || verdict === 'inconclusive');
  return (
    helps.find(({ change, paired }) => !change.lessSafe && paired?.verdict !== 'inconclusive') ??
    null
  );
}

/** The goal that the answer is about: the first with a change to recommend. */
export function leadingGoal(goals: readonly GoalAdvice[]): GoalAdvice | undefined {
  return goals.find(({ effects }) => bestOf(effects));
}

/** The changes that more seeds could recommend for this goal, in place of the best. */
function rivalsOf({ goal, effects }: GoalAdvice): Effect[] {
  const best = bestOf(effects);
  const toBeat = gainOf(goal, best?.paired?.difference.mean ?? 0);
  return effects.filter((effect) => {
    const { change, paired, verdict } = effect;
    // One seed does not show that a gain is negligible.
    const mayHelp = verdict === 'none' ? paired?.pairs === 1 : verdict !== 'worse';
    if (effect === best || paired === null || change.lessSafe || !mayHelp) return false;
    const { mean, low, high } = paired.difference;
    const end = goal.smallerIsBetter ? low : high;
    return gainOf(goal, mean) > 0 && (end === null || gainOf(goal, end) > toBeat);
  });
}

/** Whether more seeds could recommend another change for this goal, or show a harm of the best. */
function isOpen(advice: GoalAdvice): boolean {
  const hasOpenHarm = bestOf(advice.effects)?.harms.some(({ isCertain }) => !isCertain);
  return hasOpenHarm || rivalsOf(advice).length > 0;
}

/** An open goal before the leading one could take its place. */
function decidingGoals(goals: readonly GoalAdvice[]): GoalAdvice[] {
  const leading = leadingGoal(goals);
  return goals.slice(0, leading && goals.indexOf(leading) + 1);
}

export function hasClearBest(goals: readonly GoalAdvice[]): boolean {
  return !decidingGoals(goals).some(isOpen);
}

/** The changes that the answer can still be about. */
export function contenders(goals: readonly GoalAdvice[]): WhatIf[] {
  return decidingGoals(goals)
    .flatMap((advice) => [bestOf(advice.effects) ?? [], rivalsOf(advice)].flat())
    .map(({ change }) => change);
}
