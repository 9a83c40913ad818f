import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { stringify } from 'yaml';
import { featuresOf } from '../../models/apiserver/features.ts';
import { flowSchemas } from '../../models/apiserver/flow-control/bootstrap.ts';
import { withHashedSubjects } from '../../src/import/replay/audit.ts';
import { readTrace } from '../../src/import/replay/read-trace.ts';
import type { Trace } from '../../src/import/replay/types.ts';

const test = suite('import: audit logs');

function trace(text: string): Trace {
  const options = { windowNs: null, timeScale: 1, scale: 1, arrivalsOnly: false };
  return readTrace({ name: 'log', chunks: text.match(/.{1,100}/gs) ?? [] }, options);
}

const requestsOf = ({ loads }: Trace) => loads.filter((load) => load.kind === 'requests');
const lines = (records: readonly object[]) => records.map((one) => JSON.stringify(one)).join('\n');
const pretty = (value: object) => JSON.stringify(value, null, 2);

const event = (second: number, verb: string, objectRef: object, requestURI = '/api/v1/pods') => ({
  auditID: `${second}`,
  stage: verb === 'watch' ? 'ResponseStarted' : 'ResponseComplete',
  verb,
  requestURI,
  user: { username: 'alice' },
  userAgent: 'kubectl/v1.31.0',
  objectRef,
  requestReceivedTimestamp: `2026-03-01T12:00:${second}Z`,
  stageTimestamp: `2026-03-01T12:00:${second}Z`,
});
const events = [
  event(10, 'list', { resource: 'pods', namespace: 'shop' }),
  event(15, 'watch', { resource: 'deployments', apiGroup: 'apps' }, '/?resourceVersion=7'),
  event(20, 'patch', { resource: 'pods', namespace: 'shop', name: 'p', subresource: 'status' }),
];
const plain = trace(lines(events));

test('YAML in flow style gives the loads of JSON', () => {
  const flow = (value: object) => stringify(value, { collectionStyle: 'flow' });
  for (const text of [flow(events), flow({ items: events }), events.map(flow).join('---\n')])
    assert.equal(trace(text).loads, plain.loads);
});

test('loads beyond the 50 busiest share one metric label', () => {
  const of = (user: number, second: number) => ({
    ...event(second, 'list', { resource: 'pods' }),
    user: { username: `user-${user}` },
  });
  // Sixty users call once, the last of them twice.
  const { loads } = trace(lines([...Array.from({ length: 60 }, (_, i) => of(i, 10)), of(59, 20)]));
  assert.is(loads.length, 60);
  assert.equal(
    loads.filter(({ measuredAs }) => measuredAs === 'audit-(others)'),
    loads.slice(49, 59),
  );
});

test('reads audit events wrapped in CloudWatch and Azure Monitor records', () => {
  const texts = events.map((one) => JSON.stringify(one));
  const messages = texts.map((message) => ({ timestamp: 1, message }));
  const records = texts.map((log) => ({ category: 'kube-audit', properties: { log } }));
  const columns = events.map((one) => ({
    AuditId: one.auditID,
    Stage: one.stage,
    Verb: one.verb,
    RequestUri: one.requestURI,
    User: JSON.stringify(one.user),
    UserAgent: one.userAgent,
    ObjectRef: one.objectRef,
    RequestReceivedTime: one.requestReceivedTimestamp,
  }));
  const forms = {
    filtered: pretty({ events: messages, searchedLogStreams: [] }),
    compact: JSON.stringify({ events: messages }),
    subscribed: messages.map((one) => JSON.stringify({ logEvents: [one] })).join(''),
    queried: pretty({ results: texts.map((value) => [{ field: '@message', value }]) }),
    downloaded: pretty(events.map((one) => ({ '@message': one }))),
    exported: texts.map((text) => `2026-03-01T12:00:30.000Z ${text}`).join('\n'),
    tailed: texts.map((text) => `2026-03-01T12:00:30+00:00 kube-apiserver-1 ${text}`).join('\n'),
    stored: lines(records),
    streamed: pretty({ records }),
    diagnostics: pretty(texts.map((log_s) => ({ log_s }))),
    table: pretty(columns),
  };
  assert.is(plain.loads.length, 3);
  for (const [form, text] of Object.entries(forms)) assert.equal(trace(text), plain, form);
  const { counts } = trace(pretty({ events: [{ message: 'I0301 leader elected' }, ...messages] }));
  assert.equal(counts.skipped, [{ reason: 'not an audit event', count: 1 }]);
});

