/**
 * Tests certificate expiry and clock skew end to end on a small cluster: who checks validity, when,
 * and by which clock.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import {
  clusterOf,
  codesOf,
  type Ended,
  simulate,
  type Value,
} from '../../run/kubernetes-support.ts';

const test = suite('models/faults: certificates and tokens');

const ZONES = ['a', 'b', 'c'];

function run(faults: readonly Value[], horizon: string, more: Value = {}): Ended {
  const kubernetes = {
    controlPlane: { replicas: 3, topology: 'stacked', zones: ZONES },
    nodeGroups: [{ name: 'worker', count: 3, zones: ZONES }],
    ...more,
  };
  return simulate(clusterOf(kubernetes, { horizon, etcd: { version: '3.6', members: 3 }, faults }));
}

const code = (ended: Ended, status: string) => codesOf(ended).get(status) ?? 0;

function at(ended: Ended, kind: string, subject = ''): number[] {
  return ended.result.metrics.events
    .filter((row) => row.kind === kind && row.subject.startsWith(subject))
    .map(({ timeNs }) => Math.floor(timeNs / 1e9));
}

// The last Lease renewal is at most 10 s before the fault. The grace period is 50 s (from 1.32) and
// is checked every 5 s.
test('a kubelet with an expired certificate gets 401s and its node becomes NotReady', () => {
  const ended = run([{ at: '5s', expireCertificate: 'kubelet/worker-1', for: '70s' }], '100s');
  assert.ok(code(ended, '401') >= 6 * 5);
  const [notReady, ...others] = at(ended, 'nodeNotReady');
  assert.ok(notReady >= 45 && notReady <= 60);
  assert.deepEqual(others, []);
  assert.equal(at(ended, 'nodeUntainted', 'worker-1').length, 1);
  assert.equal(ended.result.outages[0].failed['401'], code(ended, '401'));
});

test('a node whose clock steps back is NotReady once, and one that steps ahead never', () => {
  const notReady = (by: string) =>
    at(run([{ at: '15s', clockStep: 'node/worker-1', by }], '200s'), 'nodeNotReady');
  const [first, ...others] = notReady('-10m');
  assert.ok(first >= 55 && first <= 70, `${first}`);
  assert.deepEqual([others, notReady('-20s'), notReady('10m')], [[], [], []]);
});

// Renew deadline 10 s, then the lease of 15 s runs out, and another replica takes it.
test('a scheduler with an expired certificate exits, and another replica leads', () => {
  const ended = run([{ at: '5s', expireCertificate: 'kube-scheduler/0' }], '40s');
  assert.equal(at(ended, 'exit', 'kube-scheduler/0').length, 1);
  const later = at(ended, 'leading', 'kube-scheduler').filter((second) => second > 0);
  assert.equal(later.length, 1);
  assert.ok(later[0] >= 17 && later[0] <= 25);
  assert.equal(code(ended, '<error>'), 0);
});

test('an expired API server certificate affects only new connections', () => {
  const expired = { at: '5s', expireCertificate: 'kube-apiserver/all', certificate: 'server' };
  const open = run([expired], '40s');
  assert.deepEqual([...codesOf(open).keys()], ['200']);
  const dialled = run(
    [expired, { at: '10s', restart: 'kube-apiserver/0', graceful: false }],
    '40s',
  );
  const [, restart] = dialled.result.outages;
  assert.ok(restart.failed.tls > 0);
  assert.equal(restart.ambiguous, 0);
  assert.equal(code(dialled, '401'), 0);
  const servers = at(dialled, 'exit', 'kube-scheduler/0').length;
  assert.equal(servers, 1);
});

test('expired etcd peer certificates have no effect until a member restarts', () => {
  const faults = [{ at: '5s', expireCertificate: 'etcd/all', certificate: 'peer' }];
  const quiet = run(faults, '30s');
  assert.deepEqual(at(quiet, 'campaign'), []);
  const ended = run([...faults, { at: '10s', restart: 'etcd/2', graceful: false }], '40s');
  // The member reaches no peer and stays a candidate, so its API server cannot read from etcd.
  assert.deepEqual(at(ended, 'campaign'), [10]);
  assert.deepEqual(at(ended, 'elected'), []);
  assert.deepEqual(at(ended, 'replicaHealthy'), []);
  assert.equal(at(ended, 'replicaUnhealthy', 'kube-apiserver/2').length, 1);
  const renewed = run(
    [
      { ...faults[0], for: '15s' },
      { at: '10s', restart: 'etcd/2', graceful: false },
    ],
    '40s',
  );
  assert.equal(at(renewed, 'replicaUnhealthy').length, at(renewed, 'replicaHealthy').length);
});

test('an API server with an expired etcd client certificate works until it reconnects', () => {
  const expired = { at: '5s', expireCertificate: 'kube-apiserver/0', certificate: 'client' };
  assert.deepEqual([...codesOf(run([expired], '40s')).keys()], ['200']);
  const ended = run([expired, { at: '10s', restart: 'kube-apiserver/0', graceful: false }], '60s');
  assert.equal(at(ended, 'replicaHealthy', 'kube-apiserver/0').length, 0);
  assert.ok(at(ended, 'replicaUnhealthy', 'kube-apiserver/0').length > 0);
});

// Agents renew tokens every 2876 to 2886 s, so 40 % renew within 20 minutes. The server that is 10
// min ahead issues a third of them. Others accept those after 9 min (1 min of leeway).
test('other API servers reject tokens from a server whose clock is 10 minutes ahead', () => {
  const agents = Array.from({ length: 24 }, (_, i) => ({
    name: `agent-${i}`,
    kind: 'deployment',
    lists: ['services'],
    watches: false,
    relist: '60s',
  }));
  const skewed = (by: string, horizon: string) =>
    run([{ at: '5s', clockStep: 'control-plane/0', by }], horizon, {
      agents,
      nodeGroups: [{ name: 'worker', count: 1, zones: ['a'] }],
    });
  const refused = code(skewed('10m', '20m'), '401');
  // Agents list once per minute, so each early token causes 9 rejections.
  assert.ok(refused > 0 && refused % 9 <= 3 && refused <= 24 * 9, `${refused}`);
  assert.equal(code(skewed('50s', '5m'), '401'), 0);
});

test('new nodes are refused by API servers that are more than 5 min behind the signer', () => {
  const joins = {
    nodeGroups: [{ name: 'worker', count: 1, joining: 2, joinAt: '10s', zones: ['a'] }],
  };
  const ahead = (by: string) => run([{ at: '5s', clockStep: 'control-plane/0', by }], '90s', joins);
  assert.ok(code(ahead('10m'), '401') > 0);
  assert.equal(code(ahead('4m'), '401'), 0);
});

// With a clock over 48 min ahead, 30 pods synced every 75 s request 0.4 tokens per second.
test('a kubelet whose clock is far ahead asks for a token with each sync of a pod', () => {
  const objects = [
    { kind: 'Deployment', name: 'web', replicas: 30, template: { cpu: '10m', memory: '8MiB' } },
  ];
  const group = { nodeGroups: [{ name: 'worker', count: 1, zones: ['a'] }], objects };
  const tokens = (by: string) =>
    run([{ at: '5s', clockStep: 'node/worker-0', by }], '305s', group)
      .result.metrics.counters.filter(
        ({ name, labels }) => name === 'apiserver_request_total' && labels.subresource === 'token',
      )
      .flatMap(({ perSegment }) => [...perSegment])
      .reduce((sum, count) => sum + count, 0);
  const storm = tokens('1h');
  assert.ok(storm > 90 && storm < 150, `${storm}`);
  assert.ok(tokens('-1h') <= 6);
});

test('rejects a fault on a certificate that the target does not have', () => {
  const problems = (fault: string) =>
    parseScenario(
      `apiVersion: wavetank/v1alpha1\nkind: Scenario\nmetadata: { name: x }\netcd: { members: 3 }\nfaults: [${fault}]\n`,
      { file: 'x.yaml' },
    ).problems.map(({ message }) => message);
  assert.deepEqual(problems('{ at: 1s, expireCertificate: etcd/0, certificate: client }'), [
    'etcd/0 has no client certificate here',
  ]);
  assert.deepEqual(problems('{ at: 1s, expireCertificate: etcd/0 }'), []);
});

test.run();
