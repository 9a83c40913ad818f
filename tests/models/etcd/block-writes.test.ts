import * as assert from 'node:assert/strict';
import { test } from 'uvu';
import { meanWalWrite, WalTail } from '../../../models/etcd/storage/block-writes.ts';
import { batchesOf, rewriteOf } from '../../../models/etcd/storage/compaction-batches.ts';
import { RevisionOrder } from '../../../models/etcd/storage/revision-order.ts';
import { steadyStretches } from '../../../models/etcd/storage/steady-compaction.ts';

const sum = <K extends string>(rows: Record<K, number>[], key: K) =>
  rows.reduce((total, row) => total + row[key], 0);
const near = (value: number, expected: number, share = 0.01) =>
  assert.ok(Math.abs(value / expected - 1) <= share, `${value} is not ${expected}`);
const stretch = (revisions: number, kept: number, each: number) => ({
  revisions,
  kept,
  bytes: revisions * each,
  keptBytes: kept * each,
});

test('a WAL sync writes whole pages, and the journal when it enters a new one', () => {
  const tail = new WalTail();
  const writes = [1, 2, 3, 4].map(() => {
    tail.append(1024);
    return { ...tail };
  });
  assert.deepEqual(
    writes.map(({ operations }) => operations),
    [1, 1, 1, 3],
  );
  assert.deepEqual(
    writes.map(({ bytes }) => bytes / 4096),
    [1, 1, 1, 5],
  );
  assert.deepEqual(meanWalWrite(1024), { bytes: 2 * 4096, operations: 1.5 });
});

test('a compaction rewrites only leaves that lose one revision and keep another', () => {
  assert.equal(rewriteOf(stretch(1000, 1000, 4000), 1024).bytes, 0);
  assert.equal(rewriteOf(stretch(1000, 0, 4000), 1024).bytes, 0);
  // A quarter of the leaves keeps both revisions, and half of those take in a single one.
  assert.equal(rewriteOf(stretch(1000, 500, 4000), 1024).untouched, 125);
});

test('batches have the limit as their size, across stretches', () => {
  const batches = [...batchesOf([stretch(700, 100, 500), stretch(1800, 900, 500)], 1000, 1024)];
  assert.deepEqual(
    batches.map(({ revisions }) => revisions),
    [1000, 1000, 500],
  );
  near(sum(batches, 'removed'), 1500);
});

test('a revision that is superseded after the target is kept, also in a sample', () => {
  const order = new RevisionOrder();
  for (let i = 0; i < 400_000; i++) order.add(i % 100_000, i + 1, 1, 500);
  const { stretches, later } = order.scan(250_000);
  near(later, 150_000);
  near(sum(stretches, 'kept'), 100_000);
  assert.equal(stretches[0].kept, 0);
  order.compact(250_000);
  for (let i = 0; i < 100_000; i++) order.add(i, 400_001 + i, 1, 500);
  near(sum(order.scan(500_000).stretches, 'revisions'), 350_000);
  near(sum(order.scan(500_000).stretches, 'kept'), 100_000);
});

test('in steady state, a compaction removes the writes of one interval', () => {
  for (const liveSeconds of [0, 10, 3600]) {
    for (const isRandom of [false, true]) {
      const all = steadyStretches(
        [{ perSecond: 50, valueBytes: 700, liveSeconds, isRandom }],
        300,
        604_800,
      );
      near(sum(all, 'revisions') - sum(all, 'kept'), 15_000);
    }
  }
});

test.run();
