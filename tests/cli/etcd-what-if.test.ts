/** Tests that the etcd what-if commands report bad and inconclusive cases. */
import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { call, type Printed, temporaryFolder } from './support.ts';

const test = suite('cli: etcd what-ifs');
const { path: folder, remove } = temporaryFolder();
const file = join(folder, 'etcd.yaml');
writeFileSync(
  file,
  `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: what-if }
horizon: 3s
warmup: 1s
replications: 3
etcd: { members: 3, disk: { fsync: 1ms } }
network: { peerRtt: 1ms }
workload: [{ name: writers, op: put, rate: 50/s }]
thresholds: [{ metric: wavetank_client_request_duration_seconds, expect: mean < 15ms }]
`,
);
test.after(remove);

let calls = 0;
async function wavetank(...argv: string[]): Promise<Printed> {
  const printed = await call([...argv, '--jobs', '1', '--out', join(folder, `${calls++}`)]);
  return { ...printed, out: printed.out.replace(/\s+/g, ' ') };
}

function far(member: number): string {
  const pairs = [1, 2].map(
    (i) => `{ between: [etcd/${member}, etcd/${(member + i) % 3}], rtt: 30ms }`,
  );
  return `network.pairs=[${pairs}]`;
}

test('with a distant member, compare tries both leaders and blames the network', async () => {
  const gate = ['--gate', 'wavetank_client_request_duration_seconds mean < +100%'];
  for (const member of [0, 2]) {
    const { out, code } = await wavetank('compare', file, `${file}@${far(member)}`, ...gate);
    assert.equal(code, 99);
    assert.match(out, RegExp(`leader=etcd/${member} put writers mean [\\d.]+ ms 3\\d\\.\\d ms`));
    assert.match(out, RegExp(`leader=etcd/[^${member}] put writers mean [\\d.]+ ms \\d\\.\\d+ ms`));
    assert.match(out, /(all|9\d\.\d %|100 %) of the change is in the network between the members/);
  }
});

test('attributes the delay of requests through a follower to the peer network', async () => {
  for (const op of ['put', 'range', 'lease-keepalive']) {
    const load = `workload=[{ name: w, op: ${op}, rate: 50/s, keySpace: 5, target: follower }]`;
    const { out } = await wavetank('compare', file, `${file}@network.peerRtt=30ms`, '-s', load);
    assert.match(out, /(all|9\d\.\d %|100 %) of the change is in the network between/, out);
    assert.doesNotMatch(out, /leader=/);
  }
});

test('run also judges the slow member as the leader, unless a leader is chosen', async () => {
  const slow = ['run', file, '-s', 'etcd.overrides={ etcd/1: { disk: { fsync: 25ms } } }'];
  const { out } = await wavetank(...slow);
  assert.match(
    out,
    /If etcd\/0 leads: [^;]+; thresholds pass\. If etcd\/1 leads: [^;]+; thresholds FAIL/,
  );
  const chosen = await wavetank(...slow, '-s', 'etcd.firstLeader=etcd/1');
  assert.equal(chosen.code, 99);
  assert.doesNotMatch(chosen.out, /leads/);
});

test('the first leader must be a voter', async () => {
  const { err } = await wavetank(
    'run',
    file,
    '-s',
    'etcd.learners=1',
    '-s',
    'etcd.firstLeader=etcd/3',
  );
  assert.match(err, /there is no voting member etcd\/3/);
});

test('run and compare explain why a clock offset changes nothing', async () => {
  const offset = 'etcd.overrides={ etcd/1: { clock: { offset: 5s } } }';
  assert.match((await wavetank('run', file, '-s', offset)).out, /monotonic clock/);
  assert.match(
    (await wavetank('compare', file, `${file}@${offset}`)).out,
    /^No change: .*monotonic clock/,
  );
});

test('review counts a leader crash as one election', async () => {
  const { out } = await wavetank('review', file, '-s', 'workload.writers.target=all');
  assert.match(out, /etcd leader crashes (\d+ ms|[12]\.\d+ s) /);
});

test('advise lists the changes whose effect is inconclusive', async () => {
  const noisy = 'etcd.disk.fsync={ lognormal: { p50: 5ms, p99: 400ms } }';
  const { out } = await wavetank('advise', file, '-s', noisy, '--seeds', '2', '--uncertainty', '0');
  assert.match(out, /Inconclusive: .* Candidates: .*faster disk class: \S+ \(-\d\d %\)/);
  assert.doesNotMatch(out, /No change improves/);
});

test('sweep estimates a percentile that has few samples', async () => {
  const axes = ['-s', 'thresholds[0].expect=p99 < 1s', '-s', 'network.peerRtt=1ms,20ms'];
  for (const details of [[], ['--details']]) {
    assert.match((await wavetank('sweep', file, ...axes, ...details)).out, / 20ms ≈ 2\d\.\d ms/);
  }
});

test.run();
