/** Runs an availability scenario window by window through the executor. */

import {
  type AvailabilityEstimate,
  estimateAvailability,
} from '../../../analyze/figures/availability-estimates.ts';
import type { StudiedPeriod } from '../../../analyze/runs/availability.ts';
import { summarize } from '../../../analyze/summary.ts';
import { evaluateAvailabilityThreshold } from '../../../analyze/verdicts/availability-thresholds.ts';
import { type ExitStatus, exitStatusOf } from '../../../analyze/verdicts/thresholds.ts';
import { conclusionOf } from '../../../cli/conclusion.ts';
import { EXIT } from '../../../cli/exit-codes.ts';
import type { Io } from '../../../cli/io.ts';
import type { Loaded } from '../../../cli/load.ts';
import type { Reply } from '../../../cli/reply.ts';
import type { Runner } from '../../../cli/runner.ts';
import type { AvailabilityReport } from '../../../output/tables/availability.ts';
import type { RunPlan } from '../../../run/plan.ts';
import type { RunResult } from '../../../run/result.ts';
import { MODEL_REVISION, VERSION } from '../../../run/version.ts';
import { replaceResults } from '../../../store/result-directory.ts';
import { chosenFiles, withManifest } from '../../../store/result-files.ts';
import { availabilityAnswer, availabilityCsv } from './answer.ts';
import { AvailabilityStudy } from './windows.ts';

export interface AvailabilityJob {
  readonly loaded: Loaded;
  readonly folder: string;
  readonly command: string;
  /** CSV files to write, without their extension. The default is all. */
  readonly files?: readonly string[];
}

export function asksForAvailability(loaded: Loaded): boolean {
  return loaded.points.some(({ scenario }) => scenario.availability !== undefined);
}

/** Runs an availability study. Only complete periods are written. */
export async function runAvailability(
  job: AvailabilityJob,
  runner: Runner,
  io: Io,
): Promise<Reply> {
  const { loaded, folder } = job;
  const startMs = io.nowMs();
  const study = new AvailabilityStudy(loaded.points);
  const interrupted = await simulateAll(study, loaded.name, runner);
  const periods = study.results();
  if (periods.length === 0) {
    io.err('wavetank: interrupted before the first period finished; nothing was written\n');
    return { code: EXIT.interrupted };
  }
  const estimates = estimateAvailability(loaded.points, periods);
  const points = judgedPoints(loaded, estimates, periods);
  const report: AvailabilityReport = {
    periods,
    estimates,
    points,
    periodNs: loaded.points.map(({ scenario }) => scenario.availability?.periodNs ?? 0),
  };
  const verdicts = points.flatMap(({ thresholds }) => thresholds.map(({ verdict }) => verdict));
  const exitStatus = exitStatusOf(verdicts);
  replaceResults(folder, filesOf(report, job, interrupted, exitStatus, io.nowMs() - startMs));
  const conclusion = conclusionOf({ interrupted, exitStatus }, loaded);
  const about = { interrupted, conclusion, files: folder, command: job.command };
  const reply = { answers: [availabilityAnswer(report, about)], isDetailed: true };
  if (!interrupted) return { ...reply, code: exitStatus };
  const count = `${periods.length} of ${study.periodCount} periods`;
  io.err(`wavetank: interrupted after ${count}; partial results were written to ${folder}\n`);
  return { ...reply, code: EXIT.interrupted };
}

/** Evaluates the thresholds of every point that has a complete period of the base case. */
function judgedPoints(
  { points }: Loaded,
  estimates: readonly AvailabilityEstimate[],
  periods: readonly StudiedPeriod[],
): AvailabilityReport['points'] {
  return points.flatMap(({ scenario, axes }, point) => {
    const own = periods
      .filter((period) => period.point === point && period.variant === '')
      .sort((a, b) => a.replication - b.replication)
      .map(({ services }) => services);
    if (own.length === 0) return [];
    const of = estimates.filter((e) => e.point === point);
    const thresholds = scenario.thresholds.map((t) => evaluateAvailabilityThreshold(t, of, own));
    return [{ point, axes: axes ?? {}, thresholds }];
  });
}

/** Simulates all windows of the study. Returns true if it was interrupted. */
async function simulateAll(
  study: AvailabilityStudy,
  name: string,
  runner: Runner,
): Promise<boolean> {
  for (let round = 1; ; round++) {
    const open = study.next();
    if (open.length === 0) return false;
    // `replication` holds the index into `open`, to match each result to its window.
    const plans: RunPlan[] = open.map(({ plan }, i) => ({ ...plan, point: 0, replication: i }));
    const label = round === 1 ? name : `${name}, extended windows`;
    const onResult = (result: RunResult): void => {
      if (!result.interrupted) open[result.replication].take(result);
    };
    const executed = await runner.execute(plans, { label, onResult });
    if (executed.interrupted) return true;
  }
}

function filesOf(
  report: AvailabilityReport,
  job: AvailabilityJob,
  interrupted: boolean,
  exitStatus: ExitStatus,
  wallMs: number,
) {
  const { loaded, command } = job;
  const files = chosenFiles(availabilityCsv(report), job.files);
  const { name, description, profiles } = loaded;
  const about = { version: VERSION, modelRevision: MODEL_REVISION, command, name };
  const whole = summarize([], loaded.points, { ...about, description, profiles });
  const summary = { ...whole, interrupted, exitStatus };
  return withManifest(files, summary, loaded, { wallSeconds: wallMs / 1000 });
}
