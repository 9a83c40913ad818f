/** Lists the remedies of a diagnosis in the order in which to try them. */
import type { Cause, Remedy } from './cause.ts';

/** Each cause's own remedy, then those of the limits that its occupants wait for. */
export function remediesOf(causes: readonly Cause[]): Remedy[] {
  const behind = causes.flatMap((cause) => {
    if (!('path' in cause)) return [];
    // Lifting a queue in front of the cause would only move the wait.
    const at = cause.path.findIndex(({ kind }) => kind === cause.kind);
    return cause.path.filter(({ effect }, i) => i > at || effect === 'stop');
  });
  const all = [...causes, ...behind].flatMap(({ remedy }) => remedy ?? []);
  return all.filter(({ setting }, i) => all.findIndex((other) => other.setting === setting) === i);
}
