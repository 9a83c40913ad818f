/** Collects the notes of a summary. */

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
import { type Note, rankedNotes } from './note.ts';
import { metFindings } from './omission-notes.ts';
import { runFindings } from './run-notes.ts';
import { stallFindings, timeoutNotes } from './stall-notes.ts';
import { unusedSettings } from './unused-settings.ts';

export function summaryNotes(
  summaries: readonly PointSummary[],
  points: readonly ScenarioPoint[],
  runs: readonly RunResult[],
  profiles: readonly DiskProfile[],
): Note[] {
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
  return rankedNotes([...ofRuns, ...ofTimeouts, ...points.flatMap(modelFindings)]);
}

/** Joins the notes of points that were summarized one by one. The worst point's text is kept. */
export function joinedNotes(
  parts: readonly { readonly point: number; readonly notes: readonly Note[] }[],
): Note[] {
  return rankedNotes(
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
  /** What else a reader should know, most important first. */
  readonly notes: readonly Note[];
  /** What the points differ in; absent if that is no single subject, such as `storage`. */
  readonly varied?: readonly OmissionTopic[];
  /** What the user set, varied and judged. */
  readonly question: AskedQuestion;
  readonly exitStatus: ExitStatus;
}
