/**
 * Fits rare, serially correlated stalls to a series of latencies: the two-state model of
 * `StallSpec` (engine/dist). docs/reference/inputs.md has the equations.
 *
 * Limits: stalls between two fsyncs are invisible, and a stall that begins on an idle disk is seen
 * only in part. A run without pauses sees nearly all stalls in full.
 */
import type { DistributionSpec, StallSpec } from '../../../engine/dist/index.ts';
import { distributionOf, type Latencies, latenciesOfSamples } from './latencies.ts';
import type { StallEpisode, StallFit } from './types.ts';

/** A time series of sequential fsyncs, sorted by start time. */
export interface LatencySeries {
  readonly startsNs: Float64Array;
  readonly latenciesNs: Float64Array;
  /** Measurement error of each latency. */
  readonly resolutionNs: number;
}

/** A stall is an fsync that takes at least this multiple of the median. */
const STALL_MEDIANS = 10;
/** Minimum length of a stall: a fifth of etcd's default heartbeat interval of 100 ms. */
export const STALL_NS_MIN = 20e6;
/** Up to this many stall lengths are stored as samples. More are stored as a histogram. */
const LENGTHS_KEPT_MAX = 200;
/** The highest stall correlation that a scenario accepts. */
const CORRELATION_MAX = 0.999;

export interface SeriesFit {
  readonly fit: StallFit;
  /** Latencies outside of stalls; null where the series is too coarse for them. */
  readonly body: Latencies | null;
  /** Null where no stall was seen. */
  readonly stall: StallSpec | null;
}

/** Returns max(10 x median, 20 ms). It is relative, as a normal HDD fsync is an NVMe stall. */
export function stallThresholdNs(series: readonly LatencySeries[]): number {
  let count = 0;
  for (const one of series) count += one.latenciesNs.length;
  const all = new Float64Array(count);
  let at = 0;
  for (const one of series) {
    all.set(one.latenciesNs, at);
    at += one.latenciesNs.length;
  }
  all.sort();
  return Math.max(STALL_MEDIANS * (all[count >> 1] ?? 0), STALL_NS_MIN);
}

interface Tally {
  readonly episodes: StallEpisode[];
  readonly stalledNs: number[];
  readonly calmNs: number[];
  observedNs: number;
}

export function fitStalls(
  series: readonly LatencySeries[],
  thresholdNs = stallThresholdNs(series),
): SeriesFit {
  const tally: Tally = { episodes: [], stalledNs: [], calmNs: [], observedNs: 0 };
  for (const one of series) countSeries(one, thresholdNs, tally);
  const resolutionNs = series.reduce((most, one) => Math.max(most, one.resolutionNs), 0);
  const runs = tally.episodes.length;
  const stalled = tally.stalledNs.length;
  let stalledTimeNs = 0;
  for (const episode of tally.episodes) stalledTimeNs += episode.lengthNs;
  const calmSeconds = Math.max(tally.observedNs - stalledTimeNs, 1) / 1e9;
  // In each of the `runs` bursts, only the last stalled fsync is not followed by another stall.
  const correlation = stalled === 0 ? 0 : Math.min(CORRELATION_MAX, (stalled - runs) / stalled);
  const startPerSecond = runs / calmSeconds;
  const low = Math.max(0, runs + 2 - 2 * Math.sqrt(runs + 1));
  const high = runs + 2 + 2 * Math.sqrt(runs + 1);
  const fit: StallFit = {
    thresholdNs,
    observedSeconds: tally.observedNs / 1e9,
    fsyncs: stalled + tally.calmNs.length,
    stalledFsyncs: stalled,
    episodes: tally.episodes,
    startPerSecond,
    startPerSecondLow: low / calmSeconds,
    startPerSecondHigh: high / calmSeconds,
    correlation,
    resolutionNs,
  };
  return {
    fit,
    body: resolutionNs > 0 || tally.calmNs.length === 0 ? null : latenciesOfSamples(tally.calmNs),
    stall:
      stalled === 0
        ? null
        : {
            startPerSecond: rounded(startPerSecond),
            length: lengthOf(tally.stalledNs),
            correlation: rounded(correlation),
          },
  };
}

/** Rounds to four significant digits, which is readable and more precise than the fit. */
function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

export function lengthOf(stalledNs: readonly number[]): DistributionSpec {
  if (stalledNs.length === 1) return { kind: 'constant', value: stalledNs[0] };
  return stalledNs.length <= LENGTHS_KEPT_MAX
    ? { kind: 'samples', values: [...stalledNs].sort((a, b) => a - b) }
    : distributionOf(latenciesOfSamples(stalledNs));
}

/** Splits one series into bursts of stalled fsyncs and normal fsyncs, and adds them to `tally`. */
function countSeries(series: LatencySeries, thresholdNs: number, tally: Tally): void {
  const { startsNs, latenciesNs } = series;
  const last = latenciesNs.length - 1;
  if (last < 0) return;
  tally.observedNs += startsNs[last] + latenciesNs[last] - startsNs[0];
  let runStart = -1;
  for (let i = 0; i <= last; i++) {
    const stalled = latenciesNs[i] >= thresholdNs;
    if (stalled) {
      tally.stalledNs.push(latenciesNs[i]);
      if (runStart < 0) runStart = i;
    } else tally.calmNs.push(latenciesNs[i]);
    const joins = stalled && i < last && latenciesNs[i + 1] >= thresholdNs;
    // An idle gap of at least the threshold ends a burst, because the disk may have recovered.
    const pauseNs = i < last ? startsNs[i + 1] - (startsNs[i] + latenciesNs[i]) : 0;
    if (runStart >= 0 && !(joins && pauseNs < thresholdNs)) {
      const endNs = startsNs[i] + latenciesNs[i];
      tally.episodes.push({
        startNs: startsNs[runStart],
        lengthNs: endNs - startsNs[runStart],
        fsyncs: i - runStart + 1,
      });
      runStart = -1;
    }
  }
}

/** Removes the buckets above the stall threshold. A bucket that straddles it is kept. */
export function withoutStalls(latencies: Latencies, thresholdNs: number): Latencies {
  const keep = latencies.lowersNs.map((lower) => lower < thresholdNs);
  const pick = <T>(values: readonly T[]): T[] => values.filter((_, i) => keep[i]);
  const uppersNs = pick(latencies.uppersNs);
  const counts = pick(latencies.counts);
  let sumNs = latencies.sumNs;
  for (let i = 0; i < keep.length && sumNs !== null; i++) {
    if (keep[i]) continue;
    sumNs -= ((latencies.lowersNs[i] + latencies.uppersNs[i]) / 2) * latencies.counts[i];
  }
  return {
    lowersNs: pick(latencies.lowersNs),
    uppersNs,
    counts,
    count: counts.reduce((sum, count) => sum + count, 0),
    sumNs: sumNs === null || !Number.isFinite(sumNs) ? null : Math.max(0, sumNs),
    minNs: latencies.minNs,
    maxNs: uppersNs.at(-1) ?? null,
  };
}
