/** Runs one replication again with changes, within a budget, and judges what each change did. */
import {
  type Cause,
  hasMisses,
  leadingId,
  type MissMeasure,
  type PointSummary,
  type Shrinkage,
  shrinkages,
  summarize,
} from '../analyze/index.ts';
import { contentKey, MODEL_REVISION, type RunResult, VERSION } from '../run/index.ts';
import { initialObjects, type Scenario } from '../scenario/index.ts';

export const RERUNS_MAX = 16;
/** A collapse gets this many times the reruns and events, to try each way out of it. */
const COLLAPSE_TIMES = 2;
/** Reruns of a small scenario may have this many events, as its time is mostly start-up. */
const BUDGET_EVENTS_MIN = 1.5e6;
/** Otherwise they may cost this many times the runs themselves, up to a few minutes. */
const BUDGET_TIMES = 2;
const BUDGET_EVENTS_MAX = 20e6;
/** If that finds no cause, the search may go on up to this many budgets. */
const EXTENDED_TIMES = 6;
/** Creating one initial object takes about as long as this many events. */
const EVENTS_PER_OBJECT = 10;
/** A collapse has more events than a recovery, because of its retries. */
const SECOND_EVENTS = { times: 5, least: 5e6 } as const;
/** The control run lengthens every round trip by this much. */
const CONTROL_SHIFT_NS = 1000;

export interface RerunPlan {
  readonly scenario: Scenario;
  /** The original run, whose seed the rerun uses. */
  readonly of: RunResult;
  readonly label: string;
  readonly eventsMax: number;
}

/** Returns null if the run was stopped, because it exceeded `eventsMax` or was interrupted. */
export type Rerun = (plan: RerunPlan) => Promise<RunResult | null>;

/** One replication of a scenario. */
export interface Outcome {
  readonly scenario: Scenario;
  readonly run: RunResult;
  readonly point: PointSummary;
}

export function pointOf(scenario: Scenario, runs: readonly RunResult[]): PointSummary {
  const about = { version: VERSION, modelRevision: MODEL_REVISION };
  const own = runs.map((run) => ({ ...run, point: 0 }));
  return summarize(own, [{ scenario }], about).points[0];
}

export function outcomeOf(scenario: Scenario, run: RunResult): Outcome {
  return { scenario, run, point: pointOf(scenario, [run]) };
}

/** Repeats a run on worse hardware, for a second answer. Null if it did not finish. */
export async function secondOutcome(
  scenario: Scenario,
  of: RunResult,
  label: string,
  rerun: Rerun,
): Promise<Outcome | null> {
  const eventsMax = Math.max(SECOND_EVENTS.least, SECOND_EVENTS.times * of.eventCount);
  const result = await rerun({ scenario, of, eventsMax, label });
  return result && outcomeOf(scenario, result);
}

export function hasCollapsed({ point }: Pick<Outcome, 'point'>): boolean {
  return point.diagnosis?.recovery?.state === 'collapsed';
}

/** A limit that is only nearly used up is no failure. */
export function fails({ point }: Outcome): boolean {
  return hasMisses(point, ['room']);
}

function setupEvents(scenario: Scenario): number {
  return EVENTS_PER_OBJECT * initialObjects(scenario);
}

/** The default budget for the reruns that explain these runs. */
export function budgetOf(scenario: Scenario, runs: readonly RunResult[]): number {
  const events = runs.reduce((sum, run) => sum + run.eventCount + setupEvents(scenario), 0);
  return Math.min(BUDGET_EVENTS_MAX, Math.max(BUDGET_EVENTS_MIN, BUDGET_TIMES * events));
}

function withShiftedTiming(scenario: Scenario): Scenario {
  const { network } = scenario;
  const [peerRtt, clientRtt] = [network.peerRtt, network.clientRtt].map(
    (of) => ({ kind: 'shifted', by: CONTROL_SHIFT_NS, of }) as const,
  );
  return { ...scenario, network: { ...network, peerRtt, clientRtt } };
}

export class Reruns {
  readonly original: Outcome;
  count = 0;
  isOverBudget = false;
  readonly #rerun: Rerun;
  readonly #known = new Map<string, Outcome>();
  readonly #explains = new Map<string, boolean>();
  readonly #otherMisses = new Map<string, MissMeasure>();
  readonly #countMax: number;
  readonly #extraEvents: number;
  #eventsLeft: number;

