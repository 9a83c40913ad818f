import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { runOf } from '../../../validation/simulate-run.ts';

const test = suite('allocation of cluster IPs and node ports');
const SERVICES = 40;
const RTT_S = 0.02;

/** Creates Services in a burst, far from etcd. Returns their count and the longest create in s. */
function burst(version: string, service: string, { replicas = 1, faults = [] as object[] } = {}) {
  const create = { kind: 'Deployment', copies: SERVICES, replicas: 0, service };
  const { tallies, counters } = runOf({
    horizon: '40s',
    etcd: { members: 1, disk: { fsync: '0.1ms' } },
    network: { pairs: [{ between: ['control-plane/0', 'etcd/0'], rtt: `${RTT_S}s` }] },
    kubernetes: {
      version,
      controlPlane: { replicas, cores: 16, topology: 'external' },
      nodeGroups: [{ name: 'node', count: 1 }],
      load: [
        { name: 'burst', start: '2s', rate: '2000/s', create: { ...create, name: 'a' } },
        { name: 'later', start: '35s', create: { ...create, name: 'b', copies: 1 } },
      ],
    },
    faults,
  }).metrics;
  const isCreate = ({ verb, resource }: Record<string, string>) =>
    verb === 'POST' && resource === 'services';
  const durations = tallies
    .filter(({ name, labels }) => name === 'apiserver_request_duration_seconds' && isCreate(labels))
    .flatMap(({ perSegment }) => perSegment.map(({ max }) => max / 1e9 || 0));
  const created = counters
    .filter(
      ({ name, labels }) =>
        name === 'apiserver_request_total' && isCreate(labels) && labels.code === '201',
    )
    .flatMap(({ perSegment }) => perSegment);
  return { created: created.reduce((a, b) => a + b, 0), longestS: Math.max(...durations) };
}

// A bitmap takes a read and a write, and an IPAddress one write. Ports have a lock of their own.
for (const [version, service, calls] of [
  ['1.32', 'ClusterIP', 2],
  ['1.33', 'ClusterIP', 3],
  ['1.34', 'ClusterIP', 1],
  ['1.34', 'NodePort', 2],
  ['1.34', 'Headless', 0],
] as const) {
  test(`${version}: a ${service} Service holds the lock for ${calls} etcd calls`, () => {
    const { created, longestS } = burst(version, service);
    assert.equal(created, SERVICES + 1);
    assert.equal(Math.round(longestS / SERVICES / RTT_S), calls);
  });
}

test('servers that race for the bitmap create every Service', () => {
  assert.equal(burst('1.32', 'ClusterIP', { replicas: 3 }).created, SERVICES + 1);
});

test('a crash during the first allocation frees the lock', () => {
  const faults = [{ at: '2.035s', kill: 'kube-apiserver/0', restartAfter: '0s' }];
  assert.ok(burst('1.32', 'ClusterIP', { faults }).created > 0);
});

test.run();
