/**
 * Checks node and pod outcome times (models/workload/lifecycle-log.ts) in small clusters against
 * the bounds that the controllers' periods imply.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { meanOf, mergeHistograms } from '../../engine/metrics/index.ts';
import { clusterOf, type Ended, pods, simulate } from './kubernetes-support.ts';

const test = suite('run: node and pod outages');

/** Returns the count and mean (seconds) of the histograms with this name and these labels. */
function tally({ result }: Ended, name: string, labels: Readonly<Record<string, string>>) {
  const found = result.metrics.tallies.filter(
    (t) => t.name === name && Object.entries(labels).every(([k, v]) => t.labels[k] === v),
  );
  const data = mergeHistograms(found.flatMap((t) => t.perSegment));
  return { count: data.total, meanS: data.total === 0 ? Number.NaN : meanOf(data) / 1e9 };
}

const outage = (ended: Ended, kind: string, stage: string) =>
  tally(ended, 'wavetank_pod_outage_seconds', { kind, stage });

const level = ({ result }: Ended, name: string, labels: Readonly<Record<string, string>>) => {
  const found = result.metrics.levels.find(
    (l) => l.name === name && Object.entries(labels).every(([k, v]) => l.labels[k] === v),
  );
  assert.ok(found !== undefined, `no level ${name}`);
  return found.perSegment[found.perSegment.length - 1];
};

const objects = [
  {
    kind: 'Deployment',
    name: 'web',
    replicas: 4,
    service: 'ClusterIP',
    nodes: ['worker-0', 'worker-0', 'worker-1', 'worker-1'],
  },
  { kind: 'DaemonSet', name: 'agent' },
];
const nodeGroups = [{ name: 'worker', count: 3 }];

test('initial pods on a failed node are deleted after the 300 s toleration', () => {
  const faults = [{ name: 'death', at: '10s', kill: 'node/worker-0' }];
  const ended = simulate(clusterOf({ nodeGroups, objects }, { horizon: '380s', faults }));
  const notReady = tally(ended, 'wavetank_node_outage_seconds', { stage: 'notReady' });
  // The last heartbeat is up to 10.4 s old. The 50 s grace period is checked every 5 s.
  assert.equal(notReady.count, 1);
  assert.ok(notReady.meanS > 39.6 && notReady.meanS < 55.5, `${notReady.meanS} s`);
  const deleted = outage(ended, 'replicasets', 'deleted');
  assert.equal(deleted.count, 2);
  assert.ok(deleted.meanS - notReady.meanS >= 300, `${deleted.meanS} s`);
  assert.ok(deleted.meanS - notReady.meanS < 301, `${deleted.meanS} s`);
  const ready = outage(ended, 'replicasets', 'ready');
  assert.equal(ready.count, 2);
  assert.ok(ready.meanS > deleted.meanS && ready.meanS < deleted.meanS + 5, `${ready.meanS} s`);
  // A DaemonSet's pod stays bound to its node.
  assert.equal(outage(ended, 'daemonsets', 'deleted').count, 0);
  assert.equal(level(ended, 'wavetank_pods_serving', { app: 'web' }).last, 4);
  assert.equal(level(ended, 'wavetank_pods_serving', { app: 'agent' }).last, 2);
  // Three kube-proxies each kept two dead endpoints until the node became NotReady.
  const gone = level(ended, 'wavetank_service_endpoints', { state: 'gone' });
  assert.deepEqual([gone.max, gone.last], [6, 0]);
});

test('containers that crash once restart in place, and no pod is replaced', () => {
  const crash = { name: 'crash', at: '10s', crashLoop: 'web', runs: '100ms', for: '110ms' };
  const ended = simulate(clusterOf({ nodeGroups, objects }, { horizon: '30s', faults: [crash] }));
  const resumed = outage(ended, 'replicasets', 'resumed');
  assert.equal(resumed.count, 4);
  assert.ok(resumed.meanS > 0.1 && resumed.meanS < 5, `${resumed.meanS} s`);
  assert.equal(outage(ended, 'replicasets', 'deleted').count, 0);
  assert.equal(pods(ended, 'web').length, 4);
});

test('a crashed container is ready again once its readiness probe succeeds', () => {
  const template = { readyAfter: '3s', readinessProbe: '2s' };
  const crash = { name: 'crash', at: '10s', crashLoop: 'web', runs: '100ms', for: '110ms' };
  const probed = [{ kind: 'Deployment', name: 'web', replicas: 4, template }];
  const ended = simulate(
    clusterOf({ nodeGroups, objects: probed }, { horizon: '30s', faults: [crash] }),
  );
  const resumed = outage(ended, 'replicasets', 'resumed');
  // Up to 2 s for the PLEG relist and restart, 3 s to become ready, up to 2 s to the next probe.
  assert.equal(resumed.count, 4);
  assert.ok(resumed.meanS > 3 && resumed.meanS < 8, `${resumed.meanS} s`);
});

test('containers keep serving while their kubelet is down', () => {
  const faults = [{ name: 'kubelet', at: '10s', kill: 'kubelet/worker-0', for: '10s' }];
  const ended = simulate(clusterOf({ nodeGroups, objects }, { horizon: '30s', faults }));
  const { min, last } = level(ended, 'wavetank_pods_serving', { app: 'web' });
  assert.deepEqual([min, last], [4, 4]);
});

