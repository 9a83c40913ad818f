/** Tests watches, probes and the API server's process lifecycle. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { makeEvent } from '../../../models/apiserver/cacher/event-view.ts';
import type { Arrival } from '../../../models/apiserver/request/held-requests.ts';
import type { ApiCall } from '../../../spec/objects/index.ts';
import {
  admin,
  apiServerDefaults,
  freeServer,
  somebody,
  TestServers,
} from '../../support/api-servers.ts';
import { MS, S } from '../../support/scenario.ts';

const test = suite('apiserver/lifecycle');
const WATCH: ApiCall = { verb: 'watch', resource: 'leases', resourceVersion: 1 };
const GET: ApiCall = { verb: 'get', resource: 'leases', path: 'ns/l' };
const [replica] = apiServerDefaults.replicas;

function seats(t: TestServers, level: string): number {
  const labels = { instance: 'kube-apiserver/0', priority_level: level };
  return t.metrics.level('apiserver_flowcontrol_current_executing_seats', labels).value;
}

// --- Watches -------------------------------------------------------------------------------------

test('a watch receives changes until its client stops it', () => {
  const t = new TestServers();
  const answer = t.send(WATCH);
  t.until(S);
  assert.deepEqual([answer.result?.code, t.servers.replicas[0].watchCount], [200, 1]);
  const lease = t.store.put(t.object('leases', 'ns/l'));
  assert.deepEqual(
    answer.events.map((e) => [e.type, e.object]),
    [['ADDED', lease]],
  );
  answer.watch!.stop();
  t.store.put({ ...lease, resourceVersion: 0 });
  assert.deepEqual([answer.events.length, t.servers.replicas[0].watchCount], [1, 0]);
  assert.equal(t.store.watches.size, 0);
  assert.equal(answer.ended, null);
});

test('a watch that is stopped during setup never opens', () => {
  const t = new TestServers();
  const answer = t.send(WATCH);
  answer.watch!.stop();
  t.until(S);
  assert.deepEqual([answer.result, t.store.watches.size, seats(t, 'node-high')], [null, 0, 0]);
});

test('a watch ends after the time that its client asked for', () => {
  const t = new TestServers();
  const answer = t.send({ ...WATCH, timeoutNs: 300 * S });
  t.until(300 * S);
  assert.equal(answer.ended, null);
  t.until(301 * S);
  assert.equal(answer.ended, '');
});

test('a watch without a timeout ends after 30 to 60 minutes', () => {
  const t = new TestServers();
  const answers = Array.from({ length: 50 }, (_, i) => t.send(WATCH, { connection: i }));
  t.until(1800 * S);
  assert.ok(answers.every((a) => a.ended === null));
  t.until(2700 * S);
  const half = answers.filter((a) => a.ended !== null).length;
  assert.ok(half > 12 && half < 38, String(half));
  t.until(3601 * S);
  assert.ok(answers.every((a) => a.ended === ''));
});

test('a watch holds its seats until its initial events are sent', () => {
  const t = new TestServers();
  t.store.put(t.object('leases', 'ns/l'));
  t.storages[0].delayNs = 5 * S;
  const answer = t.send({ verb: 'watch', resource: 'leases', sendInitialEvents: true });
  t.until(4 * S);
  assert.equal(seats(t, 'node-high'), 1);
  t.until(6 * S);
  assert.deepEqual([seats(t, 'node-high'), answer.events.length], [0, 2]);
});

test('a WatchList takes the seats of a list; from 1.35 so does a watch from version 0', () => {
  const width = (version: string, sendInitialEvents: boolean) => {
    const t = new TestServers({ version });
    // 400 objects of 1 kB take four seats, whether estimated by count or by size.
    for (let i = 0; i < 400; i++) t.store.put(t.object('leases', `ns/l${i}`, { bytes: 1000 }));
    t.storages[0].delayNs = 5 * S;
    t.send({ verb: 'watch', resource: 'leases', sendInitialEvents });
    t.until(S);
    return seats(t, 'node-high');
  };
  const widths = (sendInitialEvents: boolean) =>
    ['1.31', '1.32', '1.33', '1.34', '1.35'].map((version) => width(version, sendInitialEvents));
  assert.deepEqual(widths(true), [1, 4, 1, 4, 4]);
  assert.deepEqual(widths(false), [1, 1, 1, 1, 4]);
});

test('a watch that predates the simulation costs no CPU and is not counted as a request', () => {
  const t = new TestServers({ constants: {} });
  const [server] = t.servers.replicas;
  let accepted = Number.NaN;
  server.handle({
    call: { ...WATCH, members: 10 },
    user: admin,
    deadlineNs: Infinity,
    connection: 9,
    preloaded: true,
    sink: { send: () => true, end: () => {} },
    respond: () => {
      accepted = t.sim.nowNs;
    },
  });
  t.until(S);
  assert.deepEqual([accepted, server.watchCount], [MS, 10]);
  assert.equal(server.process.host.cpu.runnable(), 0);
  assert.ok(!t.results.counters.some((c) => c.name === 'apiserver_request_total'));
});

test('sends GOAWAY with the configured probability', () => {
  const t = new TestServers({ scenario: { goawayChance: 0.02 } });
  t.store.put(t.object('leases', 'ns/l'));
  const told: string[] = [];
  t.servers.replicas[0].onDisconnect((kind, connection) => told.push(`${kind} ${connection}`));
  for (let i = 0; i < 5000; i++) t.send(GET, { connection: i, user: admin });
  t.until(S);
  assert.ok(told.length > 60 && told.length < 140, String(told.length));
  assert.match(told[0], /^goaway \d+$/);
});

test('a probe never triggers a GOAWAY on other connections', () => {
  const t = new TestServers({ scenario: { goawayChance: 1 } });
  const told: number[] = [];
  t.servers.replicas[0].onDisconnect((_, connection) => told.push(connection));
  t.send({ verb: 'get', resource: 'pods', subresource: 'healthz' }, { connection: -2 });
  t.send(GET, { connection: 3 });
  assert.deepEqual(told, [3]);
});

// --- Probes --------------------------------------------------------------------------------------

test('/readyz fails without etcd and, since 1.36, until watch caches have been filled.', () => {
  const code = (version: string, etcdHealthy: boolean, isReady: boolean) => {
    const t = new TestServers({ version });
    Object.assign(t.storages[0], { etcdHealthy, isReady });
    t.servers.replicas[0].kill();
    t.until(30 * S);
    return t.ask({ verb: 'get', resource: 'pods', subresource: 'healthz' }).code;
  };
  assert.deepEqual(
    [code('1.36', true, true), code('1.36', true, false), code('1.35', true, false)],
    [200, 500, 200],
  );
  assert.equal(code('1.35', false, true), 500);
});

test('a server becomes ready no sooner than 1.3 s after it starts listening', () => {
  for (const version of ['1.28', '1.36']) {
    const t = new TestServers({ version, constants: { ...freeServer, 'apiserver.startNs': S } });
    const [server] = t.servers.replicas;
    server.kill();
    // systemd restarts the server after 5 s, and it listens 1 s later.
    t.until(7299 * MS);
    assert.deepEqual([server.isListening, server.isReady], [true, false]);
    t.until(7300 * MS);
    assert.equal(server.isReady, true);
  }
});

const every10s = { initialDelayNs: 10 * S, periodNs: 10 * S, timeoutNs: 15 * S };
const probes = {
  startup: { ...every10s, failureThreshold: 3 },
  liveness: { ...every10s, failureThreshold: 8 },
  readiness: null,
};

/** Runs the API server as a static pod. `stops` collects its exit times in seconds. */
function staticPod(version = '1.35') {
  const supervised = { ...replica, supervisor: 'kubelet' as const, probes };
  const t = new TestServers({ version, scenario: { replicas: [supervised] } });
  const stops: number[] = [];
  t.servers.replicas[0].onStop(() => stops.push(t.sim.nowNs / S));
  return { t, stops };
}

