/**
 * Writes the summaries of docs/accuracy.md, the page of limitations and the README's table:
 * `npx tsx scripts/generate-accuracy.ts`. It simulates nothing. It reads the committed results of
 * `npm run validate` and the tables that tests write into the pages under validation/.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { max, median, min } from 'simple-statistics';
import { isClose } from '../src/analyze/index.ts';
import { nodeIo } from '../src/cli/io.ts';
import { markdownTable } from '../src/output/index.ts';
import { FLEET_MARGIN } from '../src/plan/fleet-margin.ts';
import { KNOWN_CLUSTERS } from '../validation/fleet/known.ts';
import { predictions } from '../validation/operators/measured.ts';
import { errorOf, errorRange, typicalError } from './error-words.ts';
import { type Row, readTable } from './golden/tables.ts';
import { cautionList, headlineTable, limitationTable, unscoredTable } from './limitation-tables.ts';
import { withPart } from './page-part.ts';
import { simulatedTable } from './simulated-part.ts';

const WRITER = 'scripts/generate-accuracy.ts';

const ETCD_FIGURES: Readonly<Record<string, string>> = {
  throughput_ops: 'throughput',
  mean_ms: 'mean latency',
  p50_ms: 'p50 latency',
  p99_ms: 'p99 latency',
};

/** A title, a page under validation/, its generated section, the ratio columns and a row filter. */
type Comparison = readonly [string, string, string, readonly number[], RegExp?];

const API = 'api-server/README.md';
const CONTROL_PLANE = 'control-plane/README.md';
const NODE = 'node/README.md';

const COMPARISONS: readonly Comparison[] = [
  ['etcd memory, not fitted', 'etcd/memory.md', 'compared', [4], /^\| holdout /],
  ['API server memory, not fitted', 'api-server/memory.md', 'compared', [7], /^\| holdout /],
  [
    'API server memory with CRDs, not fitted',
    'api-server/crds.md',
    'compared',
    [7],
    /^\| holdout /,
  ],
  ['API server CPU per request', API, 'compared', [4]],
  ['API server CPU by encoding, not fitted', 'api-server/costs.md', 'check', [4]],
  ['API server CPU per list', API, 'lists', [4]],
  ['list duration', API, 'lists', [6]],
  ['throughput under priority and fairness', API, 'waits', [2]],
  ['latency under priority and fairness', API, 'waits', [3]],
  ['small requests beside heavy lists', 'api-server/saturation.md', 'saturation', [4, 5, 6]],
  ['scheduler CPU per pod', CONTROL_PLANE, 'scheduling', [4]],
  ['scheduler CPU, costly constraints', CONTROL_PLANE, 'heavy', [6]],
  ['scheduler CPU, existing pods with affinity', CONTROL_PLANE, 'bystanders', [5]],
  ['scheduler_perf, slow host, not fitted', CONTROL_PLANE, 'cases', [2]],
  ['scheduler_perf, fast host, not fitted', CONTROL_PLANE, 'second machine', [2]],
  ['scheduler_perf, CPU speed unknown', CONTROL_PLANE, 'benchmark', [2]],
  ['time to binding in bursts, not fitted', CONTROL_PLANE, 'bursts', [2, 3, 4, 5]],
  ['API requests per operation', CONTROL_PLANE, 'requests', [2]],
  ['duration of operations', CONTROL_PLANE, 'durations', [4]],
  ['component CPU per operation', CONTROL_PLANE, 'cpu', [1, 2, 3, 4]],
  ['controller sync time', CONTROL_PLANE, 'syncs', [5]],
  ['pod start-up on a node', NODE, 'pods', [4, 5]],
  ['kube-proxy sync time, not fitted', NODE, 'afterwards', [4, 5, 6]],
];

/** The ratios in columns of a Markdown table. A cell holds a ratio, or `simulated / measured`. */
export function ratiosOf(table: string, columns: readonly number[], rows = /^\|/): number[] {
  const lines = table.trim().split('\n').slice(2);
  return lines
    .filter((line) => rows.test(line))
    .flatMap((line) => columns.map((column) => line.split('|')[column + 1].replaceAll('*', '')))
    .map((cell) => {
      const [simulated, measured = 1] = cell.split('/').map((part) => Number.parseFloat(part));
      return simulated === 0 && measured === 0 ? Number.NaN : simulated / measured;
    })
    .filter((ratio) => !Number.isNaN(ratio));
}

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
const medianError = (ratios: readonly number[]): string =>
  percent(median(ratios.map((ratio) => Math.abs(ratio - 1))));
const medianRatio = (ratios: readonly number[]): string => median([...ratios]).toFixed(2);

