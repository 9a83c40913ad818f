/** Words the figures of the subject that a comparison varies. */

import { groupsBy } from '../../../../engine/core/index.ts';
import type { AskedChange } from '../../../analyze/verdicts/asked-changes.ts';
import { type Cell, span } from '../../../output/answer.ts';
import { askedFirst } from '../../../output/diagnosis/asked-figures.ts';
import { figureText } from '../../../output/figures.ts';
import { percentText } from './details.ts';

export function hasMoved({ trend, isCertain }: AskedChange): boolean {
  return trend !== 'same' && isCertain;
}

/** The figures that moved, the main one first, and each first where it moved most. */
export function movedFigures<Row extends AskedChange>(figures: readonly Row[]): Row[] {
  const size = ({ before, after }: Row): number => Math.abs(after.value - before.value);
  return groupsBy(figures, ({ name }) => name).flatMap((group) =>
    group.filter(hasMoved).sort((a, b) => size(b) - size(a)),
  );
}

/** A figure is shown for all its settings or for none, unless they alone overflow the screen. */
export function figuresWithin<Row extends AskedChange>(
  figures: readonly Row[],
  rows: number,
): Row[] {
  const groups = groupsBy(figures, ({ name }) => name);
  const moved = groups.filter((group) => group.some(hasMoved));
  const asked = groupsBy(askedFirst(figures), ({ name }) => name).map(
    ([{ name }]) => groups.find(([one]) => one.name === name)!,
  );
  const movedAsked = asked.filter((group) => moved.includes(group));
  const rest = asked.length > 0 ? [] : groups;
  const [main = [], ...others] = new Set([...movedAsked, ...moved, ...asked, ...rest]);
  const shown = main.slice(0, rows);
  for (const group of others) if (shown.length + group.length <= rows) shown.push(...group);
  return shown;
}

function valueTexts(change: AskedChange): string[] {
  return [change.before, change.after].map((value) => figureText({ ...change, ...value }));
}

export function askedClause(change: AskedChange): string {
  const { label, unit, before, after } = change;
  // A duration is named in the singular, and a count or a rate in the plural.
  const verb = `${after.value > before.value ? 'rise' : 'fall'}${unit === 's' ? 's' : ''}`;
  const [from, to] = valueTexts(change);
  return `${label} ${verb} from ${from} to ${to}`;
}

export function askedCells(change: AskedChange): Cell[] {
  const { label, before, after } = change;
  const percent = percentText(before.value === 0 ? null : after.value / before.value - 1);
  return [
    label,
    '',
    ...valueTexts(change),
    hasMoved(change) ? span(percent, 'strong') : span(percent && `~ ${percent}`, 'dim'),
    '',
  ];
}
