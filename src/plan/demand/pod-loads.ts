/** Describes the loads of a scenario that replace pods. */
import { rolloutSets } from '../../../models/workload/index.ts';
import { isStationary } from '../../analyze/index.ts';
import type { Scenario } from '../../scenario/index.ts';

/** Each pod change syncs the whole workload and its Service. Above this size, that cost leads. */
export const REPLICAS_MAX = 150;

/** `replicas` is the size of the largest workload that a load replaces. */
export function podLoads({
  kubernetes,
}: Scenario): { name: string; rate: number; replicas: number }[] {
  if (kubernetes === null) return [];
  return kubernetes.load.flatMap((load) => {
    if (load.kind !== 'churn' && load.kind !== 'rollouts') return [];
    const { name, podsPerSecond: rate } = load;
    const sets = load.kind === 'churn' ? [load] : rolloutSets(kubernetes.objects, rate, load.only);
    return { name, rate, replicas: sets.reduce((most, one) => Math.max(most, one.replicas), 0) };
  });
}

/** A large workload is replaced as fast as the limits allow, whatever the mean rate. */
export function hasBursts(scenario: Scenario): boolean {
  const isLarge = podLoads(scenario).some(({ replicas }) => replicas > REPLICAS_MAX);
  return isLarge || !isStationary({ ...scenario, thresholds: [] });
}
