/** The laws on plans: a limit is a limit, and more need never gets a smaller plan. */
import { summarize } from '../../src/analyze/index.ts';
import type { SizeAnswer } from '../../src/plan/index.ts';
import { expandExperiment, parseScenarioData } from '../../src/scenario/index.ts';
import { findCapacity, sizeControlPlane } from '../../src/study/library.ts';
import { fails, type Outcome } from '../../src/trial/reruns.ts';
import type { Plain } from '../fuzz-draw.ts';
import { withValue } from './fields.ts';
import type { FieldRange, Violation } from './question.ts';
import { type Runs, read } from './runs.ts';
import { isRefuted, lastingViolations, passes } from './time-laws.ts';

/** One seed, so that `run` sees the same events. A coarse search takes the same decisions. */
const SEARCH = {
  seeds: 1,
  seedsMax: 1,
  uncertainty: 0,
  tolerance: 50,
  failover: 'estimate',
} as const;

async function sweepVerdicts(value: Plain, path: string, at: readonly string[], runs: Runs) {
  const { apiVersion, kind: _kind, metadata, replications, ...base } = value;
  const points = Object.fromEntries(at.map((text, i) => [`p${i}`, { [path]: text }]));
  const sweep = [{ name: 'at', points }];
  const { experiment, problems } = parseScenarioData(
    { apiVersion, kind: 'Experiment', metadata, question: '?', base, sweep, seeds: replications },
    { file: 'sweep' },
  );
  if (!experiment) throw new Error(`the sweep is invalid: ${problems[0].message}`);
  const all = expandExperiment(experiment);
  const results = await runs.simulate(all.map(({ scenario }) => scenario));
  const summary = summarize(results.flat(), all, { version: '', modelRevision: 0 });
  return summary.points.map(({ diagnosis }) => diagnosis!.verdict);
}

export async function limitViolations(
  value: Plain,
  { path, low, high }: FieldRange,
  runs: Runs,
): Promise<Violation[]> {
  const options = { ...SEARCH, vary: `${path}=${low}..${high}`, study: runs };
  const [answer] = await findCapacity(JSON.stringify(value), options);
  const { row, descending, recommended = '', verdict } = answer;
  const [safe, far] = descending ? [high, low] : [low, high];
  const at = (text: string): Plain => withValue(value, path, text);
  const runAt = (text: string): Outcome => runs.outcome(read(at(text))!);
  const given = (...texts: string[]): string[] => [...new Set(texts)].filter(Boolean);
  const said = `capacity: ${row.good || 'nothing'} passes, ${row.bad || 'nothing'} fails`;
  const violation = (what: string, isFalsePass = false): Violation[] => [
    { law: 'limit', message: `${said}; ${what}`, isFalsePass },
  ];
  if (recommended !== '' && read(at(recommended)) === null)
    return violation(`the planned ${recommended} is invalid`);
  const isOpen = row.bad === '' && answer.undecided === 0;
  const safest = answer.passesFrom ?? safe;
  const good = row.good ? given(row.good, recommended, safest, isOpen ? far : '') : [];
  const refuted = good.find((text) => isRefuted(runAt(text)));
  if (refuted !== undefined) return violation(`run fails at ${refuted}`, true);
  const bad = row.bad ? given(row.bad, far, verdict === 'bad' ? safe : '') : [];
  // A plan also fails if the load fills etcd after the run, and says when.
  const isWell = (one: Outcome): boolean =>
    passes(one) && !fails(one) && !one.point.store?.full?.isPiledUp;
  const passing = bad.find((text) => isWell(runs.outcome(read(at(text), answer.assumes)!)));
  if (passing !== undefined) return violation(`run passes at ${passing}`);
  const ends = given(row.good || low, row.bad || high);
  const swept = await sweepVerdicts(value, path, ends, runs);
  const differing = ends.find((text, i) => runAt(text).point.diagnosis!.verdict !== swept[i]);
  if (differing !== undefined) return violation(`sweep and run differ at ${differing}`);
  if (recommended === '') return [];
  return lastingViolations({ value: at(recommended), outcome: runAt(recommended), runs }).map(
    (one) => ({ ...one, message: `at the planned ${recommended}, ${one.message}` }),
  );
}

/** What a plan orders. */
function amountsOf({ size, plan }: SizeAnswer): Record<string, number> {
  const { iops = 0, bytesPerSecond = 0, sizeGiB = 0 } = plan?.disk ?? {};
  const [cores, memoryGiB] = [size.hosts * size.cores, size.hosts * size.memoryGiB];
  return { cores, memoryGiB, iops, bytesPerSecond, sizeGiB };
}

export async function needViolations(
  value: Plain,
  { path, low, high }: FieldRange,
  runs: Runs,
): Promise<Violation[]> {
  const sizeAt = (text: string): Promise<SizeAnswer> => {
    const options = { failover: SEARCH.failover, seedsMax: 1, estimate: true, study: runs };
    return sizeControlPlane(JSON.stringify(withValue(value, path, text)), options);
  };
  const answers = [await sizeAt(low), await sizeAt(high)];
  if (answers[1].verdict !== 'good') return [];
  if (answers[0].verdict === 'bad')
    return [{ law: 'need', message: `${path}: ${high} has a plan, and ${low} has none` }];
  const [less, more] = answers.map(amountsOf);
  return Object.keys(less)
    .filter((name) => more[name] < less[name])
    .map((name) => ({
      law: 'need',
      message: `${path}: ${name} is ${less[name]} at ${low}, and ${more[name]} at ${high}`,
    }));
}
