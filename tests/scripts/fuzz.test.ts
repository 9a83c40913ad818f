import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { checkRecovery, fuzz } from '../../scripts/fuzz.ts';
import { drawScenario, parsed } from '../../scripts/fuzz-draw.ts';
import { fewerEvents, minimise } from '../../scripts/fuzz-minimise.ts';
import { drawRecovery } from '../../scripts/fuzz-recovery.ts';
import { faultVerbs } from '../../src/scenario/fields/faults.ts';

const test = suite('scripts: fuzz');

/** Kept low for speed. `npm run fuzz` runs more scenarios. */
const SCENARIOS = 6;

test('fuzzed scenarios with fixed seeds violate no invariant', () => {
  const totals = fuzz({ seed: 'ci', more: (i) => i < SCENARIOS });
  assert.deepEqual(
    totals.failures.map(({ seed, message }) => `${seed}: ${message}`),
    [],
  );
  assert.equal(totals.scenarios, SCENARIOS);
  assert.ok(totals.simulatedNs >= SCENARIOS * 20e9, `${totals.simulatedNs}`);
});

test('fuzzed clusters recover fully after their faults end', () => {
  const totals = fuzz({ seed: 'ci', recovery: true, more: (i) => i < 3 });
  assert.deepEqual(totals.failures, []);
  assert.equal(totals.scenarios, 3);
});

test('the recovery check reports a permanently failed node and its pods', () => {
  const faults = [{ at: '5s', kill: 'nodes/worker' }];
  // This seed has no cloud provider, which would delete the failed nodes.
  const scenario = parsed({ ...drawRecovery('metal'), horizon: '200s', faults });
  assert.throws(() => checkRecovery(scenario!), /not ready: nodes worker-0\n.*not ready: pods/s);
});

test('each seed deterministically generates a valid scenario', () => {
  assert.deepEqual(drawScenario('s'), drawScenario('s'));
  assert.notDeepEqual(drawScenario('s'), drawScenario('t'));
  for (let i = 0; i < 10; i++) assert.notEqual(parsed(drawScenario(`valid-${i}`)), null);
});

test('the fuzzer generates nearly every fault type', () => {
  const drawn = new Set<string>();
  for (let i = 0; i < 150; i++) {
    const { faults, randomFaults } = drawScenario(`verbs-${i}`);
    for (const fault of [...(faults as object[]), ...(randomFaults as object[])]) {
      for (const key of Object.keys(fault)) drawn.add(key);
    }
  }
  const missing = Object.keys(faultVerbs).filter((verb) => !drawn.has(verb));
  // Some faults need volumes or cloud features that no generated cluster has.
  assert.ok(missing.length <= 6, missing.join(', '));
});

test('minimise keeps only the fields needed to reproduce a failure', () => {
  const value = {
    seed: 'x',
    faults: [{ kill: 'a', at: 1 }, { pause: 'b', at: 2, for: 3 }, { kill: 'c' }],
    etcd: { members: 3, disk: { fsync: 1 } },
  };
  const fails = (candidate: typeof value | object) =>
    ((candidate as typeof value).faults ?? []).some((fault) => 'pause' in fault);
  assert.deepEqual(minimise(value, fails), { seed: 'x', faults: [{ pause: 'b' }] });
});

test('fewerEvents removes whole faults and loads that a failure does not need', () => {
  const value = {
    faults: [{ kill: 'a' }, { pause: 'b', for: 3 }, { kill: 'c' }],
    kubernetes: { load: [{ name: 'x' }], version: '1.35' },
  };
  const fails = (candidate: object) => JSON.stringify(candidate).includes('pause');
  assert.deepEqual(fewerEvents(value, fails), {
    faults: [{ pause: 'b', for: 3 }],
    kubernetes: { load: [], version: '1.35' },
  });
});

test.run();
