/** Makes a plan's runs contain the moment at which all CronJobs are due, such as the full hour. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { cronPeriodNs } from '../../../models/workload/index.ts';
import type { ObjectSetScenario } from '../../../spec/scenario/index.ts';
import { podsPerCopy, type Scenario } from '../../scenario/index.ts';
import { podsPerSecondOf } from '../../trial/index.ts';

export interface CronLoad {
  readonly meanPodsPerSecond: number;
  /** The pods that are due within one minute, the finest step of a schedule. */
  readonly burstPods: number;
}

const MINUTE_NS = 60 * NS_PER_S;

function isBursty(set: ObjectSetScenario): boolean {
  return cronPeriodNs(set) < Infinity && (set.spreadNs ?? 0) < set.everyNs;
}

export function cronLoadOf({ kubernetes }: Pick<Scenario, 'kubernetes'>): CronLoad {
  let [meanPodsPerSecond, burstPods] = [0, 0];
  for (const set of kubernetes?.objects ?? []) {
    meanPodsPerSecond += (set.copies * set.completions * NS_PER_S) / cronPeriodNs(set);
    if (!isBursty(set)) continue;
    const jobs = Math.ceil(set.copies * Math.min(1, MINUTE_NS / (set.spreadNs ?? 0)));
    burstPods += jobs * podsPerCopy({ ...set, kind: 'Job' }, 0);
  }
  return { meanPodsPerSecond, burstPods };
}

/** Moves the schedules, so that they are due one second after the warm-up. */
export function withCronBurst(scenario: Scenario): Scenario {
  const { kubernetes, warmupNs } = scenario;
  if (!kubernetes?.objects.some(isBursty)) return scenario;
  const objects = kubernetes.objects.map((set) =>
    isBursty(set) ? { ...set, phaseNs: (warmupNs + NS_PER_S) % set.everyNs } : set,
  );
  return { ...scenario, kubernetes: { ...kubernetes, objects } };
}

/**
 * A rate limit or a work queue must keep up only with the mean: a burst may wait for it. Returns
 * the mean as a share of what the named one saw in a run with the burst.
 */
export function meanShare(scenario: Scenario, name: string): number {
  const { kubernetes, warmupNs, horizonNs } = scenario;
  const controller = name.slice(name.lastIndexOf('/') + 1);
  const isScheduler = name.startsWith('kube-scheduler');
  if (!kubernetes || !(isScheduler || controller === 'job' || controller === 'cronjob')) return 1;
  const load = kubernetes.load.filter(
    (one) => isScheduler || (controller === 'job' && one.kind === 'churn' && one.asJobs),
  );
  const mean =
    podsPerSecondOf({ kubernetes: { ...kubernetes, load } }) +
    cronLoadOf(scenario).meanPodsPerSecond;
  const measuredNs = horizonNs - warmupNs;
  const objects = kubernetes.objects.filter((set) => isBursty(set) && set.everyNs > measuredNs);
  const rare = cronLoadOf({ kubernetes: { ...kubernetes, objects } });
  const excess = (rare.burstPods * NS_PER_S) / measuredNs - rare.meanPodsPerSecond;
  return excess > 0 ? mean / (mean + excess) : 1;
}
