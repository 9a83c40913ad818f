import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { knownConstants } from '../../../src/run/constants.ts';
import { createRun } from '../../../src/run/create-run.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

const test = suite('cloud');

const head = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cloud }
warmup: 1s
replications: 1
etcd: { members: 1 }
`;

function run(text: string) {
  const { scenario, problems } = parseScenario(head + text, {
    file: 'test',
    constants: knownConstants(),
  });
  assert.deepEqual(problems, []);
  assert.ok(scenario);
  const run = createRun(scenario, { seed: 'cloud' });
  while (!run.advance(1e6));
  const { metrics, timeline } = run.finish();
  const count = (name: string, labels: Record<string, string> = {}): number => {
    let sum = 0;
    for (const counter of metrics.counters) {
      const same = Object.entries(labels).every(([key, value]) => counter.labels[key] === value);
      if (counter.name === name && same) for (const n of counter.perSegment) sum += n;
    }
    return sum;
  };
  return { count, timeline };
}

test('the autoscaler adds the nodes that a burst of pods needs', () => {
  // A 4-core node has 3900m allocatable, or 7 pods of 500m. Of 41 pods, 14 fit at once and the
  // other 27 need 4 more nodes.
  const { count, timeline } = run(`
horizon: 240s
kubernetes:
  nodeGroups: [{ name: worker, count: 2, cpu: "4", memory: 16GiB }]
  cloudControllerManager: { boot: 40s }
  clusterAutoscaler: { groups: [{ group: worker, min: 2, max: 20 }] }
  load: [{ name: burst, start: 5s, create: { kind: Deployment, replicas: 41, template: { cpu: 500m } } }]
`);
  assert.equal(count('cluster_autoscaler_scaled_up_nodes_total'), 4);
  assert.equal(count('wavetank_pods_started_total'), 41);
  // Pods run on the new nodes, so the cloud node controller removed the uninitialized taint.
  assert.ok(timeline?.pods.some((pod) => pod.nodeName === 'worker-5'));
});

test('the autoscaler does not go beyond the maximum of its group', () => {
  const { count } = run(`
horizon: 120s
kubernetes:
  nodeGroups: [{ name: worker, count: 1, cpu: "4", memory: 16GiB }]
  cloudControllerManager: { boot: 20s }
  clusterAutoscaler: { groups: [{ group: worker, min: 1, max: 3 }] }
  load: [{ name: burst, start: 5s, create: { kind: Deployment, replicas: 60, template: { cpu: 500m } } }]
`);
  assert.equal(count('cluster_autoscaler_scaled_up_nodes_total'), 2);
  assert.equal(count('wavetank_pods_started_total'), 21);
});

// Pods are evicted 5 min after their node becomes NotReady. The other nodes are full, with 3
// one-core pods each.
test('the autoscaler does not scale up when over 45 % of nodes are unready', () => {
  const orderedWith = (lost: number) => {
    const { count } = run(`
horizon: 500s
kubernetes:
  nodeGroups: [{ name: worker, count: 10, cpu: "4", memory: 16GiB }]
  cloudControllerManager: {}
  clusterAutoscaler: { groups: [{ group: worker, min: 10, max: 30 }] }
  objects: [{ kind: Deployment, name: base, replicas: 30, template: { cpu: 1 } }]
faults:
  - { at: 10s, partition: [[${Array.from({ length: lost }, (_, i) => `node/worker-${i}`)}]] }
`);
    return count('cluster_autoscaler_scaled_up_nodes_total');
  };
  assert.equal(orderedWith(5), 0);
  assert.ok(orderedWith(4) >= 4);
});

test('does not scale up for pods whose volumes are in a failed zone', () => {
  const { count, timeline } = run(`
horizon: 300s
kubernetes:
  nodeGroups: [{ name: worker, count: 4, zones: [a, b] }]
  cloudControllerManager: { boot: 20s }
  clusterAutoscaler: { groups: [{ group: worker, min: 1, max: 10 }] }
  objects:
    - { kind: StorageClass, name: disks }
    - { kind: StatefulSet, name: db, replicas: 4, claims: [{ name: data, storageClass: disks }] }
faults:
  - { at: 10s, kill: zone/b }
`);
  // The pods were deleted with their nodes and recreated.
  assert.ok((timeline?.pods.length ?? 0) >= 1);
  assert.equal(count('cluster_autoscaler_scaled_up_nodes_total'), 0);
});

test('removes empty nodes down to the group minimum', () => {
  const { count } = run(`
horizon: 120s
kubernetes:
  nodeGroups: [{ name: worker, count: 4 }]
  cloudControllerManager: {}
  clusterAutoscaler: { scaleDownUnneeded: 30s, groups: [{ group: worker, min: 1, max: 4 }] }
`);
  assert.equal(count('cluster_autoscaler_scaled_down_nodes_total'), 3);
  assert.equal(count('apiserver_request_total', { verb: 'DELETE', resource: 'nodes' }), 3);
});

test('creates one cloud load balancer for a LoadBalancer Service', () => {
  const { count } = run(`
horizon: 60s
kubernetes:
  nodeGroups: [{ name: worker, count: 2 }]
  cloudControllerManager: { loadBalancer: 20s }
  load: [{ name: web, start: 5s, create: { kind: Deployment, service: LoadBalancer } }]
