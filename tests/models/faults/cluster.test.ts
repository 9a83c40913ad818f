/**
 * Tests cluster faults end to end, with three nodes in three zones and three stacked control plane
 * hosts. Each fault type is applied to each kind of target, and the effects are read from the run's
 * events. The run's invariant checks are active.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, type Ended, simulate, type Value } from '../../run/kubernetes-support.ts';

const test = suite('models/faults: a whole cluster');

const ZONES = ['a', 'b', 'c'];

function run(faults: readonly Value[], horizon = '40s', tls = true): Ended {
  const kubernetes = {
    controlPlane: { replicas: 3, topology: 'stacked', zones: ZONES },
    nodeGroups: [{ name: 'worker', count: 3, zones: ZONES }],
    objects: [
      {
        kind: 'Deployment',
        name: 'web',
        replicas: 3,
        template: { cpu: '100m', memory: '64MiB' },
      },
    ],
  };
  const rest = { horizon, etcd: { version: '3.6', members: 3, tls }, faults };
  return simulate(clusterOf(kubernetes, rest));
}

/** Returns the run's events of the given kinds as 'second kind subject'. */
function story({ result }: Ended, ...kinds: readonly string[]): string[] {
  return result.metrics.events
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ timeNs, kind, subject }) => `${Math.floor(timeNs / 1e9)} ${kind} ${subject}`);
}

const has = (ended: Ended, kind: string, subject: string) =>
  ended.result.metrics.events.some((row) => row.kind === kind && row.subject === subject);

const podsRunning = (ended: Ended) =>
  ended.objects('pods').filter((pod) => (pod as unknown as PodLike).status.phase === 'Running')
    .length;
interface PodLike {
  readonly status: { readonly phase: string };
}

test('a killed scheduler restarts, and a leader is elected after the Lease expires', () => {
  const ended = run([{ at: '5s', kill: 'kube-scheduler/leader' }]);
  // Restart: up to 1.3 s in the kubelet, 1 s to start. Election: 15 s Lease, 4.4 s retry period.
  const rows = story(ended, 'exit', 'start');
  assert.deepEqual(rows, ['5 exit kube-scheduler/0', '6 start kube-scheduler/0']);
  const led = ended.result.metrics.events.filter(
    ({ kind, detail, timeNs }) => kind === 'leading' && detail === 'kube-scheduler' && timeNs > 0,
  );
  assert.equal(led.length, 1);
  assert.ok(led[0].timeNs > 17e9 && led[0].timeNs < 27e9);
});

test('a component whose fault ends while its host is down starts with the host', () => {
  const ended = run([
    { at: '5s', kill: 'control-plane/1', for: '20s' },
    { at: '6s', kill: 'kube-controller-manager/1', for: '4s' },
  ]);
  assert.deepEqual(story(ended, 'start').sort(), [
    '26 start kube-controller-manager/1',
    '26 start kube-scheduler/1',
  ]);
});

// An API server listens 2 s after its start (constants apiserver.startNs and startCpuNs).
test('a component killed for a set duration is not restarted earlier', () => {
  const ended = run([
    { at: '5s', kill: 'kube-controller-manager/all', for: '10s' },
    { at: '6s', kill: 'kube-apiserver/1', restartAfter: '8s' },
  ]);
  const rows = story(ended, 'start', 'apiserverKilled', 'apiserverListening');
  assert.deepEqual(rows, [
    '6 apiserverKilled kube-apiserver/1',
    '15 apiserverListening kube-apiserver/1',
    '16 start kube-controller-manager/0',
    '16 start kube-controller-manager/1',
    '16 start kube-controller-manager/2',
  ]);
});

test('a host failure stops its etcd member, API server and other components', () => {
  const ended = run([{ at: '5s', kill: 'control-plane/0', for: '20s' }], '50s');
  const [outage] = ended.result.outages;
  for (const name of ['kube-scheduler/0', 'kube-controller-manager/0']) {
    assert.ok(has(ended, 'exit', name) && has(ended, 'start', name), name);
  }
  assert.ok(has(ended, 'apiserverKilled', 'kube-apiserver/0'));
  assert.ok(has(ended, 'replicaUnhealthy', 'kube-apiserver/0'));
  assert.ok(has(ended, 'started', 'etcd/0'));
  // The host ran the leaders of etcd, the scheduler and the controller manager.
  assert.equal(outage.elections, 3);
  assert.equal(outage.restarts, 4);
  assert.ok(outage.detectedNs > 5e9 + 0.9e9 && outage.detectedNs < 5e9 + 2.5e9);
});

