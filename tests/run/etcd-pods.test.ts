/**
 * Tests etcd members as static pods (models/etcd/static-pod.ts): probe results, and the kills and
 * restarts that follow. Probes here are faster than kubeadm's.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, type Ended, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: etcd pods');

const probe = { initialDelaySeconds: 0, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 2 };

function ended(faults: readonly Value[], kubernetes: Value = {}, horizon = '60s'): Ended {
  const cluster = {
    controlPlane: { replicas: 3 },
    nodeGroups: [{ name: 'worker', count: 1 }],
    etcdPod: { startupProbe: probe, livenessProbe: probe },
    ...kubernetes,
  };
  return simulate(clusterOf(cluster, { horizon, faults, etcd: { members: 3 } }));
}

/** 'started', 'killed' and 'unhealthy' of a member, with their second. */
function life({ result }: Ended, member: string): string[] {
  return result.metrics.events
    .filter((e) => e.subject === member && /^(started|killed|unhealthy)$/.test(e.kind))
    .map((e) => `${e.kind} ${Math.floor(e.timeNs / 1e9)}`);
}

const away = (index: number) => ({ name: `m${index}`, at: '10s', kill: `etcd/${index}` });

test('a member that has lost its quorum is alive: it reads its own store', () => {
  assert.deepEqual(life(ended([away(1), away(2)]), 'etcd/0'), []);
});

test('a member that starts without a quorum is killed by its startup probe, again and again', () => {
  const restart = { name: 'again', at: '12s', restart: 'etcd/0' };
  const events = life(ended([away(1), away(2), restart], {}, '90s'), 'etcd/0');
  const kinds = events.map((event) => event.split(' ')[0]);
  assert.deepEqual(kinds.slice(0, 8), [
    ...['killed', 'started'],
    ...['unhealthy', 'killed', 'started'],
    ...['unhealthy', 'killed', 'started'],
  ]);
});

test('a member that stands still is killed after its grace period, and its kubelet starts it', () => {
  const events = life(ended([{ name: 'still', at: '10s', pause: 'etcd/2', for: '2m' }]), 'etcd/2');
  // Two probes of 5 s, the first within 5 s; SIGTERM is not heard, SIGKILL comes 30 s later.
  const [unhealthy, killed, started] = events.map((event) => Number(event.split(' ')[1]));
  assert.equal(events.length, 3);
  assert.ok(unhealthy >= 20 && unhealthy <= 25, `${unhealthy}`);
  assert.equal(killed, unhealthy + 30);
  // By the same sync.
  assert.ok(started - killed <= 1, `${started}`);
});

test('a restart that is due while the machine stands still comes when it goes on', () => {
  const still = { name: 'still', at: '11s', for: '4s', pause: 'control-plane/2' };
  const killed = ended([{ name: 'oom', at: '10s', oomKill: 'etcd/2' }, still]);
  assert.deepEqual(life(killed, 'etcd/2'), ['killed 10', 'started 15']);
  // Here it ends by itself, and its kubelet sees to it.
  const full = ended([{ name: 'full', at: '10s', for: '1500ms', fullDisk: 'etcd/2' }, still]);
  assert.deepEqual(life(full, 'etcd/2'), ['killed 10', 'started 15']);
});

test('a member whose disk was full is back within the back-off of its kubelet', () => {
  const events = life(
    ended([{ name: 'full', at: '10s', for: '5s', fullDisk: 'etcd/2' }]),
    'etcd/2',
  );
  // It ends at its first write; 2 s later there is no room yet, 10 s after that there is.
  assert.deepEqual(
    events.map((event) => event.split(' ')[0]),
    ['killed', 'started', 'killed', 'started'],
  );
});

test('a member that a fault keeps down stays there, whatever its kubelet would do', () => {
  const full = { name: 'full', at: '10s', for: '5s', fullDisk: 'etcd/2' };
  const down = { name: 'down', at: '12s', for: '30s', kill: 'etcd/2' };
  const starts = life(ended([full, down]), 'etcd/2').filter((event) => event.startsWith('started'));
  assert.equal(starts[starts.length - 1], 'started 42');
});

const startsWithoutSpace = [
  { name: 'full', at: '5s', fillQuota: '100%' },
  { name: 'again', at: '12s', restart: 'etcd/2' },
];

test('until 1.30 a member does not start while etcd is out of space', () => {
  const unhealthy = (version: string) =>
    life(ended(startsWithoutSpace, { version }), 'etcd/2').some((event) =>
      event.startsWith('unhealthy'),
    );
  assert.deepEqual([unhealthy('1.30'), unhealthy('1.31')], [true, false]);
});

test('a member that its probes end waits 7 s for the watches of its API server', () => {
  // Long enough for the API server to have dialed it again.
  const etcdPod = { startupProbe: { ...probe, failureThreshold: 5 } };
  const events = life(ended(startsWithoutSpace, { version: '1.30', etcdPod }), 'etcd/2');
  const first = events.findIndex((event) => event.startsWith('unhealthy'));
  const second = Number(events[first].split(' ')[1]);
  assert.equal(events[first + 1], `killed ${second + 7}`);
});

test.run();