/** Returns one metric's ratios from load.csv, split into included and excluded measurements. */
function etcdRatios(load: readonly Row[], figure: string): [number[], number[]] {
  const rows = load.filter((row) => row.figure.endsWith(figure) && row.ratio !== '');
  const of = (counted: string): number[] =>
    rows.filter((row) => row.counted === counted).map((row) => Number(row.ratio));
  return [of('yes'), of('no')];
}

function etcdTable(load: readonly Row[]): string[] {
  return markdownTable(
    ['figure', 'measurements', 'median error', 'excluded', 'their median ratio'],
    Object.entries(ETCD_FIGURES).map(([figure, title]) => {
      const [counted, excluded] = etcdRatios(load, figure);
      return [title, counted.length, medianError(counted), excluded.length, medianRatio(excluded)];
    }),
  );
}

type Ratios = readonly [title: string, ratios: readonly number[]];

function ratioTable(comparisons: readonly Ratios[]): string[] {
  const rows = comparisons.map(([title, ratios]) => {
    const figures = [median, min, max].map((statistic) => statistic([...ratios]).toFixed(2));
    return [title, `${ratios.filter(isClose).length} of ${ratios.length}`, ...figures];
  });
  return markdownTable(['figure', 'within tolerance', 'median ratio', 'lowest', 'highest'], rows);
}

function otherEtcdRatios(results: string): Ratios[] {
  const events = readTable(results, 'events').filter((row) => Number(row.measured_p50) > 0);
  const published = (counted: string): number[] =>
    readTable(results, 'published')
      .filter((row) => row.counted === counted && row.ratio !== '')
      .map((row) => Number(row.ratio));
  return [
    ['faults and maintenance, median', events.map((row) => +row.simulated_p50 / +row.measured_p50)],
    ['published figures', published('yes')],
    ['published figures, excluded', published('no')],
  ];
}

/** Simulated over real use of the published clusters, from `first-run` (blind) or `current`. */
function fleetRatios(root: string, table: string, resource: string): number[] {
  const rowsOf = (name: string): Row[] =>
    readTable(join(root, 'validation/fleet'), name).filter((row) => row.resource === resource);
  const counted = rowsOf('observed').filter(({ kind }) => kind === 'use');
  return rowsOf(table)
    .filter((row) => table === 'current' || !KNOWN_CLUSTERS.includes(row.cluster))
    .filter((row) => counted.some(({ cluster }) => cluster === row.cluster))
    .map((row) => Number(row.simulated) / Number(row.real));
}

const spread = (ratios: number[]): string =>
  `${medianRatio(ratios)} (${min(ratios).toFixed(2)} to ${max(ratios).toFixed(2)})`;

function fleetTable(root: string): string[] {
  const { memory, cores, coresPer1000Nodes } = FLEET_MARGIN;
  const margins = {
    cpu: `${cores} more cores, and ${coresPer1000Nodes} per 1,000 nodes up to 250`,
    memory: `${memory}x`,
  };
  const rows = Object.entries(margins).map(([resource, factor]) => {
    const [blind, current] = ['first-run', 'current'].map((name) =>
      fleetRatios(root, name, resource),
    );
    return [
      resource === 'cpu' ? 'CPU' : resource,
      blind.length,
      spread(blind),
      current.length,
      spread(current),
      factor,
    ];
  });
  return markdownTable(
    [
      'figure',
      'clusters',
      'blind: median (range)',
      'clusters',
      'current: median (range)',
      'margin',
    ],
    rows,
  );
}

function operatorTable(root: string): string[] {
  const short = (value: number): number => Number(value.toPrecision(3));
  const cell = (figure: string, ratio: number): string =>
    isClose(ratio) || figure.endsWith('planned') ? ratio.toFixed(2) : `**${ratio.toFixed(2)}**`;
  const rows = predictions(root, 'first-run').map(({ figure, predicted, real, ratio }) => [
    figure,
    predicted,
    real.map(short).join(', '),
    cell(figure, ratio),
  ]);
  const heads = ['figure', 'blind', 'real, each repeat', 'ratio to the median'];
  return markdownTable(heads, rows);
}

/** A column's value in the last row of a Markdown table. */
function totalOf(table: string, column: string): string {
  const rows = table
    .trim()
    .split('\n')
    .map((line) => line.split('|').map((cell) => cell.trim()));
  return rows[rows.length - 1][rows[0].indexOf(column)];
}

const link = (text: string, part: string): string => `[${text}](#${part})`;
const closeShare = (close: number, all: number): string =>
  `${Math.round((100 * close) / all)} % of ${all} figures within a factor of 1.5`;

