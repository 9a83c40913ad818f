/**
 * Tests that a what-if keeps arrivals: runs with one seed plan the same requests at equal times.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type ClusterOptions, fault, S, workload } from '../../support/scenario.ts';
import { simulate } from './bed.ts';

const test = suite('etcd/arrivals');

/** Counts outcomes of an open-loop workload that stops 1 s early, so that all requests end. */
function planned(options: ClusterOptions): Record<string, number> {
  const o = simulate({
    workload: [workload({ ratePerSecond: 200, arrivals: 'poisson', stopNs: 9 * S })],
    horizon: 10_000,
    ...options,
  });
  return o.outcomes();
}

test('disk, network and pauses do not change the number of open-loop requests', () => {
  const base = planned({ fsync: 1 });
  assert.ok(base.ok > 1400, `${base.ok} of about 1600 requests`);
  assert.deepEqual(Object.keys(base), ['ok']);
  assert.deepEqual(planned({ fsync: 30 }), base);
  assert.deepEqual(planned({ peerRtt: 40, clientRtt: 3 }), base);
  assert.deepEqual(
    planned({ faults: [fault(4000, { kind: 'pause', target: 'etcd/0' }, 500)] }),
    base,
  );
});

test.run();