test('reads Cloud Logging entries and warns that they omit query parameters', () => {
  const entry = (second: number, verb: string, resourceName: string, code = 0) => ({
    insertId: `${second}`,
    timestamp: `2026-03-01T12:00:${second}Z`,
    operation: verb === 'watch' ? { first: true } : { first: true, last: true },
    protoPayload: {
      serviceName: 'k8s.io',
      methodName: `io.k8s.core.v1.pods.${verb}`,
      resourceName,
      authenticationInfo: { principalEmail: 'alice' },
      requestMetadata: { callerSuppliedUserAgent: 'kubectl/v1.31.0' },
      status: { code },
    },
  });
  const { loads, counts, notes } = trace(
    pretty([
      entry(10, 'list', 'core/v1/namespaces/shop/pods'),
      entry(15, 'watch', 'apps/v1/deployments'),
      { ...entry(16, 'watch', 'apps/v1/deployments'), operation: { last: true } },
      entry(17, 'get', 'core/v1/namespaces/shop', 7),
      entry(20, 'patch', 'core/v1/namespaces/shop/pods/p/status'),
    ]),
  );
  assert.equal(loads, plain.loads);
  assert.equal([counts.rows, counts.used], [5, 3]);
  assert.is(notes.length, 1);
  assert.match(notes[0].message, 'omits query parameters');
});

test('a port-forward that began hours before the log does not lower the request rates', () => {
  const session = {
    ...event(12, 'create', { resource: 'pods', name: 'p', subresource: 'portforward' }),
    requestReceivedTimestamp: '2026-03-01T09:00:00Z',
  };
  const read = trace(lines([session, ...events]));
  // Each load has one call in the 10 s that the log spans.
  assert.equal(
    requestsOf(read).map(({ ratePerSecond }) => ratePerSecond),
    [0.1, 0.1, 0.1],
  );
});

test('a field selector counts as narrow only if it names an object or a node', () => {
  const selectsOf = (selector: string) => {
    const list = event(10, 'list', { resource: 'pods' }, `/api/v1/pods?fieldSelector=${selector}`);
    return requestsOf(trace(lines([list])))[0].selects;
  };
  for (const few of ['metadata.name%3Dweb', 'status.phase%3DRunning%2Cspec.nodeName=n1']) {
    assert.is(selectsOf(few), 0.001, few);
  }
  for (const most of ['status.phase%21%3DFailed', 'spec.nodeName%21%3D']) {
    assert.is(selectsOf(most), 1, most);
  }
});

test('FlowSchemas match the hashed user and group names of an audit log', () => {
  const user = { username: 'system:serviceaccount:ci:runner', groups: ['builders'] };
  const [load] = trace(lines([{ ...events[0], user }])).loads;
  const schemaOf = (users: string[], groups: string[]) => {
    const given = { name: 'own', priorityLevel: 'p', precedence: 5, users, groups };
    const schema = withHashedSubjects({
      ...given,
      distinguisher: 'none',
      verbs: [],
      resources: [],
    });
    return flowSchemas([schema], featuresOf('1.35')).find(({ name }) => name === 'own');
  };
  assert.is(schemaOf([user.username], [])?.matchesUser(load.user), true);
  assert.is(schemaOf([], ['builders'])?.matchesUser(load.user), true);
  assert.is(schemaOf(['alice'], ['others'])?.matchesUser(load.user), false);
  const ofScenario = { ...load.user, name: 'alice' };
  assert.is(schemaOf(['alice'], [])?.matchesUser(ofScenario), true);
});

test('impersonation changes the user but keeps the authentication method of the caller', () => {
  const user = { username: 'system:serviceaccount:kube-system:portal', groups: ['system:masters'] };
  const impersonatedUser = { username: 'system:bob', groups: ['system:authenticated'] };
  const [load] = trace(lines([{ ...events[0], user, impersonatedUser }])).loads;
  assert.equal(
    [load.user.name, load.user.groups, load.user.authentication],
    ['system:bob', ['system:authenticated'], 'serviceAccountToken'],
  );
});

test('groups missing from the log are inferred from the user name', () => {
  const groupsOf = (username: string) =>
    trace(lines([{ ...events[2], user: { username } }])).loads[0].user.groups;
  assert.equal(groupsOf('alice'), ['system:authenticated']);
  assert.equal(groupsOf('system:node:n'), ['system:nodes', 'system:authenticated']);
  assert.equal(groupsOf('system:serviceaccount:default:x'), [
    'system:serviceaccounts',
    'system:serviceaccounts:default',
    'system:authenticated',
  ]);
});

test('a list at an exact resourceVersion is replayed as a consistent read', () => {
  const consistencyOf = (query: string) => {
    const list = event(10, 'list', { resource: 'pods' }, `/api/v1/pods?resourceVersion=${query}`);
    return requestsOf(trace(lines([list])))[0].consistency;
  };
  for (const query of ['', '7&limit=500', '7&resourceVersionMatch=Exact']) {
    assert.is(consistencyOf(query), 'consistent', query);
  }
  for (const query of ['7', '0&limit=500', '7&limit=500&resourceVersionMatch=NotOlderThan']) {
    assert.is(consistencyOf(query), 'any', query);
  }
});

test('replays audit events of the Panic stage, but not an exec over a WebSocket', () => {
  const exec = event(12, 'get', { resource: 'pods', name: 'p', subresource: 'exec' });
  assert.equal(
    trace(lines([{ ...events[0], stage: 'Panic' }, events[1], exec, events[2]])).loads,
    plain.loads,
  );
  assert.is(trace(lines([{ ...events[1], stage: 'Panic' }])).counts.used, 0);
});

