/** `wavetank validate`: reports all errors in all given files at once. */
import { UserError } from '../../host/index.ts';
import { expandExperiment, type ParseResult, type Problem } from '../../scenario/index.ts';
import { reportError } from '../errors.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { parseFile, printProblems, type Source } from '../load.ts';
import { type CatalogEntry, metricCatalog } from '../metric-catalog.ts';
import { podsThatDoNotFit, unknownMetrics } from '../plausibility.ts';

export interface ValidateCommandOptions {
  readonly set: readonly string[];
}

type Catalog = () => readonly CatalogEntry[];

/** Runs the plausibility checks, reporting each finding once for all points of an experiment. */
function implausible(read: ParseResult & Source, file: string, catalog: Catalog): Problem[] {
  const points = read.experiment === null ? [] : expandExperiment(read.experiment);
  const scenarios = read.scenario === null ? points.map((p) => p.scenario) : [read.scenario];
  const findings = scenarios.flatMap((s) => [
    ...unknownMetrics(s, catalog),
    ...podsThatDoNotFit(s),
  ]);
  const lines = read.text.split('\n');
  return [...new Map(findings.map((f) => [f.message, f])).values()].map(({ word, ...finding }) => {
    const line = lines.findIndex((text) => text.includes(word)) + 1;
    const column = line === 0 ? 0 : lines[line - 1].indexOf(word) + 1;
    return { ...finding, file, line, column, expected: '', found: '', excerpt: '' };
  });
}

function validateFile(file: string, set: readonly string[], catalog: Catalog, io: Io): ExitCode {
  try {
    // Also parse an experiment's --quick version, which can have errors of its own.
    const full = parseFile(file, { set });
    const quick = full.experiment === null ? null : parseFile(file, { set, quick: true });
    const problems = [
      ...full.problems,
      ...(quick?.problems ?? []),
      ...implausible(full, file, catalog),
    ];
    if (problems.length > 0) {
      printProblems(problems, io);
      io.out(`${file}: ${problems.length} error${problems.length === 1 ? '' : 's'}\n`);
      return EXIT.invalidScenario;
    }
    const points = full.experiment?.points.length;
    io.out(
      `${file}: valid ${points === undefined ? 'scenario' : `experiment with ${points} points`}\n`,
    );
    return EXIT.good;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return reportError(error, ['validate', file], io);
  }
}

/** Validates all files. In the exit code, an invalid scenario outranks an unreadable file. */
export async function validateCommand(
  files: readonly string[],
  options: ValidateCommandOptions,
  io: Io,
): Promise<number> {
  let entries: readonly CatalogEntry[] | undefined;
  const catalog: Catalog = () => {
    entries ??= metricCatalog();
    return entries;
  };
  const codes = files.map((file) => validateFile(file, options.set, catalog, io));
  return Math.max(EXIT.good, ...codes);
}
