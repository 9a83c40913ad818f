import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Metrics, NO_PLACE, SpanHistory, WaitTrail } from '../../engine/metrics/index.ts';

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

test('a source divides a sample of the stays, and the row still has all the work', () => {
  const { metrics, profile, queue, disk } = setUp(0);
  let asked = 0;
  const divide = (fromNs: number, toNs: number, into: WaitTrail): void => {
    asked++;
    into.add(fromNs < 2500 * MS ? queue : disk, toNs - fromNs);
  };
  for (let i = 0; i < 10_000; i++) profile.recordStay({ divide }, i * MS, (i + 1) * MS);
  const [{ count, ns }] = metrics.finish(9e9).waits!.profiles[0].rows;
  assert.deepEqual([count, ns[0] + ns[1]], [10_000, 10_000 * MS]);
  assert.ok(asked < 1000 && Math.abs(ns[0] - 2500 * MS) < 25 * MS);
});

test('a history that was thinned keeps its long spans, and the shares of its short ones', () => {
  const history = new SpanHistory();
  history.add(0, 2000 * MS, 7);
  // For 40 s, the first quarter of each millisecond.
  for (let ms = 2000; ms < 42_000; ms++) history.add(ms * MS, (ms + 0.25) * MS, 1);
  assert.deepEqual([history.valueAt(MS, 0), history.lengthAt(MS, Infinity)], [7, 2000 * MS]);
  let hits = 0;
  for (let i = 0; i < 1000; i++) hits += history.valueAt((2000 + 39.987 * i) * MS, 0);
  assert.ok(Math.abs(hits - 250) < 25, `${hits}`);
});

test('the end of a span drops those that were planned after it', () => {
  const history = new SpanHistory();
  history.begin(10, 1);
  history.begin(30, 2);
  history.end(20);
  assert.deepEqual(
    [5, 15, 25, 35].map((ns) => history.valueAt(ns, 0)),
    [0, 1, 0, 0],
  );
});

test.run();
