import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { acceptedMisses } from '../../scripts/accuracy/misses.ts';
import { factorsOf, heldOut, rangeGroups } from '../../scripts/accuracy/ranges.ts';
import { sourceTable } from '../../scripts/accuracy/tables.ts';
import { accuracyPages } from '../../scripts/generate-accuracy.ts';
import { MISS_CAUSES } from '../../validation/ledger/causes.ts';
import { Comparison } from '../../validation/ledger/comparison.ts';
import { readLedger } from '../../validation/ledger/pairs.ts';
import { outdated, readAccepted, unaccepted } from '../../validation/ledger/ratchet.ts';
import { ROOT, read } from '../tidy/sources.ts';

const test = suite('the ledger of errors');

/** One pair for each measured value. Each was predicted as 10. */
function pairsOf(source: string, measured: number[]) {
  const pairs = new Comparison(source, { situation: 'long link' });
  for (const [i, real] of measured.entries())
    pairs.add(`case ${i}`, { 'write_p99, s': [10, real] });
  return pairs.pairs;
}

test('every accuracy table and the shipped ranges agree with the ledger', () => {
  for (const [path, text] of accuracyPages(ROOT)) assert.equal(read(path), text, path);
});

test('every miss in the ledger is accepted by name', () => {
  assert.deepEqual(unaccepted(readLedger()), []);
});

test('a miss fails until it is accepted, and again when it grows', () => {
  const accepted = { rig: [{ cause: 'unknown', misses: { 'case 0: write_p99': 2 } }] } as const;
  assert.deepEqual(unaccepted(pairsOf('rig', [14]), {}), []);
  assert.match(unaccepted(pairsOf('rig', [20]), {})[0], /"case 0: write_p99": 2$/);
  assert.deepEqual(unaccepted(pairsOf('rig', [20]), accepted), []);
  assert.equal(unaccepted(pairsOf('rig', [21]), accepted).length, 1);
  assert.equal(unaccepted(pairsOf('other', [20]), accepted).length, 1);
});

test('every acceptance has a defined cause, and every cause has a miss', () => {
  const used = Object.values(readAccepted()).flatMap((groups) => groups.map(({ cause }) => cause));
  assert.deepEqual([...new Set(used)].sort(), Object.keys(MISS_CAUSES).sort());
});

test('a miss is optimistic if a time is too short or a rate too high', () => {
  const pairs = new Comparison('rig');
  pairs.add('low', { 'write_p99, s': [10, 40], 'pods_bound, 1/s': [10, 20], outcome: [0, 1] });
  pairs.add('high', { 'pods_bound, 1/s': [30, 10] });
  const numbers = { 'low: write_p99': 4, 'low: pods_bound': 2, 'high: pods_bound': 3 };
  const misses = acceptedMisses(pairs.pairs, {
    rig: [
      { cause: 'unknown', misses: numbers },
      { cause: 'unknown', bias: 'pessimistic', misses: { 'low: outcome': Infinity } },
    ],
  });
  assert.deepEqual(
    misses.map(({ isOptimistic, factor }) => [isOptimistic, factor]),
    [
      [true, 4],
      [false, 2],
      [true, 3],
      [false, undefined],
    ],
  );
});

test('regenerating refuses to store a miss that is not accepted', () => {
  const before = read('validation/ledger.csv');
  const pairs = new Comparison('rig');
  pairs.add('case', { write_p99: [10, 20] });
  assert.throws(() => pairs.store(), /To accept it in accepted-misses\.yaml/);
  assert.equal(read('validation/ledger.csv'), before);
});

test('a new pair, or another measurement, needs a regenerated ledger', () => {
  const stored = pairsOf('rig', [11]);
  assert.deepEqual(outdated(stored, stored), []);
  assert.equal(outdated(pairsOf('rig', [12, 11]), stored).length, 2);
});

test('a range needs eight cases, and contains them', () => {
  const measured = [8, 9, 10, 10, 11, 12, 13, 20];
  assert.deepEqual(factorsOf(pairsOf('rig', measured.slice(1))), { cases: 7 });
  const { cases, low, high } = factorsOf(pairsOf('rig', measured));
  assert.deepEqual([cases, low, high], [8, 0.8, 2]);
});

test('a held-out source does not widen the range that it is tested with', () => {
  const rig = pairsOf('rig', [8, 9, 10, 10, 11, 12, 13, 14]);
  const tried = heldOut([...rig, ...pairsOf('production', [12, 50])]);
  assert.deepEqual(
    tried.map(({ pair, isInside }) => [pair.source, isInside]),
    [
      ['production', true],
      ['production', false],
    ],
  );
});

test('the ranges contain 80 % of the held-out measurements, and most span a factor of 3 at most', () => {
  const tried = rangeGroups(readLedger()).flatMap((group) => heldOut(group));
  assert.ok(tried.filter(({ isInside }) => isInside).length >= 0.8 * tried.length);
  assert.ok(tried.filter(({ span }) => span <= 3).length > 0.5 * tried.length);
});

test('a table shows the current and the blind prediction, and marks a miss', () => {
  const pairs = new Comparison('rig');
  pairs.add('three members', { 'latency, ms': [10, 12, 4] });
  assert.ok(sourceTable(pairs.pairs).includes('| three members | 10 (**4**) / 12 |'));
});

test.run();
