/** Seeds and reruns stop when they cannot change the answer. */
import * as assert from 'node:assert/strict';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { localStudy } from '../../src/cases/study/local-study.ts';
import { runScenario } from '../../src/library.ts';
import { runsOf } from '../../src/plan/capacity/result.ts';
import { bundledCluster } from '../../src/plan/size/bundled-cluster.ts';
import type { Study } from '../../src/run/study.ts';
import { call, ROOT, temporaryFolder } from './support.ts';
import { adviceOf, capacityOf, pointOf, reviewOf, summaryOf } from './typed-answers.ts';

const test = suite('cli: fewer runs');
const folder = temporaryFolder();
test.after(folder.remove);
let count = 0;

/** A command's output, and the number of runs that it stored. */
async function counted(...argv: string[]) {
  const out = join(folder.path, `out-${count++}`);
  const printed = await call([...argv, '--out', out]);
  const runs = join(out, 'runs');
  return { printed, runs: existsSync(runs) ? readdirSync(runs).length : 0 };
}

test('an idle cluster that runs long for its samples gets one seed', async () => {
  const { printed, runs } = await counted('run', 'bare', '--nodes', '3');
  assert.ok(summaryOf(printed).horizonNs > 300e9);
  assert.deepEqual([printed.code, runs], [0, 1]);
});

test('a stall that can reach the election timeout in a short run gets all seeds', async () => {
  const { printed } = await counted('run', 'light', '--nodes', '3', '-s', 'electionTimeout=500ms');
  assert.equal(pointOf(printed).runs.length, 5);
});

test('advise stops at three seeds and samples no constants if one change is far ahead', async () => {
  const { printed, runs } = await counted('advise', 'light', '--nodes', '3', '-s', 'disk=60ms');
  const { seeds, samples, goals } = adviceOf(printed);
  const [best] = goals[0].effects;
  assert.match(best.change.set[0], /^etcd\.disk\.fsync\.profile=/);
  assert.deepEqual([best.verdict, seeds, samples], ['better', 3, 0]);
  // This load never reaches the scheduler's rate limit.
  const idle = goals[0].effects.find(({ change }) => change.set[0].includes('kubeScheduler'))!;
  assert.deepEqual([idle.verdict, idle.paired!.pairs], ['none', 1]);
  assert.ok(runs < 3 * (1 + goals[0].effects.length), `${runs} runs`);
});

test('advise gives one seed to a change that is never advised, and three to a small gain', async () => {
  const { printed } = await counted(
    'advise',
    'light',
    '--nodes',
    '3',
    '-s',
    'disk=10ms',
    '--uncertainty',
    '0',
  );
  const pairsOf = (name: string) =>
    adviceOf(printed).goals[0].effects.find(({ change }) => change.name.startsWith(name))!.paired!
      .pairs;
  assert.deepEqual(['two fewer etcd', 'separate etcd'].map(pairsOf), [1, 3]);
});

test('compare ends after one seed if the baseline passes and the change does harm', async () => {
  const { printed, runs } = await counted('compare', 'light', 'light@skew=5m', '--nodes', '3');
  assert.equal(printed.code, 99);
  // One run for each side, and at most one on slower CPUs.
  assert.ok(runs === 2 || runs === 3, `${runs} runs`);
});

test('a drill that recovers runs once for each case', async () => {
  const { printed, runs } = await counted('review', 'light', '--nodes', '3', '--no-try');
  const cases = reviewOf(printed).drills.flatMap(({ failover }) => failover?.cases ?? []);
  assert.ok(cases.length >= 5 && cases.every(({ failover }) => failover.outcome === 'recovered'));
  // The further run has no drill.
  assert.equal(runs, cases.length + 1);
});

test('an estimate needs no run, for each number of hosts', async () => {
  for (const hosts of ['1', '3', '5']) {
    const { printed, runs } = await counted(
      'size',
      '--nodes',
      '400',
      '--hosts',
      hosts,
      '--estimate',
    );
    assert.deepEqual([printed.code, runs], [0, 0], `${hosts} hosts`);
  }
});

test('a sweep of a benchmark leads with its time', async () => {
  const config = join(ROOT, 'examples/benchmarks/kube-burner/config.yml');
  const { printed } = await counted('sweep', config, '--nodes', '5', '-s', 'controllerQps=5,40');
  const [slow, fast] = summaryOf(printed).points.map(({ figures = [] }) => figures[0]);
  assert.deepEqual([slow.name, fast.name], ['benchmark_time', 'benchmark_time']);
  assert.ok(slow.value > 2 * fast.value);
});

test('StatefulSets that start their pods one by one get the time for it, and one seed', async () => {
  const file = join(folder.path, 'stateful.yaml');
  writeFileSync(
    file,
    `apiVersion: wavetank/v1alpha1
kind: Scenario
etcd: { members: 1 }
metadata: { name: stateful }
thresholds: [{ metric: wavetank_offered_work, expect: availability >= 99% }]
kubernetes:
  nodeGroups: [{ name: worker, count: 3 }]
  load: [{ name: db, start: 5s, create: { kind: StatefulSet, replicas: 100 } }]
`,
  );
  const { printed } = await counted('run', file);
  const { scaleUp, runs } = pointOf(printed);
  assert.deepEqual([printed.code, scaleUp?.state, runs.length], [0, 'done', 1]);
  // Each pod waits for the one before it.
  assert.ok(scaleUp!.seconds > 100);
});

test('an estimate with typed figures needs no run', async () => {
  const figures = ['pods=4000', 'writes=90', 'database=1GiB', 'rtt=20ms', 'distribution=rke2'];
  for (const set of [...figures.map((one) => [one]), figures]) {
    const flags = set.flatMap((one) => ['-s', one]);
    const { printed, runs } = await counted('size', '--nodes', '200', ...flags, '--estimate');
    assert.deepEqual([printed.code, runs], [0, 0], set.join());
  }
});

test('a fault that stops the only host is run again on slower CPUs only to explain it', async () => {
  const { text } = await bundledCluster('light', 3);
  const local = localStudy();
  const rerunsOf = async (tries?: boolean): Promise<string[]> => {
    const labels = new Set<string>();
    const study: Study = {
      simulate: (scenarios, label) => {
        labels.add(label);
        return local.simulate(scenarios, label);
      },
    };
    await runScenario(text, { set: ['hosts=1', 'cores=2', 'down=20s'], try: tries, study });
    return [...labels].filter((label) => /compaction|as slow/.test(label));
  };
  assert.deepEqual(await rerunsOf(false), []);
  assert.deepEqual(await rerunsOf(), ['on CPUs 1.3 times as slow']);
});

test('a search over a disk runs neither end of its range, and its ladder needs --details', async () => {
  const argv = ['capacity', 'light', '--nodes', '3', '--vary', 'disk=1ms..2000ms'];
  const { printed, runs } = await counted(...argv);
  const found = capacityOf(printed);
  const [good, bad] = [found.row.good, found.row.bad].map((one) => Number(/[\d.]+/.exec(one)![0]));
  assert.ok(good > 10 && bad <= 2 * good, `${good} and ${bad}`);
  assert.deepEqual(runsOf(found).ladder, []);
  assert.ok(runs <= 11, `${runs} runs`);
});

test.run();
