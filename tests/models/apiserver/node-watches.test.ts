/** Tests the per-node pod watches that kubelets open. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { KubeObject } from '../../../spec/objects/index.ts';
import {
  ANY,
  Answer,
  configMap,
  NO_CONDITIONS,
  openStorage,
  TestSink,
  uids,
  watchOptions,
} from './storage-bed.ts';

const test = suite('apiserver/watches of nodes');
const FOREVER = { ...ANY, ttlNs: 0 };

test('pod events go only to the watch of the node that the pod is bound to', () => {
  const ids = uids();
  const bed = openStorage();
  const pods = bed.storages[0].of('pods');
  bed.to(1000);
  const sinks = ['n1', 'n2'].map((value) => {
    const sink = new TestSink();
    const fieldSelector = { field: 'spec.nodeName', value } as const;
    pods.watch(watchOptions(sink, { resourceVersion: 1, fieldSelector }), new Answer().accepted);
    return sink;
  });
  bed.to(1100);
  const pod = { ...configMap(ids, 'a/pod'), resource: 'pods' as const, nodeName: '' };
  pods.create(pod, FOREVER, new Answer().done);
  bed.to(1200);
  const bind = (current: KubeObject): KubeObject => {
    return { ...current, resourceVersion: 0, nodeName: 'n2' } as KubeObject;
  };
  pods.update('a/pod', NO_CONDITIONS, bind, ANY, new Answer().done);
  bed.to(1300);
  pods.delete('a/pod', NO_CONDITIONS, null, ANY, new Answer().done);
  bed.to(1400);
  assert.deepEqual(
    sinks.map((s) => s.events.map((e) => e.type)),
    [[], ['ADDED', 'DELETED']],
  );
});

test('a per-node watch from an old resourceVersion gets exactly the missed events', () => {
  const bed = openStorage();
  const pods = bed.storages[0].of('pods');
  bed.to(1000);
  const created = new Answer();
  const pod = { ...configMap(uids(), 'a/pod'), resource: 'pods' as const, nodeName: 'n1' };
  pods.create(pod, FOREVER, created.done);
  bed.to(1100);
  pods.delete('a/pod', NO_CONDITIONS, null, ANY, new Answer().done);
  bed.to(1200);
  const revision = created.result?.resourceVersion ?? 0;
  const told = (value: string, resourceVersion: number) => {
    const sink = new TestSink();
    const fieldSelector = { field: 'spec.nodeName', value } as const;
    pods.watch(watchOptions(sink, { resourceVersion, fieldSelector }), new Answer().accepted);
    return sink;
  };
  const sinks = [told('n1', 1), told('n1', revision), told('n1', revision + 1), told('n2', 1)];
  bed.to(1300);
  assert.deepEqual(
    sinks.map((s) => s.events.map((e) => e.type)),
    [['ADDED', 'DELETED'], ['DELETED'], [], []],
  );
});

test.run();
