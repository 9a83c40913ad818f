/** The parts of a run's answer that the terminal, the report and the what-if page share. */
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import { type Answer, type Block, hiddenRows } from '../answer.ts';
import { type CheckRow, checkTable } from './check-rows.ts';
import { explanation } from './explanation.ts';
import { type HeadlineOptions, headline, illHealth } from './headline.ts';
import { unusedClause } from './note-text.ts';

/** The first line, then the cause and the remedy, or the room that is left. */
export function opening(
  summary: Summary,
  options: HeadlineOptions = {},
): Required<Pick<Answer, 'verdict' | 'diagnosis'>> {
  const { points, interrupted } = summary;
  const verdict = headline(points, { interrupted, unused: unusedClause(summary), ...options });
  return {
    verdict,
    diagnosis: interrupted ? [] : explanation(summary),
  };
}

/** The first rows, and a count of the others that are judged. */
export function firstRows(rows: readonly CheckRow[], count: number): Block[] {
  const hidden = rows.slice(count).filter(({ state }) => state !== null);
  if (hidden.length === 1 && rows[count] === hidden[0]) return checkTable(rows.slice(0, count + 1));
  const noun = hidden.every(({ state }) => state === 'pass') ? 'passing threshold' : 'check';
  return [...checkTable(rows.slice(0, count)), hiddenRows(hidden.length, noun)];
}

/** Tells how to make ill health fail the run; '' if a threshold judges it, or all is well. */
export function healthHint(points: readonly PointSummary[]): string {
  const isUnjudged = (point: PointSummary): boolean =>
    illHealth(point).length > 0 && !point.thresholds.some(isHealthThreshold);
  if (!points.some(isUnjudged)) return '';
  const fails = points.some((point) => point.diagnosis.verdict === 'fail');
  return `${fails ? 'To judge health too' : 'To fail on this'}, add \`slos: [healthy]\`.`;
}
