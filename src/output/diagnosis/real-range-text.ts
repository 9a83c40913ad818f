/** Words the likely real range of a figure. */

import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import type { ShownFigure } from '../../analyze/figures/subject-figures.ts';
import { rangeRisks } from '../../analyze/verdicts/range-risks.ts';
import { type Paragraphs, paragraphs, type Span, span } from '../answer.ts';
import { formatRounded } from '../format.ts';
import { placeOf } from './point-name.ts';
import { thresholdLimit, thresholdSubject } from './threshold-label.ts';

type RangedFigure = Pick<ShownFigure, 'label' | 'subject' | 'unit' | 'value' | 'real'>;

const NOT_MEASURED = 'its error is not measured';
const twoDigits = (value: number): number => Number(value.toPrecision(2));

/** For the figure's own row; '' if it can have no range. */
export function realText({ real, unit, subject }: RangedFigure): string {
  if (real === undefined) return '';
  if (real.low === null || real.high === null) return NOT_MEASURED;
  const [low, high] = [real.low, real.high].map((value) => formatRounded(value, unit));
  return `real: likely ${low} to ${high}${subject === 'use' && unit === '1' ? ' vCPUs' : ''}`;
}

/** One line for a table with several values of a figure. `figure` is the one that matters most. */
export function realParagraph(figure: RangedFigure | undefined, place = ''): Paragraphs {
  if (figure?.real === undefined) return paragraphs('', []);
  const { label, value, real } = figure;
  const [low, high] = [real.low, real.high].map((bound) => bound && twoDigits(bound / value));
  const text =
    low === null
      ? `The error of the ${label} is not measured${place}.`
      : `Real ${label}${place}: likely ${low} to ${high} times the simulated (${real.cases} cases).`;
  return paragraphs('', [text], 'dim');
}

/** Adds a warning to a verdict that has none. The exit code stays. */
export function withRangeRisk(verdict: Span, points: readonly PointSummary[]): Span {
  const point = points.find(
    ({ thresholds, figures }) => rangeRisks(thresholds, figures).length > 0,
  );
  if (point === undefined || verdict.tone !== 'good') return verdict;
  const [{ threshold, high }] = rangeRisks(point.thresholds, point.figures);
  const risk = `the real ${thresholdSubject(threshold)} can reach ${formatRounded(high, threshold.unit)}`;
  return span(
    `${verdict.text} But${placeOf(point, points)} ${risk} (expected ${thresholdLimit(threshold)}).`,
    'warn',
  );
}
