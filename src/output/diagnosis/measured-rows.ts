/** The main results of a point, for the rows of an answer that no threshold judges. */

import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import type { MetricSummary } from '../../analyze/figures/measured.ts';
import { REQUEST_METRIC, REQUESTS_METRIC } from '../../analyze/runs/outcome.ts';
import { API_REQUESTS_METRIC, POD_STARTUP_METRIC } from '../../analyze/runs/pods.ts';
import { lostShare } from '../../analyze/runs/work.ts';
import type { Span } from '../answer.ts';
import { availabilityOf, figureSpan, metricsNamed, requestSpan } from '../figures.ts';
import { formatPercent, formatRounded, formatShare, formatWhole, NONE } from '../format.ts';
import { requestName } from '../sections.ts';
import { useRows } from './asked-figures.ts';
import type { CheckRow } from './check-rows.ts';

/** 'p50 2 ms' and 'p99 7 ms', without the percentiles that have too few samples. */
function percentiles(of: (figure: 'p50' | 'p99') => Span, name = ''): string[] {
  const known = (['p50', 'p99'] as const).filter((figure) => of(figure).text !== NONE);
  return known.map((figure) => `${name}${figure} ${of(figure).text}`);
}

function row(name: string, value: string, remarks: readonly string[]): CheckRow {
  return { state: null, name, value, remark: remarks.join(', ') };
}

function startupOf(point: PointSummary): MetricSummary | undefined {
  return metricsNamed(point, POD_STARTUP_METRIC).find(({ labels }) => labels.kind === 'stateless');
}

function podRows(point: PointSummary): CheckRow[] {
  const { pods } = point;
  if (pods === undefined || pods.created + pods.notCreated === 0) return [];
  const problems = Object.entries({
    unscheduled: pods.unscheduled,
    'still starting': Math.round(pods.starting),
    rejected: pods.rejected,
    failed: pods.failed,
    'never created': pods.notCreated,
  }).flatMap(([word, count]) => (count > 0 ? [`${formatWhole(count)} ${word}`] : []));
  const startup = startupOf(point);
  const times = startup
    ? percentiles((figure) => figureSpan(startup, figure, point.runs.length), 'start-up ')
    : [];
  const started = `${formatWhole(pods.started)} of ${formatWhole(pods.created)}`;
  return [row('pods started', started, [...problems, ...times])];
}

function apiRows(point: PointSummary): CheckRow[] {
  let rate = 0;
  let errorRate = 0;
  for (const { estimates, labels } of metricsNamed(point, API_REQUESTS_METRIC)) {
    rate += estimates.rate?.mean ?? 0;
    if (labels.code === '429' || labels.code.startsWith('5'))
      errorRate += estimates.rate?.mean ?? 0;
  }
  if (rate === 0) return [];
  const share = errorRate === 0 ? 'none' : formatRounded(errorRate / rate, 'ratio');
  return [row('API calls', formatRounded(rate, '1/s'), [`${share} returned 429 or 5xx`])];
}

function succeeded(point: PointSummary, metric: MetricSummary): string {
  const share = availabilityOf(point, REQUESTS_METRIC, metric.labels);
  return share === null ? NONE : formatPercent(share);
}

function requestRows(point: PointSummary): CheckRow[] {
  return metricsNamed(point, REQUEST_METRIC)
    .filter(({ pooled }) => (pooled.count ?? 0) > 0)
    .map((metric) => {
      const times = percentiles((figure) => requestSpan(point, metric, figure));
      const work = point.work?.find(({ load }) => load === metric.labels.workload);
      const lost = work === undefined ? 0 : lostShare(work);
      const outcome =
        lost > 0 ? `${formatShare(lost)} failed or stuck` : `${succeeded(point, metric)} succeeded`;
      const scope = lost > 0 && times.length > 0 ? ' (successes only)' : '';
      const remarks = times.length === 0 ? [outcome] : [outcome, times.join(', ') + scope];
      return row(requestName(metric), requestSpan(point, metric, 'rate').text, remarks);
    });
}

export function measuredRows(point: PointSummary): CheckRow[] {
  return [...requestRows(point), ...podRows(point), ...apiRows(point), ...useRows(point)];
}
