/** Finds the limit of `wavetank capacity` by full runs. */
import { excessBacklog, headroomOf } from '../analyze/index.ts';
import { GROW_PATH, valueText } from '../scenario/index.ts';
import { eventsOf, type Judged, judgeTrial, usualSeeds } from '../trial/index.ts';
import type { Searched } from './capacity-interval.ts';
import type { Question } from './capacity-questions.ts';
import { CLUSTER_EVENTS_MAX, type PlannerOptions } from './confirm.ts';
import { withCompaction } from './disk.ts';
import { type CapacityRange, searchCapacity } from './search/bisection.ts';
import { type SearchHint, type SearchStep, searchByPrediction } from './search/predicted-search.ts';

/** After this many simulated events, a search tries no new value and ends with what it knows. */
const SEARCH_EVENTS_MAX = 100e6;
/** The same for a search over `kubernetes.grow`. */
const GROWTH_EVENTS_MAX = 20e6;
/** From this tolerance on, values of three digits are fine enough. */
const THREE_DIGITS_TOLERANCE = 0.02;

/** A latency matters by its order of magnitude. */
function byRatio(range: CapacityRange): CapacityRange {
  const digits = range.tolerance >= THREE_DIGITS_TOLERANCE ? 3 : undefined;
  return range.low > 0 ? { ...range, scale: 'log', digits } : range;
}

/** The neighbours between which the verdict turns; '' while all verdicts are the same. */
function bracketText({ range }: Question, judged: ReadonlyMap<number, Judged>): string {
  const values = [...judged.keys()].sort((a, b) => a - b);
  const fails = values.map((value) => judged.get(value)?.verdict === 'bad');
  const turn = fails.indexOf(!fails[0]);
  if (turn < 0) return '';
  return [values[turn - 1], values[turn]].map((value) => valueText(range, value)).join(' and ');
}

export async function searchLimit(
  question: Question,
  options: PlannerOptions,
  hint?: SearchHint,
): Promise<Searched> {
  const { path, tolerance, method } = question;
  const scenarioAt: Searched['scenarioAt'] = (value) => withCompaction(question.scenarioAt(value));
  const { low, high, scale, whole } = question.range;
  const climbs = path === GROW_PATH;
  const range: CapacityRange = { low, high, scale, whole, tolerance, climbs };
  const eventsMax = climbs ? CLUSTER_EVENTS_MAX : undefined;
  const judged = new Map<number, Judged>();
  const judge = async ({ value, length }: SearchStep): Promise<Judged> => {
    const scenario = scenarioAt(value);
    const seeds =
      method === 'bisect' ? usualSeeds(scenario, options) : (options.seeds ?? (hint && 1));
    const label = `${hint ? 'confirm, ' : ''}${path}=${valueText(question.range, value)}`;
    const found = await judgeTrial(scenario, length, label, { ...options, seeds, eventsMax });
    judged.set(value, found);
    options.onNarrowed?.(bracketText(question, judged));
    return found;
  };
  const searched = (capacity: Searched['capacity']): Searched => {
    return { range, scenarioAt, capacity, judged: new Map([...judged].sort(([a], [b]) => a - b)) };
  };
  // No utilization predicts when a compaction holds up a cluster, and a probe ends before that.
  const isByWaits = question.isStorage && scenarioAt(low).kubernetes !== null;
  if (method === 'bisect' || isByWaits) {
    const search = searchCapacity(method === 'bisect' ? range : byRatio(range));
    let next = search.next();
    while (!next.done)
      next = search.next((await judge({ value: next.value, length: 'full' })).verdict);
    return searched(next.value);
  }
  let events = 0;
  const search = searchByPrediction(range, hint);
  let next = search.next();
  while (!next.done) {
    const { verdict, final, summary, scenario } = await judge(next.value);
    events += eventsOf(summary);
    const isOverBudget = events > (climbs ? GROWTH_EVENTS_MAX : SEARCH_EVENTS_MAX);
    const [headroom, excess] = [headroomOf(summary, scenario), excessBacklog(summary, scenario)];
    next = search.next({ verdict, final, isOverBudget, headroom, excess });
  }
  return searched(next.value);
}

export function undecidedOf({ judged }: Searched): Judged[] {
  return [...judged.values()].filter(({ verdict, final }) => final && verdict === 'undecided');
}
