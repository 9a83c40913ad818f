/** Lists the omissions of a plan. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import { hasCode, rankedNotes, scenarioFindings } from './all-notes.ts';
import { conditionFindings } from './model-notes.ts';
import type { Note } from './note.ts';
import { metFindings } from './omission-notes.ts';
import { stallFindings } from './stall-notes.ts';
import { settingFindings } from './unused-settings.ts';

/** The other supported limits are about single workloads, and no host changes them. */
const SIZE_LIMITS = ['nodes', 'pods', 'pods per node'];

/** The notes of `size` and `capacity`, which add a margin. */
export function notesOfPlan(scenario: Scenario, runs: readonly RunResult[] = []): Note[] {
  return rankedNotes([
    ...settingFindings(scenario, 0),
    ...scenarioFindings(scenario, 0).filter(
      (one) => !hasCode(one, 'supported-limit') || SIZE_LIMITS.includes(one.subject),
    ),
    ...conditionFindings(scenario, { isPlan: true }),
    ...metFindings(runs, 0),
    ...runs.slice(0, 1).flatMap((run) => stallFindings(0, scenario, run)),
  ]).filter((note) => !hasCode(note, 'no-margin'));
}

/** What makes a plan optimistic. */
export function cautionsOf(scenario: Scenario): string[] {
  const optimistic = notesOfPlan(scenario).filter(({ bias }) => bias === 'optimistic');
  return [...new Set(optimistic.map(({ message }) => message))];
}
