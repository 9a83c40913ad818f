/** Simulates and judges one scenario for a study, under the model constants or samples of them. */

export { type Blame, blame } from './blame.ts';
export {
  constantSamples,
  decidingConstant,
  runUnderConstants,
  withConstants,
} from './constants.ts';
export { DRILL_AT_S, type DrillRun, drillFaults, runDrill } from './drill-run.ts';
export { dependsOnChance, hasEnoughSeeds, SEED_STEPS } from './enough-seeds.ts';
export { type Explainable, explain } from './explain.ts';
export {
  impliedSlos,
  lacksLimits,
  podsPerSecondOf,
  startupCautions,
  withDecidableStartup,
} from './implied-slos.ts';
export { improve, type Progress } from './improve.ts';
export { CPU_COST_FACTOR, onSlowerCpus, withSlowerRecovery } from './near-collapse.ts';
export {
  addsLimits,
  dependsOnDisks,
  diskDoubt,
  electionStallSeconds,
  onProductionDisks,
} from './production-disks.ts';
export { RECOVERY_WAIT_S, runUntilRecovery } from './recovery-run.ts';
export { budgetOf, outcomeOf, pointOf, type Rerun, type RerunPlan } from './reruns.ts';
export { localStudy, type ReadScenario, type Study } from './study.ts';
export {
  checkThresholds,
  eventsOf,
  isCheap,
  type Judged,
  judgeLonger,
  judgeOnce,
  judgeRuns,
  judgeTrial,
  measureOnce,
  type RunLength,
  type SearchOptions,
  usualSeeds,
  withTimes,
} from './trials.ts';
