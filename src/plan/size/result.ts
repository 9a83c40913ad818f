/** The result of `size`: its JSON, what the library returns, and what the screen is worded from. */

import { sumBy } from '../../../engine/core/index.ts';
import type { OverallVerdict } from '../../../spec/scenario/index.ts';
import type { Diagnosis } from '../../explain/causes/diagnosis.ts';
import type { CaseResult } from '../../explain/causes/other-cases.ts';
import type { CronJobs } from '../../explain/demand/cron-bursts.ts';
import type { ComponentForecast } from '../../explain/demand/forecast.ts';
import type { Load } from '../../explain/demand/peak.ts';
import type { ClusterSize } from '../../judge/cluster/node-count.ts';
import type { StoreForecast } from '../../judge/cluster/store-forecast.ts';
import type { Drill } from '../../judge/drills/drills.ts';
import type { AddedFigure } from '../../judge/figures/added-figures.ts';
import type { ComponentCauses } from '../../judge/runs/component-causes.ts';
import type { CaseOutcome } from '../../judge/verdicts/outcome.ts';
import type { ThresholdResult } from '../../judge/verdicts/thresholds.ts';
import type { FailedCondition } from '../conditions.ts';
import type { PlanCost } from '../cost/cost.ts';
import type { Decline } from '../demand/declines.ts';
import type { ImpliedContents } from '../demand/implied-contents.ts';
import type { SimulatedDrill } from '../failover.ts';
import type { GrowthCurve } from '../limits/growth.ts';
import type { ConfiguredLimit, Fit } from '../limits/limits.ts';
import type { ManagedPlan } from '../limits/managed.ts';
import type { PlanNotes } from '../notes.ts';
import type { HostPlan, HostSize, HostUse } from './hosts.ts';

/** What the plan orders and sets, and the use that it is for. */
export type SizePlan = Omit<HostPlan, 'size' | 'use' | 'causes' | 'forecast'>;

/** The use at `size`: in the last run, or else as estimated. */
export interface SizeUse {
  readonly use: HostUse;
  readonly forecast: readonly ComponentForecast[];
  readonly causes: readonly ComponentCauses[];
}

/** What to order, in short. */
export interface Offered {
  readonly size: HostSize;
  readonly instance?: string;
  readonly tier?: string;
  readonly fit?: Fit;
}

/** The estimate with another profile. */
export interface OtherSize extends Offered {
  readonly profile: string;
  readonly needed: Load;
}

/** The cluster before its growth. The other members need an estimate. */
export interface TodaySize extends Partial<Pick<HostPlan, 'likely' | 'needed'>> {
  readonly nodes: number;
  readonly pods?: number;
  readonly databaseBytes?: number;
  /** What a plan for this size would order, and its cost. */
  readonly offer?: Offered;
  readonly cost?: PlanCost;
}

export type InputName =
  'podsPerNode' | 'podSize' | 'podLifetime' | 'crds' | 'operators' | 'helmReleaseSize';

/** The plan if one input were different, by the estimate. */
export interface ChangedPlan {
  readonly likely: Load;
  readonly needed: Load;
  readonly offer: Offered;
  readonly cost?: PlanCost;
}

/** One input of the profile, and how far it moves the plan. */
export interface PlanInput {
  readonly name: InputName;
  readonly value: number;
  /** Of CRDs: the mean of each. */
  readonly each?: { readonly versions: number; readonly schemaBytes: number };
  /** False if it differs from the profile's, and so is the user's. */
  readonly isAssumed: boolean;
  readonly halved: ChangedPlan;
  readonly doubled: ChangedPlan;
}

/** The months for which a growing cluster keeps one order. */
export interface PlanStep {
  readonly cluster: string;
  /** The first month, from 0, and the same as YYYY-MM if the plan has a start. */
  readonly month: number;
  readonly date?: string;
  readonly startNodes: number;
  /** The estimate for the end of each month. */
  readonly months: readonly { readonly nodes: number; readonly needed: Load }[];
}

