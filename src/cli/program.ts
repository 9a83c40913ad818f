/**
 * Defines the command line: every command with its options, help and examples. Commands are loaded
 * lazily.
 */
import { Command, InvalidArgumentError, Option } from 'commander';
import { VERSION } from '../run/version.ts';
import { EXIT_TEXT } from './exit-codes.ts';
import { groupCommands } from './help.ts';
import type { Io } from './io.ts';
import {
  addFidelityFlag,
  addGrowFlag,
  addSeedsAliases,
  antitheticOption,
  detailsOption,
  durationNs,
  examples,
  type Finish,
  fileNames,
  integerBetween,
  placesOf,
  seedText,
  setOption,
  withExecutor,
  withPlaces,
  withUntil,
} from './options.ts';
import { addAdvice } from './program-advice.ts';
import { addObserved } from './program-observed.ts';
import { addReports } from './program-reports.ts';
import { addWorkbench } from './program-workbench.ts';

const REPLICATIONS_MAX = 10_000;

/** Adds the options that `run` and `replay` share. */
function withRunOptions(command: Command): Command {
  withPlaces(command, 'results/<name>')
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option(
      '--replications <n>',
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

function addRun(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('run')
    .summary('Simulate a scenario or an experiment')
    .description(
      'Simulates a scenario or an experiment, writes CSV files, and prints the verdict and ' +
        'the bottleneck.',
    )
    .argument('[file]', "YAML file, name from 'wavetank list', or '-' for standard input");
  withUntil(withRunOptions(command).addOption(antitheticOption()))
    .addHelpText(
      'after',
      examples([
        ['run scenario.yaml', 'simulate and write results/<name>/'],
        ['run scenario.yaml --details', 'print all tables'],
        ['run scenario.yaml -s etcd.members=5 -s horizon=2m', 'override two fields'],
        [
          'run scenario.yaml --replications 20 --out out/a',
          'narrower intervals, another directory',
        ],
        ["run scenario.yaml --until 'p99 ±5%'", 'add runs until p99 is precise'],
        ['run scenario.yaml -o csv > runs.csv', 'print one CSV row per run'],
        ['run scenario.yaml --out report --out png=pictures', 'also write a report and charts'],
        ['run scenario.yaml --files runs,metrics', 'skip the large files'],
        ['run fsync-sweep --quick', 'a bundled experiment, short version'],
      ]),
    )
    .action(async (file: string | undefined, options) => {
      const { runCommand } = await import('./commands/run.ts');
      await finish(runCommand(file, placesOf(options), io));
    });
}

function addExplainPod(program: Command, io: Io, finish: Finish): void {
  program
    .command('explain-pod')
    .summary("Explain a pod's placement, or why it is Pending")
    .description(
      'For one pod of a run, prints the nodes that each scheduler filter rejected, the best ' +
        'node scores, and the duration of each start-up stage. Reads pods.csv.',
    )
    .argument('<run>', 'result directory of a run')
    .argument('<pod>', 'pod name, with or without its namespace')
    .option('--point <n>', 'index of the sweep point', integerBetween(0, 1e6))
    .option('--replication <n>', 'replication', integerBetween(0, 1e6))
    .addHelpText(
      'after',
      examples([['explain-pod results/kubectl-apply web-0', 'placement and start-up stages']]),
    )
    .action(async (folder: string, pod: string, options) => {
      const { explainPodCommand } = await import('./commands/explain-pod.ts');
      await finish(explainPodCommand(folder, pod, options, io));
    });
}

function addReadingCommands(program: Command, io: Io, finish: Finish): void {
  program
    .command('validate')
    .summary('Check scenario files for errors without running them')
    .description(
      'Checks scenario and experiment files and reports every error with its line. Does not ' +
        'simulate.',
    )
    .argument('<file...>', 'scenarios or experiments')
    .addOption(setOption())
    .addHelpText('after', examples([['validate scenario.yaml', 'list all errors']]))
    .action(async (files: string[], options) => {
      const { validateCommand } = await import('./commands/validate.ts');
      await finish(validateCommand(files, options, io));
    });
  program
    .command('explain')
    .summary('Describe a scenario field or an error code')
    .description(
      "Describes a scenario field: meaning, unit, default, example and the real component's " +
        'flag. Also explains error codes.',
    )
    .argument('[path]', 'field path or error code (default: the top-level fields)', '')
    .addHelpText(
      'after',
      examples([
        ['explain etcd', 'the fields of etcd'],
        ['explain etcd.disk.fsync', 'one field'],
      ]),
    )
    .action(async (path: string) => {
      const { explainCommand } = await import('./commands/explain.ts');
      await finish(explainCommand(path, io));
    });
  program
    .command('schema')
    .summary('Print the JSON Schema of scenario files')
    .description('Prints the JSON Schema of scenario files, for editors and other tools.')
    .addHelpText('after', examples([['schema > wavetank.schema.json', 'for your editor']]))
    .action(async () => {
      const { schemaCommand } = await import('./commands/schema.ts');
      await finish(schemaCommand(io));
    });
}

function addLookupCommands(program: Command, io: Io, finish: Finish): void {
  program
    .command('cpu-speed')
    .summary('Measure the CPU speed of this machine for a scenario')
    .description(
      'Measures one core for about a second and prints the cpuSpeed line of a scenario. Run it ' +
        'on the machine type of your control plane.',
    )
    .addHelpText('after', examples([['cpu-speed', 'prints a line such as cpuSpeed: 1.4']]))
    .action(async () => {
      const { cpuSpeedCommand } = await import('./commands/cpu-speed.ts');
      await finish(cpuSpeedCommand(io));
    });
  program
    .command('list')
    .summary('List experiments, examples, disk profiles, faults and metrics')
    .description(
      'Lists the bundled experiments, examples, disk profiles, workloads, faults and metrics.',
    )
    .argument('[what]', 'experiments, examples, profiles, workloads, faults or metrics', '')
    .addHelpText(
      'after',
      examples([
        ['list', 'everything'],
        ['list profiles', 'the built-in disk profiles'],
      ]),
    )
    .action(async (what: string) => {
      const { listCommand } = await import('./commands/list.ts');
      await finish(listCommand(what, io));
    });
}

function addWritingCommands(program: Command, io: Io, finish: Finish): void {
  program
    .command('init')
    .summary('Write a commented starter scenario')
    .description('Writes a commented starter scenario. Never overwrites a file.')
    .argument('[file]', 'output file', 'scenario.yaml')
    .addOption(
      new Option('-t, --template <use>', 'etcd what-if, capacity plan or CI gate')
        .choices(['etcd', 'capacity', 'ci'])
        .default('etcd'),
    )
    .addHelpText(
      'after',
      examples([
        ['init my.yaml', 'then: wavetank run my.yaml'],
        ['init plan.yaml --template capacity', 'a cluster for capacity planning'],
      ]),
    )
    .action(async (file: string, { template }) => {
      const { initCommand } = await import('./commands/init.ts');
      await finish(initCommand(file, template, io));
    });
}

/** Parses a range such as '1h..2h' into ns. Either end may be omitted. */
function windowNs(text: string): [number, number] {
  const match = /^(.*?)\.\.(.*)$/.exec(text);
  if (match === null) throw new InvalidArgumentError('Expected a time range such as 1h..2h.');
  const from = match[1] === '' ? 0 : durationNs(match[1]);
  const to = match[2] === '' ? Number.POSITIVE_INFINITY : durationNs(match[2]);
  if (from < to) return [from, to];
  throw new InvalidArgumentError('Expected a time range that starts before it ends.');
}

function factor(text: string): number {
  const value = Number(text.replace(/x$/, ''));
  if (/^[0-9.]+x?$/.test(text) && value > 0 && value <= 1e9) return value;
  throw new InvalidArgumentError('Expected a factor such as 2x or 0.5.');
}

function addReplay(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('replay')
    .summary('Replay a pod trace or an audit log on a simulated cluster')
    .description(
      'Replays a CSV trace of pods (openb or wavetank columns) or an API server audit log. ' +
        'Without --scenario, uses a small default cluster.',
    )
    .argument('[trace]', "trace file; '-' reads standard input")
    .option('--trace <file>', 'trace file, as an alternative to the argument')
    .option('--nodes <file>', 'node list: openb CSV, or Kubernetes Nodes in YAML or JSON')
    .option('--scenario <file>', 'scenario to replay the trace on')
    .option('--window <from..to>', 'replay only this time range, e.g. 1h..2h', windowNs)
    .option('--time-scale <factor>', 'speed up the trace by this factor', factor, 1)
    .option('--scale <factor>', 'multiply the load by this factor, e.g. 2x', factor, 1)
    .option('--arrivals-only', 'ignore pod durations; pods run until the end', false);
  withRunOptions(command)
    .addHelpText(
      'after',
      examples([
        ['replay pods.csv --nodes nodes.csv --time-scale 1000', 'a pod trace, 1000 times faster'],
        ['replay audit.log --scenario cluster.yaml --scale 2x', 'an audit log at twice the load'],
      ]),
    )
    .action(async (trace: string | undefined, options) => {
      const { replayCommand } = await import('./commands/replay.ts');
      const inputs = [trace ?? options.trace, options.nodes].filter((path) => path !== undefined);
      await finish(replayCommand(trace ?? options.trace, placesOf({ ...options, inputs }), io));
    });
}

function addValidation(program: Command, io: Io, finish: Finish): void {
  program
    .command('accuracy')
    .summary('Compare the etcd model with measurements of a real etcd')
    .description(
      'Simulates each row of a directory of etcd measurements and prints the simulated and the ' +
        'measured values.',
    )
    .option('--data <dir>', 'directory of CSV files (default: the bundled measurements)')
    .option('--out <dir>', 'output directory (default with --data: results/validation)')
    .option('--etcd-version <version>', 'etcd release that was measured', '3.4.23')
    .option('--cores <n>', 'cores shared by the members and the client', integerBetween(1, 1024), 2)
    .addOption(
      new Option('--client-rtt <duration>', 'round-trip time between client and member')
        .argParser(durationNs)
        .default(29_000, '29us'),
    )
    .option(
      '--no-injection',
      'the measured delays were real, not injected by tools on the same machine',
    )
    .option(
      '--quick',
      'only a few settings per file, no fault events; writes files only with --out',
      false,
    )
    .addHelpText(
      'after',
      examples([
        ['accuracy', 'the bundled measurements'],
        ['accuracy --data my-etcd --out my-etcd/compared', 'your own measurements'],
      ]),
    )
    .action(async (options) => {
      const { validationCommand } = await import('./commands/validation.ts');
      await finish(validationCommand(options, io));
    });
}

export function createProgram(io: Io, finish: Finish): Command {
  const program = new Command('wavetank')
    .description('A deterministic performance simulator for Kubernetes control planes.')
    .version(VERSION, '-V, --version')
    .exitOverride()
    .showHelpAfterError('(wavetank --help, or wavetank COMMAND --help)')
    .configureOutput({ writeOut: io.out, writeErr: io.err })
    .addHelpText(
      'after',
      () =>
        `${examples([
          ['init my.yaml', 'write a starter scenario'],
          ['run my.yaml', 'simulate it'],
          ['explain etcd.disk', 'describe a field'],
        ])}\n\nExit codes:\n${EXIT_TEXT.map((e) => `  ${String(e.code).padStart(3)}  ${e.text}`).join('\n')}`,
    );
  addRun(program, io, finish);
  addWorkbench(program, io, finish);
  addAdvice(program, io, finish);
  addReports(program, io, finish);
  addReadingCommands(program, io, finish);
  addLookupCommands(program, io, finish);
  addExplainPod(program, io, finish);
  addWritingCommands(program, io, finish);
  addObserved(program, io, finish);
  addReplay(program, io, finish);
  addValidation(program, io, finish);
  groupCommands(program);
  addSeedsAliases(program);
  addGrowFlag(program);
  addFidelityFlag(program);
  return program;
}
