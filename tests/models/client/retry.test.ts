/** Tests request retries. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { FaultScenario } from '../../../spec/scenario/index.ts';
import { clusterScenario, freeCpu, MS, S, workload } from '../../support/scenario.ts';
import { open } from '../etcd/bed.ts';

const test = suite('client: retry');

const CUT: Omit<FaultScenario, 'atNs' | 'forNs'> = {
  name: 'cut',
  everyNs: 0,
  times: 1,
  action: { kind: 'partition', groups: [['etcd/0'], ['client']], oneWay: false, mode: 'reset' },
};

/** Sends one put at 3 s to a member with a 500 ms fsync. The connection resets at 3.1 s. */
function oneBrokenPut(retries: number) {
  const scenario = clusterScenario({
    members: 1,
    fsync: 500,
    backendFsync: 0,
    clientRtt: 2,
    horizon: 9000,
    constants: freeCpu,
    workload: [
      workload({
        clients: 1,
        thinkTime: { kind: 'constant', value: 60_000 * MS },
        startNs: 3000 * MS,
        retries,
        retryBackoffNs: 25 * MS,
      }),
    ],
    faults: [{ ...CUT, atNs: 3100 * MS, forNs: MS }],
  });
  return open(scenario).end();
}

test('without retries, a connection reset fails the put', () => {
  assert.deepEqual(oneBrokenPut(0).outcomes(), { reset: 1 });
});

test('the response to a failed attempt does not complete the retry', () => {
  // The first attempt is applied at 3500 ms, when the retry has already reached the member. The
  // retry's fsync then runs until 4000 ms.
  const o = oneBrokenPut(5);
  assert.deepEqual(o.outcomes(), { ok: 1 });
  assert.ok(o.latency().mean > 990, `${o.latency().mean} ms`);
});

test('a client redials after 1 s and then 1.6 s, with 20 % jitter', () => {
  // Refused from 3 s to 4.5 s. Dials: at once, then after 0.8..1.2 s (refused too), then after
  // 1.28..1.92 s more, so between 5.08 s and 6.12 s.
  const scenario = clusterScenario({
    members: 1,
    clientRtt: 2,
    horizon: 9000,
    constants: freeCpu,
    workload: [
      workload({ ratePerSecond: 100, arrivals: 'constant', startNs: 1000 * MS, deadlineNs: S }),
    ],
    faults: [{ ...CUT, atNs: 3000 * MS, forNs: 1500 * MS }],
  });
  const { refused, ok, reset } = open(scenario).end().outcomes();
  assert.ok(refused > 208 && refused < 312, `${refused} refused`);
  // Of 800 requests, the last one or two are still in flight.
  assert.ok(refused + ok + (reset ?? 0) >= 797, `${ok} answered`);
});

test('honors a retry limit above 255', () => {
  // The member is down and refuses each attempt at once, so only the backoff takes time.
  const scenario = clusterScenario({
    members: 1,
    horizon: 3000,
    constants: freeCpu,
    workload: [
      workload({
        clients: 1,
        thinkTime: { kind: 'constant', value: 60_000 * MS },
        startNs: 1000 * MS,
        retries: 300,
        retryBackoffNs: MS,
        deadlineNs: 9000 * MS,
      }),
    ],
    faults: [
      {
        name: 'kill',
        atNs: 500 * MS,
        forNs: Infinity,
        everyNs: 0,
        times: 1,
        action: { kind: 'kill', target: 'etcd/0', restartAfterNs: Number.NaN, loseData: false },
      },
    ],
  });
  assert.deepEqual(open(scenario).end().outcomes(), { refused: 1 });
});

test.run();
