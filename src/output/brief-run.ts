/** What `wavetank run` prints without --details: verdict, bottleneck, main results, cautions. */

import { NS_PER_S } from '../../engine/core/index.ts';
import {
  API_REQUESTS_METRIC,
  lostShare,
  type MetricSummary,
  POD_STARTUP_METRIC,
  type PointSummary,
  REQUEST_METRIC,
  REQUESTS_METRIC,
  type Summary,
  worstFirst,
} from '../analyze/index.ts';
import { sloTitle } from '../scenario/index.ts';
import {
  type Brief,
  type BriefOf,
  counted,
  firstOf,
  type Paragraphs,
  paragraphs,
  verdictParagraph,
} from './brief.ts';
import { requestKinds, warningText } from './build-report.ts';
import {
  availabilityOf,
  figureSpan,
  isUntested,
  metricsNamed,
  requestSpan,
  thresholdValue,
} from './figures.ts';
import { formatCount, formatPercent, formatSeconds, formatShare, NONE } from './format.ts';
import { limiterTexts } from './kubernetes-sections.ts';
import { type Block, left, lines, right, type Span, span, table } from './report.ts';
import { requestName, verdictSpan } from './sections.ts';
import { lostWorkTexts } from './work.ts';

type Parts = Brief['parts'];

/** One column of a sweep's table. */
interface BriefColumn {
  readonly head: string;
  readonly cell: (point: PointSummary) => Span;
}

export interface RunBriefOptions {
  /** The command that opens the full report. */
  readonly report: string;
  /** Cautions about things that make a real cluster do worse. They are printed first. */
  readonly optimistic: readonly string[];
  /** An experiment's own interpretation of its verdict. */
  readonly conclusion?: string;
  /** The result for each placement of the etcd leader, if the members differ. */
  readonly leaders?: readonly string[];
  /** Replaces the default columns of a sweep's table. */
  readonly columns?: readonly BriefColumn[];
  /** Printed below the table of a sweep. */
  readonly legend?: readonly string[];
}

export function runBrief(summary: Summary, options: RunBriefOptions): BriefOf {
  const { points, replications, name } = summary;
  const measured = formatSeconds((summary.horizonNs - summary.warmupNs) / NS_PER_S);
  const runs = `${counted(replications, 'run')} of ${measured}`;
  const size = points.length > 1 ? `${points.length} points, each with ${runs}` : runs;
  return (items) => ({
    title: `${name}: ${size}${summary.interrupted ? ', INTERRUPTED' : ''}`,
    parts: [
      verdictOf(summary),
      paragraphs('Leader', options.leaders ?? [], 'warn'),
      paragraphs('Not done', firstOf(lostWorkTexts(points), Math.ceil(items / 4)), 'warn'),
      paragraphs('Conclusion', options.conclusion ? [options.conclusion] : []),
      ...(points.length === 1 && options.columns === undefined
        ? pointParts(points[0], items)
        : sweepParts(summary, options, items)),
      ...cautionParts(summary, options.optimistic, Math.ceil(items / 4)),
      paragraphs('Details', [`add --details, or run: ${options.report}`], 'dim'),
    ],
  });
}

const SWEEP_COLUMNS_MAX = 4;

/** Builds the brief of `wavetank sweep`. Each of `figures` has one formatted value per point. */
export function sweepBrief(
  summary: Summary,
  figures: readonly { readonly name: string; readonly texts: readonly string[] }[],
  options: RunBriefOptions,
): BriefOf {
  const shown = figures.slice(0, SWEEP_COLUMNS_MAX);
  const columns = shown.map(({ texts }, i) => ({
    head: `[${i + 1}]`,
    cell: (point: PointSummary) => span(texts[summary.points.indexOf(point)]),
  }));
  const legend = firstOf(
    figures.map(({ name }, i) => `[${i + 1}] ${name}`),
    SWEEP_COLUMNS_MAX,
  );
  return runBrief(summary, { ...options, columns, legend });
}

function verdictOf({ points, interrupted }: Summary): Paragraphs {
  if (interrupted) return paragraphs('Verdict', ['None: the results are incomplete.'], 'warn');
  const all = points.flatMap(({ thresholds }) => thresholds.map(({ verdict }) => verdict));
  if (points.length === 1 || all.length === 0) return verdictParagraph(all, 'threshold');
  const worst = points.flatMap(({ thresholds }) => worstFirst(thresholds)[0]?.verdict ?? []);
  return verdictParagraph(worst, 'point');
}

function pointParts(point: PointSummary, items: number): Parts {
  const few = Math.ceil(items / 3);
  return [
    paragraphs('Bottleneck', bottleneckTexts(point)),
    ...thresholdParts(point, items),
    paragraphs('Pods', podTexts(point)),
    paragraphs('API', apiTexts(point)),
    paragraphs('Requests', firstOf(requestTexts(point), few)),
    paragraphs('Faults', firstOf(faultTexts(point), few)),
  ];
}

