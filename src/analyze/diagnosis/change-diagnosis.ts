/** The diagnosis of a change: both sides' own, and how health, CPU and memory moved. */
import type { Scenario } from '../../scenario/index.ts';
import type { RunPair } from '../compare.ts';
import { summarize } from '../summary.ts';
import { type HealthChange, healthChanges } from '../verdicts/health-changes.ts';
import { DEFAULT_TOLERANCES } from '../verdicts/tolerances.ts';
import { type UseChange, useChanges } from '../verdicts/use-changes.ts';
import type { Cause } from './cause.ts';
import { causesOfChange } from './change-causes.ts';
import type { Diagnosis } from './types.ts';

export interface ChangeDiagnosis {
  readonly before: Diagnosis;
  readonly after: Diagnosis;
  /** Where requests wait longer than before, significantly or not. */
  readonly causes: readonly Cause[];
  /** What moved by more than the default tolerance of `gate`, in either direction. */
  readonly changes: readonly (HealthChange | UseChange)[];
}

function isLarge({ before, after, tolerance }: HealthChange | UseChange): boolean {
  return Math.abs(after - before) > Math.max(tolerance.absolute, tolerance.relative * before);
}

/** `pairs` is not empty. */
export function diagnoseChange(
  pairs: readonly RunPair[],
  scenarios: Readonly<Record<keyof RunPair, Scenario>>,
): ChangeDiagnosis {
  const [before, after] = (['before', 'after'] as const).map((side) => {
    const runs = pairs.map((pair) => ({ ...pair[side], point: 0 }));
    // Only the diagnosis is kept, and it does not depend on these.
    const options = { version: '', modelRevision: 0 };
    return summarize(runs, [{ scenario: scenarios[side] }], options).points[0].diagnosis!;
  });
  const changes = [
    ...healthChanges(pairs, DEFAULT_TOLERANCES),
    ...useChanges(pairs, DEFAULT_TOLERANCES),
  ];
  const [earlier, later] = [pairs.map((pair) => pair.before), pairs.map((pair) => pair.after)];
  const causes = causesOfChange(earlier, later, scenarios.after);
  return { before, after, causes, changes: changes.filter(isLarge) };
}
