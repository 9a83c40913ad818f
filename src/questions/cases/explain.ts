/** Completes the summary of `run` or `sweep` with the causes of a miss. */

import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { hasMisses } from '../../analyze/causes/effects.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import { isExpectedFailure, verdictOf } from '../../analyze/verdicts/objections.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { budgetOf } from '../../assess/budgets.ts';
import { explainPoints } from '../../assess/conditions/compaction.ts';
import { withIdleAxesTried } from '../../assess/no-effect.ts';
import { announcing, type Study } from '../../assess/study.ts';
import { explain } from '../../assess/trial/explain.ts';
import type { CommandIo } from '../../cli/io.ts';
import type { Loaded } from '../../cli/load.ts';
import type { TryOptions } from '../../cli/options.ts';
import { leadingPoint } from '../../output/diagnosis/headline.ts';
import { runAnswer } from '../../output/run-answer.ts';
import type { RunResult } from '../../run/result.ts';
import { isOpenEnded } from '../../scenario/derived/open-ended.ts';
import { topLevelValues } from '../../scenario/syntax/flow-style.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';

/** Ill health is intended if an experiment passes, or if a threshold on health does. */
function isIntended(point: PointSummary, { experiment }: Loaded): boolean {
  const passes = !isMiss(verdictOf(point) ?? 'pass');
  const allowsHarm = point.thresholds.some(
    (one) => isHealthThreshold(one) || isExpectedFailure(one),
  );
  return passes && (experiment !== null || allowsHarm);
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

/** The verdict is printed before the causes are tried. */
export async function withReruns(
  { loaded, summary: given, runsOf }: Simulated,
  options: TryOptions,
  study: Study,
  io: CommandIo,
): Promise<Summary> {
  if (given.interrupted || given.points.length === 0) return given;
  const subjectOf = (point: number) => ({ ...loaded.points[point], runs: runsOf(point) });
  // An experiment explains its own results.
  const isExperiment =
    given.points.length > 1 && topLevelValues(loaded.text, 'kind').includes('Experiment');
  const soFar = (): void => io.early({ soFar: () => runAnswer(given).verdict });
  const explained =
    isExperiment && !options.try
      ? given
      : await explainPoints(given, subjectOf, announcing(study, soFar));
  const summary = await withIdleAxesTried(explained, subjectOf, study);
  const point = leadingPoint(summary.points);
  const isExplained = options.try ?? (hasFailures(point, loaded) && !isIntended(point, loaded));
  if (!isExplained) return summary;
  const { scenario, runs } = subjectOf(point.point);
  const diagnosis = await explain(
    {
      scenario,
      point,
      runs,
      read: (set) => loaded.variant?.(point.point, set) ?? null,
      givenSettings: loaded.givenSettings?.(),
    },
    announcing(study, () => io.early({ verdict: runAnswer(summary).verdict })),
    options.try ? Infinity : budgetOf(scenario, runs),
  );
  const points = summary.points.map((one) => (one === point ? { ...one, diagnosis } : one));
  return { ...summary, points };
}
