/** Tests failing containers: back-offs, short grace periods, and kubelet admission meanwhile. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  type Container,
  type EventRecord,
  IDLE_BEHAVIOUR,
  NO_RESOURCES,
  type Node,
  type Pod,
  type PodSpec,
} from '../../../spec/objects/index.ts';
import {
  APP,
  boundPod,
  container,
  type NodeBed,
  nodeBed,
  nodeGroup,
  steadyRuntime,
} from './bed.ts';

const test = suite('node/containers');
const S = 1e9;
const NODE = 'workers-0';

const steady = (images = [APP]) =>
  nodeBed({ groups: [nodeGroup({ images, runtime: steadyRuntime() })] });

function bind(bed: NodeBed, atS: number, name: string, spec: Partial<PodSpec> = {}): void {
  bed.bind(atS * S, boundPod(bed.cluster, name, NODE, { spec }));
}

function statusAt(bed: NodeBed, atS: number, name: string): Pod['status'] | undefined {
  bed.cluster.run(atS * S);
  return bed.cluster.store.get<Pod>('pods', `default/${name}`)?.status;
}

const stopsAfter = (seconds: number) => [
  container({ behaviour: { ...IDLE_BEHAVIOUR, stopsAfterNs: seconds * S } }),
];

// The first pod's pulls fail at about 1, 11, 31, 71 and 151 s. It then backs off for 160 s.
test('a pod in ImagePullBackOff starts once another pod has pulled its image', () => {
  const bed = steady([]);
  bed.nodes.setRegistry(false, '');
  bind(bed, 1, 'first');
  bed.cluster.at(220 * S, () => bed.nodes.setRegistry(true, ''));
  bind(bed, 220, 'second');
  assert.equal(statusAt(bed, 225, 'second')?.phase, 'Running');
  assert.equal(statusAt(bed, 242, 'first')?.phase, 'Running');
});

// Runs of 400 s with backoffs of 0, 10, 20 ... 160 s take 3,110 s, plus up to 15 s per backoff.
// Each later cycle takes 700 to 715 s, which gives nine more restarts by 9,500 s.
test('time in backoff does not count toward the ten minutes that reset the backoff', () => {
  const bed = nodeBed({ groups: [nodeGroup({ images: [APP] })], horizonNs: 10_000 * S });
  const behaviour = { ...IDLE_BEHAVIOUR, runsForNs: 400 * S, exitCode: 1 };
  bind(bed, 1, 'web', { containers: [container({ behaviour })] });
  assert.equal(statusAt(bed, 9500, 'web')?.restarts, 6 + 9);
});

test('a force-deleted pod frees its resources while it is still stopping', () => {
  const bed = steady();
  const requests = { ...NO_RESOURCES, cpuMilli: 4000 };
  bind(bed, 1, 'old', { requests, containers: stopsAfter(20) });
  const remove = { verb: 'delete', resource: 'pods', path: 'default/old', graceNs: 0 } as const;
  bed.cluster.at(10 * S, () => bed.cluster.endpoint.now(remove));
  bind(bed, 11, 'new', { requests });
  assert.equal(statusAt(bed, 15, 'new')?.phase, 'Running');
  // The old pod's resources must not be freed a second time.
  bind(bed, 40, 'more', { requests });
  assert.equal(statusAt(bed, 45, 'more')?.reason, 'OutOfcpu');
});

test('a container gets a grace period of at least 2 s', () => {
  const bed = steady();
  bind(bed, 1, 'web', { containers: stopsAfter(20) });
  const remove = { verb: 'delete', resource: 'pods', path: 'default/web', graceNs: S } as const;
  bed.cluster.at(10 * S, () => bed.cluster.endpoint.now(remove));
  // After the 2 s, stopping the container and the sandbox takes 100 ms each.
  assert.equal(statusAt(bed, 12.19, 'web')?.phase, 'Running');
  assert.equal(statusAt(bed, 12.22, 'web')?.phase, 'Failed');
});

test('memory pressure admits a BestEffort pod only if it tolerates the taint', () => {
  const bed = steady();
  bed.cluster.at(S, () => bed.nodes.take(NODE, 'memory', 1));
  bed.cluster.at(20 * S, () => bed.nodes.take(NODE, 'memory', -1));
  const toleration = {
    key: 'node.kubernetes.io/memory-pressure',
    operator: 'Exists',
    value: '',
    effect: 'NoSchedule',
    tolerationNs: Infinity,
  } as const;
  bind(bed, 30, 'plain');
  bind(bed, 30, 'daemon', { tolerations: [toleration] });
  assert.equal(statusAt(bed, 35, 'plain')?.reason, 'Evicted');
  assert.equal(statusAt(bed, 35, 'daemon')?.phase, 'Running');
});

test('a rebooted node reports DiskPressure only if the disk is still full', () => {
  const diskPressure = (isOver: boolean) => {
    const { cluster, nodes } = steady();
    cluster.at(S, () => nodes.take(NODE, 'disk', 0.95));
    cluster.at(30 * S, () => nodes.crash(NODE));
    if (isOver) cluster.at(35 * S, () => nodes.take(NODE, 'disk', -0.95));
    cluster.at(40 * S, () => nodes.boot(NODE));
    cluster.run(100 * S);
    const after = cluster.store.get<Node>('nodes', NODE)?.status.conditions.diskPressure;
    if (!isOver) nodes.take(NODE, 'disk', -0.95);
    cluster.run(450 * S);
    return [after, cluster.store.get<Node>('nodes', NODE)?.status.conditions.diskPressure];
  };
  assert.deepEqual(diskPressure(true), ['False', 'False']);
  assert.deepEqual(diskPressure(false), ['True', 'False']);
});

// The container starts at 1.4 s, PLEG sees it within 1 s, and probes succeed from 26.4 s.
test('records an Event for each failed readiness, startup or liveness probe', () => {
  const probe = {
    periodNs: 10 * S,
    timeoutNs: S,
    initialDelayNs: 0,
    failureThreshold: 3,
    successThreshold: 1,
  };
  const eventsOf = (probes: Partial<Container>) => {
    const bed = steady();
    const behaviour = { ...IDLE_BEHAVIOUR, readyAfterNs: 25 * S };
    bind(bed, 1, 'web', { containers: [container({ behaviour, ...probes })] });
    assert.equal(statusAt(bed, 100, 'web')?.ready, true);
    const calls = bed.calls();
    // Exclude the Pulled, Created and Started Events.
    return calls['create events'] + (calls['patch events'] ?? 0) - 3;
  };
  // The probe fails when PLEG sees the container, and 10 and 20 s later.
  assert.equal(eventsOf({ readinessProbe: probe }), 3);
  assert.equal(eventsOf({ readinessProbe: { ...probe, initialDelayNs: 30 * S } }), 0);
  // Probes fail at 11 and 21 s. A startup probe holds back the other probes.
  assert.equal(eventsOf({ livenessProbe: probe }), 2);
  assert.equal(eventsOf({ startupProbe: probe, readinessProbe: probe, livenessProbe: probe }), 2);
});

// The pull fails at 1.5 s. The pod worker retries 10 to 15 s after its last sync.
test('a failed pull records two Events, and so does a sync during its backoff', () => {
  const bed = steady([]);
  bed.nodes.setRegistry(false, '');
  bind(bed, 1, 'web');
  bed.cluster.run(10 * S);
  const reasons = bed.cluster.store.all<EventRecord>('events').map(({ reason }) => reason);
  assert.deepEqual(reasons.sort(), ['BackOff', 'Failed', 'Failed', 'Failed', 'Pulling']);
});

test('a relist frees the resources of removed pods before it admits new ones', () => {
  const bed = steady();
  const spec = { requests: { ...NO_RESOURCES, cpuMilli: 3000 } };
  bind(bed, 1, 'old', spec);
  bed.cluster.run(10 * S);
  const { pods } = bed.nodes.pools[0];
  pods.replace(0, [boundPod(bed.cluster, 'new', NODE, { spec })], false);
  assert.deepEqual(
    [...pods.ofMember(0)].map(({ state }) => state),
    ['terminating', 'starting'],
  );
});

test.run();
