/**
 * A run in which a client's rate limit never bound has the same events with any higher limit. Only
 * the utilization of its limiters differs, so its result stands for those runs too.
 */

import { NS_PER_S } from '../../engine/core/index.ts';
import { UNTHROTTLED_RUN_NS_MIN } from '../../models/client-go/index.ts';
import type { Scenario } from '../../spec/scenario/index.ts';
import { contentKey } from './create-run.ts';
import type { RunPlan } from './plan.ts';
import type { CauseDemand, ReplicaDemand, RunResult } from './result.ts';

const LIMITED = {
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controllerManager',
} as const;

type Limit = { readonly qps: number; readonly burst: number };

function limitOf({ kubernetes }: Scenario, component: string): Limit | undefined {
  const [, part] = Object.entries(LIMITED).find(([name]) => name === component) ?? [];
  return part && kubernetes?.[part];
}

/** Tells plans with different rate limits apart. */
export function limitsText({ scenario }: RunPlan): string {
  const limits = Object.keys(LIMITED).map((component) => limitOf(scenario, component));
  return limits.map((one) => `${one?.qps} ${one?.burst}`).join();
}

/** The same for plans that differ only in their rate limits. */
export function keyWithoutLimits({ scenario, seed }: RunPlan): string {
  const { kubernetes: own } = scenario;
  const none = { qps: 0, burst: 0 };
  const kubernetes = own && {
    ...own,
    scheduler: { ...own.scheduler, ...none },
    controllerManager: { ...own.controllerManager, ...none },
  };
  return contentKey({ ...scenario, kubernetes }, seed);
}

/** A controller's own limit is a round multiple of the flag. */
function atRate(one: CauseDemand, from: number, to: number, measuredNs: number): CauseDemand {
  if (one.amount === 0) return one;
  const factor = Number((one.count / one.amount / from).toPrecision(6));
  const calls = Math.round((one.count * measuredNs) / NS_PER_S);
  return { ...one, amount: ((NS_PER_S / (to * factor)) * calls) / measuredNs };
}

/** The result of `plan`, from the `run` of a scenario with other limits; null if it needs a run. */
export function withRaisedLimits(run: RunResult, from: Scenario, plan: RunPlan): RunResult | null {
  const { scenario: to, seed } = plan;
  if (run.demand.length === 0 || run.simulatedNs < UNTHROTTLED_RUN_NS_MIN) return null;
  const measuredNs = run.simulatedNs - from.warmupNs;
  const demand: ReplicaDemand[] = [];
  for (const replica of run.demand) {
    const [before, after] = [from, to].map((one) => limitOf(one, replica.component));
    if (!before || !after || (before.qps === after.qps && before.burst === after.burst)) {
      demand.push(replica);
      continue;
    }
    const isRaised = after.qps >= before.qps && after.qps < Infinity && after.burst >= before.burst;
    if (!isRaised || !replica.isUnthrottled) return null;
    const rateLimits = replica.rateLimits?.map((one) =>
      atRate(one, before.qps, after.qps, measuredNs),
    );
    demand.push({ ...replica, rateLimits });
  }
  return { ...run, key: contentKey(to, seed), demand };
}
