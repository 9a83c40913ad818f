/**
 * Tests whole-cluster disasters: what is lost, what recovers, and what needs intervention. The
 * checks of src/run/checks/invariants.ts are active.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { countOf, meanOf, mergeHistograms } from '../../engine/metrics/index.ts';
import { resultOf } from '../support/result-of.ts';
import {
  clusterOf,
  codesOf,
  type Ended,
  pods,
  simulate,
  type Value,
} from './kubernetes-support.ts';

const test = suite('run: disasters');

const small = { cpu: '100m', memory: '64MiB' };
const deployment = (name: string, replicas: number, template: Value = small) => ({
  kind: 'Deployment',
  name,
  replicas,
  template,
});

/**
 * At 40 s, restores a 25 s old etcd snapshot. Deployment `new` was created after the snapshot, and
 * `deleted` was deleted after it. `late` is created long after the restore.
 */
function restored(o: Value): Ended {
  const fault = { name: 'restore', at: '40s', restoreSnapshot: 'etcd/all', age: '25s', ...o };
  return simulate(
    clusterOf(
      {
        controlPlane: { replicas: 1 },
        objects: [deployment('kept', 3), deployment('deleted', 3)],
        load: [
          { name: 'new', start: '20s', create: deployment('new', 4) },
          { name: 'delete', start: '22s', delete: { target: 'deleted' } },
          { name: 'late', start: '100s', create: deployment('late', 2) },
        ],
      },
      { horizon: '140s', etcd: { version: '3.6', members: 3 }, faults: [fault] },
    ),
  );
}

const running = (ended: Ended, name: string): number =>
  pods(ended, name).filter((pod) => pod.status.phase === 'Running').length;

function eventOf({ result }: Ended, kind: string): { seconds: number; detail: string } {
  const found = result.metrics.events.find((event) => event.kind === kind);
  assert.ok(found !== undefined, `no event ${kind}`);
  return { seconds: found.timeNs / 1e9, detail: found.detail };
}

test('after a restore with a revision bump, the cluster converges on the snapshot state', () => {
  const ended = restored({ bumpRevision: 1e9 });
  const { detail } = eventOf(ended, 'restored');
  assert.match(detail, /pods 4 lost, 3 returned, 0 reverted/);
  assert.match(detail, /deployments 1 lost, 1 returned, 0 reverted/);
  assert.ok(ended.result.outages[0].objectsLost >= 6);
  assert.equal(pods(ended, 'new').length, 0);
  for (const [name, count] of [
    ['kept', 3],
    ['deleted', 3],
    ['late', 2],
  ] as const) {
    assert.equal(running(ended, name), count, name);
  }
  // Recovery takes 1 s to restore the files, an election, and 5 to 6 s to start an API server.
  const { seconds } = eventOf(ended, 'recovered');
  assert.ok(seconds > 42 && seconds < 55, `recovered at ${seconds} s`);
});

test('after a restore without a revision bump, kubelets keep stale state and miss new pods', () => {
  const ended = restored({ bumpRevision: 0 });
  // The restarted controllers and scheduler create and bind the pods. A kubelet that watches from a
  // later revision receives no events for them.
  assert.equal(pods(ended, 'late').filter((pod) => pod.nodeName !== '').length, 2);
  assert.ok(running(ended, 'late') < 2);
});

test('after a restore without API server restarts, controllers miss new objects', () => {
  const ended = restored({ bumpRevision: 0, restarts: 'none' });
  const late = ended.objects('deployments').filter(({ meta }) => meta.name === 'late');
  assert.equal(late.length, 1);
  assert.equal(pods(ended, 'late').length, 0);
});

