/** Tests that an answer shows what was asked, with as many runs as it needs. */
import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { twoLevelSuite } from '../support/level.ts';
import { figureOf } from '../support/point-figures.ts';
import { wordingOf } from '../support/wording.ts';
import { call, temporaryFolder } from './support.ts';

const test = twoLevelSuite('asked answers', { fullOnly: ['eight times the cores'] });
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const folder = temporaryFolder();
test.after(folder.remove);
let count = 0;

/** Runs a command on a scenario. `FILE` in an argument stands for its path. */
async function ask(body: string, command: string) {
  const out = join(folder.path, `out-${count++}`);
  const file = `${out}.yaml`;
  writeFileSync(
    file,
    `apiVersion: wavetank/v1alpha1\nkind: Scenario\nmetadata: { name: a }\n${body}\n`,
  );
  const argv = command.split(' ').map((word) => word.replace('FILE', file));
  const printed = await call([...argv, '--out', out]);
  const runs = readdirSync(join(out, 'runs')).length;
  // The last lines name directories, and so wrap differently from machine to machine.
  const opening = printed.out.split(/\n {2}(?:Note|Caution|Results|Not|\S*out-\d)/)[0];
  return { ...printed, opening, text: printed.out.replace(/\s+/g, ' '), runs, folder: out };
}

const etcd = (fsync: string, expect = 'p90 < 50ms') => `horizon: 9s
warmup: 1s
replications: auto
etcd: { disk: { fsync: ${fsync} } }
workload: [{ name: writers, op: put, rate: 60/s }]
thresholds: [{ metric: wavetank_client_request_duration_seconds, expect: ${expect} }]`;

const CLUSTER = `horizon: 7s
warmup: 0s
replications: 1
kubernetes: { nodeGroups: [{ name: worker, count: 3 }] }`;
const CLIENT = 'kubernetes.kubeScheduler.config.clientConnection';

test('one seed decides far from a limit, on both sides', async () => {
  const fast = await ask(etcd('1ms'), 'run FILE --no-try');
  const slow = await ask(etcd('60ms'), 'run FILE --no-try');
  assert.deepEqual([fast.code, fast.runs, slow.code, slow.runs], [0, 1, 99, 1]);
  assert.doesNotMatch((await call(['report', fast.folder])).err, /incomplete/);
});

for (const [why, body, flags] of [
  ['near a limit', etcd('15ms'), ''],
  ['with a fault', `${etcd('1ms')}\nfaults: [{ at: 5s, kill: etcd/2 }]`, ''],
  ['on a disk that can stall', etcd('gp3'), ''],
  ['for a later gate', etcd('1ms'), ' --minimal'],
  ['without auto', etcd('1ms').replace('replications: auto', ''), ''],
]) {
  test(`all five seeds run ${why}`, async () => {
    assert.equal((await ask(body, `run FILE --no-try${flags}`)).runs, 5);
  });
}

test('--seeds overrides auto, and each point of a sweep gets its own seeds', async () => {
  assert.equal((await ask(etcd('1ms'), 'run FILE --seeds 2')).runs, 2);
  assert.equal((await ask(etcd('1ms'), 'run FILE --antithetic')).runs, 6);
  const sweep = await ask(etcd('1ms'), 'sweep FILE -s etcd.disk.fsync=1ms,15ms');
  assert.equal(sweep.runs, 1 + 5);
  assert.doesNotMatch(sweep.err, /reused/);
  record(sweep.opening);
});

test('a comparison stops at a large change, but not at none', async () => {
  const large = await ask(etcd('1ms', 'p90 < 1s'), 'compare FILE FILE@etcd.disk.fsync=8ms');
  assert.match(large.text, /^baseline fine .* fine p99 write latency is \d+ ms instead of/);
  // One pair.
  assert.equal(large.runs, 2);
  // Near its limit, the changed side gets the seeds that its verdict needs.
  assert.equal((await ask(etcd('1ms'), 'compare FILE FILE@etcd.disk.fsync=8ms')).runs, 6);
  assert.equal((await ask(etcd('1ms'), 'compare FILE FILE@etcd.disk.fsync=1.01ms')).runs, 10);
});

