/** Tests when the attach/detach controller attaches and detaches, and what it reports. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  attachmentName,
  type Node,
  type PersistentVolume,
  type Pod,
  type VolumeAttachment,
  withMeta,
} from '../../../spec/objects/index.ts';
import { Bed } from './bed.ts';
import { pod } from './objects.ts';
import { claim, storage } from './storage.ts';

const test = suite('controllers/attachments');

/** A pod with the claim from 2 s on, and the driver's attacher: done at `attachedS`. */
function attaching(attachedS = 2.5): Bed {
  const bed = asking().to(attachedS);
  attach(bed);
  return bed;
}

function asking(): Bed {
  const bed = new Bed({ hooks: { provisioner: { latencyNs: () => 0 } } });
  bed.to(0.9);
  bed.apply(storage(bed, 'Immediate', 'csi.example.com'));
  bed.to(1);
  bed.apply(claim(bed, 'data'));
  bed.to(2);
  const volumes = [
    { kind: 'persistentVolumeClaim', claimName: 'data', readOnly: false },
  ] as const satisfies Pod['spec']['volumes'];
  bed.apply(pod({ name: 'db', uid: bed.uids.next(), nodeName: 'n1', spec: { volumes } }));
  return bed;
}

/** Its kubelet says that it has the volume in use, and is heard of no more. */
function diesUsing(bed: Bed, name: string): void {
  bed.patch<Node>('nodes', name, (n) => ({
    ...n,
    resourceVersion: 0,
    status: { ...n.status, claimsInUse: ['default/data'] },
  }));
  bed.dead.add(name);
}

/** As the driver's attacher does. */
function write(bed: Bed, change: (attachment: VolumeAttachment) => VolumeAttachment): void {
  for (const { meta } of bed.all<VolumeAttachment>('volumeattachments')) {
    bed.patch<VolumeAttachment>('volumeattachments', meta.path, (a) =>
      change({ ...a, resourceVersion: 0 }),
    );
  }
}

function attach(bed: Bed): void {
  write(bed, (a) => ({ ...a, attached: true, failed: undefined }));
}

test('A volume is attached to the node of its pod, and detached when the pod is gone.', () => {
  const bed = attaching();
  bed.to(4);
  const [volume] = bed.all<PersistentVolume>('persistentvolumes');
  const name = attachmentName({ volume: volume.meta.name, nodeName: 'n1' });
  assert.notEqual(bed.get('volumeattachments', name), undefined);
  assert.deepEqual(bed.get<Node>('nodes', 'n1')?.status.volumesAttached, [volume.meta.name]);
  bed.delete('pods', 'default/db', { graceNs: 0 });
  bed.to(6);
  assert.equal(bed.all('volumeattachments').length, 0);
  assert.deepEqual(bed.get<Node>('nodes', 'n1')?.status.volumesAttached, []);
});

test('From a dead node a volume is taken by force after six minutes, and only then goes elsewhere.', () => {
  const bed = attaching();
  diesUsing(bed.to(5), 'n1');
  bed.to(100);
  const { spec } = bed.get<Pod>('pods', 'default/db')!;
  bed.delete('pods', 'default/db', { graceNs: 0 });
  const replaced = pod({ name: 'db', uid: bed.uids.next(), nodeName: 'n2' });
  const again: Pod = { ...replaced, spec };
  bed.apply(again);
  const on = (nodeName: string) =>
    bed.all<VolumeAttachment>('volumeattachments').some((a) => a.spec.nodeName === nodeName);
  bed.to(455);
  assert.deepEqual([on('n1'), on('n2')], [true, false]);
  bed.to(600);
  assert.deepEqual([on('n1'), on('n2')], [false, true]);
});

test('What a dead node had is taken after six minutes as well where the node was deleted.', () => {
  const bed = attaching();
  diesUsing(bed.to(5), 'n1');
  bed.to(100);
  bed.delete('pods', 'default/db', { graceNs: 0 });
  bed.to(110);
  bed.delete('nodes', 'n1');
  bed.to(450);
  assert.equal(bed.all('volumeattachments').length, 1);
  bed.to(480);
  assert.equal(bed.all('volumeattachments').length, 0);
});

