/** The answer of `sweep` and `merge`: that of a run, and which axis affects which metric. */
import type { Summary } from '../../analyze/notes/notes.ts';
import { type Answer, right, type Section, section, table } from '../../output/answer.ts';
import { pointsSection } from '../../output/diagnosis/sweep-table.ts';
import { figureLabel } from '../../output/diagnosis/threshold-label.ts';
import { NONE } from '../../output/format.ts';
import { type RunAnswerOptions, runAnswer } from '../../output/run-answer.ts';
import type { SensitivityRow } from '../../output/tables/sensitivity.ts';

function sensitivitySection(all: readonly SensitivityRow[]): Section {
  const interval = (of: SensitivityRow['src']): string =>
    of === null ? NONE : `${of.value.toFixed(2)} (${of.low.toFixed(2)}..${of.high.toFixed(2)})`;
  const rows = all
    .filter(({ firstOrder }) => firstOrder !== null)
    .map((row) => [
      row.name,
      figureLabel(row.metric, row.figure),
      ...[row.firstOrder, row.src, row.rank].map(interval),
    ]);
  const heads = ['share of variance', 'regression', 'rank correlation'].map(right);
  return section('Sensitivity', table(['axis', 'of', ...heads], rows));
}

export function sweepAnswer(
  summary: Summary,
  sensitivity: readonly SensitivityRow[],
  options: RunAnswerOptions,
): Answer {
  const sections = [pointsSection(summary), sensitivitySection(sensitivity)];
  return runAnswer(summary, { ...options, sections });
}
