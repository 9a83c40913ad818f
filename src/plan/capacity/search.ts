/** Finds the limit of `wavetank capacity` by full runs. */

import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import { memberRttNs } from '../../../models/network/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { type Judged, judgeTrial, ONE_RUN, usualSeeds } from '../../cases/study/judge.ts';
import { isUpper } from '../../judge/runs/expectation.ts';
import { POD_STARTUP_METRIC } from '../../judge/runs/pods.ts';
import { offeredWork } from '../../judge/runs/work.ts';
import { headroomOf } from '../../judge/verdicts/headroom.ts';
import type { PointResults } from '../../judge/verdicts/point-results.ts';
import { BURST_PODS, MISSING_PODS_MAX, podWork } from '../../judge/verdicts/point-verdict.ts';
import { estimateOf } from '../../judge/verdicts/thresholds.ts';
import { EVENTS, eventsOf } from '../../run/budgets.ts';
import { driven } from '../../run/study.ts';
import { GROW_PATH } from '../../scenario/kubernetes/grow.ts';
import { valueText } from '../../scenario/syntax/quantity.ts';
import type { PlannerOptions } from '../confirm.ts';
import { diskOf } from '../limits/disk.ts';
import type { Capacity, CapacityRange } from '../search/range.ts';
import {
  byFullRuns,
  type SearchHint,
  type SearchStep,
  searchByPrediction,
  type TrialResult,
} from '../search/search.ts';
import { observedHeadroom } from './bottleneck.ts';
import type { Searched } from './interval.ts';
import type { Question } from './question.ts';

/**
 * The pods that wait to be created, less those that may wait, as a share of the offered pods. It
 * crosses 0 near the load at which a backlog fails a run. Undefined without a backlog.
 */
function excessBacklog(
  summary: PointResults,
  { warmupNs, horizonNs }: Scenario,
): number | undefined {
  const [pods, waiting] = [podWork(summary), summary.pods?.notCreated];
  if (pods === undefined || !waiting) return undefined;
  const offered = offeredWork(pods);
  const notYetDue = WORK_DEADLINE_NS / (horizonNs - warmupNs);
  return waiting / offered - Math.min(notYetDue, Math.max(MISSING_PODS_MAX, BURST_PODS / offered));
}

function isSlower(one: Scenario, other: Scenario): boolean {
  return (
    diskOf(one).fsyncP99Seconds > diskOf(other).fsyncP99Seconds ||
    memberRttNs(one) > memberRttNs(other)
  );
}

function strainOf({ thresholds }: PointResults): number {
  const limits = thresholds.filter(
    ({ unit, operator, limit }) => unit === 's' && isUpper(operator) && limit > 0,
  );
  // A pod's start has a large fixed part, so it is near its limit with any disk.
  const ofCalls = limits.filter(({ metric }) => !metric.startsWith(POD_STARTUP_METRIC));
  return Math.max(0, ...ofCalls.map((one) => (estimateOf(one) ?? 0) / one.limit));
}

/** A coarse search spends seeds on inconclusive values only if they span more than this factor. */
const OPEN_FACTOR_MAX = 2;

/** A latency matters by its order of magnitude. It needs no more digits than the tolerance has. */
function byRatio(range: CapacityRange): CapacityRange {
  const digits = range.tolerance >= 0.2 ? 2 : range.tolerance >= 0.02 ? 3 : undefined;
  return range.low > 0 ? { ...range, scale: 'log', digits } : range;
}

/** The neighbours between which the verdict turns; '' while all verdicts are the same. */
function bracketText({ range }: Question, judged: ReadonlyMap<number, Judged>): string {
  const values = [...judged.keys()].sort((a, b) => a - b);
  const fails = values.map((value) => judged.get(value)?.verdict === 'fail');
  const turn = fails.indexOf(!fails[0]);
  if (turn < 0) return '';
  return [values[turn - 1], values[turn]].map((value) => valueText(range, value)).join(' and ');
}

/** A value fails if its hosts cannot hold the observed use, whatever its run shows. */
function withObservedUse(judged: Judged): Judged {
  const isOverfull = observedHeadroom(judged).some(({ used }) => used > 1);
  return isOverfull ? { ...judged, verdict: 'fail', final: true } : judged;
}

type Judge = (step: SearchStep) => Promise<Judged>;

