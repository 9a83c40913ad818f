/** All searches of `wavetank capacity`: the limit and the plan, then those that start from them. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import { type AddedFigure, addedFigures } from '../../../analyze/figures/added-figures.ts';
import type { Axes } from '../../../analyze/figures/measured.ts';
import { valueText } from '../../../scenario/syntax/range.ts';
import type { Decline } from '../demand/declines.ts';
import {
  type CapacityOptions,
  type CapacityResult,
  type EstimatedCapacity,
  findLimit,
} from './ask.ts';
import { type ConditionalPlan, conditionalPlans } from './conditional-plan.ts';
import { ladderOf, needsLadder, type Rung } from './ladder.ts';
import type { Question } from './question.ts';
import { type RecoveryLimit, recoveryLimit } from './recovery-limit.ts';

export interface CapacityStudy {
  readonly result: CapacityResult;
  readonly ladder?: readonly Rung[];
  readonly conditions?: readonly ConditionalPlan[];
  readonly recovery?: RecoveryLimit;
}

/** A simulated scenario and its values of the varied parameters. */
export interface Tried {
  readonly axes: Axes;
  readonly scenario: Scenario;
}

async function beyondLimit(
  question: Question,
  result: CapacityResult,
  { study }: CapacityOptions,
): Promise<Pick<CapacityStudy, 'ladder' | 'conditions'>> {
  if (result.kind !== 'searched' || question.isClockError) return {};
  const { searched, plan } = result;
  const hasLadder = needsLadder(question, searched);
  const ladder = hasLadder ? await ladderOf(question, searched, study) : undefined;
  if (plan.kind === 'none' || plan.value === null) return { ladder };
  return { ladder, conditions: await conditionalPlans(question, searched, plan.value, study) };
}

async function recoveryOf(
  question: Question,
  result: CapacityResult,
  options: CapacityOptions,
): Promise<RecoveryLimit | undefined> {
  const { fault, range } = question;
  const { good, descending } =
    result.kind === 'searched'
      ? result.searched.capacity
      : { good: Math.min(range.high, result.estimate.limit), descending: false };
  if (fault === undefined || good === null || good < range.low) return undefined;
  return recoveryLimit(question, fault, { good, descending }, options);
}

/** `onEstimate` gets the estimate, or the reason why a growing cluster has none. */
export async function studyCapacity(
  question: Question,
  options: CapacityOptions,
  onEstimate: (estimate: EstimatedCapacity | Decline) => void = () => undefined,
): Promise<CapacityStudy> {
  const result = await findLimit(question, options, onEstimate);
  const beyond = await beyondLimit(question, result, options);
  return { result, ...beyond, recovery: await recoveryOf(question, result, options) };
}

export function triedIn(question: Question, { result }: CapacityStudy): Tried[] {
  const [second, value] = question.also.split(/=(.*)/s);
  const also = question.also === '' ? {} : { [second]: value };
  const runs = result.kind === 'searched' ? [...result.searched.judged] : [];
  return runs.map(([at, { scenario }]) => ({
    axes: { ...also, [question.path]: valueText(question.range, at) },
    scenario,
  }));
}

/** The figures of `show` at the limit, or at the easiest tried value if none passes. */
export function addedAtLimit(
  question: Question,
  { result }: CapacityStudy,
): { readonly where: string; readonly added: readonly AddedFigure[] } {
  const { range, scenarioAt, also } = question;
  const searched = result.kind === 'searched' ? result.searched : undefined;
  const value = searched?.capacity.good ?? searched?.capacity.bad ?? Number.NaN;
  const judged = searched?.judged.get(value);
  if (judged === undefined)
    return { where: 'by an estimate', added: addedFigures(scenarioAt(range.low)) };
  const where = `at ${[valueText(range, value), also].filter(Boolean).join(', ')}`;
  return { where, added: addedFigures(judged.scenario, judged.runs) };
}
