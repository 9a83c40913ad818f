/** Collects the notes of a summary, and derives the lists that earlier versions had instead. */

import type { OmissionTopic } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import type { DiskProfile } from '../../scenario/schema/value-types.ts';
import { HOW_TO_MEASURE } from '../../stalls/text.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import { type AskedQuestion, questionOf } from '../cluster/question.ts';
import type { ScenarioPoint } from '../figures/measured.ts';
import type { ExitStatus } from '../verdicts/thresholds.ts';
import { variedTopics } from './answer-facts.ts';
import { modelFindings } from './model-notes.ts';
import { type Finding, type Note, placeOfCode, rankedNotes } from './note.ts';
import { metFindings } from './omission-notes.ts';
import { runFindings } from './run-notes.ts';
import { stallFindings, timeoutNotes } from './stall-notes.ts';
import { unusedSettings } from './unused-settings.ts';

/** A note about the file or the run, in the form of `Summary.warnings`. */
export interface SummaryWarning {
  /** Closed set: the codes in notes/note.ts, and the codes of models. */
  readonly code: string;
  /** The affected resource or workload. Together with `code`, it identifies the warning. */
  readonly subject: string;
  readonly message: string;
  readonly hint: string;
  /** The affected points, ascending. The message describes the worst one. */
  readonly points: readonly number[];
}

export type NoteLists = Required<Pick<Summary, 'warnings' | 'conditions' | 'notes'>>;

function listsOf(findings: readonly Finding[]): NoteLists {
  const notes = rankedNotes(findings);
  return {
    warnings: notes
      .filter(({ scope }) => scope !== 'model')
      .map(({ code, subject, message, hint, points }) => ({
        code,
        subject,
        message,
        hint,
        points,
      })),
    conditions: notes.filter(({ scope }) => scope === 'model').map(({ message }) => message),
    notes,
  };
}

export function noteLists(
  summaries: readonly PointSummary[],
  points: readonly ScenarioPoint[],
  runs: readonly RunResult[],
  profiles: readonly DiskProfile[],
): NoteLists {
  const ofRuns = summaries.flatMap((summary) => {
    const { scenario } = points[summary.point];
    const own = runs.filter((run) => run.point === summary.point);
    return [
      ...unusedSettings(summary, scenario, own),
      ...runFindings(summary, scenario, own, profiles),
      ...stallFindings(summary.point, scenario, own[0]),
      ...metFindings(own, summary.point),
    ];
  });
  const ofTimeouts = timeoutNotes(points.map(({ scenario }) => scenario)).flatMap((message) =>
    summaries.map(({ point }) => ({
      code: 'unknown-stalls',
      subject: 'timeout',
      message,
      hint: HOW_TO_MEASURE,
      point,
      weight: 0,
    })),
  );
  return listsOf([...ofRuns, ...ofTimeouts, ...points.flatMap(modelFindings)]);
}

/** Joins the notes of points that were summarized one by one. The worst point's text is kept. */
export function joinedNoteLists(
  parts: readonly { readonly point: number; readonly notes: readonly Note[] }[],
): NoteLists {
  return listsOf(
    parts.flatMap(({ point, notes }) =>
      notes.map((note) => ({ ...note, point, weight: note.weight ?? (note.isMet ? 1 : 0) })),
    ),
  );
}

export function variedIn(points: readonly ScenarioPoint[]): Pick<Summary, 'varied' | 'question'> {
  const scenarios = points.map(({ scenario }) => scenario);
  const varied = variedTopics(scenarios);
  return { ...(varied.length > 0 && { varied }), question: questionOf(scenarios) };
}

/** The notes by rank. A summary of an earlier version has only warnings and conditions. */
export function notesOf({ notes, warnings, conditions, points }: Summary): readonly Note[] {
  if (notes !== undefined) return notes;
  const all = points.map(({ point }) => point);
  const ofModel = { code: 'condition', scope: 'model', hint: '', points: all } as const;
  return [
    ...warnings.map((warning) => ({ ...warning, ...placeOfCode(warning.code) })),
    ...conditions.map((message) => ({ ...ofModel, subject: message, message, rank: Infinity })),
  ];
}

/** The answer of `wavetank run`, with one point for each scenario. */
export interface Summary {
  readonly name: string;
  readonly description: string;
  readonly version: string;
  readonly modelRevision: number;
  readonly command: string;
  readonly seed: string;
  readonly replications: number;
  readonly horizonNs: number;
  readonly warmupNs: number;
  readonly eventCount: number;
  readonly interrupted: boolean;
  /** Names of the axes in their order; empty for a single scenario. */
  readonly axes: readonly string[];
  readonly points: readonly PointSummary[];
  /** The notes about the file and the run. */
  readonly warnings: readonly SummaryWarning[];
  /** Differences from the conditions under which the models were validated, one sentence each. */
  readonly conditions: readonly string[];
  /** All warnings and conditions, typed and ranked; absent in summaries of earlier versions. */
  readonly notes?: readonly Note[];
  /** What the points differ in; absent if that is no single subject, such as `storage`. */
  readonly varied?: readonly OmissionTopic[];
  /** What the user set, varied and judged; absent in summaries of earlier versions. */
  readonly question?: AskedQuestion;
  readonly exitStatus: ExitStatus;
}
