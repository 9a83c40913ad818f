/** An operator that is derived from the audit log of its test, and `gate` on two such logs. */

import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { ImportTally } from '../../src/import/kubernetes/tally.ts';
import { readTestLog } from '../../src/import/operator/calls.ts';
import { measureOperator } from '../../src/import/operator/measure.ts';
import { rolesOf } from '../../src/import/operator/roles.ts';
import { operatorScenarios, paceOf } from '../../src/import/operator/scenario.ts';
import { call, type Printed, temporaryFolder } from '../cli/support.ts';
import { assertRefused, checkedChanges } from '../cli/typed-answers.ts';
import { assertShape } from '../support/shape.ts';

const test = suite('gate: audit logs of an operator');
const { path: folder, remove } = temporaryFolder();
test.after(remove);

const OBJECTS = 10;
const PACE = { workers: 1, timeMs: 0 };
const CREATED = Array.from({ length: OBJECTS }, (_, i) => ({
  name: `private-${i}`,
  at: 5 + i / 2,
}));

type More = { name?: string; agent?: string; code?: number; query?: string; isIdle?: boolean };
type Call = readonly [seconds: number, verb: string, resource: string, more?: More];
type Options = { rest?: number; agent?: string };

/** The operator makes each call. `agent` is that of the test. */
function logOf(calls: Call[], { rest = 100, agent = 'test' }: Options = {}) {
  let version = 0;
  const all: Call[] = [
    [0, 'watch', 'widgets'],
    [0, 'watch', 'configmaps'],
    ...CREATED.map(({ name, at }): Call => [at, 'create', 'widgets', { name, agent }]),
    ...calls.filter(([at]) => at < 10 + rest),
    [10 + rest, 'get', 'namespaces', { name: 'default', agent: 'private-other' }],
  ];
  all.sort((a, b) => a[0] - b[0]);
  const versions = new Map();
  const lines = all.map(([at, verb, path, more = {}]) => {
    const { name, agent = 'private-operator', code = 200, query = '', isIdle } = more;
    const [resource, subresource] = path.split('/');
    const time = (seconds: number) =>
      `2027-01-01T00:0${Math.floor(seconds / 60)}:${(seconds % 60).toFixed(3).padStart(6, '0')}Z`;
    const isWrite = ['create', 'update', 'patch'].includes(verb);
    if (isWrite && !isIdle) versions.set(`${resource}/${name}`, ++version);
    const resourceVersion = `${versions.get(`${resource}/${name}`)}`;
    return JSON.stringify({
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      auditID: `${at}`,
      stage: verb === 'watch' ? 'ResponseStarted' : 'ResponseComplete',
      requestURI: `/${resource}?${query}`,
      verb,
      user: { username: 'private-user' },
      userAgent: `${agent}/v0.0.0`,
      objectRef: {
        resource,
        subresource,
        name,
        namespace: 'private-namespace',
        apiGroup: resource === 'widgets' ? 'example.com' : undefined,
      },
      responseStatus: { code },
      responseObject: isWrite
        ? { metadata: { name, resourceVersion }, data: { password: 'private'.repeat(30) } }
        : undefined,
      requestReceivedTimestamp: time(at),
      stageTimestamp: time(at + 0.002),
    });
  });
  return `${lines.join('\n')}\n`;
}

/** The same call for each object, this long after its creation. */
const each = (
  delays: number[],
  verb: string,
  resource: string,
  more = (name: string): More => ({ name }),
) =>
  CREATED.flatMap((object) =>
    delays.map((delay): Call => [object.at + delay, verb, resource, more(object.name)]),
  );
const every = (period: number, first = 0.05) =>
  Array.from({ length: Math.ceil(120 / period) }, (_, i) => first + i * period);
const PLAIN = [
  ...each([0.01], 'create', 'configmaps'),
  ...each([0.02], 'update', 'widgets/status'),
];

function measured(calls: Call[], options?: Options) {
  const log = readTestLog({ name: '', chunks: [logOf(calls, options)] }, new ImportTally());
  return measureOperator(rolesOf(log)!);
}

/** [per new object, period of each object, fixed rate] of the last kind of call. */
function amountsOf(calls: Call[], options?: Options) {
  const all = measured([...PLAIN, ...calls], options).calls;
  const { perNewObject, perObject, fixed } = all.find(({ verb }) => verb === calls[0][1])!;
  return [perNewObject, 1 / perObject, fixed].map((value) => Number(value.toPrecision(2)));
}

test('finds the kind, the watches and the calls for each new object', () => {
  assertShape(measured(PLAIN), {
    resource: 'widgets.example.com',
    objects: OBJECTS,
    watches: ['configmaps', 'widgets.example.com'],
    calls: [
      { verb: 'create', resource: 'configmaps', perNewObject: 1, perObject: 0, fixed: 0 },
      { verb: 'update', isStatus: true, changes: true, perNewObject: 1, perObject: 0 },
    ],
  });
});

test('a requeue grows with the objects, and a timer does not', () => {
  for (const period of [3, 10, 45])
    assert.deepEqual(amountsOf(each(every(period), 'get', 'secrets')), [1, period, 0]);
  const shared = () => ({ name: 'settings' });
  assert.deepEqual(amountsOf(each(every(30), 'get', 'secrets', shared)), [1, 30, 0]);
  for (const period of [0.2, 4]) {
    const timer = every(period).map((at): Call => [at, 'list', 'secrets']);
    assert.deepEqual(amountsOf(timer), [0, Infinity, 1 / period]);
  }
});

