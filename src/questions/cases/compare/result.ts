/** The result of `compare`: its JSON, and what `compareScenarios` returns. */

import type { SideNotes } from '../../../analyze/notes/side-notes.ts';
import type { AskedChange } from '../../../analyze/verdicts/asked-changes.ts';
import type { GateOutcome } from '../../../analyze/verdicts/compare.ts';
import type { Change } from '../../../analyze/verdicts/judge-sides.ts';
import type { StepChange } from '../../../analyze/verdicts/step-changes.ts';
import { jsonText } from '../../../output/json.ts';
import type {
  ComparedDiagnosis,
  MetricComparisonRow,
  StageComparisonRow,
} from '../../../output/tables/comparison.ts';

export type StepRow = StepChange & Pick<MetricComparisonRow, 'against' | 'axes'>;

export type AskedRow = AskedChange & Pick<MetricComparisonRow, 'against' | 'axes'>;

export type ChangeRow = Exclude<Change, AskedChange> &
  Pick<MetricComparisonRow, 'against' | 'axes'>;

export interface ComparisonFindings {
  /** The setting that the others are compared with. */
  readonly first: string;
  readonly metrics: readonly MetricComparisonRow[];
  readonly stages: readonly StageComparisonRow[];
  readonly gates: readonly GateOutcome[];
  /** Explanations that apply to the whole comparison. */
  readonly notes: readonly string[];
  /** The notes of both sides, for each setting and point. */
  readonly sideNotes: readonly SideNotes[];
  /** One for each setting and point. */
  readonly diagnosis: readonly ComparedDiagnosis[];
  readonly steps: readonly StepRow[];
  /** What got better or worse, by the checks and default limits of `gate`. */
  readonly changes: readonly ChangeRow[];
  /** The figures of the subject that the settings differ in, whether they changed or not. */
  readonly figures: readonly AskedRow[];
}

/** What one point of one setting adds. */
export type Compared = Omit<ComparisonFindings, 'first'>;

export function joinedFindings(first: string, parts: readonly Compared[]): ComparisonFindings {
  return {
    first,
    metrics: parts.flatMap((part) => part.metrics),
    stages: parts.flatMap((part) => part.stages),
    gates: parts.flatMap((part) => part.gates),
    notes: [...new Set(parts.flatMap((part) => part.notes))],
    sideNotes: parts.flatMap((part) => part.sideNotes),
    diagnosis: parts.flatMap((part) => part.diagnosis),
    steps: parts.flatMap((part) => part.steps),
    changes: parts.flatMap((part) => part.changes),
    figures: parts.flatMap((part) => part.figures),
  };
}

export function comparisonJson(findings: ComparisonFindings): string {
  return jsonText({ kind: 'wavetank/comparison/v1', ...findings });
}
