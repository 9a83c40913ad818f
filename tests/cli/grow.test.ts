import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { above, assertShape, between, including, lacking } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { answerText, notesText, verdictText } from './answer-text.ts';
import { call, temporaryFolder } from './support.ts';
import { assertRefused, comparisonOf, diagnosisOf, searchedOf, sizeOf } from './typed-answers.ts';

const test = suite('cli: --grow');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
const GIB = 2 ** 30;
const file = join(folder, 'cluster.yaml');
writeFileSync(
  file,
  `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: own }
horizon: 30s
warmup: 2s
replications: 2
etcd: { members: 1 }
thresholds: [{ metric: etcd_disk_wal_fsync_duration_seconds, expect: mean < 1s }]
kubernetes:
  controlPlane: { memory: 8GiB }
  calibration: { nodes: 2, kubeAPIServer: { extraMemory: 1GiB } }
  nodeGroups: [{ count: 2, names: [a, b] }]
  objects: [{ replicas: 4 }]
`,
);
const wavetank = (command: string, ...more: string[]) =>
  call([command, file, '--out', join(folder, command), '--jobs', '1', ...more]);

test.after(remove);

test('size plans for the high forecast, with equal results for --grow and --nodes', async () => {
  const printed = await wavetank('size', '--grow', '4');
  assert.equal(printed.code, 0, printed.err);
  const found = sizeOf(printed);
  // (4.5 GiB x 1.33 + 1 GiB) / 0.7 is 10 GiB. With fixed unexplained memory, 8 GiB would do.
  assertShape(found, {
    size: { hosts: 1, cores: 2, memoryGiB: 16 },
    cluster: { nodes: 8, pods: 16 },
    forecast: including({
      component: 'kube-apiserver',
      bytes: { low: between(GIB, 2 * GIB), high: between(4 * GIB, 5 * GIB) },
    }),
  });
  const { memory } = found.causes!.find(({ component }) => component === 'kube-apiserver')!;
  assertShape(memory.causes[0], { name: 'unexplained', amount: above(0.9 * memory.total) });
  assert.deepEqual(
    { ...sizeOf(await wavetank('size', '--nodes', '8')), command: '' },
    { ...found, command: '' },
  );
  record(answerText(printed));
});

test('size simulates the recommended disk instead of the imported one', async () => {
  const slow = join(folder, 'slow.yaml');
  const etcd = 'etcd: { members: 1, walDisk: { fsync: 2s } }';
  writeFileSync(slow, readFileSync(file, 'utf8').replace('etcd: { members: 1 }', etcd));
  const flags = ['--failover', 'estimate', '--seeds', '2', '--details', '--jobs', '1'];
  const printed = await call(['size', slow, ...flags, '--out', join(folder, 'size')]);
  // With the imported disk, the threshold of 1 s would fail.
  assert.equal(printed.code, 0, printed.err);
  assertShape(sizeOf(printed), {
    missed: [],
    notes: including({ code: 'plan-input', subject: 'walDisk' }),
    decisive: lacking({ code: 'outside-range' }),
  });
});

test('capacity grows the cluster by default, and its report counts all runs', async () => {
  const printed = await wavetank(
    'capacity',
    '--uncertainty',
    '0',
    '--failover',
    'estimate',
    '--out',
    'report',
    '--details',
  );
  assert.equal(printed.code, 0, printed.err);
  const { cluster, failing, bottlenecks, notes } = searchedOf(printed);
  // Each node adds 0.5 GiB to a base of about 0.5 GiB.
  assertShape(cluster, { grow: between(7, 8), nodes: between(14, 15) });
  assertShape(failing?.result.objections, including({ kind: 'memory-shortage' }));
  // The search starts at the estimate, so memory is almost full at every value that it tries.
  assertShape(bottlenecks?.[0], { kind: 'memory', name: 'control-plane/0' });
  // The plan is for a smaller cluster than the limit, so the caution names the size that it means.
  assert.match(notes.map(({ message }) => message).join(), /\b7 times/);
  assert.match(notesText(printed).join(), /\b7 times/);
  const [header] = readFileSync(join(folder, 'capacity', 'report.html'), 'utf8').split('</header>');
  record(verdictText(printed), header.match(/[^<>]*\d runs[^<>]*/)?.[0]);
});

test('run and compare print the size of the grown cluster', async () => {
  const ran = await wavetank('run', '--grow', '0.5');
  assertShape(
    diagnosisOf(ran).health,
    including({ kind: 'nodes', wanted: 1 }, { kind: 'pods', wanted: 2 }),
  );
  const compared = await wavetank('compare', '--grow', '3');
  assertShape(
    comparisonOf(compared).changes,
    including({
      kind: 'memory',
      component: 'kube-apiserver',
      before: between(GIB, 2 * GIB),
      after: between(3 * GIB, 4 * GIB),
    }),
  );
  record(answerText(ran), compared.err);
});

test('rejects a factor of 0, and --grow with --nodes', async () => {
  record(assertRefused(await wavetank('run', '--grow', '0'), 2));
  record(assertRefused(await wavetank('size', '--grow', '2', '--nodes', '9'), 2));
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
