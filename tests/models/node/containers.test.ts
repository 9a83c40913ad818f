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

// The first pod fails at 1, 11, 31, 71, 151 s and some more, and then waits for 160 s.
test('A pod whose pull is in back-off starts at its next sync once another has the image.', () => {
  const bed = steady([]);
  bed.nodes.setRegistry(false, '');
  bind(bed, 1, 'first');
  bed.cluster.at(220 * S, () => bed.nodes.setRegistry(true, ''));
  bind(bed, 220, 'second');
  assert.equal(statusAt(bed, 225, 'second')?.phase, 'Running');
  assert.equal(statusAt(bed, 242, 'first')?.phase, 'Running');
});

// Lives of 400 s and waits of 0, 10, 20 ... 160 s take 3,110 s and up to 15 s for each wait. From
// then on a life and its wait take 700 to 715 s: nine more by 9,500 s.
test('A back-off is forgotten after ten minutes of running; its own wait is none of them.', () => {
  const bed = nodeBed({ groups: [nodeGroup({ images: [APP] })], horizonNs: 10_000 * S });
  const behaviour = { ...IDLE_BEHAVIOUR, runsForNs: 400 * S, exitCode: 1 };
  bind(bed, 1, 'web', { containers: [container({ behaviour })] });
  assert.equal(statusAt(bed, 9500, 'web')?.restarts, 6 + 9);
});

test('A pod that is deleted by force leaves its room to the next while it still stops.', () => {
  const bed = steady();
  const requests = { ...NO_RESOURCES, cpuMilli: 4000 };
  bind(bed, 1, 'old', { requests, containers: stopsAfter(20) });
  const remove = { verb: 'delete', resource: 'pods', path: 'default/old', graceNs: 0 } as const;
  bed.cluster.at(10 * S, () => bed.cluster.endpoint.now(remove));
  bind(bed, 11, 'new', { requests });
  assert.equal(statusAt(bed, 15, 'new')?.phase, 'Running');
  // Its room is given back once.
  bind(bed, 40, 'more', { requests });
  assert.equal(statusAt(bed, 45, 'more')?.reason, 'OutOfcpu');
});

test('However short its grace, a container has 2 s until it is killed.', () => {
  const bed = steady();
  bind(bed, 1, 'web', { containers: stopsAfter(20) });
  const remove = { verb: 'delete', resource: 'pods', path: 'default/web', graceNs: S } as const;
  bed.cluster.at(10 * S, () => bed.cluster.endpoint.now(remove));
  // Then the runtime takes 100 ms to stop it, and as much for its sandbox.
  assert.equal(statusAt(bed, 12.19, 'web')?.phase, 'Running');
  assert.equal(statusAt(bed, 12.22, 'web')?.phase, 'Failed');
});

test('Under memory pressure a pod that asks for nothing is admitted if it tolerates that.', () => {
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

test('A machine that boots forgets the pressure that is over, and finds that which is not.', () => {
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

// Started at 1.4 s and seen within a second; it answers from 26.4 s on.
test('Each probe that fails is an event, of readiness as of startup and liveness.', () => {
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
    // But for Pulled, Created and Started.
    return calls['create events'] + (calls['patch events'] ?? 0) - 3;
  };
  // As soon as it is seen, and 10 and 20 s later.
  assert.equal(eventsOf({ readinessProbe: probe }), 3);
  assert.equal(eventsOf({ readinessProbe: { ...probe, initialDelayNs: 30 * S } }), 0);
  // At 11 and 21 s; the others wait for a startup probe.
  assert.equal(eventsOf({ livenessProbe: probe }), 2);
  assert.equal(eventsOf({ startupProbe: probe, readinessProbe: probe, livenessProbe: probe }), 2);
});

// It fails at 1.5 s, and is looked at again 10 to 15 s after the last sync.
test('A pull that fails is two events, and so is each look that finds its back-off.', () => {
  const bed = steady([]);
  bed.nodes.setRegistry(false, '');
  bind(bed, 1, 'web');
  bed.cluster.run(10 * S);
  const reasons = bed.cluster.store.all<EventRecord>('events').map(({ reason }) => reason);
  assert.deepEqual(reasons.sort(), ['BackOff', 'Failed', 'Failed', 'Failed', 'Pulling']);
});

test('A pod that a new list does not show leaves its room to one that the same list brings.', () => {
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