function bottleneckTexts(point: PointSummary): string[] {
  const [first, next] = point.bottlenecks.ranking.map(
    ({ name, utilization }) => `${name}, ${formatShare(utilization.mean)} busy.`,
  );
  if (first === undefined) return [];
  return [
    next === undefined ? first : `${first} Next: ${next}`,
    ...firstOf(limiterTexts(point), 1),
  ];
}

/** Tabulates the thresholds, worst first, with the reason for the worst verdict. */
function thresholdParts(point: PointSummary, items: number): Parts {
  const { thresholds } = point;
  if (thresholds.length === 0) return [];
  const sorted = worstFirst(thresholds);
  const windows = sorted.some(({ window }) => window !== 'all');
  const rows = sorted
    .slice(0, items)
    .map((t) => [
      verdictSpan(t.verdict),
      span(t.expect, 'strong'),
      span(thresholdValue(t)),
      ...(windows ? [span(t.window)] : []),
      span(sloTitle(t.metric), 'dim'),
    ]);
  const heads = [left('threshold'), left('expected'), right('value')];
  const columns = [...heads, ...(windows ? [left('window')] : []), left('metric')];
  const open = sorted.find(({ verdict, note }) => verdict !== 'pass' && note !== '');
  // A note that `Not done` has printed is not repeated.
  const isNew = open !== undefined && `${open.note}.` !== lostWorkTexts([point])[0];
  const untested = sorted.filter(isUntested);
  const note = `${counted(untested.length, 'threshold')} passed without samples: the load has no such requests.`;
  return [
    table(columns, rows),
    ...hiddenRows(sorted.length - rows.length, 'threshold'),
    paragraphs('Reason', isNew ? [`${open.expect}: ${open.note}.`] : []),
    paragraphs('Untested', untested.length === 0 ? [] : [note]),
  ];
}

export function hiddenRows(count: number, noun: string): Block[] {
  return count > 0 ? [lines([span(`and ${counted(count, `more ${noun}`)}`, 'dim')])] : [];
}

/** Formats ', p50 2 ms, p99 7 ms', omitting percentiles that have too few samples. */
function percentiles(of: (figure: 'p50' | 'p99') => Span, name = ''): string {
  const known = (['p50', 'p99'] as const).filter((figure) => of(figure).text !== NONE);
  return known.map((figure) => `, ${name}${figure} ${of(figure).text}`).join('');
}

function startupOf(point: PointSummary): MetricSummary | undefined {
  return metricsNamed(point, POD_STARTUP_METRIC).find(({ labels }) => labels.kind === 'stateless');
}

function podTexts(point: PointSummary): string[] {
  const { pods } = point;
  if (pods === undefined) return [];
  const problems = Object.entries({
    unscheduled: pods.unscheduled,
    'still starting': pods.starting,
    rejected: pods.rejected,
    failed: pods.failed,
    'never created': pods.notCreated,
  }).flatMap(([word, count]) => (count > 0 ? [`, ${formatCount(count)} ${word}`] : []));
  const startup = startupOf(point);
  const times = startup
    ? percentiles((figure) => figureSpan(startup, figure, point.runs.length), 'start-up ')
    : '';
  const counts = `${formatCount(pods.created)} created, ${formatCount(pods.started)} started`;
  return [`${counts}${problems.join('')}${times}.`];
}

function apiTexts(point: PointSummary): string[] {
  let rate = 0;
  let errors = 0;
  for (const { estimates, labels } of metricsNamed(point, API_REQUESTS_METRIC)) {
    rate += estimates.rate?.mean ?? 0;
    if (labels.code === '429' || labels.code.startsWith('5')) errors += estimates.count?.mean ?? 0;
  }
  if (rate === 0) return [];
  return [`${formatCount(rate)} calls per second; ${formatCount(errors)} returned 429 or 5xx.`];
}

function succeeded(point: PointSummary, metric: MetricSummary): string {
  const share = availabilityOf(point, REQUESTS_METRIC, metric.labels);
  return share === null ? NONE : formatPercent(share);
}

function requestTexts(point: PointSummary): string[] {
  return metricsNamed(point, REQUEST_METRIC)
    .filter(({ pooled }) => (pooled.count ?? 0) > 0)
    .map((metric) => {
      const rate = requestSpan(point, metric, 'rate').text;
      const times = percentiles((figure) => requestSpan(point, metric, figure));
      const work = point.work?.find(({ load }) => load === metric.labels.workload);
      const lost = work === undefined ? 0 : lostShare(work);
      const outcome =
        lost > 0 ? `${formatShare(lost)} failed or stuck` : `${succeeded(point, metric)} succeeded`;
      const scope = lost > 0 && times !== '' ? ' (successes only)' : '';
      return `${requestName(metric)}: ${rate}, ${outcome}${times}${scope}.`;
    });
}

