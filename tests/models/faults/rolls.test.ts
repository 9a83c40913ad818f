/** Tests rolls of control-plane hosts, and faults that follow other faults. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printConfig } from '../../../src/scenario/resolve/print-config.ts';
import { clusterOf, simulate, type Value } from '../../run/kubernetes-support.ts';

const test = suite('faults: rolls');

/** Returns the events of these kinds on three hosts, as 'KIND SUBJECT'. */
function eventsOf(
  faults: readonly Value[],
  horizon: string,
  kinds: readonly string[],
  more: Value = {},
): string[] {
  const kubernetes = {
    controlPlane: { replicas: 3 },
    kubeAPIServer: { extraArgs: { 'shutdown-watch-termination-grace-period': '1s' } },
    ...more,
  };
  const { result } = simulate(clusterOf(kubernetes, { horizon, faults, etcd: { members: 3 } }));
  return result.metrics.events
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ kind, subject }) => `${kind} ${subject}`);
}

test('only a graceful reboot hands the leadership over before the power goes', () => {
  for (const graceful of [true, false]) {
    const faults = [{ at: '2s', restart: 'control-plane/0', graceful }];
    const [first] = eventsOf(faults, '12s', ['elected', 'hostCrash']);
    assert.match(first, graceful ? /^elected/ : /^hostCrash/);
  }
});

test('a roll in place waits for each process, and a later fault waits for the roll', () => {
  const faults = [
    { name: 'roll', at: '2s', restart: 'control-plane/all', strategy: 'inPlace' },
    { name: 'next', after: 'roll', moveLeader: 'etcd/0' },
  ];
  assert.deepEqual(eventsOf(faults, '150s', ['fault', 'started', 'apiserverReady']), [
    'fault roll',
    ...[0, 1, 2].flatMap((i) => [`started etcd/${i}`, `apiserverReady kube-apiserver/${i}`]),
    'fault next',
  ]);
});

test('without a surge, the member leaves before the machine, and joins after the boot', () => {
  const faults = [
    { at: '6s', restart: 'control-plane/0', strategy: 'replace', deleteAfter: '2s', maxSurge: 0 },
  ];
  const kinds = ['elected', 'killed', 'hostCrash', 'hostBoot', 'replaced'];
  assert.deepEqual(
    eventsOf(faults, '120s', kinds).map((one) => one.split(' ')[0]),
    kinds,
  );
});

test('a new machine serves before the old one leaves, and takes its later faults', () => {
  const faults = [
    { name: 'roll', at: '1s', restart: 'control-plane/0', strategy: 'replace', deleteAfter: '2s' },
    { after: 'roll', kill: 'control-plane/0' },
  ];
  const kinds = ['hostBoot', 'added', 'apiserverReady', 'removed', 'hostCrash'];
  assert.deepEqual(eventsOf(faults, '140s', kinds), [
    'hostBoot control-plane/3',
    'added etcd/3',
    'apiserverReady kube-apiserver/3',
    'removed etcd/0',
    'hostCrash control-plane/0',
    'hostCrash control-plane/3',
  ]);
});

test('an API server that stops together with its member cannot leave the Service', () => {
  const removals = (restart: string): number =>
    eventsOf([{ at: '1s', restart }], '3s', ['endpointRemoved']).length;
  assert.deepEqual(['kube-apiserver/1', 'control-plane/1'].map(removals), [1, 0]);
});

const threeOf = (distribution: string): Value => ({ controlPlane: { replicas: 3, distribution } });

test('RKE2 stops the API server of a host at once, which needs another member to leave', () => {
  const faults = [{ at: '2s', restart: 'control-plane/1', strategy: 'inPlace' }];
  const removals = ([distribution, etcdEndpoints]: string[]): number =>
    eventsOf(faults, '4s', ['endpointRemoved'], {
      controlPlane: { replicas: 3, distribution, etcdEndpoints },
    }).length;
  const clusters = ['rke2 all', 'rke2 local', 'kubeadm all'].map((one) => one.split(' '));
  assert.deepEqual(clusters.map(removals), [1, 0, 0]);
});

