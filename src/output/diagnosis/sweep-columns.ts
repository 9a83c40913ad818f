/** Chooses the columns of the table about several points. */

import { BENCHMARK_METRICS } from '../../../engine/metrics/index.ts';
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { leadingMiss, missedThresholds } from '../../analyze/causes/leading-miss.ts';
import type { ShownFigure } from '../../analyze/figures/subject-figures.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import { decidingObjection, isExpectedFailure } from '../../analyze/verdicts/objections.ts';
import type { ThresholdResult } from '../../analyze/verdicts/thresholds.ts';
import { isMiss, worstFirst } from '../../analyze/verdicts/verdict-order.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import { type Span, span } from '../answer.ts';
import { thresholdValue } from '../figures.ts';
import { NONE } from '../format.ts';
import { SCREEN_COLUMNS } from '../render/wrap.ts';
import { pointVerdict } from '../sections.ts';
import {
  ALWAYS_SHOWN,
  askedFirst,
  doubledFigures,
  figureColumnsOf,
  figureOf,
  isFelt,
  isOptional,
  LIMIT_HEAD,
  leadingFigure,
  movedOptions,
  sweptFigures,
} from './asked-figures.ts';
import { healthRow, markOf, thresholdRow } from './check-rows.ts';
import { illHealth, lostClause } from './headline.ts';
import { decidedWhen, OBJECTION_NAMES } from './objection-text.ts';
import { axisHead } from './point-name.ts';
import { thresholdLabel } from './threshold-label.ts';

export interface PointColumn {
  readonly head: string;
  readonly cell: (point: PointSummary) => Span;
  /** It answers the question, so it can take the room of the reasons. */
  readonly isLeading?: boolean;
}

export const COLUMNS_MAX = 4;
const COLUMNS_MIN = 2;
const OPTIONS_MAX = 2;
const HEAD_CHARS_MAX = 24;
/** A longer reason for a verdict continues on the next line. */
const REASON_CHARS_MAX = 45;
const REASON_HEAD = 'what is wrong';
const none = span(NONE, 'dim');

/** One column for each value that a threshold judges. */
function thresholdColumns(thresholds: readonly ThresholdResult[]): PointColumn[] {
  return [...new Set(thresholds.map(thresholdLabel))].map((head) => ({
    head,
    cell: (point) => {
      const [own] = worstFirst(point.thresholds.filter((one) => thresholdLabel(one) === head));
      if (own === undefined) return none;
      if (isExpectedFailure(own)) return span(thresholdValue(own), 'warn');
      return span(thresholdValue(own), !isMiss(own.verdict) ? 'plain' : markOf(own.verdict).tone);
    },
  }));
}

/** Ill health is shown as a reason, and not by the value of its threshold. */
export function judgedValues({ points }: Summary): ThresholdResult[] {
  return points
    .flatMap((point) => point.thresholds)
    .filter((one) => !isHealthThreshold(one) && one.metric !== BENCHMARK_METRICS.skipped);
}

function misses({ cell }: PointColumn, points: readonly PointSummary[]): boolean {
  return points.map(cell).some((one) => one !== none && one.tone !== 'plain');
}

/** Whether a threshold's column misses, or has values that differ and none that is absent. */
function tellsApart(column: PointColumn, points: readonly PointSummary[]): boolean {
  return (
    misses(column, points) || (!points.map(column.cell).includes(none) && differs(column, points))
  );
}

function differs({ cell }: PointColumn, points: readonly PointSummary[]): boolean {
  return new Set(points.map((one) => cell(one).text)).size > 1;
}

/**
 * The figures of `show` and of a benchmark, what was asked for or felt, thresholds, the rest. After
 * the main figure, those that differ between the points come first.
 */
export function allColumns(summary: Summary, figures: readonly ShownFigure[]): PointColumn[] {
  const { points, question, varied } = summary;
  const leading = leadingFigure(points);
  const isExercised = (figure: ShownFigure): boolean => {
    if (isOptional(figure)) return figure.name === leading?.name;
    return !['storage', 'load'].includes(figure.subject) || varied?.includes('storage') === true;
  };
  const asked = askedFirst(figures);
  const shown = asked.filter(({ asked }) => asked! < question.shown.length);
  const harms = figures.filter(
    (one) => isFelt(one) && doubledFigures(points).some(({ name }) => name === one.name),
  );
  const first =
    asked.length > shown.length
      ? [...asked.slice(0, shown.length + 2), ...harms, ...asked]
      : figures.filter(isExercised);
  const columnsOf = (some: readonly ShownFigure[]): PointColumn[] =>
    [...new Set(some)].filter((one) => !shown.includes(one)).flatMap(figureColumnsOf);
  const all = thresholdColumns(judgedValues(summary));
  const judged = all.filter((column) => tellsApart(column, points));
  // The user's own thresholds follow the main figure, and those of a benchmark lead.
  const isOwn = asked.length > shown.length && Boolean(question.judged.length);
  const beforeJudged = points[0]?.benchmarkSteps ? 0 : isOwn ? shown.length + 1 : first.length;
  const own = [
    ...columnsOf(first.slice(0, beforeJudged)),
    ...judged,
    ...columnsOf(first.slice(beforeJudged).filter((one) => first.indexOf(one) >= beforeJudged)),
  ];
  // A threshold that came with the cluster, and passes, is no answer to the question.
  const isAside = (one: PointColumn): boolean =>
    asked.length > shown.length &&
    beforeJudged === first.length &&
    !isOwn &&
    judged.includes(one) &&
    !misses(one, points);
  const tells = (one: PointColumn): boolean =>
    judged.includes(one) || one.head === LIMIT_HEAD || differs(one, points);
  const leads = own.filter((one, i) => i === 0 || (tells(one) && !isAside(one)));
  return [
    ...[...shown.flatMap(figureColumnsOf), ...leads].map((one) => ({ ...one, isLeading: true })),
    ...own.filter((one) => !leads.includes(one)),
    ...columnsOf(figures.filter((one) => !first.includes(one))),
    ...all.filter((one) => !judged.includes(one)),
  ];
}