const listedOn = (bed: Bed) => bed.get<Node>('nodes', 'n1')?.status.volumesAttached.length;

/** How often an event of that reason was sent, anew or as a repeat. */
function told(bed: Bed, reason: string): number {
  return bed.endpoint.calls.filter((call) => JSON.stringify(call).includes(reason)).length;
}

// Asked for by 2.1 s; the first look is 0.5 to 0.55 s later, and the loop takes up to 0.1 s.
test('An attachment is first looked at after half a second, and its pod is told of it.', () => {
  const bed = attaching(2.2);
  assert.equal(listedOn(bed.to(2.5)), 0);
  assert.equal(listedOn(bed.to(2.8)), 1);
  assert.equal(told(bed.to(10), 'SuccessfulAttachVolume'), 1);
});

// Given up at 122.1 s and, 0.5 s later, at 242.6 s.
test('An attachment that takes two minutes has failed, and is waited for anew.', () => {
  const bed = attaching(250);
  assert.equal(listedOn(bed.to(252)), 1);
  assert.equal(bed.count('create volumeattachments'), 1);
  assert.equal(told(bed, 'FailedAttachVolume'), 1);
  assert.equal(bed.count('patch events'), 1);
});

// Seven tries of 0.5 to 0.65 s from 2.1 s on, and after them 0.5, 1, 2, ... 32 s: the eighth ends
// at 70 s.
test('An error of the driver ends the wait, and what is attached later is seen after a back-off.', () => {
  const bed = asking().to(2.3);
  write(bed, (a) => ({ ...a, failed: 'attach' }));
  attach(bed.to(40));
  assert.equal(listedOn(bed.to(69.5)), 0);
  assert.equal(listedOn(bed.to(71)), 1);
  assert.deepEqual([told(bed, 'FailedAttachVolume'), bed.count('patch events')], [1, 6]);
  assert.equal(told(bed, 'SuccessfulAttachVolume'), 1);
});

test('A volume that nobody needs any more does not wait for the back-off of its attach.', () => {
  const bed = asking().to(2.3);
  write(bed, (a) => ({ ...a, failed: 'attach' }));
  bed.to(40).delete('pods', 'default/db', { graceNs: 0 });
  assert.equal(bed.to(41).all('volumeattachments').length, 0);
});

// The same seven tries from 10.2 s on; the last back-off ends at 78 s.
test('A detach that fails is asked for again, and the next node waits for its back-off.', () => {
  const bed = attaching().to(5);
  write(bed, (a) => withMeta(a, { finalizers: ['external-attacher'] }));
  const { spec } = bed.get<Pod>('pods', 'default/db')!;
  bed.to(10).delete('pods', 'default/db', { graceNs: 0 });
  const again: Pod = { ...pod({ name: 'db', uid: bed.uids.next(), nodeName: 'n2' }), spec };
  bed.apply(again);
  write(bed.to(10.4), (a) => ({ ...a, failed: 'detach' }));
  write(bed.to(50), (a) => withMeta(a, { finalizers: [] }));
  assert.equal(bed.count('delete volumeattachments'), 7);
  assert.equal(bed.to(77).all('volumeattachments').length, 0);
  assert.equal(bed.to(79).all('volumeattachments').length, 1);
});

test('A pod whose volume is attached elsewhere is told so once.', () => {
  const bed = attaching().to(5);
  const { spec } = bed.get<Pod>('pods', 'default/db')!;
  const second: Pod = { ...pod({ name: 'second', uid: bed.uids.next(), nodeName: 'n2' }), spec };
  bed.apply(second);
  for (const atS of [10, 20]) {
    bed.to(atS).patch<Pod>('pods', 'default/second', (p) => ({ ...p, resourceVersion: 0 }));
  }
  assert.equal(told(bed.to(30), 'FailedAttachVolume'), 1);
  assert.equal(bed.count('patch events'), 0);
});

test.run();
