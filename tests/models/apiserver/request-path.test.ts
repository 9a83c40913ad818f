/**
 * Tests the API server's request path: stages, seats, rejections, webhooks and audit. CPU is free
 * unless a test sets a cost, and a storage call takes 1 ms.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { TallyResult } from '../../../engine/metrics/index.ts';
import {
  type ApiCall,
  type KubeObject,
  NO_RESOURCES,
  type ResourceQuota,
} from '../../../spec/objects/index.ts';
import type { WebhookScenario } from '../../../spec/scenario/index.ts';
import {
  type Answer,
  admin,
  node,
  serverCosts,
  somebody,
  TestServers,
} from '../../support/api-servers.ts';
import { MS, S, US } from '../../support/scenario.ts';

const test = suite('apiserver/request-path');
const PUT: ApiCall = { verb: 'patch', resource: 'leases', path: 'ns/l', mutate: touch };

function touch(o: KubeObject): KubeObject {
  return { ...o, resourceVersion: 0, bytes: o.bytes + 1 };
}

function withLease(t: TestServers): TestServers {
  t.store.put(t.object('leases', 'ns/l'));
  return t;
}

function tally(
  t: TestServers,
  name: string,
  labels: Readonly<Record<string, string>>,
): TallyResult {
  const { tallies } = t.results;
  const found = tallies.find(
    (x) => x.name === name && Object.entries(labels).every(([k, v]) => x.labels[k] === v),
  );
  assert.ok(found, `no ${name} ${JSON.stringify(labels)}`);
  return found;
}

function maxOf(t: TestServers, name: string, labels: Readonly<Record<string, string>>): number {
  return tally(t, name, labels).perSegment[0].max;
}

// --- CPU and stages ------------------------------------------------------------------------------

const priced = serverCosts({
  httpNs: 50 * US,
  authnX509Ns: 100 * US,
  authzNs: 10 * US,
  decodeNs: 20 * US,
  patchNs: 30 * US,
  responseNs: 45 * US,
});

test('a Lease patch takes the CPU time of its stages plus the etcd transaction', () => {
  const t = withLease(new TestServers({ constants: priced }));
  const answer = t.send(PUT);
  t.until(S);
  // The request takes 50 + 100 + 10 + 20 + 30 us of CPU, 1 ms in storage and 45 us to respond.
  assert.equal(answer.atNs, 210 * US + MS + 45 * US);
  const stage = (name: string) =>
    maxOf(t, 'wavetank_api_request_stage_duration_seconds', { verb: 'PATCH', stage: name });
  assert.deepEqual(['authn', 'authz', 'admission', 'etcd', 'encode'].map(stage), [
    150 * US,
    10 * US,
    50 * US,
    MS,
    45 * US,
  ]);
});

test('on a busy CPU, authentication runs as a separate job with the same total cost', () => {
  const t = withLease(new TestServers({ constants: priced, cores: 1 }));
  const answers = [t.send(PUT), t.send(PUT)];
  t.until(S);
  // Request 1 uses 210 us before storage. Request 2 then uses 150 us and 60 us without queuing
  // again. Each then takes 1 ms in storage and 45 us to respond.
  assert.equal(answers[0].atNs, 210 * US + MS + 45 * US);
  assert.equal(answers[1].atNs, 420 * US + MS + 45 * US);
});

test('a TLS handshake costs CPU time, and fails if the server exits first', () => {
  const t = new TestServers({ constants: serverCosts({ tlsHandshakeNs: 2 * MS }) });
  const [server] = t.servers.replicas;
  const ends: boolean[] = [];
  server.shakeHands(1, (isAccepted) => ends.push(isAccepted));
  t.until(1.9 * MS);
  assert.equal(ends.length, 0);
  server.shakeHands(1, (isAccepted) => ends.push(isAccepted));
  t.until(2.1 * MS);
  server.kill();
  assert.deepEqual(ends, [true, false]);
});

test('a token is verified once in 10 s, a certificate with each request', () => {
  const t = withLease(
    new TestServers({ constants: serverCosts({ authnTokenNs: MS, authnX509Ns: MS }) }),
  );
  const took = (user = somebody) => {
    const from = t.sim.nowNs;
    t.ask(PUT, { user });
    return (t.sim.nowNs - from) / MS;
  };
  assert.deepEqual([took(), took(), took(node), took(node)], [2, 1, 2, 2]);
  t.until(11 * S);
  assert.equal(took(), 2);
});

test('a call that represents 50 clients counts 50 times; writes run in parallel', () => {
  const get = { verb: 'get', resource: 'leases', path: PUT.path } as const;
  for (const [call, httpNs] of [
    [PUT, 10 * US],
    [get, 500 * US],
  ] as const) {
    const t = withLease(new TestServers({ constants: serverCosts({ httpNs: 10 * US }) }));
    const answer = t.send({ ...call, members: 50 });
    t.until(S);
    assert.equal(answer.atNs, httpNs + MS, call.verb);
    const { counters, levels } = t.results;
    const total = counters.find((c) => c.name === 'apiserver_request_total');
    assert.deepEqual([total?.labels.code, total?.perSegment[0]], ['200', 50], call.verb);
    const busy = levels.find((level) => level.name === 'wavetank_resource_busy_servers');
    assert.equal(busy?.perSegment[0].integral, 500 * US, call.verb);
  }
});

// --- Seats ---------------------------------------------------------------------------------------

/** Sends concurrent requests at global-default, which has 49 of 600 seats and lends half. */
function crowd(t: TestServers, count: number, call = PUT): Answer[] {
  return Array.from({ length: count }, (_, i) => t.send(call, { user: somebody, connection: i }));
}

