/**
 * Tests failures of a control plane's external dependencies end to end on small clusters. Each
 * fault must show its known signature. The checks of src/run/checks/invariants.ts are active.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { EventRecord, KubeObject, Node, Pod, Service } from '../../../spec/objects/index.ts';
import { createRun } from '../../../src/run/create-run.ts';
import {
  buildKubernetes,
  type KubernetesCluster,
} from '../../../src/run/setup/build-kubernetes.ts';
import {
  clusterOf,
  codesOf,
  type Ended,
  pods,
  simulate,
  type Value,
} from '../../run/kubernetes-support.ts';

const test = suite('faults: external dependencies');
const S = 1e9;

const small = { cpu: '100m', memory: '64MiB' };
const web = { kind: 'Deployment', name: 'web', replicas: 4, template: small };

function run(
  faults: readonly Value[],
  kubernetes: Value,
  horizon = '60s',
  rest: Value = {},
): Ended {
  return simulate(clusterOf(kubernetes, { horizon, faults, ...rest }));
}

/** A view of the objects currently in etcd. */
type Now = Pick<Ended, 'objects'>;

/** Runs a cluster and calls each check in `looks` at its time in seconds. */
function watch(
  faults: readonly Value[],
  kubernetes: Value,
  looks: readonly (readonly [number, (now: Now) => void])[],
): Ended {
  const last = looks[looks.length - 1][0];
  const scenario = clusterOf(kubernetes, { horizon: `${last}s`, faults });
  const built: KubernetesCluster[] = [];
  const contents = () => built[0].etcd.shared.contents;
  const objects: Ended['objects'] = (resource) => {
    const group = contents().groups.findIndex(({ name }) => name === resource);
    return contents().valuesOf(group) as KubeObject[]; // Resource groups hold only objects.
  };
  const run = createRun(scenario, {
    seed: 'small',
    build: (ctx, s) => {
      assert.ok(s.kubernetes !== null);
      built.push(buildKubernetes(ctx, s, s.kubernetes));
      return built[0];
    },
  });
  for (const [atS, look] of looks) {
    while (run.progress().nowNs < atS * S && !run.advance(200));
    look({ objects });
  }
  while (!run.advance(1 << 20));
  return { result: run.finish(), objects };
}

function count(ended: Ended, name: string, labels: Record<string, string> = {}): number {
  let sum = 0;
  for (const counter of ended.result.metrics.counters) {
    const same = Object.entries(labels).every(([key, value]) => counter.labels[key] === value);
    if (counter.name === name && same) for (const n of counter.perSegment) sum += n;
  }
  return sum;
}

const nodesOf = (ended: Now) => ended.objects('nodes') as readonly Node[];
const eventsOf = (ended: Now) => ended.objects('events') as readonly EventRecord[];
const podsOf = (now: Now, prefix: string) =>
  (now.objects('pods') as readonly Pod[]).filter(({ meta }) => meta.name.startsWith(prefix));
const running = (ended: Now, prefix = '') =>
  podsOf(ended, prefix).filter(({ status }) => status.phase === 'Running').length;
const firstReadyS = (ended: Ended, prefix: string) =>
  Math.min(...pods(ended, prefix).map(({ status }) => status.readySinceNs)) / S;
const create = (set: Value, start = '5s') => ({ name: String(set.name), start, create: set });

// --- Webhooks -----------------------------------------------------------------------------------

const hook = { name: 'policy', resources: ['pods'], verbs: ['create'], timeout: '5s' };

test('a webhook outage fails pod creation with 500 until it ends', () => {
  const kubernetes = {
    kubeAPIServer: { webhooks: [{ ...hook, latency: '5ms', failurePolicy: 'Fail' }] },
    load: [create(web, '10s')],
  };
  for (const outage of ['refused', 'timeout', 'error']) {
    const fault = { at: '5s', webhook: 'policy', outage, for: '20s' };
    const ended = watch([fault], kubernetes, [
      [24, (now) => assert.equal(podsOf(now, 'web').length, 0)],
      [75, (now) => assert.equal(running(now, 'web'), 4)],
    ]);
    assert.ok((codesOf(ended).get('500') ?? 0) >= 1);
  }
});

