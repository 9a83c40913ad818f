/** Applies every fault type for the last third of a run to the templates and the SLO preset. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { faultVerbs } from '../../src/scenario/fields/faults.ts';
import { initTemplate } from '../../src/scenario/index.ts';
import { judged } from './support.ts';

const test = suite('verdicts: faults');

/** A fault, the cause that the verdict must name, and settings that the fault needs. */
type Outage = readonly [fault: string, cause: RegExp, ...settings: string[]];

const HANGS = /without a response|failed \(\w*[tT]imeout\)/;
const NO_PODS = /never created/;
const TEMPLATE = 'kubernetes.load.churn.churn.template';
const WEBHOOK = 'kubernetes.kubeAPIServer.webhooks=[{ name: policy, resources: [pods] }]';

const ETCD_OUTAGES: readonly Outage[] = [
  ['kill: etcd/all, for: 1h', /failed \(refused\)|without a response/],
  ['kill: etcd/followers, for: 1h', /requests of writers/],
  ['pause: etcd/all', HANGS],
  ['stallDisk: etcd/all', HANGS],
  ['slowDisk: etcd/all, factor: 10000', HANGS],
  ['fullDisk: etcd/all', /requests of writers/],
  ['fillQuota: 100%', /noSpace/],
  ['partition: [[etcd/0], [etcd/1], [etcd/2]]', /requests of writers/],
  ['flap: [[client], [etcd/all]], down: 5s, up: 10ms', HANGS],
  ['delay: [client, etcd/all], add: 20s', HANGS],
  ['loss: [client, etcd/all], probability: 90%', HANGS],
  ['oomKill: etcd/all, every: 1s', /requests of writers/],
  ['leakMemory: etcd/all, growth: 100GiB/s', /requests of writers/],
  ['restart: etcd/all, every: 1s', /requests of writers/],
  ['restoreSnapshot: etcd/all, age: 5s, speed: 100kB/s', /requests of writers/],
];

const CLUSTER_OUTAGES: readonly Outage[] = [
  ['kill: kube-scheduler/all, for: 1h', /not scheduled/],
  ['kill: kube-controller-manager/all, for: 1h', NO_PODS],
  ['kill: kube-apiserver/all, for: 1h', /requests of churn.* failed/],
  ['kill: nodes/worker, for: 1h', /their kubelet/],
  ['pause: kube-apiserver/all', /requests of churn without a response|never created/],
  ['pause: etcd/all', NO_PODS],
  ['stallDisk: etcd/all', NO_PODS],
  ['fillQuota: 100%', /HTTP 500/],
  ['partition: [[nodes], [kube-apiserver/all]]', /their kubelet/],
  ['expireCertificate: nodes/worker', /their kubelet/],
  [
    'noisyNeighbour: control-plane/0, cores: 1000, weight: 10000',
    /pods|requests/,
    'kubernetes.controlPlane.cores=1',
  ],
  ['webhook: policy, outage: error', NO_PODS, WEBHOOK],
  ['registry: down', /ImagePull/, `${TEMPLATE}={ image: "app:1", pullPolicy: Always }`],
  ['hangRuntime: nodes/worker', /not started/],
  ['cniDown: nodes/worker', /not started|unavailable/],
  ['pressure: nodes/worker, of: disk', /Evicted|unavailable/],
  ['cordon: nodes/worker', /after nodes became unavailable/],
  ['drain: nodes/worker, parallel: 10', /after nodes became unavailable/],
];

/** etcd/0 is a follower after the template's disk stall. */
const ETCD_ABSORBED = [
  'slowDisk: etcd/0, factor: 10',
  'compact: 100',
  'defrag: etcd/0',
  'disarm: true',
  'snapshotSave: etcd/0',
  'moveLeader: etcd/0',
  'addMember: etcd/3, learner: true',
  'removeMember: etcd/0',
  'replaceMember: etcd/0',
  'clockDrift: etcd/all, rate: 200ppm',
  'clockStep: etcd/all, by: -2h',
  'ntp: etcd/all, offset: 100ms',
];

const CLUSTER_ABSORBED = [
  'kill: kube-scheduler/2, for: 1h',
  'kill: kube-controller-manager/2, for: 1h',
  'drain: node/worker-0',
  'uncordon: node/worker-0',
  'eventStorm: nodes/worker, eventRate: 5/s',
  // Open connections need no name lookups.
  'dns: silent',
];

