/** Simulates an overload case, and reads the figures that were also measured. */
import { median, sum } from 'simple-statistics';
import type { MetricIdentity, MetricsResult } from '../../engine/metrics/index.ts';
import { runOf } from '../simulate-run.ts';
import type { OverloadCase, Series } from './cases.ts';
import { type Figures, figuresOf, type Observed } from './figures.ts';

const ACCOUNT = 'system:serviceaccount';
const SEEDS = ['1', '2', '3'];
const updates = (rate: number): object => ({
  verb: 'update',
  resource: 'configmaps',
  size: '1KB',
  rate: `${rate}/s`,
});

function loadsOf({ writers, trigger: [from, to] }: OverloadCase): object[] {
  const admin = { name: 'admin', requests: updates(5), client: { count: 1 } };
  if (writers === undefined) return [admin];
  const { rate, count, timeout, retries, backsOff, burst } = writers;
  const client = {
    count,
    retries,
    timeout: timeout && `${timeout}s`,
    ...(retries && !backsOff && { backoff: '0s' }),
  };
  const write = { name: 'write', user: `${ACCOUNT}:apps:writer`, client, requests: updates(rate) };
  if (burst === undefined) return [admin, write];
  return [
    admin,
    write,
    { ...write, name: 'burst', start: `${from}s`, stop: `${to}s`, requests: updates(burst) },
  ];
}

function agentsOf({ informers }: OverloadCase): object[] {
  const kind = 'deployment';
  const leader = {
    name: 'leader',
    kind,
    leaderElection: {},
    user: `${ACCOUNT}:kube-system:leader`,
  };
  if (informers === undefined) return [leader];
  const { count, start, isExempt, timeout } = informers;
  const user = isExempt ? 'kubernetes-super-admin' : `${ACCOUNT}:apps:agent`;
  const client = timeout && { timeout: `${timeout}s` };
  return [leader, { name: 'herd', kind, count, lists: ['pods'], user, start: `${start}s`, client }];
}

function faultsOf({ fault, trigger: [from, to] }: OverloadCase): object[] {
  const absent = ['kube-controller-manager', 'kube-scheduler'].map((name) => ({
    name,
    kill: `${name}/0`,
    at: '0s',
    for: '1h',
  }));
  const action = fault === 'pause etcd' ? { pause: 'etcd/0' } : { kill: 'kube-apiserver/0' };
  return fault
    ? [...absent, { name: 'trigger', ...action, at: `${from}s`, for: `${to - from}s` }]
    : absent;
}

export function scenarioOf(series: Series, one: OverloadCase): object {
  const { cores = 1, memoryLimitMiB } = one;
  return {
    warmup: '0s',
    horizon: `${one.end}s`,
    network: { peerRtt: '50us', clientRtt: '50us' },
    etcd: { version: series.etcd, members: 1, tls: false, disk: { fsync: '20us' } },
    kubernetes: {
      version: '1.34',
      controlPlane: { cores, memory: '23GiB', cpuSpeed: series.cpuSpeed, supervisor: 'systemd' },
      kubeAPIServer: {
        cpuWeight: 100,
        memoryLimit: memoryLimitMiB && `${memoryLimitMiB}MiB`,
        extraArgs: { 'feature-gates': series.featureGates },
      },
      nodeGroups: [
        {
          name: 'node',
          count: 3,
          cpu: 64,
          memory: '256GiB',
          kubelet: { maxPods: 1100 },
          kubeProxy: { mode: 'none' },
        },
      ],
      objects: [
        { kind: 'ConfigMap', name: 'cm', copies: series.configMaps, size: '1KB' },
        {
          kind: 'Pod',
          name: 'app',
          copies: series.pods,
          template: { size: series.podBytes, cpu: '10m', memory: '64MiB' },
        },
      ],
      load: loadsOf(one),
      agents: agentsOf(one),
    },
    faults: faultsOf(one),
    // The edges of these windows give every metric one segment per second.
    thresholds: Array.from({ length: one.end }, (_, s) => ({
      metric: 'wavetank_load_requests',
      expect: 'count >= 0',
      window: `${s}s..${s + 1}s`,
    })),
  };
}

function observed({ segments, counters, tallies, levels, events }: MetricsResult): Observed {
  const select = <T extends MetricIdentity>(
    all: readonly T[],
    name: string,
    values: string[],
  ): T[] =>
    all.filter(
      (one) =>
        one.name === name && values.every((value) => Object.values(one.labels).includes(value)),
    );
  const counts = (name: string, ...values: string[]): number[] =>
    segments.map((_, s) => sum(select(counters, name, values).map((one) => one.perSegment[s])));
  const slowest = (...values: string[]): number[] => {
    const all = select(tallies, 'wavetank_load_request_duration_seconds', values);
    return segments.map((_, s) =>
      Math.max(0, ...all.map((one) => one.perSegment[s].max / 1e9 || 0)),
    );
  };
  const [memory] = select(levels, 'process_resident_memory_bytes', ['kube-apiserver']);
  return {
    calls: counts('wavetank_load_requests'),
    successes: counts('wavetank_load_requests', '200'),
    slowestS: slowest(),
    lists: counts('apiserver_request_total', 'LIST', 'pods', '200'),
    adminS: Math.max(...slowest('admin')),
    dials: sum(counts('wavetank_apiserver_tls_handshakes_total')),
    rejections: sum(counts('apiserver_flowcontrol_rejected_requests_total')),
    memoryBytes: Math.max(...memory.perSegment.map(({ max }) => max)),
    isLeaseLost: sum(counts('wavetank_leader_election_lost_total', 'agent-leader')) > 0,
    oomKills: events.filter(({ kind }) => kind === 'oomKill').length,
  };
}

/** Returns the median of each figure over three seeds. */
export function simulateCase(series: Series, one: OverloadCase, seeds = SEEDS): Figures {
  const runs = seeds.map((seed) =>
    figuresOf(one, observed(runOf(scenarioOf(series, one), seed).metrics)),
  );
  return Object.fromEntries(
    Object.keys(runs[0]).map((name) => [name, median(runs.map((run) => run[name]))]),
  );
}
