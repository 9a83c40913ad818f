/**
 * Judges what operators do after a benchmark has ended, which can be long before their next period.
 */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { ResultPoint } from '../../cases/store/result-set.ts';
import { logfmt } from '../../judge/runs/labels.ts';
import { callChanges } from '../../judge/verdicts/call-changes.ts';
import type { Tolerances } from '../../judge/verdicts/tolerances.ts';
import { useChanges } from '../../judge/verdicts/use-changes.ts';
import type { Study } from '../../run/study.ts';
import { withSeeds } from '../../scenario/derived/counts.ts';
import { benchmarkOf } from '../../scenario/derived/open-ended.ts';
import { type ComparisonCheck, changeCheck } from '../sides/checks.ts';

const LEAST_NS = 60 * NS_PER_S;

/** 0 if no operator requeues. */
function longestPeriodNs({ kubernetes }: Scenario): number {
  const periods = (kubernetes?.operators ?? []).map(({ program }) =>
    program.kind === 'declared' ? program.requeueAfterNs : Infinity,
  );
  return Math.max(0, ...periods.filter(Number.isFinite));
}

/** The first run again, with the benchmark as its warm-up, and then whole periods. */
function restingAfter({ scenario, runs }: ResultPoint): Scenario {
  const periodNs = longestPeriodNs(scenario) || LEAST_NS;
  const warmupNs = runs[0].simulatedNs;
  const horizonNs = warmupNs + periodNs * Math.ceil(LEAST_NS / periodNs);
  const kubernetes = scenario.kubernetes!;
  const load = kubernetes.load.map((one) =>
    one.kind === 'benchmark'
      ? { ...one, benchmark: { ...one.benchmark, leavesRunOpen: true } }
      : one,
  );
  const changed = { warmupNs, horizonNs, thresholds: [], kubernetes: { ...kubernetes, load } };
  return withSeeds({ ...scenario, ...changed }, 1);
}

const NOT_REPEATED = {
  code: 'unjudged',
  message: "the operators' calls at rest are not judged: stored results cannot be simulated again",
} as const;

/** A side without a baseline is given twice. `isCurrent`: this model has made both sides. */
export async function restChecks(
  sides: readonly [before: ResultPoint, after: ResultPoint],
  tolerances: Tolerances,
  isCurrent: boolean,
  study: Study,
): Promise<ComparisonCheck[]> {
  // A benchmark that was aborted fails by itself.
  const hasEnded = sides.every(({ runs }) => runs[0]?.benchmark?.abort === '');
  if (!hasEnded || !sides.some(({ scenario }) => longestPeriodNs(scenario) > 0)) return [];
  const axes = `${logfmt(sides[1].axes)} at rest`.trim();
  if (!isCurrent || sides.some(({ scenario }) => benchmarkOf(scenario)?.lacksValues))
    return [{ verdict: 'inconclusive', axes, note: NOT_REPEATED }];
  const runs = await study.simulate([...new Set(sides)].map(restingAfter), 'at rest');
  // Without the benchmark's report, rates are compared in place of totals.
  const [before, after = before] = runs.map(([run]) => ({ ...run, benchmark: undefined }));
  const pairs = [{ before, after }];
  const cpu = useChanges(pairs, tolerances).filter(({ kind }) => kind === 'cpu');
  return [...callChanges(pairs, tolerances.calls), ...cpu].map((one) =>
    changeCheck({ ...one, axes }),
  );
}
