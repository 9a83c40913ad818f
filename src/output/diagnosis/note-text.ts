/** Decides which notes an answer shows, and turns notes into text for every format. */
import {
  hasCode,
  logfmt,
  type Note,
  type NoteCode,
  notesOf,
  type PointSummary,
  type Summary,
} from '../../analyze/index.ts';
import type { RunWarning } from '../../run/index.ts';
import { type Answer, type AnswerNote, paragraphs, span } from '../answer.ts';
import { diagnosisOf } from './headline.ts';

/** Notes that most files have, or that the first line covers. */
const ROUTINE: readonly NoteCode[] = ['interrupted', 'few-samples', 'stalls-assumed'];
/** Symptoms, which add nothing to a diagnosis that has found their cause. */
const SYMPTOMS: readonly NoteCode[] = ['no-space', 'breakdown', 'utilization', 'missing-pods'];

const NOTE_TITLES = {
  file: 'Notes on your file',
  run: 'Notes on this run',
  model: 'Outside the validated range',
} as const;

/** The notes that belong on the first screen, by rank. */
export function prominentNotes(summary: Summary): Note[] {
  const isExplained = summary.points.some((point) => diagnosisOf(point).causes.length > 0);
  return notesOf(summary).filter((note) => {
    if (note.scope === 'model') return note.bias === 'optimistic';
    return !hasCode(note, ...ROUTINE, ...(isExplained ? SYMPTOMS : []));
  });
}

/** The part of the user's file that had no effect, for the first line; absent if there is none. */
export function unusedClause(summary: Summary): string | undefined {
  const everywhere = ({ points }: Note): boolean => points.length >= summary.points.length;
  return notesOf(summary).find((note) => note.clause !== undefined && everywhere(note))?.clause;
}

/** The message as a sentence, with the points that it applies to unless it applies to all. */
function noteMessage(summary: Summary, { message, points }: Note): string {
  const affected = new Set(points);
  const here = summary.points.filter(({ point }) => affected.has(point));
  const isLocal = here.length > 0 && here.length < summary.points.length;
  return `${message.replace(/\.$/, '')}${isLocal ? ` (${placesText(summary, here)})` : ''}.`;
}

/** Every note of a summary, as an answer shows it. */
export function answerNotes(summary: Summary, prominent = prominentNotes(summary)): AnswerNote[] {
  const keyOf = ({ code, subject, message }: Note): string => `${code} ${subject} ${message}`;
  const keys = new Set(prominent.map(keyOf));
  return notesOf(summary).map((note) => ({
    label: note.scope === 'model' ? 'Caution' : 'Note',
    text: `${noteMessage(summary, note)} ${note.hint}`.trim(),
    isProminent: keys.has(keyOf(note)),
    heading: NOTE_TITLES[note.scope],
  }));
}

const VALUES_LISTED = 4;

/**
 * Describes sweep points by axis values (`disk=hdd`) if exact, or else by count and first point.
 */
function placesText({ axes, points }: Summary, here: readonly PointSummary[]): string {
  const valuesOf = (some: readonly PointSummary[], axis: string) => [
    ...new Set(some.map((point) => point.axes[axis])),
  ];
  const limits = axes
    .map((axis) => ({ axis, values: valuesOf(here, axis), all: valuesOf(points, axis).length }))
    .filter(({ values, all }) => values.length < all);
  const meant = points.filter((point) =>
    limits.every(({ axis, values }) => values.includes(point.axes[axis])),
  );
  const isShort = limits.every(({ values }) => values.length <= VALUES_LISTED);
  if (meant.length === here.length && isShort) {
    return limits.map(({ axis, values }) => `${axis}=${values.join(',')}`).join(' ');
  }
  return `${here.length} points, first ${logfmt(here[0].axes)}`;
}

/** The answer of `validate` for a valid file. Some of its settings may have no effect. */
export function validAnswer(file: string, valid: string, warnings: readonly RunWarning[]): Answer {
  if (warnings.length === 0) return { verdict: span(`${file}: ${valid}`, 'good') };
  const isApproximate = warnings.every((one) =>
    hasCode(one, 'approximated-field', 'approximated-load'),
  );
  const some = `some settings ${isApproximate ? 'are approximated' : 'have no effect'}`;
  const clause = warnings.find((one) => one.clause)?.clause ?? some;
  return {
    verdict: span(`${file}: ${clause}; otherwise a ${valid}`, 'warn'),
    blocks: warnings.map(({ message, hint }) => paragraphs('Note', [`${message} ${hint}`], 'warn')),
  };
}
