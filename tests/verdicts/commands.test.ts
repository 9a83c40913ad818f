/** Tests that the commands fail an outage, name its cause and say what they did not compare. */
import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { POD_STARTUP_METRIC } from '../../src/judge/runs/pods.ts';
import { lostWorkText } from '../../src/judge/runs/work.ts';
import { thresholdLabel } from '../../src/report/text/threshold-label.ts';
import { initTemplate } from '../../src/scenario/help/template.ts';
import { answerText, notesText, verdictText } from '../cli/answer-text.ts';
import { call, type Printed, ROOT, temporaryFolder } from '../cli/support.ts';
import {
  checkedChanges,
  comparisonOf,
  diagnosisOf,
  gateOf,
  harmsOf,
  pointOf,
  reportOf,
} from '../cli/typed-answers.ts';
import { twoLevelSuite } from '../support/level.ts';
import { above, assertShape, including } from '../support/shape.ts';
import { shareRuns } from '../support/shared-runs.ts';
import { wordingOf } from '../support/wording.ts';
import { HEAD, judged } from './support.ts';

const test = twoLevelSuite('verdicts: commands', { fullOnly: ['one more node'] });
shareRuns(test);
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const folder = temporaryFolder();
const at = (name: string): string => join(folder.path, name);
test.after(folder.remove);

const IN_PROCESS = ['--executor', 'in-process'];
const FLAGS = 'kubernetes.kubeControllerManager.extraArgs';
/** Without the thresholds on work and health, so that only the gate's own checks find an outage. */
const CI = initTemplate('ci').replace(/.*(wavetank_offered_work|slos:).*\n/g, '');
const RUNS = 'replications=1';
const SLOS = `${HEAD}horizon: 30s
warmup: 5s
replications: 1
slos: [sig-scalability]
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: worker, count: 3, cpu: 8 }]
  load: [{ name: churn, churn: { pods: 2/s, replicas: 1, lifetime: 60s } }]
`;
const ETCD = `${HEAD}horizon: 6s
warmup: 2s
replications: 2
workload: [{ name: writers, op: put, rate: 50/s, deadline: 1s }]
thresholds: [{ metric: wavetank_client_request_duration_seconds, each: [op], expect: p50 < 50ms }]
`;

function run(name: string, text: string, ...settings: string[]): Promise<Printed> {
  writeFileSync(at(`${name}.yaml`), text);
  const set = settings.flatMap((setting) => ['-s', setting]);
  return call(['run', at(`${name}.yaml`), '--minimal', '--out', at(name), ...IN_PROCESS, ...set]);
}

async function gated(name: string, ...settings: string[]): Promise<Printed> {
  await run(name, CI, RUNS, ...settings);
  return call(['gate', at(name), '--baseline', at('main')]);
}

test.before(async () => {
  await run('main', CI);
  await run('etcd', ETCD);
});

for (const time of ['0s', '15s']) {
  test(`the SLOs fail when the schedulers crash at ${time}, in run, gate and report`, async () => {
    const ran = await run(
      time,
      SLOS,
      `faults=[{ at: ${time}, kill: kube-scheduler/all, for: 1h }]`,
    );
    const gate = await call(['gate', at(time)]);
    assert.deepEqual([ran.code, gate.code], [99, 99]);
    const page = readFileSync((await call(['report', at(time)])).out.trim(), 'utf8');
    const { work = [], thresholds } = pointOf(ran);
    const [signal] = diagnosisOf(ran).health;
    assertShape(work[0], { kind: 'pods', causes: [{ cause: 'not scheduled' }] });
    assertShape(signal, { kind: 'leaders', subject: 'kube-scheduler' });
    const has = (text: string, part: string) => text.replace(/\s+/g, ' ').includes(part);
    for (const text of [ran.out, gate.out, page]) assert.ok(has(text, lostWorkText(work[0])));
    for (const text of [ran.out, gate.out, page])
      assert.ok(has(text, 'no kube-scheduler for'), ran.out);
    // The table of a run with a fault has what users feel, and the details have the checks.
    const label = thresholdLabel(thresholds.find(({ verdict }) => verdict === 'fail')!);
    const details = await call(['gate', at(time), '--details']);
    for (const text of [details.out, page]) assert.ok(has(text, label), label);
    record(verdictText(ran), verdictText(gate));
  });
}

