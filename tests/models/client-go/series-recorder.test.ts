import assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { ClientOptions } from '../../../models/client-go/index.ts';
import { type EventRecord, metaOf } from '../../../spec/objects/index.ts';
import { fakeCluster } from '../../support/fake-cluster.ts';
import { status } from '../../support/fake-store.ts';

const test = suite('recorders of events.k8s.io');
const S = 1e9;

function recording(o: Partial<ClientOptions> = {}, objectCount = 20) {
  const c = fakeCluster();
  const process = c.process('kube-scheduler/0');
  const client = c.library.client(c.clientOptions('kube-scheduler/0/events', o), process);
  const recorder = c.library.seriesRecorder(client, process);
  const objects = Array.from({ length: objectCount }, (_, i) => ({
    resource: 'configmaps' as const,
    meta: metaOf(c.uids, 0, { name: `x${i}`, namespace: 'd' }),
    bytes: 100,
    resourceVersion: 1,
  }));
  /** Verb and whole second of each call that arrives. */
  const log: string[] = [];
  c.endpoint.intercept = ({ call: { verb } }) => {
    log.push(`${verb} ${Math.floor(c.sim.nowNs / S)}`);
    return null;
  };
  const recordAt = (seconds: readonly number[], object = objects[0]) => {
    for (const s of seconds) c.at(s * S, () => recorder.record(object, 'FailedScheduling'));
  };
  const counts = () => c.store.all<EventRecord>('events').map((e) => e.count);
  const dropped = () =>
    c.metrics.finish(c.sim.nowNs).counters.find((m) => m.name === 'wavetank_events_dropped_total')
      ?.perSegment[0];
  return { c, process, recorder, objects, log, recordAt, counts, dropped };
}

test('an Event series sends a POST, a PATCH, and a final PATCH after 6 idle minutes', () => {
  const { c, log, recordAt, counts } = recording();
  recordAt([1, 2, 3, 4, 5, 800]);
  c.run(3600 * S);
  // The cleanup at 360 s skips the series, because its last Event is only 355 s old.
  assert.deepEqual(log, ['create 1', 'patch 2', 'patch 720', 'create 800']);
  assert.deepEqual(counts(), [5, 1]);
});

test('an active Event series is refreshed every 30 minutes', () => {
  const { c, log, recordAt, counts } = recording();
  recordAt(Array.from({ length: 13 }, (_, i) => 1 + 300 * i));
  c.run(3700 * S);
  assert.deepEqual(log, ['create 1', 'patch 301', 'patch 1800', 'patch 3600']);
  assert.deepEqual(counts(), [12]);
});

test('creates a new Event for a new object version or after the old Event is forgotten', () => {
  const { c, log, objects, recordAt } = recording();
  recordAt([1, 721]);
  recordAt([2], { ...objects[0], resourceVersion: 2 });
  c.run(3600 * S);
  assert.deepEqual(log, ['create 1', 'create 2', 'create 721']);
});

test('new Events wait while the cleanup patches finished series', () => {
  const { c, log, objects, recordAt } = recording({ qps: 1 });
  for (const object of objects.slice(0, 3)) recordAt([1, 10], object);
  recordAt([720.5], objects[3]);
  c.run(800 * S);
  assert.deepEqual(log.slice(6), ['patch 720', 'patch 721', 'patch 722', 'create 723']);
});

test('a series recreates its deleted Event with the current count', () => {
  const { c, log, recordAt, counts } = recording();
  recordAt([1, 3]);
  c.run(2 * S);
  const { path } = c.store.all('events')[0].meta;
  c.endpoint.now({ verb: 'delete', resource: 'events', path });
  c.run(4 * S);
  assert.deepEqual(log.slice(-2), ['patch 3', 'create 3']);
  assert.deepEqual(counts(), [2]);
});

test('tries an Event that times out 12 times, 10 to 12.5 s apart', () => {
  const { c, recordAt, dropped } = recording({ timeoutNs: S });
  const times: number[] = [];
  c.endpoint.intercept = () => {
    times.push(c.sim.nowNs / S);
    return 'never';
  };
  recordAt([1]);
  c.run(600 * S);
  assert.equal(times.length, 12);
  // Each try takes the client's timeout of 1 s.
  const pauses = times.slice(1).map((t, i) => t - times[i] - 1);
  assert.ok(Math.min(...pauses) > 9.99 && Math.max(...pauses) < 12.51, `${pauses}`);
  assert.equal(dropped(), 1);
});

test('does not retry an error status, except AlreadyExists for a series', () => {
  const { c, recordAt } = recording();
  const answers = [status(500, 'InternalError'), status(404, 'NotFound')];
  answers.push(status(409, 'AlreadyExists'), status(500, 'InternalError'));
  const verbs: string[] = [];
  c.endpoint.intercept = ({ call: { verb } }) => answers[verbs.push(verb) - 1];
  recordAt([1, 2]);
  c.run(300 * S);
  assert.deepEqual(verbs, ['create', 'patch', 'create', 'patch']);
});

test('beyond 100,000 unsent events new ones are lost', () => {
  const { c, recorder, objects, log, dropped } = recording({ qps: 50, burst: 100 }, 100_007);
  for (const object of objects) recorder.record(object, 'Scheduled');
  c.run(10.01 * S);
  // A burst of 100, plus 10 s at 50 QPS.
  assert.deepEqual([log.length, dropped()], [600, 7]);
});

test('a restart clears all Event series and resets the cleanup timer', () => {
  const { c, process, log, recordAt } = recording();
  recordAt([1, 2, 201, 202]);
  c.at(50 * S, () => process.stop());
  c.at(100 * S, () => process.start());
  c.run(1000 * S);
  assert.deepEqual(log.slice(0, 4), ['create 1', 'patch 2', 'create 201', 'patch 202']);
  assert.match(log.slice(4).join(), /^patch 82\d$/);
});

test.run();
