/** Turns one remedy into text. */
import type { Remedy } from '../../analyze/index.ts';
import { formatBytes, formatSeconds } from '../format.ts';

function valueText(value: number | string, unit: Remedy['unit']): string {
  if (typeof value === 'string') return value;
  if (unit === 's') return formatSeconds(value);
  if (unit === 'bytes') return formatBytes(value);
  const short = (number: number): number =>
    Number.isInteger(number) ? number : Number(number.toPrecision(3));
  if (unit === 'bytes/s') return `${short(value / 1e6)} MB/s`;
  return `${short(value)}${unit === '1/s' ? '/s' : ''}`;
}

/** 'raise etcd --quota-backend-bytes from 2 GiB to 4 GiB'. */
export function changeText({ setting, from, to, unit }: Remedy): string {
  const isNumeric = typeof from === 'number' && typeof to === 'number';
  const verb = !isNumeric ? 'change' : to > from ? 'raise' : 'lower';
  return `${verb} ${setting}${from === null ? '' : ` from ${valueText(from, unit)}`} to ${valueText(to, unit)}`;
}

/** The sentences that follow a change: its steps, then its caveat. */
export function followUpTexts({ steps = [], caveat }: Remedy): string[] {
  return caveat === undefined ? [...steps] : [...steps, caveat];
}

/** The flags that apply assignments, quoted for a shell. No line break can split one. */
export function assignmentsText(set: readonly string[]): string {
  const quoted = (text: string): string =>
    /^[\w./=+%-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
  return set.map((text) => `--set=${quoted(text)}`).join(' ');
}
