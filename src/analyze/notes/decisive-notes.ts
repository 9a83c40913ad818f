/** The one place that decides which notes and omissions could change an answer. */
import type { OmissionTopic } from '../../../spec/scenario/index.ts';
import { hasCode, type NoteCode, reachOf } from './all-notes.ts';
import type { AnswerFacts } from './answer-facts.ts';
import type { Note } from './note.ts';

/** Notes that most files have, or that the first line covers. */
const ROUTINE: readonly NoteCode[] = ['interrupted', 'stalls-assumed'];
/** Symptoms, which add nothing to a diagnosis that has found their cause. */
const SYMPTOMS: readonly NoteCode[] = [
  'no-space',
  'breakdown',
  'utilization',
  'missing-pods',
  'failed-load',
];

/** Why a note could change an answer, most important first. */
const REASONS = ['cause', 'missed-work', 'file', 'met', 'run', 'topic', 'cluster'] as const;
type Reason = (typeof REASONS)[number];

export interface DecisiveNote extends Note {
  /** The run met it, and it touches the missed work or its cause. */
  readonly qualifiesAdvice: boolean;
}

function reasonOfOmission(note: Note, facts: AnswerFacts): Reason | undefined {
  const { passes, misses, varied, limiting, missed } = facts;
  const { extent, topics } = reachOf(note);
  const touches = (some: readonly OmissionTopic[]): boolean =>
    topics.some((topic) => some.includes(topic));
  const reversesPass = passes && note.bias !== 'pessimistic';
  const reversesMiss = misses && note.bias !== 'optimistic';
  if (extent === 'met') {
    if (misses && touches(limiting)) return 'cause';
    if (misses && touches(missed)) return 'missed-work';
    // If nothing is known about a miss, no omission can be ruled out.
    const isOpen = misses && limiting.length + missed.length === 0;
    return reversesPass || isOpen || (reversesMiss && touches(varied)) ? 'met' : undefined;
  }
  if (!reversesPass && !reversesMiss) return undefined;
  if (touches(varied) || touches(limiting)) return 'topic';
  const isAsked = varied.length === 0 || topics.length === 0;
  return extent === 'cluster' && isAsked ? 'cluster' : undefined;
}

function reasonOf(note: Note, facts: AnswerFacts): Reason | undefined {
  if (note.scope === 'model') return reasonOfOmission(note, facts);
  return hasCode(note, ...ROUTINE, ...(facts.hasCause ? SYMPTOMS : [])) ? undefined : note.scope;
}

/** The notes that could change the answer, most important first. `notes` are ranked. */
export function decisiveNotes(notes: readonly Note[], facts: AnswerFacts): DecisiveNote[] {
  const reasons = notes.map((note) => reasonOf(note, facts));
  return REASONS.flatMap((reason) => {
    const qualifiesAdvice = reason === 'cause' || reason === 'missed-work';
    return notes.flatMap((note, i) => (reasons[i] === reason ? { ...note, qualifiesAdvice } : []));
  });
}
