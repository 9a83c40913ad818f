import type { Scenario } from '../../spec/scenario/index.ts';
import { modelFindings } from '../../src/analyze/notes/model-notes.ts';

/** The sentences on where a scenario leaves what the models cover. */
export function modelNotesOf(scenario: Scenario): string[] {
  return modelFindings({ scenario }, 0).map(({ message }) => message);
}
