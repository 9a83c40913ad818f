/** The answers of `size` and `capacity`, as plain data. Their JSON output is released. */

import type { ConditionResult } from '../../../analyze/causes/conditions.ts';
import type { Diagnosis } from '../../../analyze/causes/diagnosis.ts';
import type { ClusterSize } from '../../../analyze/cluster/cluster-size.ts';
import type { StoreForecast } from '../../../analyze/cluster/store-forecast.ts';
import type { Drill } from '../../../analyze/drills/drills.ts';
import type { Failover } from '../../../analyze/drills/failover.ts';
import type { AddedFigure } from '../../../analyze/figures/added-figures.ts';
import type { ErrorFactors } from '../../../analyze/figures/real-range.ts';
import type { ComponentCauses } from '../../../analyze/runs/component-causes.ts';
import type { DecidingConstant } from '../../../analyze/statistics/constant-samples.ts';
import type { Headroom } from '../../../analyze/verdicts/headroom.ts';
import type { CapacityVerdict } from '../../../analyze/verdicts/point-verdict.ts';
import type { ThresholdResult } from '../../../analyze/verdicts/thresholds.ts';
import type { CronJobs } from '../demand/cron-bursts.ts';
import type { ComponentForecast } from '../demand/forecast.ts';
import type { ImpliedContents } from '../demand/implied-contents.ts';
import type { GrowthCurve } from '../limits/growth.ts';
import type { ConfiguredLimit, Fit, PlanLimit } from '../limits/limits.ts';
import type { ManagedLimit, ManagedPlan } from '../limits/managed.ts';
import type { FleetMargin, MarginSummary } from '../limits/margin.ts';
import type { HostLoad, LikelyLoad, Load } from '../limits/peak.ts';
import type { HostPlan, HostSize, HostUse } from '../size/hosts.ts';
import type { ConditionalPlan, ProductionDiskPlan } from './conditional-plan.ts';
import type { Rung } from './ladder.ts';
import type { RecoveryLimit } from './recovery-limit.ts';

export interface Sizing {
  /** `good`: `size` is the answer. Otherwise `size` is the last one that was tried. */
  readonly verdict: CapacityVerdict;
  readonly size: HostSize;
}

export interface SizeRow {
  readonly size: HostSize;
  readonly run: 'estimate' | 'probe' | 'full';
  readonly verdict: CapacityVerdict;
  readonly use: HostUse;
  readonly chosen: boolean;
  readonly nodes?: number;
}

export interface SizeEstimate extends HostPlan {
  readonly nodes: number;
  readonly pods: number;
  /** The node counts that were simulated. */
  readonly fromNodes: readonly number[];
}

export interface SizeAnswer extends Sizing {
  readonly name: string;
  /** What the plan adds to a scenario that has no add-ons or no load. */
  readonly contents?: ImpliedContents;
  /** Absent if the verdict is `undecided`. */
  readonly fit?: Fit;
  /** The fraction of CPU, memory and disk that must stay free. */
  readonly headroom: number;
  /** This field and the following ones describe the run at `size`. */
  readonly use: HostUse;
  readonly cluster?: ClusterSize;
  readonly forecast?: readonly ComponentForecast[];
  readonly causes?: readonly ComponentCauses[];
  readonly fullest: Headroom | null;
  /** The figures of `show`. */
  readonly added?: readonly AddedFigure[];
  /** Thresholds that do not pass. */
  readonly missed: readonly ThresholdResult[];
  readonly missingPods: number;
  readonly seeds: number;
  readonly seconds: number;
  readonly failovers?: readonly Failover[];
  /** All drills of the planned cluster. Those without a result in `failovers` were not run. */
  readonly drills?: readonly Drill[];
  readonly conditions?: readonly ConditionResult[];
  /** Why the last run did not pass. */
  readonly diagnosis?: Diagnosis;
  readonly cautions: readonly string[];
  /** The cautions that are about this scenario, most important first. */
  readonly warnings?: readonly string[];
  readonly rows: readonly SizeRow[];
  /** True if no full-size run confirms the answer. */
  readonly isEstimate?: boolean;
  readonly estimate?: SizeEstimate;
  /** Why the cluster has no estimate. */
  readonly declined?: string;
  readonly plan?: HostPlan & Partial<SizeEstimate>;
  /** The settings of the scenario with which it cannot work on any host. The plan raises them. */
  readonly exceeded?: readonly ConfiguredLimit[];
  /** The answer for a managed control plane. `size` and `plan` are then the simulated hosts. */
  readonly managed?: ManagedPlan;
  /** The profile of `kubernetes.production`. */
  readonly profile?: string;
  /** When etcd is full, of what, and what fixes it. Kubernetes only. */
  readonly store?: StoreForecast;
  readonly cronJobs?: CronJobs;
  readonly growth?: GrowthCurve;
}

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

