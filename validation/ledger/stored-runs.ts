/** Copies into the ledger the predictions that other programs have stored. It simulates nothing. */
import { readFileSync } from 'node:fs';
import { median } from 'simple-statistics';
import { type Row, readTable } from '../../scripts/golden/tables.ts';
import { revisionsIn } from '../../scripts/simulated-part.ts';
import { findPackageRoot } from '../../src/host/files.ts';
import { p99Seconds } from '../disk-plan/slo.ts';
import { measuredFigures } from '../operators/measured.ts';
import { predictedElections } from '../stalls/predict.ts';
import { readTraces } from '../stalls/recording.ts';
import { Comparison } from './comparison.ts';
import { validationFile } from './pairs.ts';

const ETCD_FIGURES: Readonly<Record<string, string>> = {
  throughput_ops: 'throughput, 1/s',
  mean_ms: 'mean latency, ms',
  p50_ms: 'write_p50, ms',
  p99_ms: 'write_p99, ms',
};
/** The model revision that wrote the `current` files of load-test. Raise it when you replace them. */
const LOAD_TEST_REVISION = 51;

const table = (directory: string, name: string): Row[] =>
  readTable(validationFile(directory), name);
const text = (name: string): string => readFileSync(validationFile(name), 'utf8');

/** The results of `npm run validate`. */
function etcd(): Comparison[] {
  const [revision] = revisionsIn(text('etcd/results.md'));
  const results = (name: string): Row[] => table('../results/golden/validation-etcd', name);
  const loads = results('load').filter(
    ({ figure, ratio }) => figure in ETCD_FIGURES && ratio !== '',
  );
  const byFile = Map.groupBy(loads, ({ file, counted }) =>
    counted === 'yes' ? `etcd/load/${file}` : 'etcd/busy-cpu',
  );
  const all = [...byFile].map(([source, rows]) => {
    const pairs = new Comparison(source, { revision });
    for (const { file, experiment, setting, figure, counted, simulated, measured } of rows) {
      const isOfAnswers = counted === 'yes' && figure.startsWith('p') && setting.endsWith('op=put');
      const head = isOfAnswers
        ? ETCD_FIGURES[figure]
        : ETCD_FIGURES[figure].replace(/write_(\w+)/, '$1 latency');
      const options = {
        situation: isOfAnswers ? ('etcd alone' as const) : undefined,
        isFitted: setting.startsWith('members=1 '),
      };
      pairs.add(
        [counted !== 'yes' && file, experiment, setting],
        { [head]: [+simulated, +measured] },
        options,
      );
    }
    return pairs;
  });
  const events = new Comparison('etcd/events', { revision });
  for (const row of results('events').filter((one) => +one.measured_p50 > 0))
    events.add([row.file, row.setting], { [row.figure]: [+row.simulated_p50, +row.measured_p50] });
  const [counted, excluded] = ['etcd/published', 'etcd/published-excluded'].map(
    (one) => new Comparison(one, { revision }),
  );
  for (const row of results('published').filter(({ ratio }) => ratio !== ''))
    (row.counted === 'yes' ? counted : excluded).add(row.setting, {
      [row.figure]: [+row.simulated, +row.published],
    });
  return [...all, events, counted, excluded];
}

/** A published range counts by its nearer end. */
function loadTest(): Comparison[] {
  const simulated = (run: string, { figure }: Row): number =>
    Number(table('load-test', run).find((row) => row.figure === figure)?.simulated ?? 0);
  const near = (value: number, { low, high }: Row): number =>
    Math.min(Math.max(value, +low), +(high || low));
  return ['measured', 'published'].map((name) => {
    const pairs = new Comparison(`load-test/${name}`, {
      tolerance: 2,
      revision: LOAD_TEST_REVISION,
    });
    for (const row of table('load-test', name)) {
      const [current, blind] = [`current-5000-${row.job ?? 'july'}`, 'blind-5000-whole'].map(
        (run) => simulated(run, row),
      );
      const about = [row.figure, row.job, `source ${row.source}`];
      pairs.add(about, { value: [current, near(current, row)] }, { isFitted: Boolean(row.fitted) });
      if (name === 'published') pairs.add(about, { value: [undefined, near(blind, row), blind] });
    }
    return pairs;
  });
}

function operators(): Comparison {
  const pairs = new Comparison('operators/cluster');
  for (const { cluster, figure, predicted } of table('operators', 'first-run')) {
    const real = measuredFigures(findPackageRoot(), cluster)[figure];
    if (real !== undefined)
      pairs.add(`${cluster}, ${figure}`, { value: [undefined, median(real), +predicted] });
  }
  return pairs;
}

function stalls(): Comparison {
  const pairs = new Comparison('stalls/replays', { blindRevision: 44 });
  for (const trace of readTraces()) {
    const { name, timeoutSeconds, weights, seconds, elections, blind } = trace;
    const about = [
      name,
      `timeout ${timeoutSeconds} s`,
      `stall rates ${weights.join(' : ')}`,
      `${Math.round(seconds / 60)} min`,
    ];
    pairs.add(about, { elections: [predictedElections(trace, timeoutSeconds), elections, blind] });
  }
  return pairs;
}

function diskPlan(): Comparison {
  const pairs = new Comparison('disk-plan/cases', {
    situation: 'slow disk',
    tolerance: 2,
    blindRevision: 44,
  });
  for (const line of text('disk-plan/cases.jsonl').trim().split('\n')) {
    const { nodes, fsyncMs, simulated, real } = JSON.parse(line);
    pairs.add([`${nodes} nodes`, `fsync ${fsyncMs} ms`], {
      'write_p99, s': [undefined, p99Seconds(real.buckets), p99Seconds(simulated)],
    });
  }
  return pairs;
}

/** A harmful commit has the right outcome if the gate names its harm. */
function harmfulCommits(): Comparison {
  const pairs = new Comparison('gate/harmful-commits');
  for (const { repository, commit, named } of table('gate', 'harmful-commits'))
    pairs.add(`${repository}@${commit}`, { outcome: [undefined, 1, Number(named === 'yes')] });
  return pairs;
}

for (const pairs of [...etcd(), ...loadTest(), operators(), stalls(), diskPlan(), harmfulCommits()])
  pairs.store();
