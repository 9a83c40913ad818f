/** Tests what a starting API server lists from itself, and what waits for those lists. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { storeResult } from '../../../models/apiserver/storage/results.ts';
import type { ListOptions, StoreResult } from '../../../models/apiserver/storage/types.ts';
import type { ApiCall } from '../../../spec/objects/index.ts';
import { admin, serverCosts, TestServers } from '../../support/api-servers.ts';
import { MS, S } from '../../support/scenario.ts';

const test = suite('apiserver/own-informers');

/** Restarts a server at time 0. Each of its 1,000 pods takes 1 ms to encode, 2 ms to decode. */
function restarted(version: string): TestServers {
  const constants = {
    ...serverCosts({ encodeNs: MS }),
    'cacher.watcherBatchNs': 0,
    'clientGo.eventNs': 0,
    'clientGo.resultNs': 0,
    'clientGo.decodeByteNs': 400,
  };
  const t = new TestServers({ version, constants });
  for (let i = 0; i < 1000; i++) t.store.put(t.pod(`default/p${i}`));
  t.servers.replicas[0].kill();
  t.servers.replicas[0].start(false);
  return t;
}

function readyNs(t: TestServers): number {
  while (!t.servers.replicas[0].isReady) t.sim.advance(1);
  return t.sim.nowNs;
}

/** Stubs pod lists to return `results` in order. Returns the options of each call. */
function answerPods(t: TestServers, results: StoreResult[]): ListOptions[] {
  const asked: ListOptions[] = [];
  t.storages[0].of('pods').list = (o, done) => {
    const result = results[asked.push(o) - 1];
    t.storages[0].after(() => done(result));
  };
  return asked;
}

test('a server is ready once its pod informer syncs, which is faster with a streamed list', () => {
  // 1 ms of storage, 1 s to encode, 2 s to decode. From 1.35, encoding and decoding overlap.
  assert.equal(readyNs(restarted('1.34')), 3001 * MS);
  assert.equal(readyNs(restarted('1.35')), 2001 * MS);
});

test('/livez does not wait for informers, and a restart syncs them again', () => {
  const t = restarted('1.35');
  const probe = (path: string) =>
    t.ask({ verb: 'get', resource: 'pods', subresource: 'healthz', path }).code;
  t.until(1500 * MS);
  assert.deepEqual([probe('livez'), probe('readyz')], [200, 500]);
  t.servers.replicas[0].kill();
  t.servers.replicas[0].start(false);
  assert.equal(readyNs(t), 3501 * MS);
});

test('retries a rejected WatchList after its Retry-After', () => {
  const t = restarted('1.35');
  const asked = answerPods(t, [storeResult('notReady', { retryAfterS: 3 }), storeResult('ok')]);
  assert.equal(readyNs(t), 3002 * MS);
  assert.deepEqual([asked[1].consistency, asked[1].limit], ['consistent', 0]);
});

test('before 1.35, informers list in pages of 500 and start over 1 s after a failure', () => {
  const t = restarted('1.34');
  const page = storeResult('ok', { count: 500, bytes: 500 * 5000, continueAt: 7 });
  const asked = answerPods(t, [page, storeResult('expired'), page, { ...page, continueAt: 0 }]);
  // Four calls of 1 ms, three pages of 1.5 s, and a retry delay of 1 s.
  assert.equal(readyNs(t), 5504 * MS);
  assert.deepEqual(
    asked.map((o) => `${o.consistency} ${o.limit} ${o.continueAt}`),
    ['any 500 0', 'any 500 7', 'any 500 0', 'any 500 7'],
  );
});

test('the Node authorizer denies pod-based access until the pod informer syncs', () => {
  const path = 'default/p0';
  const token = { verb: 'create', resource: 'serviceaccounts', subresource: 'token' } as const;
  const secret: ApiCall = { verb: 'get', resource: 'secrets', path };
  const calls: ApiCall[] = [
    secret,
    { verb: 'watch', resource: 'configmaps', resourceVersion: 1 },
    { ...token, path },
    { verb: 'get', resource: 'pods', path },
    { verb: 'watch', resource: 'pods', resourceVersion: 1 },
    { verb: 'get', resource: 'leases', path },
  ];
  const codesAt = (t: TestServers, atNs: number) => {
    t.until(atNs);
    return calls.map((call) => t.ask(call).code);
  };
  const t = restarted('1.32');
  assert.deepEqual(codesAt(t, S), [403, 403, 403, 403, 200, 404]);
  assert.equal(t.ask(secret, { user: admin }).code, 404);
  assert.deepEqual(codesAt(t, 4 * S), [404, 200, 201, 200, 200, 404]);
  assert.deepEqual(codesAt(restarted('1.31'), S), [403, 403, 403, 200, 200, 404]);
});

test('only system:masters and kubelets are authorized until RBAC informers sync', () => {
  const t = restarted('1.35');
  const bindings = t.storages[0].of('rolebindings');
  const list = bindings.list.bind(bindings);
  bindings.list = (_, done) => {
    bindings.list = list;
    t.storages[0].after(() => done(storeResult('notReady', { retryAfterS: 5 })));
  };
  t.servers.replicas[0].kill();
  t.servers.replicas[0].start(false);
  const lease: ApiCall = { verb: 'get', resource: 'leases', path: 'default/l' };
  const scheduler = { ...admin, name: 'system:kube-scheduler', groups: ['system:authenticated'] };
  const codesAt = (atNs: number) => {
    t.until(atNs);
    return [t.ask(lease, { user: scheduler }), t.ask(lease, { user: admin }), t.ask(lease)].map(
      (r) => r.code,
    );
  };
  assert.deepEqual(codesAt(4 * S), [403, 404, 404]);
  assert.deepEqual(codesAt(6 * S), [404, 404, 404]);
});

test.run();