test('the kubelet restarts a server after 8 consecutive /livez failures', () => {
  const { t, stops } = staticPod();
  t.until(5 * S);
  t.storages[0].etcdHealthy = false;
  t.until(60 * S);
  t.storages[0].etcdHealthy = true;
  t.until(100 * S);
  // At most 6 probes failed, below the threshold of 8.
  assert.deepEqual(stops, []);
  t.storages[0].etcdHealthy = false;
  t.until(211 * S);
  // Probe 1 fails within 10 s, probe 8 70 s later. Without etcd, exit takes the full 30 s grace.
  assert.equal(stops.length, 1);
  assert.ok(stops[0] >= 200 && stops[0] <= 210, String(stops[0]));
  t.storages[0].etcdHealthy = true;
  t.until(220 * S);
  assert.equal(t.servers.replicas[0].state, 'running');
});

test('a starting server exits 1 minute after it listens if etcd does not respond', () => {
  const t = new TestServers();
  const [server] = t.servers.replicas;
  server.kill();
  server.onStart(() => {
    t.storages[0].etcdHealthy = false;
  });
  let stoppedNs = 0;
  server.onStop(() => {
    stoppedNs ||= t.sim.nowNs;
  });
  t.until(100 * S);
  assert.ok(stoppedNs > 61 * S && stoppedNs < 68 * S, String(stoppedNs));
});

