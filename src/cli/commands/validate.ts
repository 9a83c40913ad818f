/** `wavetank validate`: reports all errors in all given files at once. */

import type { Command } from 'commander';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { gapWarnings } from '../../analyze/notes/gap-notes.ts';
import { settingWarnings } from '../../analyze/notes/unused-settings.ts';
import { UserError } from '../../host/user-error.ts';
import { span } from '../../output/answer.ts';
import { validAnswer } from '../../output/diagnosis/note-text.ts';
import { counted } from '../../output/format.ts';
import { type CatalogEntry, metricCatalog } from '../../questions/validate/metric-catalog.ts';
import { podsThatDoNotFit, unknownMetrics } from '../../questions/validate/plausibility.ts';
import type { RunWarning } from '../../run/result.ts';
import { benchmarkWarnings } from '../../run/warnings/benchmark-warnings.ts';
import { ineffectiveSettings } from '../../run/warnings/ineffective-settings.ts';
import { benchmarkOf } from '../../scenario/benchmark/thresholds.ts';
import { expandExperiment } from '../../scenario/experiments/experiment.ts';
import type { ParseResult } from '../../scenario/parse-scenario.ts';
import type { Problem } from '../../scenario/syntax/problem.ts';
import { type TakesBenchmarks, withBenchmarks } from '../benchmark/flags.ts';
import { reportError } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { type LoadedSource, parseFile, printProblems } from '../load.ts';
import { examples, type Finish, setOption } from '../options.ts';
import type { Reply } from '../reply.ts';

export interface ValidateCommandOptions extends TakesBenchmarks {
  readonly set: readonly string[];
}

/** A benchmark without a cluster is checked at this size. */
const BENCHMARK_NODES = 100;

type Catalog = () => readonly CatalogEntry[];

function scenariosOf({ scenario, experiment }: ParseResult): Scenario[] {
  if (scenario !== null) return [scenario];
  return experiment === null ? [] : expandExperiment(experiment).map((point) => point.scenario);
}

/** The gaps, and the settings that are valid but have no effect or are approximated, each once. */
function withoutEffect(scenarios: readonly Scenario[]): RunWarning[] {
  const all = scenarios.flatMap((scenario) => {
    const { kubernetes, horizonNs } = scenario;
    const ofCluster = kubernetes === null ? [] : ineffectiveSettings(kubernetes, horizonNs);
    return [
      ...gapWarnings(scenario),
      ...benchmarkWarnings(scenario, benchmarkOf(scenario)?.skipped, { hasResults: false }),
      ...ofCluster,
      ...settingWarnings(scenario),
    ];
  });
  return [...new Map(all.map((warning) => [warning.message, warning])).values()];
}

/** Runs the plausibility checks, reporting each finding once for all points of an experiment. */
function implausible(
  scenarios: readonly Scenario[],
  read: LoadedSource,
  file: string,
  catalog: Catalog,
): Problem[] {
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

function validateFile(
  file: string,
  options: ValidateCommandOptions,
  catalog: Catalog,
  io: Io,
): Reply {
  try {
    // Also parse an experiment's --quick version, which can have errors of its own.
    const full = parseFile(file, options);
    const quick = full.experiment === null ? null : parseFile(file, { ...options, quick: true });
    const scenarios = scenariosOf(full);
    const problems = [
      ...full.problems,
      ...(quick?.problems ?? []),
      ...implausible(scenarios, full, file, catalog),
    ];
    if (problems.length > 0) {
      printProblems(problems, io);
      const verdict = span(`${file}: ${counted(problems.length, 'error')}`, 'bad');
      return { code: EXIT.invalidScenario, answers: [{ verdict }] };
    }
    const points = full.experiment?.points.length;
    const kind = full.composed ? 'benchmark' : 'scenario';
    const valid = `valid ${points === undefined ? kind : `experiment with ${points} points`}`;
    const warnings = withoutEffect(scenarios);
    return { answers: [validAnswer(file, valid, warnings)], warnings };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { code: reportError(error, ['validate', file], io) };
  }
}

/** Validates all files. In the exit code, an invalid scenario outranks an unreadable file. */
function validateCommand(files: readonly string[], options: ValidateCommandOptions, io: Io): Reply {
  let entries: readonly CatalogEntry[] | undefined;
  const catalog: Catalog = () => {
    entries ??= metricCatalog();
    return entries;
  };
  const replies = files.map((file) => validateFile(file, options, catalog, io));
  return {
    code: Math.max(...replies.map(({ code = EXIT.good }) => code)),
    answers: replies.flatMap(({ answers = [] }) => answers),
    warnings: replies.flatMap(({ warnings = [] }) => warnings),
  };
}

export function define(command: Command, io: Io, finish: Finish): void {
  withBenchmarks(command, BENCHMARK_NODES)
    .description(
      'Checks scenario and experiment files and reports every error with its line. Does not ' +
        'simulate.',
    )
    .argument('<file...>', 'scenarios, experiments or benchmarks')
    .addOption(setOption())
    .addHelpText('after', examples([['validate scenario.yaml', 'list all errors']]))
    .action((files: string[], options) => finish(validateCommand(files, options, io)));
}
