/** Turns the causes of a diagnosis into text. */
import type { Diagnosis } from '../../analyze/index.ts';

/** The text after "Cause:"; '' if there is no cause. */
export function causeText({ causes }: Diagnosis): string {
  return causes.map(({ kind, name }) => `${kind} ${name}.`).join(' ');
}

/** The text after "Try:"; '' if no setting helps. */
export function remedyText({ causes }: Diagnosis): string {
  return causes.flatMap(({ remedy }) => remedy?.setting ?? []).join(', ');
}