test('a queued request gets a 429 after a quarter of its timeout', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 20 * S;
  const answers = crowd(t, 100, { ...PUT, timeoutNs: 30 * S });
  t.until(50 * S);
  const codes = answers.map((a) => a.result?.code);
  const ran = codes.filter((code) => code === 200).length;
  const refused = answers.filter((a) => a.result?.code === 429);
  // The initial seat limit is the lower bound scaled by 602 / 258: 24 x 2.33 = 56.
  assert.deepEqual([ran, refused.length], [56, 44]);
  for (const answer of refused) {
    assert.equal(answer.atNs, 7.5 * S);
    assert.equal(answer.result?.reason, 'TooManyRequests');
    assert.ok(answer.result!.retryAfterS >= 1);
  }
});

test('closing a connection dequeues its request or frees its seat', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 2 * S;
  const answers = crowd(t, 58);
  const [server] = t.servers.replicas;
  t.at(S, () => {
    assert.equal(server.requestsInFlight, 58);
    server.connectionClosed(56);
    server.connectionClosed(0);
    assert.equal(server.requestsInFlight, 57);
  });
  t.until(30 * S);
  assert.equal(answers[56].result, null);
  // Request 57 took the seat of request 0 at 1 s.
  assert.equal(answers[57].atNs, 3 * S);
  assert.equal(server.requestsInFlight, 0);
});

test('a shorter request timeout shortens the queue wait limit', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 20 * S;
  crowd(t, 56);
  const answer = t.send({ ...PUT, timeoutNs: 10 * S }, { user: somebody });
  t.until(30 * S);
  assert.deepEqual([answer.result?.code, answer.atNs], [429, 2.5 * S]);
});

test('a watch queues for at most a quarter of the server request timeout', () => {
  const t = withLease(new TestServers({ scenario: { requestTimeoutNs: 20 * S } }));
  t.storages[0].delayNs = 18 * S;
  crowd(t, 56, { verb: 'get', resource: 'leases', path: 'ns/l' });
  const answer = t.send(
    { verb: 'watch', resource: 'leases', timeoutNs: 300 * S },
    { user: somebody },
  );
  t.until(55 * S);
  assert.deepEqual([answer.result?.code, answer.atNs], [429, 5 * S]);
});

test('queue time counts in the request duration but not in the SLI', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 2 * S;
  const answers = crowd(t, 57);
  t.until(30 * S);
  assert.equal(answers[56].atNs, 4 * S);
  const labels = { verb: 'PATCH', resource: 'leases' };
  assert.equal(maxOf(t, 'apiserver_request_duration_seconds', labels), 4 * S);
  assert.equal(maxOf(t, 'apiserver_request_sli_duration_seconds', labels), 2 * S);
});

test('duration metrics exclude requests that APF rejects', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 20 * S;
  // 56 get a seat, 44 are refused after 7.5 s.
  crowd(t, 100, { ...PUT, timeoutNs: 30 * S });
  t.until(50 * S);
  const labels = { verb: 'PATCH', resource: 'leases' };
  for (const name of ['duration', 'sli_duration']) {
    const { total, min } = tally(t, `apiserver_request_${name}_seconds`, labels).perSegment[0];
    assert.deepEqual([total, min], [56, 20 * S], name);
  }
});

