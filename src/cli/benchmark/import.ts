/** `wavetank import` for a benchmark: one scenario that needs no other file and no environment. */

import type { TemplateValues } from '../../../spec/scenario/index.ts';
import { Redaction } from '../../benchmarks/redaction/redaction.ts';
import { storedText } from '../../benchmarks/redaction/stored-text.ts';
import { readTextFile, sizeOfFile } from '../../host/files.ts';
import { UserError } from '../../host/user-error.ts';
import type { Diagnostic } from '../../import/text/diagnostics.ts';
import { keyOf } from '../../import/text/json.ts';
import { span } from '../../output/answer.ts';
import { counted } from '../../output/format.ts';
import { setsVariable } from '../../scenario/benchmark/short-names.ts';
import { benchmarkOf } from '../../scenario/benchmark/thresholds.ts';
import { toolOf } from '../../scenario/benchmark/tools.ts';
import { benchmarkError } from '../../sources/benchmark/error.ts';
import { writeWithBackup } from '../../store/replaceable.ts';
import { printedConfig } from '../../store/result-files.ts';
import { CommandLine } from '../command-line.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { loadScenario } from '../load.ts';
import { printNotes } from '../notes.ts';
import type { CommandOutcome } from '../reply.ts';
import type { TakesBenchmarks } from './flags.ts';

interface BenchmarkImportOptions extends TakesBenchmarks {
  readonly out: string;
  readonly name?: string;
  readonly set?: readonly string[];
  readonly cluster?: boolean;
  readonly fromPrometheus?: readonly string[];
  readonly output: string;
}

/** A larger file is a dump, and is not read twice. */
const CONFIG_BYTES_MAX = 1e6;

export function isBenchmarkImport(
  files: readonly string[],
  { benchmarks }: TakesBenchmarks,
): boolean {
  if (benchmarks?.hasFlags) return true;
  if (files.length !== 1 || !/\.ya?ml$/.test(files[0]) || sizeOfFile(files[0]) === 0) return false;
  try {
    return toolOf(readTextFile(files[0], { bytesMax: CONFIG_BYTES_MAX, what: 'file' })) !== null;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

function warningsOf({ keptFiles, inputs }: Redaction, given: TemplateValues): Diagnostic[] {
  if (keptFiles.length === 0) return [];
  const embedded: Diagnostic = {
    level: 'warning',
    file: keptFiles.join(', '),
    message: 'embedded as written, with any password, because other variables can use any part',
    hint: 'Check the files and variables in the scenario for credentials before you share it.',
  };
  const filled = Object.keys(given).filter(
    (name) => keyOf(given[name]) !== keyOf(inputs.variables[name]),
  );
  if (filled.length === 0) return [embedded];
  const message = `filler replaces words of ${filled.join(', ')}, which this run does not read`;
  const hint = 'If you change other variables, set these again.';
  return [embedded, { level: 'warning', file: '', message, hint }];
}

export function importBenchmark(
  files: readonly string[],
  {
    out,
    name,
    set: given = [],
    benchmarks,
    cluster,
    fromPrometheus,
    output,
  }: BenchmarkImportOptions,
  io: Io,
): CommandOutcome {
  if (files.length !== 1 || cluster || fromPrometheus || output === 'json') {
    throw benchmarkError(
      'the import of a benchmark takes one configuration, no other source, and no -o json',
      'Import the cluster first, and pass its scenario with --over.',
    );
  }
  const set = name === undefined ? given : [...given, `metadata.name=${JSON.stringify(name)}`];
  const loaded = loadScenario(files[0], { set, benchmarks }, io);
  if (loaded === null) return EXIT.invalidScenario;
  // Only the long form includes the disk profiles and samples that the cluster references.
  // It also has the fields that -s has changed.
  const isLong = Object.keys(loaded.files).length > 0 || !given.every(setsVariable);
  const source = isLong ? { ...loaded, text: printedConfig(loaded), composed: undefined } : loaded;
  const scenarios = loaded.points.map(({ scenario }) => scenario);
  const redaction = new Redaction(scenarios, { staysRunnable: true });
  const text = storedText(source, redaction);
  printNotes(warningsOf(redaction, benchmarkOf(scenarios[0])!.given), io);
  if (out === '-') return { raw: text };
  writeWithBackup(out, text, io);
  const { plan, files: read, given: variables } = benchmarkOf(loaded.points[0].scenario)!;
  const parts = `${counted(Object.keys(read).length, 'file')} and ${counted(Object.keys(variables).length, 'variable')}`;
  const verdict = span(`Imported a ${plan.tool} benchmark with ${parts}.`);
  return {
    answers: [{ verdict, footer: `Wrote ${out}. Next: ${CommandLine.of('run', [out]).text}` }],
  };
}
