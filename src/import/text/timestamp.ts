/** Parses ISO 8601 timestamps from logs and databases. */

const numberOf = (digits = '0') => Number(digits);
const DATE = /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])/;
const CLOCK = /[T ]([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d|60)(?:\.(\d{1,9}))?)?/;
const ZONE = / ?(?:Z|UTC|([+-])(\d\d)(?::?(\d\d))?)?$/;
const TIMESTAMP = new RegExp(DATE.source + CLOCK.source + ZONE.source, 'i');

/** Returns ns since 1970 at µs precision, or NaN if invalid. The default time zone is UTC. */
export function timestampNs(text: string): number {
  const match = TIMESTAMP.exec(text);
  if (match === null) return Number.NaN;
  const [year, month, day, hour, minute, second] = match.slice(1, 7).map(numberOf);
  const ahead = (match[8] === '-' ? -1 : 1) * (numberOf(match[9]) * 60 + numberOf(match[10]));
  const ms = Date.UTC(year, month - 1, day, hour, minute - ahead, second);
  const micro = Number((match[7] ?? '0').padEnd(6, '0').slice(0, 6));
  return (ms + micro / 1000) * 1e6;
}

/** The unit of a number that can only be a recent date in ms, µs or ns since 1970; else null. */
export function epochUnitOf(value: number): 'ms' | 'us' | 'ns' | null {
  if (value >= 1e12 && value < 1e13) return 'ms';
  if (value >= 1e15 && value < 1e16) return 'us';
  return value >= 1e18 && value < 1e19 ? 'ns' : null;
}
