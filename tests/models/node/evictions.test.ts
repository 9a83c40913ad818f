/** Tests which pods the eviction manager picks, and what it does while its kubelet is down. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { EventRecord, Node, Pod } from '../../../spec/objects/index.ts';
import { APP, boundPod, type NodeBed, nodeBed, nodeGroup, steadyRuntime } from './bed.ts';

const test = suite('node/evictions');
const S = 1e9;
const NODE = 'workers-0';

const steady = (images = [APP]) =>
  nodeBed({ groups: [nodeGroup({ images, runtime: steadyRuntime() })] });
const statusOf = (bed: NodeBed) => bed.cluster.store.get<Node>('nodes', NODE)?.status;

// Without a network the late pod gets no sandbox.
test('memory and disk eviction pick a pod without containers first, despite priority', () => {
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

test('a restarted kubelet reports DiskPressure only if the disk is still full', () => {
  const diskPressure = (isOver: boolean) => {
    const bed = steady();
    const { cluster, nodes } = bed;
    cluster.at(S, () => nodes.take(NODE, 'disk', 0.95));
    if (isOver) cluster.at(25 * S, () => nodes.take(NODE, 'disk', -0.95));
    cluster.at(30 * S, () => nodes.killKubelet(NODE));
    cluster.at(40 * S, () => nodes.startKubelet(NODE));
    cluster.run(70 * S);
    return statusOf(bed)?.conditions.diskPressure;
  };
  assert.deepEqual([diskPressure(true), diskPressure(false)], ['False', 'True']);
});

test('image GC and pressure detection stop while the kubelet is down', () => {
  const bed = steady([]);
  const { cluster, nodes } = bed;
  bed.bind(S, boundPod(cluster, 'web', NODE));
  cluster.at(200 * S, () => nodes.killKubelet(NODE));
  cluster.at(201 * S, () => nodes.take(NODE, 'disk', 0.95));
  cluster.at(225 * S, () => nodes.take(NODE, 'disk', -0.95));
  cluster.at(230 * S, () => nodes.startKubelet(NODE));
  cluster.run(260 * S);
  assert.deepEqual(Object.keys(statusOf(bed)?.images ?? {}), [APP.name]);
  assert.equal(statusOf(bed)?.conditions.diskPressure, 'False');
});

const reasonsOf = ({ cluster }: NodeBed) =>
  cluster.store
    .all<EventRecord>('events')
    .filter(({ regarding }) => regarding === NODE)
    .map(({ reason, count }) => `${count} ${reason}`)
    .sort();

test('a joining node records six Events, and a steady node none', () => {
  const [joins, lives] = [nodeBed({ preloaded: false }), nodeBed()];
  for (const { cluster } of [joins, lives]) cluster.run(700 * S);
  assert.deepEqual(reasonsOf(joins), [
    '1 NodeAllocatableEnforced',
    '1 NodeHasNoDiskPressure',
    '1 NodeHasSufficientMemory',
    '1 NodeHasSufficientPID',
    '1 NodeReady',
    '1 Starting',
  ]);
  assert.deepEqual(reasonsOf(lives), []);
});

// The eviction manager checks every 10 s, and the disk is full for 30 s.
test('records Events for each check over the threshold and each DiskPressure change', () => {
  const bed = steady();
  bed.cluster.at(10 * S, () => bed.nodes.take(NODE, 'disk', 0.95));
  bed.cluster.at(40 * S, () => bed.nodes.take(NODE, 'disk', -0.95));
  bed.cluster.run(700 * S);
  const reasons = ['1 NodeHasDiskPressure', '1 NodeHasNoDiskPressure', '3 EvictionThresholdMet'];
  assert.deepEqual(reasonsOf(bed), reasons);
});

test.run();
