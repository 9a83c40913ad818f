/** Tests the times at which the calls of an audit log are replayed. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { readTrace } from '../../src/import/replay/read-trace.ts';
import type { Trace } from '../../src/import/replay/types.ts';

const test = suite('import: audit log timestamps');
const S = 1e9;

/** Returns the timestamp `second` seconds after noon. */
function stamp(second: number): string {
  const ms = Math.round((43_200 + second) * 1000);
  const digits = (value: number, length = 2) => `${Math.floor(value)}`.padStart(length, '0');
  const clock = [ms / 3.6e6, (ms / 6e4) % 60, (ms / 1000) % 60].map((part) => digits(part));
  return `2026-03-01T${clock.join(':')}.${digits(ms % 1000, 3)}Z`;
}
const list = (second: number, username = 'alice', more: object = {}) => ({
  auditID: `${second}`,
  stage: 'ResponseComplete',
  verb: 'list',
  user: { username },
  objectRef: { resource: 'pods' },
  requestReceivedTimestamp: stamp(second),
  stageTimestamp: stamp(second),
  ...more,
});
const many = <T>(length: number, of: (i: number) => T) => Array.from({ length }, (_, i) => of(i));

function trace(events: readonly object[], more: object = {}): Trace {
  const options = { windowNs: null, timeScale: 1, scale: 1, arrivalsOnly: false, ...more };
  const text = events.map((one) => JSON.stringify(one)).join('\n');
  return readTrace({ name: 'log', chunks: [text] }, options);
}

const requestsOf = ({ loads }: Trace) => loads.filter((load) => load.kind === 'requests');
/** Lists each replay interval as [first second, last second, calls, evenly spaced batches]. */
const shapeOf = (read: Trace) =>
  requestsOf(read)
    .flatMap(({ stretches = [] }) => stretches)
    .map(({ firstNs, lastNs, calls, beats }) => [firstNs / S, lastNs / S, calls, beats]);

/** One call every 10 s for 10 min, plus a burst of 101 from 305 to 306 s. Not sorted by time. */
const storm = [...many(61, (i) => list(10 * i)), ...many(101, (i) => list(305 + i / 100))];

test('a burst among steady calls gets its own replay interval', () => {
  assert.deepEqual(shapeOf(trace(storm)), [
    [0, 300, 31, 31],
    [305, 306, 101, 101],
    [310, 600, 30, 30],
  ]);
});

test('window, timeScale and scale crop, compress and multiply the replayed calls', () => {
  const read = trace(storm, { windowNs: [280 * S, 320 * S], timeScale: 2, scale: 3 });
  assert.deepEqual(shapeOf(read), [
    [0, 10, 9, 3],
    [12.5, 13, 303, 101],
    [15, 15, 3, 1],
  ]);
});

test('scale 0.5 keeps half of the calls even if each user has only one', () => {
  const events = many(4, (i) => list(i, `user-${i}`));
  assert.deepEqual(shapeOf(trace(events, { scale: 0.5 })), [
    [0, 0, 1, 1],
    [2, 2, 1, 1],
  ]);
});

test('hours of irregular calls fit in 256 intervals, keeping the call count and burst time', () => {
  // One call every 2 s for three hours, with up to 1.6 s of jitter.
  const uneven = many(5400, (i) => list(2 * i + ((i * i) % 17) / 10));
  const shape = shapeOf(trace([...uneven, ...many(50, (i) => list(7001.7 + i / 1000))]));
  const callsOf = (some: number[][]) => some.reduce((sum, [, , calls]) => sum + calls, 0);
  assert.deepEqual([shape.length, callsOf(shape)], [256, 5450]);
  assert.equal(callsOf(shape.filter(([first, last]) => first > 7001.6 && last < 7001.8)), 50);
  assert.ok(shape.some(([, , , beats]) => beats === 0));
});

test('a call is replayed at its received time, unless that precedes the log', () => {
  const answered = { stageTimestamp: stamp(30) };
  const events = [list(0), list(5, 'bob', answered), list(-9000, 'carol', answered)];
  assert.deepEqual(
    shapeOf(trace(events)).map(([first]) => first),
    [0, 5, 30],
  );
});

test('lists and streaming lists of built-in components are replayed, but not their watches', () => {
  const watch = (second: number, query: string, code = 200) =>
    list(second, 'system:kube-scheduler', {
      verb: 'watch',
      stage: 'ResponseStarted',
      requestURI: `/api/v1/pods?${query}`,
      responseStatus: { code },
    });
  const read = trace([
    list(0, 'system:node:n', { objectRef: { resource: 'nodes' } }),
    watch(1, 'resourceVersion=7'),
    watch(2, 'sendInitialEvents=true'),
    watch(3, 'sendInitialEvents=true', 500),
  ]);
  assert.deepEqual(
    requestsOf(read).map(({ verb, resource }) => `${verb} ${resource}`),
    ['list nodes', 'list pods'],
  );
  assert.deepEqual(shapeOf(read), [
    [0, 0, 1, 1],
    [2, 2, 1, 1],
  ]);
  assert.deepEqual(read.counts.skipped, [
    { reason: 'calls that the simulated components make themselves', count: 1 },
    { reason: 'rejected watches', count: 1 },
  ]);
});

test('in a short log, a new informer counts once and a watch renewal is extrapolated', () => {
  const watch = (second: number, query: string) =>
    list(second, 'alice', { verb: 'watch', stage: 'ResponseStarted', requestURI: `/?${query}` });
  // An informer renews its watch every 450 s on average.
  const informersOf = (seconds: number, ...events: object[]) =>
    requestsOf(trace([list(0, 'bob'), ...events, list(seconds, 'bob')]))
      .filter(({ verb }) => verb === 'watch')
      .map(({ ratePerSecond }) => Math.round(ratePerSecond * 450));
  const renewed = (second: number) => watch(second, 'resourceVersion=7');
  assert.deepEqual(informersOf(45, renewed(2)), [10]);
  assert.deepEqual(informersOf(45, list(1), renewed(2)), [1]);
  assert.deepEqual(informersOf(45, watch(2, 'sendInitialEvents=true'), renewed(3)), [11]);
  assert.deepEqual(informersOf(1800, list(1), ...many(4, (i) => renewed(2 + 450 * i))), [1]);
});

test.run();
