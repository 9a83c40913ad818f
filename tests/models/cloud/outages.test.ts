/** Tests cloud failures, throttling and volume creation from the caller's side. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Constants, Simulation } from '../../../engine/core/index.ts';
import { Metrics } from '../../../engine/metrics/index.ts';
import { Cloud, type CloudCall, type CloudError } from '../../../models/cloud/index.ts';
import type {
  EventRecord,
  Node,
  PersistentVolume,
  Pod,
  Service,
  VolumeAttachment,
} from '../../../spec/objects/index.ts';
import { clusterOf, simulate } from '../../run/kubernetes-support.ts';

const test = suite('cloud: outages');
const S = 1e9;
const MS = 1e6;

const constant = (value: number) => ({ kind: 'constant', value }) as const;

function bed(o: { readonly apiQps?: number; readonly attachQps?: number } = {}) {
  const sim = new Simulation({ seed: 'tests', horizonNs: 1000 * S });
  const metrics = new Metrics({
    warmupNs: 0,
    horizonNs: 1000 * S,
    cutsNs: [],
    seriesIntervalNs: 0,
  });
  const cloud = new Cloud(
    { sim, metrics, constants: new Constants([]) } as never,
    {
      apiQps: o.apiQps ?? 1000,
      apiBurst: 1,
      describeLatency: constant(100 * MS),
      routeLatency: constant(S),
      loadBalancerLatency: constant(30 * S),
      loadBalancerHostsLatency: constant(3 * S),
      instanceBoot: constant(40 * S),
      volumeProvision: constant(3 * S),
      volumeAttach: constant(6 * S),
      volumeAttachQps: o.attachQps ?? 10,
    } as never,
  );
  const log: [number, CloudError][] = [];
  function* ask(call: CloudCall): Generator<never, void, void> {
    const error = yield* cloud.call(call) as Generator<never, CloudError, void>;
    log.push([sim.nowNs, error]);
  }
  return {
    sim,
    cloud,
    log,
    ask: (call: CloudCall) => sim.spawn(`ask/${log.length}`, ask(call)),
    run: () => {
      while (!sim.advance(1e6));
    },
  };
}

test('a call fails after four attempts when the cloud API is down', () => {
  const b = bed();
  b.cloud.setDown(true);
  b.ask('createRoute');
  b.run();
  const [[atNs, error]] = b.log;
  assert.equal(error, 'Unavailable');
  // Four attempts of 100 ms, with backoffs of 0.5 to 1 s, 1 to 2 s and 2 to 4 s.
  assert.ok(atNs > 0.4 * S + 3.5 * S && atNs < 0.4 * S + 7 * S, `${atNs}`);
});

test('a call that is retried as the cloud comes back succeeds', () => {
  const b = bed();
  b.cloud.setDown(true);
  b.ask('createRoute');
  const up = b.sim.eventType('up', () => b.cloud.setDown(false));
  b.sim.schedule(S, up);
  b.run();
  const [[atNs, error]] = b.log;
  assert.equal(error, '');
  assert.ok(atNs > 2 * S && atNs < 5 * S);
});

test('a throttled cloud API fails calls above its rate after their retries', () => {
  const b = bed();
  b.cloud.setThrottle(0.5);
  for (let i = 0; i < 20; i++) b.ask('describe');
  b.run();
  const served = b.log.filter(([, error]) => error === '');
  const refused = b.log.filter(([, error]) => error === 'RequestLimitExceeded');
  assert.equal(served.length + refused.length, 20);
  // All attempts end within 7.4 s. One call succeeds at once, then one every 2 s.
  assert.ok(served.length >= 2 && served.length <= 4, `${served.length}`);
});

test('attach and detach calls share one rate limit', () => {
  const b = bed({ attachQps: 1 });
  for (let i = 0; i < 3; i++) b.ask('attachVolume');
  for (let i = 0; i < 3; i++) b.ask('detachVolume');
  b.run();
  assert.deepEqual(
    b.log.map(([atNs]) => atNs / S),
    [6, 7, 8, 9, 10, 11],
  );
});

const storage = { kind: 'StorageClass', name: 'standard' };
const database = {
  kind: 'StatefulSet',
  name: 'db',
  replicas: 2,
  podManagementPolicy: 'Parallel',
  claims: [{ name: 'data' }],
  template: { cpu: '100m' },
};
const cloud = { provision: '2s', attach: '5s' };

test('StatefulSet pods start only after their volumes are provisioned and attached', () => {
  const ended = simulate(
    clusterOf({
      cloudControllerManager: cloud,
      objects: [storage],
      load: [{ name: 'db', start: '2s', create: database }],
    }),
  );
  const volumes = ended.objects('persistentvolumes');
  assert.equal(volumes.length, 2);
  const attachments = ended.objects('volumeattachments') as readonly VolumeAttachment[];
  assert.deepEqual(
    attachments.map(({ attached, meta }) => [attached, meta.finalizers.length]),
    [
      [true, 1],
      [true, 1],
    ],
  );
  const pods = ended.objects('pods') as readonly Pod[];
  assert.deepEqual(
    pods.map(({ status }) => status.phase),
    ['Running', 'Running'],
  );
  // Provisioning takes 2 s and attaching 5 s.
  for (const { status, meta } of pods) assert.ok(status.readySinceNs - meta.createdNs > 7 * S);
});

test('a CSI call that times out is retried without repeating the cloud operation', () => {
  // Provisioning ends during the 1 s backoff, and attaching during the second CSI call.
  const ended = simulate(
    clusterOf(
      {
        cloudControllerManager: { provision: '10.5s', attach: '20s' },
        objects: [storage],
        load: [{ name: 'db', start: '2s', create: { ...database, replicas: 1 } }],
      },
      { horizon: '45s' },
    ),
  );
  const counted = (name: string, labels: Record<string, string>) =>
    ended.result.metrics.counters
      .filter((c) => c.name === name && Object.entries(labels).every(([k, v]) => c.labels[k] === v))
      .flatMap(({ perSegment }) => perSegment)
      .reduce((sum, n) => sum + n, 0);
  const events = ended.objects('events') as readonly EventRecord[];
  const [attachment] = ended.objects('volumeattachments') as readonly VolumeAttachment[];
  assert.deepEqual(
    [
      events.filter(({ reason }) => reason === 'ProvisioningFailed').length,
      events.filter(({ reason }) => reason === 'FailedAttachVolume').length,
      counted('apiserver_request_total', { resource: 'volumeattachments', subresource: 'status' }),
      counted('wavetank_cloud_calls_total', { call: 'createVolume' }),
      counted('wavetank_cloud_calls_total', { call: 'attachVolume' }),
      attachment.attached,
    ],
    [1, 1, 2, 1, 1, true],
  );
});

test('deleting a StatefulSet detaches its volumes but keeps them', () => {
  const ended = simulate(
    clusterOf({
      cloudControllerManager: cloud,
      objects: [storage, database],
      load: [{ name: 'gone', start: '2s', delete: { target: 'db' } }],
    }),
  );
  assert.equal(ended.objects('pods').length, 0);
  assert.equal(ended.objects('volumeattachments').length, 0);
  // A StatefulSet's PVCs are retained by default, and so are their volumes.
  assert.equal(ended.objects('persistentvolumes').length, 2);
});

// Zone b fails at 50 s. Its nodes become NotReady 50 s later and are deleted with their pods.
for (const begins of ['with the cluster', 'later']) {
  test(`volumes pin pods to their zone in a StatefulSet created ${begins}`, () => {
    const set = { ...database, replicas: 4 };
    const later = begins === 'later';
    const ended = simulate(
      clusterOf(
        {
          cloudControllerManager: cloud,
          objects: later ? [storage] : [storage, set],
          load: later ? [{ name: 'db', start: '2s', create: set }] : [],
        },
        { horizon: '200s', faults: [{ at: '50s', kill: 'zone/b' }] },
      ),
    );
    const volumes = ended.objects('persistentvolumes') as readonly PersistentVolume[];
    const zones = volumes.map(({ spec }) => spec.nodeAffinity?.[0].matchExpressions[0].values[0]);
    assert.deepEqual(zones.toSorted(), ['a', 'a', 'b', 'b']);
    const pods = ended.objects('pods') as readonly Pod[];
    assert.deepEqual(pods.map(({ status }) => [status.phase, status.scheduled]).toSorted(), [
      ['Pending', 'Unschedulable'],
      ['Pending', 'Unschedulable'],
      ['Running', 'True'],
      ['Running', 'True'],
    ]);
  });
}

test('a rebooted node reuses its attached volumes', () => {
  const ended = simulate(
    clusterOf(
      { cloudControllerManager: cloud, objects: [storage, { ...database, replicas: 4 }] },
      { horizon: '80s', faults: [{ at: '5s', kill: 'zone/b', for: '10s' }] },
    ),
  );
  const pods = ended.objects('pods') as readonly Pod[];
  const startedNs = pods.map(({ status }) => status.startNs);
  assert.equal(startedNs.filter((atNs) => atNs > 15 * S).length, 2);
  assert.ok(pods.every(({ status }) => status.ready));
});

test('a new leader does not recreate existing routes', () => {
  // Kill both replicas, so that the next leader has no preloaded state.
  const faults = [
    { at: '5s', kill: 'cloud-controller-manager/all', for: '2s' },
    { at: '5s', kill: 'cloud-controller-manager/0', for: '50s' },
  ];
  const ended = simulate(
    clusterOf(
      { cloudControllerManager: cloud, controlPlane: { replicas: 2 } },
      { faults, horizon: '50s' },
    ),
  );
  const counter = ended.result.metrics.counters.find(
    (c) => c.name === 'wavetank_cloud_routes_total',
  );
  assert.equal(
    counter?.perSegment.reduce((sum, n) => sum + n, 0),
    0,
  );
});

// The first reconcile fails. The second creates the route while the API server is down.
test('clears NetworkUnavailable later if the route was created during an API outage', () => {
  const nodeGroups = [{ name: 'worker', count: 1, joining: 1, joinAt: '2s' }];
  const cloudControllerManager = { describe: '1s', route: '5s' };
  const faults = [
    { at: '10.5s', cloudApi: 'down', for: '11s' },
    { at: '25s', kill: 'kube-apiserver/0', for: '20s' },
  ];
  const unavailable = (horizon: string) => {
    const ended = simulate(clusterOf({ cloudControllerManager, nodeGroups }, { faults, horizon }));
    const nodes = ended.objects('nodes') as readonly Node[];
    return nodes.filter(({ status }) => status.conditions.networkUnavailable === 'True').length;
  };
  assert.deepEqual(['46s', '200s'].map(unavailable), [1, 0]);
});

// The Lease expires at about 17 s. Five old Services take 10 s each, then the new one takes 5 s.
test('a new leader ensures every load balancer, and a new service waits behind them', () => {
  const cluster = {
    cloudControllerManager: { loadBalancer: '5s', loadBalancerHosts: '10s' },
    controlPlane: { replicas: 2 },
    objects: [{ kind: 'Service', name: 'old', copies: 5, service: 'LoadBalancer' }],
    load: [{ name: 'new', start: '30s', create: { kind: 'Service', service: 'LoadBalancer' } }],
  };
  const faults = [{ at: '2s', kill: 'cloud-controller-manager/0' }];
  const waiting = (horizon: string) => {
    const services = simulate(clusterOf(cluster, { faults, horizon })).objects('services');
    return (services as readonly Service[]).filter(
      ({ spec, status }) => spec.type === 'LoadBalancer' && !status.loadBalancerReady,
    ).length;
  };
  assert.deepEqual(['65s', '85s'].map(waiting), [1, 0]);
});

// The cloud responds at about 7 s, while the API server is down, so both writes fail.
test('cloud controllers retry writes that failed during an API outage', () => {
  const cluster = {
    nodeGroups: [{ name: 'worker', count: 1, joining: 1, joinAt: '2s' }],
    cloudControllerManager: { describe: '5s', loadBalancer: '5s' },
    load: [{ name: 'web', start: '2s', create: { kind: 'Service', service: 'LoadBalancer' } }],
  };
  const faults = [{ at: '6s', kill: 'kube-apiserver/0', for: '2s' }];
  const ended = simulate(clusterOf(cluster, { faults, horizon: '40s' }));
  const nodes = ended.objects('nodes') as readonly Node[];
  const services = ended.objects('services') as readonly Service[];
  const taints = nodes.flatMap(({ spec }) => spec.taints.map(({ key }) => key));
  assert.deepEqual(
    [
      taints.filter((key) => key.endsWith('/uninitialized')).length,
      services.filter(({ status }) => status.loadBalancerReady).length,
    ],
    [0, 1],
  );
});

test.run();
