/**
 * Models trial-to-trial variation in machine speed, caused by cache and page placement and by other
 * guests on the host. Only event rows need it: they are single trials, whereas load rows are
 * medians over repetitions.
 */

import { normalQuantile } from '../../engine/core/index.ts';
import { etcdConstants } from '../../models/etcd/index.ts';

/** Standard deviation of p50 where the CPU decides it: two repetitions each of base.csv. */
const SPREAD = 0.035;
/** Spreads trials evenly, and not as their phases are spread. */
const SILVER = 0.4142135623730951;

/** How long a trial's CPU takes for its work, 1 on average. */
export function slownessOf(index: number): number {
  return 1 + SPREAD * normalQuantile(((index + 0.5) * SILVER) % 1);
}

/** The constants of a member whose CPU is so slow. */
export function atSlowness(
  constants: Readonly<Record<string, number>>,
  slowness: number,
): Record<string, number> {
  const scaled = { ...constants };
  for (const { name, value, unit } of etcdConstants) {
    const usual = constants[name] ?? value;
    if (unit === 'ns') scaled[name] = usual * slowness;
    else if (unit === 'bytesPerSecond') scaled[name] = usual / slowness;
  }
  return scaled;
}
