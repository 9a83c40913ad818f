/** Tests that `gate` and `compare` see harm that no threshold covers, and lead with it. */

import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { gateAnswer } from '../../src/compare/gate/answer.ts';
import { gateStatus } from '../../src/compare/gate/checks.ts';
import { missedChecks } from '../../src/compare/sides/checks.ts';
import { noColors } from '../../src/report/colors.ts';
import { screenText } from '../../src/report/render/terminal.ts';
import { MODEL_REVISION, VERSION } from '../../src/run/version.ts';
import { answerText, closingText, notesText, tableText, verdictText } from '../cli/answer-text.ts';
import { assertFitsScreen } from '../cli/screen-shape.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { checkedChanges, comparisonOf, harmsOf, reportOf } from '../cli/typed-answers.ts';
import { storedGate } from '../gate/findings.ts';
import { assertShape, between, including, lacking } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { HEAD, judged } from './support.ts';

const test = suite('verdicts: harm');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const folder = temporaryFolder();
const at = (name: string): string => join(folder.path, name);
test.after(folder.remove);

const BASE = `${HEAD}horizon: 6s
warmup: 2s
replications: 1
cpuSpeed: reference
etcd: { members: 3, compactionAt: never, disk: { fsync: { p50: 1ms, p99: 4ms } } }
kubernetes:
  uptime: 10m
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi, zones: [a, b, c] }
  nodeGroups: [{ name: worker, count: 3 }]
  objects: [{ kind: Deployment, name: web, replicas: 6 }]
  load:
    - { name: writes, requests: { verb: create, resource: configmaps, rate: 20/s } }
    - { name: kubectl, kubectl: get pods -A, every: 200ms }
thresholds:
  - { metric: 'apiserver_request_sli_duration_seconds{verb="POST"}', expect: mean < 100ms }
`;
const CRDS = 'kubernetes.crds=[{ name: crossplane, count: 900, versions: 2 }]';
const GIB = 2 ** 30;
const FILE = at('base.yaml');

async function run(name: string, ...settings: string[]): Promise<void> {
  const set = settings.flatMap((setting) => ['-s', setting]);
  await call(['run', FILE, '--minimal', '--out', at(name), ...set]);
}

function gate(name: string, ...flags: string[]) {
  return call(['gate', at(name), '--baseline', at('base'), ...flags]);
}

function compare(...argv: string[]) {
  return call(['compare', ...argv, '--out', at('compared')]);
}

function assertOneScreen(out: string): void {
  // A command is never wrapped, so that it can be copied.
  const lines = out
    .replace(/npx wavetank .*/g, '')
    .trimEnd()
    .split('\n');
  assert.ok(lines.length <= 17 && lines.every((line) => line.length <= 100), out);
}

test.before(async () => {
  writeFileSync(FILE, BASE);
  await run('base');
});

test('900 CRDs fail on memory, and every format names them', async () => {
  await run('crds', CRDS);
  const printed = await gate('crds', '--junit', at('j.xml'), '--markdown', at('s.md'));
  const { code, out } = printed;
  assert.equal(code, 99, out);
  const harm = {
    kind: 'memory',
    component: 'kube-apiserver',
    before: between(0, GIB),
    after: between(7 * GIB, 8 * GIB),
    grown: { name: 'CRDs', amount: between(7 * GIB, 8 * GIB) },
  } as const;
  assertShape(harmsOf(printed)[0], harm);
  assert.match(
    tableText(printed)[0],
    /^peak memory of kube-apiserver \(<= .*\) \| .* MiB \| .* GiB$/,
  );
  assertFitsScreen(printed);
  assert.match(readFileSync(at('s.md'), 'utf8').split('\n')[4], /gate.*fail.*kube-apiserver.*CRDs/);
  const [, first] = readFileSync(at('j.xml'), 'utf8').split('<testcase');
  assert.match(first, /kube-apiserver.*CRDs/s);
  // Idle CRDs also cost CPU time.
  const accepting = (memory: string) =>
    gate('crds', '--tolerance', 'cpu=500m', '--tolerance', `memory=${memory}`);
  assert.equal((await accepting('8GiB')).code, 0);
  assert.equal((await accepting('1GiB')).code, 99);
  assert.match((await gate('crds', '--tolerance', 'memory=much')).err, /WT8038/);
  const compared = await compare(at('base'), at('crds'));
  assertShape(comparisonOf(compared).changes, including({ ...harm, trend: 'worse' }));
  record(answerText(printed), closingText(printed), verdictText(compared));
});

test('one host instead of three fails on redundancy', async () => {
  await run(
    'one',
    'etcd.members=1',
    'kubernetes.controlPlane={ replicas: 1, cores: 4, memory: 16Gi }',
  );
  const printed = await gate('one');
  assert.equal(printed.code, 99, printed.out);
  const [harm] = harmsOf(printed);
  assert.ok(harm.kind === 'health');
  assert.deepEqual([harm.measure, harm.before, harm.after], ['spare', 1, 0]);
  assert.equal((await gate('one', '--tolerance', 'redundancy=1,cpu=any')).code, 0);
  assert.equal(
    (
      await call([
        'gate',
        at('base'),
        '--baseline',
        at('one'),
        '--max-change',
        '500',
        '--tolerance',
        'cpu=any',
      ])
    ).code,
    0,
  );
});

