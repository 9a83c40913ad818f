/** The answer of `sweep` and `merge`: the figures of the varied subject at each point. */
import { missedThresholds, type Summary, worstFirst } from '../analyze/index.ts';
import { type Answer, lines, right, type Section, section, span, table } from './answer.ts';
import { askedColumns, curveText } from './diagnosis/asked-figures.ts';
import { COLUMNS_MAX } from './diagnosis/sweep-table.ts';
import { figureLabel } from './diagnosis/threshold-label.ts';
import { NONE } from './format.ts';
import { figureColumns, type RunAnswerOptions, runAnswer } from './run-answer.ts';
import type { SensitivityRow } from './tables/sensitivity.ts';

/** A statistic of a metric, with one formatted value for each point. */
interface SweepFigure {
  readonly metric: string;
  readonly word: string;
  readonly texts: readonly string[];
}

const POINTS_SHOWN = 30;

function pointsSection({ axes, points }: Summary, figures: readonly SweepFigure[]): Section {
  const heads = [...axes, ...figures.map((_, i) => `[${i + 1}]`)].map(right);
  const rows = points
    .slice(0, POINTS_SHOWN)
    .map((point, i) => [
      ...axes.map((axis) => String(point.axes[axis] ?? '')),
      ...figures.map(({ texts }) => texts[i]),
      worstFirst(point.thresholds)[0]?.verdict ?? '',
    ]);
  const hidden = points.length - POINTS_SHOWN;
  const legend = [
    ...(hidden > 0 ? [`and ${hidden} more in runs.csv`] : []),
    ...figures.map(({ metric, word }, i) => `[${i + 1}] ${word} of ${metric}`),
  ];
  return section(
    'Points',
    table([...heads, 'verdict'], rows),
    lines(...legend.map((text) => span(text, 'dim'))),
  );
}

function sensitivitySection(
  all: readonly SensitivityRow[],
  figures: readonly SweepFigure[],
): Section {
  const interval = (of: SensitivityRow['src']): string =>
    of === null ? NONE : `${of.value.toFixed(2)} (${of.low.toFixed(2)}..${of.high.toFixed(2)})`;
  const rows = all
    .filter(({ firstOrder }) => firstOrder !== null)
    .map((row) => [
      row.name,
      `[${figures.findIndex(({ metric, word }) => metric === row.metric && word === row.figure) + 1}]`,
      ...[row.firstOrder, row.src, row.rank].map(interval),
    ]);
  const heads = ['of', 'share of variance', 'regression', 'rank correlation'].map(right);
  return section('Sensitivity', table(['axis', ...heads], rows));
}

export function sweepAnswer(
  summary: Summary,
  figures: readonly SweepFigure[],
  sensitivity: readonly SensitivityRow[],
  options: RunAnswerOptions,
): Answer {
  const named = figures.map(({ metric, word, texts }) => ({
    name: figureLabel(metric, word),
    texts,
  }));
  const sections = [pointsSection(summary, figures), sensitivitySection(sensitivity, figures)];
  const { points } = summary;
  const asked = askedColumns(points);
  // Beside the asked figures, a threshold has a column only if it misses somewhere.
  const misses = points.flatMap(missedThresholds);
  const judged = named.filter(
    (_, i) =>
      asked.length === 0 ||
      misses.some(
        ({ metric, statistic }) => metric === figures[i].metric && statistic === figures[i].word,
      ),
  );
  const columns = [...asked, ...figureColumns(summary, judged)].slice(0, COLUMNS_MAX);
  const answer = runAnswer(summary, { ...options, columns, sections });
  const curve = summary.interrupted || misses.length > 0 ? '' : curveText(points);
  const { text, tone } = answer.verdict;
  // Without thresholds or ill health, the curve is the answer.
  const sentences = tone === 'plain' ? [curve, text] : [text, curve];
  return { ...answer, verdict: span(sentences.join(' ').trim(), tone) };
}
