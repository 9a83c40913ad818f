/** Collects the notes of a summary. */

import type { OmissionTopic, Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import type { DiskProfile } from '../../scenario/schema/value-types.ts';
import { HOW_TO_MEASURE } from '../../stalls/text.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import type { AskedQuestion } from '../cluster/question.ts';
import type { ScenarioPoint } from '../figures/measured.ts';
import type { ExitStatus } from '../verdicts/thresholds.ts';
import { rankedNotes, runFindings, scenarioFindings } from './all-notes.ts';
import { modelFindings } from './model-notes.ts';
import type { Finding, Note } from './note.ts';
import { metFindings } from './omission-notes.ts';
import { stallFindings, timeoutNotes } from './stall-notes.ts';
import { unusedSettings } from './unused-settings.ts';

/** The warnings that the models gave. */
function ofModels(summary: PointSummary, runs: readonly RunResult[]): Finding[] {
  return runs.flatMap((run) =>
    run.warnings.map(({ flowSchemas: _, ...warning }) => ({
      ...warning,
      subject: warning.weight === undefined ? warning.message : '',
      point: summary.point,
      weight: warning.weight ?? 0,
    })),
  );
}

/** What the runs of one point show. */
export function pointFindings(
  summary: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
  profiles: readonly DiskProfile[],
): Finding[] {
  return [
    ...unusedSettings(summary, scenario, runs),
    ...scenarioFindings(scenario, summary.point),
    ...runFindings({ summary, scenario, runs, profiles }),
    ...ofModels(summary, runs),
    ...stallFindings(summary.point, scenario, runs[0]),
    ...metFindings(runs, summary.point),
  ];
}

/** Adds what the scenarios alone show to the findings of their runs, and ranks all. */
export function summaryNotes(
  ofRuns: readonly Finding[],
  summaries: readonly PointSummary[],
  points: readonly ScenarioPoint[],
): Note[] {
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
