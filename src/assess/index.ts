/** The one assessment behind every command: runs, seeds, conditions, drills and causes. */

export * from './asked-case.ts';
export * from './budgets.ts';
export { type Blame, blame } from './causes/blame.ts';
export { explain } from './causes/explain.ts';
export { improve, type Progress } from './causes/improve.ts';
export type { RunCondition, RunVariant } from './conditions/condition.ts';
export { spentCredits } from './conditions/credits.ts';
export { leaderVariants } from './conditions/leader.ts';
export { withTimes } from './conditions/longer-run.ts';
export { CPU_COST_FACTOR, onSlowerCpus, SLOWER_CPUS } from './conditions/slower-cpus.ts';
export * from './constants.ts';
export * from './deciding-case.ts';
export * from './faults/canary-copy.ts';
export * from './faults/drill.ts';
export * from './faults/recovery.ts';
export * from './few-samples.ts';
export * from './implied-slos.ts';
export * from './judge.ts';
export * from './lasting.ts';
export * from './leader-cases.ts';
export { noEffectOf, withIdleAxesTried } from './no-effect.ts';
export * from './outcome.ts';
export * from './seeds.ts';
export * from './study.ts';
export * from './under-conditions.ts';
