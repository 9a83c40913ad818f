/** The few figures that answer a question about each subject, with their 95 % intervals. */
import { NS_PER_S } from '../../engine/core/index.ts';
import { mergeHistograms, parseSelector } from '../../engine/metrics/index.ts';
import type { RunResult } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { bindingRate } from './binding-rate.ts';
import { REQUEST_METRIC } from './outcome.ts';
import { POD_STARTUP_METRIC } from './pods.ts';
import { independentOf } from './statistics/antithetic-pairs.ts';
import { estimate } from './statistics/estimate.ts';
import { sparseQuantile } from './statistics/sparse-quantile.ts';
import { type QuestionSubject, subjectsOf } from './subjects.ts';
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
  /** Its name on a screen. A figure without one is only in points.csv. */
  readonly label?: string;
}

export interface ShownFigure extends FigureValue {
  readonly name: string;
  readonly label: string;
  readonly unit: SubjectFigure['unit'];
}

export function electionsOf(runs: readonly RunResult[], fromNs: number): number {
  let elections = 0;
  for (const { metrics } of runs) {
    for (const event of metrics.events) {
      if (event.kind === 'elected' && event.timeNs >= fromNs) elections++;
    }
  }
  return elections;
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

/** The main figure of a subject comes first. */
export const SUBJECT_FIGURES: Readonly<Record<QuestionSubject, readonly SubjectFigure[]>> = {
  storage: [
    {
      name: 'write_p99',
      label: 'p99 of writes',
      title: 'Write latency, p99',
      unit: 's',
      measure: ofWrites((metric) => percentile(metric, 99)),
    },
    {
      name: 'write_p50',
      label: 'p50 of writes',
      title: 'Write latency, p50',
      unit: 's',
      measure: ofWrites((metric) => percentile(metric, 50)),
    },
    {
      name: 'writes',
      title: 'Writes per run',
      unit: '1',
      measure: ofWrites((metric) => statistic(metric, 'count')),
    },
    {
      name: 'etcd_read_p99',
      title: 'Read latency of direct etcd clients, p99',
      unit: 's',
      measure: percentile(`${REQUEST_METRIC}{op="range"}`, 99),
    },
    {
      name: 'leader_changes',
      label: 'etcd elections',
      title: 'Elections won in etcd',
      unit: '1',
      measure: perRun((run) => electionsOf([run], selectSegments(run.metrics.segments).fromNs)),
    },
  ],
  clock: [
    {
      name: 'rejected_401',
      label: 'calls rejected (401)',
      title: 'API calls rejected with 401',
      unit: '1',
      measure: clusterCount('apiserver_request_total{code="401"}'),
    },
    {
      name: 'leases_lost',
      label: 'leases lost',
      title: 'Leader leases lost',
      unit: '1',
      measure: clusterCount('wavetank_leader_election_lost_total'),
    },
  ],
  scheduler: [
    {
      name: 'pods_bound',
      label: 'pods bound',
      title: 'Pods bound per second while pods wait',
      unit: '1/s',
      measure: perRun(bindingRate),
    },
    {
      name: 'pod_startup_p99',
      label: 'p99 of start-up',
      title: 'Pod start-up, p99',
      unit: 's',
      measure: percentile(POD_STARTUP_METRIC, 99),
    },
    {
      name: 'pods_unscheduled',
      title: 'Pods without a node at the end',
      unit: '1',
      measure: perRun((run) => run.timeline?.counts.unscheduled ?? null),
    },
  ],
  operator: [
    {
      name: 'operator_wait_p99',
      label: 'p99 of operator wait',
      title: "Wait in an operator's work queue, p99",
      unit: 's',
      measure: percentile(`workqueue_queue_duration_seconds${OF_OPERATORS}`, 99),
    },
    {
      name: 'operator_backlog_max',
      label: 'keys in the backlog',
      title: 'Longest work queue of an operator',
      unit: '1',
      measure: statistic(`workqueue_depth${OF_OPERATORS}`, 'max'),
    },
  ],
};

/** The figures of these subjects that a screen shows, as far as the runs measured them. */
export function shownFigures(
  subjects: readonly QuestionSubject[],
  runs: readonly RunResult[],
): ShownFigure[] {
  return subjects
    .flatMap((subject) => SUBJECT_FIGURES[subject])
    .flatMap(({ name, label, unit, measure }) => {
      const value = label === undefined ? null : measure(runs);
      return label && value ? { name, label, unit, ...value } : [];
    });
}

/** The figures of what one scenario exercises. Its other rows have write latency and start-up. */
export function loadFigures(scenario: Scenario, runs: readonly RunResult[]): ShownFigure[] {
  const subjects = subjectsOf([scenario]).filter((subject) => subject !== 'storage');
  return shownFigures(subjects, runs).filter(({ name }) => name !== 'pod_startup_p99');
}
