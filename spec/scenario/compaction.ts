/** When a scenario's etcd is compacted. */
import type { Scenario } from './index.ts';

/** etcd's periodic compactor waits at most this long (server/etcdserver/api/v3compactor). */
export const COMPACTOR_PERIOD_NS_MAX = 3600e9;
/** The interval of etcd's revision compactor. */
export const REVISION_INTERVAL_NS = 300e9;

type Compacted = Pick<Scenario, 'etcd' | 'kubernetes'>;

/** Whether the API servers or etcd itself compact at intervals. */
export function compactsPeriodically({ etcd, kubernetes }: Compacted): boolean {
  const intervalNs = kubernetes?.apiServer.etcdCompactionIntervalNs ?? 0;
  return intervalNs > 0 || etcd.autoCompactionMode !== 'off';
}

/** The time between compactions. If nothing compacts, it is the usual 5 minutes. */
export function compactionPeriodNs({ etcd, kubernetes }: Compacted): number {
  const ownNs =
    etcd.autoCompactionMode === 'periodic'
      ? Math.min(etcd.autoCompactionRetention, COMPACTOR_PERIOD_NS_MAX)
      : REVISION_INTERVAL_NS;
  return kubernetes?.apiServer.etcdCompactionIntervalNs || ownNs;
}

/** Whether the measured time contains the compaction of a full interval, or one of a fault. */
export function hasCompaction(scenario: Scenario): boolean {
  const { etcd, kubernetes, faults, warmupNs, horizonNs } = scenario;
  const times = faults.flatMap(({ action, atNs }) => (action.kind === 'compact' ? atNs : []));
  if ([...times, etcd.compactionAtNs ?? -1].some((ns) => ns >= warmupNs && ns < horizonNs))
    return true;
  // Without uptime, the first rounds find less than an interval of history.
  const rounds = kubernetes?.uptimeNs ? 1 : kubernetes ? 3 : 2;
  return compactsPeriodically(scenario) && horizonNs > rounds * compactionPeriodNs(scenario);
}