/** The figures for one screen. It leaves out those that are zero at every point. */
export function mainFigures(points: readonly PointSummary[]): ShownFigure[] {
  const figures = sweptFigures(points);
  const occurs = ({ name }: ShownFigure): boolean =>
    points.some((one) => figureOf(one, name)?.value);
  const isDetail = (figure: ShownFigure): boolean =>
    figure.subject === 'disruption' && !ALWAYS_SHOWN.includes(figure.name);
  const felt = figures.filter((figure) => isFelt(figure) && !isDetail(figure));
  const others = figures.filter(
    (figure) => !isFelt(figure) && !isOptional(figure) && occurs(figure),
  );
  const options = movedOptions(points);
  others.splice(
    options[0]?.name === leadingFigure(points)?.name ? 0 : 2,
    0,
    ...options.slice(0, OPTIONS_MAX),
  );
  const details = figures.filter((figure) => isDetail(figure) && occurs(figure));
  const usual = [...felt, ...others.slice(0, 1), ...details, ...others.slice(1)];
  const names = usual.map(({ name }) => name);
  return [...usual, ...askedFirst(figures).filter(({ name }) => !names.includes(name))];
}

/** The first columns that fit beside the axes and the verdict. */
export function fittingColumns(summary: Summary, columns: readonly PointColumn[]): PointColumn[] {
  const { axes, points } = summary;
  const widthOf = ({ head, cell }: PointColumn): number =>
    2 +
    Math.max(Math.min(head.length, HEAD_CHARS_MAX), ...points.map((one) => cell(one).text.length));
  const shown = summary.question.shown.length;
  const least = COLUMNS_MIN + shown;
  const fixed = [...axisColumns(axes), ...lastColumns(points, columns.slice(0, least))];
  const reasons = fixed.find(({ head }) => head === REASON_HEAD);
  const reasonWidth = reasons ? Math.min(REASON_CHARS_MAX, widthOf(reasons)) : 0;
  let width = fixed.reduce((sum, one) => sum + (one === reasons ? 0 : widthOf(one)), 0);
  return columns.filter((column, i) => {
    width += widthOf(column);
    const leads = column.isLeading && i < COLUMNS_MAX + shown;
    return i < least || width + (leads ? 0 : reasonWidth) <= SCREEN_COLUMNS;
  });
}

export function axisColumns(axes: readonly string[]): PointColumn[] {
  return axes.map((axis) => ({
    head: axisHead(axis, axes),
    cell: (point) => span(String(point.axes[axis] ?? NONE), 'strong'),
  }));
}

/** The figure that a point fails on, or else its worst ill health, unless a column has it. */
function reasonCell(point: PointSummary, columns: readonly PointColumn[]): Span {
  const objection = decidingObjection(point);
  if (objection) return span(OBJECTION_NAMES[objection.kind], markOf(objection.verdict).tone);
  const miss = leadingMiss(point);
  const [ill] = illHealth(point);
  if (ill === undefined && miss?.metric === BENCHMARK_METRICS.skipped) return span('');
  const isOfHealth = ill !== undefined && (miss === undefined || isHealthThreshold(miss));
  const row = isOfHealth ? healthRow(ill, point.runs.length) : miss && thresholdRow(miss, point);
  if (!row || columns.some(({ head }) => head === row.name)) return span('');
  return span(`${row.name}: ${row.value}`, markOf(row.state).tone);
}

function verdictCell(point: PointSummary): Span {
  const [miss, other] = missedThresholds(point);
  if (other === undefined && !point.objections && miss?.metric === BENCHMARK_METRICS.skipped)
    return span(`? pass, ${miss.value} skipped`, 'warn');
  const { text, tone } = pointVerdict(point);
  const when = point.assessment?.decidedBy === 'leader' ? ` ${decidedWhen(point.assessment)}` : '';
  return span(`${text}${when}`, tone);
}

export function lastColumns(
  points: readonly PointSummary[],
  columns: readonly PointColumn[],
): PointColumn[] {
  const isJudged = points.some((point) => verdictCell(point).text !== NONE);
  const hasReason = points.some((point) => reasonCell(point, columns).text !== '');
  const reason = (point: PointSummary): Span => {
    const own = reasonCell(point, []);
    return own.text === '' && !isJudged && lostClause([point]) === ''
      ? span('nothing', 'good')
      : own;
  };
  return [
    ...(isJudged ? [{ head: 'verdict', cell: verdictCell }] : []),
    ...(hasReason ? [{ head: REASON_HEAD, cell: reason }] : []),
  ];
}

/** Leaves out the reasons if they would wrap: the first line has the worst. A mark may stay. */
export function withinScreen(
  columns: readonly PointColumn[],
  points: readonly PointSummary[],
): PointColumn[] {
  const widths = columns.map(({ head, cell }) =>
    Math.max(
      ...head.split(' ').map(({ length }) => length),
      ...points.map((one) => cell(one).text.length),
    ),
  );
  if (widths.reduce((sum, width) => sum + width + 2, 0) <= SCREEN_COLUMNS) return [...columns];
  const health: PointColumn = {
    head: 'health',
    cell: (point) => (illHealth(point).length > 0 ? span('! harmed', 'warn') : span('healthy')),
  };
  const marks = differs(health, points) ? [health] : [];
  return columns.flatMap((one) => (one.head === REASON_HEAD ? marks : one));
}
