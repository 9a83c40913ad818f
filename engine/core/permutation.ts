/** Random orders, from any source of uniform numbers in [0, 1). */

/** Returns a Fisher-Yates shuffle of 0..n-1. */
export function permutation(n: number, draw: (i: number) => number): number[] {
  const order = Array.from({ length: n }, (_, i) => i);
  for (let i = n - 1; i > 0; i--) {
    const j = Math.floor(draw(i) * (i + 1));
    const kept = order[i];
    order[i] = order[j];
    order[j] = kept;
  }
  return order;
}