  constructor(original: Outcome, rerun: Rerun, budgetEvents: number) {
    this.original = original;
    this.#rerun = rerun;
    const times = hasCollapsed(original) ? COLLAPSE_TIMES : 1;
    this.#countMax = (budgetEvents === Infinity ? 2 : times) * RERUNS_MAX;
    this.#eventsLeft = times * budgetEvents;
    this.#extraEvents =
      Math.min(BUDGET_EVENTS_MAX, EXTENDED_TIMES * budgetEvents) - this.#eventsLeft;
    this.#known.set(this.#keyOf(original.scenario), original);
  }

  /** Raises the budget, and returns whether that allows another rerun. */
  extend(): boolean {
    if (this.#extraEvents < this.original.run.eventCount) return false;
    this.#eventsLeft += this.#extraEvents;
    this.isOverBudget = false;
    return true;
  }

  /** Returns null unless more than `reserve` reruns are left. A scenario is simulated only once. */
  async run(scenario: Scenario, label: string, reserve = 0): Promise<Outcome | null> {
    const key = this.#keyOf(scenario);
    const known = this.#known.get(key);
    if (known !== undefined || this.count + reserve >= this.#countMax) return known ?? null;
    const of = this.original.run;
    const eventsMax = this.#eventsLeft - setupEvents(scenario);
    if (reserve > 0 && eventsMax < (reserve + 1) * of.eventCount) return null;
    // A rerun that the budget would probably cut off is not started.
    const isAffordable = eventsMax >= of.eventCount / 2;
    const run = isAffordable
      ? await this.#rerun({ scenario, of, eventsMax, label: `rerun ${this.count + 1}, ${label}` })
      : null;
    if (run === null) {
      [this.isOverBudget, this.#eventsLeft] = [true, 0];
      return null;
    }
    this.count++;
    this.#eventsLeft = eventsMax - run.eventCount;
    const outcome = outcomeOf(scenario, run);
    this.#known.set(key, outcome);
    return outcome;
  }

  /**
   * The misses that shrank by more than chance; null if no rerun is left to tell. `large` counts
   * only those that end or halve. `controlled` takes no move for clear while something still fails.
   */
  async shrunk(
    before: Outcome,
    after: Outcome,
    rule?: 'large' | 'controlled',
  ): Promise<Shrinkage[] | null> {
    const counts = (one: Shrinkage): boolean => rule !== 'large' || one.isLarge;
    const found = shrinkages(before.point, after.point).filter(counts);
    const isSure = found.some(isClear) && (rule !== 'controlled' || !fails(after));
    if (found.length === 0 || isSure) return found.filter(isClear);
    const control = await this.run(withShiftedTiming(this.original.scenario), 'control');
    if (control === null) return null;
    return shrinkages(before.point, after.point, [this.original.point, control.point]).filter(
      (one) => one.isClear && counts(one),
    );
  }

  /** Records whether removing a cause shrank the first line's miss. */
  noteEffect({ kind, name }: Pick<Cause, 'kind' | 'name'>, before: Outcome, after: Outcome): void {
    const first = leadingId(this.original.point);
    const isLast = !fails(after) && ![...this.#explains.values()].includes(true);
    const shrunk = shrinkages(before.point, after.point);
    const shrinks = shrunk.some(({ id }) => id === first);
    const key = `${kind} ${name}`;
    const measure = (shrunk.find(isClear) ?? shrunk[0])?.move.measure;
    if (measure && measure.kind !== 'room') this.#otherMisses.set(key, measure);
    this.#explains.set(key, this.#explains.get(key) || shrinks || isLast);
  }

  /** Whether a cause explains the first line's miss; undefined if no rerun has tested it alone. */
  explainsFirst({ kind, name }: Cause): boolean | undefined {
    return this.#explains.get(`${kind} ${name}`);
  }

  /** The miss that shrank without a cause that does not explain the first line's miss. */
  otherMissOf(cause: Cause): MissMeasure | undefined {
    if (this.explainsFirst(cause) !== false) return undefined;
    return this.#otherMisses.get(`${cause.kind} ${cause.name}`);
  }

  #keyOf(scenario: Scenario): string {
    return contentKey(scenario, this.original.run.seed);
  }
}

function isClear(shrinkage: Shrinkage): boolean {
  return shrinkage.isClear;
}
