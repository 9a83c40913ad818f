/**
 * Assembles the diagnosis of a summary into an answer that every format renders: the first line,
 * the cause and the remedy, the table, and the notes.
 */
import type { Note, PointSummary, Summary } from '../../analyze/index.ts';
import { isHealthThreshold } from '../../scenario/index.ts';
import { type Brief, hiddenRows, type Paragraphs, paragraphs } from '../brief.ts';
import { type CheckRow, checkRows, checkTable, isGood } from './check-rows.ts';
import { explanation } from './explanation.ts';
import { diagnosisOf, type HeadlineOptions, headline, illHealth } from './headline.ts';
import { noteParagraph, prominentNotes, unusedClause } from './note-text.ts';

/** The most rows and notes in the answer with which a report begins. */
const LEAD_ROWS = 8;
const LEAD_NOTES = 2;

/** The first line, then the cause and the remedy, or the room that is left. */
export function opening(summary: Summary, options: HeadlineOptions = {}): Required<Brief> {
  const { points, interrupted } = summary;
  const { text, tone } = headline(points, {
    interrupted,
    unused: unusedClause(summary),
    ...options,
  });
  return { title: text, tone, parts: interrupted ? [] : explanation(points) };
}

/** The first rows, and a count of the others that are judged. */
export function firstRows(rows: readonly CheckRow[], count: number): Brief['parts'] {
  const hidden = rows.slice(count).filter(({ state }) => state !== null);
  if (hidden.length === 1 && rows[count] === hidden[0]) return checkTable(rows.slice(0, count + 1));
  const noun = hidden.every(isGood) ? 'passing threshold' : 'check';
  return [...checkTable(rows.slice(0, count)), ...hiddenRows(hidden.length, noun)];
}

/** The first notes. One that the result is optimistic is among them, if there is any. */
export function firstNotes(all: readonly Note[], count: number): Note[] {
  const optimistic = all.find(({ scope }) => scope === 'model');
  return all.filter((note, i) => i < count || note === optimistic);
}

/** Tells how to make ill health fail the run; '' if a threshold judges it, or all is well. */
export function healthHint(points: readonly PointSummary[]): string {
  const isUnjudged = (point: PointSummary): boolean =>
    illHealth(point).length > 0 && !point.thresholds.some(isHealthThreshold);
  if (!points.some(isUnjudged)) return '';
  const fails = points.some((point) => diagnosisOf(point).verdict === 'fail');
  return `${fails ? 'To judge health too' : 'To fail on this'}, add \`slos: [healthy]\`.`;
}

/** The answer above a report, whose sections list the checks that pass and the other notes. */
export function leadOf(summary: Summary, options: HeadlineOptions = {}): Required<Brief> {
  const { points } = summary;
  const start = opening(summary, options);
  const rows = points.length === 1 ? checkRows(points[0]).filter((row) => !isGood(row)) : [];
  const hint = healthHint(points);
  const closing: Paragraphs[] = [
    ...firstNotes(prominentNotes(summary), LEAD_NOTES).map((note) => noteParagraph(summary, note)),
    paragraphs('', hint === '' ? [] : [hint], 'dim'),
  ];
  return { ...start, parts: [...start.parts, ...firstRows(rows, LEAD_ROWS), ...closing] };
}
