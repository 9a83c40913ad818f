/**
 * Log-linear histogram of non-negative integers: 128 bins per octave, every bin [lower, upper).
 *
 * Values below 256 have a bin of their own; above, a bin is 1/128 of its power of two wide, so that
 * no value is further than 0.79 % from its bin's edges. Counts are integers and add up: merging is
 * associative, and a sweep merges to the same bits in any order. The sum is kept as two integers
 * (sumHigh * 2^32 + sumLow) and is therefore exact, as are min and max.
 *
 * Quantile rule (the only one in wavetank), see `quantileOf` in quantiles.ts.
 */
import { DOUBLE_ZERO, InvariantViolation } from '../core/index.ts';
import type { HistogramData } from './result.ts';

const BINS_PER_OCTAVE = 128;
/** Largest value that may be recorded: 2^53 - 1. */
export const VALUE_MAX = 9007199254740991;
/** Number of bins that cover 0 .. VALUE_MAX. */
export const BIN_COUNT_MAX = 6016;

const TWO_32 = 4294967296;
const TWO_25 = 33554432;
/** Values of 2^32 and more are shifted by 25 bits first, which keeps their 8 leading bits. */
const HIGH_SHIFT_BINS = 25 * BINS_PER_OCTAVE;
/** sumLow is folded into sumHigh before it could lose a bit. */
const SUM_LOW_LIMIT = 4503599627370496;
const NO_BINS = new Float64Array(0);
/** Most histograms of a cluster use fewer bins. Searching them costs less than a typed array. */
const SPARSE_BINS_MAX = 24;

/** Bin of an integer 0 <= value <= VALUE_MAX. */
export function binIndex(value: number): number {
  if (value < TWO_32) {
    const shift = 24 - Math.clz32(value | 128);
    return (shift << 7) + (value >>> shift);
  }
  const high = Math.floor(value / TWO_25);
  const shift = 24 - Math.clz32(high | 128);
  return (shift << 7) + (high >>> shift) + HIGH_SHIFT_BINS;
}

function powerOfTwo(exponent: number): number {
  return exponent < 31 ? 1 << exponent : 1073741824 * (1 << (exponent - 30));
}

/** Smallest integer of a bin. */
export function binLower(index: number): number {
  if (index < 256) return index;
  return (128 + (index & 127)) * powerOfTwo((index >> 7) - 1);
}

/** Number of integers in a bin. */
export function binWidth(index: number): number {
  return index < 256 ? 1 : powerOfTwo((index >> 7) - 1);
}

/** Edges of a bin: it holds lower <= value < upper. */
export function binEdges(index: number): { readonly lower: number; readonly upper: number } {
  const lower = binLower(index);
  return { lower, upper: lower + binWidth(index) };
}

/**
 * A histogram that is being filled. Its bins are sparse at first. Once there are many, they are
 * dense, and cover the octaves of the values seen.
 */
export class Histogram {
  /** The count of bin `#first + i`. */
  #bins: Float64Array = NO_BINS;
  #first = 0;
  /** Kept apart, because many latencies are either zero or many octaves higher. */
  #zeros = DOUBLE_ZERO;
  /** Exact sum is sumHigh * 2^32 + sumLow; sumLow < 2^53 at all times. */
  sumHigh = DOUBLE_ZERO;
  sumLow = DOUBLE_ZERO;
  min = Number.POSITIVE_INFINITY;
  max = -1;
  /** Indexes of the non-empty bins, unordered. Avoids scanning thousands of empty bins. */
  readonly #used: number[] = [];
  /** The count of each used bin, until the bins are dense. */
  readonly #sparse: number[] = [];

  get empty(): boolean {
    return this.max < 0;
  }

  /** Counts one value and returns its bin. */
  record(value: number): number {
    const low = value >>> 0;
    if (low !== value) return this.#recordLarge(value);
    const shift = 24 - Math.clz32(low | 128);
    const index = (shift << 7) + (low >>> shift);
    if (low > this.max) this.max = low;
    if (low < this.min) this.min = low;
    this.#count(index, 1);
    const sum = this.sumLow + low;
    this.sumLow = sum;
    if (sum >= SUM_LOW_LIMIT) this.#fold();
    return index;
  }