test('a watch can resume after the restored etcd has passed its revision', () => {
  // The third API server waits for its etcd member while the other two advance the revision.
  const { metrics } = resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: late-watch }
horizon: 80s
etcd: { members: 3 }
kubernetes: { controlPlane: { replicas: 3 }, nodeGroups: [{ count: 7 }] }
faults:
  - { at: 20s, restoreSnapshot: etcd/all, age: 5s, restarts: none }
  - { at: 21001ms, kill: etcd/2, for: 25s }
`);
  assert.ok(countOf(metrics.counters, 'apiserver_watch_cache_events_received_total') > 0);
});

/** Counts the app's pods that really serve at the end, regardless of their API status. */
function serving({ result }: Ended, app: string): number {
  const levels = result.metrics.levels.filter(
    ({ name, labels }) => name === 'wavetank_pods_serving' && labels.app === app,
  );
  return levels.reduce((sum, { perSegment }) => sum + perSegment[perSegment.length - 1].last, 0);
}

test('kubelets restart restored pods even though their status is already Running', () => {
  const ended = restored({ bumpRevision: 1e9 });
  assert.deepEqual(
    ['kept', 'deleted', 'new', 'late'].map((app) => serving(ended, app)),
    [3, 3, 0, 2],
  );
  const lost = ended.result.metrics.counters.find(
    ({ name }) => name === 'wavetank_etcd_keys_lost_total',
  );
  assert.equal(lost?.perSegment[lost.perSegment.length - 1], ended.result.outages[0].objectsLost);
});

/** etcd members lose their data at 40 s. Deployment `kept` predates that; `late` starts at 70 s. */
function withoutData(kill: string): Ended {
  const lost = { at: '40s', kill, loseData: true, for: '2s' };
  return simulate(
    clusterOf(
      {
        objects: [deployment('kept', 3)],
        load: [{ name: 'late', start: '70s', create: deployment('late', 2) }],
      },
      { horizon: '100s', etcd: { version: '3.6', members: 3 }, faults: [lost] },
    ),
  );
}

test('if a quorum loses its data, etcd is empty or down, and pods keep running unmanaged', () => {
  for (const kill of ['etcd/all', 'etcd/followers']) {
    const ended = withoutData(kill);
    assert.equal(serving(ended, 'kept'), 3, kill);
    assert.equal(pods(ended, 'kept').length, kill === 'etcd/all' ? 0 : 3, kill);
    assert.equal(serving(ended, 'late'), 0, kill);
  }
});

test('the cluster keeps working if one of three etcd members loses its data', () => {
  const ended = withoutData('etcd/1');
  assert.equal(pods(ended, 'kept').length, 3);
  assert.equal(serving(ended, 'late'), 2);
});

/** One control-plane host of 8 cores; a Deployment of 20 pods at 20 s. */
function disturbed(faults: readonly Value[], horizon = '60s', kubernetes: Value = {}): Ended {
  const load = [{ name: 'web', start: '20s', create: deployment('web', 20) }];
  return simulate(
    clusterOf({ controlPlane: { replicas: 1 }, load, ...kubernetes }, { horizon, faults }),
  );
}

const timesOf = ({ result }: Ended, kind: string, subject: string): number[] =>
  result.metrics.events
    .filter((event) => event.kind === kind && event.subject === subject)
    .map((event) => event.timeNs / 1e9);

function meanMs({ result }: Ended, name: string): number {
  const tallies = result.metrics.tallies.filter((tally) => tally.name === name);
  return meanOf(mergeHistograms(tallies.flatMap((tally) => tally.perSegment))) / 1e6;
}

// Old revisions fill the quota at 15 s. Lease renewals then fail, so leaders exit 10 s later.
// Recovery needs compaction to free pages, defragmentation to shrink the file, and a disarm.
test('under NOSPACE, updates fail and deletes succeed until compaction, defrag and disarm', () => {
  const heal = [
    { at: '70s', compact: 0 },
    { at: '75s', defrag: 'etcd/all' },
    { at: '80s', disarm: true },
  ];
  const ended = disturbed([{ at: '15s', fillQuota: '101%', superseded: true }, ...heal], '130s', {
    objects: [deployment('kept', 2)],
    load: [
      { name: 'web', start: '20s', create: deployment('web', 20) },
      { name: 'delete', start: '40s', delete: { target: 'kept' } },
      { name: 'late', start: '105s', create: deployment('late', 2) },
    ],
  });
  const [lost] = timesOf(ended, 'exit', 'kube-controller-manager/0');
  assert.ok(lost > 24 && lost < 28, `the lease was lost at ${lost} s`);
  const [, again] = timesOf(ended, 'leading', 'kube-controller-manager/0');
  assert.ok(again > 80, `a lease was written at ${again} s`);
  assert.equal(pods(ended, 'web').length, 0, 'its Deployment was never stored');
  assert.equal(pods(ended, 'kept').length, 0, 'its Deployment was deleted under the alarm');
  assert.equal(running(ended, 'late'), 2);
  // Each of four nodes makes 2 x 5 attempts every 10 s. The two leader electors make fewer.
  const refused = codesOf(ended).get('500') ?? 0;
  assert.ok(refused > 100 && refused < 600, `${refused} refused`);
});

test('NOSPACE returns after a disarm if live keys fill the quota', () => {
  const ended = disturbed(
    [
      { at: '5s', fillQuota: '101%' },
      { at: '10s', compact: 0 },
      { at: '12s', defrag: 'etcd/all' },
      { at: '25s', disarm: true },
    ],
    '50s',
    { load: [{ name: 'web', start: '40s', create: deployment('web', 20) }] },
  );
  assert.equal(ended.objects('deployments').length, 0);
});

test('a noisy neighbour slows the API server only if it has a high CPU weight', () => {
  const host = 'control-plane/0';
  const alone = disturbed([]);
  const heavy = disturbed([{ at: '5s', noisyNeighbour: host, cores: 16, weight: 10_000 }]);
  const light = disturbed([{ at: '5s', noisyNeighbour: host, cores: 16, weight: 1 }]);
  const request = 'apiserver_request_duration_seconds';
  assert.ok(meanMs(heavy, request) > 2 * meanMs(alone, request));
  assert.ok(meanMs(light, request) < 1.2 * meanMs(alone, request));
  for (const ended of [alone, heavy, light]) assert.equal(running(ended, 'web'), 20);
});

// The disk runs one 2 ms fsync at a time, so 300/s keeps it 60 % busy. An fsync waits 0.6 / (1 -
// 0.6) x 2 ms / 2 = 1.5 ms for the neighbour (M/D/1). It also waits for etcd's own fsyncs: a
// backend commit issues two.
test('fsyncs of a noisy neighbour delay etcd on a shared disk', () => {
  const etcd = { version: '3.6', members: 1, disk: { fsync: '2ms', queueDepth: 1 } };
  const fault = { at: '1s', noisyNeighbour: 'control-plane/0', fsyncRate: '300/s' };
  const load = [{ name: 'web', start: '20s', create: deployment('web', 20) }];
  const on = (faults: readonly Value[]): Ended =>
    simulate(clusterOf({ controlPlane: { replicas: 1 }, load }, { etcd, faults }));
  const fsync = 'etcd_disk_wal_fsync_duration_seconds';
  const more = meanMs(on([fault]), fsync) - meanMs(on([]), fsync);
  assert.ok(more > 1.5 && more < 5, `${more} ms more`);
});

// A leak of 5 GB/s fills 32 GiB about 7 s after each start.
test('an API server that leaks memory is OOM-killed again after its restart', () => {
  const ended = disturbed([
    { at: '5s', for: '20s', leakMemory: 'kube-apiserver/0', growth: '5GB/s' },
  ]);
  const [first, second] = timesOf(ended, 'oomKill', 'kube-apiserver/0');
  assert.equal(first, 11);
  assert.ok(second > first + 6, `killed again at ${second} s`);
  assert.ok(timesOf(ended, 'apiserverListening', 'kube-apiserver/0').length >= 2);
});

// A list of 4,000 pods needs tens of MB on top of the caches. 40 agents relist after each restart.
test('pod lists from every node OOM-kill the API server repeatedly, with growing back-off', () => {
  const ended = simulate(
    clusterOf(
      {
        version: '1.28',
        controlPlane: { replicas: 1 },
        kubeAPIServer: { memoryLimit: '480MiB' },
        nodeGroups: [{ name: 'worker', count: 40 }],
        objects: [deployment('many', 4000, { cpu: '1m', memory: '1MiB' })],
        agents: [
          { name: 'a', lists: ['pods'], watches: false, relist: '10s', consistency: 'consistent' },
        ],
      },
      { horizon: '70s' },
    ),
  );
  const kills = timesOf(ended, 'oomKill', 'kube-apiserver/0');
  assert.equal(kills.length, 4, `killed at ${kills.join()} s`);
  // The back-offs are 0, 10 and 20 s, plus the wait for a kubelet sync and the start-up time.
  const gaps = kills.slice(1).map((time, i) => time - kills[i]);
  assert.ok(gaps[0] < 4 && gaps[1] > 11 && gaps[2] > 21, `killed at ${kills.join()} s`);
  const starts = timesOf(ended, 'apiserverListening', 'kube-apiserver/0');
  assert.equal(starts.length, 3);
  assert.ok(starts.every((time, i) => kills[i + 1] - time < 1));
});

test('the scheduler, etcd and the API server restart after an OOM kill', () => {
  const ended = disturbed([
    { at: '5s', oomKill: 'kube-scheduler/0' },
    { at: '30s', oomKill: 'etcd/0' },
    { at: '35s', oomKill: 'kube-apiserver/0' },
  ]);
  assert.equal(timesOf(ended, 'start', 'kube-scheduler/0').length >= 1, true);
  assert.equal(timesOf(ended, 'started', 'etcd/0').length, 1);
  assert.equal(timesOf(ended, 'apiserverListening', 'kube-apiserver/0').length, 1);
});

test.run();
