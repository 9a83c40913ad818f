/** The result of `capacity`: its JSON, what the library returns, and what the screen shows. */

import type { OverallVerdict } from '../../../spec/scenario/index.ts';
import type { Remedy } from '../../explain/causes/cause.ts';
import type { Diagnosis } from '../../explain/causes/diagnosis.ts';
import type { CaseResult } from '../../explain/causes/other-cases.ts';
import type { CronJobs } from '../../explain/demand/cron-bursts.ts';
import type { ComponentForecast } from '../../explain/demand/forecast.ts';
import type { MarginSummary } from '../../explain/demand/margin.ts';
import type { Peak } from '../../explain/demand/peak.ts';
import type { ClusterSize } from '../../judge/cluster/node-count.ts';
import type { StoreForecast } from '../../judge/cluster/store-forecast.ts';
import type { Drill } from '../../judge/drills/drills.ts';
import type { AddedFigure } from '../../judge/figures/added-figures.ts';
import type { ErrorFactors } from '../../judge/figures/real-range.ts';
import type { ComponentCauses } from '../../judge/runs/component-causes.ts';
import type { DecidingConstant } from '../../judge/statistics/constant-samples.ts';
import type { Headroom } from '../../judge/verdicts/headroom.ts';
import type { ThresholdResult } from '../../judge/verdicts/thresholds.ts';
import type { Decline } from '../demand/declines.ts';
import type { ImpliedContents } from '../demand/implied-contents.ts';
import type { SimulatedDrill } from '../failover.ts';
import type { GrowthCurve } from '../limits/growth.ts';
import type { ConfiguredLimit, Fit, PlanLimit } from '../limits/limits.ts';
import type { ManagedLimit, ManagedPlan } from '../limits/managed.ts';
import type { PlanNotes } from '../notes.ts';
import type { HostSize } from '../size/hosts.ts';
import type { ConditionalPlan } from './conditional-plan.ts';
import type { Rung } from './ladder.ts';
import type { RecoveryLimit } from './recovery-limit.ts';

/** A row of capacity.csv. */
export interface CapacityRow {
  /** `path=value` of the second parameter; '' without one. */
  readonly also: string;
  readonly path: string;
  /** The last passing value, in the parameter's units as written; '' if there is none. */
  readonly good: string;
  readonly bad: string;
  /** Bounds over samples of the constants; '' if they were not sampled. */
  readonly low: string;
  readonly high: string;
  readonly samples: number;
  readonly bottleneck: string;
  readonly next: string;
  /** The constant to measure to decide whether `good` passes; '' if all samples agree. */
  readonly decidedBy: string;
}

export interface CapacityStep {
  /** The last value of the varied field before it happens, and the node count there. */
  readonly value: string;
  readonly nodes: number;
  /**
   * Margin and headroom are used up; work slows down; the limit itself is reached; or the only API
   * server can fail to start again.
   */
  readonly effect: 'margin' | 'slows' | 'full' | 'restart';
  readonly limit: PlanLimit | ManagedLimit;
}

/** A value of the varied field, which is '' if there is none, and the node count there. */
export type GrownTo = Pick<CapacityStep, 'value' | 'nodes'>;

/** The use of the busiest host at the planned value. */
export interface PlannedUse
  extends MarginSummary,
    Pick<Peak, 'steady' | 'peak' | 'needed' | 'likely'> {
  readonly recoverySeconds: number;
}

/** What holds at `recommended`. If no value has the margin, it is the last plan that was tried. */
export interface CapacityPlan {
  /** The API servers' hosts, or the provider's limits that replace them. */
  readonly hosts?: Omit<HostSize, 'disk'>;
  readonly managed?: ManagedPlan;
  /** The share that stays free. */
  readonly headroom: number;
  /** Kubernetes only. */
  readonly use?: PlannedUse;
  /** Present if the search grows the cluster. */
  readonly cluster?: ClusterSize;
  /** All drills of the planned cluster. Those without a result in `failovers` were not run. */
  readonly drills: readonly Drill[];
  readonly failovers: readonly SimulatedDrill[];
  /** Whether the runs of the plan passed; absent if there were none. */
  readonly isConfirmed?: boolean;
  /** A harder value that has the margin but failed, such as in a drill. */
  readonly lowered?: {
    readonly value: string;
    readonly diagnosis: Diagnosis;
    readonly drill?: string;
    readonly result?: CaseResult;
  };
  /** Present if the cluster grows, and has an estimate. */
  readonly scaled?: {
    /** The limits that it reaches, in order. */
    readonly steps: readonly CapacityStep[];
    /** How far the median real cluster can grow with one host down, and through a restart. */
    readonly likely?: GrownTo;
    /** The same with the margin, and without headroom. A managed control plane has neither. */
    readonly withMargin?: GrownTo;
    /** The plan if the settings are raised as `size` does. Absent if no setting limits the plan. */
    readonly withSettings?: GrownTo & { readonly settings: readonly Remedy[] };
    /** The node counts at the start of the range, and at `low` and `high` of the row. */
    readonly nodesAt: { readonly lowest: number; readonly low?: number; readonly high?: number };
    readonly growth: GrowthCurve;
    readonly databaseBytesPerNode: number;
    /** If no value has the margin: the CPU or memory that lacks it even at the lowest value. */
    readonly lacksMargin?: PlanLimit;
    /** The lowest value is allowed, but beyond what a managed provider advises. */
    readonly isBeyondAdvice: boolean;
  };
}

/** The value to plan for, and how the easiest value fits. */
export interface Recommendation {
  /** It has margin and headroom; '' if no value has them. */
  readonly recommended: string;
  /** The safe end, if values beyond it fail or no run shows that they are easier. */
  readonly passesFrom?: string;
  /** Of the easiest value in the range, such as today's cluster. Absent if that is not known. */
  readonly fit?: Fit;
}

