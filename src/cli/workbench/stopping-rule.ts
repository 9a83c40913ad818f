/** Sequential stopping: replications are added while an interval or a verdict is open. */
import { estimate, figureValues, sortRuns } from '../../analyze/index.ts';
import type { PlanOptions, RunResult } from '../../run/index.ts';
import { withSeeds } from '../../scenario/index.ts';
import {
  figuresOf,
  hasEnoughSeeds,
  SEED_STEPS,
  type SensitivityFigure,
} from '../../study/index.ts';
import { type ExecuteOptions, execute } from '../execute.ts';
import type { Io } from '../io.ts';
import { type Loaded, plansOf } from '../load.ts';

/** A parsed --until goal: `p99 ±5%` or `METRIC{labels} p99 ±5%`. `+-` can replace `±`. */
export interface StoppingRule {
  readonly text: string;
  /** Metric selector; '' selects the metric of the first threshold. */
  readonly metric: string;
  readonly word: string;
  /** Target half-width of the 95 % interval, relative to the mean. */
  readonly relative: number;
}

export interface UntilOptions {
  readonly until?: StoppingRule;
  readonly seedsMax?: number;
}

export function untilArguments({ until, seedsMax }: UntilOptions): string[] {
  if (until === undefined) return [];
  const most = seedsMax === undefined ? [] : ['--seeds-max', `${seedsMax}`];
  return ['--until', until.text, ...most];
}

/** Growth factor of the replications. Testing rarely keeps the interval's coverage near 95 %. */
const GROWTH = 1.5;
const FIRST = 5;
const SEEDS_MAX = 100;

interface Context extends ExecuteOptions, Pick<PlanOptions, 'queue'> {
  readonly io: Io;
  readonly signal: AbortSignal;
}

export interface Decided {
  readonly points: Loaded['points'];
  readonly interrupted: boolean;
  readonly text: string;
}

function isNarrow(
  figure: SensitivityFigure,
  runs: readonly RunResult[],
  relative: number,
): boolean {
  const e = estimate(figureValues(figure.metric, figure.word, runs).values);
  if (e === null || e.low === null || e.high === null) return false;
  return (e.high - e.low) / 2 <= relative * Math.abs(e.mean);
}

/**
 * Simulates some points, and returns those that `isOpen` holds for; null if interrupted. A point's
 * runs are released as soon as it is tested.
 */
async function openAmong(
  loaded: Loaded,
  indexes: readonly number[],
  isOpen: (runs: readonly RunResult[], point: number) => boolean,
  context: Context,
): Promise<number[] | null> {
  const plans = plansOf(loaded, { queue: context.queue }).filter((plan) =>
    indexes.includes(plan.point),
  );
  const byPoint = new Map<number, RunResult[]>();
  const open: number[] = [];
  const onResult = (result: RunResult): void => {
    const { point } = result;
    const runs = [...(byPoint.get(point) ?? []), result];
    byPoint.set(point, runs);
    if (runs.length < loaded.points[point].scenario.replications) return;
    byPoint.delete(point);
    if (isOpen(sortRuns(runs), point)) open.push(point);
  };
  const ran = await execute(plans, { ...context, onResult }, context.signal, context.io);
  return ran.interrupted ? null : open;
}

/** Gives every point with `replications: auto` this many seeds, or else all of them. */
export function withAutoSeeds(loaded: Loaded, seeds = Infinity): Loaded {
  const points = loaded.points.map((point) => {
    const { addsSeeds, replications } = point.scenario;
    if (!addsSeeds) return point;
    return { ...point, scenario: withSeeds(point.scenario, Math.min(seeds, replications)) };
  });
  return { ...loaded, points };
}

/** Decides the seeds of `replications: auto`. The context's store keeps the runs. */
export async function withEnoughSeeds(loaded: Loaded, context: Context): Promise<Loaded> {
  const points = [...loaded.points];
  let open = points.flatMap(({ scenario }, i) => (scenario.addsSeeds ? i : []));
  for (const seeds of [...SEED_STEPS, Infinity]) {
    if (open.length === 0) break;
    const next = withAutoSeeds(loaded, seeds);
    for (const i of open) points[i] = next.points[i];
    if (seeds === Infinity) break;
    const isOpen = (runs: readonly RunResult[], i: number): boolean =>
      !hasEnoughSeeds(points[i].scenario, runs);
    open = (await openAmong(next, open, isOpen, context)) ?? [];
  }
  return { ...loaded, points };
}

/**
 * Adds replications to each point until its interval is narrow enough or `seedsMax` is reached.
 * Each round tests all runs so far, then raises their number by half, to at least five.
 */
export async function untilDecided(
  loaded: Loaded,
  until: StoppingRule,
  context: Context,
  seedsMax = SEEDS_MAX,
): Promise<Decided> {
  const [first] = figuresOf(loaded.points.map((point) => point.scenario));
  const figure = { metric: until.metric === '' ? first.metric : until.metric, word: until.word };
  const points = [...loaded.points];
  let open = points.map((_, i) => i);
  let most = 0;
  // Antithetic runs are added in pairs.
  const step = loaded.antithetic ? 2 : 1;
  const last = seedsMax - (seedsMax % step);
  for (;;) {
    const isWide = (runs: readonly RunResult[]): boolean => !isNarrow(figure, runs, until.relative);
    const wide = await openAmong({ ...loaded, points }, open, isWide, context);
    if (wide === null) return { points, interrupted: true, text: '' };
    open = wide.filter((i) => points[i].scenario.replications < last);
    if (open.length === 0) {
      for (const { scenario } of points) most = Math.max(most, scenario.replications);
      const narrow = points.length - wide.length;
      const text =
        `wavetank: ${figure.word} is within ±${until.relative * 100} % at ${narrow} of ` +
        `${points.length} points, with up to ${most} seeds\n`;
      return { points, interrupted: false, text };
    }
    for (const i of open) {
      const { scenario } = points[i];
      const next = Math.max(FIRST, Math.ceil(scenario.replications * GROWTH));
      const replications = Math.min(last, Math.ceil(next / step) * step);
      points[i] = { ...points[i], scenario: { ...scenario, replications } };
    }
  }
}