test('system:masters and probes are exempt.', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 5 * S;
  crowd(t, 100);
  const mine = t.send(PUT, { user: admin });
  const probe = t.send(
    { verb: 'get', resource: 'pods', subresource: 'healthz' },
    { user: somebody },
  );
  t.until(6 * S);
  assert.deepEqual([mine.atNs, probe.atNs, probe.result?.code], [5 * S, 0, 200]);
});

test('an exempt list counts with its full width, up to 100 seats', () => {
  const t = new TestServers();
  for (let i = 0; i < 150; i++) t.store.put(t.object('configmaps', `ns/c${i}`, { bytes: 100_000 }));
  t.storages[0].delayNs = 2 * S;
  t.send({ verb: 'list', resource: 'configmaps', consistency: 'exact' }, { user: admin });
  t.until(S);
  const labels = { instance: 'kube-apiserver/0', priority_level: 'exempt' };
  // 15 MB from etcd would be 150 seats; no list has more than 100.
  assert.equal(t.metrics.level('apiserver_flowcontrol_current_executing_seats', labels).value, 100);
});

test('a busy priority level borrows unused seats', () => {
  const t = withLease(new TestServers());
  t.storages[0].delayNs = 4 * S;
  for (let i = 0; i < 40; i++) t.at(i * S, () => crowd(t, 40));
  t.until(40 * S);
  const { levels } = t.results;
  const limit = levels.find(
    (l) =>
      l.name === 'apiserver_flowcontrol_current_limit_seats' &&
      l.labels.priority_level === 'global-default',
  );
  // 160 concurrent requests far exceed the initial limit of 56 seats.
  assert.ok(limit!.perSegment[0].last > 100, String(limit!.perSegment[0].last));
});

test('without APF, the server rejects mutating requests beyond 200 in flight', () => {
  const t = withLease(new TestServers({ scenario: { priorityAndFairness: false } }));
  const answers = crowd(t, 201);
  const read = t.send({ verb: 'get', resource: 'leases', path: 'ns/l' }, { connection: 500 });
  const exempt = t.send(PUT, { user: admin });
  t.until(S);
  assert.deepEqual([answers[200].result?.code, answers[200].result?.retryAfterS], [429, 1]);
  assert.equal(answers.filter((a) => a.result?.code === 200).length, 200);
  assert.deepEqual([read.result?.code, exempt.result?.code], [200, 200]);
  const name = 'apiserver_request_terminations_total';
  assert.equal(t.results.counters.find((c) => c.name === name)?.perSegment[0], 1);
});

test('a write with many watchers holds seats after its response', () => {
  const t = withLease(new TestServers());
  for (let i = 0; i < 100; i++) t.send({ verb: 'watch', resource: 'leases' }, { connection: i });
  t.until(S);
  t.send(PUT, { user: somebody });
  t.until(S + 2 * MS);
  const level = () =>
    t.metrics.level('apiserver_flowcontrol_current_executing_seats', {
      instance: 'kube-apiserver/0',
      priority_level: 'global-default',
    }).value;
  // 100 watchers: 10 seats for 5 ms, cut to the 8 of this level for 6.25 ms (49 x 15 % = 8).
  assert.equal(level(), 8);
  t.until(S + 7.25 * MS + 1);
  assert.equal(level(), 0);
});

test('the 101st stream of a connection waits until another ends', () => {
  const t = withLease(new TestServers());
  const answers = Array.from({ length: 101 }, () => t.send(PUT, { user: admin, connection: 3 }));
  t.until(S);
  assert.deepEqual([answers[99].atNs, answers[100].atNs], [MS, 2 * MS]);
});

// --- Webhooks, quota, audit ----------------------------------------------------------------------

function webhook(name: string, ms: number, o: Partial<WebhookScenario> = {}): WebhookScenario {
  return {
    name,
    kind: 'mutating',
    resources: ['*'],
    verbs: ['*'],
    latency: { kind: 'constant', value: ms * MS },
    timeoutNs: 10 * S,
    failurePolicy: 'Fail',
    reinvocation: false,
    ...o,
  };
}

function create(t: TestServers, name: string): Answer {
  const object = t.object('configmaps', `default/${name}`);
  return t.send({ verb: 'create', resource: 'configmaps', object });
}

