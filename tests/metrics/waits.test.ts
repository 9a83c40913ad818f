import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Metrics, NO_PLACE, WaitTrail } from '../../engine/metrics/index.ts';

const test = suite('metrics: waits');
const MS = 1e6;

function setUp(warmupNs: number) {
  const metrics = new Metrics({ warmupNs, horizonNs: 9e9, cutsNs: [], seriesIntervalNs: 0 });
  const { waits } = metrics;
  return {
    metrics,
    waits,
    profile: waits.profile('calls', {}),
    queue: waits.place('queue'),
    disk: waits.place('disk'),
  };
}

test('slow and fast work have separate rows, with their time by place', () => {
  const { metrics, profile, queue, disk } = setUp(0);
  for (const queuedMs of [0, 0, 900]) {
    const trail = new WaitTrail();
    trail.enter(queue, 0);
    trail.enter(disk, queuedMs * MS);
    trail.enter(NO_PLACE, (queuedMs + 2) * MS);
    profile.record(trail);
  }
  assert.deepEqual(metrics.finish(9e9).waits?.profiles[0].rows, [
    { period: 0, count: 2, places: [disk], ns: [4 * MS], visits: [2] },
    { period: 0, count: 1, places: [queue, disk], ns: [900 * MS, 2 * MS], visits: [1, 1] },
  ]);
});

test('the warm-up is left out, and a fault starts a period', () => {
  const { metrics, waits, profile, disk } = setUp(1e9);
  profile.recordAt(disk, MS);
  metrics.cut(1e9);
  profile.recordAt(disk, MS);
  waits.faultBegins(4e9);
  profile.recordAt(disk, MS, 5);
  const { periods, profiles } = metrics.finish(9e9).waits!;
  assert.deepEqual(periods, [
    { fromNs: 1e9, toNs: 4e9 },
    { fromNs: 4e9, toNs: 9e9 },
  ]);
  assert.deepEqual(
    profiles[0].rows.map(({ period, count }) => [period, count]),
    [
      [0, 1],
      [1, 5],
    ],
  );
});

test.run();
