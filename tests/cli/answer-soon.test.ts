/** A provisional verdict, no needless runs, the notice of a long run, and small files. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { mergedSeries, type SeriesResult } from '../../engine/metrics/index.ts';
import { CommandLine } from '../../src/cli/arguments/command-line.ts';
import { quickerCommand } from '../../src/cli/running/runner.ts';
import { ProgressDisplay } from '../../src/cli/terminal/progress.ts';
import { readScenario } from '../../src/library.ts';
import { withKnownDigits } from '../../src/plan/capacity/plan.ts';
import { planRuns } from '../../src/run/plan.ts';
import type { Range } from '../../src/scenario/syntax/quantity.ts';
import { call, temporaryFolder, testIo } from './support.ts';
import { capacityOf, comparisonOf, pointOf } from './typed-answers.ts';

const test = suite('cli: answer soon');
const folder = temporaryFolder();
test.after(folder.remove);
let count = 0;
const out = (): string[] => ['--out', join(folder.path, `out-${count++}`)];

const TEXT = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: small }
horizon: 6s
warmup: 1s
replications: auto
etcd: { members: 3, disk: { fsync: 1ms } }
workload: [{ name: writers, op: put, rate: 20/s }]
`;
const FILE = join(folder.path, 'small.yaml');
writeFileSync(FILE, TEXT);
const CRASH = 'faults=[{ at: 2s, kill: etcd/1 }]';
const soFar = (err: string): number => err.match(/^So\sfar:/gm)?.length ?? 0;

test('a terminal gets one provisional verdict if more runs follow, and the same answer', async () => {
  for (const argv of [
    ['run', FILE, '--seeds', '2'],
    ['run', FILE, '-s', CRASH],
    ['sweep', FILE, '-s', 'etcd.members=1,3', '--seeds', '2'],
    ['compare', FILE, `${FILE}@etcd.members=5`, '-s', CRASH],
  ]) {
    const shown = await call([...argv, ...out(), '-o', 'csv'], { errColumns: 100 });
    const piped = await call([...argv, ...out(), '-o', 'csv']);
    assert.deepEqual([soFar(shown.err), soFar(piped.err)], [1, 0], argv.join(' '));
    assert.equal(shown.out, piped.out);
  }
  const single = await call(['run', FILE, '--seeds', '1', ...out()], { errColumns: 100 });
  assert.equal(soFar(single.err), 0);
});

test('compare stops after one seed if no event differs, unless a gate judges', async () => {
  const argv = ['compare', FILE, `${FILE}@etcd.extraArgs.quota-backend-bytes=4294967296`];
  const pairs = async (...more: string[]): Promise<number> =>
    comparisonOf(await call([...argv, ...more, ...out()])).metrics[0].paired.pairs;
  assert.equal(await pairs(), 1);
  assert.equal(await pairs('--gate', 'wavetank_client_request_duration_seconds mean < +5%'), 5);
});

test('the search for a cause needs fewer reruns if the user typed it', async () => {
  const set = ['network.peerRtt=300ms'];
  const given = `${TEXT.replace('fsync: 1ms', 'fsync: 3ms, iops: 3000/s')}thresholds:
  - { metric: wavetank_client_request_duration_seconds, expect: mean < 100ms }
`;
  const reruns = async (text: string, ...more: string[]): Promise<number | undefined> => {
    const file = join(folder.path, 'cause.yaml');
    writeFileSync(file, text);
    const { diagnosis } = pointOf(await call(['run', file, '--try', ...more, ...out()]));
    assert.equal(diagnosis?.causes[0].kind, 'setting');
    return diagnosis?.trial?.reruns;
  };
  const typed = await reruns(given, '-s', set[0]);
  const written = await reruns(`${given}network: { peerRtt: 300ms }\n`);
  assert.ok(Number(typed) < Number(written), `${typed} and ${written}`);
});

test('the limit of a disk gets drills only on request', async () => {
  const drillsWith = async (...more: string[]): Promise<number | undefined> => {
    const search = [
      '--vary',
      'disk=1ms..2ms',
      '--seeds',
      '1',
      '--seeds-max',
      '1',
      '--uncertainty',
      '0',
    ];
    const argv = ['capacity', 'light', '--nodes', '2', '-s', 'hosts=1', ...search, ...more];
    const { plan } = capacityOf(await call([...argv, ...out()]));
    assert.ok(plan!.drills.length > 0);
    return plan?.failovers?.length;
  };
  assert.equal(await drillsWith(), 0);
  assert.ok(Number(await drillsWith('--failover', 'simulate')) > 0);
});

test('a job is called long once: after 90 s, or as soon as it is known to take that', () => {
  const noticesAt = (fractionPerSecond: number): number[] => {
    let nowMs = 0;
    const io = testIo({ out: () => undefined, signal: AbortSignal.abort(), nowMs: () => nowMs });
    const notices: number[] = [];
    const progress = new ProgressDisplay(io, 'run', () => `${notices.push(nowMs / 1000)}`);
    for (; nowMs <= 120_000 && fractionPerSecond * nowMs < 1e3; nowMs += 1000)
      progress.update((fractionPerSecond * nowMs) / 1000, '');
    return notices;
  };
  // Lines come at 2 s and then every 5 s. A twentieth of 600 s is done at 30 s.
  assert.deepEqual([noticesAt(1 / 600), noticesAt(0), noticesAt(1 / 60)], [[32], [92], []]);
});

test('the quicker command shortens a steady run, and keeps the length of one with faults', () => {
  const quicker = (...set: string[]) =>
    quickerCommand(CommandLine.of('run', ['f'], { set }), planRuns([readScenario(TEXT, {}, set)]));
  assert.deepEqual(quicker('horizon=1h')?.line.valuesOf('set'), ['horizon=61s']);
  assert.deepEqual(quicker('horizon=1h', CRASH)?.line.valuesOf('seeds'), ['1']);
  assert.equal(quicker('replications=1'), undefined);
});

test('a long run has longer intervals in timeseries.csv, unless they are set', async () => {
  const timesOf = async (...set: string[]): Promise<number[]> => {
    const [flag, path] = out();
    const settings = ['horizon=310s', 'etcd.members=1', ...set].flatMap((one) => ['-s', one]);
    await call(['run', FILE, '--seeds', '1', '--files', 'timeseries', ...settings, flag, path]);
    const rows = readFileSync(join(path, 'timeseries.csv'), 'utf8').trim().split('\n').slice(1);
    return [...new Set(rows.map((row) => Number(row.split(',').at(-2))))].sort((a, b) => a - b);
  };
  assert.deepEqual((await timesOf()).slice(0, 2), [10, 20]);
  assert.deepEqual((await timesOf('seriesInterval=1s')).slice(0, 2), [1, 2]);
});

test('merged steps keep counts, weigh means, and have the worst percentile', () => {
  const steps = {
    count: [1, 3, 0],
    mean: [10, 2, Number.NaN],
    p99: [10, 4, Number.NaN],
    rate: [1, 3, 8],
    value: [1, 2, 3],
  };
  const all = Object.entries(steps).map(([field, values]) => ({
    name: 'm',
    labels: {},
    field,
    values: Float64Array.from(values),
  }));
  const merged = mergedSeries(all as SeriesResult[], 2).map(({ values }) => [...values]);
  // The mean is (10 + 3 * 2) / 4.
  assert.deepEqual(merged, [
    [4, 0],
    [4, Number.NaN],
    [10, Number.NaN],
    [2, 8],
    [2, 3],
  ]);
});

test('a plan has two digits, on the easier side and within the range', () => {
  const range: Range = { scale: 'lin', low: 1.25, high: 500, whole: false, suffix: '', kind: null };
  const known = [14.7, 58.65, 99.9, 1.28].map((value) => withKnownDigits(range, value, false));
  assert.deepEqual(known, [14, 58, 99, 1.28]);
  assert.equal(withKnownDigits(range, 14.2, true), 15);
});

test.run();
