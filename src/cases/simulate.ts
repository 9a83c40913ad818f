/** Simulates the case that decides each point: with its length, its conditions and its seeds. */

import { groupsBy } from '../../engine/core/index.ts';
import { leadingPoint } from '../explain/causes/other-cases.ts';
import type { Summary } from '../explain/notes/notes.ts';
import { summarize } from '../explain/summary.ts';
import { Interrupted } from '../host/errors.ts';
import type { ScenarioPoint } from '../judge/figures/measured.ts';
import { logfmt } from '../judge/runs/labels.ts';
import { type Span, span } from '../report/answer.ts';
import { runAnswer } from '../report/run-answer.ts';
import { contentKey } from '../run/create-run.ts';
import type { PlanOptions, RunPlan } from '../run/plan.ts';
import type { RunResult } from '../run/result.ts';
import { resultsByPoint } from '../run/start-run.ts';
import { type Executed, execute, type FirstRunsListener, type Study } from '../run/study.ts';
import type { RunStore } from './executor/executor.ts';
import { type AskedCases, plansOf } from './read.ts';
import { type UntilOptions, untilDecided, withAutoDecided } from './seeds.ts';
import type { AskedCase } from './study/asked-case.ts';
import { decidingCase } from './study/deciding-case.ts';
import { withAutoSeeds } from './study/seeds.ts';

class FirstRuns implements FirstRunsListener {
  readonly #points: readonly ScenarioPoint[];
  readonly #tell: (verdict: () => Span) => void;
  readonly #seen = new Set<number>();
  /** Only the worst point is kept, so that a large sweep needs no memory for this. */
  #worst: Summary | undefined;
  #isShown = false;

  constructor(points: readonly ScenarioPoint[], tell: (verdict: () => Span) => void) {
    this.#points = points;
    this.#tell = tell;
  }

  add(run: RunResult): void {
    if (run.interrupted || this.#seen.has(run.point)) return;
    this.#seen.add(run.point);
    const own = summarize([{ ...run, point: 0 }], [this.#points[run.point]]);
    const points = [...(this.#worst?.points ?? []), ...own.points];
    if (leadingPoint(points) === own.points[0]) this.#worst = own;
  }

  get isDue(): boolean {
    return !this.#isShown && this.#seen.size === this.#points.length;
  }

  /** Call it before further runs. */
  show(): void {
    const worst = this.#worst;
    if (!this.isDue || worst === undefined) return;
    this.#isShown = true;
    const place = this.#points.length > 1 ? `At ${logfmt(worst.points[0].axes)}, the worst: ` : '';
    this.#tell(() => span(place + runAnswer(worst).verdict.text));
  }
}

export interface CaseOptions extends PlanOptions, UntilOptions {
  /** Gives `replications: auto` all its seeds, as results for a later gate need them. */
  readonly hasAllSeeds?: boolean;
  /** Whether to try causes and remedies. By default a miss is explained, within a budget. */
  readonly try?: boolean;
  /** Where the study stores its runs. They are then read from there, and none stays in memory. */
  readonly store?: Pick<RunStore, 'load'>;
  /** Gets a verdict that further runs can change. */
  readonly onProvisional?: (verdict: () => Span) => void;
}

export interface SimulatedCases extends Omit<Executed, 'results'> {
  /** The cases that decide. After Ctrl-C or a crash, they are the scenarios as written. */
  readonly asked: AskedCases;
  /** The runs that the scenarios need as written. `reused` and `finished` count among these. */
  readonly plans: readonly RunPlan[];
  /** With `until`: the number of points whose interval is still too wide. */
  readonly openPoints?: number;
  runsOf(point: number): readonly RunResult[];
}

/** Each point keeps the seeds that decided it. Returns null after Ctrl-C. */
async function withDecidingCases(
  given: AskedCases,
  { hasAllSeeds, try: tries }: CaseOptions,
  study: Study,
): Promise<AskedCases | null> {
  try {
    const points: AskedCase[] = [];
    for (const one of given.points) {
      const { asked, found } = await decidingCase(one, study, tries);
      points.push({
        ...asked,
        scenario: hasAllSeeds ? withAutoSeeds(asked.scenario) : found.scenario,
      });
    }
    return { ...given, points };
  } catch (error) {
    if (error instanceof Interrupted) return null;
    throw error;
  }
}

/** Skips missing runs. `keys` has one for each plan, if another version may have stored them. */
export function storedRuns(
  asked: AskedCases,
  store: Pick<RunStore, 'load'>,
  keys: readonly string[] = plansOf(asked).map(({ scenario, seed }) => contentKey(scenario, seed)),
): SimulatedCases['runsOf'] {
  const planned = plansOf(asked).map(({ point, replication }, i) => ({
    point,
    replication,
    key: keys[i],
  }));
  const byPoint = groupsBy(planned, ({ point }) => `${point}`);
  return (index) =>
    byPoint[index].flatMap(({ key, point, replication }) => {
      const run = store.load(key);
      return run === null ? [] : { ...run, point, replication };
    });
}

export async function simulateCases(
  given: AskedCases,
  options: CaseOptions,
  study: Study,
): Promise<SimulatedCases> {
  const { store, until, onProvisional, queue } = options;
  const batch = { label: given.name, keepGoing: true, ...(store && { onResult: () => undefined }) };
  const runsIn = (asked: AskedCases, { results }: Executed): SimulatedCases['runsOf'] => {
    const byPoint = resultsByPoint(results, asked.points.length);
    return store ? storedRuns(asked, store) : (point) => byPoint[point];
  };

  const firstRuns = onProvisional && new FirstRuns(given.points, onProvisional);
  // These runs are made side by side. The deciding cases then find most of theirs in the cache.
  const seeded = await withAutoDecided(given, options, study, firstRuns);
  const plans = plansOf(seeded, { queue });
  const first = await execute(study, plans, { ...batch, firstRuns });
  const { results: _, ...counts } = first;
  const isWhole = !first.interrupted && first.failure === null;
  const decided = isWhole ? await withDecidingCases(given, options, study) : null;
  if (decided === null) {
    const interrupted = first.interrupted || isWhole;
    return { ...counts, asked: seeded, plans, interrupted, runsOf: runsIn(seeded, first) };
  }

  const precise = until && (await untilDecided(decided, until, options, study));
  const asked = precise?.asked ?? decided;
  const isStored = store !== undefined && !options.hasAllSeeds;
  const last = isStored ? first : await execute(study, plansOf(asked, options), batch);
  return {
    ...counts,
    asked,
    plans,
    interrupted: last.interrupted || precise?.interrupted === true,
    failure: last.failure,
    openPoints: precise?.open,
    runsOf: runsIn(asked, last),
  };
}