/** The cluster as written: its place in a search over its size, or else the result of one run. */
export type Today =
  | { readonly value: string; readonly nodes: number }
  | {
      readonly verdict: OverallVerdict;
      readonly thresholds: readonly ThresholdResult[];
      readonly result: CaseResult;
    };

/** The estimate with another profile. A value is '' if the range has none. */
export interface OtherCapacity extends Pick<Recommendation, 'recommended'> {
  readonly profile: string;
  readonly good: string;
  /** Nothing fails in the range. */
  readonly isOpen: boolean;
}

/** The use is that at the last passing value. */
interface CapacityFacts extends Recommendation, PlanNotes {
  readonly row: CapacityRow;
  /** `pass` if some value passes, and `fail` if all fail. */
  readonly verdict: OverallVerdict;
  /** The low end of the range. */
  readonly lowest: string;
  /** True if larger values are better, so the search is for the smallest passing value. */
  readonly descending: boolean;
  /** The samples of the constants at which no value passes. */
  readonly samplesWithout: number;
  readonly headroom: readonly Headroom[];
  /** The most utilized resource of each kind at the limit: the cause, then the highest. */
  readonly bottlenecks: readonly Headroom[];
  /** The settings that the cluster has nearly used up at the limit. */
  readonly limits: readonly ConfiguredLimit[];
  readonly forecast: readonly ComponentForecast[];
  readonly causes: readonly ComponentCauses[];
  readonly today?: Today;
  /** The profile of `kubernetes.production`, and those next to it if they need no run. */
  readonly profile?: string;
  readonly others?: readonly OtherCapacity[];
  /** The figures of `show` at the limit, or at the easiest tried value if none passes. */
  readonly added: readonly AddedFigure[];
  /** The scenario's `kubernetes.grow`, if it applies after the varied value is set. */
  readonly thenGrownBy?: number;
  /** What the plan adds to a scenario that has no add-ons or no load. */
  readonly contents?: ImpliedContents;
  /** The database and the CronJobs at `recommended`, or else at the start of the range. */
  readonly store?: StoreForecast;
  readonly cronJobs?: CronJobs;
  /** The limit of recovery from a fault, if that was asked and some value passes without it. */
  readonly recovery?: RecoveryLimit;
}

/** The limit comes from the scale model, as it always does for a managed control plane. */
export interface EstimatedCapacity extends CapacityFacts {
  readonly isEstimate: true;
  readonly plan: CapacityPlan;
  /** The cluster at the limit. */
  readonly cluster: ClusterSize;
  /** The node counts of the small runs. */
  readonly fromNodes: readonly number[];
  /** Above this value a client rate limit is full, and the cluster may fail. */
  readonly throttledAbove?: string;
}

/** The runs at the last passing value. */
export interface PassingValue {
  readonly thresholds: readonly ThresholdResult[];
  readonly seeds: number;
  readonly seconds: number;
  readonly result: CaseResult;
}

/** The runs at the first failing value. */
export interface FailingValue {
  /** The thresholds that are not met. */
  readonly thresholds: readonly ThresholdResult[];
  readonly result: CaseResult;
  /** The process that ran out of memory; '' if none did. */
  readonly oomKilled: string;
  readonly diagnosis?: Diagnosis;
  /** The condition under which it fails, such as another leader. */
  readonly when?: string;
}

/** The limit comes from full runs. */
export interface SearchedCapacity extends CapacityFacts {
  readonly isEstimate: false;
  /** Both are absent if no value passes. */
  readonly passing?: PassingValue;
  readonly plan?: CapacityPlan;
  readonly failing?: FailingValue;
  /** The cluster at the last passing value, or else at the first value that does not pass. */
  readonly cluster?: ClusterSize;
  /** What the runs add to the scenario, as `path=value`. With these, `run` repeats one. */
  readonly assumes: readonly string[];
  /** The number of values that were tried, and of those that stayed inconclusive. */
  readonly values: number;
  readonly inconclusive: number;
  /** The first value that stayed inconclusive, if no value passes. */
  readonly open?: { readonly value: string; readonly result: CaseResult };
  readonly decidedBy: DecidingConstant | null;
  /** The part of the range that the search has left open, as `--vary` takes it. */
  readonly searchOn?: string;
  /** For a growing cluster: the limit by the scale model, or why there is none. */
  readonly estimate?: { readonly value: string };
  readonly declined?: Decline;
  /** The field is a clock error. `recommended` is then the limit, with no margin. */
  readonly isClockError: boolean;
  /** For a disk or a link: the measured error of the p99 of writes near the limit. */
  readonly realLatency?: ErrorFactors;
  /** If the values are the p99 of a disk: its fsync times at the plan, or else at the limit. */
  readonly fsync?: { readonly p99Seconds: number; readonly medianSeconds: number };
  /** For a disk or a link: from where each harm occurs. It needs `details`, if a value passes. */
  readonly ladder: readonly Rung[];
  /** The conditions under which the plan fails, each with the value that passes there. */
  readonly conditions: readonly ConditionalPlan[];
}

/** The answer of one search. */
export type FoundCapacity = EstimatedCapacity | SearchedCapacity;

export interface CapacityResult {
  readonly kind: 'wavetank/capacity/v1';
  readonly name: string;
  /** Inconclusive if any search is, and bad if none found a passing value. */
  readonly verdict: OverallVerdict;
  /** One for each value of the second parameter. */
  readonly answers: readonly FoundCapacity[];
}

/** The part of an answer that only full runs give; empty for an estimate. */
export function runsOf(found: FoundCapacity): Partial<SearchedCapacity> {
  return found.isEstimate ? {} : found;
}
