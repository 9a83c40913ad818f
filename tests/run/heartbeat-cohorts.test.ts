/**
 * Tests heartbeat cohorts: one call costs and counts as one per node, and a fault on one node
 * affects only that node.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { cohortFigures } from '../../bench/cohorts.ts';
import { modelNotesOf } from '../support/model-notes.ts';
import { clusterOf, type Ended, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: cohorts of heartbeats');

/** With cohorts of 4, workers 0-3 share one simulated Lease renewal, as do workers 4-7. */
const nodeGroups = [{ name: 'worker', count: 8 }];

function run(heartbeatCohort: number, faults: readonly Value[], horizon: string): Ended {
  return simulate(clusterOf({ nodeGroups, heartbeatCohort }, { horizon, faults }));
}

function notReady({ result }: Ended): string[] {
  const rows = result.metrics.events.filter(({ kind }) => kind === 'nodeNotReady');
  return rows.map(({ subject }) => subject).sort();
}

const FAULTS: readonly (readonly [string, Value, readonly string[]])[] = [
  ['the first node of a batch crashes', { kill: 'node/worker-0' }, ['worker-0']],
  ['another node of a batch crashes', { kill: 'node/worker-1' }, ['worker-1']],
  ['a batched kubelet crashes', { kill: 'kubelet/worker-6', for: '80s' }, ['worker-6']],
  ['a node is paused', { pause: 'node/worker-2' }, ['worker-2']],
  ['a node is partitioned', { partition: 'node/worker-3' }, ['worker-3']],
  ['a certificate expires', { expireCertificate: 'kubelet/worker-1' }, ['worker-1']],
  ['the certificate of a leader expires', { expireCertificate: 'kubelet/worker-4' }, ['worker-4']],
  [
    'several nodes crash at once',
    { kill: 'nodes/worker', part: '50%' },
    ['worker-0', 'worker-1', 'worker-2', 'worker-3'],
  ],
  ['the API server is down for 20 s', { kill: 'kube-apiserver/0', for: '20s' }, []],
  ['a node is back after 15 s', { kill: 'node/worker-0', for: '15s' }, []],
];
for (const [title, fault, expected] of FAULTS) {
  test(`heartbeat batching does not change which nodes become NotReady: ${title}`, () => {
    const faults = [{ at: '12s', ...fault }];
    for (const cohort of [1, 4]) {
      assert.deepEqual(notReady(run(cohort, faults, '95s')), expected, `cohorts of ${cohort}`);
    }
  });
}

function counted({ result }: Ended, name: string, labels: Readonly<Record<string, string>>) {
  let sum = 0;
  for (const counter of result.metrics.counters) {
    const matches = Object.entries(labels).every(([key, value]) => counter.labels[key] === value);
    if (counter.name !== name || !matches) continue;
    for (const count of counter.perSegment) sum += count;
  }
  return sum;
}

// Each of the 8 nodes renews its Lease every 10.2 s and reports its status every 305 s.
const COUNTS: readonly (readonly [string, string, Readonly<Record<string, string>>])[] = [
  ['renewals', 'apiserver_request_total', { verb: 'PUT', resource: 'leases' }],
  ['status reports', 'apiserver_request_total', { verb: 'PATCH', resource: 'nodes' }],
  ['watch events', 'apiserver_watch_events_total', { resource: 'leases' }],
  ['watch events of nodes', 'apiserver_watch_events_total', { resource: 'nodes' }],
];

test('heartbeat batching preserves request, watch event and object counts', () => {
  const [alone, together] = [run(1, [], '3000s'), run(4, [], '3000s')];
  for (const [title, name, labels] of COUNTS) {
    const [expected, found] = [counted(alone, name, labels), counted(together, name, labels)];
    assert.ok(expected > 50, `${expected} ${title}`);
    const error = Math.abs(found / expected - 1);
    assert.ok(error < 0.12, `${found} ${title}, expected ${expected}`);
  }
  for (const resource of ['nodes', 'leases'] as const) {
    assert.equal(together.objects(resource).length, alone.objects(resource).length, resource);
  }
  assert.ok(
    together.result.eventCount < 0.95 * alone.result.eventCount,
    `${together.result.eventCount} events with cohorts, ${alone.result.eventCount} without`,
  );
});

// 1,000 writes/s are simulated as 67 calls/s, which alone would leave the disk half idle.
test('heartbeat batching preserves disk utilization and the latency of other writes', () => {
  const of = (cohort: number) => cohortFigures({ nodes: 10_000, etcd: 'syncs of 5 ms', cohort });
  const [alone, together] = [of(1), of(15)];
  assert.ok(alone.diskBusy > 0.9, `${alone.diskBusy}`);
  for (const key of ['diskBusy', 'fsyncsPerSecond', 'otherMean'] as const) {
    const ratio = together[key] / alone[key];
    assert.ok(Math.abs(ratio - 1) < 0.05, `${key}: ${ratio}`);
  }
});

test('batched heartbeats do not take a saturated host above 100 % CPU', () => {
  const controlPlane = { replicas: 1, cores: 1, memory: '32GiB' };
  const kubernetes = { nodeGroups: [{ name: 'worker', count: 6000 }], heartbeatCohort: 15 };
  const { result } = simulate(clusterOf({ ...kubernetes, controlPlane }, { horizon: '8s' }));
  const cpu = result.metrics.resources.find(({ name }) => name === 'control-plane/0/cpu');
  assert.ok(cpu && cpu.utilization > 0.8 && cpu.utilization <= 1, `${cpu?.utilization}`);
});

test('batching preserves the number of token renewals', () => {
  // 800 pods renew every 2,886 s: 277 in 1,000 s. For 69 batches of 4, one sigma is 12 %.
  const objects = [{ kind: 'Deployment', name: 'web', replicas: 800, template: { cpu: '1m' } }];
  const tokens = (heartbeatCohort: number) => {
    const cluster = clusterOf({ nodeGroups, heartbeatCohort, objects }, { horizon: '1000s' });
    return counted(simulate(cluster), 'apiserver_request_total', { subresource: 'token' });
  };
  for (const cohort of [1, 4]) {
    const found = tokens(cohort);
    assert.ok(Math.abs(found / 277 - 1) < 0.3, `${found} in cohorts of ${cohort}`);
    assert.equal(found % cohort, 0);
  }
});

test('exact fidelity batches heartbeats only above 10,000 nodes, and reports it', () => {
  const sizeOf = (count: number, more: Value = {}) => {
    const scenario = clusterOf(
      { nodeGroups: [{ name: 'worker', count }], ...more },
      { fidelity: 'exact' },
    );
    const told = modelNotesOf(scenario).some((text) => text.includes('heartbeatCohort'));
    return [scenario.kubernetes?.heartbeatCohort, told];
  };
  assert.deepEqual(sizeOf(10_000), [undefined, false]);
  assert.deepEqual(sizeOf(10_001), [15, true]);
  assert.deepEqual(sizeOf(100_000), [20, true]);
  assert.deepEqual(sizeOf(1_000_000), [50, true]);
  assert.deepEqual(sizeOf(100_000, { heartbeatCohort: 1 }), [undefined, false]);
  assert.deepEqual(sizeOf(10, { heartbeatCohort: 3 }), [3, true]);
});

test.run();
