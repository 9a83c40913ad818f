/**
 * `wavetank capacity`: the largest cluster, or value of a field, that given limits hold. It has two
 * results. The limit is the last value that passes in a full run. The plan is the last value that
 * keeps margin and headroom, and survives the failovers.
 */

import { nodeCount } from '../../../analyze/cluster/node-count.ts';
import type { ManagedProvider } from '../../../analyze/cluster/providers/managed.ts';
import { measureOnce } from '../../../assess/judge.ts';
import type { PlannerOptions } from '../confirm.ts';
import { type Decline, isDecline, whyNotScaled } from '../demand/declines.ts';
import { demandOf } from '../demand/demand.ts';
import { modelOf, scaleModelOf, withoutLimits } from '../demand/estimate.ts';
import type { ScaleModel } from '../demand/scale-model.ts';
import type { Supply } from '../limits/growth.ts';
import { holds } from '../limits/limits.ts';
import { planTier } from '../limits/managed.ts';
import { storeOn } from '../limits/store.ts';
import { atProvider, checkTier, providerFlags, providerOf } from '../providers/provider.ts';
import { CapacityEstimate, shrunkRunsOf } from './estimate.ts';
import {
  type ConstantsInterval,
  dependsOnCosts,
  NO_INTERVAL,
  predictedInterval,
  type Searched,
  searchedInterval,
} from './interval.ts';
import { confirmedPlan, estimatedPlan, type Planned, plannedValue } from './plan.ts';
import { growsCluster, type Question } from './question.ts';
import { searchLimit, undecidedOf } from './search.ts';

export interface CapacityOptions extends PlannerOptions {
  /** A managed provider's tier. The default is the smallest that holds the start of the range. */
  readonly tier?: string;
}

/** The limit comes from the scale model, as it always does for a managed control plane. */
export interface EstimatedCapacity {
  readonly kind: 'estimate';
  readonly estimate: CapacityEstimate;
  readonly plan: Planned;
  readonly isTierAssumed: boolean;
}

/** The limit comes from full runs. */
export interface SearchedCapacity {
  readonly kind: 'searched';
  readonly estimate: CapacityEstimate | Decline;
  readonly plan: Planned;
  readonly supply: Supply;
  readonly searched: Searched;
  readonly interval: ConstantsInterval;
  readonly ignoredProvider?: ManagedProvider;
}

export type CapacityResult = EstimatedCapacity | SearchedCapacity;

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
  const planned = Math.max(range.low, Math.min(range.high, estimate.largest(holds)));
  return whyNotScaled(model, scenarioAt(planned)) ?? estimate;
}

/** `onEstimate` gets the estimate, or the reason why a growing cluster has none. */
export async function findLimit(
  asked: Question,
  options: CapacityOptions,
  onEstimate: (estimate: EstimatedCapacity | Decline) => void,
): Promise<CapacityResult> {
  const { range, method, uncertainty } = asked;
  const provider = providerOf(asked.scenarioAt(range.low), options.provider);
  const flags = provider.managed
    ? providerFlags(asked.scenarioAt(range.high), provider.managed)
    : [];
  const scenarioAt: Question['scenarioAt'] = (value, set) =>
    atProvider(asked.scenarioAt(value, [...flags, ...(set ?? [])]), provider.managed);
  const question = { ...asked, scenarioAt };
  const scenario = scenarioAt(range.low);
  checkTier(options.tier, provider.managed);
  const isOwn = !growsCluster(question) || nodeCount(scenarioAt(range.high)) === 0;
  const supply = {
    scenario,
    headroom: options.headroom,
    tier: options.tier,
    ...(isOwn ? {} : provider),
  };
  const found = await estimateOf(question, supply, options);
  const estimate = isDecline(found) ? undefined : found;
  const isTierAssumed = supply.managed !== undefined && options.tier === undefined;
  const first: EstimatedCapacity | Decline = isDecline(found)
    ? found
    : { kind: 'estimate', estimate: found, plan: estimatedPlan(question, found), isTierAssumed };
  // No run can pass if retained objects fill etcd in the smallest cluster already.
  const isFull =
    estimate &&
    estimate.limit < range.low &&
    storeOn(estimate.demandAt(range.low), estimate.growth.supply)?.full?.isPiledUp;
  if (!isDecline(first) && (options.estimate || isFull)) return first;
  if ((growsCluster(question) && method === 'predict') || options.estimate) onEstimate(first);
  if (!isDecline(first) && supply.managed)
    return { ...first, plan: await confirmedPlan(question, first.plan, options) };
  const searched = await searchLimit(question, options, estimate?.hint);
  const { good } = searched.capacity;
  const atLimit = searched.judged.get(good ?? Number.NaN);
  const corrected = atLimit ? estimate?.correctedBy(demandOf(atLimit)) : estimate;
  const intervalOf = method === 'bisect' ? searchedInterval : predictedInterval;
  const isByWaits = (question.isStorage || question.isClockError) && !dependsOnCosts(searched);
  const isSampled = !isByWaits || question.samplesAlways || method === 'bisect';
  const interval =
    (good === null && undecidedOf(searched).length > 0) || !isSampled
      ? NO_INTERVAL
      : (corrected?.intervalAround(searched.capacity) ??
        (await intervalOf(searched, uncertainty, options.study)));
  const start = plannedValue(question, supply, searched, corrected);
  const plan = await confirmedPlan(question, start, options);
  const ignoredProvider = provider.managed;
  return { kind: 'searched', estimate: found, plan, supply, searched, interval, ignoredProvider };
}
