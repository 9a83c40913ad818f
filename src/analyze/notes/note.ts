/** A note is what a reader should know besides the diagnosis. all-notes.ts lists them. */
import type { Bias, Omission, Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import type { DiskProfile } from '../../scenario/schema/value-types.ts';
import type { PointSummary } from '../causes/diagnosis.ts';

/** What a note is about: the user's file, this run, or the model. They are ranked in this order. */
export type NoteScope = 'file' | 'run' | 'model';

export interface Note extends Pick<Omission, 'object' | 'field' | 'topics'> {
  /** A `NoteCode`, the kind of a model's omission, or the code of a custom component's warning. */
  readonly code: string;
  /** The affected resource or workload. Together with `code`, it identifies the note. */
  readonly subject: string;
  readonly scope: NoteScope;
  /** A lower rank is more important. */
  readonly rank: number;
  readonly message: string;
  /** What to do; '' if the message says it. */
  readonly hint: string;
  /** The direction of the model's error, in a note about the model. */
  readonly bias?: Bias;
  /** Set if a run met what the model leaves out. */
  readonly isMet?: boolean;
  /** A short form, if the note belongs in the first line of an answer. */
  readonly clause?: string;
  /** Severity, in a unit of the note's own. It selects the worst of several points. Absent if 0. */
  readonly weight?: number;
  /** The affected points, ascending. The message describes the worst one. */
  readonly points: readonly number[];
}

/** A note about one point, before it is ranked. */
export interface Finding extends Omit<Note, 'scope' | 'rank' | 'points'> {
  readonly point: number;
  /** Severity. When findings are merged, the message with the largest weight is shown. */
  readonly weight: number;
}

/** What a row of all-notes.ts finds. It has no subject, hint or weight by default. */
export type FoundNote = Pick<Finding, 'message'> & Partial<Omit<Finding, 'code' | 'point'>>;

/** A point with its runs. */
export interface NotedPoint {
  readonly summary: PointSummary;
  readonly scenario: Scenario;
  readonly runs: readonly RunResult[];
  readonly profiles: readonly DiskProfile[];
}