test('k3s exits at once on a signal to any part, and hands over first since 1.31', () => {
  for (const restart of ['etcd/0', 'kube-apiserver/0', 'kube-scheduler/0']) {
    const of = (version: string): string[] =>
      eventsOf([{ at: '2s', restart }], '3s', ['elected', 'killed', 'apiserverKilled'], {
        ...threeOf('k3s'),
        version,
      }).map((one) => one.split(' ')[0]);
    assert.deepEqual(of('1.31'), ['elected', 'killed', 'apiserverKilled']);
    assert.deepEqual(of('1.30'), ['killed', 'apiserverKilled']);
  }
});

test('k3s defragments its etcd member after each start, and kubeadm does not', () => {
  const defragsOf = (distribution: string): number =>
    eventsOf([{ at: '2s', restart: 'etcd/0' }], '20s', ['defrag'], threeOf(distribution)).length;
  assert.deepEqual(['k3s', 'kubeadm'].map(defragsOf), [1, 0]);
});

test('Talos releases its virtual IP in a graceful reboot only', () => {
  for (const graceful of [true, false]) {
    const faults = [{ at: '2s', restart: 'control-plane/0', graceful }];
    const more = { ...threeOf('talos'), kubeAPIServer: { loadBalancer: 'virtualIP' } };
    const moves = eventsOf(faults, '3s', ['addressMoved'], more);
    assert.deepEqual(moves, graceful ? ['addressMoved kube-apiserver/1'] : []);
  }
});

test('Talos waits for a ready API server only if that has a readiness probe', () => {
  const faults = [{ at: '1s', restart: 'control-plane/all', strategy: 'inPlace' }];
  const extraArgs = { 'shutdown-watch-termination-grace-period': '1s' };
  const stopped = (probes: Value): number =>
    eventsOf(faults, '14s', ['apiserverStopped'], {
      ...threeOf('talos'),
      kubeAPIServer: { extraArgs, ...probes },
    }).length;
  assert.deepEqual([{}, { readinessProbe: true }].map(stopped), [2, 1]);
});

// The first fault ends at 3 s, the load 2 s later, and the second fault begins 1 s after that.
test('a load waits for a fault, and a fault for a load', () => {
  const requests = { verb: 'create', resource: 'configmaps', rate: '1/s' };
  const faults = [
    { name: 'first', at: '1s', for: '2s', pause: 'kube-scheduler/0' },
    { name: 'second', after: 'writes', at: '1s', kill: 'kube-scheduler/0' },
  ];
  const following = (after: string) =>
    clusterOf(
      { load: [{ name: 'writes', after, stop: '2s', requests }] },
      { horizon: '8s', faults },
    );
  const { events } = simulate(following('first')).result.metrics;
  assert.equal(events.find(({ subject }) => subject === 'second')?.timeNs, 6e9);
  assert.throws(() => following('second'), /WT1112/);
});

test('a setting that removes a fault also ends the wait for it', () => {
  const load = [{ name: 'get', after: 'stop', kubectl: 'get pods' }];
  const faults = [{ name: 'stop', at: '1s', kill: 'kube-scheduler/0' }];
  const text = printConfig(clusterOf({ load }, { faults }));
  assert.deepEqual(parseScenario(text, { file: 'x', overrides: ['faults=[]'] }).problems, []);
});

test('rejects a roll or an order that cannot apply', () => {
  const rejects = (fault: Value, message: RegExp): void =>
    assert.throws(() => clusterOf({}, { faults: [fault] }), message);
  rejects({ at: '1s', restart: 'etcd/0', strategy: 'inPlace' }, /WT1109.*strategy/);
  rejects(
    { at: '1s', restart: 'control-plane/all', strategy: 'replace', maxSurge: 0 },
    /WT1109.*maxSurge/,
  );
  rejects({ name: 'own', after: 'own', kill: 'etcd/0' }, /WT1112.*after/);
  rejects({ after: 'other', kill: 'etcd/0' }, /WT1101.*after/);
  rejects({ kill: 'etcd/0' }, /WT1003/);
});

test.run();