export interface CapacityAnswer {
  /** For a disk or a link: the measured error of the p99 of writes near the limit. */
  readonly realLatency?: ErrorFactors;
  readonly row: CapacityRow;
  /** `good` if some value passes, and `bad` if all fail. */
  readonly verdict?: CapacityVerdict;
  /** Of the easiest value in the range, such as today's cluster. Absent if that is not known. */
  readonly fit?: Fit;
  /** True if that value is allowed, but beyond what a managed provider advises. */
  readonly isBeyondAdvice?: boolean;
  /** The value to plan for, with margin and headroom; '' if no value has them. */
  readonly recommended?: string;
  /** If no value has the margin: the CPU or memory that lacks it even at the lowest value. */
  readonly lacksMargin?: { readonly value: string; readonly limit: PlanLimit };
  /** The safe end, if values beyond it fail or no run shows that they are easier. */
  readonly passesFrom?: string;
  /** What the runs add to the scenario, as `path=value`. With these, `run` repeats one. */
  readonly assumes?: readonly string[];
  /** What the plan adds to a scenario that has no add-ons or no load. */
  readonly contents?: ImpliedContents;
  /** If the values are the p99 of a disk: its fsync times at the plan, or else at the limit. */
  readonly fsync?: { readonly p99Seconds: number; readonly medianSeconds: number };
  /** The cluster at `recommended`, if the search grows it. */
  readonly recommendedCluster?: ClusterSize;
  /** The cluster at the last passing value, or else at the first value that does not pass. */
  readonly cluster?: ClusterSize;
  /** The use of each component at the last passing value. */
  readonly forecast?: readonly ComponentForecast[];
  readonly causes?: readonly ComponentCauses[];
  /** The scenario's `kubernetes.grow`, if it applies after the varied value is set. */
  readonly thenGrownBy?: number;
  /** True if larger values are better, so the search is for the smallest passing value. */
  readonly descending: boolean;
  /** True if the varied field is a clock error. `recommended` is then the limit, with no margin. */
  readonly isClockError?: boolean;
  /** Number of values that stayed inconclusive because of noise. */
  readonly undecided: number;
  /** Number of samples of the constants at which no value passes. */
  readonly samplesWithout: number;
  /** Thresholds that are not met at the first failing value. */
  readonly ends: readonly ThresholdResult[];
  /** Mean number of requested pods per replication that are missing at the first failing value. */
  readonly missingPods: number;
  /** Threshold results at the last passing value. */
  readonly margins: readonly ThresholdResult[];
  readonly headroom: readonly Headroom[];
  readonly decidedBy: DecidingConstant | null;
  /** The most utilized resource of each kind at the limit: the cause, then the highest. */
  readonly bottlenecks?: readonly Headroom[];
  /** True if the most utilized resource was just as busy at the easiest value tried. */
  readonly fullestIsConstant?: boolean;
  /** The process that ran out of memory at the first failing value. */
  readonly oomKilled?: string;
  /** Thresholds that stayed inconclusive, if no value passes. */
  readonly open?: readonly ThresholdResult[];
  /** What was simulated at the last passing value, and how many values were tried. */
  readonly evidence?: { readonly seeds: number; readonly seconds: number; readonly values: number };
  readonly cautions?: readonly string[];
  /** The cautions that are about this scenario, most important first. */
  readonly warnings?: readonly string[];
  /** True if no full-size run confirms the answer. */
  readonly isEstimate?: boolean;
  /** In an estimate: above this value a client rate limit is full, and the cluster may fail. */
  readonly throttledAbove?: string;
  /** The limit by the scale model, the node counts behind it, and whether the full runs agree. */
  readonly estimate?: {
    readonly value: string;
    readonly fromNodes: readonly number[];
    readonly agrees?: boolean;
  };
  readonly margin?: FleetMargin;
  /** Use and recovery at `recommended`. Kubernetes only. */
  readonly plan?: CapacityPlan;
  /** Settings that the cluster has nearly used up at the limit. */
  readonly limits?: readonly ConfiguredLimit[];
  readonly growth?: GrowthCurve;
  /** The database and the CronJobs at `recommended`, or else at the start of the range. */
  readonly store?: StoreForecast;
  readonly cronJobs?: CronJobs;
  /** Why the first failing value fails. */
  readonly diagnosis?: Diagnosis;
  /** A larger value to plan for that was tried and failed, such as in a failover. */
  readonly lowered?: {
    readonly value: string;
    readonly diagnosis: Diagnosis;
    readonly drill?: string;
  };
  /** True if the runs at `recommended` passed. */
  readonly isConfirmed?: boolean;
  /** The limits that a growing cluster reaches, in order. */
  readonly steps?: readonly CapacityStep[];
  /** For a disk or a link: from where each harm occurs. */
  readonly ladder?: readonly Rung[];
  /** The second answer for assumed disks. It is absent if the plan holds on those too. */
  readonly onProductionDisks?: ProductionDiskPlan;
  /** The same for every condition that warns. */
  readonly conditions?: readonly ConditionalPlan[];
  /** The condition under which the first failing value fails, such as another leader. */
  readonly failsWhen?: string;
  /** All drills of the planned cluster. Those without a result in `failovers` were not run. */
  readonly drills?: readonly Drill[];
  /** The API servers' hosts. */
  readonly hosts?: Omit<HostSize, 'disk'>;
  /** The provider's limits at `recommended`. They replace the hosts. */
  readonly managed?: ManagedPlan;
  /** The limit of recovery from a fault, if that was asked and some value passes without it. */
  readonly recovery?: RecoveryLimit;
  /** Why a growing cluster has no estimate. */
  readonly declined?: string;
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

export interface CapacityPlan extends MarginSummary {
  /** What a host needs with margin and headroom. */
  readonly needed?: Load;
  readonly likely?: LikelyLoad;
  /** The share that stays free. */
  readonly headroom?: number;
  readonly steady: HostLoad;
  readonly peak: HostLoad;
  readonly recoverySeconds: number;
  readonly failovers: readonly Failover[];
}