test('a webhook timeout with failurePolicy Ignore delays requests but does not fail them', () => {
  const ended = run(
    [{ at: '5s', webhook: 'policy', outage: 'timeout', for: '40s' }],
    {
      kubeAPIServer: { webhooks: [{ ...hook, latency: '5ms', failurePolicy: 'Ignore' }] },
      load: [create(web, '10s')],
    },
    '40s',
  );
  assert.equal(running(ended, 'web'), 4);
  assert.equal(codesOf(ended).get('500'), undefined);
  assert.equal(count(ended, 'apiserver_admission_webhook_fail_open_count', { name: 'policy' }), 4);
  // The create starts at 10 s and is admitted at 15 s.
  assert.ok(firstReadyS(ended, 'web') > 15);
});

test('a slow webhook delays matching requests only during the fault', () => {
  const kubernetes = {
    kubeAPIServer: { webhooks: [{ ...hook, latency: '5ms' }] },
    load: [create(web, '10s'), create({ ...web, name: 'later' }, '30s')],
  };
  const ended = run([{ at: '5s', webhook: 'policy', latency: '3s', for: '20s' }], kubernetes);
  // A create waits 3 s. A pod is ready 2 to 3 s after its creation.
  assert.ok(firstReadyS(ended, 'web') > 13);
  assert.ok(firstReadyS(ended, 'later') < 33);
});

// --- Registry, cloud ----------------------------------------------------------------------------

test('a registry outage blocks image pulls until it ends', () => {
  const template = { ...small, imagePresent: false };
  const kubernetes = { load: [create({ ...web, template }, '10s')] };
  const fault = { at: '5s', registry: 'down', group: 'worker', for: '40s' };
  const during = (now: Now) => {
    for (const { status } of podsOf(now, 'web')) {
      assert.equal(status.phase, 'Pending');
      assert.match(status.reason, /^(ErrImagePull|ImagePullBackOff)$/);
    }
  };
  watch([fault], kubernetes, [
    [44, during],
    [150, (now) => assert.equal(running(now, 'web'), 4)],
  ]);
});

test('without metrics-server kubectl top fails, and a deleted namespace stays until it is back', () => {
  const kubernetes = {
    objects: [{ ...web, namespace: 'team' }],
    load: [
      { name: 'top', start: '2s', stop: '43s', kubectl: 'top pods', every: '10s' },
      { name: 'end', start: '10s', kubectl: 'delete namespace team' },
    ],
  };
  const isThere = (now: Now) => now.objects('namespaces').some(({ meta }) => meta.name === 'team');
  const fault = { at: '5s', metricsServer: 'down', for: '55s' };
  const ended = watch([fault], kubernetes, [
    [59, (now) => assert.deepEqual([podsOf(now, 'web').length, isThere(now)], [0, true])],
    [130, (now) => assert.equal(isThere(now), false)],
  ]);
  // kubectl top runs at 2, 12, 22, 32 and 42 s. Only the first run succeeds.
  assert.equal(count(ended, 'wavetank_kubectl_failures', { load: 'top' }), 4);
});

const joining = { nodeGroups: [{ name: 'worker', count: 2, joining: 2, joinAt: '10s' }] };
const isNew = ({ spec }: Node) =>
  spec.taints.some(({ key }) => key === 'node.cloudprovider.kubernetes.io/uninitialized');

test('while the cloud is down new nodes keep their taint, and lose it when it is back', () => {
  const kubernetes = { ...joining, cloudControllerManager: { describe: '50ms', route: '1s' } };
  const fault = { at: '5s', cloudApi: 'down', for: '60s' };
  const ended = watch([fault], kubernetes, [
    [
      60,
      (now) => assert.deepEqual([nodesOf(now).length, nodesOf(now).filter(isNew).length], [4, 2]),
    ],
    [150, (now) => assert.equal(nodesOf(now).filter(isNew).length, 0)],
  ]);
  assert.ok(count(ended, 'wavetank_cloud_call_errors_total', { call: 'describe' }) > 4);
  assert.equal(count(ended, 'wavetank_cloud_routes_total'), 2);
});

