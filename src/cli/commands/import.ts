/** `wavetank import`: turns a live cluster, or its dumps and metrics, into a scenario. */

import { basename } from 'node:path';
import { type Command, Option } from 'commander';
import type { ImportInput } from '../../import/dump/documents.ts';
import { type ClusterImport, importCluster } from '../../import/dump/import-cluster.ts';
import type { PastedFile } from '../../import/formats/pasted-file.ts';
import type { Diagnostic } from '../../import/text/diagnostics.ts';
import { listed } from '../../import/text/listed.ts';
import { importReply } from '../../questions/import/answer.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import { onlyObjects } from '../../sources/files/capture-files.ts';
import { inputsOf, manifestFiles } from '../../sources/files/inputs.ts';
import { captureCluster } from '../../sources/kubectl/capture.ts';
import {
  gapsOf,
  hasSomeNodesOnly,
  skippedLines,
  unsavedNotes,
} from '../../sources/kubectl/gaps.ts';
import { roleYaml } from '../../sources/kubectl/resources.ts';
import {
  type Capture,
  checkSavable,
  saveCapture,
  savedCaptures,
} from '../../sources/kubectl/saved.ts';
import {
  type Fetched,
  fetchSources,
  loadObservation,
  type SourceOptions,
  sourceLine,
} from '../../sources/observation.ts';
import { isAddress } from '../../sources/prometheus/address.ts';
import { type RenderedFlags, renderedInputs } from '../../sources/rendered-inputs.ts';
import { isInside } from '../../sources/repository/files/programs.ts';
import { refuseOtherFiles, writeWithBackup } from '../../store/replaceable.ts';
import { type TakesBenchmarks, withBenchmarks } from '../benchmark/flags.ts';
import { importBenchmark, isBenchmarkImport } from '../benchmark/import.ts';
import { CommandLine } from '../command-line.ts';
import { Interrupted } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { printNotes } from '../notes.ts';
import { runFit } from '../observed/run-fit.ts';
import { durationNs, examples, type Finish, setOption } from '../options.ts';
import { withRendering } from '../render-options.ts';
import type { CommandOutcome } from '../reply.ts';
import { withSource } from '../source-options.ts';

export interface ImportCommandOptions extends TakesBenchmarks, SourceOptions, RenderedFlags {
  readonly set?: readonly string[];
  readonly out: string;
  readonly name?: string;
  readonly partial?: boolean;
  readonly cluster?: boolean;
  readonly context?: string;
  /** In ns. */
  readonly requestTimeout?: number;
  readonly save?: string;
  readonly fromPrometheus?: readonly string[];
  readonly output: 'text' | 'json';
}

const READING = { label: 'import', what: 'dump or manifest', next: 'building the scenario' };
const SCRAPE_INTERVAL_NS = 60e9;
const REQUEST_TIMEOUT_NS = 60e9;
/** A day. Node's timers end at 24 days. */
const REQUEST_TIMEOUT_NS_MAX = 86_400e9;

const NOTHING_USABLE: Diagnostic = {
  level: 'error',
  file: '',
  message: 'the input has no object or setting that can be imported',
  hint: 'To dump a cluster: kubectl get nodes,pods,deploy -A -o json > dump.json',
};

const NO_CLUSTER: Capture = {
  source: '',
  apiServers: 0,
  lists: [],
  unscraped: [],
  metrics: [],
  pages: [],
};

/** Reads the cluster and the Prometheus servers, and saves them for --save. */
async function readLive(unsaved: readonly string[], options: ImportCommandOptions, io: Io) {
  const { fromPrometheus, context, save } = options;
  // Prometheus comes first: its errors take seconds, and it has not yet seen the import's lists.
  const { inputs, otherLabels } = await fetchSources(fromPrometheus ?? [], options, io);
  const intervalMs = fromPrometheus ? null : (options.elapsed ?? SCRAPE_INTERVAL_NS) / 1e6;
  const requestTimeoutMs = (options.requestTimeout ?? REQUEST_TIMEOUT_NS) / 1e6;
  const cluster = options.cluster
    ? await captureCluster({ context, intervalMs, requestTimeoutMs }, io)
    : NO_CLUSTER;
  const capture = { ...cluster, metrics: [...cluster.metrics, ...inputs] };
  if (save !== undefined) saveCapture(save, { ...capture, unsaved });
  return { capture, otherLabels };
}

