/** Tries the causes and remedies of a summary's worst point, for the commands that simulate. */
import { hasMisses, isMiss, type PointSummary, type Summary } from '../analyze/index.ts';
import { leadingPoint, runAnswer } from '../output/index.ts';
import { RunFailure, type RunResult } from '../run/index.ts';
import { isHealthThreshold, isOpenEnded, topLevelValues } from '../scenario/index.ts';
import { budgetOf, diskDoubt, explain, type Rerun, withSlowerRecovery } from '../study/index.ts';
import { type ExecuteOptions, execute } from './execute.ts';
import type { CommandIo, Io } from './io.ts';
import type { Loaded } from './load.ts';
import type { TryOptions } from './options.ts';

type Executing = Pick<ExecuteOptions, 'shared' | 'jobs'>;

export function rerunWith({ shared }: Executing, signal: AbortSignal, io: Io): Rerun {
  return async ({ scenario, of: { seed, replication }, label, eventsMax }) => {
    if (signal.aborted) return null;
    const plan = {
      point: 0,
      replication,
      seed,
      queue: 'two-tier',
      verify: false,
      scenario,
    } as const;
    try {
      const { results, interrupted } = await execute(
        [plan],
        { label, eventsMax, shared },
        signal,
        io,
      );
      return interrupted || results[0].eventCount > eventsMax ? null : results[0];
    } catch (error) {
      if (!(error instanceof RunFailure)) throw error;
      io.err(`wavetank: ${label}, crashed, so the rest is not tried: ${error.data.message}\n`);
      return null;
    }
  };
}

/** Ill health is intended if an experiment passes, or if a threshold on health does. */
function isIntended({ thresholds }: PointSummary, { experiment }: Loaded): boolean {
  const passes = thresholds.every(({ verdict }) => !isMiss(verdict));
  return passes && (experiment !== null || thresholds.some(isHealthThreshold));
}

/** A limit that is nearly used up is no failure. Nor is the backlog that a benchmark builds up. */
function hasFailures(point: PointSummary, { points }: Loaded): boolean {
  return hasMisses(point, isOpenEnded(points[point.point].scenario) ? ['room', 'ill'] : ['room']);
}

export interface Simulated {
  readonly loaded: Loaded;
  readonly summary: Summary;
  runsOf(point: number): readonly RunResult[];
}

/** The summary with a diagnosis that was tried. The verdict is printed before the first rerun. */
export async function withTrial(
  { loaded, summary, runsOf }: Simulated,
  options: TryOptions & Executing,
  signal: AbortSignal,
  io: CommandIo,
): Promise<Summary> {
  if (summary.interrupted || summary.points.length === 0) return summary;
  const simulate = rerunWith(options, signal, io);
  // The second answer qualifies the verdict, and is no trial of a cause.
  if (options.try === false) return withDiskDoubt({ loaded, summary, runsOf }, simulate);
  const point = leadingPoint(summary.points);
  const { scenario } = loaded.points[point.point];
  const read = (set: readonly string[]) => loaded.variant?.(point.point, set) ?? null;
  const runs = runsOf(point.point);
  let isAnnounced = false;
  const rerun: Rerun = (plan) => {
    if (!isAnnounced) io.early({ verdict: runAnswer(summary).verdict });
    isAnnounced = true;
    return simulate(plan);
  };
  const budget = options.try ? Infinity : budgetOf(scenario, runs);
  const isExplained = options.try || (hasFailures(point, loaded) && !isIntended(point, loaded));
  const explained = isExplained
    ? await explain({ scenario, point, runs, read }, rerun, budget)
    : point.diagnosis;
  // One point of an experiment says nothing about the others.
  const diagnosis =
    summary.points.length === 1
      ? await withSlowerRecovery(scenario, { diagnosis: explained }, runs, rerun)
      : explained;
  const tried = withDiagnosis(summary, { ...point, diagnosis });
  return withDiskDoubt({ loaded, summary: tried, runsOf }, simulate);
}

/** Adds the second answer for assumed disks. Of several points, the hardest that passes gets it. */
async function withDiskDoubt(
  { loaded, summary, runsOf }: Simulated,
  rerun: Rerun,
): Promise<Summary> {
  const { points } = summary;
  const open = points.filter((point) => points.length === 1 || !hasMisses(point, ['room']));
  // The author of an experiment has chosen its disks.
  const isExperiment = topLevelValues(loaded.text, 'kind').includes('Experiment');
  if (isExperiment || open.length === 0) return summary;
  const point = leadingPoint(open);
  const { scenario } = loaded.points[point.point];
  const onProductionDisks = await diskDoubt(scenario, runsOf(point.point), rerun, point);
  if (onProductionDisks === undefined || point.diagnosis === undefined) return summary;
  return withDiagnosis(summary, { ...point, diagnosis: { ...point.diagnosis, onProductionDisks } });
}

/** Replaces the diagnosis of one point. */
export function withDiagnosis(summary: Summary, { point, diagnosis }: PointSummary): Summary {
  const points = summary.points.map((one) => (one.point === point ? { ...one, diagnosis } : one));
  return { ...summary, points };
}
