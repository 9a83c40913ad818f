/** Studies that need many runs: comparison, review, advice and availability. */

export {
  budgetOf,
  diskDoubt,
  explain,
  hasEnoughSeeds,
  localStudy,
  type ReadScenario,
  type Rerun,
  type RerunPlan,
  SEED_STEPS,
  type Study,
  withSlowerRecovery,
} from '../trial/index.ts';
export { adviseOn, candidatesOf } from './advise.ts';
export { AvailabilityStudy } from './availability.ts';
export { changeLimits } from './change-limits.ts';
export { type FittedCluster, fitCluster } from './cluster-fit.ts';
export { type Compared, compareSets } from './compare.ts';
export { hasEnoughPairs } from './enough-pairs.ts';
export { readGates } from './gates.ts';
export * from './library.ts';
export { explainFirstRun, remedyHarms, remedyTrialOf } from './remedy.ts';
export type { ResultPoint, ResultSet } from './result-set.ts';
export { summarizeSet } from './result-set.ts';
export { type ReadWith, type Reviewed, review } from './review.ts';
export {
  axisNumbers,
  figuresOf,
  meanFigure,
  type PointFigures,
  type SensitivityFigure,
  sensitivityRows,
  sparseFigure,
} from './sensitivity.ts';
export { WarmUps } from './warm-ups.ts';
