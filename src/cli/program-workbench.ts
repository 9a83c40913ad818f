/** Defines the commands that need many runs. They are loaded lazily. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { STUDY_DEFAULTS } from '../study/defaults.ts';
import { STUDY_KINDS } from './export-kinds.ts';
import type { Io } from './io.ts';
import {
  antitheticOption,
  collect,
  detailsOption,
  examples,
  type Finish,
  fileNames,
  formatOption,
  integerBetween,
  JOBS_MAX,
  placesOf,
  redisAddress,
  SEEDS_MAX,
  seedText,
  setOption,
  withExecutor,
  withPlaces,
  withUntil,
} from './options.ts';
import type { Shard } from './workbench/shards.ts';
import type { Sample } from './workbench/sweep-plan.ts';

const SAMPLE_MAX = 5000;
const SHARDS_MAX = 100_000;
const COMPARE_FOLDER = 'results/compare';
const CAPACITY_FOLDER = 'results/capacity';
const SIZE_FOLDER = 'results/size';
const HEADROOM_MAX = 90;

function sampleOf(text: string): Sample {
  const match = /^(lhs|sobol):(\d{1,6})$/.exec(text);
  const points = Number(match?.[2]);
  if (match !== null && points >= 2 && points <= SAMPLE_MAX) {
    return { kind: match[1] === 'lhs' ? 'lhs' : 'sobol', points };
  }
  throw new InvalidArgumentError(`Expected lhs:N or sobol:N, with N from 2 to ${SAMPLE_MAX}.`);
}

function shardOf(text: string): Shard {
  const match = /^(\d{1,6})\/(\d{1,6})$/.exec(text);
  const [index, count] = [Number(match?.[1]), Number(match?.[2])];
  if (match !== null && index >= 1 && index <= count && count <= SHARDS_MAX) {
    return { index, count };
  }
  throw new InvalidArgumentError('Expected the shard and the shard count, such as 1/4.');
}

function addSweep(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('sweep')
    .summary('Simulate combinations of parameter values')
    .description(
      'Simulates every combination of the given values, or a sample, and reports which ' +
        'parameter affects which metric. Finished runs are kept: repeat the command to resume.',
    )
    .argument('<file>', 'scenario or experiment')
    .addOption(
      new Option('-s, --set <axis>', 'path=a,b,c, path=lin(a,b,n), path=log(a,b,n), zip(...)')
        .argParser(collect)
        .default([], 'none'),
    )
    .option('--seeds <n>', 'number of runs per point', integerBetween(1, SEEDS_MAX))
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .addOption(antitheticOption())
    .option('--sample <kind:n>', 'simulate n sampled points: lhs:64 or sobol:128', sampleOf)
    .option(
      '--files <names>',
      'CSV files to write (default: runs, metrics and the small files)',
      fileNames,
    )
    .addOption(detailsOption())
    .option('--quick', "run the experiment's short version", false)
    .addOption(
      new Option('--shard <i/n>', 'run only shard i of n; `wavetank merge` joins the shards')
        .argParser(shardOf)
        .conflicts(['until', 'files']),
    );
  withExecutor(withPlaces(withUntil(command), 'results/<name>-sweep'))
    .addHelpText(
      'after',
      examples([
        ['sweep my.yaml -s etcd.members=1,3,5 --seeds 5', 'three points, five runs each'],
        ["sweep my.yaml -s 'etcd.disk.fsync.constant=log(1ms,100ms,7)'", 'seven values'],
        [
          "sweep my.yaml -s 'zip(etcd.members=3,5,network.peerRtt=1ms,9ms)'",
          'vary two values together',
        ],
        ["sweep my.yaml -s 'network.peerRtt=lin(0.1ms,5ms)' --sample lhs:64", 'a sample'],
        ["sweep my.yaml -s etcd.members=3,5 --until 'p99 ±5%'", 'add seeds until p99 is precise'],
        ['sweep my.yaml -s etcd.members=1,3,5 --shard 2/3', 'shard 2 of 3'],
      ]),
    )
    .action(async (file: string, options) => {
      const { sweepCommand } = await import('./commands/sweep.ts');
      await finish(sweepCommand(file, placesOf(options), io));
    });
}

function addMerge(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('merge')
    .summary('Join the shards of a sweep')
    .description(
      'Joins the directories written by `wavetank sweep --shard i/n`. The result equals that of ' +
        'an unsharded sweep.',
    )
    .argument('<dir...>', 'result directory of each shard')
    .option('--files <names>', 'CSV files to write, as for sweep', fileNames)
    .addOption(detailsOption());
  withPlaces(command, 'results/<name>-sweep')
    .addHelpText('after', examples([['merge results/my-sweep-*-of-4', 'join four shards']]))
    .action(async (folders: string[], options) => {
      const { mergeCommand } = await import('./commands/merge.ts');
      await finish(mergeCommand(folders, placesOf(options), io));
    });
}

function addWorker(program: Command, io: Io, finish: Finish): void {
  program
    .command('worker')
    .summary('Run simulations from a Redis queue')
    .description(
      'Runs simulations for any command that uses the same --executor, until Ctrl-C. Start ' +
        'one worker per machine. Workers can join or leave at any time.',
    )
    .requiredOption('--executor <address>', 'redis://host:6379, rediss:// for TLS', redisAddress)
    .option(
      '--jobs <n>',
      'number of parallel runs (default: one per core)',
      integerBetween(1, JOBS_MAX),
    )
    .addHelpText(
      'after',
      examples([
        ['worker --executor redis://10.0.0.1:6379', 'on each worker machine'],
        ['sweep my.yaml -s PATH=a,b,c --executor redis://10.0.0.1:6379', 'on your machine'],
      ]),
    )
    .action(async (options) => {
      const { workerCommand } = await import('./commands/worker.ts');
      await finish(workerCommand(options, io));
    });
}

function addCompare(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('compare')
    .summary('Measure the effect of a change, with confidence intervals')
    .description(
      'Compares the first scenario with each of the others in paired runs (same seeds). ' +
        'Reports the difference of each metric with its 95 % confidence interval, and the ' +
        'request stages that caused it.',
    )
    .argument('<setting...>', 'scenario FILE, FILE@path=value@path=value, or result directory')
    .addOption(setOption())
    .option('--metric <selector>', 'show this metric (repeatable)', collect, [])
    .addOption(detailsOption())
    .option('--all', 'show every metric that differs', false)
    .option('--gate <gate>', "exit 99 unless this is true: 'METRIC{labels} p99 < +5%'", collect, [])
    .option('--seeds <n>', 'number of seeds per scenario', integerBetween(1, SEEDS_MAX))
    .addOption(antitheticOption())
    .option('--uncertainty <n>', 'samples of the model constants', integerBetween(0, 1000), 0)
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .addOption(formatOption());
  withExecutor(withPlaces(command, COMPARE_FOLDER, STUDY_KINDS))
    .addHelpText(
      'after',
      examples([
        ['compare my.yaml my.yaml@etcd.members=5 --seeds 10', 'the effect of five members'],
        [
          'compare before.yaml after.yaml --metric etcd_disk_wal_fsync_duration_seconds',
          'one metric',
        ],
        ['compare my.yaml --grow 3', 'today against three times the cluster'],
        ['compare results/a results/b', 'existing results'],
      ]),
    )
    .action(async (names: string[], options) => {
      const { compareCommand } = await import('./commands/compare.ts');
      await finish(compareCommand(names, placesOf(options, COMPARE_FOLDER), io));
    });
}

function percentOf(text: string): number {
  const match = /^(\d+(?:\.\d+)?)%?$/.exec(text);
  if (match !== null) return Number(match[1]);
  throw new InvalidArgumentError('Expected a percentage such as 5%.');
}

function addCheck(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('gate')
    .summary('Check stored results against thresholds or a baseline, for CI')
    .description(
      'Checks a result directory against its thresholds and, optionally, against a baseline. ' +
        'Does not simulate again. Writes JUnit, Markdown and benchmark reports for CI.',
    )
    .argument('<results>', 'result directory of a run or a sweep')
    .option('--thresholds <file>', 'use the thresholds of this scenario')
    .option('--baseline <dir>', 'earlier results; fail if latency, health, CPU or memory is worse')
    .option('--allow-missing-baseline', 'a missing baseline is inconclusive, not an error')
    .option(
      '--max-change <percent>',
      'allowed regression from the baseline',
      percentOf,
      STUDY_DEFAULTS.maxChange,
    )
    .option(
      '--tolerance <list>',
      'allowed harm, such as cpu=50%,memory=1GiB,health=10s,redundancy=any; without it, 20 % ' +
        'or 100m, 128MiB and 1s, and no redundancy',
      collect,
      [],
    )
    .option('--rerun', 'simulate the baseline again if it is from another version', false)
    .addOption(detailsOption())
    .option('--junit <file>', 'verdicts as JUnit XML')
    .option('--markdown <file>', 'write the verdicts as Markdown')
    .option('--benchmark <file>', 'figures for github-action-benchmark')
    .option('--bencher <file>', 'write the values in Bencher Metric Format');
  withExecutor(command)
    .addHelpText(
      'after',
      examples([
        ['gate results/my-cluster', 'print the verdicts, set the exit code'],
        ['gate results/new --baseline results/old --junit gate.xml', 'for CI'],
      ]),
    )
    .action(async (folder: string, options) => {
      const { checkCommand } = await import('./commands/check.ts');
      const stepSummary = process.env.GITHUB_STEP_SUMMARY;
      await finish(checkCommand(folder, { ...options, stepSummary }, io));
    });
}

function withEstimate(command: Command): Command {
  const failover = new Option(
    '--failover <how>',
    'a host crash and a rolling restart; auto simulates up to 500 nodes',
  );
  return command
    .option('--estimate', 'stop at the estimate from a shrunk cluster', false)
    .addOption(failover.choices(['auto', 'simulate', 'estimate']).default('auto'));
}

function addCapacity(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('capacity')
    .summary('Find the limit of a parameter, and the bottleneck')
    .description(
      'Finds the largest value of a parameter at which every threshold passes, and the bottleneck. ' +
        'An estimate or short probes predict the limit; full runs confirm it.',
    )
    .argument('<file>', 'scenario with thresholds')
    .option('--vary <range>', 'path=lo..hi, or path=log(lo,hi) (default: grow the whole cluster)')
    .option(
      '--vary-also <values>',
      'repeat the search for each value of a second parameter: path=a,b,c',
    )
    .option('--scale-workload', 'scale pods, churn and requests with the node count', false)
    .addOption(
      new Option('--search <method>', 'predict from resource demands, or bisect with full runs')
        .choices(['predict', 'bisect'])
        .default('predict'),
    )
    .option('--details', 'also print every threshold and resource, and the growth chart', false)
    .addOption(setOption())
    .option('--seeds <n>', 'initial number of seeds per value', integerBetween(1, SEEDS_MAX))
    .option(
      '--seeds-max <n>',
      'maximum number of seeds while the result is inconclusive',
      integerBetween(1, SEEDS_MAX),
      STUDY_DEFAULTS.seedsMax,
    )
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option(
      '--tolerance <percent>',
      'largest gap between passing and failing value',
      percentOf,
      STUDY_DEFAULTS.tolerance,
    )
    .option(
      '--uncertainty <n>',
      'samples of the model constants; 0 turns sampling off',
      integerBetween(0, 1000),
      STUDY_DEFAULTS.uncertainty,
    )
    .addOption(formatOption());
  withExecutor(withPlaces(withEstimate(command), CAPACITY_FOLDER, STUDY_KINDS))
    .addHelpText(
      'after',
      examples([
        ['capacity my.yaml', 'how far the cluster can grow'],
        ['capacity my.yaml --vary workload.writers.rate=100/s..20000/s', 'puts per second'],
        ['capacity my.yaml --vary kubernetes.nodeGroups.worker.count=100..5000', 'nodes'],
        ['capacity my.yaml --vary PATH=1..9 --vary-also PATH=a,b,c', 'two parameters'],
      ]),
    )
    .action(async (file: string, options) => {
      const { capacityCommand } = await import('./commands/capacity.ts');
      await finish(capacityCommand(file, placesOf(options, CAPACITY_FOLDER), io));
    });
}

function headroomPercent(text: string): number {
  const percent = percentOf(text);
  if (percent <= HEADROOM_MAX && (percent === 0 || percent >= 1)) return percent;
  throw new InvalidArgumentError(
    `Expected 0 or a percentage from 1 to ${HEADROOM_MAX}, such as 30%.`,
  );
}

function addSize(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('size')
    .summary('Find the smallest control-plane hosts for a cluster')
    .description(
      'Finds the smallest control-plane hosts (count, cores, memory, disk class) that meet the ' +
        'thresholds with one host down and survive a failover. An estimate comes first, and ' +
        'a full run confirms it.',
    )
    .argument('[file]', 'scenario; without thresholds, the sig-scalability SLOs apply')
    .option(
      '--nodes <n>',
      'total nodes to grow the cluster to; without a file, a typical production cluster',
      integerBetween(1, 100_000),
    )
    .option(
      '--headroom <percent>',
      'CPU, memory and disk that must stay free',
      headroomPercent,
      STUDY_DEFAULTS.headroom,
    )
    .option('--details', 'also print every simulated size and the growth chart', false)
    .addOption(setOption())
    .option('--seeds <n>', 'initial number of seeds per size', integerBetween(1, SEEDS_MAX))
    .option(
      '--seeds-max <n>',
      'maximum number of seeds while the result is inconclusive',
      integerBetween(1, SEEDS_MAX),
      STUDY_DEFAULTS.seedsMax,
    )
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .addOption(formatOption());
  withExecutor(withPlaces(withEstimate(command), SIZE_FOLDER, STUDY_KINDS))
    .addHelpText(
      'after',
      examples([
        ['size --nodes 200', 'hosts for a typical production cluster'],
        ['size --nodes 5000 --estimate', 'an estimate in seconds, at any size'],
        ['size my.yaml', 'hosts for the cluster as written'],
        ['size my.yaml --grow 3 --headroom 50%', 'hosts for three times the cluster'],
      ]),
    )
    .action(async (file: string | undefined, options) => {
      const { sizeCommand } = await import('./commands/size.ts');
      // Scripts for 0.1.0 expect their results in ./report after `--out report`.
      const [{ kind = SIZE_FOLDER, path = '' } = {}] = options.out?.exports ?? [];
      await finish(sizeCommand(file, placesOf(options, path === '' ? kind : SIZE_FOLDER), io));
    });
}

export function addWorkbench(program: Command, io: Io, finish: Finish): void {
  addSweep(program, io, finish);
  addMerge(program, io, finish);
  addWorker(program, io, finish);
  addCompare(program, io, finish);
  addCheck(program, io, finish);
  addCapacity(program, io, finish);
  addSize(program, io, finish);
}
