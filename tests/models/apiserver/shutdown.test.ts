/** Tests API server shutdown, from SIGTERM to process exit. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { ApiCall } from '../../../spec/objects/index.ts';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';
import { apiServerDefaults, TestServers } from '../../support/api-servers.ts';
import { MS, S } from '../../support/scenario.ts';

const test = suite('apiserver/shutdown');
const WATCH: ApiCall = { verb: 'watch', resource: 'leases', resourceVersion: 1 };
const GET: ApiCall = { verb: 'get', resource: 'leases', path: 'ns/l' };

/** Starts a server that never restarts. `story` logs its GOAWAY frames and its exit. */
function open(changes: Partial<ApiServerScenario>, supervisor: 'kubelet' | 'systemd' = 'systemd') {
  const replicas = [{ ...apiServerDefaults.replicas[0], supervisor }];
  const t = new TestServers({ scenario: { ...changes, replicas } });
  const [server] = t.servers.replicas;
  t.servers.setRestart(server.name, false);
  const story: string[] = [];
  const note = (what: string) => story.push(`${t.sim.nowNs / S} ${what}`);
  server.onDisconnect((kind, connection) => kind === 'goaway' && note(`goaway ${connection}`));
  server.onStop((drained) => note(drained ? 'exit' : 'killed'));
  return { t, server, story };
}

test('stops listening after the shutdown delay and finishes in-flight requests', () => {
  const { t, server, story } = open({ shutdownDelayNs: 10 * S });
  t.storages[0].delayNs = 5 * S;
  t.until(6 * S);
  server.shutdown();
  assert.deepEqual([server.isReady, server.isListening], [false, true]);
  t.until(14 * S);
  const last = t.send(GET);
  t.until(17 * S);
  assert.equal(server.isListening, false);
  const late = t.send(GET);
  t.until(30 * S);
  assert.deepEqual([last.result?.code, last.atNs], [404, 19 * S]);
  assert.deepEqual([late.result?.code, late.result?.retryAfterS], [503, 1]);
  assert.deepEqual(story, ['16 goaway -1', '19 exit']);
});

test('an open watch delays the exit by up to the request timeout', () => {
  for (const [requestTimeoutNs, supervisor, end] of [
    [60 * S, 'systemd', '61 exit'],
    [20 * S, 'kubelet', '21 exit'],
    // The kubelet sends SIGKILL after 30 s, systemd after 90 s.
    [60 * S, 'kubelet', '31 killed'],
    [300 * S, 'systemd', '91 killed'],
  ] as const) {
    const { t, server, story } = open({ requestTimeoutNs }, supervisor);
    const watch = t.send(WATCH);
    t.at(S, () => server.shutdown());
    t.at(11 * S, () => t.store.put(t.object('leases', 'ns/l')));
    t.until(400 * S);
    assert.deepEqual([watch.events.length, watch.ended], [1, null]);
    assert.deepEqual(story, ['1 goaway -1', end]);
  }
});

test('the process exits when its last watch ends', () => {
  const { t, server, story } = open({});
  t.send({ ...WATCH, timeoutNs: 7 * S });
  t.at(S, () => server.shutdown());
  t.until(100 * S);
  assert.deepEqual(story, ['1 goaway -1', '7 exit']);
});

test('closes watches evenly over the grace period, at least 200 per second', () => {
  // 100 watches close at 200 per second, and 100 x 40 over 10 s. Half are closed at half time.
  for (const [members, tookNs] of [
    [1, 500 * MS],
    [40, 10 * S],
  ]) {
    const { t, server, story } = open({ shutdownWatchGraceNs: 10 * S });
    const watches = Array.from({ length: 100 }, () => t.send({ ...WATCH, members }));
    t.at(S, () => server.shutdown());
    t.until(S + tookNs / 2 - MS);
    assert.equal(watches.filter(({ ended }) => ended === '').length, 50);
    t.until(100 * S);
    assert.deepEqual(story, ['1 goaway -1', `${1 + tookNs / S} exit`]);
  }
});

test('shutdown-send-retry-after returns 429 until idle, then gives watches 2 s', () => {
  const { t, server, story } = open({ shutdownSendsRetryAfter: true });
  t.send(WATCH);
  t.until(S);
  t.storages[0].delayNs = 5 * S;
  t.send(GET);
  server.shutdown();
  t.until(3 * S);
  assert.equal(server.isListening, true);
  const late = t.send(GET, { connection: 7 });
  t.until(100 * S);
  assert.deepEqual([late.result?.code, late.result?.retryAfterS], [429, 5]);
  assert.deepEqual(story, ['3 goaway 7', '6 goaway -1', '8 exit']);
});

test.run();
