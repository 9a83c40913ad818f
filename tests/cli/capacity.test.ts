import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { above, assertShape } from '../support/shape.ts';
import { EXPERIMENT, GOOD, withThreshold } from './scenarios.ts';
import { call, type Printed, temporaryFolder } from './support.ts';
import { capacityOf } from './typed-answers.ts';

const test = suite('cli: capacity');
const { path: folder, remove } = temporaryFolder();

function write(name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text.replace('3s', '600ms').replace('warmup: 1s', 'warmup: 100ms'));
  return file;
}

const file = write('small.yaml', withThreshold('p50 < 10ms'));

function capacity(from: string, vary: string, ...more: string[]): Promise<Printed> {
  const argv = ['capacity', from, '--vary', vary, '--out', join(folder, 'out'), '--jobs', '1'];
  return call([...argv, '--failover', 'estimate', '--details', ...more]);
}

const csv = () =>
  readFileSync(join(folder, 'out', 'capacity.csv'), 'utf8')
    .trimEnd()
    .split('\n');

test.after(remove);

test('finds the slowest fsync that meets a p50 limit, with an interval and headroom', async () => {
  const argv = ['--uncertainty', '2', '--tolerance', '20', '--seeds-max', '4'];
  const printed = await capacity(file, 'etcd.disk.fsync.constant=log(1ms,30ms)', ...argv);
  assert.equal(printed.code, 0, printed.err);
  const [, good, bad] = /Capacity: (\S+)ms \((\S+)ms fails\)/.exec(printed.out) ?? [];
  // A put waits for about two fsyncs: the leader's and a follower's, or two in a row.
  assert.ok(Number(good) >= 2 && Number(good) < 10, printed.out);
  assert.ok(Number(bad) > Number(good) && Number(bad) < 12);
  assert.match(printed.out, /^Plan for etcd\.disk\.fsync\.constant=\S+ms or less/);
  assert.match(printed.out, /1 threshold fails[\s\S]*Cause: at \S+ms, .*fsync/);
  assert.match(printed.out, /Interval: +\S+ms to \S+ms over 2 samples/);
  assert.match(printed.out, /resource +used +headroom/);
  assert.equal(csv().length, 2);
});

const SKEW = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: skew }
horizon: 8s
warmup: 2s
replications: 1
etcd: { members: 1 }
kubernetes:
  controlPlane: { replicas: 2 }
  nodeGroups: [{ name: node, count: 1 }]
  agents: [{ name: task, kind: deployment, count: 4, start: 4s, lists: [pods], watches: false }]
faults: [{ name: skew, at: 2s, clockStep: control-plane/1, by: 1s }]
thresholds: [{ metric: 'apiserver_request_total{code="401"}', expect: count <= 0 }]
`;

// With two API servers, either one is a minute ahead of the other at the limit.
for (const [range, sign] of [
  ['0s..100s', 1],
  ['-100s..0s', -1],
] as const) {
  test(`finds the leeway of tokens in ${range}, and adds no margin to it`, async () => {
    const argv = ['--uncertainty', '0', '--tolerance', '20'];
    const printed = await capacity(write('skew.yaml', SKEW), `faults.skew.by=${range}`, ...argv);
    assert.equal(printed.code, 0, printed.err);
    const [, good] = /^Tolerates a clock error of up to \S+=(\S+)s\./.exec(printed.out) ?? [];
    assert.ok(sign * Number(good) >= 50 && sign * Number(good) <= 60.1, printed.out);
    assert.match(printed.out, /401.* fails +synchronized clocks/);
    assert.match(printed.out, /covers only what this scenario does/);
    assert.match(csv()[1], /,cluster \(clock\),/);
  });
}

test('--vary-also gives one result per value and a chart of the limits', async () => {
  // With 30 ms between the members no disk is fast enough.
  const argv = ['--vary-also', 'network.peerRtt=0.1ms,6ms,30ms', '--uncertainty', '0'];
  const wide = [...argv, '--tolerance', '50', '--seeds-max', '2', '--out', 'report'];
  const printed = await capacity(file, 'etcd.disk.fsync.constant=log(0.5ms,30ms)', ...wide);
  assert.equal(printed.code, 0, printed.err);
  const goods = csv()
    .slice(1)
    .map((line) => Number.parseFloat(line.split(',')[2]));
  assert.equal(goods.length, 3);
  assert.ok(goods[1] < goods[0], 'a longer round trip needs a faster disk');
  assert.ok(Number.isNaN(goods[2]));
  const [picture, page] = ['frontier.svg', 'report.html'].map((name) =>
    readFileSync(join(folder, 'out', name), 'utf8'),
  );
  assert.match(picture, /no value passes: 500 µs to 500 µs/);
  assert.match(page, /Limit of etcd\.disk\.fsync\.constant by/);
});

test('an RTT search does not report an always-busy disk as the bottleneck', async () => {
  const slow = 'etcd.overrides={ etcd/2: { disk: { fsync: { constant: 25ms } } } }';
  const argv = ['-s', slow, '--uncertainty', '0', '--tolerance', '50', '--seeds-max', '2'];
  const printed = await capacity(file, 'network.peerRtt=log(0.5ms,30ms)', ...argv);
  assert.equal(printed.code, 0, printed.err);
  assert.match(
    printed.out,
    /Bottleneck: the network between etcd members\.\n +No resource fills up with this value/,
  );
});

test('exits with 99 if no value passes', async () => {
  const argv = ['-s', 'network.peerRtt=30ms', '--uncertainty', '1', '--seeds-max', '2'];
  const printed = await capacity(file, 'etcd.disk.fsync.constant=1ms..2ms', ...argv);
  assert.equal(printed.code, 99, printed.err);
  assert.match(printed.out, /^No capacity \(exit 99\)[\s\S]*Cause: .*network between etcd members/);
  assert.match(printed.out, /Capacity: none, every value tried fails from 1ms up/);
  assert.match(printed.out, /No value passes in 1 sample /);
});

test('a value fails if requested pods are not created, even if the others start fast', async () => {
  const cluster = join(folder, 'cluster.yaml');
  writeFileSync(
    cluster,
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cluster }
horizon: 12s
warmup: 2s
etcd: { members: 1 }
kubernetes:
  controlPlane: { replicas: 1 }
  nodeGroups: [{ name: worker, count: 5 }]
  load: [{ name: churn, churn: { pods: 1/s, lifetime: 5s } }]
thresholds: [{ metric: wavetank_pod_startup_duration_seconds, expect: mean < 5s }]
`,
  );
  const argv = ['--uncertainty', '0', '--seeds', '1', '--seeds-max', '1', '--tolerance', '1000'];
  const pods = 'kubernetes.load.churn.churn.pods=log(1/s,200/s)';
  const printed = await capacity(cluster, pods, ...argv);
  assert.equal(printed.code, 0, printed.err);
  assert.match(printed.out, /At \S+\/s, [\d.]+( k)? pods are not created or not scheduled/);
  assert.match(
    printed.out,
    /Cause: .* etcd reached its quota[\s\S]*Bottleneck: etcd backend quota/,
  );
  assert.match(printed.out, /Next: +Client rate limit \(--kube-api-qps\) of kube-/);
});