async function predicted(range: CapacityRange, judge: Judge, hint?: SearchHint): Promise<Capacity> {
  let events = 0;
  return driven(searchByPrediction(range, hint), async (step) => {
    const { verdict, final, summary, scenario } = await judge(step);
    events += eventsOf(summary.runs);
    const isOverBudget = events > (range.climbs ? EVENTS.inquiry : EVENTS.search);
    const headroom = headroomOf(summary, scenario);
    return { verdict, final, isOverBudget, headroom, excess: excessBacklog(summary, scenario) };
  });
}

/** The values that the answer rests on: the last that passes, and a wide span without a verdict. */
function reportedValues({ good, bad, tested }: Capacity): number[] {
  const isNarrow =
    good !== null && bad !== null && Math.max(good, bad) <= OPEN_FACTOR_MAX * Math.min(good, bad);
  const open = isNarrow
    ? []
    : [...tested.keys()].filter((one) => tested.get(one) === 'inconclusive');
  return good === null ? open : [...open, good];
}

/**
 * A coarse search gives each value one run. The values that its answer rests on then get all the
 * runs that they need, one after the other, and the search is repeated from the known results.
 */
export async function searchLimit(
  question: Question,
  options: PlannerOptions,
  hint?: SearchHint,
): Promise<Searched> {
  const { path, tolerance, method, scenarioAt } = question;
  const { low, high, scale, whole } = question.range;
  const climbs = path === GROW_PATH;
  const range: CapacityRange = { low, high, scale, whole, tolerance, climbs };
  const isCoarse = question.isCoarse && options.seeds === undefined && hint === undefined;
  const judged = new Map<number, Judged>();
  const known = new Map<string, Judged>();
  const reported = new Set<number>();
  const judge: Judge = async ({ value, length }) => {
    const scenario = scenarioAt(value);
    const isReported = reported.has(value);
    const effort = {
      seeds: method === 'bisect' ? usualSeeds(scenario, options) : (options.seeds ?? (hint && 1)),
      eventsMax: climbs ? EVENTS.cluster : undefined,
      isReported,
      ...(isCoarse && !isReported && ONE_RUN),
      // If the usual seeds do not confirm a pass, the next smaller value costs less than more
      // seeds.
      ...(isReported &&
        known.get(`${value} ${length} false`)?.verdict === 'pass' && { eventsMax: 0 }),
    };
    const label = `${hint ? 'confirm, ' : ''}${path}=${valueText(question.range, value)}`;
    const key = `${value} ${length} ${isReported}`;
    const found =
      known.get(key) ??
      withObservedUse(
        await judgeTrial(scenario, length, label, { ...options, ...effort, asker: 'capacity' }),
      );
    known.set(key, found);
    judged.set(value, found);
    if (reported.size === 0) options.onNarrowed?.(bracketText(question, judged));
    return found;
  };
  // No utilization predicts when a compaction holds up a cluster, and a probe ends before that.
  const isByWaits = question.isStorage && scenarioAt(low).kubernetes !== null;
  const worsens = isByWaits && low > 0 && isSlower(scenarioAt(high), scenarioAt(low));
  const search = (): Promise<Capacity> => {
    if (method !== 'bisect' && !isByWaits) return predicted(range, judge, hint);
    const resultAt = async (value: number): Promise<Pick<TrialResult, 'verdict' | 'strain'>> => {
      const { verdict, summary } = await judge({ value, length: 'full' });
      return { verdict, strain: strainOf(summary) };
    };
    return byFullRuns(method === 'bisect' ? range : { ...byRatio(range), worsens }, resultAt);
  };
  for (;;) {
    judged.clear();
    const capacity = await search();
    const next = reportedValues(capacity).find((value) => isCoarse && !reported.has(value));
    if (next === undefined) {
      const [atGood, atBad] = [capacity.good, capacity.bad].map((at) => judged.get(at ?? NaN));
      const sorted = new Map([...judged].sort(([a], [b]) => a - b));
      return { range, scenarioAt, capacity, judged: sorted, atGood, atBad };
    }
    reported.add(next);
  }
}

export function inconclusiveOf({ judged }: Searched): Judged[] {
  return [...judged.values()].filter(({ verdict, final }) => final && verdict === 'inconclusive');
}
