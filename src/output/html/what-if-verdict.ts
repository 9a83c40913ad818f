/** The answer of the what-if view. A pass that has cautions is not shown as a plain pass. */
import { cautionsOf, type Summary } from '../../analyze/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { counted, paragraphs } from '../brief.ts';
import { firstRows, opening } from '../diagnosis/answer.ts';
import { checkRows, isGood } from '../diagnosis/check-rows.ts';
import { noteParagraph, prominentNotes } from '../diagnosis/note-text.ts';
import type { Tone } from '../report.ts';
import { partsMarkup } from './brief-markup.ts';

export interface RunVerdict {
  readonly text: string;
  readonly tone: Tone;
  /** The cause, the remedy, and the checks that do not pass. */
  readonly diagnosisHtml: string;
  readonly notesHtml: string;
  readonly hasOutage: boolean;
}

/** More rows would push the charts off the screen. */
const ROWS_MAX = 4;

export function runVerdict(summary: Summary, scenario: Scenario): RunVerdict {
  const { title, tone, parts } = opening(summary, { exitCode: false });
  const missed = checkRows(summary.points[0]).filter((row) => !isGood(row));
  const prominent = prominentNotes(summary);
  // Readers size real clusters by this page, so it also has the cautions of a plan.
  const ofPlan = cautionsOf(scenario).filter((text) => !summary.conditions.includes(text));
  const notes = [
    ...prominent.map((note) => noteParagraph(summary, note)),
    ...ofPlan.map((text) => paragraphs('Caution', [text])),
  ];
  const rest = {
    hasOutage: missed.some(({ state }) => state === 'outage'),
    diagnosisHtml: partsMarkup([...parts, ...firstRows(missed, ROWS_MAX)]).markup,
    notesHtml: partsMarkup(notes).markup,
  };
  if (tone !== 'good' || notes.length === 0) return { text: title, tone, ...rest };
  const text = `${title} A real cluster can do worse: see ${counted(notes.length, 'caution')} below.`;
  return { text, tone: 'warn', ...rest };
}
