/** When a scheduler tries again, and when it does not: after events, and after calls that fail. */
import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { NO_RESOURCES, type Node, withMeta } from '../../../models/objects/index.ts';
import { Bed } from './bed.ts';
import { GI, nodeOf, podOf, specOf } from './objects.ts';

const test = suite('scheduler: retries');

const asking = (cpuMilli: number, priority = 0) =>
  specOf({ priority, requests: { ...NO_RESOURCES, cpuMilli, memoryBytes: GI } });

// n0 is full; n1 has a taint, n2 is cordoned, n3 lacks a label: four plugins reject the pod.
test('a change of a node wakes a pod only where it takes away what kept the pod from it', () => {
  const taint = { key: 'a', value: '', effect: 'NoSchedule', addedNs: 0 } as const;
  const labels = { pool: 'x' };
  const bed = new Bed({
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

test.run();
