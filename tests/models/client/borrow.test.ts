/** Tests closed loops whose clients send several kinds of request. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterScenario, freeCpu, workload } from '../../support/scenario.ts';
import { open } from '../etcd/bed.ts';

const test = suite('client: mixed request types');

/** Runs one client on one member. A read takes the 2 ms round trip, and a put 10 ms more. */
function oneClient(share: number) {
  const scenario = clusterScenario({
    members: 1,
    fsync: 10,
    backendFsync: 0,
    clientRtt: 2,
    horizon: 60_000,
    constants: freeCpu,
    workload: [
      workload({ name: 'puts', clients: 1, startNs: 0 }),
      workload({ name: 'gets', op: 'range', clients: 0 }),
    ],
  });
  const bed = open(scenario);
  const [puts, gets] = bed.built.clients;
  gets.borrow(puts, share);
  return bed.end();
}

test('a client sends one request at a time and picks its type at random', () => {
  // A quarter of the requests takes 2 ms, the others 12 ms: 9.5 ms on average.
  const o = oneClient(0.25);
  const [puts, gets] = [o.throughput('puts'), o.throughput('gets')];
  assert.ok(Math.abs(puts + gets - 1000 / 9.5) < 2, `${puts + gets}/s`);
  assert.ok(Math.abs(gets / (puts + gets) - 0.25) < 0.02, `${gets} of ${puts + gets}`);
});

test('a client lent to another workload with share 1 sends none of its own requests', () => {
  const o = oneClient(1);
  assert.deepEqual(o.outcomes('puts'), {});
  assert.ok(o.outcomes('gets').ok > 0);
});

test.run();
