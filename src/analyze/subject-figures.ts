/** The few figures that answer a question about each subject, with their 95 % intervals. */
import { NS_PER_S } from '../../engine/core/index.ts';
import { mergeHistograms, parseSelector } from '../../engine/metrics/index.ts';
import type { RunResult } from '../run/index.ts';
import { bindingRate } from './binding-rate.ts';
import { REQUEST_METRIC } from './outcome.ts';
import { POD_STARTUP_METRIC } from './pods.ts';
import { independentOf } from './statistics/antithetic-pairs.ts';
import { estimate } from './statistics/estimate.ts';
import { sparseQuantile } from './statistics/sparse-quantile.ts';
import type { QuestionSubject } from './subjects.ts';
import { electionsOf } from './summary.ts';
import { match } from './verdicts/matched-series.ts';
import { figureValues } from './verdicts/thresholds.ts';
import { selectSegments } from './verdicts/window.ts';

/** Durations are in seconds. A bound is null if the samples give none. */
export interface FigureValue {
  readonly value: number;
  readonly low: number | null;
  readonly high: number | null;
}

/** Takes the runs of one point. Null if they did not measure the figure. */
type Measure = (runs: readonly RunResult[]) => FigureValue | null;

export interface SubjectFigure {
  readonly name: string;
  readonly title: string;
  readonly unit: 's' | '1/s' | '1';
  readonly measure: Measure;
}

/** No figure here can be negative, but a Student interval can. */
function meanOf(values: readonly (number | null)[]): FigureValue | null {
  const found = estimate(values);
  return found && { value: found.mean, low: found.low && Math.max(0, found.low), high: found.high };
}

function perRun(of: (run: RunResult) => number | null): Measure {
  return (runs) => meanOf(independentOf(runs)(runs.map(of)));
}

function statistic(metric: string, word: string): Measure {
  return (runs) => meanOf(figureValues(metric, word, runs).values);
}

/** A cluster has no series for an event that never occurred. */
function clusterCount(metric: string): Measure {
  return perRun((run) => run.timeline && (figureValues(metric, 'count', [run]).values[0] ?? 0));
}

/** The mean over several runs that each have enough samples, or else of the pooled samples. */
function percentile(metric: string, percent: number): Measure {
  return (runs) => {
    const { values } = figureValues(metric, `p${percent}`, runs);
    if (values.length > 1 && !values.includes(null)) return meanOf(values);
    const { matches } = parseSelector(metric);
    const matched = runs.map((run) => match(run.metrics, matches));
    const data = mergeHistograms(matched.flatMap((one) => (one.kind === 'tally' ? one.data : [])));
    if (data.total === 0) return null;
    const { estimate: value, low, high } = sparseQuantile(data, percent / 100, 1, NS_PER_S);
    return { value, low, high };
  };
}

const API_WRITES = 'apiserver_request_duration_seconds{verb=~"POST|PUT|PATCH|APPLY|DELETE"}';
const ETCD_WRITES = `${REQUEST_METRIC}{op=~"put|txn|delete"}`;
const OF_OPERATORS = '{component=~"operator/.*"}';

function ofWrites(measure: (metric: string) => Measure): Measure {
  return (runs) => measure(runs[0]?.timeline ? API_WRITES : ETCD_WRITES)(runs);
}

function figure(
  name: string,
  title: string,
  unit: SubjectFigure['unit'],
  measure: Measure,
): SubjectFigure {
  return { name, title, unit, measure };
}

/** The main figure of a subject comes first. */
export const SUBJECT_FIGURES: Readonly<Record<QuestionSubject, readonly SubjectFigure[]>> = {
  storage: [
    figure(
      'write_p99',
      'Write latency, p99',
      's',
      ofWrites((metric) => percentile(metric, 99)),
    ),
    figure(
      'write_p50',
      'Write latency, p50',
      's',
      ofWrites((metric) => percentile(metric, 50)),
    ),
    figure(
      'writes',
      'Writes per run',
      '1',
      ofWrites((metric) => statistic(metric, 'count')),
    ),
    figure(
      'etcd_read_p99',
      'Read latency of direct etcd clients, p99',
      's',
      percentile(`${REQUEST_METRIC}{op="range"}`, 99),
    ),
    figure(
      'leader_changes',
      'Elections won in etcd',
      '1',
      perRun((run) => electionsOf([run], selectSegments(run.metrics.segments).fromNs)),
    ),
  ],
  clock: [
    figure(
      'rejected_401',
      'API calls rejected with 401',
      '1',
      clusterCount('apiserver_request_total{code="401"}'),
    ),
    figure(
      'leases_lost',
      'Leader leases lost',
      '1',
      clusterCount('wavetank_leader_election_lost_total'),
    ),
  ],
  scheduler: [
    figure('pods_bound', 'Pods bound per second while pods wait', '1/s', perRun(bindingRate)),
    figure('pod_startup_p99', 'Pod start-up, p99', 's', percentile(POD_STARTUP_METRIC, 99)),
    figure(
      'pods_unscheduled',
      'Pods without a node at the end',
      '1',
      perRun((run) => run.timeline?.counts.unscheduled ?? null),
    ),
  ],
  operator: [
    figure(
      'operator_wait_p99',
      "Wait in an operator's work queue, p99",
      's',
      percentile(`workqueue_queue_duration_seconds${OF_OPERATORS}`, 99),
    ),
    figure(
      'operator_backlog_max',
      'Longest work queue of an operator',
      '1',
      statistic(`workqueue_depth${OF_OPERATORS}`, 'max'),
    ),
  ],
};