test('a hung server is killed 30 s after its eighth failed liveness probe', () => {
  const { t, stops } = staticPod();
  t.until(5 * S);
  t.servers.replicas[0].pause();
  t.until(200 * S);
  // The first probe starts within 10 s. Each probe's TLS handshake times out after 10 s.
  const since = stops[0] - 5 - 8 * 10 - 30;
  assert.ok(since >= 0 && since <= 10, String(stops));
});

test('from 1.36, caches that fill too slowly for the startup probe cause a crash loop', () => {
  const ended = (version: string) => {
    const { t, stops } = staticPod(version);
    t.storages[0].isReady = false;
    t.servers.replicas[0].kill();
    t.until(200 * S);
    return stops;
  };
  assert.deepEqual(ended('1.35'), [0]);
  // The first of 3 probes runs 10 to 20 s after each start. Restarts are immediate until the
  // backoff exceeds the container's run time: 80 s, after the fourth kill.
  const [, ...killed] = ended('1.36');
  const gaps = killed.map((atS, i) => atS - [0, ...killed][i]);
  assert.equal(gaps.length, 4, String(gaps));
  for (const gapS of gaps) assert.ok(gapS > 30 && gapS < 41.3, String(gaps));
});

// --- Processes -----------------------------------------------------------------------------------

test('a server renews its identity Lease about every 10 s', () => {
  const t = new TestServers();
  t.until(100 * S);
  const path = 'kube-system/apiserver-kube-apiserver-0';
  const calls = t.storages[0].calls.filter((c) => c.includes('apiserver'));
  assert.deepEqual(calls.slice(0, 3), [
    `get leases ${path}`,
    `create leases ${path}`,
    `update leases ${path}`,
  ]);
  // 9 renewals in 100 s. The first takes two calls, a get and a create.
  assert.equal(calls.length, 10);
});

test('a server stops when its host loses power and starts when the host boots', () => {
  const t = new TestServers();
  const [server] = t.servers.replicas;
  t.until(S);
  server.process.host.crash();
  assert.equal(server.state, 'down');
  t.until(60 * S);
  assert.equal(server.state, 'down');
  server.process.host.boot();
  t.until(70 * S);
  assert.equal(server.state, 'running');
});

test('a server on a paused host responds when the host resumes', () => {
  const t = new TestServers();
  t.store.put(t.object('leases', 'ns/l'));
  const { host } = t.servers.replicas[0].process;
  t.until(S);
  host.pause();
  const get = t.send(GET);
  t.until(3 * S);
  host.resume();
  t.until(4 * S);
  assert.equal(get.atNs, 3 * S + MS);
});

test('a killed server drops its requests, resets its connections and restarts', () => {
  const constants = { ...freeServer, 'apiserver.startNs': 3 * S, 'apiserver.startCpuNs': S };
  const t = new TestServers({ constants });
  t.store.put(t.object('leases', 'ns/l'));
  const [server] = t.servers.replicas;
  const told: string[] = [];
  server.onDisconnect((kind, connection) => told.push(`${kind} ${connection}`));
  const get = t.send(GET);
  const watch = t.send(WATCH);
  t.until(MS / 2);
  server.kill();
  assert.deepEqual([told, server.isListening], [['reset -1'], false]);
  // systemd restarts the server after 5 s, and it listens 3 s later.
  t.until(7 * S);
  assert.deepEqual([server.state, server.handle.length], ['starting', 1]);
  t.until(9 * S);
  assert.equal(server.state, 'running');
  assert.deepEqual([get.result, watch.result, watch.ended], [null, null, null]);
  assert.deepEqual([server.requestsInFlight, server.watchCount], [0, 0]);
  assert.equal(t.ask(GET).code, 200);
});

test('a restart frees the seats of in-flight requests', () => {
  const t = new TestServers();
  t.store.put(t.object('leases', 'ns/l'));
  t.storages[0].delayNs = 100 * S;
  for (let i = 0; i < 300; i++) t.send(GET, { connection: i });
  t.until(S);
  assert.ok(seats(t, 'node-high') > 50);
  t.servers.replicas[0].kill();
  t.until(10 * S);
  assert.equal(seats(t, 'node-high'), 0);
  t.storages[0].delayNs = MS;
  const answers = Array.from({ length: 50 }, (_, i) => t.send(GET, { connection: 1000 + i }));
  t.until(200 * S);
  assert.ok(answers.every((a) => a.atNs === 10 * S + MS));
});