/** Prints the command that gives the same scenario. `files` were passed beside the live sources. */
function printSaved(
  directory: string,
  files: readonly string[],
  options: ImportCommandOptions,
  io: Io,
): void {
  const { last, elapsed, label } = options;
  const again =
    files.length > 0
      ? sourceLine('import', [directory, ...files], [], { last, elapsed, label }).with({
          partial: options.partial,
        })
      : CommandLine.of('import', [directory]);
  io.err(`import: saved the capture. To import it again: ${again.text}\n`);
  if (files.length === 0) return;
  const message = `--save did not copy ${listed(files)}, as your own files can hold credentials`;
  const hint = `Without them, ${directory} gives another scenario.`;
  printNotes([{ level: 'warning', file: '', message, hint }], io);
}

interface Inputs {
  /** Absent if the inputs are all metrics or pasted output. */
  readonly dump?: ClusterImport;
  readonly metrics: Fetched;
  readonly pasted: readonly PastedFile[];
  readonly captures: readonly Capture[];
}

async function readInputs(
  files: readonly string[],
  name: string,
  options: ImportCommandOptions,
  io: Io,
): Promise<Inputs> {
  const found = manifestFiles(files);
  const { captures: saved, others: paths } = savedCaptures(found, found);
  const given = [...files, ...(options.fromPrometheus ?? []).filter((one) => !isAddress(one))];
  const names = given.map((file) => printable(basename(file)));
  const live = await readLive(names, options, io);
  if (options.save !== undefined) printSaved(options.save, given, options, io);
  const passed = [...names, ...paths.map((path) => basename(path))];
  const captures = [live.capture, ...saved];
  const rest = files.filter((file) => paths.some((path) => isInside(file, path)));
  for (const message of captures.flatMap(skippedLines)) {
    printNotes([{ level: 'warning', file: '', message, hint: '' }], io);
  }
  printNotes(
    saved.flatMap((capture) => unsavedNotes(capture, passed)),
    io,
  );
  const metrics = captures.flatMap((capture) => capture.metrics);
  const pasted: PastedFile[] = [];
  const rendered = await renderedInputs(files, paths, options, io);
  printNotes(rendered.notes, io);
  function* inputs(): Generator<ImportInput> {
    for (const page of captures.flatMap(({ pages }) => pages)) {
      yield { name: page.name, chunks: page.chunks() };
    }
    yield* rendered.inputs;
    const others = inputsOf(rendered.paths, READING, io).map((input, i) => ({
      ...input,
      isInDirectory: !files.includes(rendered.paths[i]),
    }));
    yield* onlyObjects(others, { metrics, pasted });
  }
  const sources = [...captures.map(({ source }) => source), ...rest.map((file) => basename(file))];
  const from = sources.filter(Boolean).join(', ');
  const description = `Imported from ${from.length > 200 ? `${files.length} files` : from}.`;
  const dump = importCluster(inputs(), { name, description, partial: options.partial === true });
  const isEmpty = dump.kinds.length === 0 && dump.notes.every(({ level }) => level !== 'error');
  const hasOthers = metrics.length + pasted.length > 0 || options.fromPrometheus !== undefined;
  return {
    dump: isEmpty && hasOthers ? undefined : { ...dump, gaps: [...dump.gaps, ...rendered.gaps] },
    metrics: { inputs: metrics, otherLabels: live.otherLabels },
    pasted,
    captures,
  };
}

