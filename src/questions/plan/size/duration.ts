/** Predicts how long `size` takes without an estimate. Only the order of magnitude is reliable. */
import { NS_PER_S } from '../../../../engine/core/index.ts';
import type { Scenario } from '../../../../spec/scenario/index.ts';
import { clusterSize } from '../../../analyze/cluster/cluster-size.ts';
import { podsPerSecondOf } from '../../../assess/implied-slos.ts';
import { podCount } from '../../../scenario/derived/counts.ts';
import { ATTEMPTS_MAX, type PlannerOptions } from '../confirm.ts';
import type { Decline } from '../demand/declines.ts';
import { simulatesFailover } from '../failover.ts';
import type { SizeQuestion } from './question.ts';

/** `seconds` is the time that the full runs take, if the first or the last attempt passes. */
export type NoEstimate = Decline & { readonly seconds?: readonly [number, number] };

/** Seconds on one core. */
const COST = { run: 1, initialPod: 1e-4, podStart: 2e-3, nodeSecond: 3e-5, request: 1e-4 };
/** The simulated time of the roll, and of each of the two crashes. */
const FAILOVER_SECONDS = 130;

function runSeconds(scenario: Scenario, simulated: number): number {
  const { kubernetes } = scenario;
  const { nodes = 0, pods = 0 } = clusterSize(scenario) ?? {};
  const loads = kubernetes?.load ?? [];
  const objects = loads.flatMap((load) => (load.kind === 'create' ? load.set : []));
  const created = kubernetes ? podCount({ ...kubernetes, objects }) : 0;
  const requests = [...loads, ...scenario.workload]
    .map((load) => ('ratePerSecond' in load ? load.ratePerSecond : 0))
    .reduce((sum, rate) => (Number.isFinite(rate) ? sum + rate : sum), 0);
  const perSecond =
    COST.nodeSecond * nodes + COST.podStart * podsPerSecondOf(scenario) + COST.request * requests;
  return COST.run + COST.initialPod * pods + COST.podStart * created + perSecond * simulated;
}

export function expectedSeconds(
  { goal, managed }: SizeQuestion,
  { failover, seeds = 1 }: PlannerOptions,
): [number, number] {
  const run = runSeconds(goal, goal.horizonNs / NS_PER_S);
  const hasFaults = goal.kubernetes !== null && !managed && simulatesFailover(goal, failover);
  const once = run + (hasFaults ? 3 * runSeconds(goal, FAILOVER_SECONDS) : 0);
  return [once + seeds * run, once + ATTEMPTS_MAX * seeds * run];
}
