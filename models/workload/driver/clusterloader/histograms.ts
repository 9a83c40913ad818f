/** Reads a histogram of the run as Prometheus would: by buckets, since a measurement's start. */
import { NS_PER_S, type Process, sumAll } from '../../../../engine/core/index.ts';
import type { Labels, Tally } from '../../../../engine/metrics/index.ts';
import type { Tool } from '../tool.ts';
import { quantileOfValues } from './framework.ts';

const SAMPLE_NS = 60 * NS_PER_S;
/** Samples in the window of the tool's recording rules, which is five minutes. */
const WINDOW = 5;

type Sample = ReadonlyMap<Tally, Float64Array>;

export interface HistogramSeries {
  readonly labels: Labels;
  readonly count: number;
  countAbove(seconds: number): number;
  quantileNs(quantile: number): number;
}

/** `histogram_quantile`, which interpolates within a bucket. */
function bucketQuantileNs(
  bounds: readonly number[],
  counts: Float64Array,
  quantile: number,
): number {
  let rank = quantile * sumAll(counts);
  for (const [i, upper] of bounds.entries()) {
    const lower = bounds[i - 1] ?? 0;
    if (rank <= counts[i]) return NS_PER_S * (lower + ((upper - lower) * rank) / counts[i]);
    rank -= counts[i];
  }
  return NS_PER_S * bounds[bounds.length - 1];
}

export class HistogramReader {
  readonly #tool: Tool;
  readonly #name: string;
  readonly #samples: Sample[] = [];
  #isRunning = true;

  constructor(tool: Tool, name: string) {
    this.#tool = tool;
    this.#name = name;
    tool.driver.spawn(this.#sampleAll());
  }

  #sample(): void {
    const tallies = this.#tool.ctx.metrics.talliesNamed(this.#name);
    this.#samples.push(new Map(tallies.map((tally) => [tally, tally.bucketsSoFar()])));
  }

  *#sampleAll(): Process {
    while (this.#isRunning) {
      this.#sample();
      yield SAMPLE_NS;
    }
  }

  /** With `isWindowed`, a quantile is the p99 of that quantile over all windows. */
  finish(isWindowed: boolean): HistogramSeries[] {
    this.#isRunning = false;
    this.#sample();
    const last = this.#samples.length - 1;
    return [...this.#samples[last].keys()].flatMap((tally) => {
      const { labels, bucketBounds } = tally;
      const none = new Float64Array(bucketBounds.length + 1);
      const totals = this.#samples.map((sample) => sample.get(tally) ?? none);
      const increase = (from: number, to: number): Float64Array =>
        totals[to].map((count, i) => count - totals[from][i]);
      const whole = increase(0, last);
      const all =
        isWindowed && last > WINDOW
          ? totals.slice(WINDOW).map((_, i) => increase(i, i + WINDOW))
          : [whole];
      const windows = all.filter((counts) => sumAll(counts) > 0);
      const series: HistogramSeries = {
        labels,
        count: sumAll(whole),
        countAbove: (seconds) =>
          sumAll(whole.filter((_, i) => (bucketBounds[i] ?? Infinity) > seconds)),
        quantileNs: (quantile) =>
          quantileOfValues(
            windows.map((counts) => bucketQuantileNs(bucketBounds, counts, quantile)),
            0.99,
          ),
      };
      return series.count > 0 ? series : [];
    });
  }
}
