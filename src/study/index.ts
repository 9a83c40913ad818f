/** Studies that need many runs: comparison, review, advice and availability. */

export { localStudy, type ReadScenario, type Study } from '../assess/index.ts';
export { adviseOn, candidatesOf } from './advise.ts';
export { AvailabilityStudy } from './availability.ts';
export { changeLimits } from './change-limits.ts';
export { AVERAGING_S, type FittedCluster, fitCluster } from './cluster-fit.ts';
export type { Compared } from './compare.ts';
export { compareSettings, simulatedSet } from './compare-settings.ts';
export { readGates } from './gates.ts';
export * from './library.ts';
export { advisedCase, explainFirstRun, remedyHarms, remedyTrialOf } from './remedy.ts';
export type { ResultPoint, ResultSet } from './result-set.ts';
export { summarizeSet } from './result-set.ts';
export { type Reviewed, review } from './review.ts';
export { type RunCase, runCase } from './run-case.ts';
export {
  axisNumbers,
  figuresOf,
  meanFigure,
  type PointFigures,
  type SensitivityFigure,
  sensitivityRows,
} from './sensitivity.ts';
export { WarmUps } from './warm-ups.ts';