test('a webhook is called only in the namespaces that it selects', () => {
  const takenMs = (fields: Partial<WebhookScenario>) => {
    const t = new TestServers({ scenario: { webhooks: [webhook('a', 10, fields)] } });
    const answer = create(t, 'x');
    t.until(S);
    return answer.atNs / MS;
  };
  const [here, elsewhere] = [['default'], ['other']];
  assert.deepEqual(
    [here, elsewhere].map((namespaces) => takenMs({ namespaces })),
    [11, 1],
  );
  assert.deepEqual(
    [here, elsewhere].map((exceptNamespaces) => takenMs({ exceptNamespaces })),
    [1, 11],
  );
});

test('mutating webhooks run serially with reinvocation, validating ones in parallel', () => {
  const webhooks = [
    webhook('a', 10, { reinvocation: true }),
    webhook('b', 20),
    webhook('c', 40, { kind: 'validating' }),
    webhook('d', 30, { kind: 'validating' }),
  ];
  const t = withLease(new TestServers({ scenario: { webhooks } }));
  const answer = create(t, 'x');
  const lease = t.send(PUT);
  t.until(S);
  // In ms: 10 + 20 + 10 to reinvoke, then max(40, 30), then 1 for the transaction.
  assert.equal(answer.atNs, 81 * MS);
  // A '*' rule also matches Leases.
  assert.equal(lease.atNs, 81 * MS);
  const labels = { verb: 'POST', resource: 'configmaps' };
  assert.equal(maxOf(t, 'apiserver_request_sli_duration_seconds', labels), MS);
});

test('applies the failurePolicy when a webhook times out', () => {
  const outcomes = (['Fail', 'Ignore'] as const).map((failurePolicy) => {
    const webhooks = [webhook('a', 1, { failurePolicy })];
    const t = new TestServers({ scenario: { webhooks } });
    t.servers.setWebhookOutage('a', 'timeout');
    const answer = create(t, 'x');
    t.until(20 * S);
    return [answer.result?.code, answer.atNs];
  });
  assert.deepEqual(outcomes, [
    [500, 10 * S],
    [201, 10 * S + MS],
  ]);
});

test('a webhook error fails the request without waiting for the timeout', () => {
  const t = new TestServers({ scenario: { webhooks: [webhook('a', 30)] } });
  t.servers.setWebhookOutage('a', 'error');
  const failed = create(t, 'x');
  t.until(S);
  assert.deepEqual([failed.result?.code, failed.atNs], [500, 30 * MS]);
  t.servers.setWebhookOutage('a', 'none');
  const admitted = create(t, 'x');
  t.until(2 * S);
  assert.deepEqual([admitted.result?.code, admitted.atNs], [201, S + 31 * MS]);
});

test('webhook latency returns to normal when the override is removed', () => {
  const t = new TestServers({ scenario: { webhooks: [webhook('a', 10)] } });
  t.servers.setWebhookLatency('a', { kind: 'constant', value: 700 * MS });
  const slow = create(t, 'x');
  t.until(S);
  t.servers.setWebhookLatency('a', null);
  const fast = create(t, 'y');
  t.until(2 * S);
  assert.deepEqual([slow.atNs, fast.atNs], [701 * MS, S + 11 * MS]);
});

test('a webhook slower than the request timeout causes a 504', () => {
  const webhooks = [webhook('a', 5000)];
  const t = new TestServers({ scenario: { webhooks, requestTimeoutNs: 2 * S } });
  const answer = create(t, 'x');
  t.until(20 * S);
  assert.deepEqual([answer.result?.code, answer.atNs], [504, 2 * S]);
});

test('a conversion webhook is called for each object written to or read from etcd', () => {
  const conversion = { kind: 'conversion', resources: ['customresources'] } as const;
  const t = new TestServers({ scenario: { webhooks: [webhook('c', 30, conversion)] } });
  for (const name of ['x', 'y']) t.store.put(t.object('customresources', `default/${name}`));
  const resource = 'customresources';
  const object = t.object(resource, 'other/z');
  const answers = [
    t.send({ verb: 'list', resource, namespace: 'default', consistency: 'exact' }),
    t.send({ verb: 'list', resource, namespace: 'default', consistency: 'any' }),
    t.send({ verb: 'create', resource, object }),
    t.send({ verb: 'list', resource: 'pods' }),
  ];
  t.until(S);
  assert.deepEqual(
    answers.map(({ atNs }) => atNs),
    [61 * MS, MS, 61 * MS, MS],
  );
  assert.equal(answers[0].result?.count, 2);
  t.servers.setWebhookOutage('c', 'refused');
  const failed = t.ask({ verb: 'list', resource, consistency: 'exact' });
  assert.deepEqual([failed.code, failed.items], [500, null]);
  assert.equal(t.ask({ verb: 'create', resource, object: t.object(resource, 'a/b') }).code, 500);
  assert.equal(t.ask({ verb: 'list', resource, consistency: 'any' }).count, 3);
});

