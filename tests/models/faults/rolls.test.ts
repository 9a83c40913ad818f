/** Tests rolls of control-plane hosts, and faults that follow other faults. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate, type Value } from '../../run/kubernetes-support.ts';

const test = suite('faults: rolls');

/** Returns the events of these kinds on three hosts, as 'KIND SUBJECT'. */
function eventsOf(faults: readonly Value[], horizon: string, kinds: readonly string[]): string[] {
  const kubernetes = {
    controlPlane: { replicas: 3 },
    kubeAPIServer: { extraArgs: { 'shutdown-watch-termination-grace-period': '1s' } },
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

test('a replacement removes the member before the machine, and adds it after the boot', () => {
  const faults = [{ at: '6s', restart: 'control-plane/0', strategy: 'replace', deleteAfter: '2s' }];
  const kinds = ['elected', 'killed', 'hostCrash', 'hostBoot', 'replaced'];
  assert.deepEqual(
    eventsOf(faults, '120s', kinds).map((one) => one.split(' ')[0]),
    kinds,
  );
});

test('rejects a roll or an order that cannot apply', () => {
  const rejects = (fault: Value, message: RegExp): void =>
    assert.throws(() => clusterOf({}, { faults: [fault] }), message);
  rejects({ at: '1s', restart: 'etcd/0', strategy: 'inPlace' }, /WT1109.*strategy/);
  rejects({ at: '1s', restart: 'control-plane/all', strategy: 'replace' }, /WT1109.*strategy/);
  rejects({ name: 'own', after: 'own', kill: 'etcd/0' }, /WT1109.*after/);
  rejects({ after: 'other', kill: 'etcd/0' }, /WT1101.*after/);
  rejects({ kill: 'etcd/0' }, /WT1003/);
});

test.run();