test('cloud API throttling delays node initialization', () => {
  const nodeGroups = [{ name: 'worker', count: 2, joining: 8, joinAt: '5s', joinRate: '10/s' }];
  const cloudControllerManager = { describe: '50ms', route: '1s' };
  const left = (faults: readonly Value[]) => {
    const ended = run(faults, { nodeGroups, cloudControllerManager }, '60s');
    return nodesOf(ended).filter(isNew).length;
  };
  assert.equal(left([]), 0);
  // At 0.1 QPS per call type, at most one node is initialized every 10 s.
  assert.ok(left([{ at: '2s', cloudApi: 'throttled', qps: 0.1 }]) >= 2);
});

test('the service controller retries a load balancer after a cloud outage', () => {
  const set = { ...web, service: 'LoadBalancer' };
  const kubernetes = { cloudControllerManager: { loadBalancer: '5s' }, load: [create(set, '10s')] };
  const fault = { at: '5s', cloudApi: 'down', for: '30s' };
  const ready = (expected: boolean) => (now: Now) => {
    const services = now.objects('services') as readonly Service[];
    assert.deepEqual(
      services.map(({ status }) => status.loadBalancerReady),
      [expected],
    );
  };
  // An attempt makes four calls (4 to 7 s). The first is at 10 s, with backoffs of 5, 10 and 20 s.
  watch([fault], kubernetes, [
    [35, ready(false)],
    [90, ready(true)],
  ]);
});

test('the autoscaler backs off a group for five minutes after a failed scale-up', () => {
  const kubernetes = {
    nodeGroups: [{ name: 'worker', count: 1, cpu: '4', memory: '16GiB' }],
    cloudControllerManager: { boot: '20s', describe: '50ms' },
    clusterAutoscaler: { groups: [{ group: 'worker', min: 1, max: 5 }] },
    load: [create({ ...web, replicas: 12, template: { cpu: '500m' } })],
  };
  const fault = { at: '2s', cloudApi: 'down', for: '30s' };
  // The existing node fits 7 pods of 500m.
  const ended = watch([fault], kubernetes, [
    [300, (now) => assert.deepEqual([nodesOf(now).length, running(now, 'web')], [1, 7])],
    [400, (now) => assert.deepEqual([nodesOf(now).length, running(now, 'web')], [2, 12])],
  ]);
  assert.equal(count(ended, 'cluster_autoscaler_failed_scale_ups_total'), 1);
  assert.equal(count(ended, 'cluster_autoscaler_scaled_up_nodes_total'), 1);
});

// --- Load balancer ------------------------------------------------------------------------------

test('a dead backend behind a balancer without health checks refuses its share of dials', () => {
  const kubernetes = {
    controlPlane: { replicas: 3 },
    kubeAPIServer: { connectRetries: 0 },
    load: [{ name: 'ask', start: '2s', kubectl: 'get nodes', every: '1s' }],
  };
  const fault = { at: '20s', deadBackend: 'kube-apiserver/1', for: '60s' };
  const rest = { etcd: { version: '3.6', members: 3 } };
  const dead = run([fault], kubernetes, '80s', rest);
  const killed = run(
    [{ at: '20s', kill: 'kube-apiserver/1', for: '60s' }],
    kubernetes,
    '80s',
    rest,
  );
  const refusedOf = (ended: Ended) => codesOf(ended).get('<error>') ?? 0;
  // With health checks the replica is out of use after three failed probes; without, a third of
  // all new connections fail for as long as it lasts.
  assert.ok(refusedOf(dead) > refusedOf(killed), `${refusedOf(dead)}, ${refusedOf(killed)}`);
  // Each kubectl command opens a new connection, so about a third of the 60 commands fail.
  const failed = count(dead, 'wavetank_kubectl_failures', { load: 'ask' });
  assert.ok(failed >= 10 && failed <= 30, `${failed} commands`);
});

// --- Nodes --------------------------------------------------------------------------------------

test('a hung PLEG relist makes a node NotReady after three minutes', () => {
  const fault = { at: '10s', hangRuntime: 'node/worker-0', hangs: 'lists', for: '260s' };
  const unready = (expected: readonly string[]) => (now: Now) => {
    const found = nodesOf(now).filter(({ status }) => status.conditions.ready !== 'True');
    assert.deepEqual(
      found.map(({ meta, status }) => `${meta.name} ${status.conditions.ready}`),
      expected,
    );
  };
  watch([fault], {}, [
    [185, unready([])],
    // Ready is False, not Unknown, because the kubelet reports it.
    [205, unready(['worker-0 False'])],
    [285, unready([])],
  ]);
});