/** These need objects or loads that the templates lack. loads.test.ts has the first four. */
const ELSEWHERE = [
  'crashLoop',
  'cloudApi',
  'metricsServer',
  'deadBackend',
  'promoteMember',
  'upgradeEtcd',
];

function onEtcd(fault: string): ReturnType<typeof judged> {
  const stall = '{ name: stall, at: 15s, stallDisk: etcd/leader, for: 2s }';
  return judged(initTemplate('etcd'), [
    `faults=[${stall}, { name: outage, at: 23s, ${fault} }]`,
    'workload.writers.rate=60/s',
    'workload.readers.thinkTime=200ms',
  ]);
}

/** The thresholds of the capacity template and of the preset, which judge the same run. */
const CAPACITY = initTemplate('capacity').split('\nthresholds:\n')[1];
const CI_COUNT = 5;
const CAPACITY_COUNT = 3;

function onCluster(fault: string, settings: readonly string[] = []) {
  const { thresholds } = judged(`${initTemplate('ci')}${CAPACITY}`, [
    'horizon=25s',
    'warmup=5s',
    'seriesInterval=5s',
    'slos=[sig-scalability]',
    'kubernetes.nodeGroups.worker.count=3',
    'kubernetes.objects=[]',
    'kubernetes.load=[{ name: churn, churn: { pods: 2/s, replicas: 1, lifetime: 60s } }]',
    `faults=[{ name: outage, at: 16.6s, ${fault} }]`,
    ...settings,
  ]).point;
  return Object.entries({
    ci: thresholds.slice(0, CI_COUNT),
    capacity: thresholds.slice(CI_COUNT, CI_COUNT + CAPACITY_COUNT),
    preset: thresholds.slice(CI_COUNT + CAPACITY_COUNT),
  });
}

for (const [fault, cause] of ETCD_OUTAGES) {
  test(`the etcd template fails under ${fault}`, () => {
    const { exitStatus, reasons } = onEtcd(fault);
    assert.equal(exitStatus, 99);
    assert.match(reasons, cause);
  });
}

for (const fault of ETCD_ABSORBED) {
  test(`the etcd template passes under ${fault}`, () => {
    const { exitStatus, reasons } = onEtcd(fault);
    assert.equal(exitStatus, 0, reasons);
  });
}

test('a dead follower fails only the health threshold of the etcd template', () => {
  const missed = onEtcd('kill: etcd/0, for: 1h').point.thresholds.filter(
    ({ verdict }) => verdict !== 'pass',
  );
  assert.deepEqual(
    missed.map(({ metric }) => metric),
    ['wavetank_ill_health_seconds'],
  );
});

for (const [fault, cause, ...settings] of CLUSTER_OUTAGES) {
  test(`the cluster templates and the preset fail under ${fault}`, () => {
    for (const [name, thresholds] of onCluster(fault, settings)) {
      const notes = thresholds.flatMap(({ verdict, note }) => (verdict === 'fail' ? [note] : []));
      assert.match(`${name}: ${notes.join('; ')}`, cause);
    }
  });
}

for (const fault of CLUSTER_ABSORBED) {
  test(`the cluster templates and the preset pass under ${fault}`, () => {
    const open = onCluster(fault).flatMap(([, all]) => all.filter((t) => t.verdict !== 'pass'));
    // Forty pods are too few for the preset's p99.
    assert.deepEqual(
      open.map(({ verdict, expect, unfinished }) => [verdict, expect, unfinished]),
      [['inconclusive', 'p99 <= 5s', undefined]],
    );
  });
}

test('the capacity template passes as it is written, and fails without a controller manager', () => {
  assert.equal(judged(initTemplate('capacity')).exitStatus, 0);
  const fault = 'faults=[{ at: 20s, kill: kube-controller-manager/all }]';
  assert.match(judged(initTemplate('capacity'), [fault]).reasons, NO_PODS);
});

test('the test cases cover every fault type', () => {
  const outages = [...ETCD_OUTAGES, ...CLUSTER_OUTAGES].map(([fault]) => fault);
  const all = [...outages, ...ETCD_ABSORBED, ...CLUSTER_ABSORBED, ...ELSEWHERE];
  const verbs = new Set(all.map((fault) => fault.split(':')[0]));
  assert.deepEqual([...verbs].sort(), Object.keys(faultVerbs).sort());
});

test.run();
