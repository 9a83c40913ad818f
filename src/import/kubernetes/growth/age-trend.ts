/**
 * Estimates growth from the ages of the objects that exist. A dump shows no deletions, so a kind
 * that is kept for a week looks like one that began to grow a week ago. The age of the cluster or
 * of the CRD decides between the two, and the confidence says how well.
 */
import { average } from '../../../../engine/core/index.ts';
import { DAY_S, dailyText, type GrowthTrend, HOUR_S, spanText, WEEK_S } from './trend.ts';

/** Fewer objects show no trend. */
export const OBJECTS_MIN = 30;
const PARTS = 8;
/** A weekend can leave this many parts of a week without new objects. */
const IDLE_PARTS_MAX = 2;
/** A part with more than this multiple of the median has an install or a migration in it. */
const BURST_RATIO = 4;
/** The shares of the objects, newest first, among which steady creation is looked for. */
const SHARES = [1, 0.99, 0.95, 0.9, 0.8, 0.6, 0.4, 0.2, 0.1, 0.05];
/** Objects from this share of the time in which the kind existed show that none expire. */
const COVERED_SHARE_MIN = 0.8;
/** A week, and a day for the clean-up to run. */
const RETENTION_S_MAX = WEEK_S + DAY_S;
/** Where objects are replaced over time, young ones outnumber old ones at least by this much. */
const TURNOVER_RATIO = 2.5;

interface Steady {
  readonly seconds: number;
  /** Objects per second in each part of that time, newest first and without bursts. */
  readonly rates: readonly number[];
  /** Whether the newest part is a burst, which could also be the start of a faster growth. */
  readonly endsInBurst: boolean;
}

/** The longest time up to now in which objects were created all along. `ages` ascend. */
function steadyOf(ages: readonly number[]): Steady | null {
  for (const share of SHARES) {
    const newest = ages.slice(0, Math.floor(share * ages.length));
    const seconds = newest.at(-1) ?? 0;
    if (newest.length < OBJECTS_MIN || seconds < HOUR_S / 2) return null;
    const rates = new Array<number>(PARTS).fill(0);
    for (const age of newest)
      rates[Math.min(PARTS - 1, Math.floor((PARTS * age) / seconds))] += PARTS / seconds;
    const median = rates.toSorted((a, b) => a - b)[PARTS / 2];
    const isIdle = (rate: number): boolean => rate <= median / (2 * BURST_RATIO);
    const hasStopped = isIdle(rates[0]) && seconds > 3 * WEEK_S;
    if (hasStopped || rates.filter(isIdle).length > IDLE_PARTS_MAX) continue;
    const isBurst = (rate: number): boolean => rate > BURST_RATIO * median;
    return {
      seconds,
      rates: rates.map((rate) => (isBurst(rate) ? median : rate)),
      endsInBurst: isBurst(rates[0]),
    };
  }
  return null;
}

/**
 * `kindSeconds` is how long the kind could have existed, or NaN. `isKept` says that Kubernetes
 * itself never deletes these objects. Returns null if they were created at a few moments only.
 */
export function ageTrend(
  ages: readonly number[],
  kindSeconds: number,
  isKept: boolean,
): GrowthTrend | null {
  const steady = steadyOf(ages);
  if (steady === null) return null;
  const { seconds, rates, endsInBurst } = steady;
  const [newer, older] = [rates.slice(0, PARTS / 2), rates.slice(PARTS / 2)].map(average);
  const perSecond = (newer + older) / 2;
  const seen = `creation times of ${spanText(seconds)}`;
  const isCovered = seconds >= DAY_S && seconds >= COVERED_SHARE_MIN * kindSeconds;
  const unsure = (rate: number, doubt: string): GrowthTrend => ({
    perSecond: rate,
    confidence: 'low',
    evidence: `${seen}; ${doubt}`,
  });
  if (!isCovered && !isKept && seconds <= RETENTION_S_MAX) {
    return {
      ...unsure(0, `if nothing deletes older ones, ${dailyText(perSecond)} more per day`),
      mayGrow: true,
    };
  }
  if (endsInBurst || newer > TURNOVER_RATIO * older) {
    const latest = ages.filter((age) => age < seconds / PARTS).length / (seconds / PARTS);
    if (isKept) return unsure(latest, 'the rate has risen, and no TTL is set');
    return unsure(older, `if the newest ones also stay, ${dailyText(latest)} per day`);
  }
  if (!isCovered) {
    return unsure(
      perSecond,
      `${isKept ? 'no TTL is set, but ' : ''}a clean-up of older ones would look the same`,
    );
  }
  const range = `${dailyText(Math.min(...rates))} to ${dailyText(Math.max(...rates))} per day`;
  return { perSecond, confidence: 'medium', evidence: `${seen}, ${range}` };
}
