/** Sums that add from left to right, so that a figure has the same bits wherever it is computed. */

export function sumBy<T>(items: Iterable<T>, amountOf: (item: T) => number): number {
  let total = 0;
  for (const item of items) total += amountOf(item);
  return total;
}

export function sumAll(values: Iterable<number>): number {
  return sumBy(values, (value) => value);
}

/** NaN without values. */
export function average(values: readonly number[]): number {
  return sumAll(values) / values.length;
}
