/** The table of an answer about several points. */

import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import type { ThresholdResult } from '../../analyze/verdicts/thresholds.ts';
import { worstFirst } from '../../analyze/verdicts/verdict-order.ts';
import {
  type Block,
  hiddenRows,
  paragraphs,
  right,
  type Section,
  section,
  table,
} from '../answer.ts';
import {
  doubledFigures,
  figureColumnsOf,
  figureOf,
  leadingFigure,
  rangeOf,
  sweptFigures,
} from './asked-figures.ts';
import { checkCells, thresholdRow } from './check-rows.ts';
import { leadingPoint } from './headline.ts';
import { realParagraph } from './real-range-text.ts';
import {
  allColumns,
  axisColumns,
  COLUMNS_MAX,
  fittingColumns,
  judgedValues,
  lastColumns,
  mainFigures,
  type PointColumn,
  withinScreen,
} from './sweep-columns.ts';
import { thresholdLabel } from './threshold-label.ts';

/** The details list this many points. points.csv has all. */
const POINTS_MAX = 100;
/** Further figures that changed are only named. */
const RANGES_MAX = 2;

/** Picks evenly spaced points, and the one that the first line names. */
function pointsShown(points: readonly PointSummary[], items: number): PointSummary[] {
  if (points.length <= items + 1) return [...points];
  const step = (points.length - 1) / Math.max(1, items - 1);
  const indexes = Array.from({ length: items }, (_, i) => Math.round(i * step));
  const leading = leadingPoint(points);
  return points.filter((point, index) => indexes.includes(index) || point === leading);
}

/** A row for each point. */
function pointTable(
  { axes, points }: Summary,
  columns: readonly PointColumn[],
  items: number,
): Block[] {
  const shown = pointsShown(points, items);
  const isOnScreen = items < POINTS_MAX;
  const first = axisColumns(axes);
  const all = [...first, ...columns, ...lastColumns(shown, columns)];
  const last = (isOnScreen ? withinScreen(all, shown) : all).slice(first.length + columns.length);
  const heads = [
    ...first.map(({ head }) => head),
    ...columns.map(({ head }) => right(head)),
    ...last.map(({ head }) => head),
  ];
  const rows = shown.map((point) => [...first, ...columns, ...last].map(({ cell }) => cell(point)));
  return [table(heads, rows), hiddenRows(points.length - shown.length, 'point')];
}

/**
 * A row for each threshold at each point, those that miss first. Thresholds that few points have
 * are preferred, because they say how the points differ.
 */
function thresholdTable({ axes, points }: Summary, items: number): Block[] {
  const keyOf = (one: ThresholdResult): string => `${thresholdLabel(one)} ${one.expect}`;
  const counts = new Map<string, number>();
  for (const key of points.flatMap(({ thresholds }) => thresholds.map(keyOf))) {
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  const countOf = (one: ThresholdResult): number => counts.get(keyOf(one)) ?? 0;
  const all = points.flatMap((point) =>
    [...point.thresholds]
      .sort((a, b) => countOf(a) - countOf(b))
      .map((one, turn) => ({ point, turn, verdict: one.verdict, row: thresholdRow(one, point) })),
  );
  const chosen = new Set(worstFirst([...all].sort((a, b) => a.turn - b.turn)).slice(0, items));
  const shown = worstFirst(all.filter((one) => chosen.has(one)));
  const rows = shown.map(({ point, row }) => {
    const [mark, ...cells] = checkCells(row);
    return [mark, ...axisColumns(axes).map(({ cell }) => cell(point)), ...cells];
  });
  const heads = ['', ...axes, 'threshold', 'value', 'limit'];
  return [table(heads, rows), hiddenRows(all.length - shown.length, 'threshold')];
}

/** Whether the points of an experiment have more thresholds of their own than fit in columns. */
function hasOwnThresholds(summary: Summary): boolean {
  const labels = new Set(judgedValues(summary).map(thresholdLabel));
  const sets = summary.points.map(({ thresholds }) => thresholds.map(thresholdLabel).join());
  return labels.size > COLUMNS_MAX && new Set(sets).size > 1;
}

/**
 * The range of the main figure where it is highest. The situation can differ between the points.
 */
function realOfCurve(points: readonly PointSummary[], shown: readonly PointColumn[]): Block {
  const { name = '', label } = leadingFigure(points) ?? {};
  if (!shown.some(({ head }) => head === label)) return realParagraph(undefined);
  const all = points
    .flatMap((point) => figureOf(point, name) ?? [])
    .sort((a, b) => b.value - a.value);
  const isMixed = new Set(all.map(({ real }) => real?.situation)).size > 1;
  return realParagraph(all[0], isMixed ? ' at its highest' : '');
}

/** The table for one screen. `columns` replace the figures. */
export function sweepTable(
  summary: Summary,
  items: number,
  columns?: readonly PointColumn[],
): Block[] {
  if (columns !== undefined) return pointTable(summary, columns, items);
  if (hasOwnThresholds(summary)) return thresholdTable(summary, items);
  const all = allColumns(summary, mainFigures(summary.points));
  const fitting = fittingColumns(summary, all);
  const others = doubledFigures(summary.points)
    .filter(({ label }) => !fitting.some(({ head }) => head === label))
    .map(({ label, name }, i) =>
      i < RANGES_MAX ? `${label} (${rangeOf(summary.points, name)})` : label,
    );
  const absent = summary.question.shown.filter(
    (name) => !summary.points.some((one) => figureOf(one, name)),
  );
  return [
    ...pointTable(summary, fitting, items),
    paragraphs('', others.length === 0 ? [] : [`Also changed: ${others.join(', ')}.`]),
    paragraphs(
      '',
      absent.length === 0 ? [] : [`Not measured in these runs: ${absent.join(', ')}.`],
    ),
    realOfCurve(summary.points, fitting),
  ];
}

/** The same table with every figure. */
export function pointsSection(summary: Summary): Section {
  const figures = sweptFigures(summary.points);
  const columns = hasOwnThresholds(summary)
    ? figures.flatMap(figureColumnsOf)
    : allColumns(summary, figures);
  return section('Points', ...pointTable(summary, columns, POINTS_MAX));
}
