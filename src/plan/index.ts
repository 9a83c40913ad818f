/**
 * The planner behind `size`, `capacity`, the sizing page and the library. Every plan takes the same
 * five steps:
 *
 * 1. Demand by cause at a size (demand/): scaled from two small runs, or read from a full-size run
 *    where scaling is not valid.
 * 2. Peak (peak.ts): that demand on the busiest host, during a restart or after a crash.
 * 3. Margin (margin.ts): for each component, by what was measured for it.
 * 4. Limits (limits.ts): the result is compared with a list of limits. These are the hosts, the
 *    disk and the settings, or a provider's published limits.
 * 5. Confirmation (confirm.ts): one full-size run and the failovers. A failure revises the plan by
 *    its diagnosis.
 *
 * `size` fixes the cluster and looks for the smallest limits that hold. `capacity` fixes the limits
 * and looks for the largest cluster. Steps 1 to 4 are the same functions in both, so they agree.
 *
 * Each kind of result has its own type. Only released/ builds the flat answers of answers.ts.
 * `capacity` starts in capacity-study.ts, and its adapter simulates nothing.
 */
export type * from './answers.ts';
export { FSYNC_P99_SECONDS_MAX } from './capacity-estimate.ts';
export {
  type CapacityQuery,
  capacityQuestions,
  growthRange,
  P99_PREFIX,
} from './capacity-questions.ts';
export { addedAtLimit, studyCapacity, type Tried, triedIn } from './capacity-study.ts';
export { type ComponentUse, componentUse, type ReplicaUse } from './component-use.ts';
export { confirm, type PlannerOptions } from './confirm.ts';
export { cronLoadOf } from './demand/cron-bursts.ts';
export { type Decline, isDecline } from './demand/declines.ts';
export { ESTIMATE_ERROR } from './demand/error.ts';
export { LARGE_HOST, shrunkRuns } from './demand/estimate.ts';
export type { NoEstimate } from './duration.ts';
export { FLEET_COVERAGE, FLEET_NODES_MAX } from './fleet-margin.ts';
export {
  atTopOfForecast,
  type ComponentForecast,
  type ForecastRange,
  forecastAt,
  forecastOf,
} from './forecast.ts';
export type { GrowthCurve } from './growth.ts';
export {
  HOST_SIZES,
  type HostPlan,
  type HostSize,
  type HostUse,
  hostUse,
  type SizeResult,
} from './hosts.ts';
export type { ImpliedContents } from './implied-contents.ts';
export type { Rung } from './ladder.ts';
export { type ConfiguredLimit, holds, isExceeded, type PlanLimit } from './limits.ts';
export type { ManagedLimit, ManagedPlan } from './managed.ts';
export {
  type FleetMargin,
  GIB,
  MEASURED_ERROR,
  MODEL_ERROR,
  OS_GIB,
  PUBLISHED_PODS_PER_NODE,
  valueWithMargin,
} from './margin.ts';
export type { HostLoad } from './peak.ts';
export { nodesFor, type PodCount, withPods } from './pod-count.ts';
export { PROVIDERS, type Provider } from './provider.ts';
export { releasedCapacity } from './released/capacity.ts';
export { isUseOf, limitingCause } from './released/capacity-cause.ts';
export { declineText } from './released/declined.ts';
export { estimateSize, findSize } from './released/size.ts';
export { growthAfter, scaleLoad, workloadSettings } from './scale-load.ts';
export { excessBacklog } from './search/backlog.ts';
export { type Capacity, type CapacityRange, searchCapacity } from './search/bisection.ts';
export {
  type SearchStep,
  searchByPrediction,
  type TrialResult,
} from './search/predicted-search.ts';
export {
  type Demand,
  demandsOf,
  limitUnder,
  predictLimit,
  type Usage,
} from './search/service-demands.ts';
export { grownTo, PROFILES, type Profile, profileSettings } from './size-question.ts';
export { refuseUntestedSearch } from './varied-field.ts';
