/** Maps values to chart positions and chooses the ticks to label. */
import { assert, log } from '../../../engine/core/index.ts';

export type ScaleKind = 'linear' | 'log';

export interface AxisScale {
  readonly kind: ScaleKind;
  readonly min: number;
  readonly max: number;
  /** 0 at min, 1 at max. */
  readonly shareOf: (value: number) => number;
  readonly ticks: readonly number[];
}

const TICKS_ABOUT = 5;

/** Returns a linear scale over zero and all values. Its ticks are round numbers of `unit`. */
export function linearScale(values: readonly number[], unit = 1): AxisScale {
  const largest = values.reduce((a, b) => Math.max(a, b), 0);
  const smallest = values.reduce((a, b) => Math.min(a, b), 0);
  const step = unit * roundStep((largest - smallest || 1) / unit / TICKS_ABOUT);
  const min = Math.floor(smallest / step + 1e-9) * step;
  const max = Math.max(min + step, Math.ceil(largest / step - 1e-9) * step);
  const ticks: number[] = [];
  for (let i = 0; min + i * step <= max + step / 2; i++) ticks.push(min + i * step);
  return { kind: 'linear', min, max, ticks, shareOf: (value) => (value - min) / (max - min) };
}

/** Rounds up to 1, 2 or 5 times a power of ten. */
export function roundStep(size: number): number {
  assert(size > 0, `invalid axis step: ${size}`);
  const power = powerBelow(size);
  for (const times of [1, 2, 5]) if (times * power >= size * (1 - 1e-9)) return times * power;
  return 10 * power;
}

/** Returns the largest power of ten that is at most `size`. */
function powerBelow(size: number): number {
  let power = 1;
  while (power > size) power /= 10;
  while (power * 10 <= size) power *= 10;
  return power;
}

/**
 * Returns a log scale over the positive values. Ticks are at 1, 2 and 5, or only decades if many.
 */
export function logScale(values: readonly number[]): AxisScale {
  const known = values.filter((value) => value > 0);
  assert(known.length > 0, 'a logarithmic scale needs a value above zero');
  const smallest = known.reduce((a, b) => Math.min(a, b), Infinity);
  const largest = known.reduce((a, b) => Math.max(a, b), 0);
  const candidates: number[] = [];
  for (let p = powerBelow(smallest); p <= largest * 10; p *= 10) candidates.push(p, 2 * p, 5 * p);
  const min = candidates.filter((tick) => tick <= smallest * (1 + 1e-9)).at(-1) ?? smallest;
  const above = candidates.find((tick) => tick >= largest * (1 - 1e-9)) ?? largest;
  const max = above > min ? above : min * 10;
  const inside = candidates.filter((tick) => tick >= min * 0.999 && tick <= max * 1.001);
  const decades = inside.filter((_, i) => candidates.indexOf(inside[i]) % 3 === 0);
  const ticks = inside.length > 8 && decades.length >= 2 ? decades : inside;
  const width = log(max / min);
  const shareOf = (value: number): number => (value > 0 ? log(value / min) / width : 0);
  return { kind: 'log', min, max, ticks, shareOf };
}
