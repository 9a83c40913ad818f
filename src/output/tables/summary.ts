/** summary.csv: one row per run with the headline figures, for spreadsheets. */

import { COMPONENTS, type ControlPlaneComponent } from '../../../spec/scenario/index.ts';
import { BACKLOG_PODS_MIN, bindingRate } from '../../analyze/figures/binding-rate.ts';
import { componentCauses } from '../../analyze/runs/component-causes.ts';
import { figureValues } from '../../analyze/runs/figure-values.ts';
import type { RunResult } from '../../run/result.ts';
import { type CsvColumn, column, type ResultTable } from '../csv.ts';
import { axisColumns, componentWord, type OutputInput, runColumns } from './shared.ts';

const UNITS: Readonly<Record<string, readonly [unit: string, factor: number]>> = {
  ms: ['ms', 1e3],
  s: ['s', 1],
  second: ['1/s', 1],
  percent: ['%', 100],
  mib: ['MiB', 1 / 1024 / 1024],
};

/** Defines a column with six significant digits. The last word of `name` selects the unit. */
function figure(name: string, metric: string, word: string): CsvColumn<RunResult> {
  const [unit, factor] = UNITS[name.slice(name.lastIndexOf('_') + 1)] ?? ['', 1];
  return column(name, unit, `The ${word} of \`${metric}\`.`, (run) => {
    const { values, estimate } = figureValues(metric, word, [run]);
    const value = values[0] ?? estimate;
    // A cluster has no series for a response code that never occurred.
    if (value === null) return word === 'count' && run.timeline !== null ? 0 : null;
    return word === 'count' ? value : Number((value * factor).toPrecision(6));
  });
}

function latency(name: string, unit: 'ms' | 's', metric: string): CsvColumn<RunResult>[] {
  return ['p50', 'p99', 'max'].map((word) => figure(`${name}_${word}_${unit}`, metric, word));
}

function useColumns(component: ControlPlaneComponent): CsvColumn<RunResult>[] {
  const name = componentWord(component);
  const total =
    (resource: 'cpu' | 'memory', factor: number) =>
    (run: RunResult): number | null => {
      const use = componentCauses([run]).find((one) => one.component === component);
      return use === undefined ? null : Number((use[resource].total * factor).toPrecision(6));
    };
  return [
    column(
      `${name}_cpu_cores`,
      'cores',
      `Mean CPU use of the busiest ${component}.`,
      total('cpu', 1),
    ),
    column(
      `${name}_memory_max_mib`,
      'MiB',
      `Peak resident memory of the largest ${component}.`,
      total('memory', UNITS.mib[1]),
    ),
  ];
}

const API = 'apiserver_request_sli_duration_seconds';

const keyColumns: CsvColumn<RunResult>[] = [
  ...runColumns<RunResult>(),
  column('seed', '', 'Seed of the run.', (run) => run.seed),
  column('interrupted', '', '`true` if it ended before its horizon.', (run) => run.interrupted),
];

const figureColumns: CsvColumn<RunResult>[] = [
  figure('api_requests_per_second', 'apiserver_request_total', 'rate'),
  figure('api_429_responses', 'apiserver_request_total{code="429"}', 'count'),
  figure('api_5xx_responses', 'apiserver_request_total{code=~"500|502|503|504"}', 'count'),
  ...latency('api_write', 'ms', `${API}{verb=~"POST|PUT|PATCH|APPLY|DELETE"}`),
  ...latency('api_get', 'ms', `${API}{verb="GET"}`),
  ...latency('api_list', 'ms', `${API}{verb="LIST"}`),
  figure('pods_started', 'wavetank_pod_startup_duration_seconds', 'count'),
  ...latency('pod_startup', 's', 'wavetank_pod_startup_duration_seconds'),
  figure('pending_pods_max', 'scheduler_pending_pods', 'max'),
  figure('oom_kills', 'wavetank_memory_oom_kills_total', 'count'),
  figure('etcd_client_requests_per_second', 'wavetank_client_requests', 'rate'),
  figure('etcd_client_success_percent', 'wavetank_client_requests', 'availability'),
  ...latency('etcd_put', 'ms', 'wavetank_client_request_duration_seconds{op="put"}'),
  ...latency('etcd_range', 'ms', 'wavetank_client_request_duration_seconds{op="range"}'),
  ...latency('etcd_wal_fsync', 'ms', 'etcd_disk_wal_fsync_duration_seconds'),
  figure('etcd_db_size_max_mib', 'etcd_mvcc_db_total_size_in_bytes', 'max'),
  figure('etcd_leader_changes_seen', 'etcd_server_leader_changes_seen_total', 'count'),
  ...COMPONENTS.flatMap(useColumns),
  column(
    'pods_bound_per_second',
    '1/s',
    'Binding rate in the largest backlog of the scheduler, or in its second half if that is ' +
      `lower. Empty without a backlog of ${BACKLOG_PODS_MIN} pods.`,
    (run) => {
      const rate = bindingRate(run);
      return rate && Number(rate.toPrecision(6));
    },
  ),
];

export const summaryTable: ResultTable<RunResult> = {
  file: 'summary.csv',
  description:
    'One row per run with the headline figures, and one column for each axis of a sweep. A cell is empty if the scenario lacks the component. A percentile of few samples is rough: the p99 of fewer than 100 is their maximum.',
  order: 'point, replication',
  columns: [...keyColumns, ...figureColumns],
};

export function summaryTableOf(input: OutputInput): ResultTable<RunResult> {
  const axes = axisColumns<RunResult>(input);
  return { ...summaryTable, columns: [...keyColumns, ...axes, ...figureColumns] };
}