test('a resumed kubelet stops the pods that were deleted during its outage', () => {
  // The pods are deleted at 10 s + 50 s + 300 s, while their kubelet is still paused.
  const cut = { name: 'cut', at: '10s', pause: 'kubelet/worker-0', for: '370s' };
  const served = (horizon: string) => {
    const ended = simulate(clusterOf({ nodeGroups, objects }, { horizon, faults: [cut] }));
    return level(ended, 'wavetank_pods_serving', { app: 'web' });
  };
  assert.deepEqual([served('379s').last, served('395s').last], [6, 4]);
});

test('a node keeps routing to dead endpoints until its kube-proxy restarts', () => {
  const crash = { name: 'crash', at: '20s', crashLoop: 'web', runs: '100ms', for: '60s' };
  const gone = (faults: readonly object[]) => {
    const ended = simulate(clusterOf({ nodeGroups, objects }, { horizon: '50s', faults }));
    return level(ended, 'wavetank_service_endpoints', { state: 'gone' }).last;
  };
  const proxy = { name: 'proxy', at: '10s', kill: 'kube-proxy/worker-0' };
  // By 50 s, the four pods have crashed three times and are in a back-off of at least 10 s.
  assert.equal(gone([crash]), 0);
  assert.equal(gone([crash, { ...proxy, for: '10m' }]), 4);
  assert.equal(gone([crash, { ...proxy, for: '30s' }]), 0);
  assert.equal(gone([crash, proxy]), 0);
});

test('a volume of a node that was deleted is attached elsewhere after 6 min', () => {
  const stateful = {
    kind: 'StatefulSet',
    name: 'db',
    nodes: ['worker-0'],
    claims: [{ name: 'data' }],
  };
  const ended = simulate(
    clusterOf(
      {
        nodeGroups,
        objects: [{ kind: 'StorageClass', name: 'standard' }, stateful],
        cloudControllerManager: { routes: false, attach: '1s' },
      },
      { horizon: '500s', faults: [{ name: 'death', at: '10s', kill: 'node/worker-0' }] },
    ),
  );
  const created = outage(ended, 'statefulsets', 'created');
  const ready = outage(ended, 'statefulsets', 'ready');
  assert.deepEqual([created.count, ready.count], [1, 1]);
  // The 360 s force-detach timeout, 1 s each to detach and attach, and the pod start-up.
  const waitedS = ready.meanS - created.meanS;
  assert.ok(waitedS > 362 && waitedS < 365, `${waitedS} s`);
});

test('pods become endpoints again when their NotReady node recovers', () => {
  const cut = { name: 'cut', at: '10s', partition: [['node/worker-0'], ['control-plane/0']] };
  for (const fault of [
    { ...cut, for: '70s' },
    { name: 'kubelet', at: '10s', kill: 'kubelet/worker-0', for: '70s' },
  ]) {
    const ended = simulate(
      clusterOf({ nodeGroups, objects }, { horizon: '110s', faults: [fault] }),
    );
    const serving = level(ended, 'wavetank_service_endpoints', { state: 'serving' });
    // Each of three nodes has four endpoints, or two while worker-0 is NotReady.
    assert.deepEqual([serving.min, serving.last], [6, 12], fault.name);
    assert.equal(level(ended, 'wavetank_pods_serving', { app: 'web' }).min, 4);
  }
});

test('node groups after the first 30 share metrics, unless a threshold selects them', () => {
  const nodeGroups = Array.from({ length: 40 }, (_, i) => ({ name: `g${i}`, count: 1 }));
  const metric = 'wavetank_resource_queue_length{resource=~"nodes/g3[5]/.*"}';
  const thresholds = [{ metric, expect: 'max == 0' }];
  const load = [{ name: 'agent', start: '1s', create: { kind: 'DaemonSet', name: 'agent' } }];
  const more = { horizon: '15s', warmup: '0s', thresholds };
  const { resources } = simulate(clusterOf({ nodeGroups, objects: [], load }, more)).result.metrics;
  const runtimes = resources.filter(({ name }) => name.endsWith('/runtime'));
  assert.equal(runtimes.length, 32);
  const [one, others] = ['g35', '(others)'].map((group) =>
    runtimes.find(({ name }) => name === `nodes/${group}/runtime`),
  );
  assert.ok(one !== undefined && others !== undefined && one.arrivals > 0);
  // '(others)' covers nine identical nodes. By Little's law, busy time = arrivals x time in system.
  assert.deepEqual([others.arrivals, others.servers], [9 * one.arrivals, 9 * one.servers]);
  const servedNs = others.arrivals * others.serviceNsMean + others.waitNsTotal;
  assert.ok(Math.abs((others.utilization * others.servers * 15e9) / servedNs - 1) < 1e-6);
});

test('apps after the first 30 share one gauge, unless a threshold selects them', () => {
  const many = Array.from({ length: 40 }, (_, i) => ({ name: `app-${i}`, replicas: 1 }));
  const thresholds = [{ metric: 'wavetank_pods_serving{app="late"}', expect: 'max == 2' }];
  const load = [{ name: 'late', start: '1s', create: { name: 'late', replicas: 2 } }];
  const ended = simulate(clusterOf({ objects: many, load }, { horizon: '10s', thresholds }));
  const { levels } = ended.result.metrics;
  assert.equal(levels.filter(({ name }) => name === 'wavetank_pods_serving').length, 32);
  assert.equal(level(ended, 'wavetank_pods_serving', { app: '(others)' }).last, 10);
  assert.equal(level(ended, 'wavetank_pods_serving', { app: 'late' }).last, 2);
});

test.run();
