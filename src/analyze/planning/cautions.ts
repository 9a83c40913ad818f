/** Lists the omissions that make a plan optimistic. */
import type { Scenario } from '../../scenario/index.ts';
import { conditionsFor } from '../notes/model-notes.ts';
import type { NoteCode } from '../notes/note.ts';

/** The cautions of `size` and `capacity`, which add a margin. */
export function cautionsOf(scenario: Scenario): string[] {
  return cautionsWithout(scenario, []);
}

export function cautionsWithout(
  scenario: Scenario,
  omitted: readonly NoteCode<'model'>[],
): string[] {
  const cautions = conditionsFor(scenario, { isPlan: true }).filter(
    ({ code, bias }) => bias === 'optimistic' && code !== 'no-margin' && !omitted.includes(code),
  );
  return [...new Set(cautions.map(({ text }) => text))];
}
