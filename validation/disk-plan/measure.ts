/** Runs one case on real programs, inside the twin rig's sandbox. */
import type { Scenario } from '../../spec/scenario/index.ts';
import { parsePrometheus } from '../../src/import/text/prometheus-text.ts';
import { total } from '../measure/readings.ts';
import { keyOf, RealEtcd } from '../twin/etcd/cluster.ts';
import { RealFaults } from '../twin/etcd/faults.ts';
import { putAll } from '../twin/etcd/grpc.ts';
import { runFor } from '../twin/etcd/measure.ts';
import { RealCluster } from '../twin/kubernetes/cluster.ts';
import { RealLoad } from '../twin/kubernetes/loads.ts';
import { prepare } from '../twin/kubernetes/subject.ts';
import type { HistorySlice } from './simulate.ts';
import { bucketsOf, type CallBuckets, type CallSample, SLI } from './slo.ts';

export interface RealCaseInput {
  readonly scenario: Scenario;
  readonly history: readonly HistorySlice[];
}

export interface RealCase {
  readonly buckets: CallBuckets;
  /** Raft entries in the judged time. */
  readonly writes: number;
  /** The revisions that the leader's compaction removed; 0 if it has not ended. */
  readonly compacted: number;
  /** Null if it has not ended. */
  readonly compactionSeconds: number | null;
}

const KEY_BYTES = 64;
/** etcd's default for `--max-txn-ops`, and below its limit of a request. */
const TXN = { puts: 128, bytes: 1e6 } as const;

/** Kept revisions get a key of their own. The others go to a few keys, and replace each other. */
async function writeHistory({ leader }: RealEtcd, history: readonly HistorySlice[]): Promise<void> {
  let keptKeys = 0;
  for (const { revisions, kept, bytes } of history) {
    const value = Buffer.alloc(Math.max(1, Math.round(bytes / revisions) - KEY_BYTES), 'v');
    const perTxn = Math.min(TXN.puts, Math.ceil(TXN.bytes / value.length));
    const keptUpTo = (count: number): number => Math.floor((count * kept) / revisions);
    const keys = Array.from({ length: Math.round(revisions) }, (_, i) =>
      keptUpTo(i + 1) > keptUpTo(i)
        ? keyOf('kept/', keptKeys++, KEY_BYTES)
        : keyOf('replaced/', i % perTxn, KEY_BYTES),
    );
    for (let first = 0; first < keys.length; first += perTxn) {
      await leader.call('KV/Txn', putAll(keys.slice(first, first + perTxn), value));
    }
  }
}

async function read({ plane }: RealCluster, { leader }: RealEtcd) {
  const text = await plane.scrape('apiserver');
  const samples = parsePrometheus(text, (name) => name === `${SLI}_bucket`);
  const calls = samples.map(({ labels: { verb, le }, value }): CallSample => {
    return { verb, boundSeconds: le === '+Inf' ? Infinity : Number(le), calls: value };
  });
  const ofEtcd = await (await fetch(`${leader.options.operatorUrl}/metrics`)).text();
  const compaction = 'etcd_debugging_mvcc_db_compaction';
  return {
    buckets: bucketsOf(calls),
    writes: total(ofEtcd, 'etcd_server_proposals_committed_total'),
    compacted: total(ofEtcd, `${compaction}_keys_total`),
    compactionMs: total(ofEtcd, `${compaction}_total_duration_milliseconds_sum`),
  };
}

export async function measure({ scenario, history }: RealCaseInput): Promise<RealCase> {
  const etcd = await RealEtcd.start(scenario);
  const cluster = new RealCluster(scenario.kubernetes!, etcd);
  await etcd.withoutDelays(async () => {
    await writeHistory(etcd, history);
    await prepare(cluster, scenario);
  });
  for (const load of cluster.kubernetes.load) void new RealLoad(cluster, load).run();
  await runFor(scenario.warmupNs);
  const before = await read(cluster, etcd);
  const faults = new RealFaults(etcd);
  for (const fault of scenario.faults) void faults.apply(fault);
  await runFor(scenario.horizonNs - scenario.warmupNs);
  const after = await read(cluster, etcd);
  if (faults.ends.some(({ isRefused }) => isRefused)) throw new Error('etcd did not compact');
  return {
    buckets: after.buckets.map(([bound, calls], i) => [bound, calls - before.buckets[i][1]]),
    writes: after.writes - before.writes,
    compacted: after.compacted - before.compacted,
    compactionSeconds: (after.compactionMs - before.compactionMs) / 1000 || null,
  };
}
