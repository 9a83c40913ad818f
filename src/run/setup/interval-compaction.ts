/** Gives a run the compaction of one interval of its steady writes (docs/models/etcd-disk.md). */
import { groupsBy, NS_PER_S } from '../../../engine/core/index.ts';
import { mean } from '../../../engine/dist/index.ts';
import {
  type DiskLoad,
  diskLoadOf,
  type EtcdCluster,
  type RevisionFlow,
  steadyStretches,
} from '../../../models/etcd/index.ts';
import { compactionPeriodNs, type Scenario } from '../../../spec/scenario/index.ts';

/** The assumed age of a store whose scenario has no uptime. */
const AGE_NS = 7 * 24 * 3600 * NS_PER_S;

/** The writes of etcd's own clients. Closed loops share what the open loops have not written. */
function workloadFlows({ workload, horizonNs }: Scenario, { shared }: EtcdCluster): RevisionFlow[] {
  const writers = workload.filter(
    ({ op, stopNs }) => (op === 'put' || op === 'txn') && stopNs >= horizonNs,
  );
  const seconds =
    (shared.sim.nowNs - Math.min(...writers.map(({ startNs }) => startNs))) / NS_PER_S;
  const measured = seconds > 0 ? shared.keys.written.entries / seconds : 0;
  const closed = writers.reduce((left, { ratePerSecond }) => left - ratePerSecond, measured);
  const perClient =
    Math.max(0, closed) /
    Math.max(
      1,
      writers.reduce((sum, { clients }) => sum + clients, 0),
    );
  return groupsBy(writers, ({ prefix, name }) => prefix || name).flatMap((sharing) => {
    const rates = sharing.map(
      (one) =>
        (one.ratePerSecond * (1 - one.compareFailure) + one.clients * perClient) *
        one.keysPerRequest,
    );
    const total = rates.reduce((sum, rate) => sum + rate, 0);
    return sharing.map(({ keyBytes, valueSize, keySpace }, i) => {
      return {
        perSecond: rates[i],
        keyBytes,
        valueBytes: mean(valueSize),
        liveSeconds: keySpace / total,
        isRandom: true,
      };
    });
  });
}

/**
 * When the API servers first compact; undefined for a random time. A run with uptime starts just
 * after a compaction, and `etcd.compactionAt` takes the place of one.
 */
export function firstCompactionNs(scenario: Scenario): number | undefined {
  const { compactionAtNs = scenario.kubernetes?.uptimeNs ? 0 : undefined } = scenario.etcd;
  return compactionAtNs === undefined ? undefined : compactionAtNs + compactionPeriodNs(scenario);
}

/**
 * Call it once, after the cluster has started. `apiFlows` are the writes through API servers.
 * Returns a function that gives the load on the disk at the end of the run.
 */
export function addIntervalCompaction(
  scenario: Scenario,
  cluster: EtcdCluster,
  apiFlows: readonly RevisionFlow[] = [],
): () => DiskLoad {
  const {
    etcd: { compactionAtNs = Infinity },
    kubernetes,
  } = scenario;
  const { keys, sim } = cluster.shared;
  const stretches = (): typeof keys.pastStretches =>
    steadyStretches(
      kubernetes === null ? workloadFlows(scenario, cluster) : apiFlows,
      compactionPeriodNs(scenario) / NS_PER_S,
      (kubernetes?.uptimeNs || AGE_NS) / NS_PER_S,
    );
  if (kubernetes?.uptimeNs) keys.pastStretches = stretches();
  if (compactionAtNs < scenario.horizonNs) {
    const { revision } = keys;
    const type = sim.eventType(`${cluster.name}/intervalCompaction`, () => {
      keys.pastStretches = stretches();
      cluster.event('compaction', cluster.name, 'of one interval of the steady writes');
      cluster.compact(keys.revision - Math.max(revision, keys.compactRevision + 1));
    });
    sim.scheduleAt(compactionAtNs, type);
  }
  return () => diskLoadOf(cluster.shared, stretches());
}
