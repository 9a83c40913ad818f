import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type FakeCluster, fakeCluster } from '../../support/fake-cluster.ts';
import { status } from '../../support/fake-store.ts';

const test = suite('reflector requests');
const MS = 1e6;
const S = 1e9;

function start(c: FakeCluster): void {
  const factory = c.library.informers(c.library.client(c.clientOptions('agent/0')), null);
  factory.informer('configmaps');
  factory.start(false);
}

test('a watch whose connection fails its ping is followed by a list, not by another watch', () => {
  const c = fakeCluster();
  start(c);
  c.run(10 * S);
  const [a, b] = [c.network.host('control-plane'), c.network.host('kube-apiserver/0')];
  const cut = c.network.partition([a], [b], { mode: 'blackhole' });
  // The ping fails 45 s after the last frame.
  c.at(46 * S, () => c.network.heal(cut));
  c.run(60 * S);
  assert.deepEqual(
    c.endpoint.calls.map((call) => `${call.verb} ${call.consistency ?? ''}`),
    ['list any', 'watch ', 'list notOlderThan', 'watch '],
  );
});

test('watches neither wait for a token of their client nor take one', () => {
  const c = fakeCluster({ version: '1.35' });
  const client = c.library.client(c.clientOptions('agent/0', { qps: 1, burst: 1 }));
  const factory = c.library.informers(client, null);
  for (const resource of ['pods', 'nodes', 'services'] as const) factory.informer(resource);
  factory.start(false);
  client.call({ verb: 'get', resource: 'configmaps', path: 'd/a' }, () => {});
  c.run(10 * MS);
  assert.deepEqual(
    c.endpoint.calls.map((call) => call.verb),
    ['watch', 'watch', 'watch', 'get'],
  );
});

/** Verb and consistency of the calls that arrive within 100 ms, far less than any back-off. */
function callsAtOnce(c: FakeCluster): string[] {
  const before = c.endpoint.calls.length;
  c.run(c.sim.nowNs + 100 * MS);
  return c.endpoint.calls.slice(before).map((call) => `${call.verb} ${call.consistency ?? ''}`);
}

test('a failed WatchList falls back to a LIST at once, except after a 429', () => {
  const after = (code: number, reason: string) => {
    const c = fakeCluster({ version: '1.35' });
    c.endpoint.intercept = (r) => (r.call.sendInitialEvents ? status(code, reason) : null);
    start(c);
    return callsAtOnce(c).slice(1);
  };
  assert.deepEqual(after(500, 'InternalError'), ['list any', 'watch ']);
  assert.deepEqual(after(429, 'TooManyRequests'), []);
});

test('a list of an expired version is retried at once as an unpaged consistent list', () => {
  for (const version of ['1.34', '1.35']) {
    const c = fakeCluster({ version });
    start(c);
    c.run(2 * S);
    const times: number[] = [];
    c.endpoint.intercept = (r) => {
      times.push(c.sim.nowNs);
      return r.call.consistency === 'consistent' ? null : status(410, 'Expired');
    };
    const before = c.endpoint.calls.length;
    c.endpoint.endWatches();
    c.run(4 * S);
    // The calls are the watch, a list after the backoff, and another list one round trip later.
    const [, refused, next] = c.endpoint.calls.slice(before);
    assert.equal(refused.consistency, 'notOlderThan');
    assert.deepEqual([next?.consistency, next?.limit], ['consistent', undefined]);
    assert.ok(times[2] - times[1] < 2 * MS);
  }
});

test('the first streamed list names no version, so it is a consistent read', () => {
  const c = fakeCluster({ version: '1.35' });
  start(c);
  assert.deepEqual(callsAtOnce(c), ['watch consistent']);
});

test('a watch that is reset before it opens is retried after 1 s without a list', () => {
  const c = fakeCluster();
  c.endpoint.intercept = (r) => (r.call.verb === 'watch' ? 'never' : null);
  start(c);
  c.run(S);
  c.endpoint.crash();
  c.endpoint.restart();
  c.run(2 * S);
  assert.deepEqual(callsAtOnce(c), ['watch ']);
  assert.equal(c.endpoint.calls.length, 3);
});

// TLS handshakes time out at 10, 21, ... 65 s. Blackholed dials time out at 30 and 61 s.
test('a watch whose dial times out is retried after 1 s without backoff', () => {
  const arrivesS = (outage: (c: FakeCluster) => () => void, endNs: number) => {
    const c = fakeCluster({ version: '1.35' });
    let arrivedNs = 0;
    c.endpoint.intercept = () => {
      arrivedNs ||= c.sim.nowNs;
      return null;
    };
    c.at(endNs, outage(c));
    start(c);
    c.run(200 * S);
    return Math.round(arrivedNs / (100 * MS)) / 10;
  };
  const frozen = (c: FakeCluster) => {
    c.endpoint.freeze(true);
    return () => c.endpoint.freeze(false);
  };
  const cutOff = (c: FakeCluster) => {
    const [a, b] = [c.network.host('control-plane'), c.network.host('kube-apiserver/0')];
    const cut = c.network.partition([a], [b], { mode: 'blackhole' });
    return () => c.network.heal(cut);
  };
  assert.deepEqual([arrivesS(frozen, 65.5 * S), arrivesS(cutOff, 61.5 * S)], [66, 62]);
});

// Backoff doubles from 0.8 s to 30 s with up to 100 % jitter, so only the first delay is below 1.6
// s. It resets at the first failure after 120 s (within 180 s), four times in 600 s.
test('from 1.36, backoff resets every two minutes even without a success', () => {
  const series = (version: string) => {
    const c = fakeCluster({ version });
    const times: number[] = [];
    c.endpoint.intercept = () => {
      times.push(c.sim.nowNs);
      return status(429, 'TooManyRequests');
    };
    start(c);
    c.run(600 * S);
    return times.filter((atNs, i) => times[i + 1] - atNs < 1.6 * S).length;
  };
  assert.deepEqual(['1.35', '1.36'].map(series), [1, 5]);
});

test('a restarted informer has forgotten the backoff of its earlier life', () => {
  const c = fakeCluster({ version: '1.34' });
  const times: number[] = [];
  c.endpoint.intercept = () => {
    times.push(c.sim.nowNs);
    return status(429, 'TooManyRequests');
  };
  const factory = c.library.informers(c.library.client(c.clientOptions('agent/0')), null);
  factory.informer('configmaps');
  factory.start(false);
  c.run(60 * S);
  factory.stop();
  times.length = 0;
  factory.start(false);
  c.run(62 * S);
  // The first delay is 0.8 to 1.6 s. After a minute of failures it was at least 25 s.
  assert.equal(times.length, 2);
});

test.run();
