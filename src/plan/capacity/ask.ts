/**
 * `wavetank capacity`: the largest cluster, or value of a field, that given limits hold. It has two
 * results. The limit is the last value that passes in a full run. The plan is the last value that
 * keeps margin and headroom, and survives the failovers.
 */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { ResultSet } from '../../cases/store/result-set.ts';
import { measureOnce } from '../../cases/study/judge.ts';
import { demandOf } from '../../explain/demand/demand.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import type { Axes } from '../../judge/figures/measured.ts';
import type { Study } from '../../run/study.ts';
import { MODEL_REVISION, VERSION } from '../../run/version.ts';
import { valueText } from '../../scenario/syntax/quantity.ts';
import type { PlannerOptions } from '../confirm.ts';
import { type Decline, isDecline, whyNotScaled } from '../demand/declines.ts';
import { modelOf, scaleModelOf, withoutLimits } from '../demand/estimate.ts';
import type { ScaleModel } from '../demand/scale-model.ts';
import type { Supply } from '../limits/growth.ts';
import { holds } from '../limits/limits.ts';
import { planTier } from '../limits/managed.ts';
import { storeOn } from '../limits/store.ts';
import {
  atProvider,
  checkTier,
  providerFlags,
  providerOf,
  refuseOtherClouds,
} from '../providers/provider.ts';
import type { Capacity } from '../search/range.ts';
import { conditionalPlans } from './conditional-plan.ts';
import { CapacityEstimate, inRange, shrunkRunsOf } from './estimate.ts';
import { estimatedCapacity } from './from-estimate.ts';
import { type CapacitySearch, searchedCapacity } from './from-runs.ts';
import {
  type ConstantsInterval,
  dependsOnCosts,
  NO_INTERVAL,
  predictedInterval,
  type Searched,
  searchedInterval,
} from './interval.ts';
import { ladderOf, needsLadder } from './ladder.ts';
import { comparedWith } from './other-cases.ts';
import { confirmedPlan, estimatedPlan, type Planned, plannedValue } from './plan.ts';
import { growsCluster, type Question } from './question.ts';
import { recoveryLimit } from './recovery-limit.ts';
import type { CapacityResult, EstimatedCapacity, FoundCapacity } from './result.ts';
import { inconclusiveOf, searchLimit } from './search.ts';
import { refuseUntestedSearch } from './varied-field.ts';

/** A simulated scenario and its values of the varied parameters. */
export interface Tried {
  readonly axes: Axes;
  readonly scenario: Scenario;
}

export interface CapacityOptions extends PlannerOptions {
  /** A managed provider's tier. The default is the smallest that holds the start of the range. */
  readonly tier?: string;
  /** Also searches for what breaks beyond the limit of a disk or a link. */
  readonly details?: boolean;
  /** Gets the estimate, or the reason why a growing cluster has none, before the full runs. */
  readonly onEstimate?: (estimate: EstimatedCapacity | Decline) => void;
  readonly onTried?: (point: Tried) => void;
}

/** A provider's limits are counts and sizes, so two short runs at full size can stand in. */
async function measuredModel(question: Question, options: PlannerOptions): Promise<ScaleModel> {
  const { low, high } = question.range;
  const demands = [];
  for (const value of [low, Math.min(high, Math.max(2 * low, low + 1))]) {
    const scenario = withoutLimits(question.scenarioAt(value));
    demands.push(demandOf(await measureOnce(scenario, options)));
  }
  return modelOf(question.scenarioAt(low), demands);
}

/** Returns the estimate, or the reason why there is none. */
async function estimateOf(
  question: Question,
  supply: Supply,
  options: PlannerOptions,
): Promise<CapacityEstimate | Decline> {
  const { range, scenarioAt, method } = question;
  if (!growsCluster(question) || (method === 'bisect' && !supply.managed))
    return { reason: 'other search' };
  const runs = shrunkRunsOf(question);
  const model = isDecline(runs) ? runs : await scaleModelOf(runs, supply.scenario, options.study);
  if (supply.managed !== undefined) {
    const found = isDecline(model) ? await measuredModel(question, options) : model;
    const onAny = new CapacityEstimate(question, found, supply);
    const choice = { ...supply, nodesMax: onAny.nodesAt(range.high) };
    const { tier } = planTier(supply.managed, onAny.demandAt(range.low), supply.scenario, choice);
    return new CapacityEstimate(question, found, { ...supply, tier });
  }
  if (isDecline(model)) return model;
  const estimate = new CapacityEstimate(question, model, supply);
  const planned = inRange(range, estimate.largest(holds));
  return whyNotScaled(model, scenarioAt(planned)) ?? estimate;
}

async function intervalOf(
  question: Question,
  searched: Searched,
  estimate: CapacityEstimate | undefined,
  study: Study,
): Promise<ConstantsInterval> {
  const { method, uncertainty, isStorage, isClockError, samplesAlways } = question;
  const isByWaits = (isStorage || isClockError) && !dependsOnCosts(searched);
  const isSampled = !isByWaits || samplesAlways || method === 'bisect';
  const isOpen = searched.capacity.good === null && inconclusiveOf(searched).length > 0;
  if (isOpen || !isSampled) return NO_INTERVAL;
  const byRuns = method === 'bisect' ? searchedInterval : predictedInterval;
  return estimate?.intervalAround(searched.capacity) ?? byRuns(searched, uncertainty, study);
}

