import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type EventRecord, metaOf } from '../../../spec/objects/index.ts';
import { type FakeCluster, fakeCluster } from '../../support/fake-cluster.ts';
import { status } from '../../support/fake-store.ts';

const test = suite('event recorders');
const S = 1e9;

function recording(c: FakeCluster, timeoutNs = Infinity) {
  const client = c.library.client(c.clientOptions('kube-scheduler/events', { timeoutNs }));
  const recorder = c.library.recorder(client);
  const objects = Array.from({ length: 2000 }, (_, i) => ({
    resource: 'configmaps' as const,
    meta: metaOf(c.uids, 0, { name: `x${i}`, namespace: 'd' }),
    bytes: 100,
    resourceVersion: 0,
  }));
  return { recorder, objects, events: () => c.store.all<EventRecord>('events') };
}

test('a repeated Event increments the count of the existing one', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  for (let i = 0; i < 5; i++) recorder.record(objects[0], 'FailedScheduling');
  recorder.record(objects[0], 'Preempted');
  recorder.record(objects[1], 'FailedScheduling');
  c.run(S);
  assert.deepEqual(
    events().map((e) => [e.regarding, e.reason, e.count]),
    [
      ['d/x0', 'FailedScheduling', 5],
      ['d/x0', 'Preempted', 1],
      ['d/x1', 'FailedScheduling', 1],
    ],
  );
});

test('forgetting an object does not affect objects with the same UID prefix', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  const both = [objects[0], objects.find(({ meta }) => meta.uid === 10 * objects[0].meta.uid)!];
  for (const object of both) recorder.record(object, 'Pulled');
  recorder.forget(both[0]);
  for (const object of both) recorder.record(object, 'Pulled');
  c.run(S);
  assert.deepEqual(
    events().map((e) => e.count),
    [1, 2, 1],
  );
});

test('aggregates similar Events from the tenth distinct message on', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  for (let i = 0; i < 20; i++) recorder.record(objects[0], 'Failed', `message ${i}`);
  c.run(S);
  assert.deepEqual(
    events().map((e) => e.count),
    [1, 1, 1, 1, 1, 1, 1, 1, 1, 11],
  );
});

test('from 1.32, the spam filter limits Warning and Normal Events separately', () => {
  const counts = (version: string) => {
    const c = fakeCluster({ version });
    const { recorder, objects, events } = recording(c);
    for (const [i, type] of (['Normal', 'Warning', 'Warning', 'Normal'] as const).entries()) {
      for (let n = 0; n < 20; n++) recorder.record(objects[0], `Reason${i}`, '', type);
    }
    c.run(S);
    return events().map((e) => e.count);
  };
  assert.deepEqual(counts('1.30'), [20, 5]);
  assert.deepEqual(counts('1.32'), [20, 20, 5, 5]);
});

test('the spam filter allows 25 Events per object, then one every 5 minutes', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  const total = () => events().reduce((sum, e) => sum + e.count, 0);
  for (let i = 0; i < 40; i++) recorder.record(objects[0], 'BackOff');
  recorder.record(objects[1], 'BackOff');
  c.run(S);
  assert.equal(total(), 26);
  c.run(301 * S);
  for (let i = 0; i < 40; i++) recorder.record(objects[0], 'BackOff');
  c.run(302 * S);
  // One more Event is sent, and its count includes the 15 that were filtered.
  assert.equal(c.endpoint.calls.length, 27);
  assert.equal(total(), 26 + 15 + 1);
});

test('drops Events when 1000 are queued', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  for (const object of objects) recorder.record(object, 'Created');
  c.run(60 * S);
  assert.equal(events().length, 1000);
});

test('tries an Event that times out 12 times, at most 10 s apart', () => {
  const c = fakeCluster();
  const { recorder, objects } = recording(c, S);
  const times: number[] = [];
  c.endpoint.intercept = () => {
    times.push(c.sim.nowNs / S);
    return 'never';
  };
  recorder.record(objects[0], 'Created');
  c.run(600 * S);
  assert.equal(times.length, 12);
  // Each try takes the client's timeout of 1 s.
  assert.ok(times[1] - times[0] < 11.1);
  for (let i = 2; i < 12; i++) assert.ok(Math.abs(times[i] - times[i - 1] - 11) < 0.01);
});

test('does not retry after a 403', () => {
  const c = fakeCluster();
  const { recorder, objects } = recording(c);
  c.endpoint.intercept = () => status(403, 'NamespaceTerminating');
  recorder.record(objects[0], 'Created');
  c.run(600 * S);
  assert.equal(c.endpoint.calls.length, 1);
});

test('recreates an expired Event', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  recorder.record(objects[0], 'Created');
  c.run(S);
  c.endpoint.now({ verb: 'deletecollection', resource: 'events' });
  recorder.record(objects[0], 'Created');
  c.run(2 * S);
  assert.deepEqual(
    events().map((e) => e.count),
    [2],
  );
});

test('a 500 is not retried and does not delay later Events', () => {
  const c = fakeCluster();
  const { recorder, objects } = recording(c);
  c.endpoint.intercept = () => status(500, 'InternalError');
  for (const object of objects.slice(0, 3)) recorder.record(object, 'Created');
  c.run(S);
  assert.equal(c.endpoint.calls.length, 3);
  c.run(600 * S);
  assert.equal(c.endpoint.calls.length, 3);
});

test('Events that the spam filter will drop still fill the queue', () => {
  const c = fakeCluster();
  const { recorder, objects, events } = recording(c);
  for (let i = 0; i < 1000; i++) recorder.record(objects[0], 'BackOff');
  recorder.record(objects[1], 'Created');
  c.run(60 * S);
  assert.deepEqual(
    events().map((e) => e.count),
    [25],
  );
});

test('the spam filter applies when an Event leaves the queue', () => {
  const c = fakeCluster();
  const { recorder, objects } = recording(c, 601 * S);
  for (let i = 0; i < 25; i++) recorder.record(objects[0], 'BackOff');
  c.run(S);
  c.endpoint.intercept = () => (c.sim.nowNs < 2 * S ? 'never' : null);
  recorder.record(objects[1], 'Created');
  for (let i = 0; i < 5; i++) recorder.record(objects[0], 'BackOff');
  c.run(700 * S);
  // Two attempts for the Event that hung. Ten minutes refill tokens for two of the five others.
  assert.equal(c.endpoint.calls.length, 25 + 2 + 2);
});

test.run();
