/** runs.csv: one wide row per run, with key columns, then axes and metrics sorted by name. */

import { compareText } from '../../../engine/core/index.ts';
import { metricText } from '../../analyze/runs/labels.ts';
import { type FigureName, type MetricKind, metricRows } from '../../analyze/runs/metric-row.ts';
import { selectSegments } from '../../analyze/runs/window.ts';
import type { RunResult } from '../../run/result.ts';
import { type CsvCell, type CsvColumn, column, type ResultTable, seconds } from '../csv.ts';
import { figureName } from './estimates.ts';
import { type OutputInput, type RunRowKey, runColumns } from './shared.ts';

interface Row extends RunRowKey {
  readonly run: RunResult;
  readonly values: ReadonlyMap<string, CsvCell>;
}

const FIGURES: Readonly<Record<MetricKind, readonly FigureName[]>> = {
  counter: ['count'],
  level: ['max', 'mean'],
  tally: ['count', 'max', 'mean', 'p50', 'p90', 'p99', 'p999'],
};
/** Per-resource metrics are omitted, because resources.csv has them. */
const LEFT_OUT = 'wavetank_resource_';

const runsKeyColumns: readonly CsvColumn<Row>[] = [
  ...runColumns<Row>(),
  column('seed', '', 'Seed of the replication: hash(seed of the scenario, replication).', (r) => {
    return r.run.seed;
  }),
  column(
    'key',
    '',
    'Hash of version, scenario and seed. Runs with equal keys have equal results.',
    (r) => {
      return r.run.key;
    },
  ),
  column('digest', '', 'Digest of all events that were handled.', (r) => r.run.digest),
  column('events', '', 'Events that were handled.', (r) => r.run.eventCount),
  column('simulated_s', 's', 'Simulated time.', (r) => seconds(r.run.simulatedNs)),
  column(
    'interrupted',
    '',
    '`true` if the run ended before its horizon.',
    (r) => r.run.interrupted,
  ),
];

/** The fixed columns, as the reference documents them. `runsTableOf` adds axes and metrics. */
export const runsTable: ResultTable<Row> = {
  file: 'runs.csv',
  description:
    'One wide row per run, for plotting. It has the key columns below, one column per axis, ' +
    'and one column per statistic of each metric (`metric{labels}:figure`) over the whole ' +
    'measured time, sorted by name. Units ' +
    'are as in metrics.csv. Per-resource metrics are in resources.csv.',
  order: 'point, replication',
  columns: runsKeyColumns,
};

/** The table with the union of all axes and metrics as columns. */
export function runsTableOf(input: OutputInput): { table: ResultTable<Row>; rows: Iterable<Row> } {
  const { results } = input;
  // Runs that are loaded on demand are read twice: first for the columns, then for the rows.
  const rows = Array.isArray(results)
    ? results.map(rowOf)
    : { [Symbol.iterator]: () => rowsOf(results) };
  const names = new Set<string>();
  for (const { values } of rows) for (const name of values.keys()) names.add(name);
  return { table: runsTableWith(names, input), rows };
}

function rowOf(run: RunResult): Row {
  const { point, replication } = run;
  return { point, replication, run, values: valuesOf(run) };
}

function* rowsOf(runs: Iterable<RunResult>): Generator<Row> {
  for (const run of runs) yield rowOf(run);
}

function runsTableWith(
  names: ReadonlySet<string>,
  input: Omit<OutputInput, 'results'>,
): ResultTable<Row> {
  const axes = [...input.summary.axes].sort(compareText);
  const series = [...names]
    .sort(compareText)
    .map((name) => column<Row>(name, '', '', (r) => r.values.get(name) ?? null));
  const columns = [
    ...runsKeyColumns,
    ...axes.map((axis) =>
      column<Row>(axis, '', '', (r) => input.points[r.point].axes?.[axis] ?? null),
    ),
    ...series,
  ];
  return { ...runsTable, columns };
}

function valuesOf(run: RunResult): Map<string, CsvCell> {
  const values = new Map<string, CsvCell>();
  for (const row of metricRows(run.metrics, selectSegments(run.metrics.segments))) {
    if (row.name.startsWith(LEFT_OUT)) continue;
    for (const figure of FIGURES[row.kind]) {
      values.set(`${metricText(row.name, row.labels)}:${figureName(figure)}`, row[figure]);
    }
  }
  return values;
}