/** The rows on whole clusters. Each keeps the worst miss of its evidence. */
function planningRows(root: string): string[][] {
  const forecasts = readTable(join(root, 'validation/own-cluster'), 'forecasts');
  const fleet = (title: string, resource: string): string[] => [
    link(title, 'published-clusters'),
    ...['current', 'first-run']
      .map((table) => fleetRatios(root, table, resource))
      .map((ratios) =>
        ratios.length === 1
          ? `${errorOf(ratios[0])}, on one cluster`
          : `${typicalError(ratios)}; ${errorRange(ratios)}`,
      ),
  ];
  const growth = (column: string): string => errorRange(forecasts.map((row) => +row[column]));
  const limits = predictions(root, 'first-run')
    .filter(({ figure }) => figure.endsWith('at the limit'))
    .map(({ figure, ratio }) => `${figure.split(' ')[0]} ${errorOf(ratio)}`);
  return [
    fleet('Memory, without an import', 'memory'),
    fleet('CPU, without an import', 'cpu'),
    [
      link('CPU and memory after growth, with an import', 'forecasts-of-real-clusters'),
      growth('run now'),
      growth('first run'),
    ],
    [
      link('Highest request rate', 'a-cluster-with-operators'),
      // tests/observed/operator-cluster.test.ts asserts this bound; the search itself is too slow.
      'within a factor of 1.5',
      limits.join(', '),
    ],
  ];
}

/** The rows of the overload table whose outcome in this column is the real one. */
function sameOutcomes(table: string, column: number): string {
  const rows = table.split('\n').slice(2);
  const same = rows.filter((row) => row.split('|')[column + 1].trim() === 'same');
  return `${same.length} of ${rows.length} outcomes right`;
}

/** The scores of docs/accuracy.md. `stored` reads a generated table of a page under validation/. */
function scoreTable(
  root: string,
  load: readonly Row[],
  components: readonly Ratios[],
  stored: (page: string, part: string) => string,
): string[] {
  const benchmarks = stored('benchmarks/README.md', 'benchmarks');
  const disks = stored('twin/slow-disks.md', 'slow storage');
  const overloads = stored('overload/README.md', 'overload');
  const [p99, saturated] = etcdRatios(load, 'p99_ms');
  const all = components.flatMap(([, ratios]) => ratios);
  const score = (column: string): string =>
    closeShare(+totalOf(benchmarks, column), +totalOf(benchmarks, 'figures'));
  const rows = [
    [
      link('API latency on slow disks and links', 'slow-disks-and-distant-members'),
      ...['current', 'blind p50, p99'].map(
        (column) => `${totalOf(disks, column)} cases within tolerance`,
      ),
    ],
    ...planningRows(root),
    [
      link('Recovery from an overload', 'herds-and-retry-storms'),
      ...[4, 3].map((column) => sameOutcomes(overloads, column)),
    ],
    [
      link('kube-burner and ClusterLoader2 results', 'benchmarks-of-the-real-tools'),
      score('current'),
      score('blind'),
    ],
    [
      link('p99 latency of etcd alone', 'etcd'),
      `typically ${medianError(p99)} off; ${errorOf(median(saturated))} on a busy CPU`,
      '',
    ],
    [
      link('Costs and times of components', 'kubernetes-components-and-memory'),
      closeShare(all.filter(isClose).length, all.length),
      '',
    ],
  ];
  return markdownTable(['simulated figure', 'current', 'blind'], rows);
}

/** The generated pages of the project at `root`, by path. */
export function accuracyPages(root: string): Map<string, string> {
  const read = (path: string): string => readFileSync(join(root, path), 'utf8');
  const results = join(root, 'results/golden/validation-etcd');
  const load = readTable(results, 'load');
  const stored = (page: string, part: string): string =>
    simulatedTable(read(`validation/${page}`), part);
  const components = COMPARISONS.map(
    ([title, page, part, columns, rows]): Ratios => [
      `[${title}](${page})`,
      ratiosOf(stored(page, part), columns, rows),
    ],
  );
  const filled = (path: string, parts: Readonly<Record<string, string[]>>): [string, string] => [
    path,
    Object.entries(parts).reduce(
      (page, [name, lines]) => withPart(page, name, WRITER, `\n${lines.join('\n')}\n\n`),
      read(path),
    ),
  ];
  return new Map([
    filled('docs/accuracy.md', {
      scores: scoreTable(root, load, components, stored),
      fleet: fleetTable(root),
      etcd: etcdTable(load),
      'etcd events': ratioTable(otherEtcdRatios(results)),
    }),
    filled('validation/operators/README.md', { operators: operatorTable(root) }),
    filled('validation/README.md', { components: ratioTable(components) }),
    filled('docs/guide/limitations.md', {
      limitations: limitationTable(),
      unscored: unscoredTable(),
      cautions: cautionList(),
    }),
    filled('README.md', { accuracy: headlineTable() }),
  ]);
}

if (process.argv[1]?.endsWith('generate-accuracy.ts')) {
  const root = nodeIo().packageRoot;
  for (const [path, text] of accuracyPages(root)) writeFileSync(join(root, path), text);
}
