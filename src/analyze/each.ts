/**
 * Evaluates thresholds that apply to each label value separately. The worst series decides the
 * verdict and is reported.
 *
 * A series with too few samples for the percentile passes if no sample exceeds the limit. The
 * number of such series is reported, because more samples might exceed it. A known metric with no
 * series also passes, because no such event occurred.
 */
import { compareText } from '../../engine/core/index.ts';
import type { Labels, MetricsResult, Selector } from '../../engine/metrics/index.ts';
import { isWorseFigure } from './expectation.ts';
import { logfmt } from './labels.ts';
import type { ThresholdResult, Verdict } from './thresholds.ts';

interface Series {
  readonly name: string;
  readonly labels: Labels;
}

/** Series of all runs that a selector matches, by the values of the labels, in order. */
export function seriesByLabels(
  runs: readonly { readonly metrics: MetricsResult }[],
  selector: Selector,
  each: readonly string[],
): readonly (readonly [string, ReadonlySet<Series>])[] {
  const groups = new Map<string, Set<Series>>();
  for (const { metrics } of runs) {
    for (const list of [metrics.tallies, metrics.counters, metrics.levels]) {
      for (const series of list) {
        if (!selector.matches(series)) continue;
        const key = logfmt(Object.fromEntries(each.map((l) => [l, series.labels[l] ?? ''])));
        const group = groups.get(key);
        if (group === undefined) groups.set(key, new Set([series]));
        else group.add(series);
      }
    }
  }
  return [...groups].sort(([a], [b]) => compareText(a, b));
}

/** Names of the labels of a metric, in any of its series; null where the runs do not know it. */
export function labelsOf(
  runs: readonly { readonly metrics: MetricsResult }[],
  name: string,
): ReadonlySet<string> | null {
  const all = runs.flatMap(({ metrics: { tallies, counters, levels } }) =>
    [...tallies, ...counters, ...levels].filter((series) => series.name === name),
  );
  return all.length === 0 ? null : new Set(all.flatMap(({ labels }) => Object.keys(labels)));
}

export interface JudgedSeries {
  /** `resource=pods verb=LIST`. */
  readonly labels: string;
  readonly result: ThresholdResult;
  /** Judged by the share of few samples, of which none is beyond the limit. */
  readonly thin: boolean;
}

const ORDER: readonly Verdict[] = ['fail', 'overloaded', 'inconclusive', 'pass', 'no-data'];

/** The worst of those that have data; null where none has. */
export function worstSeries(judged: readonly JudgedSeries[]): ThresholdResult | null {
  const known = judged.filter(({ result }) => result.verdict !== 'no-data');
  if (known.length === 0) return null;
  const thin = known.filter((series) => series.thin).length;
  let worst = known[0];
  for (const series of known) if (isWorse(series, worst)) worst = series;
  const { result, labels } = worst;
  const notes = [`worst of ${known.length}: ${labels}`];
  if (thin > 0) {
    notes.push(
      `${thin} of them have too few samples for ${result.statistic}, and no sample exceeds ` +
        'the limit',
    );
  }
  if (!worst.thin && result.note !== '') notes.push(result.note);
  return { ...result, verdict: verdictOf(worst), note: notes.join('; ') };
}

function verdictOf({ result, thin }: JudgedSeries): Verdict {
  return thin ? 'pass' : result.verdict;
}

function isWorse(a: JudgedSeries, b: JudgedSeries): boolean {
  const byVerdict = ORDER.indexOf(verdictOf(a)) - ORDER.indexOf(verdictOf(b));
  if (byVerdict !== 0) return byVerdict < 0;
  const { value, operator, limit } = a.result;
  const other = b.result.value;
  const [mine, theirs] = [a.result.sparse, b.result.sparse];
  if (value === null && other === null && mine && theirs) {
    return isWorseFigure(mine.estimate, theirs.estimate, operator, limit);
  }
  if (value === null || other === null) return other === null && value !== null;
  return isWorseFigure(value, other, operator, limit);
}