test('a sweep of the scheduler shows its rate and its limit, and a run no headroom', async () => {
  const burst = `-s burst=60 -s ${CLIENT}.burst=10 -s ${CLIENT}.qps=20`;
  const sweep = await ask(CLUSTER, `sweep FILE ${burst},5000`);
  record(sweep.opening);
  const [point] = JSON.parse((await ask(CLUSTER, `run FILE ${burst} -o json`)).out).points;
  assert.ok(Math.abs(figureOf(point, 'pods_bound')!.value - 20) < 1);
  assert.deepEqual([point.schedulerLimit, point.diagnosis.room.used], ['rate-limit', 1]);
});

test('eight times the cores bind pods under 1.5 times as fast', async () => {
  const rateOn = async (cores: number) => {
    const command = `run FILE -s burst=600 -s schedulerQps=5000 -s cores=${cores} --no-try -o json`;
    const [point] = JSON.parse((await ask(CLUSTER.replace('3 }', '5000 }'), command)).out).points;
    assert.equal(point.schedulerLimit, 'cycles');
    return figureOf(point, 'pods_bound')!.value;
  };
  // On 8 cores, the API server is the limit, and not the scheduler.
  const [few, many] = [await rateOn(16), await rateOn(128)];
  assert.ok(many > few && many < 1.5 * few, `${few} and ${many}`);
});

test('a stored scenario that shows the low binding rate shows the rate', async () => {
  const { out } = await ask(CLUSTER, 'run FILE -s burst=60 -s show=[pods_bound_low] -o json');
  assert.equal(figureOf(JSON.parse(out).points[0], 'pods_bound')!.asked, 0);
});

test('metrics.csv estimates a p99 of few samples', async () => {
  const { folder } = await ask(etcd('1ms'), 'run FILE --files metrics');
  const rows: Record<string, string>[] = parse(readFileSync(join(folder, 'metrics.csv')), {
    columns: true,
  });
  const row = rows.find(({ metric }) => metric === 'wavetank_client_request_duration_seconds')!;
  assert.equal(row.p99, '');
  assert.ok(+row.p90 < +row.p99_low && +row.p99_low <= +row.p99_estimate);
});

test('a defragmentation on the default disk is limited by an assumed bandwidth', async () => {
  const body = `horizon: 6s
replications: 1
etcd: { preload: { keys: 20000, valueSize: 10KB } }
workload: [{ name: writers, op: put, rate: 5/s }]
faults: [{ at: 2s, defrag: etcd/1 }]`;
  const { out } = await ask(body, 'run FILE --no-try -o json');
  const { kind, name } = JSON.parse(out).points[0].diagnosis.room;
  assert.deepEqual([kind, name], ['bandwidth', 'etcd/1/disk']);
});

test('the limit of a disk is a ladder', async () => {
  const command =
    'capacity FILE --vary etcd.disk.fsync=1ms..400ms -s etcd.compactionAt=auto --seeds 1 --details -o json';
  const [answer] = JSON.parse((await ask(etcd('1ms', 'p50 < 300ms'), command)).out).answers;
  const ms = (text: string) => Number.parseFloat(text);
  const [compacting, leader, steady] = answer.ladder;
  assert.equal(compacting.from, answer.row.bad);
  assert.deepEqual([leader.harm, leader.without, leader.from], ['leader', '400ms', '']);
  assert.ok(ms(steady.from) >= ms(compacting.without) && ms(steady.from) <= 2 * ms(steady.without));
  assert.equal(answer.row.samples, 0);
});

test('an example that has the name of an experiment is reached by its path', async () => {
  assert.match((await call(['list', 'examples'])).out, /examples\/clock-skew/);
  assert.match((await call(['run', 'examples/clock-skew', '--print-config'])).out, /clockStep/);
});

test('the wording is as recorded', assertSnapshot);

test.run();
