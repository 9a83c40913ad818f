/** `wavetank compare-cluster`: compares a simulated scenario with a real cluster's metrics. */
import { unitOfName } from '../../analyze/index.ts';
import { isDirectory } from '../../host/index.ts';
import {
  type Against,
  type AgainstVerdict,
  type ComparedMetric,
  compareAgainst,
} from '../../observed/index.ts';
import { columnsOf, formatShare, formatValue, observedCsv, textTable } from '../../output/index.ts';
import { planRuns, type RunResult } from '../../run/index.ts';
import { type ExecuteOptions, execute } from '../execute.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { loadScenario } from '../load.ts';
import { loadObservation, type SourceOptions } from '../observed/load.ts';
import { readResults } from '../workbench/result-set.ts';

export interface ValidateAgainstOptions extends SourceOptions {
  readonly set: readonly string[];
  readonly seed?: string;
  readonly replications?: number;
  readonly jobs?: number;
  readonly executor?: ExecuteOptions['executor'];
  readonly all: boolean;
  readonly output: 'text' | 'csv' | 'json';
}

const CODES: Readonly<Record<AgainstVerdict, ExitCode>> = {
  close: EXIT.good,
  'not close': EXIT.thresholdFailed,
  undecided: EXIT.inconclusive,
};

export async function validateAgainstCommand(
  scenario: string,
  sources: readonly string[],
  options: ValidateAgainstOptions,
  io: Io,
): Promise<number> {
  const observation = await loadObservation(sources, options, io);
  if (observation === null) return EXIT.invalidScenario;
  const runs = await runsOf(scenario, options, io);
  if (typeof runs === 'number') return runs;
  const against = compareAgainst(runs, observation);
  if (options.output === 'csv') io.out(observedCsv(against.rows));
  else if (options.output === 'json') io.out(`${JSON.stringify(against, null, 2)}\n`);
  else io.out(screen(against, options.all, io));
  return CODES[against.verdict];
}

/** Of a folder of results, its first point; of a scenario, what it gives now. */
async function runsOf(
  name: string,
  options: ValidateAgainstOptions,
  io: Io,
): Promise<readonly RunResult[] | number> {
  if (isDirectory(name)) return readResults(name, io).points[0].runs;
  const loaded = loadScenario(name, options, io);
  if (loaded === null) return EXIT.invalidScenario;
  const interrupts = io.interrupts(() => undefined);
  try {
    const plans = planRuns([loaded.points[0].scenario]);
    const execution = { jobs: options.jobs, executor: options.executor, label: loaded.name };
    const { results, interrupted } = await execute(plans, execution, interrupts.signal, io);
    return interrupted ? EXIT.interrupted : results;
  } finally {
    interrupts.dispose();
  }
}

function screen(against: Against, all: boolean, io: Io): string {
  const { rows, counted, close, verdict, note, onlyObserved, onlySimulated } = against;
  const shown = all ? rows : rows.filter(({ leftOut }) => leftOut === '');
  const colors = io.outColors;
  const columns = columnsOf('left', 'metric', 'labels', 'figure').concat(
    columnsOf('right', 'observed', 'simulated', 'ratio'),
    columnsOf('left', ''),
  );
  const cells = shown.map((row) => [
    row.name,
    row.labels,
    row.kind,
    valueText(row, row.observed),
    valueText(row, row.simulated),
    row.leftOut === '' ? row.ratio.toFixed(2) : '–',
    row.leftOut !== ''
      ? row.leftOut
      : row.close
        ? { text: '✓', paint: colors.green }
        : { text: '✗', paint: colors.red },
  ]);
  const lines = cells.length === 0 ? [] : [...textTable(columns, cells, colors.dim), ''];
  const share = counted === 0 ? '' : ` (${formatShare(close / counted)})`;
  lines.push(
    `${close} of ${counted} metrics${share} have a ratio of means between 0.66 and 1.50 (90 ` +
      `% required): ${verdict}` +
      (note === '' ? '' : `: ${note}`),
  );
  const hidden = rows.length - shown.length;
  if (hidden > 0)
    lines.push(`${hidden} more have too few samples or are zero on both sides (--all shows them).`);
  lines.push(
    `${onlyObserved.length} metrics exist only in the cluster, ${onlySimulated.length} only ` +
      'in the simulation (-o json lists them).',
  );
  return `${lines.join('\n')}\n`;
}

function valueText({ name, kind }: ComparedMetric, value: number): string {
  if (kind === 'rate') return formatValue(value, '1/s');
  return formatValue(value, unitOfName(name));
}
