/** Tests the first commands that a new user types. */
import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { suite } from 'uvu';
import { metricCatalog } from '../../src/cases/list/metric-catalog.ts';
import { above, assertShape } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { answerText } from './answer-text.ts';
import { call, ROOT, temporaryFolder } from './support.ts';
import { assertRefused, pointOf } from './typed-answers.ts';

const test = suite('cli: getting started');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const folder = temporaryFolder();
test.after(folder.remove);

const HEAD = 'apiVersion: wavetank/v1alpha1\nkind: Scenario\nmetadata: { name: x }\n';
const CLUSTER = `${HEAD}horizon: 20s\nkubernetes:\n  nodeGroups: [{ name: w, count: 30 }]\n`;
const PUTS = 'wavetank_client_request_duration_seconds';

function file(name: string, text: string): string {
  const path = join(folder.path, name);
  writeFileSync(path, text);
  return path;
}

const run = (path: string, out: string, ...more: string[]) =>
  call(['run', path, '--jobs', '1', '--out', join(folder.path, out), ...more]);

const rows = (out: string, name: string): Record<string, string>[] =>
  parse(readFileSync(join(folder.path, out, name)), { columns: true });

test('every init template passes its thresholds', async () => {
  for (const name of ['etcd', 'capacity', 'ci']) {
    const path = file(`${name}.yaml`, (await call(['init', '-', '--template', name])).out);
    const { code, out, err } = await run(path, name);
    assert.equal(code, 0, out + err);
  }
  assert.ok(Number(rows('ci', 'runs.csv')[0].write_p50_ms) > 0);
  const results = join(folder.path, 'ci');
  const gate = await call(['gate', results, '--baseline', results]);
  assert.equal(gate.code, 0, gate.out + gate.err);
});

test('too few samples give an estimate and a horizon that makes the run conclusive', async () => {
  const path = file(
    'few.yaml',
    `${HEAD}horizon: 3s\nwarmup: 1s\nreplications: 1\netcd: { members: 1 }
workload: [{ name: w, op: put, rate: 50/s }]
thresholds: [{ metric: ${PUTS}, expect: p99 < 1s }]\n`,
  );
  const printed = await run(path, 'few');
  assert.equal(printed.code, 98);
  const [threshold] = pointOf(printed).thresholds;
  assertShape(threshold, {
    reason: 'few-samples',
    value: null,
    sparse: { estimate: above(0), low: above(0), high: null },
  });
  record(answerText(printed));
  const horizon = /horizon\D+(\d+s)/.exec(threshold.note)?.[1];
  assert.equal((await run(path, 'few', '-s', `horizon=${horizon}`)).code, 0);
});

test('a workload with a start and a stop reports its rate while active', async () => {
  const workload = '{ name: w, op: put, rate: 100/s, arrivals: constant, start: 2s, stop: 3s }';
  const text = `${HEAD}horizon: 5s\nwarmup: 1s\nreplications: 1\netcd: { members: 1 }\nworkload: [${workload}]\n`;
  const { out } = await run(file('part.yaml', text), 'part', '--details', '--files', 'workloads');
  record(out.match(/.*\b99\/s.*/)![0]);
  // 99 arrivals, at 2.01 s to 2.99 s, in 4 s of measured time.
  const [row] = rows('part', 'workloads.csv');
  assert.deepEqual([row.rate, row.rate_active], ['24.75', '99']);
});

test('validate names an unknown metric, an unknown label and pods that do not fit', async () => {
  const text = `${CLUSTER}  objects: [{ kind: Deployment, name: a, copies: 900, replicas: 10 }]
thresholds:
  - { metric: apiserver_request_duration_second, expect: p99 < 1s }
  - { metric: 'apiserver_request_duration_seconds{verbs="GET"}', expect: p99 < 1s }\n`;
  const err = assertRefused(
    await call(['validate', file('wrong.yaml', text)]),
    104,
    'WT1305',
    'WT1305',
    // Slots, CPU and memory are each too few.
    ...Array(3).fill('WT1306'),
  );
  assert.match(err, /duration_second`.*duration_seconds.*`verbs`.*9000.*3300/s);
  record(err);
});

test('validate reports unknown label values and pod requests that fit on no node', async () => {
  const spec = '{ containers: [{ name: c, resources: { requests: { cpu: 3, memory: 9Gi } } }] }';
  const text = `${CLUSTER.replace('count: 30', 'count: 30, cpu: 4, reservedCpu: 0, memory: 8Gi')}  objects: [{ kind: Deployment, name: a, replicas: 50, template: { spec: ${spec} } }]
workload: [{ name: writers, op: put, rate: 9/s }]
thresholds:
  - { metric: '${PUTS}{workload="writer",op="put"}', expect: p99 < 1s }
  - { metric: 'apiserver_request_duration_seconds{verb="get",resource="pods"}', expect: p99 < 1s }\n`;
  const err = assertRefused(
    await call(['validate', file('values.yaml', text)]),
    104,
    'WT1305',
    'WT1305',
    'WT1306',
    'WT1306',
  );
  for (const facts of [/"writer".*writers/s, /"get".*GET/s, /150 .*120 .*38 /s, /9 GiB/])
    assert.match(err, facts);
  record(err);
});

test('the metric catalog has every metric name that appears in the models', () => {
  const known = new Set(metricCatalog().map(({ name }) => name));
  const named = /'((?:apiserver|cluster_autoscaler|etcd|kubelet|scheduler|wavetank)_\w*[a-z])'/g;
  const models = join(ROOT, 'models');
  const missing = readdirSync(models, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => [...readFileSync(join(models, path), 'utf8').matchAll(named)])
    .map(([, name]) => name)
    .filter((name) => !known.has(name));
  assert.deepEqual(missing, []);
});

test('accepts Kubernetes quantities and short forms, or suggests the correct form', async () => {
  const path = file('cluster.yaml', CLUSTER);
  const config = (set: string) => call(['run', path, '-s', set, '--print-config']);
  for (const [short, long] of [
    ['etcd.disk.fsync=gp3', 'etcd.disk.fsync.profile=gp3'],
    ['etcd.disk.fsync={p50: 1ms, p99: 9ms}', 'etcd.disk.fsync.lognormal={p50: 1ms, p99: 9ms}'],
  ]) {
    const [one, other] = [await config(short), await config(long)].map(({ code, out }) => ({
      code,
      out: out.replace(/^asked: .*$/m, ''),
    }));
    assert.deepEqual(one, { ...other, code: 0 });
  }
  assert.match((await config('kubernetes.controlPlane.memory=16G')).out, /memory: 16GB?\b/);
  assert.match((await config('kubernetes.controlPlane.cores=3000m')).out, /cores: "?3/);
  assert.match((await config('etcd.disk.fsync={p99: 10ms}')).err, /\{ p50: VALUE, p99: 10ms \}/);
  assert.match((await config('kubernetes.controlPlane.cpu=4')).err, /cores: 4/);
});

test('run on a kubeadm file points to import', async () => {
  const text = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n---\nkind: X\n';
  const { code, err } = await call(['run', file('kubeadm.yaml', text)]);
  assert.equal(code, 104);
  assert.match(err, /wavetank import \S+kubeadm.yaml/);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
