/** Compares real clusters' results with the range of several simulated runs. */
import { extent } from 'simple-statistics';

/** Undefined: it did not happen. */
export type Values = readonly (number | undefined)[];

function rangeOf(values: Values): string {
  const known = values.filter((value) => value !== undefined);
  if (known.length === 0) return '–';
  const [low, high] = extent(known).map(Math.round);
  return `${low === high ? low : `${low} to ${high}`}${known.length < values.length ? ' or –' : ''}`;
}

/**
 * Within the range of the trials, to a second or to one of what is counted, and so many of its
 * widths beside it; or it has not happened in a trial either.
 */
function isNear(real: number | undefined, trials: Values, widths: number): boolean {
  if (real === undefined) return trials.includes(undefined);
  const known = trials.filter((value) => value !== undefined);
  if (known.length === 0) return false;
  const [low, high] = extent(known);
  const slack = 1 + widths * (high - low);
  return real >= low - slack && real <= high + slack;
}

/** `cell`: predicted / measured for a table, bold where a value is outside the range. */
export function compareWithTrials(real: Values, trials: Values) {
  const both = `${rangeOf(trials)} / ${rangeOf(real)}`;
  const areNear = (widths: number) => real.every((value) => isNear(value, trials, widths));
  const plain = both === '– / –' ? '' : both;
  // Of a perfect model, too, two in nine would be outside the range of eight trials.
  return { cell: areNear(0) ? plain : `**${both}**`, isMissed: !areNear(1) };
}
