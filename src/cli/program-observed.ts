/** Defines the commands that read real disk or cluster measurements. They are loaded lazily. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Io } from './io.ts';
import {
  assignment,
  detailsOption,
  durationNs,
  examples,
  type Finish,
  integerBetween,
  seedText,
  setOption,
  withExecutor,
} from './options.ts';

const TIME_UNITS = ['ns', 'us', 'ms', 's'];
const HOUR_NS = 3600e9;

/** Unix seconds, or a time such as 2025-01-01T00:00:00Z. */
function unixSeconds(text: string): number {
  const seconds = /^\d{9,11}(\.\d+)?$/.test(text) ? Number(text) : Date.parse(text) / 1000;
  if (Number.isFinite(seconds)) return seconds;
  throw new InvalidArgumentError('Expected a time such as 2025-01-01T00:00:00Z, or Unix seconds.');
}

function tenantName(text: string): string {
  if (/^[\x21-\x7e]+$/.test(text)) return text;
  throw new InvalidArgumentError('Expected an ASCII name without spaces.');
}

/** Adds the options that select a real cluster's metrics: time range, credentials and labels. */
function withSource(command: Command): Command {
  return command
    .addOption(
      new Option('--last <duration>', 'Prometheus: length of the time range')
        .argParser(durationNs)
        .default(HOUR_NS, '1h'),
    )
    .option('--from <time>', 'Prometheus: start time, e.g. 2025-01-01T00:00:00Z', unixSeconds)
    .option('--to <time>', 'Prometheus: end time (default: now)', unixSeconds)
    .option('--step <duration>', 'Prometheus: query resolution', durationNs)
    .option('--token-file <file>', 'Prometheus: file with a bearer token')
    .option('--tenant <name>', 'Prometheus: Mimir, Cortex or Thanos tenant', tenantName)
    .option(
      '--elapsed <duration>',
      '/metrics files: time between the two scrapes, e.g. 5m',
      durationNs,
    )
    .addOption(
      new Option('--label <name=value>', 'select one cluster or process by label (repeatable)')
        .argParser(assignment)
        .default([], 'none'),
    );
}

function addCalibrate(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('calibrate')
    .summary('Build a disk profile or a scenario from measurements')
    .description(
      'Builds a disk profile from measured fsync latencies and reports whether the disk is ' +
        'fast enough for etcd. Reads fio output (text or JSON), fio latency logs, CSV, and ' +
        'etcd /metrics output (with two scrapes, it uses the difference). With ' +
        '--from-prometheus, builds a scenario from the metrics of a whole cluster.',
    )
    .argument('[file...]', 'measurement files')
    .option('--out <file>', "output file (default: NAME.yaml); '-' is stdout")
    .option('--name <name>', 'profile name (default: the file name)')
    .option('--description <text>', 'one-sentence description of the disk')
    .addOption(
      new Option(
        '--kind <kind>',
        'service: measured on an idle disk; response: measured under load',
      ).choices(['service', 'response']),
    )
    .addOption(new Option('--unit <unit>', 'unit of latencies in a CSV or log').choices(TIME_UNITS))
    .addOption(new Option('--time-unit <unit>', 'unit of timestamps in a CSV').choices(TIME_UNITS))
    .option('--column <name>', 'latency column of a CSV: name or 1-based number')
    .option('--job <name>', 'select one job of a fio file')
    .option(
      '--stall-threshold <duration>',
      'minimum fsync latency that counts as a stall',
      durationNs,
    )
    .option('--assume-stalls', 'add assumed stalls if the input has no time series')
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'json'])
        .default('text'),
    )
    .option(
      '--from-prometheus <source...>',
      'build a scenario from a Prometheus URL, saved query responses or /metrics files',
    );
  withSource(command)
    .addHelpText(
      'after',
      examples([
        ['calibrate fio.json --out my-disk.yaml', 'a disk measured by fio'],
        ['calibrate before.txt after.txt --out prod.yaml', 'two etcd scrapes'],
        [
          'calibrate --from-prometheus http://prometheus:9090 --last 1h',
          'a scenario from a live cluster',
        ],
        [
          'calibrate --from-prometheus etcd.txt apiserver.txt',
          'a scenario from saved /metrics output',
        ],
      ]),
    )
    .action(async (files: string[], options) => {
      if (files.length === 0 && options.fromPrometheus === undefined) {
        command.error("error: missing required argument 'file'");
      }
      const { calibrateCommand } = await import('./commands/calibrate.ts');
      await finish(calibrateCommand(files, options, io));
    });
}

