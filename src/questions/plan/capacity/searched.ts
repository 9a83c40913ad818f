/** The fields of a `CapacityAnswer` that describe the runs of a search. */

import { NS_PER_S } from '../../../../engine/core/index.ts';
import type { Scenario } from '../../../../spec/scenario/index.ts';
import { clusterSize } from '../../../analyze/cluster/cluster-size.ts';
import { isNodeCount } from '../../../analyze/cluster/node-count.ts';
import { variedTopics } from '../../../analyze/notes/answer-facts.ts';
import { bottlenecksOf, type Headroom, headroomOf } from '../../../analyze/verdicts/headroom.ts';
import { missingPods } from '../../../analyze/verdicts/point-verdict.ts';
import { isMiss } from '../../../analyze/verdicts/verdict-order.ts';
import type { Judged } from '../../../assess/judge.ts';
import { valueText } from '../../../scenario/syntax/range.ts';
import { type Notes, notesOn, type PlanGrounds, when } from '../cautions.ts';
import { forecastOf } from '../demand/forecast.ts';
import { growthAfter } from '../demand/scale-load.ts';
import { latencyError } from '../limits/margin.ts';
import { limitingCause, rankedLimits } from './bottleneck.ts';
import type { ConstantsInterval, Searched } from './interval.ts';
import type { Question } from './question.ts';
import type { CapacityAnswer, CapacityRow } from './result.ts';
import { undecidedOf } from './search.ts';

/** The most utilized resource of each kind just below or above the limit, highest first. */
function bottlenecksAt(good: Judged | undefined, bad: Judged | undefined): Headroom[] {
  const of = (side: Judged | undefined): Headroom[] =>
    side === undefined ? [] : bottlenecksOf(side.summary, side.scenario);
  // After an OOM kill the other resources show the restart, not the load.
  const killed = bad !== undefined && bad.oomKilled !== '';
  const all = killed
    ? of(good ?? bad)
    : [...of(good), ...of(bad).map((one) => ({ ...one, used: Math.min(1, one.used) }))];
  // Of several full resources, the one that was already full below the limit stays first.
  const first = ({ kind }: Headroom): number => (killed && kind === 'memory' ? 1 : 0);
  all.sort((a, b) => first(b) - first(a) || b.used - a.used);
  return all.filter(({ kind }, i) => all.findIndex((other) => other.kind === kind) === i);
}

/** Utilization counts as constant if it grows by less than this up to the limit. */
const GROWTH_MIN = 0.02;
/** Between values that differ by a smaller share, even a growing utilization looks constant. */
const SPREAD_MIN = 0.2;

/** Whether utilization ignores the parameter, like a slow disk when round-trip time is varied. */
function isConstant(fullest: Headroom | undefined, { capacity, judged }: Searched): boolean {
  const { good, descending } = capacity;
  if (fullest === undefined || good === null) return false;
  const [easiest, at] = [...judged][descending ? judged.size - 1 : 0];
  if (Math.abs(good - easiest) <= SPREAD_MIN * Math.max(good, easiest)) return false;
  const before = bottlenecksOf(at.summary, at.scenario).find(
    ({ kind, name }) => kind === fullest.kind && name === fullest.name,
  );
  return before !== undefined && fullest.used - before.used < GROWTH_MIN;
}

const ONE_SIDE = 'A search finds one limit. Search the values below and above 0 separately.';
const CLOCK_SCOPE =
  'The limit covers only what this scenario does, and not every effect of a wrong clock is ' +
  'modelled: see docs/models/clocks.md.';
/** No resource decides how much clock error a cluster tolerates. */
const CLOCK_LIMIT = { bottleneck: 'cluster (clock)', next: '', bottlenecks: [] };

export function notesAt(
  question: Question,
  scenario: Scenario,
  own: readonly string[],
  grounds: PlanGrounds,
): Notes {
  // The searched disk is no real one that the user could measure.
  if (question.isFsyncP99) return notesOn(scenario, own, grounds, ['unknown-stalls']);
  // The load has grown with the nodes, unless the user chose otherwise.
  return notesOn(scenario, own, grounds, isNodeCount(question.path) ? ['nodes-without-load'] : []);
}

