/** Runs the cases of tests/testdata/advice, and applies the first remedy as it is printed. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { podStages } from '../../spec/objects/index.ts';
import { type Remedy, remediesOf } from '../../src/analyze/index.ts';
import { changeText, followUpTexts } from '../../src/output/diagnosis/remedy-text.ts';
import { call, ROOT, temporaryFolder } from '../cli/support.ts';
import { simulate } from './clusters.ts';

const test = suite('diagnosis: remedies that a user can follow');
const { path: folder, remove } = temporaryFolder();
const fileOf = (name: string): string => join(ROOT, 'tests/testdata/advice', `${name}.yaml`);
const run = (name: string, set: readonly string[] = []) =>
  simulate(readFileSync(fileOf(name), 'utf8'), set);
const remedies = (name: string, ...set: string[]): Remedy[] =>
  remediesOf(run(name, set).diagnosis.causes);
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

function assertCures(name: string, set: readonly string[]): void {
  const { verdict, causes } = run(name, set).diagnosis;
  // These runs are too short to decide a p99, and one starts no pods.
  assert.match(`${verdict}`, /^(pass|inconclusive|no-data)$/);
  assert.deepEqual(causes, []);
}

test.after(remove);

test('a list storm is paged before memory is bought for it, whichever process is killed', () => {
  const all = remedies('list-storm-oom');
  // 2 MB of Secrets of 100 KB.
  assert.deepEqual(all[0].set, ['kubernetes.load.scanner.requests.limit=20']);
  assert.equal(all.at(-1)!.setting, 'resources.limits.memory of kube-apiserver');
  assertCures('list-storm-oom', all[0].set);
  const ofEtcd = remedies('list-storm-oom', 'kubernetes.kubeAPIServer.memoryLimit=8Gi');
  assert.deepEqual(ofEtcd[0].set, all[0].set);
});

test('a longer lease is printed with both flags and both leaders, who then keep their leases', () => {
  const lease = remedies('fsync-lease-chain').find(({ real }) => real !== undefined)!;
  assert.match(
    changeText(lease),
    /^set kube-\S+ --leader-elect-renew-deadline=40s --leader-elect-lease-duration=60s, and the same for kube-/,
  );
  for (const name of ['fsync-lease-chain', 'disk-stall']) {
    const { runs } = run(name, [...lease.set, 'replications=1']);
    assert.deepEqual(runs[0].metrics.waits?.stops ?? [], [], name);
  }
});

test('a full database needs a larger quota, a restart and a disarmed alarm', () => {
  const [quota] = remedies('nospace');
  assert.match(changeText(quota), /^set etcd --quota-backend-bytes=2147483648 /);
  assert.match(followUpTexts(quota).join(' '), /^Restart etcd.*`etcdctl alarm disarm`/);
  assertCures('nospace', quota.set);
});

test('a scheduler with --config gets clientConnection, also in a plan', async () => {
  const [rate] = remedies('scheduler-config');
  assert.equal(
    changeText(rate),
    'raise clientConnection.qps of kube-scheduler from 5 to 50, with clientConnection.burst: 100',
  );
  assertCures('scheduler-config', rate.set);
  const { out } = await call(['size', fileOf('scheduler-config'), '--out', join(folder, 'size')]);
  assert.match(oneLine(out), /clientConnection\.qps of kube-scheduler from 5 to \d+/);
  assert.doesNotMatch(out, /kube-scheduler --kube-api-qps/);
});

test('1.30 is not told to set the workers of the DaemonSet controller, but 1.32 is', () => {
  const all = remedies('daemonsets-1.30');
  assert.doesNotMatch(all.map(changeText).join(), /concurrent-daemonset-syncs/);
  assert.match(changeText(all[0]), /latency of the webhook "policy"/);
  // With a fast webhook, all 240 pods reach the three nodes at once.
  const { causes } = run('daemonsets-1.30', all[0].set).diagnosis;
  assert.equal(causes[0].kind, 'runtime-slots');
  const [workers] = remedies('daemonsets-1.30', 'kubernetes.version=1.32');
  assert.match(changeText(workers), /--concurrent-daemonset-syncs=20/);
});

test('validate and run warn of the flags and the mode that 1.28 lacks', async () => {
  const file = fileOf('too-new-for-1.28');
  for (const args of [['validate'], ['run', '--minimal', '--out', join(folder, 'new')]]) {
    const { code, out } = await call([...args, file]);
    assert.equal(code, 0);
    assert.match(oneLine(out), /1\.28 lacks .*daemonset-syncs.*resourceclaim-syncs.*nftables/);
  }
});

test('EventedPLEG comes last, with its caveat', () => {
  const all = remedies('pleg');
  assert.deepEqual(all[0].set, ['kubernetes.version=1.36']);
  assertCures('pleg', all[0].set);
  assert.match(changeText(all.at(-1)!), /EventedPLEG/);
  assert.match(followUpTexts(all.at(-1)!).at(-1)!, /alpha.*static pods/);
});

test('on EKS, the load is paced or the tier is raised, and no flag is named', () => {
  const all = remedies('eks-burst');
  assert.doesNotMatch(all.map(changeText).join(), /--/);
  assert.equal(changeText(all[0]), 'lower the pod rate of "churn" from 30/s to 15/s');
  assert.equal(changeText(all.at(-1)!), 'change the EKS tier to XL');
  for (const { set } of [all[0], all.at(-1)!]) assertCures('eks-burst', set);
});

test('pods that wait for the autoscaler are healthy with every seed, and have a queue time', () => {
  for (const set of [[], ['seed=2'], ['seed=3'], ['seed=4']]) {
    const { diagnosis, runs } = run('ok-autoscale', ['horizon=110s', ...set]);
    assert.deepEqual([diagnosis.verdict, diagnosis.causes], ['pass', []], `${set}`);
    const { pods } = runs[0].timeline!;
    assert.equal(pods.length, 9);
    assert.ok(pods.every(({ stagesNs }) => stagesNs[podStages.indexOf('queued')] !== null));
  }
});

test.run();
