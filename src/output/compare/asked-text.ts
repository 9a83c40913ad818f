/** Words the figures of the subject that a comparison varies. */
import type { AskedChange } from '../../analyze/index.ts';
import { type Cell, span } from '../answer.ts';
import { formatValue } from '../format.ts';
import { percentText } from './comparison-details.ts';

export function hasMoved({ trend, isCertain }: AskedChange): boolean {
  return trend !== 'same' && isCertain;
}

export function askedClause({ label, unit, before, after }: AskedChange): string {
  // A duration is named in the singular, and a count or a rate in the plural.
  const verb = `${after.value > before.value ? 'rise' : 'fall'}${unit === 's' ? 's' : ''}`;
  const [from, to] = [before, after].map(({ value }) => formatValue(value, unit));
  return `${label} ${verb} from ${from} to ${to}`;
}

export function askedCells(change: AskedChange): Cell[] {
  const { label, unit, before, after } = change;
  const percent = percentText(before.value === 0 ? null : after.value / before.value - 1);
  return [
    label,
    '',
    formatValue(before.value, unit),
    formatValue(after.value, unit),
    hasMoved(change) ? span(percent, 'strong') : span(percent && `~ ${percent}`, 'dim'),
    '',
  ];
}