/** Finds the limit by full runs, then the plan, and then what lies beyond the limit. */
async function search(
  question: Question,
  supply: Supply,
  found: CapacityEstimate | Decline,
  options: CapacityOptions,
): Promise<Omit<CapacitySearch, 'ignoredProvider'>> {
  const { path, range, also, isClockError } = question;
  const { study } = options;
  const estimate = isDecline(found) ? undefined : found;
  const searched = await searchLimit(question, options, estimate?.hint);
  const second = also === '' ? {} : Object.fromEntries([also.split(/=(.*)/s)]);
  for (const [value, { scenario }] of searched.judged)
    options.onTried?.({ axes: { ...second, [path]: valueText(range, value) }, scenario });
  const corrected = searched.atGood ? estimate?.correctedBy(demandOf(searched.atGood)) : estimate;
  const interval = await intervalOf(question, searched, corrected, study);
  const start = await plannedValue(question, supply, searched, corrected);
  const planned = start && (await confirmedPlan(question, start, options));
  const isWanted = options.details === true || searched.capacity.good === null;
  const hasLadder = isWanted && !isClockError && needsLadder(question, searched);
  const ladder = hasLadder ? await ladderOf(question, searched, study) : [];
  const value = isClockError ? null : (planned?.value ?? null);
  const conditions = value === null ? [] : await conditionalPlans(question, searched, value, study);
  return { searched, interval, estimate: found, planned, supply, ladder, conditions };
}

/** Adds the limit of recovery from the fault, if one was given and some value passes without it. */
async function withRecovery(
  found: FoundCapacity,
  question: Question,
  { good, descending }: Pick<Capacity, 'good' | 'descending'>,
  options: CapacityOptions,
): Promise<FoundCapacity> {
  const { fault, range } = question;
  if (fault === undefined || good === null || good < range.low) return found;
  const recovery = await recoveryLimit(question, fault, { good, descending }, options);
  return { ...found, recovery, verdict: recovery.good === '' ? 'fail' : found.verdict };
}

async function findLimit(asked: Question, options: CapacityOptions): Promise<FoundCapacity> {
  const { range, method } = asked;
  const { headroom, tier, onEstimate } = options;
  const provider = providerOf(asked.scenarioAt(range.low), options.provider);
  refuseOtherClouds(options.set ?? [], provider);
  const { managed } = provider;
  const flags = managed ? providerFlags(asked.scenarioAt(range.high), managed) : [];
  const scenarioAt: Question['scenarioAt'] = (value, set) =>
    atProvider(asked.scenarioAt(value, [...flags, ...(set ?? [])]), managed);
  const question = { ...asked, scenarioAt };
  checkTier(tier, managed);
  const isOwn = !growsCluster(question) || nodeCount(scenarioAt(range.high)) === 0;
  const supply = { scenario: scenarioAt(range.low), headroom, tier, ...(isOwn ? {} : provider) };
  const estimate = await estimateOf(question, supply, options);
  const announces = (growsCluster(question) && method === 'predict') || options.estimate;
  if (isDecline(estimate)) {
    if (announces) onEstimate?.(estimate);
  } else {
    const first = estimatedPlan(question, estimate);
    const answerWith = (planned: Planned): EstimatedCapacity =>
      estimatedCapacity(asked, estimate, planned, supply.managed !== undefined && !tier);
    const limit = { good: Math.min(range.high, estimate.limit), descending: false };
    // No run can pass if retained objects fill etcd in the smallest cluster already.
    const isFull =
      limit.good < range.low &&
      storeOn(estimate.demandAt(range.low), estimate.growth.supply)?.full?.isPiledUp;
    if (options.estimate || isFull) return withRecovery(answerWith(first), asked, limit, options);
    if (announces) onEstimate?.(answerWith(first));
    if (supply.managed) {
      const planned = await confirmedPlan(question, first, options);
      return withRecovery(answerWith(planned), asked, limit, options);
    }
  }
  const found = await search(question, supply, estimate, options);
  const answer = searchedCapacity(asked, { ...found, ignoredProvider: managed });
  return withRecovery(answer, asked, found.searched.capacity, options);
}

export async function askCapacity(
  questions: readonly Question[],
  options: CapacityOptions,
): Promise<CapacityResult> {
  const answers: FoundCapacity[] = [];
  for (const question of questions) {
    const found = await findLimit(question, options);
    if (found.row.bad === '') await refuseUntestedSearch(question, options.study);
    answers.push({ ...found, ...(await comparedWith(question, found, options)) });
  }
  const verdicts = answers.map(({ verdict }) => verdict);
  const verdict =
    (['inconclusive', 'pass'] as const).find((one) => verdicts.includes(one)) ?? 'fail';
  const [{ scenarioAt, range }] = questions;
  return { kind: 'wavetank/capacity/v1', name: scenarioAt(range.low).name, verdict, answers };
}

/** Collects the results of all tried values. The runs are stored, so none is simulated again. */
export async function resultsOfTried(
  tried: readonly Tried[],
  command: string,
  study: Study,
): Promise<ResultSet | null> {
  if (tried.length === 0) return null;
  const scenarios = tried.map(({ scenario }) => scenario);
  const runs = await study.simulate(scenarios, 'reading the runs');
  const points = tried.map((point, i) => ({ ...point, runs: runs[i] }));
  const { name } = scenarios[0];
  return { name, points, modelRevision: MODEL_REVISION, version: VERSION, command };
}
