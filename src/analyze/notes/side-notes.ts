/** The notes of the two sides of a comparison. */
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import { type AnswerFacts, answerFacts, variedTopics } from './answer-facts.ts';
import { hasCode, type Note, type NoteCode } from './note.ts';
import { joinedNotes } from './notes.ts';

export interface SideNotes {
  /** Point 0 is the side before the change, and point 1 the side after it. */
  readonly notes: readonly Note[];
  readonly facts: AnswerFacts;
}

interface NotedSide {
  readonly scenario: Scenario;
  readonly point: PointSummary;
  readonly notes: readonly Note[];
}

/** A comparison reports these in its own words, or in its table. */
const COVERED: readonly NoteCode[] = ['clock-offset', 'utilization', 'breakdown', 'daily-stalls'];

export function sideNotesOf(sides: readonly NotedSide[]): SideNotes {
  const notes = joinedNotes(sides.map((side, point) => ({ point, notes: side.notes })));
  const varied = variedTopics(sides.map(({ scenario }) => scenario));
  const points = sides.map(({ point }) => point);
  return {
    notes: notes.filter((note) => !hasCode(note, ...COVERED)),
    // Even between two failures, a comparison says that the change does no more harm than shown.
    facts: { ...answerFacts(points, varied), passes: true },
  };
}