export interface SizeFacts extends PlanNotes {
  readonly kind: 'wavetank/size/v1';
  readonly name: string;
  readonly verdict: OverallVerdict;
  /** Absent if the verdict is `inconclusive`. */
  readonly fit?: Fit;
  /** The answer if the verdict is `pass`. Otherwise the last size that was tried. */
  readonly size: HostSize;
  readonly plan: SizePlan;
  /** The answer for a managed control plane. `size` and `plan` are then the simulated hosts. */
  readonly managed?: ManagedPlan;
  /** Absent without a plan, or without a provider or prices. */
  readonly cost?: PlanCost;
  /** The cost of `plan.likelyOffer`. */
  readonly likelyCost?: PlanCost;
  /** If objects fill etcd: the cost of `size`, whose settings keep them all. */
  readonly keptCost?: PlanCost;
  /** The costs of `plan.cheaper` and `plan.dearer`. */
  readonly cheaperCost?: PlanCost;
  readonly dearerCost?: PlanCost;
  /**
   * The one that moves the need most comes first. Empty without a profile, and for a provider's
   * tier.
   */
  readonly inputs: readonly PlanInput[];
  /** Present in a plan over time. */
  readonly step?: PlanStep;
  /** Present if the plan is for another size than today's. */
  readonly today?: TodaySize;
  /** The fraction of CPU, memory and disk that must stay free. */
  readonly headroom: number;
  /** The settings of the scenario with which it cannot work on any host. The plan raises them. */
  readonly exceeded: readonly ConfiguredLimit[];
  /** All drills of the planned cluster. Those without a result in `failovers` were not run. */
  readonly drills: readonly Drill[];
  /** The figures of `show`. */
  readonly added: readonly AddedFigure[];
  /** The node counts of the small runs, if the demand is scaled from them. */
  readonly fromNodes?: readonly number[];
  readonly growth?: GrowthCurve;
  /** Why such scaling is not valid. With `fromNodes`, it gives only a lower bound. */
  readonly declined?: Decline;
  /** This member and the following ones need Kubernetes. */
  readonly cluster?: ClusterSize;
  /** The profile of `kubernetes.production`. */
  readonly profile?: string;
  /** The profiles next to it, if their estimates need no run. */
  readonly others: readonly OtherSize[];
  /** By the small runs. */
  readonly databaseBytesPerNode?: number;
  /** What the plan adds to a scenario that has no add-ons or no load. */
  readonly contents?: ImpliedContents;
  /** When etcd is full, of what, and what fixes it. */
  readonly store?: StoreForecast;
  readonly cronJobs?: CronJobs;
}

/** No run at full size has checked it. */
export interface EstimatedSize extends SizeFacts, SizeUse {
  readonly isEstimate: true;
}

/** A row of size.csv. */
export interface SizeRow {
  readonly size: HostSize;
  readonly run: 'estimate' | 'probe' | 'full';
  readonly verdict: OverallVerdict;
  /** The worst of its steady run and its drills. An estimate has none. */
  readonly outcome?: CaseOutcome;
  readonly use: HostUse;
  readonly chosen: boolean;
  readonly nodes: number;
}

/** All but `rows` and `estimate` describe the last attempt. */
export interface SimulatedSize extends SizeFacts, SizeUse {
  readonly isEstimate: false;
  readonly rows: readonly SizeRow[];
  /** What the small runs gave, before any attempt. */
  readonly estimate?: Pick<HostPlan, 'size' | 'steady'>;
  readonly seeds: number;
  readonly seconds: number;
  /** The steady run, with one host down. */
  readonly result: CaseResult;
  /** The thresholds that do not pass. */
  readonly missed: readonly ThresholdResult[];
  readonly failovers: readonly SimulatedDrill[];
  readonly conditions: readonly FailedCondition[];
  /** Why it did not pass. */
  readonly diagnosis?: Diagnosis;
}

export type SizeResult = EstimatedSize | SimulatedSize;

/** The result for several node counts. */
export interface SizesResult {
  readonly kind: 'wavetank/sizes/v1';
  readonly verdict: OverallVerdict;
  readonly sizes: readonly SizeResult[];
  /** The cost of all months of a plan over time; null if a step has no price. */
  readonly totalCost?: number | null;
}

export function offerOf({
  size,
  plan,
  managed,
}: Pick<SizeFacts, 'size' | 'plan' | 'managed'>): Offered {
  return { size, instance: plan.order?.instance, tier: managed?.tier, fit: (managed ?? plan).fit };
}

/** Also names the instance type that the user has given. */
export function orderedOf(result: Pick<SizeFacts, 'size' | 'plan' | 'managed'>): Offered {
  const offer = offerOf(result);
  return { ...offer, instance: offer.instance ?? result.plan.given?.instance };
}

export function worstVerdict(sizes: readonly SizeResult[]): OverallVerdict {
  const has = (verdict: OverallVerdict): boolean => sizes.some((one) => one.verdict === verdict);
  return has('fail') ? 'fail' : has('inconclusive') ? 'inconclusive' : 'pass';
}

export function totalCost(steps: readonly SizeResult[]): number | null {
  const total = sumBy(
    steps,
    ({ step, cost }) => (step?.months.length ?? 0) * (cost?.monthly ?? NaN),
  );
  return Number.isNaN(total) ? null : Math.round(100 * total) / 100;
}

export function joinedSizes(sizes: readonly SizeResult[]): SizeResult | SizesResult {
  const [{ step }] = sizes;
  if (sizes.length === 1 && !step) return sizes[0];
  const total = step && { totalCost: totalCost(sizes) };
  return { kind: 'wavetank/sizes/v1', verdict: worstVerdict(sizes), sizes, ...total };
}

/** There is a plan, but the scenario cannot work without its settings. */
export function failsAsWritten({ verdict, exceeded }: SizeResult): boolean {
  return verdict !== 'fail' && exceeded.length > 0;
}

/** The verdict that gives the exit code. */
export function verdictAsWritten(sizes: readonly SizeResult[]): OverallVerdict {
  return sizes.some(failsAsWritten) ? 'fail' : worstVerdict(sizes);
}