test('the predicted search and the plain bisection find the same limit', async () => {
  const limits: number[] = [];
  for (const method of ['predict', 'bisect']) {
    const argv = ['--search', method, '--uncertainty', '0', '--seeds-max', '3', '-s', 'horizon=6s'];
    await capacity(file, 'etcd.disk.fsync.constant=2ms..12ms', ...argv);
    limits.push(Number.parseFloat(csv()[1].split(',')[2]));
  }
  assert.ok(Math.abs(limits[0] / limits[1] - 1) <= 0.1, `${limits}`);
});

test('too few samples for a percentile lengthen the run and do not fail it', async () => {
  // 100 puts per second for 0.5 s are 50 samples; a p99 needs several hundred.
  const few = write('few.yaml', withThreshold('p99 < 500ms'));
  const argv = ['--seeds', '1', '--seeds-max', '1', '--uncertainty', '0'];
  const printed = await capacity(few, 'network.peerRtt=1ms..2ms', ...argv);
  assert.equal(printed.code, 0, printed.out);
  assert.match(printed.out, /Capacity: at least 2ms[\s\S]*1 run of 4\.10? s/);
});

test('--scale-workload multiplies pods and churn with the nodes', async () => {
  const cluster = write(
    'scaled.yaml',
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: scaled }
horizon: 2s
warmup: 0s
kubernetes:
  nodeGroups: [{ name: worker, count: 2 }]
  objects: [{ kind: Deployment, name: base, copies: 2, replicas: 5 }]
thresholds: [{ metric: kubelet_running_pods, expect: max <= 50 }]
`,
  );
  const vary = 'kubernetes.nodeGroups.worker.count=2..16';
  const argv = ['--scale-workload', '--uncertainty', '0', '--seeds', '1'];
  // Five pods per node.
  assert.match((await capacity(cluster, vary, ...argv)).out, /Capacity: 10 nodes \(11 fails\)/);
  const other = await capacity(file, 'etcd.members=1..3', '--scale-workload');
  assert.match(other.err, /WT8041.*varied node count/);
});

test('a cluster without thresholds gets the SLOs, and its memory limit takes three runs', async () => {
  const cluster = write(
    'memory.yaml',
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: memory }
horizon: 40s
warmup: 5s
etcd: { members: 1 }
kubernetes:
  controlPlane: { replicas: 1, cores: 4, memory: 1Gi }
  nodeGroups: [{ name: worker, count: 20 }]
`,
  );
  const out = join(folder, 'memory');
  const vary = ['--vary', 'kubernetes.nodeGroups.worker.count=20..5000'];
  const printed = await call([
    'capacity',
    cluster,
    ...vary,
    '--failover',
    'estimate',
    '--out',
    out,
  ]);
  const { margins, oomKilled } = capacityOf(printed);
  assertShape([margins.length, oomKilled], [above(0), 'kube-apiserver/0']);
  // Two more runs make the estimate.
  assert.ok(readdirSync(join(out, 'runs')).length <= 3 + 2);
});

test('rejects missing thresholds, an experiment file and invalid ranges', async () => {
  const cases: [string, string, number, RegExp][] = [
    [write('bare.yaml', GOOD), 'etcd.members=1..3', 2, /WT8040/],
    [write('experiment.yaml', EXPERIMENT), 'network.peerRtt=1ms..3ms', 2, /WT8042/],
    [file, 'etcd.members', 2, /WT8041/],
    [file, 'etcd.members=5..3', 2, /WT8041 .*not below/],
    [file, 'etcd.members=1..99', 104, /99 is too large/],
    [file, 'etcd.member=1..5', 104, /did you mean members/],
  ];
  for (const [from, vary, code, expected] of cases) {
    const printed = await capacity(from, vary);
    assert.equal(printed.code, code, vary);
    assert.match(printed.err, expected);
  }
});

test.run();