test('a CNI outage makes nodes NotReady and taints them', () => {
  const fault = { at: '10s', cniDown: 'nodes/worker', part: '50%', for: '60s' };
  const during = (now: Now) => {
    const unready = nodesOf(now).filter(({ status }) => status.conditions.ready === 'False');
    assert.deepEqual(unready.map(({ meta }) => meta.name).sort(), ['worker-0', 'worker-1']);
    for (const { spec } of unready) {
      assert.ok(spec.taints.some(({ key }) => key === 'node.kubernetes.io/not-ready'));
    }
  };
  const after = (now: Now) =>
    assert.deepEqual(
      new Set(nodesOf(now).map(({ status }) => status.conditions.ready)),
      new Set(['True']),
    );
  watch([fault], {}, [
    [30, during],
    [90, after],
  ]);
});

test('pods that wait for the CNI plugin start soon after it recovers', () => {
  const load = { name: 'late', start: '12s', create: { ...web, name: 'late', replicas: 6 } };
  const fault = { at: '10s', cniDown: 'nodes/worker', for: '30s' };
  const ended = run([fault], { load: [load] }, '46s');
  assert.equal(running(ended, 'late'), 6);
});

test('disk pressure evicts pods, taints the node, and they run elsewhere', () => {
  const kubernetes = { objects: [{ ...web, replicas: 8 }] };
  const fault = { at: '10s', pressure: 'node/worker-0', of: 'disk', for: '60s' };
  const ended = run([fault], kubernetes, '70s');
  const node = nodesOf(ended).find(({ meta }) => meta.name === 'worker-0');
  assert.equal(node?.status.conditions.diskPressure, 'True');
  assert.ok(node?.spec.taints.some(({ key }) => key === 'node.kubernetes.io/disk-pressure'));
  const evicted = pods(ended, 'web').filter(({ status }) => status.reason === 'Evicted');
  assert.ok(evicted.length >= 2, `${evicted.length}`);
  assert.equal(running(ended, 'web'), 8);
  const there = pods(ended, 'web').filter(
    ({ nodeName, status }) => nodeName === 'worker-0' && status.phase === 'Running',
  );
  assert.equal(there.length, 0);
  assert.ok(count(ended, 'kubelet_evictions', { eviction_signal: 'imagefs.available' }) >= 2);
});

test('crashing pods back off and become ready after the fault ends', () => {
  const kubernetes = { objects: [web, { ...web, name: 'other' }] };
  const fault = { at: '10s', crashLoop: 'web', runs: '1s', for: '100s' };
  const during = (now: Now) => {
    for (const { status } of podsOf(now, 'web')) {
      assert.ok(status.restarts >= 3 && status.restarts <= 5, `${status.restarts} restarts`);
    }
    assert.deepEqual(
      new Set(podsOf(now, 'other').map(({ status }) => status.restarts)),
      new Set([0]),
    );
    assert.ok(eventsOf(now).some(({ reason }) => reason === 'BackOff'));
  };
  watch([fault], kubernetes, [
    [105, during],
    [
      300,
      (now) =>
        assert.deepEqual(
          new Set(podsOf(now, 'web').map(({ status }) => status.ready)),
          new Set([true]),
        ),
    ],
  ]);
});

// --- Events -------------------------------------------------------------------------------------

const storm = { at: '5s', eventStorm: 'nodes/worker', eventRate: '200/s', for: '30s' };

test('the spam filter limits an Event storm to 25 Events per object', () => {
  const ended = run([storm], {}, '60s');
  // Four kubelets with one object each send 25 Events each. The next token takes 5 min.
  const sent =
    count(ended, 'apiserver_request_total', { resource: 'events', verb: 'POST' }) +
    count(ended, 'apiserver_request_total', { resource: 'events', verb: 'PATCH' });
  assert.equal(sent, 100);
  const dropped = count(ended, 'wavetank_events_dropped_total', { component: 'kubelet' });
  assert.ok(dropped > 5890 && dropped <= 5900, `${dropped}`);
  // More than ten messages of one kind become one event.
  assert.equal(eventsOf(ended).filter(({ reason }) => reason === 'Storm').length, 4 * 10);
});