`);
  assert.equal(count('wavetank_cloud_calls_total', { call: 'createLoadBalancer' }), 1);
  const patches = { verb: 'PATCH', resource: 'services', subresource: 'status' };
  assert.equal(count('apiserver_request_total', patches), 1);
});

test('updates load balancers in batches, and only when nodes change', () => {
  const updates = (joining: number) =>
    run(`
horizon: 120s
kubernetes:
  nodeGroups: [{ name: worker, count: 2, joining: ${joining}, joinAt: 5s }]
  cloudControllerManager: { describe: 100ms, loadBalancerHosts: 10s }
  objects: [{ kind: Deployment, name: web, copies: 3, service: LoadBalancer }]
`).count('wavetank_cloud_calls_total', { call: 'updateLoadBalancer' });
  // The first node queues all three load balancers. Its providerID and the other nodes arrive
  // during the first update, which is therefore repeated. The other two are still queued.
  assert.deepEqual([0, 1, 5].map(updates), [0, 4, 4]);
});

test('deleting a Service deletes its load balancer', () => {
  const { count } = run(`
horizon: 90s
kubernetes:
  nodeGroups: [{ name: worker, count: 2 }]
  cloudControllerManager: { loadBalancer: 20s }
  objects: [{ kind: Service, name: shop, copies: 2, service: LoadBalancer }]
  load: [{ name: end, start: 5s, delete: { target: shop } }]
`);
  assert.equal(count('wavetank_cloud_calls_total', { call: 'deleteLoadBalancer' }), 2);
});

test('calls above the cloud API rate limit wait', () => {
  // 30 nodes join at once. At 1 QPS, at most 35 describe calls fit in the 35 s run.
  const joining = (apiQps: number) =>
    run(`
horizon: 35s
kubernetes:
  nodeGroups: [{ name: worker, count: 1, joining: 30, joinAt: 1s, joinRate: 100/s }]
  cloudControllerManager: { apiQps: ${apiQps}, apiBurst: 1, describe: 10ms, route: 10ms }
`).count('wavetank_cloud_calls_total', { call: 'describe' });
  assert.ok(joining(100) > 30);
  assert.ok(joining(1) <= 35);
});

// Nodes join at 2 and 12 s. The reconcile from 10 to 25 s does not see the second node.
test('a route reconcile waits for the previous one to finish', () => {
  const made = (horizon: string) =>
    run(`
horizon: ${horizon}
kubernetes:
  nodeGroups: [{ name: worker, count: 1, joining: 2, joinAt: 2s, joinRate: 0.1/s }]
  cloudControllerManager: { describe: 1ms, route: 15s }
`).count('wavetank_cloud_routes_total');
  assert.deepEqual(['39s', '41s'].map(made), [1, 2]);
});

// The throttled cloud creates one route per reconcile. The first reconcile patches all six nodes.
// Each of the next five patches only the node that got a route. Six more patches set the new nodes'
// addresses.
test('does not patch an unchanged NetworkUnavailable condition again', () => {
  const patches = (faults: string) =>
    run(`
horizon: 200s
kubernetes:
  nodeGroups: [{ name: worker, count: 1, joining: 6, joinAt: 1s, joinRate: 100/s }]
  cloudControllerManager:
    { describe: 1ms, route: 1ms, extraArgs: { route-reconciliation-period: 30s } }
faults: [${faults}]
`).count('rest_client_requests_total', {
      component: 'cloud-controller-manager',
      method: 'PATCH',
    });
  assert.deepEqual(['', '{ at: 29s, cloudApi: throttled, qps: 0.1 }'].map(patches), [
    6 + 6,
    6 + 11,
  ]);
});

test('a new node is initialized by a PUT, a PATCH of its status, and an event', () => {
  const { count } = run(`
horizon: 20s
kubernetes:
  nodeGroups: [{ name: worker, count: 1, joining: 3, joinAt: 2s }]
  cloudControllerManager: { routes: false }
`);
  const nodes = { resource: 'nodes', verb: 'PUT', code: '200' };
  assert.equal(count('apiserver_request_total', nodes), 3);
  const sent = (method: string) =>
    count('rest_client_requests_total', { component: 'cloud-controller-manager', method });
  assert.deepEqual(['PATCH', 'POST'].map(sent), [3, 3]);
});

// Both nodes are NotReady well before 100 s. The controller checks them 10 times in 50 s.
test('each check of a NotReady node makes two cloud calls', () => {
  const calls = (horizon: string) =>
    run(`
horizon: ${horizon}
kubernetes:
  nodeGroups: [{ name: worker, count: 4 }]
  cloudControllerManager: { describe: 1ms, routes: false }
faults: [{ at: 2s, partition: [[node/worker-0, node/worker-1]] }]
`).count('wavetank_cloud_calls_total', { call: 'describe' });
  assert.equal(calls('152s') - calls('102s'), 10 * 2 * 2);
});

test('a new leader asks for the addresses of all nodes at once, not after five minutes', () => {
  const { count } = run(`
horizon: 40s
kubernetes:
  controlPlane: { replicas: 2 }
  nodeGroups: [{ name: worker, count: 7 }]
  cloudControllerManager: { routes: false }
faults: [{ at: 2s, kill: cloud-controller-manager/leader }]
`);
  assert.equal(count('wavetank_cloud_calls_total', { call: 'describe' }), 7);
});

test.run();
