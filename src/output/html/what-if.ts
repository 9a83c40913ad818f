/** Builds the headline values and detail charts of a finished run for the what-if page. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { figureValues } from '../../analyze/runs/figure-values.ts';
import { REQUEST_METRIC } from '../../analyze/runs/outcome.ts';
import { POD_STARTUP_METRIC } from '../../analyze/runs/pods.ts';
import { lostShare, lostWorkText } from '../../analyze/runs/work.ts';
import { headroomOf } from '../../analyze/verdicts/headroom.ts';
import type { RunResult } from '../../run/result.ts';
import { type FormatUnit, formatBytes, formatShare, formatValue } from '../format.ts';
import { busyBars } from './busy-bars.ts';
import type { ReportPoint } from './inputs.ts';
import type { Picture } from './picture.ts';
import { spectra } from './spectra.ts';
import { stageBars } from './stage-bars.ts';
import { storePictures } from './store-chart.ts';
import { topology } from './topology.ts';

export interface HeadFigure {
  readonly name: string;
  readonly text: string;
  readonly value: number | null;
  readonly unit?: FormatUnit;
  readonly better: 'lower' | 'higher';
  /** The value's subject if that can change (the busiest resource), or why there is no value. */
  readonly of: string;
  /** Describes the work that failed or is stuck, if there is any. */
  readonly lost?: string;
}

type Asked = readonly [
  name: string,
  metric: string,
  word: string,
  unit: FormatUnit,
  better: HeadFigure['better'],
];

const SHORT_CALLS =
  'apiserver_request_duration_seconds{scope="resource",verb!~"LIST|WATCH|CONNECT"}';

const CLUSTER: readonly Asked[] = [
  ['API latency, p90', SHORT_CALLS, 'p90', 's', 'lower'],
  ['Pod start-up, median', POD_STARTUP_METRIC, 'p50', 's', 'lower'],
  ['Pods started', POD_STARTUP_METRIC, 'rate', '1/s', 'higher'],
  ['API calls succeeded', 'rest_client_requests_total', 'availability', 'ratio', 'higher'],
];

const ETCD: readonly Asked[] = [
  ['Request, median', REQUEST_METRIC, 'p50', 's', 'lower'],
  ['Request latency, p99', REQUEST_METRIC, 'p99', 's', 'lower'],
];

/** Returns the fraction of work completed. For a cluster, it uses the worst kind of work. */
function workFigure({ work = [] }: PointSummary, cluster: boolean): HeadFigure {
  const value = work.length === 0 ? null : 1 - lostShare(...(cluster ? work.slice(0, 1) : work));
  const name = cluster ? 'Offered work done' : 'Requests succeeded';
  const of = value === null ? 'no work was offered' : '';
  const lost = value !== null && value < 1 ? { lost: lostWorkText(work[0]) } : {};
  return {
    name,
    text: formatValue(value, 'ratio'),
    value,
    unit: 'ratio',
    better: 'higher',
    of,
    ...lost,
  };
}

/** Returns the headline values. Runs of one kind get the same set, so they can be compared. */
export function headFigures(run: RunResult, summary: PointSummary, cluster: boolean): HeadFigure[] {
  const figures = (cluster ? CLUSTER : ETCD).map(
    ([name, metric, word, unit, better]): HeadFigure => {
      const [value] = figureValues(metric, word, [run]).values;
      const of = value === null ? 'too few samples' : '';
      return { name, text: formatValue(value, unit), value, unit, better, of };
    },
  );
  figures.push(workFigure(summary, cluster));
  const [busiest] = summary.bottlenecks.ranking;
  if (busiest === undefined) return figures;
  const { mean } = busiest.utilization;
  const text = formatShare(mean);
  return [
    ...figures,
    { name: 'Busiest', text, value: mean, unit: 'ratio', better: 'lower', of: busiest.name },
  ];
}

/** Returns the peak memory of the fullest host, if any host accounts for its memory. */
export function memoryFigures(summary: PointSummary, scenario: Scenario): HeadFigure[] {
  const [fullest] = headroomOf(summary, scenario).flatMap(({ kind, name, used }) => {
    const host = scenario.hosts.find((one) => one.name === name);
    return kind === 'memory' && host && used > 0 ? [{ used, bytes: host.memoryBytes }] : [];
  });
  if (fullest === undefined) return [];
  const value = fullest.used * fullest.bytes;
  const of = `${formatShare(fullest.used)} of ${formatBytes(fullest.bytes)}`;
  return [
    {
      name: 'Host memory, peak',
      text: formatBytes(value),
      value,
      unit: 'bytes',
      better: 'lower',
      of,
    },
  ];
}

/** Returns the detail charts for one point, or for a baseline and the run compared with it. */
export function closerPictures(points: readonly ReportPoint[]): Picture[] {
  const now = points[points.length - 1];
  return [
    ...stageBars(points),
    ...topology(now, ''),
    ...spectra(points),
    ...busyBars(now, ''),
    ...storePictures(now.summary.store),
  ];
}
