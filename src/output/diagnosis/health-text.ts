/** Turns health signals into text. */
import type { HealthSignal } from '../../analyze/index.ts';

/** The name in a table: 'pods serving (web)'. */
export function healthName({ kind, subject }: HealthSignal): string {
  return subject === '' ? kind : `${kind} (${subject})`;
}

/** The worst value in a table: '0 of 32'. */
export function healthValue({ worst, wanted }: HealthSignal): string {
  return `${worst} of ${wanted}`;
}

/** A clause for the first line, without a capital or a full stop. */
export function healthClause(signal: HealthSignal): string {
  return `${healthName(signal)} fell to ${healthValue(signal)}`;
}
