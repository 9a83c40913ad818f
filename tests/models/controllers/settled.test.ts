/** Tests that controllers have nothing to do in a cluster that starts in steady state. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Simulation } from '../../../engine/core/index.ts';
import { settledObjects } from '../../../models/controllers/index.ts';
import {
  type EndpointSlice,
  type HorizontalPodAutoscaler,
  type KubeObject,
  metaOf,
  type Namespace,
  type Pod,
  type ResourceQuota,
  type StorageClass,
  selectorOf,
  Uids,
} from '../../../spec/objects/index.ts';
import { Bed } from './bed.ts';
import { deployment, pod, replicaSet, service } from './objects.ts';
import { budget, daemonSet, statefulSet } from './owners.ts';

const test = suite('controllers/steady state');

const base = (u: Uids, name: string) => ({
  meta: metaOf(u, 0, { name, namespace: 'default' }),
  bytes: 1000,
  resourceVersion: 0,
});

function others(u: Uids): KubeObject[] {
  const maker = { uids: u, sim: { nowNs: 0 } };
  const storage: StorageClass = {
    ...base(u, 'standard'),
    meta: metaOf(u, 0, { name: 'standard' }),
    resource: 'storageclasses',
    provisioner: 'csi.example.com',
    bindingMode: 'WaitForFirstConsumer',
  };
  const half = budget(maker, {
    selector: selectorOf({ app: 'web-0' }),
    minAvailable: { kind: 'fraction', value: 0.5 },
  });
  const quota: ResourceQuota = {
    ...base(u, 'quota'),
    resource: 'resourcequotas',
    hardPods: 10_000,
    hardRequests: null,
    used: { pods: 0, requests: pod().spec.requests },
  };
  const scaler: HorizontalPodAutoscaler = {
    ...base(u, 'scaler'),
    resource: 'horizontalpodautoscalers',
    spec: {
      target: { resource: 'deployments', path: 'default/web-1' },
      minReplicas: 1,
      maxReplicas: 20,
      targetCpuUtilization: 0.5,
    },
    status: { currentReplicas: 0, desiredReplicas: 0 },
  };
  return [
    daemonSet(maker),
    statefulSet(maker),
    storage,
    half,
    quota,
    scaler,
    replicaSet(u, 'lone', 3),
  ];
}

function running(u: Uids, count: number, nodes: number): KubeObject[] {
  const given: KubeObject[] = [...others(u)];
  for (let i = 0; i < count; i++) {
    given.push(deployment(u, `web-${i}`, 5), service(u, `web-${i}`, { app: `web-${i}` }));
  }
  given.push(service(u, 'nobody', { app: 'nobody' }));
  const names = Array.from({ length: nodes }, (_, i) => `n${i}`);
  let placed = 0;
  const namespace: Namespace = {
    resource: 'namespaces',
    meta: metaOf(u, 0, { name: 'default', finalizers: ['kubernetes'] }),
    bytes: 600,
    resourceVersion: 0,
    phase: 'Active',
  };
  const settled = settledObjects(given, {
    sim: new Simulation({ seed: 's', horizonNs: 1 }),
    uids: u,
    place: () => names[placed++ % nodes],
    placeOnEach: () => names,
    maxEndpointsPerSlice: 100,
  });
  return [namespace, ...settled];
}

test('controllers write only Leases in the first minute of a steady-state cluster', () => {
  const bed = new Bed({ nodes: 10, preload: (u) => running(u, 50, 10) });
  assert.equal(bed.pods.length, 50 * 5 + 10 + 3 + 3);
  bed.to(60);
  assert.deepEqual(bed.writes(), []);
  assert.ok(bed.endpoint.calls.some((c) => c.resource === 'leases' && c.verb === 'update'));
});

test('places DaemonSet pods before all other pods', () => {
  const u = new Uids();
  const order: string[] = [];
  settledObjects([replicaSet(u, 'lone', 1), ...others(u)], {
    sim: new Simulation({ seed: 's', horizonNs: 1 }),
    uids: u,
    place: () => {
      order.push('one');
      return 'n';
    },
    placeOnEach: () => {
      order.push('each');
      return ['n'];
    },
    maxEndpointsPerSlice: 100,
  });
  assert.deepEqual([order[0], order.lastIndexOf('each')], ['each', 0]);
});

test('a restart in steady state writes only one Event per node', () => {
  const bed = new Bed({ nodes: 10, preload: (u) => running(u, 50, 10) });
  bed.to(1);
  bed.managers[0].process.crash();
  bed.to(80);
  assert.equal(bed.managers[0].isLeader, true);
  // A token request is a POST that stores nothing.
  const tokens = new Array(3).fill('create serviceaccounts/token');
  assert.deepEqual(bed.writes(), [...tokens, ...new Array(10).fill('create events')]);
});

test('replaces a deleted preloaded pod and updates its EndpointSlice', () => {
  const bed = new Bed({ nodes: 10, preload: (u) => running(u, 5, 10) });
  bed.to(5);
  const [lost] = bed.all<Pod>('pods').filter((p) => p.meta.labels.app === 'web-3');
  bed.delete('pods', lost.meta.path, { graceNs: 0 });
  bed.to(30);
  const slices = bed
    .all<EndpointSlice>('endpointslices')
    .filter((s) => s.service === 'default/web-3');
  assert.equal(slices.length, 1);
  assert.equal(slices[0].endpoints.length, 5);
  assert.ok(slices[0].endpoints.every((e) => e.ready && e.podUid !== lost.meta.uid));
  assert.equal(bed.count('create pods'), 1);
});

test.run();
