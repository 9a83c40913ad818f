/** Whom the eviction manager takes, and what it does while its kubelet is away. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Pod } from '../../../models/objects/index.ts';
import { APP, boundPod, nodeBed, nodeGroup, steadyRuntime } from './bed.ts';

const test = suite('node/evictions');
const S = 1e9;
const NODE = 'workers-0';

const steady = (images = [APP]) =>
  nodeBed({ groups: [nodeGroup({ images, runtime: steadyRuntime() })] });

// Without a network the late pod gets no sandbox.
test('For memory and disk a pod that has no container yet goes first, whatever its priority.', () => {
  const firstToGo = (signal: 'memory' | 'disk' | 'pid') => {
    const { cluster, nodes, bind } = steady();
    bind(S, boundPod(cluster, 'old', NODE));
    cluster.at(10 * S, () => nodes.setNetwork(NODE, false));
    bind(20 * S, boundPod(cluster, 'late', NODE, { spec: { priority: 100 } }));
    cluster.at(30 * S, () => nodes.take(NODE, signal, 1));
    const evicted = () =>
      cluster.store.all<Pod>('pods').filter(({ status }) => status.reason === 'Evicted');
    for (let atS = 30; atS < 50 && evicted().length === 0; atS += 0.5) cluster.run(atS * S);
    return evicted().map(({ meta }) => meta.name);
  };
  assert.deepEqual(firstToGo('memory'), ['late']);
  assert.deepEqual(firstToGo('disk'), ['late']);
  assert.deepEqual(firstToGo('pid'), ['old']);
});

test.run();