test('a paused server handles pending requests when it resumes', () => {
  const t = new TestServers();
  t.store.put(t.object('leases', 'ns/l'));
  const [server] = t.servers.replicas;
  server.pause();
  const get = t.send(GET);
  const gone = t.send(WATCH);
  const watch = t.send(WATCH);
  t.until(5 * S);
  assert.equal(get.result, null);
  gone.watch!.stop();
  server.resume();
  t.until(6 * S);
  assert.deepEqual([get.atNs, watch.atNs, gone.result], [5 * S + MS, 5 * S + MS, null]);
  watch.watch!.stop();
  assert.equal(server.watchCount, 0);
});

test('a watch sent to a paused server reports bookmarks once it opens', () => {
  const t = new TestServers();
  t.servers.replicas[0].pause();
  const { watch } = t.send(WATCH);
  // A paused server holds each request as an Arrival until it resumes.
  const arrival = watch as Arrival;
  assert.equal(arrival.lastBookmark(), null);
  const bookmark = makeEvent('BOOKMARK', null, 7);
  arrival.watch = { resume: () => {}, stop: () => {}, lastBookmark: () => bookmark };
  assert.equal(arrival.lastBookmark(), bookmark);
});

test('from 1.33, streamed list encoding needs no buffer', () => {
  const bytes = (version: string) => {
    const t = new TestServers({ version });
    for (let i = 0; i < 10; i++) t.store.put(t.object('pods', `a/p${i}`, { bytes: 1e7 }));
    t.until(S);
    const before = t.servers.replicas[0].process.memoryBytes;
    t.send({ verb: 'list', resource: 'pods' });
    t.until(S + 10 * MS);
    return t.servers.replicas[0].process.memoryBytes - before;
  };
  // 1.32 needs twice the list's size. 1.33 needs twice 30 % of a live heap of 103.6 MB.
  // The request itself and the structs of 10 pods add 0.2 MB.
  const megabytes = ['1.32', '1.33'].map((version) => Math.round(bytes(version) / 1e5) / 10);
  assert.deepEqual(megabytes, [200.2, 62.3]);
});

test('concurrent large lists get the server OOM-killed', () => {
  const limited = { ...replica, memoryLimitBytes: 1.5e9 };
  const constants = { ...freeServer, 'apiserver.baseMemoryBytes': 3e8 };
  const scenario = { replicas: [limited] };
  const t = new TestServers({ scenario, constants, version: '1.32' });
  t.storages[0].cacheBytes = 28e6;
  // 200 MB per list with headroom, 250 MB of cache, 300 MB base: five lists exceed 1.5 GB.
  for (let i = 0; i < 10; i++) t.store.put(t.object('pods', `a/p${i}`, { bytes: 1e7 }));
  const [server] = t.servers.replicas;
  t.until(2 * S);
  const list = (n: number) => {
    for (let i = 0; i < n; i++) t.send({ verb: 'list', resource: 'pods' }, { connection: i });
  };
  list(4);
  t.until(3 * S);
  assert.equal(server.state, 'running');
  t.until(4 * S);
  list(5);
  t.until(5 * S);
  assert.equal(server.state, 'down');
  assert.ok(t.results.events.some((e) => e.kind === 'oomKill'));
});

test('stopping a rejected watch does not affect the next request', () => {
  const t = new TestServers({
    scenario: {
      maxRequestsInFlight: 10,
      maxMutatingRequestsInFlight: 10,
      requestTimeoutNs: 32 * S,
    },
  });
  t.storages[0].delayNs = 30 * S;
  const by = (connection: number) => ({ user: somebody, connection });
  // Occupy all seats of the priority level, so that later requests queue.
  for (let i = 0; i < 12; i++) t.send(GET, by(100 + i));
  t.until(0.5 * S);
  const all: ApiCall = { verb: 'watch', resource: 'leases', sendInitialEvents: true };
  const watch = t.send(all, by(1));
  t.until(9 * S);
  assert.equal(watch.result?.code, 429);
  const other = t.send(GET, by(2));
  t.until(9.5 * S);
  // The client stops the watch as if the 429 had not reached it yet.
  watch.watch!.stop();
  t.until(100 * S);
  assert.equal(other.result?.code, 404);
});

test.run();