test('a loop has the period of its calls, and a delayed call has none', () => {
  assert.deepEqual(amountsOf(each(every(0.25), 'patch', 'widgets')), [1, 0.25, 0]);
  assert.deepEqual(amountsOf(each([0.05, 8], 'get', 'secrets')), [2, Infinity, 0]);
});

test('a write that changes nothing is marked, and a conflict is left out', () => {
  const idle = each([0.03], 'patch', 'widgets', (name) => ({ name, isIdle: true }));
  assertShape(measured([...PLAIN, ...idle]).calls.at(-1), { verb: 'patch', changes: false });
  const conflicts = each([0.03], 'patch', 'widgets', (name) => ({ name, code: 409 }));
  assert.equal(measured([...PLAIN, ...conflicts]).calls.length, 2);
});

test("a list selects all objects, unless its selector is the object's", () => {
  const listOf = (query: (name: string) => string) => {
    const lists = each([0.03], 'list', 'configmaps', (name) => ({ query: query(name) }));
    const { kubernetes } = operatorScenarios(measured([...PLAIN, ...lists]), PACE, 1000).new;
    return Object(kubernetes).operators[0].reconcile.calls.at(-1);
  };
  assert.equal(listOf(() => 'labelSelector=app%3Dwidget').selects, undefined);
  assert.equal(listOf((name) => `labelSelector=owner%3D${name}`).selects, '0.1%');
});

test('the metrics give the workers, and the time apart from calls', () => {
  const metrics = `controller_runtime_max_concurrent_reconciles{controller="private"} 8
controller_runtime_reconcile_time_seconds_sum{controller="private"} 1.04
controller_runtime_reconcile_time_seconds_count{controller="private"} 20\n`;
  const operator = measured(PLAIN);
  const { kubernetes } = operatorScenarios(operator, paceOf(operator, metrics), 100).rest;
  assertShape(Object(kubernetes).operators[0], { workers: 8, reconcile: { time: '50ms' } });
  // 50 ms differ from a baseline only beyond twice the shorter time and 10 ms.
  assert.deepEqual(
    [19, 20, 110, 111].map((timeMs) => paceOf(operator, metrics, { workers: 1, timeMs }).timeMs),
    [50, 20, 110, 50],
  );
});

test('a test with the user agent of the operator gives the same calls', () => {
  assert.deepEqual(measured(PLAIN, { agent: 'private-operator' }), measured(PLAIN));
});

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}
const QUICK = ['--objects', '200', '--seeds', '1', '--jobs', '1'];
const gate = (log: string, ...more: string[]) =>
  call([
    'gate',
    file('new.log', log),
    '--baseline',
    file('old.log', logOf(PLAIN)),
    ...QUICK,
    ...more,
  ]);

test('a short requeue fails at rest, names its call, and stores no name', async () => {
  const out = join(folder, 'out');
  const requeue = each(every(10), 'patch', 'widgets/status');
  const printed = await gate(logOf([...PLAIN, ...requeue]), '--out', out, '-o', 'json');
  assert.equal(printed.code, 99, printed.err);
  const changes = checkedChanges(JSON.parse(printed.out).written);
  const patches = changes.find(
    (one) => one.kind === 'calls' && one.verb === 'PATCH' && /resting/.test(one.axes),
  );
  assertShape(patches, {
    verdict: 'fail',
    before: 0,
    grown: { name: 'widgets.example.com/status' },
  });
  assert.ok(Math.abs(Number(patches?.after) - 200 / 10) < 1, `${patches?.after}`);
  const stored = readdirSync(out, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
  assert.ok(stored.length > 2);
  for (const text of [printed.out, printed.err, ...stored]) assert.doesNotMatch(text, /private/);
});

test('a patch in place of an update passes, and a test that does not rest cannot', async () => {
  const patching = [...PLAIN.slice(0, OBJECTS), ...each([0.02], 'patch', 'widgets/status')];
  assert.equal((await gate(logOf(patching))).code, 0);
  const { code, out } = await gate(logOf(PLAIN, { rest: 5 }));
  assert.equal(code, 98);
  assert.match(out, /the test rests for 5 s, and needs 30 s/);
});

test('refuses what is not a whole log of an operator', async () => {
  const log = logOf(PLAIN);
  const refused = async (printed: Promise<Printed>, message: RegExp) => {
    assertRefused(await printed, 2, 'WT8091');
    assert.match((await printed).err, message);
  };
  await refused(gate(log.slice(0, -40)), /not complete JSON/);
  await refused(gate(log.replaceAll('"watch"', '"get"')), /shows no operator/);
  await refused(gate(log.replaceAll('widgets', 'gadgets')), /different kinds/);
  await refused(
    call(['gate', file('new.log', log), file('notes.txt', 'a')]),
    /neither an audit log/,
  );
  await refused(call(['gate', file('new.log', log), '--base-ref', 'HEAD']), /git has no audit log/);
  await refused(call(['gate', file('a.yaml', 'a: 1'), '--objects', '5']), /is not an audit log/);
});

test.run();