  /** Slow path: records values of 2^32 and more (4.3 s in ns) and rejects invalid values. */
  #recordLarge(value: number): number {
    if (!(value >= 0 && value <= VALUE_MAX && Math.floor(value) === value)) refuse(value);
    const index = binIndex(value);
    if (value > this.max) this.max = value;
    if (value < this.min) this.min = value;
    this.#count(index, 1);
    const high = Math.floor(value / TWO_32);
    this.sumHigh += high;
    this.sumLow += value - high * TWO_32;
    if (this.sumLow >= SUM_LOW_LIMIT) this.#fold();
    return index;
  }

  /** Counts 1 to 2^20 equal values at once and returns their bin. */
  recordMany(value: number, times: number): number {
    if (!(value >= 0 && value <= VALUE_MAX && Math.floor(value) === value)) refuse(value);
    if (!(times >= 1 && times <= 2 ** 20 && Math.floor(times) === times)) refuse(value);
    const index = binIndex(value);
    if (value > this.max) this.max = value;
    if (value < this.min) this.min = value;
    this.#count(index, times);
    const high = Math.floor(value / TWO_32);
    this.sumHigh += high * times;
    // After the carry, `sumLow` is below 2^32. The product is below 2^52, so their sum is exact.
    this.#fold();
    this.sumLow += (value - high * TWO_32) * times;
    return index;
  }

  #count(index: number, times: number): void {
    if (this.#bins === NO_BINS) this.#countSparse(index, times);
    else this.#countDense(index, times);
  }

  #countSparse(index: number, times: number): void {
    const at = this.#used.indexOf(index);
    if (at >= 0) {
      this.#sparse[at] += times;
      return;
    }
    this.#used.push(index);
    if (this.#sparse.push(times) > SPARSE_BINS_MAX) this.#makeDense();
  }

  #makeDense(): void {
    const used = this.#used.splice(0);
    for (const [i, times] of this.#sparse.splice(0).entries()) this.#countDense(used[i], times);
  }

  #countDense(index: number, times: number): void {
    if (index === 0) {
      if (this.#zeros === 0) this.#used.push(0);
      this.#zeros += times;
      return;
    }
    if (index < this.#first || index >= this.#first + this.#bins.length) this.#cover(index);
    const at = index - this.#first;
    const before = this.#bins[at];
    if (before === 0) this.#used.push(index);
    this.#bins[at] = before + times;
  }

  /** Extends the bins to one octave beyond `index`. */
  #cover(index: number): void {
    const old = this.#bins;
    const oldFirst = old.length === 0 ? index : this.#first;
    const end = Math.max(oldFirst + old.length, index + BINS_PER_OCTAVE);
    this.#first = Math.min(oldFirst, index - BINS_PER_OCTAVE);
    this.#bins = new Float64Array(end - this.#first);
    this.#bins.set(old, oldFirst - this.#first);
  }

  #countOfUsed(index: number): number {
    if (this.#bins === NO_BINS) return this.#sparse[this.#used.indexOf(index)];
    return index === 0 ? this.#zeros : this.#bins[index - this.#first];
  }

  #fold(): void {
    const high = Math.floor(this.sumLow / TWO_32);
    this.sumHigh += high;
    this.sumLow -= high * TWO_32;
  }

  /** Adds the counts of another histogram to this one. */
  add(other: Histogram): void {
    if (other.empty) return;
    for (const index of other.#used) this.#count(index, other.#countOfUsed(index));
    if (other.min < this.min) this.min = other.min;
    if (other.max > this.max) this.max = other.max;
    other.#fold();
    this.sumHigh += other.sumHigh;
    this.sumLow += other.sumLow;
    this.#fold();
  }

  clear(): void {
    if (this.empty) return;
    if (this.#bins === NO_BINS) this.#sparse.length = 0;
    else for (const index of this.#used) if (index > 0) this.#bins[index - this.#first] = 0;
    this.#zeros = 0;
    this.#used.length = 0;
    this.sumHigh = 0;
    this.sumLow = 0;
    this.min = Number.POSITIVE_INFINITY;
    this.max = -1;
  }

  /** Returns the number of recorded values. */
  total(): number {
    let total = 0;
    for (const index of this.#used) total += this.#countOfUsed(index);
    return total;
  }

  /** Sparse copy; an empty histogram has min and max NaN. */
  data(): HistogramData {
    if (this.empty) return emptyHistogram();
    this.#fold();
    const index = new Int32Array(this.#used).sort();
    const count = new Float64Array(index.length);
    for (let i = 0; i < index.length; i += 1) count[i] = this.#countOfUsed(index[i]);
    const { min, max, sumHigh, sumLow } = this;
    return { index, count, total: this.total(), min, max, sumHigh, sumLow };
  }
}

function refuse(value: number): never {
  throw new InvariantViolation(`a tally records integers from 0 to 2^53 - 1, not ${value}`);
}

export function emptyHistogram(): HistogramData {
  return {
    index: new Int32Array(0),
    count: new Float64Array(0),
    total: 0,
    min: Number.NaN,
    max: Number.NaN,
    sumHigh: 0,
    sumLow: 0,
  };
}
