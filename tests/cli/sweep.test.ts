import * as assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import { figuresOf } from '../../src/cases/sensitivity.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { assertShape, between } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { withThreshold } from './scenarios.ts';
import { call, type Printed, replyOf, temporaryFolder } from './support.ts';
import { assertRefused, summaryOf } from './typed-answers.ts';

const test = suite('cli: sweep');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
const file = join(folder, 'small.yaml');
writeFileSync(
  file,
  withThreshold('p50 < 20ms')
    .replace('horizon: 3s', 'horizon: 400ms')
    .replace('warmup: 1s', 'warmup: 100ms'),
);

const AXES = ['-s', 'etcd.members=1,3', '-s', 'network.peerRtt=log(0.1ms,10ms,3)'];

function sweep(out: string, ...more: string[]): Promise<Printed> {
  return call(['sweep', file, '--jobs', '1', '--out', join(folder, out), ...more]);
}

function csv(out: string, name: string): string {
  return readFileSync(join(folder, out, `${name}.csv`), 'utf8');
}

test.after(remove);

test('every combination of the axes is run with every seed, in one runs.csv and timeline.csv', async () => {
  const printed = await sweep('a', ...AXES, '--seeds', '2', '--details');
  assert.equal(printed.code, 0, printed.err);
  const lines = csv('a', 'runs').trimEnd().split('\n');
  assert.equal(lines.length, 1 + 2 * 3 * 2);
  assert.match(lines[0], /,members,.*,peer_rtt_ms,/);
  assert.equal(csv('a', 'timeline').match(/^point,/gm)?.length, 1);
  assert.match(printed.out, /Sensitivity/);
  assert.match(csv('a', 'sensitivity'), /p50,network\.peerRtt,6,/);
});

test('a repeated sweep reuses all stored runs and writes identical files', async () => {
  const before = csv('a', 'runs') + csv('a', 'timeline');
  const printed = await sweep('a', ...AXES, '--seeds', '2');
  assert.equal(replyOf(printed).reusedRuns, 12);
  record(printed.err);
  assert.equal(csv('a', 'runs') + csv('a', 'timeline'), before);
});

test('a sweep simulates again only truncated runs and added seeds', async () => {
  const runs = readdirSync(join(folder, 'a', 'runs'));
  truncateSync(join(folder, 'a', 'runs', runs[0]), 100);
  const before = csv('a', 'runs');
  assert.equal(replyOf(await sweep('a', ...AXES, '--seeds', '2')).reusedRuns, 11);
  assert.equal(csv('a', 'runs'), before);
  assert.equal(replyOf(await sweep('a', ...AXES, '--seeds', '3')).reusedRuns, 12);
});

test('a sweep resumes after Ctrl-C and matches an uninterrupted sweep', async () => {
  const whole = await sweep('whole', ...AXES, '--seeds', '1');
  assert.equal(whole.code, 0);
  let looks = 0;
  const argv = ['sweep', file, '--jobs', '1', '--out', join(folder, 'b'), ...AXES, '--seeds', '1'];
  const options = {
    nowMs: () => looks++ * 5000,
    interruptWhen: (err: string) => err.includes('2/6'),
  };
  const cut = await call(argv, options);
  assert.equal(cut.code, 105);
  const again = await call(argv);
  assert.equal(again.code, 0);
  assertShape(replyOf(again).reusedRuns, between(2, 5));
  assert.equal(csv('b', 'timeline'), csv('whole', 'timeline'));
});

test('Ctrl-C before any run has finished writes no results', async () => {
  const argv = ['sweep', file, '--jobs', '1', '--out', join(folder, 'none'), ...AXES];
  const cut = await call(argv, { interruptAtStart: true });
  assert.equal(cut.code, 105);
  record(cut.err);
  assert.ok(!existsSync(join(folder, 'none', 'manifest.json')));
});

test('a sweep refuses a locked directory but ignores a stale lock', async () => {
  mkdirSync(join(folder, 'c'), { recursive: true });
  const lock = join(folder, 'c', '.wavetank.lock');
  writeFileSync(lock, `${process.ppid} ${hostname()}\n`);
  const refused = await sweep('c', '-s', 'etcd.members=1,3', '--seeds', '1');
  assertRefused(refused, 2, 'WT8031');
  // No process has this PID, because it is above the Linux maximum.
  writeFileSync(lock, `4194305 ${hostname()}\n`);
  assert.equal((await sweep('c', '-s', 'etcd.members=1,3', '--seeds', '1')).code, 0);
  rmSync(lock, { force: true });
});

test('ten million points are refused with the count', async () => {
  const printed = await sweep(
    'd',
    '-s',
    'etcd.disk.fsync.constant=lin(1ms,9ms,4000)',
    '-s',
    'network.peerRtt=log(0.1ms,10ms,2500)',
  );
  assert.match(assertRefused(printed, 104, 'WT1602'), /\b10000000\b/);
});

test('each kind of invalid sweep axis gives a specific error', async () => {
  const cases = [
    ['etcd.member=1,3', 'WT1502'],
    ['etcd.members=1,99', 'WT1007'],
    ['zip(etcd.members=1,3,network.peerRtt=1ms,2ms,3ms)', 'WT1603'],
    ['network.peerRtt=log(1ms,2,3)', 'WT1501'],
    ['network.peerRtt=log(0ms,2ms,3)', 'WT1501'],
    ['network.peerRtt=lin(1ms,9ms)', 'WT1601'],
    ['etcd.members', 'WT1501'],
    ['etcd.members=1,,3', 'WT1501'],
    ['etcd.members=1', 'WT1601'],
  ];
  for (const [axis, code] of cases) record(assertRefused(await sweep('e', '-s', axis), 104, code));
});

