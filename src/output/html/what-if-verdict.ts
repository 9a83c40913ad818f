/** The answer of the what-if view. A pass that has cautions is not shown as a plain pass. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import { cautionsOf } from '../../analyze/notes/plan-notes.ts';
import type { Tone } from '../answer.ts';
import { checkRows, isGood } from '../diagnosis/check-rows.ts';
import { answerNotes } from '../diagnosis/note-text.ts';
import { firstRows, opening } from '../diagnosis/opening.ts';
import { counted } from '../format.ts';
import { blocksMarkup } from '../render/html.ts';
import { noteBlocks } from '../render/views.ts';

export interface RunVerdict {
  readonly text: string;
  readonly tone: Tone;
  /** The checks that do not pass. */
  readonly checksHtml: string;
  readonly notesHtml: string;
}

/** More rows would push the charts off the screen. */
const ROWS_MAX = 4;

export function runVerdict(summary: Summary, scenario: Scenario): RunVerdict {
  const { verdict } = opening(summary, { exitCode: false });
  const missed = checkRows(summary.points[0]).filter((row) => !isGood(row));
  // Readers size real clusters by this page, so it also has the cautions of a plan.
  const ofPlan = cautionsOf(scenario).filter((text) =>
    summary.notes.every(({ message }) => message !== text),
  );
  const notes = [
    ...answerNotes(summary).filter(({ isProminent }) => isProminent),
    ...ofPlan.map((text) => ({ label: 'Caution', text, isProminent: true }) as const),
  ];
  const rest = {
    checksHtml: blocksMarkup(firstRows(missed, ROWS_MAX)).markup,
    notesHtml: blocksMarkup(noteBlocks(notes)).markup,
  };
  if (verdict.tone !== 'good' || notes.length === 0) return { ...verdict, ...rest };
  const text = `${verdict.text} A real cluster can do worse: see ${counted(notes.length, 'caution')} below.`;
  return { text, tone: 'warn', ...rest };
}

/** The cause and the remedy, or the room that is left. */
export function diagnosisHtml(summary: Summary): string {
  return blocksMarkup(opening(summary).diagnosis).markup;
}