test('a zone failure stops its control plane host and its nodes', () => {
  const ended = run([{ at: '5s', kill: 'zone/b', for: '20s' }], '60s');
  assert.deepEqual(story(ended, 'hostCrash', 'nodeCrash', 'hostBoot', 'nodeBoot'), [
    '5 hostCrash control-plane/1',
    '5 nodeCrash worker-1',
    '25 hostBoot control-plane/1',
    '25 nodeBoot worker-1',
  ]);
  assert.ok(has(ended, 'apiserverListening', 'kube-apiserver/1'));
});

test('a node whose kubelet is down keeps its pods, becomes NotReady and recovers', () => {
  const ended = run([{ at: '5s', kill: 'kubelet/worker-1', for: '60s' }], '100s');
  assert.deepEqual(
    story(ended, 'nodeNotReady', 'nodeUntainted').map((row) => row.replace(/^\d+ /, '')),
    ['nodeNotReady worker-1', 'nodeUntainted worker-1'],
  );
  assert.equal(podsRunning(ended), 3);
  const quick = run([{ at: '5s', kill: 'kubelet/worker-1' }]);
  assert.deepEqual(story(quick, 'exit', 'start'), [
    '5 exit kubelet/worker-1',
    '15 start kubelet/worker-1',
  ]);
});

test('a partition can isolate one node, part of a node group or a list of nodes', () => {
  const notReady = (fault: Value) => {
    const ended = run([{ at: '5s', for: '70s', ...fault }], '65s');
    return story(ended, 'nodeNotReady')
      .map((row) => row.replace(/^.* /, ''))
      .sort();
  };
  assert.deepEqual(notReady({ partition: 'node/worker-2' }), ['worker-2']);
  assert.deepEqual(notReady({ partition: 'nodes/worker', part: '60%' }), ['worker-0', 'worker-1']);
  const planes = ['control-plane/0', 'control-plane/1', 'control-plane/2'];
  assert.deepEqual(notReady({ partition: [['node/worker-0', 'node/worker-1'], planes] }), [
    'worker-0',
    'worker-1',
  ]);
});

test('a blackhole partition causes timeouts, and a reset partition refuses connections', () => {
  const failedBy = (mode: string) => {
    const fault = { at: '5s', partition: [['nodes'], ['kube-apiserver/all']], mode, for: '45s' };
    return run([fault], '60s').result.outages[0].failed;
  };
  const vanished = failedBy('blackhole');
  assert.ok(vanished.timeout > 0);
  const refused = failedBy('reset');
  assert.ok(refused.refused > 0 && refused.timeout === undefined);
});

test('a flapping partition causes an election and heals when the fault ends', () => {
  const flap = [['zone/a'], ['zone/b', 'zone/c']];
  const ended = run([{ at: '5s', flap, down: '4s', up: '3s', for: '20s' }], '50s');
  assert.ok(has(ended, 'elected', 'etcd/1') || has(ended, 'elected', 'etcd/2'));
  // The isolated member is a follower again, so no member campaigns after the fault.
  const late = story(ended, 'campaign').filter((row) => Number(row.split(' ')[0]) > 35);
  assert.deepEqual(late, []);
});

test('a rolling restart handles one API server at a time', () => {
  // Each server has open watches, so it is killed after its 30 s grace period.
  const ended = run([{ at: '5s', restart: 'kube-apiserver/all', rolling: true }], '130s');
  const rows = story(ended, 'apiserverKilled', 'apiserverListening');
  const names = rows.map((row) => row.replace(/^\d+ /, ''));
  assert.deepEqual(
    names,
    [0, 1, 2].flatMap((i) => [
      `apiserverKilled kube-apiserver/${i}`,
      `apiserverListening kube-apiserver/${i}`,
    ]),
  );
});

// Each member drains the API servers' watches for 7 s. The rolling restart polls every second.
test('a rolling etcd restart continues if a member restarts between two polls', () => {
  const ended = run([{ at: '5s', restart: 'etcd/all', rolling: true }], '30s', false);
  assert.deepEqual(story(ended, 'killed'), [
    '12 killed etcd/0',
    '20 killed etcd/1',
    '28 killed etcd/2',
  ]);
});

test('a rolling restart reboots one node at a time', () => {
  const ended = run([{ at: '5s', restart: 'nodes/worker', rolling: true }], '230s');
  const names = story(ended, 'nodeCrash', 'nodeBoot').map((row) => row.replace(/^\d+ /, ''));
  assert.deepEqual(
    names,
    [0, 1, 2].flatMap((i) => [`nodeCrash worker-${i}`, `nodeBoot worker-${i}`]),
  );
});

