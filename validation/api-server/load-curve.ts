/** Simulates a step of load-curve.md: updates of ConfigMaps, with etcd on the server's core. */
import { sum } from 'simple-statistics';
import { KNOWN } from '../overload/cases.ts';
import { scenarioOf } from '../overload/simulate.ts';
import { runOf } from '../simulate-run.ts';

const WARMUP_S = 3;
const MEASURED_S = 12;
const ABSENT = ['kube-controller-manager', 'kube-scheduler'];

/** Updates per second at random times, or clients in a closed loop. */
export type Offered = { readonly rate: string } | { readonly clients: number };

export interface LoadFigures {
  readonly perSecond: number;
  /** CPU time per update. */
  readonly apiServerMs: number;
  readonly etcdMs: number;
  readonly proposalsPerFsync: number;
}

export function simulateLoad(offered: Offered, cpuSpeed: number): LoadFigures {
  const times = { end: WARMUP_S + MEASURED_S, trigger: [0, 0] } as const;
  const base = scenarioOf({ ...KNOWN, cpuSpeed }, times) as { readonly kubernetes: object };
  const requests = { verb: 'update', resource: 'configmaps', size: '1KB', ...offered };
  const load = [{ name: 'write', user: 'system:serviceaccount:apps:writer', requests }];
  const { metrics } = runOf({
    ...base,
    warmup: `${WARMUP_S}s`,
    kubernetes: { ...base.kubernetes, load },
    faults: ABSENT.map((name) => ({ name, kill: `${name}/0`, at: '0s', for: '1h' })),
    thresholds: [],
  });
  const count = (name: string, value?: string): number =>
    sum(
      metrics.counters
        .filter((one) => one.name === name)
        .filter(({ labels }) => value === undefined || Object.values(labels).includes(value))
        .flatMap(({ perSegment }) => perSegment),
    );
  const updates = count('wavetank_load_requests', '200');
  const cpuMs = (component: string): number =>
    (1000 * count('process_cpu_seconds_total', component)) / updates;
  const fsyncs = metrics.tallies
    .filter(({ name }) => name === 'etcd_disk_wal_fsync_duration_seconds')
    .flatMap(({ perSegment }) => perSegment.map(({ total }) => total));
  return {
    perSecond: updates / MEASURED_S,
    apiServerMs: cpuMs('kube-apiserver'),
    etcdMs: cpuMs('etcd'),
    proposalsPerFsync: count('etcd_server_proposals_applied_total') / sum(fsyncs),
  };
}