test('lists fail on CPU', async () => {
  const lists =
    '{ name: l, requests: { verb: list, resource: pods, rate: 200/s, encoding: json } }';
  const writes = '{ name: writes, requests: { verb: create, resource: configmaps, rate: 20/s } }';
  await run('lists', `kubernetes.load=[${writes}, ${lists}]`);
  const printed = await gate('lists', '--max-change', '500');
  assert.equal(printed.code, 99, printed.out);
  const [harm] = harmsOf(printed);
  assert.ok(harm.kind === 'cpu');
  assert.equal(harm.component, 'kube-apiserver');
  assert.ok(['lists', 'requests'].includes(harm.grown?.name ?? ''), harm.grown?.name);
});

test('a workload that stops serving fails, unless the baseline has the same outage', async () => {
  await run('dead', 'faults=[{ at: 3s, kill: nodes/worker }]');
  const printed = await gate('dead');
  assert.equal(printed.code, 99, printed.out);
  const [harm] = harmsOf(printed);
  assert.ok(harm.kind === 'health');
  const { kind, subject, outage } = harm.signal;
  assert.deepEqual(
    [kind, subject, outage?.sinceNs, outage?.recovered],
    ['pods', 'web', 3e9, false],
  );
  const same = await call(['gate', at('dead'), '--baseline', at('dead')]);
  // The run ends before the nodes are marked NotReady.
  assert.equal(same.code, 98, same.out);
  assert.deepEqual(harmsOf(same), []);
  assert.match(verdictText(same), /^change \| unknown \| .*3 of 3 nodes lost/m);
  record(verdictText(same));
  const compared = await compare(at('base'), at('dead'));
  const [
    {
      changes: [first],
      after,
    },
  ] = comparisonOf(compared).diagnosis ?? [];
  assert.ok(first.kind === 'health' && first.after > 0);
  assert.deepEqual([first.measure, first.signal.subject, first.before], ['outage', 'web', 0]);
  assert.equal(after.health[0].state, 'outage');
});

test('the answer says that a webhook was never called', async () => {
  const hook = '{ name: policy, resources: [pods], verbs: [update, delete], latency: 400ms }';
  await run('hook', `kubernetes.kubeAPIServer.webhooks=[${hook}]`);
  const printed = await gate('hook');
  assert.equal(printed.code, 0, printed.out);
  assertShape(
    reportOf(printed).sideNotes.flatMap(({ notes }) => notes),
    including({ code: 'unused-setting', subject: 'webhooks' }),
  );
  assert.match(notesText(printed).join(), /"policy"/);
  record(...notesText(printed));
});

test('a baseline without health still gates memory, and the gate says what it left out', async () => {
  const setOf = (overrides: string[], dropped: object) => {
    const { scenario, run: result } = judged(BASE, overrides);
    const points = [{ axes: {}, scenario, runs: [{ ...result, ...dropped }] }];
    return { name: 'set', command: '', version: VERSION, modelRevision: MODEL_REVISION, points };
  };
  const baseline = setOf([], { health: [], demand: [], unrecorded: ['health'] });
  const result = await storedGate(setOf([CRDS], {}), baseline);
  const report = result.written!;
  assert.equal(gateStatus(result), 99);
  assertShape(missedChecks(report)[0].change, { kind: 'memory', component: 'kube-apiserver' });
  assertShape(checkedChanges(report), lacking({ kind: 'health' }));
  assert.equal(report.skipped?.length, 1);
  record(screenText(gateAnswer(result), noColors));
});

test("compare has the changes of the user's own loads, kubectl among them", async () => {
  const printed = await compare(
    '--seeds',
    '3',
    FILE,
    `${FILE}@etcd.disk.fsync={ p50: 8ms, p99: 12ms }`,
  );
  assertShape(
    comparisonOf(printed).changes,
    including({
      kind: 'metric',
      labels: (text) => text.includes('load=kubectl'),
      figure: 'mean',
      trend: 'worse',
    }),
  );
  const { out } = printed;
  assert.match(out, /p99 write latency is \d+ ms instead of/);
  record(answerText(printed));
  assertOneScreen(out);
});

test('compare shows a distant member both as a follower and as the leader', async () => {
  const pairs = '[{ between: [a, c], rtt: 35ms }, { between: [b, c], rtt: 35ms }]';
  const { out } = await compare('--seeds', '3', FILE, `${FILE}@network.pairs=${pairs}`);
  assert.match(out, /^network\.pairs=… +fine .*^network\.pairs=…, etcd\/[01] leads /ms);
  assertOneScreen(out);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