function faultTexts({ outages, runs }: PointSummary): string[] {
  return [...new Set(outages.map(({ fault }) => fault))].map((fault) => {
    let [failed, elections, gapNs] = [0, 0, 0];
    for (const outage of outages.filter((one) => one.fault === fault)) {
      for (const count of Object.values(outage.failed)) failed += count;
      elections += outage.elections;
      gapNs = Math.max(gapNs, outage.longestGapNs || 0);
    }
    const mean = (total: number): string => formatCount(total / runs.length);
    const gap = `up to ${formatSeconds(gapNs / NS_PER_S)} without a success`;
    return `${fault}: ${gap}; failed requests: ${mean(failed)}; elections: ${mean(elections)}.`;
  });
}

/**
 * Returns pod start-up columns if any pod started, or else those of the first etcd request kind.
 */
function defaultColumns(summary: Summary): BriefColumn[] {
  const none = span(NONE, 'dim');
  if (summary.points.some((point) => (point.pods?.started ?? 0) > 0)) {
    const median = (point: PointSummary): Span => {
      const startup = startupOf(point);
      return startup === undefined ? none : figureSpan(startup, 'p50', point.runs.length);
    };
    return [
      { head: 'pods started', cell: ({ pods }) => (pods ? span(formatCount(pods.started)) : none) },
      { head: 'start-up p50', cell: median },
    ];
  }
  const [kind] = requestKinds(summary);
  if (kind === undefined) return [];
  return (['rate', 'p50', 'p99'] as const).map((figure) => ({
    head: `${kind.labels.op} ${figure}`,
    cell: (point) => {
      const all = metricsNamed(point, REQUEST_METRIC);
      const metric = all.find(({ labelText }) => labelText === kind.labelText);
      return metric === undefined ? none : requestSpan(point, metric, figure);
    },
  }));
}

/** Picks evenly spaced sweep points, plus the first with the worst verdict unless all pass. */
function pointsShown(points: readonly PointSummary[], items: number): PointSummary[] {
  if (points.length <= items + 1) return [...points];
  const [worst] = worstFirst(
    points.flatMap(({ thresholds }, index) =>
      thresholds.map(({ verdict }) => ({ verdict, index })),
    ),
  );
  const step = (points.length - 1) / Math.max(1, items - 1);
  const indexes = Array.from({ length: items }, (_, i) => Math.round(i * step));
  if (worst !== undefined && worst.verdict !== 'pass') indexes.push(worst.index);
  return points.filter((_, index) => indexes.includes(index));
}

function pointVerdict({ thresholds, overload }: PointSummary): Span {
  const verdict = worstFirst(thresholds)[0]?.verdict;
  if (overload.overloaded && verdict !== 'fail') return verdictSpan('overloaded');
  return verdict === undefined ? span(NONE, 'dim') : verdictSpan(verdict);
}

function sweepParts(summary: Summary, options: RunBriefOptions, items: number): Parts {
  const { axes, points } = summary;
  const columns = options.columns ?? defaultColumns(summary);
  const shown = pointsShown(points, items);
  const rows = shown.map((point) => [
    ...axes.map((axis) => span(String(point.axes[axis] ?? NONE), 'strong')),
    ...columns.map(({ cell }) => cell(point)),
    pointVerdict(point),
  ]);
  const heads = [...axes.map(left), ...columns.map(({ head }) => right(head)), left('verdict')];
  const busiest = points.flatMap(({ bottlenecks }) => bottlenecks.ranking.slice(0, 1));
  const [top] = [...busiest].sort((a, b) => b.utilization.mean - a.utilization.mean);
  const bottleneck = (top ? [top] : []).map(({ name, utilization }) => {
    const where = `${busiest.filter((one) => one.name === name).length} of ${points.length} points`;
    return `${name}, up to ${formatShare(utilization.mean)} busy (the busiest resource at ${where}).`;
  });
  const [miss] = worstFirst(points.flatMap(({ thresholds }) => thresholds));
  const reason = (miss && miss.verdict !== 'pass' ? [miss] : []).map(
    (t) =>
      `${sloTitle(t.metric)}: expected ${t.expect}, got ${thresholdValue(t)}${t.note && ` (${t.note})`}.`,
  );
  return [
    paragraphs('Reason', reason),
    paragraphs('Bottleneck', bottleneck),
    table(heads, rows),
    ...hiddenRows(points.length - shown.length, 'point'),
    paragraphs('Columns', options.legend ?? [], 'dim'),
  ];
}

function cautionParts(summary: Summary, optimistic: readonly string[], items: number): Parts {
  const warnings = summary.warnings.map(
    (warning) =>
      `${warningText(summary, warning)
        .replace(/\.( \(.*\))$/, '$1')
        .replace(/\.?$/, '.')} ${warning.hint}`,
  );
  const directed = summary.conditions.filter((text) => optimistic.includes(text));
  const cautions = [
    ...directed,
    ...summary.conditions.filter((text) => !optimistic.includes(text)),
  ];
  return [
    paragraphs('Warning', firstOf(warnings, items), 'warn'),
    paragraphs('Caution', firstOf(cautions, Math.min(items, Math.max(2, directed.length)))),
  ];
}
