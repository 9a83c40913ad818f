/** Tests the node lifecycle: joining, crashing, returning, losing the API, and hung runtimes. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Lease, Node, Pod } from '../../../spec/objects/index.ts';
import { status } from '../../support/fake-store.ts';
import {
  APP,
  boundPod,
  kubelet,
  kubeProxy,
  type NodeBed,
  nodeBed,
  nodeGroup,
  steadyRuntime,
} from './bed.ts';

const test = suite('node/nodes');
const S = 1e9;

function nodeOf(bed: NodeBed, name: string): Node | undefined {
  return bed.cluster.store.get<Node>('nodes', name);
}

function renewedS(bed: NodeBed, name: string): number {
  const lease = bed.cluster.store.get<Lease>('leases', `kube-node-lease/${name}`);
  return (lease?.renewNs ?? Number.NaN) / S;
}

const RUNNING = {
  phase: 'Running',
  ready: true,
  hasIP: true,
  startNs: 0,
  readySinceNs: 0,
} as const;

test('joining nodes create a CSR, a Node and a Lease, and become Ready', () => {
  const group = nodeGroup({
    count: 1,
    joining: 10,
    joinAtNs: 100 * S,
    joinRatePerSecond: 2,
    kubeProxy: kubeProxy({ mode: 'iptables' }),
  });
  const bed = nodeBed({ groups: [group], cloud: true });
  bed.cluster.run(99 * S);
  assert.equal(bed.cluster.store.all('nodes').length, 1);
  bed.cluster.run(150 * S);
  const calls = bed.calls();
  assert.equal(calls['create certificatesigningrequests'], 10);
  assert.equal(calls['create nodes'], 10);
  assert.equal(calls['create leases'], 10);
  const last = nodeOf(bed, 'workers-10');
  assert.equal(last?.status.conditions.ready, 'True');
  assert.deepEqual(
    last?.spec.taints.map(({ key }) => key),
    ['node.kubernetes.io/not-ready', 'node.cloudprovider.kubernetes.io/uninitialized'],
  );
  // The last node starts at 104.5 s, boots in 1.5 to 4.5 s and gets a certificate within 10 s.
  const createdS = (last?.meta.createdNs ?? 0) / S;
  assert.ok(createdS > 106 && createdS < 119, `created at ${createdS} s`);
  assert.ok(renewedS(bed, 'workers-10') > 135);
  assert.equal(bed.nodes.stateOf('workers-10'), 'up');
  // Each of the 10 new nodes lists Services twice: in kube-proxy and in the kubelet.
  const members = bed.cluster.endpoint.calls
    .filter(({ resource, verb }) => resource === 'services' && verb === 'list')
    .reduce((sum, call) => sum + (call.members ?? 1), 0);
  assert.equal(members, 20);
});

test('a cluster that starts cold registers all its nodes', () => {
  const bed = nodeBed({ groups: [nodeGroup({ count: 5 })], preloaded: false });
  bed.cluster.run(60 * S);
  const ready = bed.cluster.store
    .all<Node>('nodes')
    .filter((node) => node.status.conditions.ready === 'True');
  assert.equal(ready.length, 5);
});

test('a crashed node sends no requests and restarts its pods after boot', () => {
  const bed = nodeBed({
    groups: [nodeGroup({ images: [APP], runtime: steadyRuntime() })],
    running: (c) => [boundPod(c, 'web', 'workers-0', { status: RUNNING })],
  });
  bed.cluster.at(50 * S, () => bed.nodes.crash('workers-0'));
  bed.cluster.run(51 * S);
  const before = bed.cluster.endpoint.calls.length;
  bed.cluster.run(200 * S);
  assert.equal(bed.cluster.endpoint.calls.length, before);
  assert.equal(bed.nodes.stateOf('workers-0'), 'down');
  bed.nodes.boot('workers-0');
  bed.cluster.run(260 * S);
  assert.ok(renewedS(bed, 'workers-0') > 245);
  assert.equal(nodeOf(bed, 'workers-0')?.status.conditions.ready, 'True');
  const pod = bed.cluster.store.get<Pod>('pods', 'default/web');
  assert.equal(pod?.status.phase, 'Running');
  assert.ok((pod?.status.startNs ?? 0) > 200 * S, 'its containers are new');
});

// Each PUT times out after 10 s. After five attempts, the kubelet falls back to GETs.
test('the kubelet renews its Lease soon after an API outage ends', () => {
  const bed = nodeBed();
  let isDown = false;
  bed.cluster.endpoint.intercept = () => (isDown ? 'never' : null);
  bed.cluster.at(60 * S, () => {
    isDown = true;
  });
  bed.cluster.at(160 * S, () => {
    isDown = false;
  });
  bed.cluster.run(159 * S);
  assert.ok(renewedS(bed, 'workers-0') < 60);
  // An attempt takes up to 10 s, and the backoff at most 7 s.
  bed.cluster.run(178 * S);
  assert.ok(renewedS(bed, 'workers-0') > 160);
});

test('rereads and renews the Lease after a conflict', () => {
  const bed = nodeBed();
  bed.cluster.at(55 * S, () => {
    bed.cluster.endpoint.now({
      verb: 'patch',
      resource: 'leases',
      path: 'kube-node-lease/workers-0',
      mutate: (lease) => ({ ...lease, resourceVersion: 0 }),
    });
  });
  bed.cluster.run(80 * S);
  assert.equal(bed.calls()['get leases'], 1);
  assert.ok(renewedS(bed, 'workers-0') > 69);
});

test('the kubelet resets an Unknown node to Ready within 10 s', () => {
  const bed = nodeBed();
  bed.cluster.at(55 * S, () => {
    bed.cluster.endpoint.now({
      verb: 'patch',
      resource: 'nodes',
      subresource: 'status',
      path: 'workers-0',
      mutate: (object) => {
        const node = object as Node;
        const conditions = { ...node.status.conditions, ready: 'Unknown' };
        return { ...node, resourceVersion: 0, status: { ...node.status, conditions } } as Node;
      },
    });
  });
  bed.cluster.run(55.1 * S);
  assert.equal(nodeOf(bed, 'workers-0')?.status.conditions.ready, 'Unknown');
  bed.cluster.run(65.2 * S);
  assert.equal(nodeOf(bed, 'workers-0')?.status.conditions.ready, 'True');
});

test('a node is NotReady after 30 s without runtime status, until the runtime recovers', () => {
  const bed = nodeBed();
  bed.cluster.at(20 * S, () => bed.nodes.hangRuntime('workers-0', 100 * S, true));
  const ready = () => nodeOf(bed, 'workers-0')?.status.conditions.ready;
  // The last status is up to 5 s old. The threshold is 30 s, and the report follows within 10 s.
  bed.cluster.run(44 * S);
  assert.equal(ready(), 'True');
  bed.cluster.run(61 * S);
  assert.equal(ready(), 'False');
  bed.cluster.run(131 * S);
  assert.equal(ready(), 'True');
});

test('a hung PLEG relist makes a node NotReady after three minutes despite its Lease', () => {
  const bed = nodeBed();
  bed.cluster.at(20 * S, () => bed.nodes.hangRuntime('workers-0', 400 * S));
  const ready = () => nodeOf(bed, 'workers-0')?.status.conditions.ready;
  bed.cluster.run(199 * S);
  assert.equal(ready(), 'True');
  bed.cluster.run(215 * S);
  assert.equal(ready(), 'False');
  assert.ok(renewedS(bed, 'workers-0') > 200);
  bed.cluster.run(440 * S);
  assert.equal(ready(), 'True');
});

// The last relist was up to 300 s before the hang at 20 s; a status follows within 10 s.
test('with evented PLEG, a node is NotReady ten minutes after its last relist', () => {
  const groups = [nodeGroup({ count: 20, kubelet: kubelet({ eventedPleg: true }) })];
  const bed = nodeBed({ groups, horizonNs: 1000 * S });
  const names = Array.from({ length: 20 }, (_, i) => `workers-${i}`);
  for (const name of names) bed.cluster.at(20 * S, () => bed.nodes.hangRuntime(name, 900 * S));
  const notReadyAt = (atS: number) => {
    bed.cluster.run(atS * S);
    return names.filter((name) => nodeOf(bed, name)?.status.conditions.ready === 'False').length;
  };
  assert.equal(notReadyAt(319), 0);
  const half = notReadyAt(475);
  assert.ok(half > 0 && half < 20, `${half}`);
  assert.equal(notReadyAt(631), 20);
});

test('retries a runtime call that times out', () => {
  const startedS = (timeoutS: number) => {
    const bed = nodeBed({
      horizonNs: 400 * S,
      groups: [nodeGroup({ kubelet: kubelet({ runtimeTimeoutNs: timeoutS * S }) })],
    });
    bed.cluster.at(5 * S, () => bed.nodes.hangRuntime('workers-0', 200 * S));
    const pod = boundPod(bed.cluster, 'p', 'workers-0');
    bed.bind(10 * S, pod);
    bed.cluster.run(300 * S);
    return (bed.stages.get(pod.meta.uid)?.get('containersStarted') ?? Number.NaN) / S;
  };
  // The sandbox call at 10 s has a timeout of 2 x 100 s, so it outlasts the hang until 205 s.
  const patient = startedS(100);
  assert.ok(patient > 205 && patient < 212, `${patient}`);
  // With 2 x 60 s, the call times out and is retried after a backoff of 10 to 15 s.
  const again = startedS(60);
  assert.ok(again > 215 && again < 228, `${again}`);
});

test('tries a failed node status update five times and rereads the node in between', () => {
  const bed = nodeBed();
  bed.cluster.endpoint.intercept = ({ call }) =>
    call.resource === 'nodes' && call.verb === 'patch' ? status(500, 'InternalError') : null;
  bed.cluster.run(311 * S);
  const calls = bed.calls();
  const rounds = calls['patch nodes/status'] / 5;
  assert.ok(rounds >= 1 && Number.isInteger(rounds));
  assert.equal(calls['get nodes'], 4 * rounds);
});

test('a status that is due at every update is sent at every update', () => {
  const groups = [nodeGroup({ count: 1, kubelet: kubelet({ nodeStatusReportNs: 10 * S }) })];
  const bed = nodeBed({ groups });
  bed.cluster.run(306 * S);
  // With its jitter, an update takes 10.2 s on average.
  assert.ok(Math.abs(bed.calls()['patch nodes/status'] - 30) <= 1);
});

test('the seed determines the event digest', () => {
  const digest = (seed: string) => {
    const bed = nodeBed({ seed, groups: [nodeGroup({ count: 10, zones: ['a', 'b', 'c'] })] });
    for (let i = 0; i < 20; i++) {
      const pod = boundPod(bed.cluster, `p${i}`, `workers-${i % 10}`, {
        spec: { serviceAccount: 'default' },
      });
      bed.bind((10 + i) * S, pod);
    }
    bed.cluster.run(60 * S);
    return bed.cluster.sim.digest();
  };
  assert.equal(digest('one'), digest('one'));
  assert.notEqual(digest('one'), digest('two'));
});

test('recreates a deleted Lease only if the Node exists', () => {
  const after = (gone: readonly ('leases' | 'nodes')[]) => {
    const bed = nodeBed();
    const paths = { leases: 'kube-node-lease/workers-0', nodes: 'workers-0' };
    bed.cluster.at(15 * S, () => {
      for (const resource of gone) {
        bed.cluster.endpoint.now({ verb: 'delete', resource, path: paths[resource] });
      }
    });
    bed.cluster.run(60 * S);
    return [bed.calls()['get leases'], bed.calls()['create leases']];
  };
  assert.deepEqual(after(['leases']), [1, 1]);
  // The kubelet GETs the Lease again at each renewal.
  assert.deepEqual(after(['leases', 'nodes']), [4, undefined]);
});

test.run();
