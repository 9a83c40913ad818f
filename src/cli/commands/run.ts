/** `wavetank run`: simulate, write CSV, print a summary; the exit code is the verdict. */

import { type Command, Option } from 'commander';
import { shownOptions } from '../../benchmarks/redaction/shown-settings.ts';
import { memoryStore } from '../../executor/stored.ts';
import { UserError } from '../../host/user-error.ts';
import { runsCsv } from '../../output/csv-files.ts';
import { renderJson } from '../../output/json.ts';
import { runAnswer } from '../../output/run-answer.ts';
import { conclusionOf, precisionText, remarksOf } from '../../questions/cases/answer.ts';
import { availabilityAnswer, availabilityCsv } from '../../questions/cases/availability/answer.ts';
import { askAvailability, asksForAvailability } from '../../questions/cases/availability/ask.ts';
import { explained } from '../../questions/cases/explain.ts';
import { plansOf } from '../../questions/cases/read.ts';
import { resultOf, tableInput } from '../../questions/cases/result.ts';
import type { UntilOptions } from '../../questions/cases/seeds.ts';
import { simulateCases } from '../../questions/cases/simulate.ts';
import type { QueueName } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import { type ExtraOutputs, wantsExtraOutputs } from '../../store/exports/export-kinds.ts';
import {
  claimResults,
  replaceResults,
  tellReplaced,
  writeResults,
} from '../../store/result-directory.ts';
import {
  chosenFiles,
  defaultFolder,
  MINIMAL_FILES,
  outputFiles,
  printedConfig,
  withManifest,
} from '../../store/result-files.ts';
import { DirectoryStore } from '../../store/run-store.ts';
import { storeAnswer } from '../../store/stored-answer.ts';
import { type TakesBenchmarks, withBenchmarks } from '../benchmark/flags.ts';
import { printCluster } from '../cluster-banner.ts';
import { EXIT } from '../exit-codes.ts';
import type { CommandIo, Io } from '../io.ts';
import { type Loaded, loadScenario } from '../load.ts';
import {
  antitheticOption,
  detailsOption,
  examples,
  type Finish,
  fileNames,
  integerBetween,
  placesOf,
  seedText,
  setOption,
  type TryOptions,
  tryOption,
  withExecutor,
  withPlaces,
  withUntil,
} from '../options.ts';
import type { CommandOutcome, OutputFormat, Reply } from '../reply.ts';
import { type Runner, withRunner } from '../runner.ts';
import { checkFileNames, earlyVerdicts, withExports } from '../workbench/case-replies.ts';

/** After a run of this wall time, writing the results takes seconds, so a message is printed. */
const LONG_RUN_S = 10;

export interface RunCommandOptions extends TakesBenchmarks, UntilOptions, TryOptions, ExtraOutputs {
  readonly set: readonly string[];
  readonly seed?: string;
  readonly seeds?: number;
  readonly antithetic?: boolean;
  readonly out?: string;
  /** CSV files to write, without their extension. The default is all. */
  readonly files?: readonly string[];
  /** Write MINIMAL_FILES, any `files`, and the compressed runs. */
  readonly minimal?: boolean;
  readonly output: OutputFormat;
  readonly verify: boolean;
  readonly printConfig: boolean;
  readonly queue: QueueName;
  readonly jobs?: number;
  readonly executor?: string;
  readonly quick: boolean;
}

function fileNamesOf(
  { minimal, files }: RunCommandOptions,
  ...needed: string[]
): readonly string[] | undefined {
  return minimal ? [...MINIMAL_FILES, ...needed, ...(files ?? [])] : files;
}

function withoutFile(io: Io): number {
  io.err('wavetank run needs a scenario or an experiment file.\n\n');
  io.err('  wavetank init scenario.yaml     write a starter scenario\n');
  io.err('  wavetank run scenario.yaml      simulate it\n');
  io.err('  wavetank run fsync-sweep        run a bundled experiment by name\n');
  io.err('  wavetank list experiments       list the bundled experiments\n');
  return EXIT.usage;
}

interface RunJob {
  readonly loaded: Loaded;
  readonly folder: string;
  /** It reproduces the run. */
  readonly command: string;
  readonly options: RunCommandOptions;
}

