/** Tests rolls of control-plane hosts, and faults that follow other faults. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parseScenario } from '../../../src/scenario/index.ts';
import { printConfig } from '../../../src/scenario/print-config.ts';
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

test('RKE2 stops the API server of a host before its member is back', () => {
  const faults = [{ at: '2s', restart: 'control-plane/1', strategy: 'inPlace' }];
  const firstOf = (distribution: string): string =>
    eventsOf(faults, '12s', ['started', 'endpointRemoved'], {
      controlPlane: { replicas: 3, distribution },
    })[0];
  assert.deepEqual(['rke2', 'kubeadm'].map(firstOf), [
    'endpointRemoved kube-apiserver/1',
    'started etcd/1',
  ]);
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
