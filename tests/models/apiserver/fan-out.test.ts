/** Tests the API server's cost of sending a change to its watchers. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Encoding } from '../../../spec/objects/index.ts';
import {
  ANY,
  Answer,
  configMap,
  NO_CONDITIONS,
  openStorage,
  TestSink,
  touch,
  uids,
  watchOptions,
} from './storage-bed.ts';

const test = suite('apiserver/fan-out');

test('a watch that represents 100 watchers costs as much CPU as 100 watches', () => {
  const costOf = (watches: number, members: number): number => {
    const ids = uids();
    const bed = openStorage({ preload: [configMap(ids, 'a/one')], compaction: 0 });
    const maps = bed.storages[0].of('configmaps');
    bed.to(1000);
    const resourceVersion = bed.etcd.shared.keys.revision;
    const sinks = Array.from({ length: watches }, () => new TestSink());
    for (const sink of sinks)
      maps.watch(watchOptions(sink, { resourceVersion, members }), new Answer().accepted);
    bed.to(1200);
    const before = bed.cpuNs(0);
    maps.update('a/one', NO_CONDITIONS, touch, ANY, new Answer().done);
    bed.to(1900);
    assert.ok(sinks.every((s) => s.events.length === 1));
    return bed.cpuNs(0) - before;
  };
  const none = costOf(0, 1);
  const single = costOf(1, 1) - none;
  const hundred = costOf(100, 1) - none;
  const cohort = costOf(1, 100) - none;
  // Per watcher: 350 ns dispatch, 22 us, 1040 B at 2.6 ns. Encoded once: 500 B of fields and 500 B
  // of text.
  const eachNs = 350 + 22_000 + 1040 * 2.6;
  const onceNs = 19_000 * (500 / 1300) + 500 * 3 + 500 * 0.3;
  assert.ok(Math.abs(single - (eachNs + onceNs)) < 1, `${single}`);
  assert.ok(Math.abs(hundred - (100 * eachNs + onceNs)) < 1, `${hundred}`);
  assert.ok(Math.abs(cohort - hundred) < 1, `${cohort}`);
});

test('an event is encoded once for JSON watches and once for protobuf watches', () => {
  const costOf = (...encodings: Encoding[]): number => {
    const bed = openStorage({ preload: [configMap(uids(), 'a/one')], compaction: 0 });
    const maps = bed.storages[0].of('configmaps');
    bed.to(1000);
    const resourceVersion = bed.etcd.shared.keys.revision;
    for (const encoding of encodings)
      maps.watch(
        watchOptions(new TestSink(), { resourceVersion, encoding }),
        new Answer().accepted,
      );
    bed.to(1200);
    const before = bed.cpuNs(0);
    maps.update('a/one', NO_CONDITIONS, touch, ANY, new Answer().done);
    bed.to(1900);
    return bed.cpuNs(0) - before;
  };
  const first = costOf('json') - costOf();
  assert.equal(costOf('protobuf', 'json') - costOf('protobuf'), first);
  // 350 ns dispatch, 22 us, and 2.6 ns per byte. JSON adds 0.4 x 500 B of fields to the 1040 B.
  assert.equal(costOf('json', 'json') - costOf('json'), Math.round(22_350 + 1240 * 2.6));
});

test.run();