async function simulate(
  { loaded, folder, command, options }: RunJob,
  runner: Runner,
  io: CommandIo,
): Promise<RunReply> {
  const choices = { ...options, ...earlyVerdicts(io), hasAllSeeds: options.minimal };
  const simulated = await simulateCases(loaded, choices, runner);
  const { asked, runsOf, failure, interrupted } = simulated;
  const results = asked.points.flatMap((_, point) => runsOf(point));
  if (failure !== null && results.length === 0) throw failure;
  if (results.length === 0) {
    io.err('wavetank: interrupted before anything was measured; nothing was written\n');
    return { code: EXIT.interrupted };
  }
  io.err(precisionText(simulated, options.until));
  const { volatile } = runner;
  if (volatile.wallSeconds > LONG_RUN_S) io.err(`${loaded.name}: writing results to ${folder}\n`);
  const found = resultOf(simulated, { command });
  const input = { ...tableInput(found), results };
  const files = outputFiles(input, loaded.files, volatile, fileNamesOf(options), !options.minimal);
  const keepsRuns = options.files === undefined || options.minimal || wantsExtraOutputs(options);
  writeResults(folder, files, keepsRuns ? results : []);
  const { summary } = await explained(found, choices, runner);
  const remarks = remarksOf(found);
  storeAnswer(folder, summary, remarks);
  const reply = {
    code: summary.exitStatus,
    answers: [runAnswer(summary, { folder, files: files.map(({ name }) => name), ...remarks })],
    json: () => renderJson(summary),
    csv: () => runsCsv(input),
    results,
  };
  if (failure !== null) return { ...reply, failure };
  if (interrupted) {
    const cut = results.filter((result) => result.interrupted).length;
    const count = `${results.length - cut} of ${plansOf(asked).length} runs complete, ${cut} partial`;
    io.err(`wavetank: interrupted with ${count}; partial results were written to ${folder}\n`);
    return { ...reply, code: EXIT.interrupted };
  }
  if (options.verify)
    io.err('wavetank: verified: every run was repeated and the digests are equal\n');
  return withExports(reply, folder, options, io);
}

async function simulateAvailability(
  { loaded, folder, command, options }: RunJob,
  runner: Runner,
  io: Io,
): Promise<Reply> {
  const result = await askAvailability(loaded, command, runner);
  if (result === null) {
    io.err('wavetank: interrupted before the first period finished; nothing was written\n');
    return { code: EXIT.interrupted };
  }
  const { report, summary, periodCount } = result;
  const { interrupted, exitStatus } = summary;
  const names = fileNamesOf(options, 'availability-estimates');
  const files = chosenFiles(availabilityCsv(report), names);
  replaceResults(folder, withManifest(files, summary, loaded, runner.volatile));
  const about = { interrupted, conclusion: conclusionOf(summary, loaded), files: folder, command };
  const reply = { answers: [availabilityAnswer(report, about)], isDetailed: true };
  if (!interrupted) return { ...reply, code: exitStatus };
  const count = `${report.periods.length} of ${periodCount} periods`;
  io.err(`wavetank: interrupted after ${count}; partial results were written to ${folder}\n`);
  return { ...reply, code: EXIT.interrupted };
}

async function runCommand(
  file: string | undefined,
  options: RunCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  if (file === undefined) return withoutFile(io);
  checkFileNames(options.files ?? []);
  const loaded = loadScenario(file, { ...options, replications: options.seeds }, io);
  if (loaded === null) return EXIT.invalidScenario;
  const ofSeeds = options.antithetic ? '--antithetic' : options.until && '--until';
  if (ofSeeds && asksForAvailability(loaded)) {
    throw new UserError({
      code: 'WT8044',
      message: `${ofSeeds} cannot be used with \`availability\`, which '${file}' sets`,
      path: file,
      hint:
        `Remove ${ofSeeds}. An availability study selects its own runs from the faults it ` +
        'samples.',
    });
  }
  printCluster(
    file,
    loaded.points.map(({ scenario }) => scenario),
    options,
    io,
  );
  const isAuto = loaded.points.some(({ scenario }) => scenario.addsSeeds);
  // --minimal changes the results only through the number of seeds.
  const command = io
    .typed()
    .repeated(shownOptions(options, loaded.points).set)
    .with({ minimal: options.minimal && isAuto }).text;
  return runLoaded(loaded, command, options, io);
}

