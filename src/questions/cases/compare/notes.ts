/** The notes of a comparison: its own, then those of its sides. */
import { decisiveNotes } from '../../../analyze/notes/decisive-notes.ts';
import type { Note } from '../../../analyze/notes/note.ts';
import type { Answer, AnswerNote } from '../../../output/answer.ts';
import { notesInAnswer, SCREEN_NOTES } from '../../../output/diagnosis/note-text.ts';
import type { ComparisonFindings } from './result.ts';

function distinct<T extends Note>(notes: readonly T[]): T[] {
  return [...new Map(notes.map((note) => [`${note.code} ${note.subject}`, note])).values()];
}

export function comparisonNotes({
  notes,
  sideNotes,
}: ComparisonFindings): Pick<Answer, 'notes' | 'notesMax'> {
  const own = notes.map((text): AnswerNote => ({ label: 'Note', text, isProminent: true }));
  const all = distinct(sideNotes.flatMap((one) => one.notes));
  const decisive = distinct(sideNotes.flatMap((one) => decisiveNotes(one.notes, one.facts)));
  return { notes: [...own, ...notesInAnswer(all, decisive)], notesMax: SCREEN_NOTES };
}
