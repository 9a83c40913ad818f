/**
 * Imports the smaller capture of each measured cluster, grows it to the size of the larger one, and
 * compares the two. Writes forecasts.csv and a table of docs/accuracy.md.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { withPart } from '../../scripts/page-part.ts';
import { MODEL_ERROR } from '../../src/analyze/margin.ts';
import { nodeIo } from '../../src/cli/io.ts';
import { main } from '../../src/cli/main.ts';
import { metricsFilesBelow } from '../../src/cli/observed/capture-files.ts';
import { loadObservation } from '../../src/cli/observed/load.ts';
import { Questions } from '../../src/import/index.ts';
import { type KeyFigure, keyFigures } from '../../src/observed/index.ts';
import { formatValue, markdownTable } from '../../src/output/index.ts';
import { parseScenario } from '../../src/scenario/index.ts';
import { localStudy } from '../../src/study/index.ts';

const CLUSTERS = [
  ['services', 50, 150],
  ['batch', 30, 120],
] as const;
const ELAPSED_S = 100;
const MARGINS: Readonly<Record<string, number>> = {
  CPU: MODEL_ERROR.cpu,
  memory: MODEL_ERROR.memory,
};

const io = { ...nodeIo(), err: (): void => {} };
const directory = join(io.packageRoot, 'validation/own-cluster');

async function forecast(
  inputs: readonly string[],
  factor: number,
  larger: string,
): Promise<KeyFigure[]> {
  const printed: string[] = [];
  await main(['import', ...inputs, '--elapsed', `${ELAPSED_S}s`, '--out', '-'], {
    ...io,
    out: (text) => printed.push(text),
  });
  const { scenario } = parseScenario(printed.join(''), {
    file: 'imported',
    overrides: [`kubernetes.grow=${factor}`],
  });
  const real = await loadObservation(
    [larger],
    { last: 0, label: [], elapsed: ELAPSED_S * 1e9 },
    io,
  );
  if (scenario === null || real === null) throw new Error(`cannot forecast ${larger}`);
  const [runs] = await localStudy().simulate([scenario], 'forecast');
  return keyFigures(runs, new Questions(real)).filter(
    ({ figure }) => figure in MARGINS || figure === 'watches',
  );
}

const rows: string[][] = [];
for (const [name, from, to] of CLUSTERS) {
  const [smaller, larger] = [from, to].map((nodes) => join(directory, 'data', `${name}-${nodes}`));
  const whole = await forecast([smaller], to / from, larger);
  const fromMetrics = await forecast(metricsFilesBelow(smaller), to / from, larger);
  for (const [i, { component, figure, unit, observed, ratio }] of whole.entries()) {
    rows.push([
      `${name}, ${from} to ${to} nodes`,
      `${component} ${figure}`,
      unit === 'cores' ? `${observed.toFixed(3)} cores` : formatValue(observed, unit),
      ratio.toFixed(2),
      fromMetrics[i].ratio.toFixed(2),
      figure in MARGINS ? (fromMetrics[i].ratio * MARGINS[figure]).toFixed(2) : '',
    ]);
  }
}
const columns = ['cluster', 'figure', 'real', 'dump and metrics', 'metrics alone', 'with margin'];
writeFileSync(join(directory, 'forecasts.csv'), stringify([columns, ...rows]));
const page = join(io.packageRoot, 'docs/accuracy.md');
const table = `\n${markdownTable(columns, rows).join('\n')}\n\n`;
writeFileSync(
  page,
  withPart(readFileSync(page, 'utf8'), 'forecasts', 'validation/own-cluster/forecast.ts', table),
);