function searchNotes(question: Question, searched: Searched, sampled: boolean): Notes {
  const { path, range, uncertainty, tolerance, scenarioAt } = question;
  const { good, bad, descending } = searched.capacity;
  const atGood = searched.judged.get(good ?? Number.NaN);
  const grounds = {
    judged: [good, bad].flatMap((at) => searched.judged.get(at ?? Number.NaN) ?? []),
    varied: variedTopics(
      [range.low, bad ?? good ?? range.low, good ?? range.low].map((at) => scenarioAt(at)),
    ),
  };
  if (good === null || atGood === undefined)
    return notesAt(question, scenarioAt(range.low), [], grounds);
  const end = bad ?? range.high;
  const rest = (range.isNegated ? [end, good] : [good, end])
    .map((value) => valueText(range, value))
    .join('..');
  const [lower] =
    [...searched.judged].findLast(([at, { verdict }]) => at < good && verdict === 'bad') ?? [];
  const own = [
    ...when(
      !descending && end > good * (1 + 2 * tolerance) + (range.whole ? 1 : 0),
      `The limit may be higher. To search on, add --vary ${path}=${rest}`,
    ),
    ...when(range.low < 0, ONE_SIDE),
    ...when(question.isClockError, CLOCK_SCOPE),
    ...(descending || lower === undefined
      ? []
      : [`A smaller value fails too: ${valueText(range, lower)}.`]),
  ];
  const { cautions, warnings } = notesAt(question, atGood.scenario, own, grounds);
  const noInterval =
    'No interval over the model constants was computed; --search bisect does that.';
  return { warnings, cautions: [...cautions, ...when(uncertainty > 0 && !sampled, noInterval)] };
}

export function described(
  question: Question,
  searched: Searched,
  { limits, decidedBy }: ConstantsInterval,
): CapacityAnswer & Notes {
  const { path, range, also } = question;
  const { capacity, judged } = searched;
  const text = (value: number | null): string => (value === null ? '' : valueText(range, value));
  const [atGood, atBad] = [capacity.good, capacity.bad].map((at) => judged.get(at ?? Number.NaN));
  // The registered constants are a possible set too, so the interval includes their limit.
  const all = limits.length === 0 ? [] : [...limits, capacity];
  const goods = all.flatMap(({ good }) => (good === null ? [] : [good]));
  const ends = [...goods, ...all.flatMap(({ bad }) => (bad === null ? [] : [bad]))];
  const failure = { diagnosis: atBad?.summary.diagnosis, oomKilled: atBad?.oomKilled ?? '' };
  const fullest = bottlenecksAt(atGood, atBad);
  const { bottleneck, next, bottlenecks } = question.isClockError
    ? CLOCK_LIMIT
    : rankedLimits(limitingCause(failure), fullest);
  const row: CapacityRow = {
    also,
    path,
    good: text(capacity.good),
    bad: text(capacity.bad),
    low: goods.length < all.length || goods.length === 0 ? '' : text(Math.min(...goods)),
    high: ends.length === 0 ? '' : text(Math.max(...ends)),
    samples: limits.length,
    bottleneck,
    next,
    decidedBy: decidedBy?.name ?? '',
  };
  const undecided = undecidedOf(searched);
  const open = atGood === undefined ? (undecided[0]?.summary.thresholds ?? []) : [];
  const { good, bad } = capacity;
  const failing = ['fail', 'overloaded'];
  const shown = atGood ?? atBad ?? undecided[0];
  return {
    row,
    verdict: good !== null ? 'good' : bad === null || undecided.length > 0 ? 'undecided' : 'bad',
    ...failure,
    assumes: [...(question.assumes ?? []), ...(atBad?.variant?.set ?? [])],
    failsWhen: atBad?.variant?.when,
    cluster: shown && clusterSize(shown.scenario),
    thenGrownBy: shown && growthAfter(row.path, shown.scenario),
    causes: atGood?.summary.causes,
    forecast: atGood && forecastOf(atGood.summary, atGood.scenario),
    descending: capacity.descending !== (range.isNegated === true),
    ...(question.isClockError && { isClockError: true }),
    ...(question.isStorage && shown && { realLatency: latencyError((atBad ?? shown).scenario) }),
    undecided: undecided.length,
    samplesWithout: limits.length - goods.length,
    ends: (atBad?.summary.thresholds ?? []).filter(({ verdict }) => failing.includes(verdict)),
    missingPods: atBad === undefined ? 0 : missingPods(atBad.summary),
    margins: atGood?.summary.thresholds ?? [],
    headroom: atGood === undefined ? [] : headroomOf(atGood.summary, atGood.scenario),
    decidedBy,
    bottlenecks,
    fullestIsConstant: isConstant(bottlenecks[0], searched),
    open: open.filter(({ verdict }) => isMiss(verdict)),
    evidence: atGood && {
      seeds: atGood.scenario.replications,
      seconds: atGood.scenario.horizonNs / NS_PER_S,
      values: judged.size,
    },
    ...searchNotes(question, searched, limits.length > 0),
  };
}
