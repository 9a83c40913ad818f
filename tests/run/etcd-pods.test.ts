/**
 * Tests etcd members as static pods (models/etcd/lifecycle/static-pod.ts): probe results, and the
 * kills and restarts that follow. Probes here are faster than kubeadm's.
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

/** Lists a member's 'started', 'killed' and 'unhealthy' events with their times in seconds. */
function life({ result }: Ended, member: string): string[] {
  return result.metrics.events
    .filter((e) => e.subject === member && /^(started|killed|unhealthy)$/.test(e.kind))
    .map((e) => `${e.kind} ${Math.floor(e.timeNs / 1e9)}`);
}

const away = (index: number) => ({ name: `m${index}`, at: '10s', kill: `etcd/${index}` });

test('a member without quorum passes its liveness probe, which reads locally', () => {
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

test('the kubelet kills a paused member after the grace period and restarts it', () => {
  const events = life(ended([{ name: 'still', at: '10s', pause: 'etcd/2', for: '2m' }]), 'etcd/2');
  // Two probes time out (5 s each, the first starts within 5 s). SIGKILL follows SIGTERM by 30 s.
  const [unhealthy, killed, started] = events.map((event) => Number(event.split(' ')[1]));
  assert.equal(events.length, 3);
  assert.ok(unhealthy >= 20 && unhealthy <= 25, `${unhealthy}`);
  assert.equal(killed, unhealthy + 30);
  // The same kubelet sync restarts the container.
  assert.ok(started - killed <= 1, `${started}`);
});

test('a restart that is due while the host is paused happens when the host resumes', () => {
  const still = { name: 'still', at: '11s', for: '4s', pause: 'control-plane/2' };
  const killed = ended([{ name: 'oom', at: '10s', oomKill: 'etcd/2' }, still]);
  assert.deepEqual(life(killed, 'etcd/2'), ['killed 10', 'started 15']);
  // With a full disk, etcd exits by itself and the kubelet restarts it.
  const full = ended([{ name: 'full', at: '10s', for: '1500ms', fullDisk: 'etcd/2' }, still]);
  assert.deepEqual(life(full, 'etcd/2'), ['killed 10', 'started 15']);
});

test('the kubelet restarts a member with back-off until its disk has space again', () => {
  const events = life(
    ended([{ name: 'full', at: '10s', for: '5s', fullDisk: 'etcd/2' }]),
    'etcd/2',
  );
  // etcd exits on its first write. The disk is still full 2 s later, but not 10 s after that.
  assert.deepEqual(
    events.map((event) => event.split(' ')[0]),
    ['killed', 'started', 'killed', 'started'],
  );
});

test('the kubelet does not restart a member while a kill fault is active', () => {
  const full = { name: 'full', at: '10s', for: '5s', fullDisk: 'etcd/2' };
  const down = { name: 'down', at: '12s', for: '30s', kill: 'etcd/2' };
  const starts = life(ended([full, down]), 'etcd/2').filter((event) => event.startsWith('started'));
  assert.equal(starts[starts.length - 1], 'started 42');
});

const startsWithoutSpace = [
  { name: 'full', at: '5s', fillQuota: '100%' },
  { name: 'again', at: '12s', restart: 'etcd/2' },
];

test('up to 1.30, a restarted member fails its probes while the etcd quota is full', () => {
  const unhealthy = (version: string) =>
    life(ended(startsWithoutSpace, { version }), 'etcd/2').some((event) =>
      event.startsWith('unhealthy'),
    );
  assert.deepEqual([unhealthy('1.30'), unhealthy('1.31')], [true, false]);
});

test('a member stopped by a failed probe waits 7 s for API server watches to close', () => {
  // Five probe failures give the API server time to reconnect to the member.
  const etcdPod = { startupProbe: { ...probe, failureThreshold: 5 } };
  const events = life(ended(startsWithoutSpace, { version: '1.30', etcdPod }), 'etcd/2');
  const first = events.findIndex((event) => event.startsWith('unhealthy'));
  const second = Number(events[first].split(' ')[1]);
  assert.equal(events[first + 1], `killed ${second + 7}`);
});

test.run();
