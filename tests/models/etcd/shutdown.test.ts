/** Tests etcd member shutdown, from SIGTERM to process exit. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { fault, freeCpu, S, workload } from '../../support/scenario.ts';
import { above, assertShape } from '../../support/shape.ts';
import { open, simulate } from './bed.ts';

const test = suite('etcd/shutdown');

const prefix = '/watched';
const term = (target: string) => fault(3000, { kind: 'restart', target, graceful: true });
const watcher = (target: string) =>
  workload({ name: 'watchers', op: 'watch', prefix, clients: 1, target });
const puts = workload({ prefix, ratePerSecond: 10, arrivals: 'constant', target: 'etcd/2' });

// Draining takes 5 s + 2 election timeouts. The transfer then takes one heartbeat interval.
test('a stopping leader serves open watches for 7 s before it transfers leadership', () => {
  const bed = open({
    workload: [{ ...puts, stopNs: 9.95 * S }, watcher('etcd/0')],
    faults: [term('etcd/0')],
    horizon: 12_000,
    warmup: 0,
  });
  bed.to(9999);
  assert.equal(bed.etcd.elections, 0);
  assert.equal(bed.member(0).watches.open.length, 1);
  const o = bed.end();
  assert.deepEqual(o.times('killed'), [10_100]);
  assert.equal(o.counter('wavetank_watch_events_total'), o.outcomes('puts').ok);
});

// A put takes a sync of 100 ms and half a round trip each way, from 2,950 to 3,052 ms.
test('a stopping member finishes in-flight requests, refuses new ones and exits', () => {
  const once = (name: string, atMs: number) =>
    workload({ name, clients: 1, startNs: atMs * 1e6, stopNs: (atMs + 1) * 1e6 });
  const o = simulate({
    members: 1,
    fsync: 100,
    clientRtt: 2,
    constants: freeCpu,
    workload: [once('before', 2950.5), once('after', 3010)],
    faults: [term('etcd/0')],
    horizon: 4000,
  });
  assert.deepEqual(o.outcomes('before'), { ok: 1 });
  assert.deepEqual(Object.keys(o.outcomes('after')), ['refused']);
  assert.deepEqual(o.times('killed'), [3053]);
});

// Dials at 3 s and 1, 2.6, 5.2 and 9.3 s later, each pause +-20 %: the member is back after 7.3 s.
test('client redial backoff starts at SIGTERM and does not reset when the member exits', () => {
  const bed = open({
    workload: [puts, watcher('etcd/1')],
    faults: [term('etcd/1')],
    horizon: 16_000,
  });
  const [port] = bed.etcd.ports.values();
  bed.to(3001);
  assert.equal(port.isConnected(1), false);
  bed.until(() => port.isConnected(1), 'connected');
  assert.equal(Math.round(bed.now()), 13_054);
});

test('killing a draining member cancels its graceful restart', () => {
  const bed = open({
    workload: [puts, watcher('etcd/1')],
    faults: [term('etcd/1')],
    horizon: 12_000,
  });
  bed.at(5000, () => bed.etcd.kill(1, false));
  const o = bed.end();
  assert.deepEqual([o.times('killed'), o.times('started')], [[5000], []]);
});

test('upgrade downtime starts after the member has drained its watches', () => {
  const bed = open({ workload: [puts, watcher('etcd/1')], horizon: 23_000 });
  bed.at(3000, () => bed.etcd.operations.upgrade('3.6', 2 * S));
  const o = bed.end();
  assert.deepEqual(
    [o.times('killed', 'etcd/1'), o.times('started', 'etcd/1')],
    [[10_000], [12_000]],
  );
  assertShape(o.times('killed', 'etcd/2'), [above(12_000)]);
});

test.run();
