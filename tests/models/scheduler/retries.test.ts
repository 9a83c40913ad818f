/** Tests when the scheduler retries after cluster events and failed calls. */
import assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  NO_RESOURCES,
  type Node,
  type Pod,
  podVersion,
  type Uids,
  withMeta,
  withPodStatus,
} from '../../../spec/objects/index.ts';
import { status } from '../../support/fake-store.ts';
import { Bed } from './bed.ts';
import { GI, nodeOf, podOf, S, specOf } from './objects.ts';

const test = suite('scheduler: retries');

const asking = (cpuMilli: number, priority = 0) =>
  specOf({ priority, requests: { ...NO_RESOURCES, cpuMilli, memoryBytes: GI } });

// n0 is full; n1 has a taint, n2 is cordoned, n3 lacks a label: four plugins reject the pod.
test('from 1.37, a node update requeues a pod only if it removes the reason for rejection', () => {
  const taint = { key: 'a', value: '', effect: 'NoSchedule', addedNs: 0 } as const;
  const labels = { pool: 'x' };
  const bed = new Bed({
    version: '1.37',
    preload: (uids) => [
      nodeOf(uids, 'n0', { labels }),
      nodeOf(uids, 'n1', { labels, taints: [taint] }),
      nodeOf(uids, 'n2', { labels, unschedulable: true }),
      nodeOf(uids, 'n3'),
      podOf(uids, 'full', asking(3000), { nodeName: 'n0' }),
    ],
  });
  const { uid } = bed.create(podOf(bed.uids, 'p', { ...asking(2000), nodeSelector: labels })).meta;
  bed.to(2);
  bed.patch<Node>('nodes', 'n0', (n) => ({
    ...withMeta(n, { labels: { ...n.meta.labels, other: 'y' } }),
    spec: { ...n.spec, taints: [{ ...taint, effect: 'PreferNoSchedule' }] },
  }));
  bed.to(4);
  assert.equal(bed.schedulers[0].queue?.get(uid)?.attempts, 1);
  bed.patch<Node>('nodes', 'n0', (n) => ({
    ...n,
    resourceVersion: 0,
    status: { ...n.status, allocatable: { ...n.status.allocatable, cpuMilli: 5000 } },
  }));
  bed.to(5);
  assert.equal(bed.nodeOf('p'), 'n0');
});

// Pauses of 10, 50 and 250 ms, each up to a tenth longer: 310 to 341 ms, and four round trips.
test('tries a status patch four times on 500 or 503, which blocks the next pod', () => {
  const patchesAndWait = (code: number) => {
    const bed = new Bed({ preload: (uids) => [nodeOf(uids, 'n0')] });
    bed.endpoint.intercept = ({ call }) =>
      call.subresource === 'status' ? status(code, '') : null;
    bed.to(1);
    bed.create(podOf(bed.uids, 'big', asking(6000)));
    const { uid } = bed.create(podOf(bed.uids, 'next', specOf())).meta;
    bed.to(3);
    const waitedNs = (bed.stages.get(`${uid}/popped`) ?? Number.NaN) - S;
    return [bed.count('patch pods/status'), Math.floor(waitedNs / 100e6)];
  };
  assert.deepEqual(patchesAndWait(500), [4, 3]);
  assert.deepEqual(patchesAndWait(503), [4, 3]);
  assert.deepEqual(patchesAndWait(504), [1, 0]);
});

// Bindings at 0, 2, 5 and 10 s: back-offs of 1, 2 and 4 s, each until the next full second.
test('repeats the status patch for the same binding error only if the patch failed', () => {
  const calls = (failing: readonly string[]) => {
    const bed = new Bed({ preload: (uids) => [nodeOf(uids, 'n0')] });
    bed.endpoint.intercept = ({ call }) =>
      failing.includes(call.subresource ?? '') ? status(504, 'Timeout') : null;
    bed.create(podOf(bed.uids, 'p', specOf()));
    bed.to(11);
    return [bed.count('create pods/binding'), bed.count('patch pods/status')];
  };
  assert.deepEqual(calls(['binding']), [4, 1]);
  assert.deepEqual(calls(['binding', 'status']), [4, 4]);
});

// The terminating victim uses 1 of 4 cores. The nominated 3.5-core pod blocks a 1-core pod.
test('from 1.33, clearing a nomination requeues the pods that it blocked', () => {
  const nodeOfSmall = (version: string, ending: 'deleted' | 'withdrawn') => {
    const bed = new Bed({
      version,
      preload: (uids) => [nodeOf(uids, 'n0'), podOf(uids, 'low', asking(1000), { nodeName: 'n0' })],
    });
    bed.create(podOf(bed.uids, 'high', asking(3500, 10)));
    bed.to(2);
    bed.create(podOf(bed.uids, 'small', asking(1000)));
    bed.to(4);
    assert.equal(bed.nodeOf('small'), '');
    if (ending === 'deleted') bed.delete('pods', 'default/high');
    else {
      // Request more than any node has, so that the pod is not nominated again.
      bed.patch<Pod>('pods', 'default/high', (p) => podVersion(p, { spec: asking(9000, 10) }));
    }
    bed.to(8);
    return bed.nodeOf('small');
  };
  assert.equal(nodeOfSmall('1.32', 'deleted'), '');
  assert.equal(nodeOfSmall('1.33', 'deleted'), 'n0');
  assert.equal(nodeOfSmall('1.33', 'withdrawn'), 'n0');
});