const machines = ['control-plane/1', 'zone/c', 'etcd/leader', 'kube-apiserver/random'];
const verbs: Readonly<Record<string, Value>> = {
  pause: { for: '4s' },
  clockStep: { by: '-2h' },
  clockDrift: { rate: '100000ppm', for: '10s' },
  ntp: { offset: '10m', for: '10s' },
};
for (const [verb, fields] of Object.entries(verbs)) {
  test(`the cluster survives ${verb} on a host, zone, etcd member and API server`, () => {
    const faults = machines.map((target, i) => ({
      at: `${3 + 5 * i}s`,
      [verb]: target,
      ...fields,
    }));
    const ended = run(faults);
    assert.equal(podsRunning(ended), 3);
    assert.equal(ended.result.outages.length, 4);
  });
}

test('disk faults can target a control plane host or a zone', () => {
  const ended = run([
    { at: '3s', stallDisk: 'control-plane/0', for: '3s' },
    { at: '10s', slowDisk: 'control-plane/1', factor: 20, for: '5s' },
    { at: '18s', fullDisk: 'zone/c', for: '3s' },
  ]);
  assert.ok(has(ended, 'campaign', 'etcd/1') || has(ended, 'campaign', 'etcd/2'));
  assert.equal(podsRunning(ended), 3);
});

test('pods keep running under network delay and packet loss', () => {
  const ended = run([
    { at: '3s', delay: ['zone/a', 'zone/b'], add: '100ms', for: '10s' },
    { at: '15s', loss: ['nodes', 'kube-apiserver/0'], probability: '20%', for: '10s' },
  ]);
  assert.equal(podsRunning(ended), 3);
});

test('a component with overlapping faults recovers when the last one ends', () => {
  const ended = run([
    { name: 'long', at: '3s', kill: 'kube-scheduler/1', for: '20s' },
    { name: 'short', at: '5s', kill: 'kube-scheduler/1', for: '5s' },
    { name: 'restart', at: '12s', restart: 'kube-scheduler/1' },
    { name: 'machine', at: '6s', kill: 'control-plane/1', for: '6s' },
  ]);
  // The last fault ends at 23 s, and the process takes 1 s to start.
  const rows = story(ended, 'start').filter((row) => row.endsWith('kube-scheduler/1'));
  assert.deepEqual(rows, ['24 start kube-scheduler/1']);
});

test('the most recent active slowDisk fault sets the fsync latency', () => {
  const slow = (name: string, at: string, lasts: string, fsync: string) => ({
    name,
    at,
    for: lasts,
    slowDisk: 'etcd/0',
    fsync,
  });
  const faults = [
    slow('first', '2s', '4s', '20ms'),
    slow('second', '4s', '8s', '40ms'),
    slow('third', '8s', '2s', '60ms'),
  ];
  const longestMs = (from: number) => {
    const { result } = simulate(
      clusterOf(
        { nodeGroups: [{ name: 'worker', count: 50 }] },
        {
          warmup: `${from}.5s`,
          horizon: `${from + 2}s`,
          faults: faults.filter(({ at }) => Number.parseInt(at, 10) < from + 2),
        },
      ),
    );
    const syncs = result.metrics.tallies.find(
      ({ name }) => name === 'etcd_disk_wal_fsync_duration_seconds',
    );
    return Math.round((syncs?.perSegment.at(-1)?.max ?? 0) / 20e6) * 20;
  };
  assert.deepEqual([2, 4, 6, 8, 10, 12].map(longestMs), [20, 40, 40, 60, 40, 0]);
});

test('a host pause or an OOM kill does not end a kill fault early', () => {
  const ended = run([
    { name: 'away', at: '3s', kill: 'kube-scheduler/1', for: '25s' },
    { name: 'frozen', at: '6s', pause: 'control-plane/1', for: '3s' },
    { name: 'down', at: '3s', kill: 'etcd/2', for: '25s' },
    { name: 'oom', at: '6s', oomKill: 'etcd/2' },
    { name: 'stopped', at: '3s', pause: 'kube-apiserver/1', for: '30s' },
  ]);
  assert.deepEqual(
    story(ended, 'start', 'started').filter((row) => /kube-scheduler.1|etcd.2/.test(row)),
    ['28 started etcd/2', '29 start kube-scheduler/1'],
  );
});

test.run();
