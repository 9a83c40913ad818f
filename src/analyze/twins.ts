/**
 * Averages each antithetic pair before intervals are computed, because pairs are independent but
 * the two runs of a pair are not. J. M. Hammersley and K. W. Morton, "A new Monte Carlo technique:
 * antithetic variates", Mathematical Proceedings of the Cambridge Philosophical Society 52, 1956.
 */
import { isTwin, pairSeed } from '../../engine/core/index.ts';

type Values = readonly (number | null)[];
export type Independent = (values: Values) => Values;

/**
 * From values in the order of `runs` to independent ones: the same where no run is a twin, else the
 * mean of each pair, null where one of the two has no value. A run without its twin is a pair.
 */
export function independentOf(runs: readonly { readonly seed: string }[]): Independent {
  if (!runs.some(({ seed }) => isTwin(seed))) return (values) => values;
  const pairs = new Map<string, number[]>();
  runs.forEach(({ seed }, i) => {
    const pair = pairSeed(seed);
    pairs.set(pair, [...(pairs.get(pair) ?? []), i]);
  });
  return (values) =>
    [...pairs.values()].map((places) => {
      let sum = 0;
      for (const i of places) sum += values[i] ?? Number.NaN;
      return Number.isNaN(sum) ? null : sum / places.length;
    });
}