test('from 1.35, a pod deleted during binding frees its resources at once', () => {
  const chosenForNext = (version: string) => {
    const bed = new Bed({ version, preload: (uids) => [nodeOf(uids, 'n0')] });
    bed.endpoint.intercept = ({ call }) => (call.subresource === 'binding' ? 'never' : null);
    bed.create(podOf(bed.uids, 'first', asking(3000)));
    const { uid } = bed.create(podOf(bed.uids, 'next', asking(3000))).meta;
    bed.to(2);
    bed.delete('pods', 'default/first');
    bed.to(3);
    return bed.attempts.get(uid)?.nodeName;
  };
  assert.deepEqual(['1.34', '1.35'].map(chosenForNext), ['', 'n0']);
});

// The standby leads 15 to 18 s after the leader's end. A second node makes "0/1 nodes" "0/2 nodes".
test('a new leader patches an unschedulable pod only if the message changes', () => {
  const patches = (addsNode: boolean) => {
    const bed = new Bed({ preload: (uids) => [nodeOf(uids, 'n0')], replicas: 2 });
    const { uid } = bed.create(podOf(bed.uids, 'big', asking(6000))).meta;
    bed.to(10);
    bed.schedulers[0].process.stop();
    if (addsNode) bed.create(nodeOf(bed.uids, 'n1'));
    bed.to(34);
    assert.equal(bed.schedulers[1].queue?.get(uid)?.attempts, 1);
    return bed.count('patch pods/status');
  };
  assert.deepEqual([false, true].map(patches), [1, 2]);
});

// Bindings run at 0, 2, 5 and 10 s. Each error message differs, as it has another port.
test('patches the pod status after every binding that fails with a connection reset', () => {
  const bed = new Bed({ preload: (uids) => [nodeOf(uids, 'n0')] });
  bed.endpoint.intercept = ({ call }) =>
    call.subresource === 'binding' ? status(0, 'Reset') : null;
  bed.create(podOf(bed.uids, 'p', specOf()));
  bed.to(11);
  assert.deepEqual([bed.count('create pods/binding'), bed.count('patch pods/status')], [4, 4]);
});

// Each victim gets a condition patch and a DELETE. Three 1.3-core victims free 3.9 cores.
test('from 1.33, the last victim is deleted only after the others succeed', () => {
  const calls = (version: string, isRefused: boolean) => {
    const bed = new Bed({
      version,
      preload: (uids) => [
        nodeOf(uids, 'n0'),
        ...[3, 2, 1].map((i) => podOf(uids, `l${i}`, asking(1300, i), { nodeName: 'n0' })),
      ],
    });
    bed.endpoint.intercept = ({ call }) =>
      isRefused && call.path === 'default/l3' ? status(403, 'Forbidden') : null;
    bed.create(podOf(bed.uids, 'high', asking(3900, 10)));
    bed.to(1);
    const ofVictims = bed.endpoint.calls.filter((call) => /^default\/l\d$/.test(call.path ?? ''));
    return ofVictims.map((call) => `${call.verb} ${call.path?.slice(-1)}`).join(', ');
  };
  assert.equal(calls('1.32', false), 'patch 3, patch 2, patch 1, delete 3, delete 2, delete 1');
  assert.equal(calls('1.33', false), 'patch 3, patch 2, delete 3, delete 2, patch 1, delete 1');
  assert.equal(calls('1.33', true), 'patch 3, patch 2, delete 2');
});

// 'a' and 'b' are nominated with 1.5 cores each. 'high' needs all 4.
test('clears nominations serially, before deleting victims from 1.33 and after in 1.32', () => {
  const calls = (version: string) => {
    const promised = (uids: Uids, name: string) =>
      withPodStatus(podOf(uids, name, { ...asking(1500, 5), schedulingGates: ['held'] }), {
        nominatedNodeName: 'n0',
      });
    const bed = new Bed({
      version,
      preload: (uids) => [
        nodeOf(uids, 'n0'),
        podOf(uids, 'low', asking(3000), { nodeName: 'n0' }),
        ...['a', 'b'].map((name) => promised(uids, name)),
      ],
    });
    // Fail the first patch of 'a'. Any concurrent call would appear between the two attempts.
    const refusals = [status(503, '')];
    bed.endpoint.intercept = ({ call }) =>
      call.path === 'default/a' ? (refusals.pop() ?? null) : null;
    bed.create(podOf(bed.uids, 'high', asking(4000, 10)));
    bed.to(1);
    const ofOthers = bed.endpoint.calls.filter(({ path }) =>
      /^default\/(a|b|low)$/.test(path ?? ''),
    );
    return ofOthers.map(({ verb, path }) => `${verb} ${path?.slice('default/'.length)}`).join(', ');
  };
  assert.equal(calls('1.32'), 'patch low, delete low, patch a, patch a, patch b');
  assert.equal(calls('1.33'), 'patch a, patch a, patch b, patch low, delete low');
});

// 3 of 4 cores are in use, so the 2-core pod fits only when the node grows to 5.
test('up to 1.31, a node update requeues only pods that fit in its free resources', () => {
  const bed = new Bed({
    version: '1.31',
    preload: (uids) => [nodeOf(uids, 'n0'), podOf(uids, 'full', asking(3000), { nodeName: 'n0' })],
  });
  const { uid } = bed.create(podOf(bed.uids, 'p', asking(2000))).meta;
  const grow = (cpuMilli: number) =>
    bed.patch<Node>('nodes', 'n0', (n) => ({
      ...n,
      resourceVersion: 0,
      status: { ...n.status, allocatable: { ...n.status.allocatable, cpuMilli } },
    }));
  bed.to(2);
  grow(4999);
  bed.to(4);
  assert.equal(bed.schedulers[0].queue?.get(uid)?.attempts, 1);
  grow(5000);
  bed.to(5);
  assert.equal(bed.nodeOf('p'), 'n0');
});

test.run();
