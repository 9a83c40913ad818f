import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { call, temporaryFolder } from './support.ts';

const test = suite('cli: --grow');
const { path: folder, remove } = temporaryFolder();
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
  const { code, out, err } = await wavetank('size', '--grow', '4', '--details');
  assert.equal(code, 0, err);
  // (4.5 GiB x 1.33 + 1 GiB) / 0.7 is 10 GiB. With fixed unexplained memory, 8 GiB would do.
  assert.match(out, /^1 host of 2 vCPUs and 16 GiB for 8 nodes and 16 pods/);
  assert.match(out, /1\.\d+ GiB to 4\.\d+ GiB[\s\S]*unexplained 9\d %/);
  const byNodes = await wavetank('size', '--nodes', '8', '--details');
  assert.equal(byNodes.out.split('Files and command')[0], out.split('Files and command')[0]);
});

test('size simulates the recommended disk instead of the imported one', async () => {
  const { code, out, err } = await wavetank(
    'size',
    '-s',
    'etcd.walDisk={ fsync: 2s }',
    '--failover',
    'estimate',
    '--seeds',
    '2',
    '--details',
  );
  assert.equal(code, 0, err);
  assert.match(out, /One disk replaces the scenario's `walDisk`/);
});

test('capacity grows the cluster by default, and its report counts all runs', async () => {
  const { code, out, err } = await wavetank(
    'capacity',
    '--uncertainty',
    '0',
    '--failover',
    'estimate',
    '--out',
    'report',
    '--details',
  );
  assert.equal(code, 0, err);
  // Each node adds 0.5 GiB to a base of about 0.5 GiB.
  assert.match(out, /the observed size[\s\S]*Capacity: 7[.\d]*x, 1[45] nodes[\s\S]*OOM-killed/);
  // The search starts at the estimate, so memory is almost full at every value that it tries.
  assert.match(out, /Bottleneck: Memory of control-plane/);
  // The plan is for a smaller cluster than the limit, so the caution names the size that it means.
  assert.match(out, /At 7\.\dx the observed size/);
  const [header] = readFileSync(join(folder, 'capacity', 'report.html'), 'utf8').split('</header>');
  assert.match(header, /\d+ runs in total/);
});

test('run and compare print the size of the grown cluster', async () => {
  assert.match((await wavetank('run', '--grow', '0.5')).out, /Cluster: 1 node and 2 pods/);
  const { out, err } = await wavetank('compare', '--grow', '3');
  assert.match(err, /2 nodes and 4 pods with 6 nodes and 12 pods/);
  assert.match(out, /kube-apiserver\/0 memory +max +1\.\d+ GiB +3\.\d+ GiB/);
});

test('rejects a factor of 0, and --grow with --nodes', async () => {
  assert.match((await wavetank('run', '--grow', '0')).err, /a factor above 0/);
  assert.match((await wavetank('size', '--grow', '2', '--nodes', '9')).err, /cannot be used with/);
});

test.run();
