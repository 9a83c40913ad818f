import * as assert from 'node:assert/strict';
import { test } from 'uvu';
import { scenarioOfFields, summaryOf } from '../support/reports.ts';

const FSYNC = 'etcd_disk_wal_fsync_duration_seconds';
const BYTES = 'wavetank_disk_transferred_bytes_total';

const beside = (writers: readonly string[], ...overrides: string[]) =>
  scenarioOfFields(
    `horizon: 30s
hosts: [{ name: etcd/0, memory: 4GiB }]
etcd: { members: 1, disk: { fsync: 1ms, bandwidth: 100MB/s } }
workload: [{ name: puts, op: put, rate: 20/s, valueSize: 5000 }]
faults: [${writers.map((one) => `{ at: 0s, noisyNeighbour: etcd/0, ${one} }`)}]`,
    overrides,
  );
const figure = (name: string, statistic: 'count' | 'max', ...writers: string[]) =>
  summaryOf(beside(writers)).points[0].metrics.find((one) => one.name === name)!.estimates[
    statistic
  ]!.mean;
const near = (value: number, expected: number) =>
  assert.ok(Math.abs(value / expected - 1) < 0.1, `${value} is not ${expected}`);

// Data, journal and commit block each wait for 40 x 256 KiB at 100 MB/s: 3 x 105 ms.
test('an fsync passes the queue three times, however many writers fill it and how fast', () => {
  near(figure(FSYNC, 'max', 'diskBandwidth: 20MB/s'), 0.315);
  near(figure(FSYNC, 'max', 'diskBandwidth: 1GB/s', 'diskBandwidth: 1GB/s'), 0.315);
});

test('all buffered bytes reach the disk', () => {
  near(figure(BYTES, 'count', 'diskBandwidth: 50MB/s, for: 9s'), 450e6);
});

// The disk takes 500 MB in 5 s, and 20 % of 4 GiB is dirty at the end.
test('the dirty limit slows a writer to the rate of the disk', () => {
  near(figure(BYTES, 'count', 'diskBandwidth: 10GB/s, for: 5s'), 500e6 + 859e6);
});

test.run();
