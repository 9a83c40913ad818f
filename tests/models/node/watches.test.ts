/** Tests what kubelets watch besides their pods and their node. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { boundPod, type NodeBed, nodeBed, nodeGroup } from './bed.ts';

const test = suite('node/watches');
const S = 1e9;

/** Records how many kubelets each later Service list or watch represents. */
function serviceCalls({ cluster }: NodeBed) {
  const calls = { lists: [] as number[], watches: [] as number[] };
  for (const endpoint of cluster.endpoints) {
    const otherwise = endpoint.intercept;
    endpoint.intercept = (request) => {
      const { resource, verb, members = 1 } = request.call;
      if (resource === 'services' && request.user.groups.includes('system:nodes')) {
        calls[verb === 'list' ? 'lists' : 'watches'].push(members);
      }
      return otherwise(request);
    };
  }
  return calls;
}

test('each starting kubelet lists the Services once', () => {
  const groups = [nodeGroup({ count: 200 }), nodeGroup({ name: 'others', count: 101 })];
  const bed = nodeBed({ groups, replicas: 3, preloaded: false });
  const calls = serviceCalls(bed);
  bed.cluster.run(60 * S);
  assert.deepEqual(calls.lists, new Array(301).fill(1));
});

test('a restarted kubelet lists Services, and its watch is not counted twice', () => {
  const bed = nodeBed({ groups: [nodeGroup({ count: 2 })], horizonNs: 50_000 * S });
  const calls = serviceCalls(bed);
  bed.cluster.at(10 * S, () => bed.nodes.killKubelet('workers-1'));
  bed.cluster.at(20 * S, () => bed.nodes.startKubelet('workers-1'));
  bed.cluster.run(45_000 * S);
  assert.deepEqual(calls.lists, [1]);
  // Each of the two watches reopens every 450 s on average.
  assert.ok(Math.abs(calls.watches.length - 200) <= 10, `${calls.watches.length}`);
});

test('from 1.31 the watch of a ConfigMap lasts 30 to 60 minutes, before that 5 to 10', () => {
  for (const [version, leastNs] of [
    ['1.30', 300 * S],
    ['1.31', 1800 * S],
  ] as const) {
    const bed = nodeBed({ version, groups: [nodeGroup({ count: 10 })] });
    const spec = { serviceAccount: 'default' };
    for (let i = 0; i < 10; i++) {
      bed.bind(10 * S, boundPod(bed.cluster, `web-${i}`, `workers-${i}`, { spec }));
    }
    bed.cluster.run(20 * S);
    const timeoutsNs = bed.cluster.endpoint.calls
      .filter(({ verb, resource }) => verb === 'watch' && resource === 'configmaps')
      .map(({ timeoutNs = 0 }) => timeoutNs);
    assert.equal(timeoutsNs.length, 10);
    for (const ns of timeoutsNs) assert.ok(ns >= leastNs && ns <= 2 * leastNs, `${version}: ${ns}`);
  }
});

test.run();
