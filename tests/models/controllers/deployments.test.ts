/** Deployment, ReplicaSet, EndpointSlice and garbage collector, end to end. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  type Deployment,
  type EndpointSlice,
  type Pod,
  type ReplicaSet,
  type Uids,
  withMeta,
  withPodStatus,
} from '../../../spec/objects/index.ts';
import { status } from '../../support/fake-store.ts';
import { Bed } from './bed.ts';
import { deployment, replicaSet, service, template, withOwner } from './objects.ts';

const test = suite('controllers/deployments');

const sizes = (bed: Bed) => bed.all<ReplicaSet>('replicasets').map((set) => set.spec.replicas);

test('a Deployment leads to a ReplicaSet, pods and endpoints', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(service(bed.uids, 'web', { app: 'web' }));
  bed.apply(deployment(bed.uids, 'web', 5));
  bed.to(20);
  assert.deepEqual(sizes(bed), [5]);
  assert.equal(bed.readyPods.length, 5);
  const status = bed.get<Deployment>('deployments', 'default/web')?.status;
  assert.equal(status?.availableReplicas, 5);
  assert.equal(status?.observedGeneration, 1);
  const slices = bed.all<EndpointSlice>('endpointslices');
  assert.equal(slices.length, 1);
  assert.equal(slices[0].endpoints.filter((e) => e.ready).length, 5);
  assert.equal(bed.count('create pods'), 5);
});

test('the EndpointSlice trigger time is when the earliest new pod became ready', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(service(bed.uids, 'web', { app: 'web' }));
  bed.apply(deployment(bed.uids, 'web', 3));
  bed.to(10);
  const triggers = bed.endpoint.calls
    .filter((c) => c.resource === 'endpointslices' && (c.verb === 'create' || c.verb === 'update'))
    .map((c) => (c.object as EndpointSlice).triggerNs);
  // The first trigger is the Service's creation at 0. Later triggers are pod ready times.
  const ready = bed.readyPods.map((p) => p.status.readySinceNs).sort((x, y) => x - y);
  assert.equal(triggers[0], 0);
  assert.equal(triggers[1], ready[0]);
  assert.ok(triggers.slice(1).every((t) => t !== undefined && ready.includes(t)));
});

test('a rollout respects maxSurge and maxUnavailable and keeps the old ReplicaSet', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 8));
  bed.to(20);
  let most = 0;
  let fewest = 8;
  bed.patch<Deployment>('deployments', 'default/web', (d) => ({
    ...d,
    resourceVersion: 0,
    meta: { ...d.meta, generation: 2 },
    spec: { ...d.spec, template: template({ app: 'web' }, 'h2') },
  }));
  for (let at = 20.1; at < 60; at += 0.1) {
    bed.to(at);
    const active = bed.pods.filter((p) => Number.isNaN(p.meta.deletedNs));
    most = Math.max(most, active.length);
    fewest = Math.min(fewest, bed.readyPods.length);
  }
  assert.deepEqual(sizes(bed), [0, 8]);
  assert.equal(bed.readyPods.length, 8);
  assert.ok(bed.readyPods.every((p) => p.meta.labels['pod-template-hash'] === 'h2'));
  // maxSurge and maxUnavailable are each 25 % of 8.
  assert.equal(most, 10);
  assert.equal(fewest, 6);
});

test('Recreate deletes all old pods before it creates new ones', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 4, { strategy: 'Recreate' }));
  bed.to(20);
  bed.patch<Deployment>('deployments', 'default/web', (d) => ({
    ...d,
    resourceVersion: 0,
    spec: { ...d.spec, template: template({ app: 'web' }, 'h2') },
  }));
  for (let at = 20; at < 40; at += 0.1) {
    bed.to(at);
    const hashes = new Set(bed.pods.map((p: Pod) => p.meta.labels['pod-template-hash']));
    assert.ok(hashes.size <= 1, 'old and new together');
  }
  assert.deepEqual(sizes(bed), [0, 4]);
  assert.equal(bed.readyPods.length, 4);
});

// The last progress is the old ReplicaSet's scale-down at 620 s. The next sync is 601 s later.
// By then the check that the first rollout queued has passed, which would cause an earlier sync.
test('a Recreate rollout with a Failed pod resumes at the progress deadline', () => {
  const bed = new Bed({ version: '1.34' });
  bed.to(1).apply(deployment(bed.uids, 'web', 2, { strategy: 'Recreate' }));
  const [failed] = bed.to(10).pods;
  bed.patch<Pod>('pods', failed.meta.path, (p) => withPodStatus(p, { phase: 'Failed' }));
  bed.to(620).patch<Deployment>('deployments', 'default/web', (d) => ({
    ...d,
    resourceVersion: 0,
    spec: { ...d.spec, template: template({ app: 'web' }, 'h2') },
  }));
  assert.deepEqual(sizes(bed.to(1220)), [0]);
  assert.deepEqual(sizes(bed.to(1223)), [0, 2]);
});

test('a deployment is scaled up and down without a new ReplicaSet', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 3));
  bed.to(20);
  const resize = (replicas: number) =>
    bed.patch<Deployment>('deployments', 'default/web', (d) => ({
      ...d,
      resourceVersion: 0,
      spec: { ...d.spec, replicas },
    }));
  resize(9);
  bed.to(40);
  assert.equal(bed.readyPods.length, 9);
  resize(2);
  bed.to(60);
  assert.equal(bed.pods.length, 2);
  assert.deepEqual(sizes(bed), [2]);
});

// At 20 QPS with a burst of 30, 600 creates take (600 - 30) / 20 = 28.5 s.
test('the client rate limit bounds the pod creation rate', () => {
  const bed = new Bed({ nodes: 10 });
  bed.to(1);
  bed.apply(replicaSet(bed.uids, 'web', 600));
  bed.to(11);
  const made = bed.pods.length;
  // 10 s allow at most 30 + 200 calls, and not all of them create pods.
  assert.ok(made > 150 && made <= 230, `${made} in ten seconds`);
  bed.to(60);
  assert.equal(bed.pods.length, 600);
});

test('a rejected create ends the slow start and requeues the ReplicaSet', () => {
  const bed = new Bed();
  bed.to(1);
  let refusals = 0;
  bed.endpoint.intercept = ({ call }) => {
    if (call.verb !== 'create' || call.resource !== 'pods' || bed.sim.nowNs > 3e9) return null;
    refusals++;
    return {
      ...bed.endpoint.now({ verb: 'get', resource: 'pods', path: 'none' }),
      code: 403,
      reason: 'Forbidden',
    };
  };
  bed.apply(replicaSet(bed.uids, 'web', 50));
  bed.to(2.9);
  assert.equal(bed.pods.length, 0);
  // Backoff from 5 ms to 1.28 s gives about ten syncs. Each tries one pod, not fifty.
  assert.ok(refusals >= 5 && refusals <= 12, `${refusals} refusals`);
  bed.to(30);
  assert.equal(bed.readyPods.length, 50);
});

test('a stale cache stalls the controller, and does not make it create twice', () => {
  const bed = new Bed({ kubelets: false });
  bed.to(1);
  bed.apply(replicaSet(bed.uids, 'web', 5));
  // Stop delivering pod events, as a dead connection would.
  const { watches } = bed.endpoint;
  for (const watch of [...watches])
    if (watch.call.resource === 'pods') bed.endpoint.store.unwatch(watch);
  bed.to(200);
  assert.equal(bed.pods.length, 5);
  assert.equal(bed.count('create pods'), 5);
});

test('a cascading delete sends a GET and a DELETE for each pod', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(service(bed.uids, 'web', { app: 'web' }));
  bed.apply(deployment(bed.uids, 'web', 5));
  bed.to(20);
  bed.endpoint.calls.length = 0;
  bed.delete('deployments', 'default/web');
  bed.to(60);
  assert.equal(bed.all('replicasets').length, 0);
  assert.equal(bed.pods.length, 0);
  assert.equal(bed.count('delete replicasets'), 1);
  assert.equal(bed.count('delete pods'), 5);
  const gets = bed.endpoint.calls.filter((c) => c.verb === 'get' && c.resource === 'pods');
  assert.equal(gets.length, 5);
  assert.deepEqual(
    bed.all<EndpointSlice>('endpointslices').map((s) => s.endpoints.length),
    [0],
  );
});

test('foreground deletion waits for the pods; orphaning leaves them', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(replicaSet(bed.uids, 'front', 3));
  bed.apply(replicaSet(bed.uids, 'orphan', 3));
  bed.to(10);
  bed.delete('replicasets', 'default/front', { propagation: 'Foreground' });
  bed.delete('replicasets', 'default/orphan', { propagation: 'Orphan' });
  bed.to(10.5);
  assert.notEqual(bed.get('replicasets', 'default/front'), undefined);
  bed.to(30);
  assert.equal(bed.all('replicasets').length, 0);
  assert.equal(bed.pods.length, 3);
  assert.ok(bed.pods.every((p) => p.meta.labels.app === 'orphan' && p.meta.owners.length === 0));
});

test('a standby takes over when the leader stops', () => {
  const bed = new Bed({ replicas: 2 });
  bed.to(5);
  bed.managers[0].process.stop();
  bed.apply(deployment(bed.uids, 'web', 4));
  bed.to(14);
  assert.equal(bed.pods.length, 0);
  const lists = () =>
    bed.endpoint.calls.filter((c) => c.resource === 'replicasets' && c.sendInitialEvents === true);
  assert.equal(lists().length, 0);
  bed.to(40);
  assert.equal(bed.managers[1].isLeader, true);
  // A standby runs no informers, so it lists when it becomes leader.
  assert.equal(lists().length, 1);
  assert.equal(bed.readyPods.length, 4);
});

test('a crash during a scale-up still results in the right number of pods', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 40));
  bed.to(2.2);
  bed.managers[0].process.crash();
  bed.to(60);
  assert.equal(bed.readyPods.length, 40);
  assert.equal(bed.pods.length, 40);
});

test('objects in an ownership cycle are kept until one of them is deleted', () => {
  const bed = new Bed();
  bed.to(1);
  const top = replicaSet(bed.uids, 'top', 0);
  bed.apply(top);
  const a = withOwner(replicaSet(bed.uids, 'a', 0), top);
  const b = withOwner(replicaSet(bed.uids, 'b', 0), a);
  const reference = { ...b.meta.owners[0], path: b.meta.path, uid: b.meta.uid };
  bed.apply({ ...a, meta: { ...a.meta, owners: [...a.meta.owners, reference] } });
  bed.apply(b);
  bed.to(60);
  assert.equal(bed.all('replicasets').length, 3);
  bed.delete('replicasets', 'default/top');
  bed.to(120);
  // a and b still own each other.
  assert.deepEqual(
    bed.all('replicasets').map((s) => s.meta.name),
    ['a', 'b'],
  );
  bed.delete('replicasets', 'default/a');
  bed.to(180);
  assert.equal(bed.all('replicasets').length, 0);
});

const retemplate = (bed: Bed, hash: string, spec: Partial<Deployment['spec']> = {}) =>
  bed.patch<Deployment>('deployments', 'default/web', (d) => ({
    ...d,
    resourceVersion: 0,
    spec: { ...d.spec, template: template({ app: 'web' }, hash), ...spec },
  }));

test('a Deployment respects revisionHistoryLimit, and does not roll out while paused', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 2, { revisionHistoryLimit: 2 }));
  bed.to(10);
  for (let i = 0; i < 4; i++) {
    retemplate(bed, `v${i}`);
    bed.to(40 + 30 * i);
  }
  const hashes = () => bed.all<ReplicaSet>('replicasets').map((s) => s.spec.template.hash);
  assert.deepEqual(hashes(), ['v1', 'v2', 'v3']);
  retemplate(bed, 'v4', { paused: true });
  bed.to(200);
  // The new template has no ReplicaSet yet, so all three count as old and one is pruned.
  assert.deepEqual(hashes(), ['v2', 'v3']);
  retemplate(bed, 'v4', { paused: false });
  bed.to(230);
  assert.deepEqual(hashes(), ['v2', 'v3', 'v4']);
});

test('a rollback reuses the old ReplicaSet with a new revision', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 2));
  bed.to(10);
  retemplate(bed, 'v2');
  bed.to(40);
  retemplate(bed, 'h1');
  bed.to(70);
  const sets = bed.all<ReplicaSet>('replicasets');
  assert.deepEqual(
    sets.map((s) => [s.spec.template.hash, s.spec.replicas, s.rollout?.revision]),
    [
      ['h1', 2, 3],
      ['v2', 0, 2],
    ],
  );
});

test('a ReplicationController maintains its replicas like a ReplicaSet', () => {
  const bed = new Bed();
  bed.to(1);
  const set = replicaSet(bed.uids, 'old', 3);
  bed.apply({ ...set, resource: 'replicationcontrollers' } as ReplicaSet);
  bed.to(10);
  assert.equal(bed.readyPods.length, 3);
  bed.delete('pods', bed.readyPods[0].meta.path);
  bed.to(20);
  assert.equal(bed.readyPods.length, 3);
  assert.equal(bed.count('create pods'), 4);
});

// 20 pods become ready within a second or so: one write for their addresses, not twenty.
test('the endpoint update batch period merges EndpointSlice writes', () => {
  const writes = (endpointUpdatesBatchPeriodNs: number) => {
    const bed = new Bed({ scenario: { endpointUpdatesBatchPeriodNs } });
    bed.to(1);
    bed.apply(service(bed.uids, 'web', { app: 'web' }));
    bed.apply(deployment(bed.uids, 'web', 20));
    bed.to(30);
    const [slice] = bed.all<EndpointSlice>('endpointslices');
    assert.equal(slice.endpoints.filter((e) => e.ready).length, 20);
    return bed.count('update endpointslices');
  };
  const merged = writes(5e9);
  assert.ok(merged <= 2, `${merged}`);
  assert.ok(writes(0) > 2 * merged);
});

test('a ReplicaSet in a terminating namespace does not retry rejected creates', () => {
  const bed = new Bed();
  bed.endpoint.intercept = ({ call }) =>
    call.verb === 'create' && call.resource === 'pods' ? status(403, 'NamespaceTerminating') : null;
  bed.to(1).apply(deployment(bed.uids, 'web', 20));
  assert.equal(bed.to(60).count('create pods'), 20);
});

// The collector sees the dependent first, so the owner enters both the delete and orphan queues.
test('a new garbage collector completes a pending orphan deletion', () => {
  const preload = (uids: Uids) => {
    const owner = { ...deployment(uids, 'web', 0), bytes: 1e6 };
    const going = withMeta(owner, { deletedNs: 0, finalizers: ['orphan'] });
    return [going, withOwner(replicaSet(uids, 'web-1', 0), owner)];
  };
  const bed = new Bed({ preload, preloaded: false }).to(30);
  assert.equal(bed.get('deployments', 'default/web'), undefined);
  assert.deepEqual(bed.get('replicasets', 'default/web-1')?.meta.owners, []);
});

// Matches the writes of a real kube-controller-manager 1.34.3.
test('updates the EndpointSlice when a pod is deleted, turns unready and finishes', () => {
  const preload = (uids: Uids) => [service(uids, 'web', { app: 'web' })];
  const bed = new Bed({ preload });
  bed.to(1).apply(deployment(bed.uids, 'web', 1));
  const [{ meta, nodeName }] = bed.to(10).pods;
  for (const name of [nodeName, 'n1', 'n2']) bed.dead.add(name);
  const steps = [
    () => bed.delete('pods', meta.path),
    () => bed.patch<Pod>('pods', meta.path, (p) => withPodStatus(p, { ready: false })),
    () => bed.patch<Pod>('pods', meta.path, (p) => withPodStatus(p, { phase: 'Succeeded' })),
    () => bed.delete('pods', meta.path, { graceNs: 0 }),
  ];
  const writes = steps.map((step, i) => {
    const before = bed.count('update endpointslices');
    step();
    return bed.to(13 + 3 * i).count('update endpointslices') - before;
  });
  assert.deepEqual(writes, [1, 1, 1, 0]);
});

// Three pods on dead nodes are deleted, then force-deleted one second apart.
test('from 1.35, removing a terminating pod updates ReplicaSet and Deployment status', () => {
  const writes = (version: string) => {
    const bed = new Bed({ version });
    bed.to(1).apply(deployment(bed.uids, 'web', 3));
    const { pods } = bed.to(10);
    for (const name of ['n0', 'n1', 'n2']) bed.dead.add(name);
    for (const { meta } of pods) bed.delete('pods', meta.path);
    const from = bed.to(15).writes().length;
    for (const [i, { meta }] of pods.entries()) {
      bed.delete('pods', meta.path, { graceNs: 0 });
      bed.to(16 + i);
    }
    return bed.writes().slice(from);
  };
  const both = ['update replicasets/status', 'update deployments/status'];
  assert.deepEqual(writes('1.34'), []);
  assert.deepEqual(writes('1.35'), [...both, ...both, ...both]);
});

const slicesFailed = (bed: Bed) =>
  bed.endpoint.calls.filter(({ object }) => {
    const event = object as { reason?: string } | undefined;
    return event?.reason === 'FailedToUpdateEndpointSlices';
  }).length;

test('a sync drops the endpoint of a pod on a deleted node and reports a failure', () => {
  const preload = (uids: Uids) => [service(uids, 'web', { app: 'web' })];
  const bed = new Bed({ preload });
  bed.to(1).apply(deployment(bed.uids, 'web', 3));
  const [lost, other] = bed.to(5).pods;
  const endpoints = () => bed.all<EndpointSlice>('endpointslices')[0].endpoints.length;
  bed.delete('nodes', lost.nodeName);
  bed.to(7);
  assert.equal(endpoints(), 3);
  bed.patch<Pod>('pods', other.meta.path, (p) => withPodStatus(p, { ready: false }));
  bed.to(9);
  assert.deepEqual([endpoints(), slicesFailed(bed)], [2, 1]);
});

test.run();