test('skips retryable rejections and rejected watches', () => {
  const answered = (one: object, code: number, retryAfterSeconds?: number) => ({
    ...one,
    responseStatus: { code, details: { retryAfterSeconds } },
  });
  const [list, watch, patch] = events;
  const again = [answered(list, 429), answered(watch, 429, 1), answered(patch, 504, 1)];
  const { loads, counts } = trace(lines([...events, ...again, answered(watch, 404)]));
  assert.equal(loads, plain.loads);
  assert.equal(counts.skipped, [
    { reason: 'attempts rejected with 429, which simulated clients retry themselves', count: 3 },
    { reason: 'rejected watches', count: 1 },
  ]);
  assert.is(trace(lines([answered(patch, 504)])).counts.used, 1);
});

test('a watch with initial events is also replayed as a list', () => {
  const read = (query: string) =>
    trace(lines([event(10, 'watch', { resource: 'pods' }, `/api/v1/pods?watch=true&${query}`)]));
  const listsOf = (query: string) =>
    requestsOf(read(query))
      .filter(({ verb }) => verb === 'list')
      .map(({ consistency, limit, ratePerSecond }) => [consistency, limit, ratePerSecond]);
  const streamed = 'resourceVersionMatch=NotOlderThan&sendInitialEvents';
  for (const query of ['', 'resourceVersion=', 'limit=500', `${streamed}=true`]) {
    assert.equal(listsOf(query), [['consistent', 0, 1]], query);
  }
  for (const query of ['resourceVersion=0', `resourceVersion=7&${streamed}=true`]) {
    assert.equal(listsOf(query), [['any', 0, 1]], query);
  }
  for (const query of ['resourceVersion=7', `${streamed}=false`]) {
    assert.equal(listsOf(query), [], query);
  }
  const { loads, counts, notes } = read('');
  assert.equal([loads.length, counts.used], [2, 1]);
  assert.equal(
    notes.map(({ message }) => message),
    ['watches that send initial events are replayed as a list and a watch: 1'],
  );
});

test('watches without a ResponseStarted event are counted at ResponseComplete', () => {
  const [list, watch, patch] = events;
  const end = { ...watch, stage: 'ResponseComplete' };
  const read = trace(lines([list, patch, end]));
  const { counts, notes } = read;
  assert.equal(
    requestsOf(read).map(({ verb, ratePerSecond }) => [verb, ratePerSecond]),
    [
      ['list', 0.1],
      ['patch', 0.1],
      ['watch', 0.1],
    ],
  );
  assert.equal(counts, { rows: 3, used: 3, skipped: [] });
  assert.equal(
    notes.map(({ message }) => message),
    ['watches without the ResponseStarted stage are counted when they end: 1'],
  );
  // An informer renews a watch that began before the log.
  const renewed = trace(lines([list, end, watch, patch, end]));
  assert.equal([renewed.loads, renewed.notes], [plain.loads, []]);
  assert.equal(renewed.counts.skipped, [
    { reason: 'another stage of a request that is counted', count: 2 },
  ]);
  // Audit policy rules can omit different stages for different users.
  assert.is(trace(lines([watch, { ...end, user: { username: 'bob' } }])).counts.used, 2);
});

test('warns about unmodelled built-in resources, but not about custom resources', () => {
  const of = (resource: string, apiGroup: string) => event(10, 'list', { resource, apiGroup });
  const revisions = of('controllerrevisions', 'apps');
  const { notes } = trace(
    lines([of('podtemplates', ''), revisions, revisions, of('orders', 'shop.example'), events[0]]),
  );
  assert.equal(
    notes.map(({ message }) => message),
    [
      'resources that are not modelled are replayed as custom resources: ' +
        'controllerrevisions (2), podtemplates (1)',
    ],
  );
});

test('YAML documents and lists give the same loads as JSON lines', () => {
  const documents = events.map((one) => `---\n${stringify(one)}`).join('');
  for (const text of [
    documents,
    stringify(events),
    stringify({ kind: 'EventList', items: events }),
  ]) {
    assert.equal(trace(text).loads, trace(lines(events)).loads);
  }
  const protoPayload = {
    serviceName: 'k8s.io',
    methodName: 'io.k8s.core.v1.secrets.update',
    resourceName: 'core/v1/namespaces/a/secrets/b',
  };
  const [load] = requestsOf(trace(stringify({ protoPayload, timestamp: '2026-03-01T12:00:00Z' })));
  assert.equal([load.verb, load.resource], ['update', 'secrets']);
});

test('reads the legacy `timestamp` field, and reports a missing timestamp', () => {
  const old = lines(events).replaceAll('requestReceivedTimestamp', 'other');
  assert.equal(
    trace(old.replaceAll('stageTimestamp', 'timestamp')).loads,
    trace(lines(events)).loads,
  );
  assert.match(trace(old.replaceAll('stageTimestamp', 'at')).notes[0].message, 'stageTimestamp');
});

test.run();
