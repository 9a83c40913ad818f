/** Runs a scenario and returns its result. */

export type { SchedulerPlugin } from '../../models/scheduler/index.ts';
export {
  type AvailabilityWindow,
  faultsOfPeriod,
  LONGER_MAX,
  overNs,
  tailNs,
  type Variant,
  variantsOf,
  windowRun,
  windowsOf,
} from './availability.ts';
export { verifyRun } from './checks/verify.ts';
export { allConstants, constantsOf, etcdRunConstants, knownConstants } from './constants.ts';
export {
  contentKey,
  createRun,
  cutsOf,
  fractionDone,
  type Run,
  type RunOptions,
  type RunProgress,
  type RunSoFar,
} from './create-run.ts';
export { RunFailure, type RunFailureData } from './failure.ts';
export { otherLeaders, withLeader } from './leader-placements.ts';
export { type PlanOptions, planRuns, type QueueName, type RunPlan } from './plan.ts';
export type * from './result.ts';
export type { CanaryResults } from './result.ts';
export {
  decodeRun,
  encodeRun,
  fromTaggedJson,
  type ReadRun,
  RUN_FILE_KIND,
  type StoredRun,
  toTaggedJson,
} from './result-codec.ts';
export { resultsByPoint, runToEnd } from './run-to-end.ts';
export { buildCluster, type EtcdRunCluster } from './setup/build.ts';
export { clockErrors } from './setup/clock-errors.ts';
export type { Cluster, ClusterBuilder, ClusterEnd } from './setup/cluster.ts';
export type {
  ClusterAccess,
  ComponentParts,
  OwnComponent,
  PartsOptions,
  StartedComponent,
} from './setup/custom-components.ts';
export { SnapshotCache } from './setup/snapshot.ts';
export { runStarter, startRun } from './start-run.ts';
export { MODEL_REVISION, VERSION } from './version.ts';
export { benchmarkWarnings } from './warnings/benchmark-warnings.ts';
export { clockWarnings } from './warnings/clock-warning.ts';
export { ineffectiveSettings } from './warnings/ineffective-settings.ts';
