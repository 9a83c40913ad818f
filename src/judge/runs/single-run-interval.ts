/**
 * Computes intervals from a single run: by order statistics for a percentile, and by batch means
 * for a mean. Both are narrower than intervals over several seeds, because samples are assumed
 * independent and batches cannot show variation between runs.
 */
import {
  type MetricsResult,
  meanOf,
  mergeHistograms,
  quantileOf,
} from '../../../engine/metrics/index.ts';
import type { WindowScenario } from '../../../spec/scenario/index.ts';
import { BATCHES, batchMeans, quantileInterval } from '../statistics/output-analysis.ts';
import type { Expectation } from './expectation.ts';
import { metricText, selectSegments, type WindowSelection } from './labels.ts';
import { scaleOf, tallyData } from './metric-row.ts';

/** A confidence interval, in exported units. */
export interface OneRunInterval {
  readonly low: number;
  readonly high: number;
}

type Tallies = MetricsResult['tallies'];

/** Returns the interval of a mean or percentile; null for other statistics or too short a run. */
export function intervalOfOneRun(
  metrics: MetricsResult,
  belongs: (series: Tallies[number]) => boolean,
  { fromNs, toNs }: WindowScenario,
  { quantile, statistic }: Expectation,
): OneRunInterval | null {
  const tallies = metrics.tallies.filter(belongs);
  if (tallies.length === 0 || (quantile === null && statistic !== 'mean')) return null;
  const window = selectSegments(metrics.segments, fromNs, toNs);
  const data = mergeHistograms(tallies.map((tally) => tallyData(tally, window)));
  const scale = scaleOf(tallies[0].unit);
  if (quantile === null) {
    const spread = relativeSpread(metrics, tallies, window);
    const mean = data.total === 0 ? Number.NaN : meanOf(data) / scale;
    return spread === null ? null : { low: mean * (1 - spread), high: mean * (1 + spread) };
  }
  // A percentile with too few samples has no interval either.
  const found = quantileOf(data, quantile) === null ? null : quantileInterval(data, quantile);
  return found === null ? null : { low: found.low / scale, high: found.high / scale };
}

/** Whether every batch has samples. Batch means do not apply to a single burst. */
function isSteady(counts: readonly number[]): boolean {
  const size = Math.floor(counts.length / BATCHES);
  for (let end = counts.length; end > counts.length - size * BATCHES; end -= size) {
    if (counts.slice(end - size, end).every((count) => count === 0)) return false;
  }
  return size > 0;
}

/**
 * Returns the half-width of the mean's interval, relative to the mean. Rows are weighted by sample
 * count: each deviates by (sum - mean x count) / (mean count per row).
 */
function relativeSpread(
  { series, seriesIntervalNs }: MetricsResult,
  tallies: Tallies,
  { fromNs, toNs }: WindowSelection,
): number | null {
  const names = new Set(tallies.map(({ name }) => name));
  const texts = new Set(tallies.map(({ name, labels }) => metricText(name, labels)));
  const own = series.filter(
    ({ name, labels }) => names.has(name) && texts.has(metricText(name, labels)),
  );
  const counts = own.filter((column) => column.field === 'count');
  const means = own.filter((column) => column.field === 'mean');
  const rows: { count: number; sum: number }[] = [];
  const all = { count: 0, sum: 0 };
  const end = Math.floor(toNs / seriesIntervalNs);
  for (let i = Math.ceil(fromNs / seriesIntervalNs); i < end; i++) {
    const row = { count: 0, sum: 0 };
    counts.forEach(({ values }, k) => {
      if (values[i] === 0) return;
      row.count += values[i];
      row.sum += values[i] * means[k].values[i];
    });
    rows.push(row);
    all.count += row.count;
    all.sum += row.sum;
  }
  if (!isSteady(rows.map(({ count }) => count))) return null;
  const mean = all.sum / all.count;
  const perRow = all.count / rows.length;
  const e = batchMeans(rows.map(({ count, sum }) => mean + (sum - mean * count) / perRow));
  if (e === null || e.low === null || e.high === null || !(mean > 0)) return null;
  return (e.high - e.low) / 2 / mean;
}
