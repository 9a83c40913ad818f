/** Draws the what-if page's live charts: the current run's curves over those of its baseline. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Labels } from '../../../engine/metrics/index.ts';
import { isAvailable, REQUEST_METRIC, REQUESTS_METRIC } from '../../analyze/runs/outcome.ts';
import { POD_STARTUP_METRIC } from '../../analyze/runs/pods.ts';
import type { RunSoFar } from '../../run/create-run.ts';
import { type ChartAxis, type ChartSeries, lineChart } from './line-chart.ts';
import type { Picture } from './picture.ts';
import {
  faultSpans,
  type Grouping,
  leaderEvents,
  linesOf,
  outcomeOf,
  pointsOf,
} from './time-lines.ts';

interface Curve extends Grouping {
  readonly id: string;
  readonly title: string;
  readonly unit: 's' | '1/s';
}

const API_LATENCY = 'apiserver_request_duration_seconds';
const API_REQUESTS = 'apiserver_request_total';
const FSYNC = 'etcd_disk_wal_fsync_duration_seconds';

const all = (): string => 'all';

/** Whether an API call is for a single object and is not a list, watch or connect. */
function isShortCall({ verb, scope }: Labels): boolean {
  return scope === 'resource' && !/^(LIST|WATCH|CONNECT)$/.test(verb ?? '');
}

const CLUSTER: readonly Curve[] = [
  slowest('api', 'Slowest API call', API_LATENCY, (labels) => (isShortCall(labels) ? 'all' : '')),
  slowest('pods', 'Slowest pod start-up', POD_STARTUP_METRIC, all),
  answers('answers', 'API calls per second', API_REQUESTS, (labels) =>
    isAvailable(labels) ? 'succeeded' : 'failed',
  ),
  slowest('fsync', 'Slowest etcd fsync', FSYNC, all),
];

const ETCD: readonly Curve[] = [
  slowest('slowest', 'Slowest request', REQUEST_METRIC, all),
  { ...slowest('median', 'Median request', REQUEST_METRIC, all), field: 'p50' },
  answers('answers', 'Requests per second', REQUESTS_METRIC, outcomeOf),
  slowest('fsync', 'Slowest etcd fsync', FSYNC, all),
];

function slowest(id: string, title: string, metric: string, line: Grouping['line']): Curve {
  return { id, title, metric, line, field: 'max', merge: 'worst', unit: 's' };
}

function answers(id: string, title: string, metric: string, line: Grouping['line']): Curve {
  return { id, title, metric, line, field: 'rate', merge: 'add', unit: '1/s' };
}

/** The metrics that the live charts plot. */
export const LIVE_METRICS: readonly string[] = [
  ...new Set([...CLUSTER, ...ETCD].map(({ metric }) => metric)),
];

export interface LiveView {
  readonly now: RunSoFar;
  /** Null if there is no run to compare with. */
  readonly baseline: RunSoFar | null;
  /** The scenario's warm-up, during which caches fill. It is not plotted. */
  readonly warmupNs: number;
  readonly horizonNs: number;
  readonly kubernetes: boolean;
}

/** Returns one chart per curve. The set of charts stays the same throughout the run. */
export function liveLines({ now, baseline, kubernetes, ...times }: LiveView): Picture[] {
  const [from, to] = [times.warmupNs / NS_PER_S, times.horizonNs / NS_PER_S];
  const axis: ChartAxis = { label: 'simulated time', kind: 'linear', unit: 's', from, to };
  const curvesOf = (curve: Curve, run: RunSoFar): ChartSeries[] =>
    seriesOf(curve, run).map((one) => ({
      ...one,
      points: one.points.filter(({ x }) => x >= from),
    }));
  const spans = faultSpans(now.events);
  return (kubernetes ? CLUSTER : ETCD).map((curve) => {
    const before = baseline === null ? [] : curvesOf(curve, baseline);
    return lineChart({
      id: `live-${curve.id}`,
      title: curve.title,
      x: axis,
      y: { label: '', unit: curve.unit, kind: 'linear' },
      series: [
        ...curvesOf(curve, now),
        ...before.map((one) => ({ ...one, name: `${one.name}, baseline`, before: true })),
      ],
      spans,
      events: leaderEvents(now.events),
      dense: true,
      keyless: true,
    });
  });
}

function seriesOf(curve: Curve, run: RunSoFar): ChartSeries[] {
  const scale = curve.unit === 's' ? NS_PER_S : 1;
  return [...linesOf(run.series, curve)]
    .filter(([, values]) => values.some((value) => value > 0))
    .map(([name, values]) => ({ name, points: pointsOf(run, values, scale) }));
}
