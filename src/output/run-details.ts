/** The details of a run: one point in detail, or an experiment as a table of points. */

import { groupBy, isAntitheticSeed, NS_PER_S } from '../../engine/core/index.ts';
import {
  isMiss,
  logfmt,
  type MetricSummary,
  overloadedSince,
  type PointSummary,
  REQUESTS_METRIC,
  type Summary,
  VALIDATED_CONDITIONS,
} from '../analyze/index.ts';
import {
  type Cell,
  right,
  type Section,
  span,
  type TableColumn,
  table,
  textPlot,
} from './answer.ts';
import { causesSection } from './causes.ts';
import { healthSection } from './diagnosis/check-rows.ts';
import { metricLabel } from './diagnosis/threshold-label.ts';
import {
  availabilityOf,
  figureValue,
  p99Spread,
  requestKinds,
  requestOf,
  requestSpan,
} from './figures.ts';
import { formatCount, formatPercent, formatSeconds, formatShare, NONE } from './format.ts';
import { kubernetesSections, POD_HEADS, podSpans } from './kubernetes-sections.ts';
import { plot } from './plot.ts';
import {
  componentsSection,
  faultsSection,
  pointVerdict,
  requestName,
  requestsSection,
  stagesSection,
  thresholdsSection,
  utilizationSection,
} from './sections.ts';
import { storeSections } from './store-text.ts';
import { workSection } from './work.ts';

/** The most request kinds that get their own columns in an experiment's table. */
const REQUESTS_SHOWN = 3;

export function runSections(summary: Summary): Section[] {
  return summary.points.length === 1 ? pointSections(summary.points[0]) : experiment(summary);
}

export function runFacts(summary: Summary): string[] {
  const validated = `Validated against: ${VALIDATED_CONDITIONS}.`;
  return [summary.description, factsOf(summary), validated].filter(Boolean);
}

function factsOf(summary: Summary): string {
  const measured = (summary.horizonNs - summary.warmupNs) / NS_PER_S;
  const points = summary.points.length;
  return [
    `wavetank ${summary.version}`,
    `seed ${summary.seed}`,
    ...(points > 1 ? [`${points} points`] : []),
    replicationsOf(summary),
    `${formatSeconds(measured)} after ${formatSeconds(summary.warmupNs / NS_PER_S)} of warm-up`,
    `${formatCount(summary.eventCount)} events`,
    ...(summary.interrupted ? ['INTERRUPTED'] : []),
  ].join(' · ');
}

function replicationsOf({ replications, points }: Summary): string {
  const isPaired = points.some(({ runs }) => runs.some(({ seed }) => isAntitheticSeed(seed)));
  const word = replications === 1 ? 'replication' : 'replications';
  return `${replications} ${word}${isPaired ? ' in antithetic pairs' : ''}`;
}

function pointSections(point: PointSummary): Section[] {
  return [
    ...thresholdsSection(point.thresholds),
    ...healthSection(point),
    ...workSection([point]),
    ...kubernetesSections(point),
    ...requestsSection(point),
    ...stagesSection(point),
    ...utilizationSection(point),
    causesSection(point.causes),
    ...storeSections(point.store),
    ...faultsSection(point),
    ...componentsSection(point),
  ];
}

function experiment(summary: Summary): Section[] {
  return [
    ...pointsSection(summary),
    ...curveSection(summary),
    ...experimentThresholds(summary),
    ...workSection(summary.points),
  ];
}

function pointsSection(summary: Summary): Section[] {
  const kinds = requestKinds(summary).slice(0, REQUESTS_SHOWN);
  const columns: (TableColumn | string)[] = summary.axes.map((axis) => right(axis));
  for (const kind of kinds) {
    const name = kinds.length > 1 ? `${requestName(kind)} ` : '';
    columns.push(right(`${name}rate`), right(`${name}succeeded`), right(`${name}p50`));
    columns.push(right(`${name}p99`), right('95 % CI'));
  }
  const withPods = summary.points.some((point) => point.pods !== undefined);
  if (withPods) columns.push(...POD_HEADS.map(right));
  columns.push('busiest', right('busy'), 'verdict');
  const rows = summary.points.map((point) => [
    ...summary.axes.map((axis) => span(String(point.axes[axis] ?? NONE), 'strong')),
    ...kinds.flatMap((kind) => spansOfRequest(point, kind)),
    ...(withPods ? podSpans(point) : []),
    ...lastSpans(point),
  ]);
  return [{ title: 'Points', blocks: [table(columns, rows)] }];
}

function spansOfRequest(point: PointSummary, kind: MetricSummary): Cell[] {
  const runs = point.runs.length;
  const metric = requestOf(point, kind);
  if (metric === undefined)
    return ['rate', 'succeeded', 'p50', 'p99', ''].map(() => span(NONE, 'dim'));
  const availability = availabilityOf(point, REQUESTS_METRIC, metric.labels);
  const p99 = requestSpan(point, metric, 'p99');
  return [
    requestSpan(point, metric, 'rate'),
    availability === null ? NONE : formatPercent(availability),
    requestSpan(point, metric, 'p50'),
    p99,
    span(p99.text === NONE ? '' : p99Spread(metric, runs), 'dim'),
  ];
}

function lastSpans(point: PointSummary): Cell[] {
  const [first] = point.bottlenecks.ranking;
  return [
    first?.name ?? NONE,
    first === undefined ? NONE : formatShare(first.utilization.mean),
    pointVerdict(point),
  ];
}

/** Plots p99 latency against the swept parameter, given one axis and at least three points. */
function curveSection(summary: Summary): Section[] {
  if (summary.axes.length !== 1 || summary.points.length < 3) return [];
  const [axis] = summary.axes;
  const [kind] = requestKinds(summary);
  if (kind === undefined) return [];
  const values = summary.points.map((point) => {
    const metric = requestOf(point, kind);
    const steady =
      metric !== undefined && overloadedSince(point.overload, metric.labelText) === Infinity;
    return steady ? figureValue(metric, 'p99', point.runs.length) : null;
  });
  const drawn = plot({
    title: `p99 of ${requestName(kind)}`,
    labels: summary.points.map((point) => String(point.axes[axis] ?? '')),
    values,
    axis,
    format: formatSeconds,
  });
  return [{ title: 'Curve', blocks: [textPlot(drawn)] }];
}

/** Tabulates, for each threshold, how many sweep points pass and the first that does not. */
function experimentThresholds(summary: Summary): Section[] {
  const groups = groupBy(
    summary.points.flatMap((point) => point.thresholds.map((threshold) => ({ threshold, point }))),
    ({ threshold }) => [threshold.metric, threshold.expect, threshold.window].join(' '),
  );
  const rows = [...groups.values()].map((group) => {
    const passed = group.filter(({ threshold }) => threshold.verdict === 'pass').length;
    const broken = group.find(({ threshold }) => isMiss(threshold.verdict));
    const [{ threshold }] = group;
    return [
      span(`${passed} of ${group.length}`, broken ? 'bad' : passed > 0 ? 'good' : 'dim'),
      span(threshold.expect, 'strong'),
      threshold.window,
      span(metricLabel(threshold.metric), 'dim'),
      broken === undefined ? '' : logfmt(broken.point.axes),
    ];
  });
  const columns = ['passes at', 'expected', 'window', 'metric', 'first miss'];
  return [{ title: 'Thresholds', blocks: [table(columns, rows)] }];
}