export interface RunReply extends Reply {
  readonly results?: readonly RunResult[];
}

/** Runs a loaded scenario, and writes the results. `command` reproduces the run. */
export async function runLoaded(
  loaded: Loaded,
  command: string,
  options: RunCommandOptions,
  io: CommandIo,
): Promise<RunReply> {
  if (options.printConfig) return { raw: printedConfig(loaded) };
  const folder = options.out ?? defaultFolder(loaded.name);
  const unlock = await claimResults(folder, 'run', options);
  if (options.out === undefined) tellReplaced(folder, loaded, io);
  const job = { loaded, folder, command, options };
  if (asksForAvailability(loaded))
    return withRunner(options, io, (runner) => simulateAvailability(job, runner, io)).finally(
      unlock,
    );
  // Store the runs that decide the number of seeds, so that they are not simulated twice.
  const store = options.until ? new DirectoryStore(folder) : memoryStore();
  return withRunner({ ...options, store, writesFirst: true }, io, (runner) =>
    simulate(job, runner, io),
  ).finally(unlock);
}

const REPLICATIONS_MAX = 10_000;

/** Adds the options that `run` and `replay` share. */
export function withRunOptions(command: Command): Command {
  withPlaces(command, 'results/<name>')
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option(
      '--seeds <n>',
      'number of runs, each with its own seed',
      integerBetween(1, REPLICATIONS_MAX),
    )
    .option('--files <names>', 'CSV files to write, e.g. runs,metrics (default: all)', fileNames)
    .option('--minimal', 'write only summary, thresholds, timeline and what gate and report need')
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'json', 'csv', 'markdown'])
        .default('text'),
    )
    .addOption(detailsOption())
    .addOption(tryOption())
    .option('--no-try', 'do not run again to try causes and remedies')
    .option('--verify', 'run everything twice and report the first event that differs', false)
    .option('--print-config', 'print the scenario with all defaults and exit', false)
    .addOption(
      new Option('--queue <name>', 'event queue implementation; affects only speed')
        .choices(['two-tier', 'fast-priority-queue'])
        .default('two-tier'),
    );
  return withExecutor(command).option(
    '--quick',
    "run the experiment's short version (fewer points, shorter horizon)",
    false,
  );
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  withBenchmarks(command)
    .description(
      'Simulates a scenario or an experiment, writes CSV files, and prints the verdict and ' +
        'the bottleneck.',
    )
    .argument(
      '[file]',
      "scenario, benchmark, name from 'wavetank list', or '-' for standard input",
    );
  withUntil(withRunOptions(command).addOption(antitheticOption()))
    .addHelpText(
      'after',
      examples([
        ['run typical --nodes 30 -s disk=6ms/42ms', 'a bundled cluster on a slow disk'],
        ['run light --nodes 10 -s lose=node', 'when the pods of a lost node run again'],
        ['run scenario.yaml', 'simulate and write results/<name>/'],
        ['run scenario.yaml --details', 'print all tables'],
        ['run scenario.yaml -s etcd.members=5 -s horizon=2m', 'override two fields'],
        ['run scenario.yaml --seeds 20 --out out/a', 'narrower intervals, another directory'],
        ["run scenario.yaml --until 'p99 ±5%'", 'add runs until p99 is precise'],
        ['run scenario.yaml -o csv > runs.csv', 'print one CSV row per run'],
        ['run scenario.yaml --out report --out png=pictures', 'also write a report and charts'],
        ['run scenario.yaml --files runs,metrics', 'skip the large files'],
        ['run config.yml --over cluster.yaml', 'a kube-burner or ClusterLoader2 benchmark'],
        ['run fsync-sweep --quick', 'a bundled experiment, short version'],
      ]),
    )
    .action(async (file: string | undefined, options) => {
      await finish(runCommand(file, placesOf(options), io));
    });
}