function addImport(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('import')
    .summary('Build a scenario from a live cluster, or its dumps and metrics')
    .description(
      'Builds a scenario that is ready to run. Reads a live cluster, kubectl output, manifests, ' +
        'component configuration, /metrics output and Prometheus, in any combination. With ' +
        'metrics, it fits the load, CPU and memory to them. Lists what it had to assume.',
    )
    .argument('[file...]', "files or directories, gzipped or not; '-' reads standard input")
    .option('--cluster', 'read a live cluster with kubectl; observes it for --elapsed (60s)')
    .addOption(
      new Option('--context <name>', 'kubectl context (default: the current one)').implies({
        cluster: true,
      }),
    )
    .option('--from-prometheus <source...>', 'Prometheus URL or saved query responses')
    .option('--out <file>', "output file; '-' is stdout", 'scenario.yaml')
    .option('--name <name>', 'scenario name (default: the file name)')
    .option('--partial', 'accept a truncated dump', false)
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'json'])
        .default('text'),
    );
  withSource(command)
    .addHelpText(
      'after',
      examples([
        ['import --cluster --out cluster.yaml', 'the current kubectl context'],
        ['import capture/ --elapsed 300s', 'a dump and two scrapes of each component'],
        ['import dump.json kubeadm-config.yaml', 'objects and control-plane flags'],
      ]),
    )
    .action(async (files: string[], options) => {
      if (files.length === 0 && !options.cluster && options.fromPrometheus === undefined) {
        command.error("error: missing required argument 'file', --cluster or --from-prometheus");
      }
      if (options.elapsed === 0) command.error('error: --elapsed must be above 0s');
      const { importCommand } = await import('./commands/import.ts');
      await finish(importCommand(files, options, io));
    });
}

function addValidateAgainst(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('compare-cluster')
    .summary("Compare a simulation with a real cluster's metrics")
    .description(
      'Simulates a scenario and compares each metric with a real cluster. Uses the SIG ' +
        'Scalability similarity rule: the ratio of means must be between 0.66 and 1.50 for 90 ' +
        '% of metrics.',
    )
    .argument('<scenario>', 'scenario or result directory')
    .argument(
      '<observed...>',
      'Prometheus URL, saved query responses, /metrics or OpenMetrics files, or a directory',
    )
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option('--replications <n>', 'number of runs, each with its own seed', integerBetween(1, 1000))
    .addOption(detailsOption())
    .option('--all', 'also print metrics that are excluded from the verdict', false)
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'csv', 'json'])
        .default('text'),
    );
  withExecutor(withSource(command))
    .addHelpText(
      'after',
      examples([
        ['compare-cluster cluster.yaml http://prometheus:9090 --last 1h', 'a running cluster'],
        ['compare-cluster cluster.yaml before.txt after.txt --elapsed 10m', 'two scrapes'],
      ]),
    )
    .action(async (scenario: string, observed: string[], options) => {
      const { validateAgainstCommand } = await import('./commands/validate-against.ts');
      await finish(validateAgainstCommand(scenario, observed, options, io));
    });
}

/** Parses a range such as '2025-01-01T12:03:00Z..2025-01-01T12:05:00Z' into Unix seconds. */
function timeRange(text: string): [number, number] {
  const [from, to, ...rest] = text.split('..').map(unixSeconds);
  if (rest.length === 0 && from < to) return [from, to];
  throw new InvalidArgumentError('Expected two times, FROM..TO.');
}

function addPostmortem(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('postmortem')
    .summary("Find the faults that best explain an incident's metrics")
    .description(
      'Simulates candidate faults at several severities and ranks them by how much of the ' +
        'change in the metrics they explain. Reports if no fault fits.',
    )
    .argument(
      '[scenario]',
      'scenario of the cluster (default: calibrated from metrics before the incident)',
    )
    .requiredOption(
      '--from-prometheus <range...>',
      'Prometheus URL, saved query_range responses, or OpenMetrics with timestamps',
    )
    .option(
      '--incident <from..to>',
      'time range of the incident (default: detected from the metrics)',
      timeRange,
    )
    .addOption(
      new Option(
        '--fault <text...>',
        'try only faults whose name contains this text, e.g. disk',
      ).default([], 'all'),
    )
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option('--out <file>', 'output file for the calibrated scenario', 'incident.yaml')
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'json'])
        .default('text'),
    );
  withExecutor(withSource(command))
    .addHelpText(
      'after',
      examples([
        ['postmortem --from-prometheus http://prometheus:9090 --last 30m', 'find the likely cause'],
        ['postmortem cluster.yaml --from-prometheus range.json', 'use your own scenario'],
        ['postmortem --from-prometheus range.json --fault disk network', 'try only these faults'],
      ]),
    )
    .action(async (scenario: string | undefined, options) => {
      const { postmortemCommand } = await import('./commands/postmortem.ts');
      await finish(postmortemCommand(scenario, options, io));
    });
}

export function addObserved(program: Command, io: Io, finish: Finish): void {
  addPostmortem(program, io, finish);
  addValidateAgainst(program, io, finish);
  addImport(program, io, finish);
  addCalibrate(program, io, finish);
}
