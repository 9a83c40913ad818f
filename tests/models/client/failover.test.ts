/** Tests clientv3's failover. validation/etcd/README.md has the real measurements. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { FaultScenario, WorkloadScenario } from '../../../spec/scenario/index.ts';
import { clusterScenario, fault, S, workload } from '../../support/scenario.ts';
import { open } from '../etcd/bed.ts';

const test = suite('client: failover');

const kill = (target: string, restartAfterNs = Number.NaN): FaultScenario =>
  fault(2000, { kind: 'kill', target, restartAfterNs, loseData: false });

/** 300 requests in the 3 s from the fault on, and time for all of them to end. */
function outcomes(broken: FaultScenario, load: Partial<WorkloadScenario>): Record<string, number> {
  const times = { startNs: 2 * S, stopNs: 5.005 * S, deadlineNs: 10 * S };
  const requests = workload({
    ratePerSecond: 100,
    arrivals: 'constant',
    target: 'all',
    ...times,
    ...load,
  });
  const scenario = clusterScenario({
    members: 3,
    horizon: 16_000,
    workload: [requests],
    faults: [broken],
  });
  return open(scenario).end().outcomes();
}

test('a client with several endpoints skips a dead follower', () => {
  for (const target of ['all', 'random', 'follower']) {
    assert.deepEqual(outcomes(kill('etcd/2'), { target }), { ok: 300 }, target);
  }
});

test('pinned clients keep sending to a dead member', () => {
  assert.deepEqual(outcomes(kill('etcd/2'), { pinned: true }), { ok: 200, refused: 100 });
  assert.deepEqual(outcomes(kill('etcd/2'), { target: 'etcd/2' }), { refused: 300 });
});

test('a frozen member keeps its connection and its third of the requests', () => {
  const frozen = fault(2000, { kind: 'pause', target: 'etcd/2' });
  assert.deepEqual(outcomes(frozen, {}), { ok: 200, timeout: 100 });
});

test('a leader crash loses the writes of one election, and reads are retried', () => {
  // An election begins after 1 to 2 s.
  const { ok, serverTimeout } = outcomes(kill('etcd/leader'), {});
  assert.ok(serverTimeout > 80 && serverTimeout < 200, `${serverTimeout}`);
  assert.equal(ok + serverTimeout, 300);
  assert.deepEqual(outcomes(kill('etcd/leader'), { op: 'range' }), { ok: 300 });
});

test('without a ready endpoint, a request waits for one until its deadline', () => {
  assert.deepEqual(outcomes(kill('etcd/all', S), {}), { ok: 300 });
  assert.deepEqual(outcomes(kill('etcd/all'), {}), { timeout: 300 });
});

test.run();
