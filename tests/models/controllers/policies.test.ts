/** Namespaces, budgets, quotas, autoscaling, pod garbage, node addresses, volumes, end to end. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { rangeName, rangeNumber } from '../../../models/controllers/nodes/node-ipam.ts';
import { calculateReplicas } from '../../../models/controllers/workloads/hpa.ts';
import {
  type Deployment,
  type EndpointSlice,
  type HorizontalPodAutoscaler,
  type KubeObject,
  metaOf,
  type Namespace,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type ResourceQuota,
  withPodStatus,
} from '../../../spec/objects/index.ts';
import { status } from '../../support/fake-store.ts';
import { Bed } from './bed.ts';
import { deployment, node, pod, replicaSet, S, service, template } from './objects.ts';
import { budget } from './owners.ts';
import { base, claim, storage } from './storage.ts';

const test = suite('controllers/policies');

function namespace(bed: Bed, name: string): Namespace {
  return {
    resource: 'namespaces',
    meta: metaOf(bed.uids, bed.sim.nowNs, { name, finalizers: ['kubernetes'] }),
    bytes: 600,
    resourceVersion: 0,
    phase: 'Active',
  };
}

const inNamespace = <T extends KubeObject>(object: T, name: string): T => ({
  ...object,
  meta: { ...object.meta, namespace: name, path: `${name}/${object.meta.name}` },
});

test('a new namespace gets its ServiceAccount and the root certificate; a deleted one is emptied', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(namespace(bed, 'team'));
  bed.to(2);
  assert.notEqual(bed.get('serviceaccounts', 'team/default'), undefined);
  assert.notEqual(bed.get('configmaps', 'team/kube-root-ca.crt'), undefined);
  bed.apply(inNamespace(deployment(bed.uids, 'web', 4), 'team'));
  bed.apply(inNamespace(service(bed.uids, 'web', { app: 'web' }), 'team'));
  bed.to(20);
  assert.equal(bed.readyPods.length, 4);
  bed.delete('namespaces', 'team');
  bed.to(23);
  assert.notEqual(bed.get('namespaces', 'team'), undefined);
  bed.to(90);
  assert.equal(bed.get('namespaces', 'team'), undefined);
  const left = ['pods', 'replicasets', 'deployments', 'services', 'endpointslices'] as const;
  for (const resource of left) assert.equal(bed.all(resource).length, 0, resource);
  assert.equal(bed.all('serviceaccounts').length, 0);
});

test('a namespace with a stuck finalizer on a pod stays Terminating', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(namespace(bed, 'team'));
  const stuck = inNamespace(pod({ name: 'stuck', uid: bed.uids.next() }), 'team');
  bed.apply({ ...stuck, meta: { ...stuck.meta, finalizers: ['example.com/never'] } });
  bed.to(5);
  bed.delete('namespaces', 'team');
  bed.to(300);
  assert.equal(bed.get<Namespace>('namespaces', 'team')?.phase, 'Terminating');
});

test('a metrics-server outage blocks namespace removal and HPA scaling', () => {
  const bed = new Bed();
  let isDown = true;
  bed.endpoint.intercept = ({ call }) =>
    isDown && call.subresource === 'metrics.k8s.io' ? status(503, 'ServiceUnavailable') : null;
  bed.to(1);
  bed.apply(namespace(bed, 'team'));
  bed.apply(inNamespace(deployment(bed.uids, 'web', 4), 'team'));
  const spec = template({ app: 'web' }, 'h1', usesCpu(90));
  bed.apply(deployment(bed.uids, 'web', 4, { template: spec }));
  bed.apply(scaler(bed));
  bed.delete('namespaces', 'team');
  bed.to(60);
  assert.equal(bed.get<Namespace>('namespaces', 'team')?.phase, 'Terminating');
  assert.deepEqual(new Set(bed.pods.map(({ meta }) => meta.namespace)), new Set(['default']));
  assert.equal(bed.pods.length, 4);
  isDown = false;
  bed.to(130);
  assert.equal(bed.get('namespaces', 'team'), undefined);
  assert.ok(bed.pods.length > 4);
});

// 30 % of 10 replicas allows 3 disruptions.
test('a PDB rejects evictions beyond maxUnavailable', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(deployment(bed.uids, 'web', 10));
  bed.apply(budget(bed, { maxUnavailable: { kind: 'fraction', value: 0.3 } }));
  bed.to(20);
  const allowed = () =>
    bed.get<PodDisruptionBudget>('poddisruptionbudgets', 'default/budget')?.status
      .disruptionsAllowed;
  assert.equal(allowed(), 3);
  const evict = (p: Pod) =>
    bed.endpoint.now({
      verb: 'create',
      resource: 'pods',
      subresource: 'eviction',
      path: p.meta.path,
    }).code;
  const codes = bed.readyPods.slice(0, 4).map(evict);
  assert.deepEqual(codes, [200, 200, 200, 429]);
  bed.to(20.5);
  assert.equal(allowed(), 0);
  bed.to(40);
  assert.equal(allowed(), 3);
});

test('recalculates quota usage when pods are deleted', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(replicaSet(bed.uids, 'web', 4));
  bed.to(10);
  const quota: ResourceQuota = {
    ...base(bed, 'quota'),
    resource: 'resourcequotas',
    hardPods: 100,
    hardRequests: null,
    used: { pods: 0, requests: { cpuMilli: 0, memoryBytes: 0, ephemeralBytes: 0, extended: {} } },
  };
  bed.apply(quota);
  const used = () => bed.get<ResourceQuota>('resourcequotas', 'default/quota')?.used;
  bed.to(12);
  assert.equal(used()?.pods, 4);
  assert.equal(used()?.requests.cpuMilli, 400);
  bed.delete('replicasets', 'default/web');
  bed.to(30);
  assert.equal(used()?.pods, 0);
});

const usesCpu = (milli: number) => {
  const behaviour = {
    readyAfterNs: 0,
    runsForNs: Number.POSITIVE_INFINITY,
    exitCode: 0,
    stopsAfterNs: 0,
    cpuUseMilli: milli,
    memoryUseBytes: 0,
  };
  const container = {
    name: 'main',
    image: { name: 'web', layers: [] },
    imagePullPolicy: 'IfNotPresent' as const,
    requests: { cpuMilli: 100, memoryBytes: 0, ephemeralBytes: 0, extended: {} },
    limits: null,
    readinessProbe: null,
    livenessProbe: null,
    startupProbe: null,
    hostPorts: [],
    behaviour,
  };
  return { containers: [container] };
};

function scaler(bed: Bed): HorizontalPodAutoscaler {
  return {
    ...base(bed, 'scaler'),
    resource: 'horizontalpodautoscalers',
    spec: {
      target: { resource: 'deployments', path: 'default/web' },
      minReplicas: 2,
      maxReplicas: 30,
      targetCpuUtilization: 0.5,
    },
    status: { currentReplicas: 0, desiredReplicas: 0 },
  };
}

// 90 % usage at a 50 % target: 4 x 1.8 rounds up to 8, then to 15, as usage per pod is constant.
// New pods count as idle until they have a full 15 s metrics window.
test('the HPA scales by usage / target once new pods have metrics', () => {
  const bed = new Bed();
  bed.to(1);
  const spec = template({ app: 'web' }, 'h1', usesCpu(90));
  bed.apply(deployment(bed.uids, 'web', 4, { template: spec }));
  bed.to(10);
  bed.apply(scaler(bed));
  bed.to(39);
  assert.equal(bed.readyPods.length, 4);
  bed.to(44);
  assert.equal(bed.readyPods.length, 8);
  bed.to(69);
  assert.equal(bed.readyPods.length, 8);
  bed.to(75);
  assert.equal(bed.readyPods.length, 15);
});

test('the HPA scales down only after five minutes of lower recommendations', () => {
  const bed = new Bed();
  bed.to(1);
  const spec = template({ app: 'web' }, 'h1', usesCpu(10));
  bed.apply(deployment(bed.uids, 'web', 10, { template: spec }));
  bed.to(10);
  bed.apply(scaler(bed));
  bed.to(320);
  assert.equal(bed.pods.length, 10);
  bed.to(360);
  assert.equal(bed.readyPods.length, 2);
});

// Three pods use 10m. The three on the dead node count as 100m, and 55 % is within tolerance of the
// 50 % target. With their metrics, usage would be 10 %, giving 2 pods after 5 min.
test('the HPA has no metrics for pods on a dead node, even restarted pods', () => {
  const bed = new Bed({ nodes: 2, scenario: { disabledControllers: ['taint-eviction'] } });
  bed.to(1);
  const spec = template({ app: 'web' }, 'h1', usesCpu(10));
  bed.apply(deployment(bed.uids, 'web', 6, { template: spec }));
  bed.to(10);
  for (const { meta } of bed.pods) {
    bed.patch<Pod>('pods', meta.path, (p) => withPodStatus(p, { restarts: 1 }));
  }
  bed.dead.add('n1');
  bed.apply(scaler(bed));
  bed.to(420);
  assert.deepEqual([bed.pods.length, bed.readyPods.length], [6, 3]);
});

test('the HPA applies its tolerance and counts starting pods as idle on scale-up', () => {
  const target = { utilization: 0.5, tolerance: 0.1 };
  const ready = (milli: number) =>
    pod({ spec: usesCpu(milli), status: { startNs: 0, readySinceNs: 0 } });
  const usage = (p: Pod) => p.spec.containers[0].behaviour.cpuUseMilli;
  const nowNs = 1000 * S;
  const of = (pods: Pod[]) => calculateReplicas(pods.length, pods, target, usage, nowNs).replicas;
  assert.equal(of([ready(54), ready(54)]), 2);
  assert.equal(of([ready(60), ready(60)]), 3);
  const starting = pod({
    spec: usesCpu(0),
    status: { phase: 'Pending', ready: false, startNs: Number.NaN },
  });
  // The pods use 160m of 300m, which is 1.07 times the target and within the tolerance.
  assert.equal(of([ready(80), ready(80), starting]), 3);
  // A pod without a full metrics window since it became ready counts as idle.
  const fresh = pod({ spec: usesCpu(80), status: { startNs: 980 * S, readySinceNs: 980 * S } });
  assert.equal(of([ready(80), ready(80), fresh]), 3);
  // On a node that is 10 min behind, the same pod looks old, so its sample counts.
  const status = { startNs: 980 * S, readySinceNs: 980 * S, clockErrorNs: -600 * S };
  assert.equal(of([ready(80), ready(80), pod({ spec: usesCpu(80), status })]), 5);
});

test('pods of a node that is gone are collected after the quarantine', () => {
  const bed = new Bed({ nodes: 3 });
  bed.to(1);
  bed.apply(replicaSet(bed.uids, 'web', 6));
  bed.to(10);
  bed.dead.add('n1');
  bed.delete('nodes', 'n1');
  const there = () => bed.pods.filter((p) => p.nodeName === 'n1').length;
  bed.to(45);
  assert.ok(there() >= 2);
  bed.to(110);
  assert.equal(bed.readyPods.filter((p) => p.nodeName !== 'n1').length >= 4, true);
  assert.ok(bed.count('patch pods/status') >= 2);
});

test('deletes the oldest terminated pods above the GC threshold', () => {
  const bed = new Bed({ scenario: { terminatedPodGcThreshold: 3 }, kubelets: false });
  bed.to(1);
  for (let i = 0; i < 5; i++) {
    const done = withPodStatus(pod({ name: `done-${i}`, uid: bed.uids.next() }), {
      phase: 'Succeeded',
      ready: false,
    });
    bed.apply({ ...done, meta: { ...done.meta, createdNs: i } });
  }
  bed.to(30);
  assert.deepEqual(
    bed.pods.map((p) => p.meta.name),
    ['done-2', 'done-3', 'done-4'],
  );
});

test('new nodes get a unique pod CIDR and the TTL annotation', () => {
  const bed = new Bed({ nodes: 2 });
  bed.to(1);
  for (let i = 10; i < 40; i++) {
    const fresh = node(bed.uids, `n${i}`);
    const meta = { ...fresh.meta, createdNs: bed.sim.nowNs };
    bed.apply({ ...fresh, meta, spec: { ...fresh.spec, podCIDR: '' } } as Node);
  }
  bed.to(10);
  const nodes = bed.all<Node>('nodes').filter((n) => n.meta.createdNs > 0);
  const ranges = nodes.map((n) => n.spec.podCIDR);
  assert.equal(new Set(ranges).size, 30);
  assert.ok(nodes.every((n) => n.ttlS === 0));
  // Two patches per node (CIDR and TTL), plus a few caused by stale caches.
  const patches = bed.count('patch nodes');
  assert.ok(patches >= 60 && patches <= 75, `${patches}`);
  assert.equal(rangeNumber(rangeName(777)), 777);
});

const PROVISION_NS = 3 * S;

test('binds a PVC immediately, or after node selection with WaitForFirstConsumer', () => {
  const provisioner = { latencyNs: () => PROVISION_NS };
  const phase = (bed: Bed) =>
    bed.get<PersistentVolumeClaim>('persistentvolumeclaims', 'default/data')?.phase;
  const at = new Bed({ hooks: { provisioner } });
  // Create the StorageClass first. A PVC with an unknown class is retried only after 15 s.
  at.to(0.9);
  at.apply(storage(at, 'Immediate', 'csi.example.com'));
  at.to(1);
  at.apply(claim(at, 'data'));
  at.to(3.9);
  assert.equal(phase(at), 'Pending');
  at.to(5);
  assert.equal(phase(at), 'Bound');
  assert.equal(at.count('update persistentvolumeclaims'), 2);
  assert.equal(at.count('update persistentvolumeclaims/status'), 1);
  const later = new Bed({ hooks: { provisioner } });
  later.to(0.9);
  later.apply(storage(later, 'WaitForFirstConsumer', 'csi.example.com'));
  later.to(1);
  later.apply(claim(later, 'data'));
  later.to(30);
  assert.equal(later.all('persistentvolumes').length, 0);
  later.patch<PersistentVolumeClaim>('persistentvolumeclaims', 'default/data', (c) => ({
    ...c,
    resourceVersion: 0,
    selectedNode: 'n1',
  }));
  later.to(35);
  assert.equal(phase(later), 'Bound');
});

test('a volume without a claim is released and deleted', () => {
  const bed = new Bed({ hooks: { provisioner: { latencyNs: () => 0 } } });
  bed.to(0.9);
  bed.apply(storage(bed, 'Immediate', 'csi.example.com'));
  bed.to(1);
  bed.apply(claim(bed, 'data'));
  bed.to(5);
  assert.equal(bed.all<PersistentVolume>('persistentvolumes')[0].phase, 'Bound');
  bed.delete('persistentvolumeclaims', 'default/data');
  bed.to(10);
  assert.equal(bed.all('persistentvolumes').length, 0);
});

test('writes one Endpoints object per Service unless the controller is disabled', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(service(bed.uids, 'web', { app: 'web' }));
  bed.apply(deployment(bed.uids, 'web', 120, { template: template({ app: 'web' }) }));
  bed.to(60);
  const slices = bed.all<EndpointSlice>('endpointslices');
  assert.equal(slices.length, 2);
  assert.deepEqual(
    bed.all<KubeObject & { data: { ready: string } }>('endpoints')[0].data.ready,
    '120',
  );
  const off = new Bed({ scenario: { disabledControllers: ['endpoints'] } });
  off.to(1);
  off.apply(service(off.uids, 'web', { app: 'web' }));
  off.to(5);
  assert.equal(off.all('endpoints').length, 0);
  assert.equal(off.all('endpointslices').length, 1);
  assert.equal(off.get<Deployment>('deployments', 'default/web'), undefined);
});

test.run();