test('a run in which every request fails is reported as failed, not untested', async () => {
  const printed = await run('down', ETCD, 'faults=[{ at: 1s, kill: etcd/all }]');
  assert.equal(printed.code, 99);
  const { diagnosis, thresholds } = pointOf(printed);
  const writers = diagnosis?.health.find(({ subject }) => subject === 'writers');
  assert.deepEqual([writers?.state, writers?.worst], ['outage', 0]);
  assert.deepEqual([thresholds[0].verdict, thresholds[0].reason], ['fail', 'lost-work']);
});

test('the gate fails a QPS limit that loses pods', async () => {
  const printed = await gated('qps', `${FLAGS}.kube-api-qps=5`, `${FLAGS}.kube-api-burst=10`);
  assert.equal(printed.code, 99);
  const { work = [] } = reportOf(printed).cases[1].result;
  assert.ok(work.some(({ kind, neverAttempted }) => kind === 'pods' && neverAttempted > 0));
  const harms = harmsOf(printed);
  assert.ok(harms.some(({ kind }) => kind === 'work'));
  assert.ok(
    harms.some((one) => one.kind === 'figure' && one.metric.startsWith(POD_STARTUP_METRIC)),
  );
});

test('the gate fails API servers that crash near the end', async () => {
  const printed = await gated('crash', 'faults=[{ at: 14s, kill: kube-apiserver/all }]');
  assert.equal(printed.code, 99);
  const [harm] = harmsOf(printed);
  assert.equal(harm.kind === 'health' && harm.measure, 'outage');
});

for (const verb of ['create', 'update', 'delete']) {
  test(`the gate fails a slow webhook on the verb ${verb}`, async () => {
    const hook = `[{ name: policy, resources: [pods], verbs: [${verb}], latency: 100ms }]`;
    const printed = await gated(verb, `kubernetes.kubeAPIServer.webhooks=${hook}`);
    assert.equal(printed.code, 99, printed.out);
    const figures = harmsOf(printed).filter((one) => one.kind === 'figure');
    const api = figures.find(({ metric }) =>
      metric.startsWith('apiserver_request_duration_seconds'),
    );
    assert.equal(api?.causes?.[0].name, 'policy');
  });
}

test('the gate passes one more node', async () => {
  await run('node', CI, 'kubernetes.nodeGroups.worker.count=11');
  const { code, out } = await call(['gate', at('node'), '--baseline', at('main')]);
  assert.equal(code, 0, out);
});

test('compare reports failed requests, and they fail a gate on any metric', async () => {
  await run('late', ETCD, 'faults=[{ at: 4s, kill: etcd/all }]');
  const argv = ['compare', at('etcd'), at('late'), '--out', at('compared'), '--uncertainty', '0'];
  const compared = await call(argv);
  assertShape(
    comparisonOf(compared).changes,
    including({ kind: 'work', lostKind: 'requests', trend: 'worse' }),
  );
  record(verdictText(compared), ...notesText(compared));
  const gate = ['--gate', 'etcd_disk_wal_fsync_duration_seconds mean < +500%'];
  assert.equal((await call([...argv, ...gate])).code, 99);
});

test('a missing baseline is inconclusive on the console and in the summary', async () => {
  const flags = ['--baseline', at('typo'), '--allow-missing-baseline', '--markdown', at('s.md')];
  const printed = await call(['gate', at('etcd'), ...flags]);
  assert.equal(printed.code, 98);
  assertShape(gateOf(printed), {
    written: { cases: [] },
    uncompared: (reason) => reason.includes(at('typo')),
  });
  assert.match(readFileSync(at('s.md'), 'utf8'), /gate\*\* \| inconclusive \| .*typo/);
  record(verdictText(printed));
});

