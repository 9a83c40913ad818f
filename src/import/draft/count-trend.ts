/** Estimates growth from the number of stored objects over time. */

import { DAY_S, dailyText, type GrowthTrend, spanText } from '../kubernetes/growth/trend.ts';
import type { MetricSeries } from '../prometheus/series.ts';

const PARTS = 4;
/** An API server counts once a minute. */
const SECONDS_MIN = 20 * 60;
const RISE_MIN = 10;
/** A last rise below this share of the usual one means that the count has levelled off. */
const LAST_RISE_SHARE_MIN = 0.25;
/** The end of the time, which shows whether a rise goes on. */
const TAIL_SHARE = 0.2;
/** A last count this far above all earlier ones is more than noise. */
const RECORD_RATIO = 1.1;

/**
 * Compares the lowest count of each part of the time, so that neither a periodic clean-up nor a
 * single step looks like growth. `series` are the API servers' counts of one kind. Returns null if
 * they are too short or too sparse.
 */
export function countTrend(series: readonly MetricSeries[]): GrowthTrend | null {
  // An API server reports -1 while it cannot count.
  const points = series
    .flatMap(({ times, values }) => times.map((time, i) => ({ time, count: values[i] })))
    .filter(({ count }) => count >= 0)
    .sort((a, b) => a.time - b.time);
  const [first, last] = [points[0], points[points.length - 1]];
  const seconds = points.length === 0 ? 0 : last.time - first.time;
  if (!(seconds >= SECONDS_MIN)) return null;
  const lowest = (from: number, to: number): number =>
    points.reduce((low, { time, count }) => {
      const at = (time - first.time) / seconds;
      return at >= from && at <= to ? Math.min(low, count) : low;
    }, Infinity);
  const floors = Array.from({ length: PARTS }, (_, i) => lowest(i / PARTS, (i + 1) / PARTS));
  if (floors.includes(Infinity)) return null;
  const rates = floors.slice(1).map((floor, i) => ((floor - floors[i]) * PARTS) / seconds);
  const [least, usual, most] = rates.toSorted((a, b) => a - b);
  const tail = (last.count - lowest(1 - TAIL_SHARE, 1)) / (TAIL_SHARE * seconds);
  const seen = `counts of ${spanText(seconds)}`;
  // With a day in each part, a daily cycle cannot look like growth.
  const confidence = seconds >= PARTS * DAY_S ? 'high' : seconds >= 0.95 * DAY_S ? 'medium' : 'low';
  const goesOn = Math.min(rates[rates.length - 1], tail) >= LAST_RISE_SHARE_MIN * usual;
  if (usual * seconds >= RISE_MIN && goesOn) {
    const evidence = `${seen}, ${dailyText(Math.max(0, least))} to ${dailyText(most)} per day`;
    return { perSecond: usual, confidence: least > 0 ? confidence : 'low', evidence };
  }
  const peakBefore = points.reduce(
    (peak, { time, count }) =>
      time <= last.time - TAIL_SHARE * seconds ? Math.max(peak, count) : peak,
    0,
  );
  if (last.count <= RECORD_RATIO * peakBefore + RISE_MIN)
    return { perSecond: 0, confidence, evidence: seen };
  const evidence = `${seen}; if the rise at their end goes on, ${dailyText(tail)} more per day`;
  return { perSecond: 0, confidence: 'low', evidence, mayGrow: true };
}
