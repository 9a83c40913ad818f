/** Lists the remedies of a diagnosis in the order in which to try them. */
import type { Cause, Remedy } from './cause.ts';
import type { Diagnosis } from './types.ts';

/** The diagnoses of a scenario without and with its remedies. */
export interface RemedyTrial {
  readonly before: Diagnosis;
  readonly remedies: readonly Remedy[];
  readonly after: Diagnosis;
}

/** Whether no threshold fails and nothing else needs explaining. */
export function isResolved({ verdict, causes }: Diagnosis): boolean {
  return verdict !== 'fail' && verdict !== 'overloaded' && causes.length === 0;
}

/** Each cause's own remedy, then those of the limits that its occupants wait for. */
export function remediesOf(causes: readonly Cause[]): Remedy[] {
  const behind = causes.flatMap((cause) => {
    if (!('path' in cause)) return [];
    // Lifting a queue in front of the cause would only move the wait. A faster CPU helps
    // everything a little, so it is no remedy unless it is the cause.
    const at = cause.path.findIndex(({ kind }) => kind === cause.kind);
    return cause.path.filter(
      ({ kind, effect }, i) => (i > at && kind !== 'cpu-speed') || effect === 'stop',
    );
  });
  const all = [...causes, ...behind].flatMap(({ remedy }) => remedy ?? []);
  return all.filter(({ setting }, i) => all.findIndex((other) => other.setting === setting) === i);
}