test('an inconclusive gate suggests `replications`, not the --seeds flag of run', async () => {
  await run('close', ETCD, 'workload.writers.rate=60/s');
  const { code, out } = await call([
    'gate',
    at('close'),
    '--baseline',
    at('etcd'),
    '--max-change',
    '0',
  ]);
  assert.equal(code, 98);
  assert.match(out, /`replications`/);
  assert.doesNotMatch(out, /--seeds/);
});

for (const stored of ['run', 'run-9f8dd15']) {
  test(`the released results in ${stored} work as a baseline`, async () => {
    const released = join(ROOT, 'tests/testdata/released');
    // Equal sides would have no check against the baseline.
    const text = readFileSync(join(released, 'tiny.yaml'), 'utf8');
    await run('tiny', text.replace('fsync: 1ms', 'fsync: 0.5ms'));
    const flags = ['--baseline', join(released, stored), '--rerun', '--details', ...IN_PROCESS];
    const printed = await call(['gate', at('tiny'), ...flags]);
    assert.equal(printed.code, 0, printed.out);
    const work = checkedChanges(reportOf(printed)).find(({ kind }) => kind === 'work');
    assert.equal(work?.verdict, 'pass');
  });
}

test('--minimal writes the small tables and under 300 kB per run', () => {
  assert.deepEqual(readdirSync(at('main')).sort(), [
    'events.csv',
    'figures.csv',
    'manifest.json',
    'points.csv',
    'runs',
    'runs.csv',
    'thresholds.csv',
    'timeline.csv',
  ]);
  const sizes = readdirSync(at('main/runs')).map((name) => statSync(at(`main/runs/${name}`)).size);
  assert.equal(sizes.filter((bytes) => bytes < 300e3).length, 5);
});

test('a counter that a run lacks counts as zero in the estimates', async () => {
  const flags = [
    '--minimal',
    '--out',
    at('json'),
    '-o',
    'json',
    '-s',
    'horizon=10s',
    ...IN_PROCESS,
  ];
  const [point] = JSON.parse((await call(['run', at('main.yaml'), ...flags])).out).points;
  let [posts, servers] = [0, 0];
  for (const { name, labels, estimates } of point.metrics) {
    const isPost = labels.verb === 'POST' && labels.resource === 'deployments';
    if (name !== 'apiserver_request_total' || !isPost) continue;
    posts += estimates.count.mean;
    servers++;
  }
  const sent = point.work.find(({ load }: { load: string }) => load === 'churn').succeeded;
  assert.ok(servers > 1 && Math.abs(posts - sent) < 0.5, `${posts} of ${sent} on ${servers}`);
});

test('the etcd template prints its failures beside its latency', async () => {
  const printed = await run('template', initTemplate('etcd'));
  assert.equal(printed.code, 0);
  assertShape(
    pointOf(printed).work,
    including({ kind: 'requests', load: 'writers', failed: above(0) }),
  );
  record(answerText(printed));
});

test("a gauge is judged by its worst series, and its sum is the host's memory", () => {
  const host = '{memory=~"control-plane/0.*"}';
  const thresholds = [
    { metric: `wavetank_memory_resident_bytes${host}`, expect: 'mean < 8GiB' },
    { metric: `wavetank_memory_resident_bytes${host}`, expect: 'sum < 8GiB' },
    { metric: `wavetank_host_memory_used_bytes${host}`, expect: 'mean < 8GiB' },
  ];
  const { point } = judged(SLOS, ['horizon=7s', `thresholds=${JSON.stringify(thresholds)}`]);
  const [worst, sum, used] = point.thresholds.map(({ value }) => Number(value));
  assert.ok(worst > 0 && worst < sum);
  assert.ok(Math.abs(sum / used - 1) < 1e-9);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
