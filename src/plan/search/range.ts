/** The range of a search, its result, and the values that split it. */
import { assert } from '../../../engine/core/index.ts';
import type { OverallVerdict } from '../../../spec/scenario/index.ts';

export interface CapacityRange {
  readonly low: number;
  readonly high: number;
  readonly scale: 'lin' | 'log';
  readonly whole: boolean;
  /** The search stops when the two bounds differ by at most this fraction of the smaller one. */
  readonly tolerance: number;
  /** Larger values are harder to pass and slower to simulate, so a search climbs from `low`. */
  readonly climbs?: boolean;
  /** Larger values are harder to pass and as quick to simulate, so a search starts in between. */
  readonly worsens?: boolean;
  /** The significant digits of the values that are tried. */
  readonly digits?: number;
}

export interface Capacity {
  /** The last passing value; null if no value meets the thresholds. */
  readonly good: number | null;
  /** The first failing value; null if every value meets the thresholds. */
  readonly bad: number | null;
  /** True if larger values are better, so the capacity is the smallest passing value. */
  readonly descending: boolean;
  readonly tested: ReadonlyMap<number, OverallVerdict>;
}

const DIGITS = 4;

/** Returns the midpoint of `a` and `b`; null if they are within tolerance or cannot be split. */
export function between(range: CapacityRange, a: number, b: number): number | null {
  const [low, high] = a < b ? [a, b] : [b, a];
  assert(low > 0 || range.scale === 'lin', 'a log range must be above zero');
  if (high - low <= range.tolerance * Math.abs(low)) return null;
  const x = range.scale === 'log' ? Math.sqrt(low * high) : low + (high - low) / 2;
  const middle = range.whole ? Math.floor(x) : Number(x.toPrecision(range.digits ?? DIGITS));
  return middle <= low || middle >= high ? null : middle;
}

/** Where to look for a passing value when the ends of the range have none, smallest first. */
export function interiorValues(range: CapacityRange): number[] {
  const spread: CapacityRange = { ...range, scale: range.low > 0 ? 'log' : 'lin' };
  const middle = between(spread, range.low, range.high);
  if (middle === null) return [];
  const values = [between(spread, range.low, middle), middle, between(spread, middle, range.high)];
  return values.filter((value) => value !== null);
}