test('a separate Events etcd keeps an Event storm out of the main etcd', () => {
  const written = (kubernetes: Value, member: string) =>
    count(
      run([{ ...storm, about: 1000, for: '6s' }], kubernetes, '12s'),
      'etcd_server_proposals_applied_total',
      { member },
    );
  const together = written({}, 'etcd/0');
  const apart = written({ kubeAPIServer: { eventsEtcd: true } }, 'etcd/0');
  assert.ok(together > apart + 800, `${together}, ${apart}`);
});

test('an Event storm uses the rate limits of its node group, not a similarly named one', () => {
  const slow = { eventRecordQPS: 1, eventBurst: 1 };
  const nodeGroups = [
    { name: 'worker', count: 1, kubelet: slow },
    { name: 'worker-gpu', count: 2 },
  ];
  const fault = { ...storm, eventStorm: 'nodes/worker-gpu', about: 1000, for: '6s' };
  const ended = run([fault], { nodeGroups }, '12s');
  const sent = count(ended, 'apiserver_request_total', { resource: 'events', verb: 'POST' });
  assert.ok(sent > 500, `${sent}`);
});

// --- Operators ----------------------------------------------------------------------------------

test('drained nodes are empty, and take pods again once the fault is over', () => {
  const kubernetes = { objects: [{ ...web, replicas: 8 }] };
  const fault = { at: '5s', drain: 'zone/a', parallel: 2, grace: '2s', for: '60s' };
  const during = (now: Now) => {
    const cordoned = nodesOf(now).filter(({ spec }) => spec.unschedulable);
    const names = cordoned.map(({ meta }) => meta.name);
    assert.equal(names.length, 2);
    assert.ok(podsOf(now, 'web').every(({ nodeName }) => !names.includes(nodeName)));
    assert.equal(running(now, 'web'), 8);
  };
  watch([fault], kubernetes, [
    [60, during],
    [75, (now) => assert.ok(nodesOf(now).every(({ spec }) => !spec.unschedulable))],
  ]);
});

test('a PDB blocks a drain with a 429 every 5 s', () => {
  const selector = { app: 'web' };
  const budget = { kind: 'PodDisruptionBudget', name: 'web', selector, minAvailable: '100%' };
  const kubernetes = { objects: [{ ...web, replicas: 8 }, budget] };
  const fault = { at: '5s', drain: 'node/worker-0', for: '60s' };
  const ended = run([fault], kubernetes, '36s');
  assert.equal(running(ended, 'web'), 8);
  const refused = codesOf(ended).get('429') ?? 0;
  const mine = pods(ended, 'web').filter((pod) => pod.nodeName === 'worker-0').length;
  assert.ok(mine >= 1);
  // Evictions are tried at 5, 10, ... 35 s, subject to kubectl's rate limit.
  assert.ok(refused >= 6 * mine && refused <= 7 * mine, `${refused} of ${mine}`);
});

const budgetOf = (name: string, minAvailable: string) => ({
  kind: 'PodDisruptionBudget',
  name,
  selector: { app: 'web' },
  minAvailable,
});

test('a drain stops retrying evictions when the fault ends', () => {
  const kubernetes = { objects: [{ ...web, replicas: 4 }, budgetOf('web', '4')] };
  const ended = run([{ at: '5s', drain: 'node/worker-0', for: '8s' }], kubernetes, '36s');
  // The eviction is tried at 5 and 10 s.
  assert.equal(codesOf(ended).get('429'), 2);
});

test('a drain does not retry an eviction that fails with 500', () => {
  const objects = [{ ...web, replicas: 4 }, budgetOf('one', '1'), budgetOf('two', '1')];
  const ended = run([{ at: '5s', drain: 'nodes/worker' }], { objects }, '20s');
  // Evicting a pod that matches two PDBs returns 500. Each node has one such pod.
  assert.equal(codesOf(ended).get('500'), 4);
});

test.run();
