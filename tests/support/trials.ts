/** Compares real clusters' results with the range of several simulated runs. */
import { extent } from 'simple-statistics';

/** One value per run, or undefined if the event did not occur in that run. */
export type Values = readonly (number | undefined)[];

function rangeOf(values: Values): string {
  const known = values.filter((value) => value !== undefined);
  if (known.length === 0) return '–';
  const [low, high] = extent(known).map(Math.round);
  return `${low === high ? low : `${low} to ${high}`}${known.length < values.length ? ' or –' : ''}`;
}

/**
 * Whether `real` is within the simulated range, extended by 1 plus `widths` times its width. An
 * undefined value matches if a simulated run also has one.
 */
function isNear(real: number | undefined, trials: Values, widths: number): boolean {
  if (real === undefined) return trials.includes(undefined);
  const known = trials.filter((value) => value !== undefined);
  if (known.length === 0) return false;
  const [low, high] = extent(known);
  const slack = 1 + widths * (high - low);
  return real >= low - slack && real <= high + slack;
}

/** Returns a 'predicted / measured' table cell, in bold if a measurement is out of range. */
export function compareWithTrials(real: Values, trials: Values) {
  const both = `${rangeOf(trials)} / ${rangeOf(real)}`;
  const areNear = (widths: number) => real.every((value) => isNear(value, trials, widths));
  const plain = both === '– / –' ? '' : both;
  // Allow one more width: even a perfect model has 2 in 9 values outside the range of eight runs.
  return { cell: areNear(0) ? plain : `**${both}**`, isMissed: !areNear(1) };
}