export async function importCommand(
  files: readonly string[],
  options: ImportCommandOptions,
  io: Io,
): Promise<CommandOutcome> {
  const { out, fromPrometheus = [] } = options;
  if (out !== '-') refuseOtherFiles(out, 'Scenario');
  if (isBenchmarkImport(files, options)) return importBenchmark(files, options, io);
  if (options.set?.length)
    options.benchmarks?.refuseFlags(files[0] ?? 'the cluster', { set: true });
  const name = options.name ?? (basename(out).replace(/\.ya?ml$|^-$/, '') || 'imported');
  if (options.save !== undefined) checkSavable(options.save);
  const inputs = await readInputs(files, name, options, io).catch((error) => {
    if (!(error instanceof Interrupted)) throw error;
  });
  if (inputs === undefined) return EXIT.interrupted;
  const { dump, metrics, pasted, captures } = inputs;
  const refuse = (): number => {
    io.err(`wavetank: ${options.save === undefined ? 'nothing' : 'no scenario'} was written\n`);
    return EXIT.invalidScenario;
  };
  if (dump?.yaml === null) {
    if (dump.notes.every(({ level }) => level !== 'error') && options.output === 'text') {
      printNotes([NOTHING_USABLE], io);
    }
    return { ...importReply(dump, null), isAside: true, code: refuse() };
  }
  const metricsFiles = fromPrometheus.filter((source) => !isAddress(source));
  const hasMetrics = metrics.inputs.length + metricsFiles.length > 0;
  const observation = hasMetrics ? await loadObservation(metricsFiles, options, io, metrics) : null;
  if (hasMetrics && observation === null) return refuse();
  const apiServers = Math.max(...captures.map((capture) => capture.apiServers));
  const gaps = captures.flatMap((capture) => gapsOf(capture, observation));
  const fitted = await runFit(
    observation,
    { name, dump, pasted, apiServers, gaps, hasSomeNodesOnly: captures.some(hasSomeNodesOnly) },
    io,
  );
  if (fitted === null) return refuse();
  if (out === '-') return { ...importReply(dump, fitted), raw: fitted.text, isAside: true };
  writeWithBackup(out, fitted.text, io);
  const next =
    fitted.draft.nodes > 0
      ? CommandLine.of('size', [out], { grow: 3 })
      : CommandLine.of('run', [out]);
  const compare = sourceLine('compare-cluster', [out], fromPrometheus, options).text;
  return importReply(dump, fitted, [
    `Wrote ${out}. Next: ${next.text}`,
    fromPrometheus.length > 0 ? `To check its accuracy: ${compare}` : '',
  ]);
}

export function define(command: Command, io: Io, finish: Finish): void {
  withBenchmarks(command)
    .description(
      'Builds a scenario that is ready to run. Reads a live cluster, kubectl output, manifests, ' +
        'charts, overlays, Flux and Argo CD repositories, ' +
        'component configuration, /metrics output, Prometheus, etcd’s log, and the output of ' +
        'fio, ping, mtr, etcdctl and talosctl, in any combination. With ' +
        'metrics, it fits the load, CPU and memory to them. Lists what it had to assume.',
    )
    .argument('[file...]', "files or directories, gzipped or not; '-' reads standard input")
    .option('--cluster', 'read a live cluster with kubectl; observes it for --elapsed (60s)')
    .addOption(
      new Option('--context <name>', 'kubectl context (default: the current one)').implies({
        cluster: true,
      }),
    )
    .addOption(
      new Option('--request-timeout <duration>', 'kubectl: time limit of each request')
        .argParser(durationNs)
        .default(REQUEST_TIMEOUT_NS, '60s'),
    )
    .option('--from-prometheus <source...>', 'Prometheus URL or saved query responses')
    .option('--save <dir>', 'keep what was read from the cluster or Prometheus, without secrets')
    .option('--out <file>', "output file; '-' is stdout", 'scenario.yaml')
    .option('--name <name>', 'scenario name (default: the file name)')
    .addOption(setOption('set a variable or field of a benchmark'))
    .option('--only-cluster <name>', 'which cluster of a repository to import')
    .option('--partial', 'accept a truncated dump', false)
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'json'])
        .default('text'),
    );
  withSource(withRendering(command))
    .addHelpText(
      'after',
      examples([
        ['import --cluster --out cluster.yaml', 'the current kubectl context'],
        ['import --cluster --save prod/', 'later, `import prod/` gives the same scenario'],
        ['import capture/ --elapsed 300s', 'a dump and two scrapes of each component'],
        ['import config.yml --over cluster.yaml', 'a benchmark, with its files and variables'],
        ['import dump.json kubeadm-config.yaml', 'objects and control-plane flags'],
        ['import status.txt fio.txt ping.txt', 'etcd’s members, disk and network'],
      ]),
    )
    .addHelpText(
      'after',
      `\nThe least RBAC role for --cluster:\n${roleYaml().replace(/^/gm, '  ')}`,
    )
    .action(async (files: string[], options) => {
      if (files.length === 0 && !options.cluster && options.fromPrometheus === undefined) {
        command.error("error: missing required argument 'file', --cluster or --from-prometheus");
      }
      if (options.elapsed === 0) command.error('error: --elapsed must be above 0s');
      if (options.requestTimeout < 1e6 || options.requestTimeout > REQUEST_TIMEOUT_NS_MAX) {
        command.error('error: --request-timeout must be between 1ms and 24h');
      }
      const isLive = options.cluster || options.fromPrometheus?.some(isAddress);
      if (options.save !== undefined && !isLive) {
        command.error('error: --save needs --cluster, or --from-prometheus with a URL');
      }
      await finish(importCommand(files, options, io));
    });
}