test('zip varies fields together, and a single value is an override and not an axis', async () => {
  const axes = ['-s', 'zip(etcd.members=1,3,network.peerRtt=1ms,2ms)', '-s', 'horizon=300ms'];
  assert.equal((await sweep('f', ...axes, '--seeds', '1')).code, 0);
  const points = JSON.parse(readFileSync(join(folder, 'f', 'manifest.json'), 'utf8')).points;
  assert.deepEqual(
    points.map((p: { axes: object }) => p.axes),
    [
      { 'etcd.members': 1, 'network.peerRtt': '1ms' },
      { 'etcd.members': 3, 'network.peerRtt': '2ms' },
    ],
  );
});

test('Latin hypercube sampling covers a list axis evenly and charts every point', async () => {
  const axes = ['etcd.members=1,3', 'network.peerRtt=log(0.1ms,10ms)'];
  axes.push('network.clientRtt=lin(0.1ms,1ms)', 'workload.writers.rate=1000/s');
  const set = axes.flatMap((axis) => ['-s', axis]);
  const printed = await sweep('g', ...set, '--sample', 'lhs:4', '--seeds', '1', '--out', 'svg');
  assert.equal(printed.code, 0, printed.err);
  const points = JSON.parse(readFileSync(join(folder, 'g', 'manifest.json'), 'utf8')).points;
  const members = points.map((p: { axes: Record<string, number> }) => p.axes['etcd.members']);
  assert.deepEqual([...members].sort(), [1, 1, 3, 3]);
  const pictures = join(folder, 'g', 'pictures');
  const curve = readdirSync(pictures).find((name) => /^curve-network-peerrtt-/.test(name)) ?? '';
  const drawn = readFileSync(join(pictures, curve), 'utf8');
  assert.equal(drawn.match(/class="dot"/g)?.length, 4);
});

test('a crashed run does not stop the others from being written', async () => {
  const every = (mtbf: string) => `[{ name: crash, kill: etcd/all, mtbf: ${mtbf}, mttr: 1us }]`;
  // A crash every 2 us gives 200,000 crashes per member within the horizon.
  const axis = `randomFaults=${every('1us')},${every('1h')}`;
  const printed = await sweep('i', '-s', axis, '--seeds', '1');
  // The error is printed when it occurs, and again at the end.
  record(assertRefused(printed, 104, 'WT2005', 'WT2005'));
  assert.match(csv('i', 'runs'), /\n1,0,/);
  assert.equal(
    JSON.parse(readFileSync(join(folder, 'i', 'manifest.json'), 'utf8')).interrupted,
    true,
  );
});

test('--until reports how many points reached the precision, and with how many seeds', async () => {
  const axes = [
    '-s',
    'etcd.members=1,3',
    '--seeds',
    '2',
    '--until',
    'p50 ±20%',
    '--seeds-max',
    '8',
  ];
  const printed = await sweep('h', ...axes);
  assert.equal(printed.code, 0, printed.err);
  const seeds = summaryOf(printed).points.map(({ runs }) => runs.length);
  assertShape(Math.max(...seeds), between(3, 8));
  record(printed.err);
});

test('--antithetic adds runs in pairs, is in the manifest and rejects odd counts', async () => {
  const argv = ['-s', 'etcd.members=1,3', '--antithetic'];
  const odd = await sweep('twins', ...argv, '--seeds', '3');
  record(assertRefused(odd, 2, 'WT8043'));
  const printed = await sweep(
    'twins',
    ...argv,
    '--seeds',
    '4',
    '--until',
    'p50 ±0.1%',
    '--seeds-max',
    '7',
  );
  assert.equal(printed.code, 0, printed.err);
  assert.deepEqual(
    summaryOf(printed).points.map(({ runs }) => runs.length),
    [6, 6],
  );
  const manifest = JSON.parse(readFileSync(join(folder, 'twins', 'manifest.json'), 'utf8'));
  assert.match(manifest.command, / --antithetic /);
  assert.equal(new Set(manifest.runs.map(({ key }: { key: string }) => key)).size, 12);
  const folders = [join(folder, 'twins'), join(folder, 'twins')];
  const compared = await call(['compare', ...folders, '--out', join(folder, 'compared')]);
  assert.equal(compared.code, 0, compared.err);
});

test('a sweep reports the statistics of its thresholds, plus pod start-up for Kubernetes', () => {
  const figures = (more: string) => {
    const text = `apiVersion: wavetank/v1alpha1\nkind: Scenario\nmetadata: { name: x }\n${more}`;
    const { scenario } = parseScenario(text, { file: 'x.yaml' });
    return figuresOf([scenario!]).map(({ metric, word }) => `${word} of ${metric}`);
  };
  const cluster = 'kubernetes: { nodeGroups: [{ name: worker, count: 3 }] }\n';
  const threshold =
    'thresholds: [{ metric: apiserver_request_total, expect: availability > 99% }]\n';
  assert.deepEqual(figures(''), ['p99 of wavetank_client_request_duration_seconds']);
  assert.deepEqual(figures(cluster), ['p50 of wavetank_pod_startup_duration_seconds']);
  assert.deepEqual(figures(cluster + threshold), [
    'availability of apiserver_request_total',
    'p50 of wavetank_pod_startup_duration_seconds',
  ]);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
