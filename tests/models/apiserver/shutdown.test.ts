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

/** A server that is not started again; `story` is what its clients are told, and its end. */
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

test('A server that shuts down stops listening after its delay, and finishes what it has.', () => {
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

test('An open watch goes on, and keeps the process for the time that a request may take.', () => {
  for (const [requestTimeoutNs, supervisor, end] of [
    [60 * S, 'systemd', '61 exit'],
    [20 * S, 'kubelet', '21 exit'],
    // SIGKILL comes after the 30 s of a pod, or the 90 s of a unit.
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

test('The process ends with its last watch.', () => {
  const { t, server, story } = open({});
  t.send({ ...WATCH, timeoutNs: 7 * S });
  t.at(S, () => server.shutdown());
  t.until(100 * S);
  assert.deepEqual(story, ['1 goaway -1', '7 exit']);
});

test('With a grace period watches are ended evenly within it, at least 200 a second.', () => {
  // 100 watches at 200 a second; 100 of 40 members at 4000 / 10 s. Half are gone at half the time.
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

test('With Retry-After it listens and refuses until it is idle, and watches have 2 s more.', () => {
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