test('quota admission batches concurrent pods and rejects those over quota', () => {
  const t = new TestServers();
  const quota: ResourceQuota = {
    ...t.object('resourcequotas', 'default/q'),
    resource: 'resourcequotas',
    hardPods: 2,
    hardRequests: null,
    used: { pods: 0, requests: { cpuMilli: 0, memoryBytes: 0, ephemeralBytes: 0, extended: {} } },
  };
  t.store.put(quota);
  const answers = ['a', 'b', 'c'].map((name) =>
    t.send({ verb: 'create', resource: 'pods', object: t.pod(`default/${name}`) }),
  );
  t.until(S);
  assert.deepEqual(
    answers.map((a) => a.result?.code),
    [201, 201, 403],
  );
  const writes = t.storages[0].calls.filter((c) => c.startsWith('update resourcequotas'));
  // One quota write for the first pod, and one for the two pods that arrived during it.
  assert.equal(writes.length, 2);
  assert.equal((t.store.of('resourcequotas').get('default/q') as ResourceQuota).used.pods, 2);
});

test('blocking audit serializes requests, and batch audit adds no latency', () => {
  const took = (audit: 'log-blocking' | 'log-batch') => {
    const constants = serverCosts({ auditWriteNs: 10 * MS });
    const t = withLease(new TestServers({ scenario: { audit }, constants }));
    const answers = [1, 2, 3].map(() => t.send(PUT));
    t.until(100 * S);
    return answers.map((a) => a.atNs / MS);
  };
  assert.deepEqual(took('log-blocking'), [11, 21, 31]);
  assert.deepEqual(took('log-batch'), [1, 1, 1]);
});

test('a slow audit log drops events that overflow its buffer', () => {
  const constants = serverCosts({ auditWriteNs: MS });
  const t = withLease(new TestServers({ scenario: { audit: 'log-batch' }, constants }));
  t.send({ ...PUT, members: 9_000 });
  t.until(2 * S);
  // 2000 of 9000 lines are written, so the buffer has space for 3000.
  t.send({ ...PUT, members: 4_000 });
  t.until(4 * S);
  const dropped = t.results.counters.find((c) => c.name === 'apiserver_audit_error_total');
  assert.equal(dropped?.perSegment[0], 1000);
});

test('a full audit buffer drops events', () => {
  const constants = serverCosts({ auditWebhookWaitNs: S });
  const t = withLease(new TestServers({ scenario: { audit: 'webhook-batch' }, constants }));
  t.send({ ...PUT, members: 15_000 });
  t.until(10 * S);
  const { counters } = t.results;
  const dropped = counters.find((c) => c.name === 'apiserver_audit_error_total');
  assert.equal(dropped?.perSegment[0], 5000);
});

test('a quota update without etcd returns 504, not 403', () => {
  const t = new TestServers({ etcd: true, horizonNs: 100 * S });
  t.until(2 * S);
  const quota: ResourceQuota = {
    ...t.object('resourcequotas', 'ns/q'),
    resource: 'resourcequotas',
    hardPods: 100,
    hardRequests: null,
    used: { pods: 0, requests: NO_RESOURCES },
  };
  t.send({ verb: 'create', resource: 'resourcequotas', object: quota });
  t.until(4 * S);
  for (const index of [0, 1, 2]) t.etcd!.kill(index, false);
  t.until(5 * S);
  const object = {
    ...t.object('pods', 'ns/a'),
    spec: { requests: NO_RESOURCES },
  };
  const pod = t.send({ verb: 'create', resource: 'pods', object }, { timeoutNs: 10 * S });
  t.until(60 * S);
  assert.deepEqual([pod.result?.code, pod.result?.reason], [504, 'Timeout']);
});

test.run();
