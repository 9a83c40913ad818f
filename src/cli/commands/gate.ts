/** `wavetank gate`: judges manifests, a scenario or stored results against a baseline. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import {
  DEFAULT_TOLERANCES,
  type Tolerances,
  withTolerances,
} from '../../analyze/verdicts/tolerances.ts';
import { shownOptions } from '../../benchmarks/redaction/shown-settings.ts';
import { UserError } from '../../host/user-error.ts';
import { addedOfSides } from '../../questions/gate/added-figures.ts';
import { type CheckReport, checkAnswer } from '../../questions/gate/answer/ci.ts';
import { gateJson } from '../../questions/gate/answer/json.ts';
import { lacksLoad } from '../../questions/gate/exercises/standard.ts';
import { gateStatus } from '../../questions/gate/judge/baseline.ts';
import { type JudgedProposal, judgeProposal } from '../../questions/gate/judge/judge.ts';
import { PROFILES } from '../../questions/plan/size/profiles.ts';
import { STUDY_DEFAULTS } from '../../study/defaults.ts';
import { type TakesBenchmarks, withBenchmarks } from '../benchmark/flags.ts';
import type { CommandLine } from '../command-line.ts';
import { InvalidScenario, reportError } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import { judgeAsWritten, type WrittenFlags } from '../gate/as-written.ts';
import { isBenchmarkSide, onCluster } from '../gate/benchmark-sides.ts';
import { judgeClusters, type SelectionFlags } from '../gate/clusters.ts';
import { removeEarlierVerdicts } from '../gate/earlier-verdicts.ts';
import { ErrorLog } from '../gate/error-log.ts';
import type { RepositoryFlags } from '../gate/manifests.ts';
import { type ClusterFlags, plainScenario, proposalOfScenario } from '../gate/proposal.ts';
import {
  checkReportFiles,
  workflowCommands,
  writeErrorReports,
  writeReports,
} from '../gate/reports.ts';
import { readSide, readSideAt, type Side } from '../gate/sides.ts';
import { GateSimulation, type SimulationFlags } from '../gate/simulation.ts';
import type { CommandIo, Io } from '../io.ts';
import {
  collect,
  detailsOption,
  examples,
  type Finish,
  formatOption,
  integerBetween,
  NODES_MAX,
  percentOf,
  SEEDS_MAX,
  seedText,
  setOption,
  withExecutor,
} from '../options.ts';
import { withRendering } from '../render-options.ts';
import type { CommandOutcome, OutputFormat } from '../reply.ts';

export interface GateCommandOptions
  extends TakesBenchmarks,
    WrittenFlags,
    ClusterFlags,
    SimulationFlags,
    SelectionFlags,
    RepositoryFlags {
  readonly output?: OutputFormat;
  readonly strict?: boolean;
  readonly baseline: readonly string[];
  readonly baseRef?: string;
  readonly tolerance: readonly string[];
  readonly allowMissingBaseline?: boolean;
}

function readTolerances(earlier: Tolerances, text: string): Tolerances {
  const tolerances = withTolerances(earlier, text);
  if (tolerances !== null) return tolerances;
  throw new UserError({
    code: 'WT8038',
    message: `--tolerance: cannot read '${text}'`,
    path: '',
    hint: 'example: cpu=50%,memory=1GiB,health=10s,redundancy=any',
  });
}

/** The baseline; with --allow-missing-baseline, a text if it is missing. */
function baselineOf(head: Side, options: GateCommandOptions, io: Io): Side | string | undefined {
  const { baseline, baseRef, allowMissingBaseline } = options;
  if (baseRef === undefined && baseline.length === 0) return undefined;
  // Only manifests add up. Of other baselines, the last one counts.
  const names = head.kind === 'manifests' ? baseline : baseline.slice(-1);
  // The directory of a first run does not exist yet, and can have the name of a bundled example.
  const isAbsent =
    head.kind === 'results' && names.some((name) => name !== '-' && !existsSync(name));
  if (allowMissingBaseline && isAbsent) return `the baseline '${names[0]}' has no results`;
  const base = baseRef === undefined ? readSide(names, io) : readSideAt(baseRef, head);
  if (!allowMissingBaseline || base.kind === 'scenario') return base;
  if (base.kind === 'manifests' && head.kind !== 'results') {
    return base.paths.length > 0 ? base : `the baseline '${base.name}' has no manifests`;
  }
  const hasResults = base.kind === 'results' && existsSync(join(base.name, 'manifest.json'));
  return hasResults ? base : `the baseline '${base.name}' has no results`;
}

/** Whether the gate must build the scenarios itself, and add the standard load. */
function isProposal(
  head: Side,
  base: Side | string | undefined,
  options: GateCommandOptions,
  io: Io,
): boolean {
  const hasCluster = options.over.length > 0 || (options.nodes ?? options.profile) !== undefined;
  if (head.kind === 'manifests' && (hasCluster || base !== undefined)) return true;
  if (typeof base === 'object') {
    const isIdle = (side: Side): boolean =>
      side.kind === 'scenario' && lacksLoad(plainScenario(side, io));
    return hasCluster || base.kind === 'manifests' || (isIdle(head) && isIdle(base));
  }
  if (head.kind !== 'manifests' && (!hasCluster || base !== undefined)) return false;
  throw new UserError({
    code: 'WT8033',
    message: `'${head.name}' contains no results, and there is no baseline to compare it with`,
    path: head.name,
    hint: 'Add --base-ref origin/main, or --baseline PATH. For new manifests, add --over or --nodes.',
  });
}

async function judged(
  paths: readonly string[],
  typed: CommandLine,
  options: GateCommandOptions,
  simulation: GateSimulation,
  io: Io,
): Promise<CheckReport> {
  if ([...paths, ...options.baseline, ...options.over].filter((name) => name === '-').length > 1) {
    const [message, hint] = ['standard input can be read only once', 'Write one side to a file.'];
    throw new UserError({ code: 'WT8091', message, path: '-', hint });
  }
  const head = readSide(paths, io, options.baseRef !== undefined);
  const base = baselineOf(head, options, io);
  checkReportFiles(options);
  const { benchmarks } = options;
  if (benchmarks && isBenchmarkSide(head, io)) {
    const place = (side: Side): Side =>
      onCluster(side, options.baseRef === undefined ? side.name : head.name, benchmarks, io);
    return judgeAsWritten(
      place(head),
      typeof base === 'object' ? place(base) : base,
      options,
      simulation,
      io,
    );
  }
  if (options.over.length === 0) benchmarks?.refuseFlags(head.name, benchmarks.toolFlags);
  if (!isProposal(head, base, options, io))
    return judgeAsWritten(head, base, options, simulation, io);
  if (typeof base === 'string') {
    return {
      name: head.name,
      thresholds: [],
      changes: [],
      uncompared: `${base}, so nothing was compared`,
    };
  }
  const ofScenario = async (): Promise<JudgedProposal> => {
    const { proposal, sources } = await proposalOfScenario(head, base ?? head, options, io);
    simulation.sources = sources;
    return judgeProposal(proposal, simulation, options);
  };
  const { report, standard } = await (head.kind === 'manifests'
    ? judgeClusters(head, base, options, simulation, io)
    : ofScenario());
  if (standard)
    await simulation.write(
      [standard.after],
      [standard.before],
      typed.repeated(shownOptions(options, [standard.after]).set).text,
    );
  const isRefused =
    options.strict && report.proposal?.unjudged.length && gateStatus(report) === EXIT.good;
  const uncompared = isRefused
    ? 'some changes were not judged, and --strict is set'
    : report.uncompared;
  const [before, after] = [standard?.before, standard?.after].map((side) => (side ? [side] : []));
  return {
    ...report,
    name: head.name,
    uncompared,
    added: addedOfSides(options.show, before, after),
  };
}

async function gateCommand(
  paths: readonly string[],
  given: GateCommandOptions,
  plain: CommandIo,
): Promise<CommandOutcome> {
  const log = new ErrorLog(
    plain,
    [...paths, ...given.baseline, ...given.over, given.executor ?? ''],
    given.isOnGithub === true,
  );
  const { io } = log;
  const simulation = new GateSimulation(given, io);
  try {
    removeEarlierVerdicts(given, [...paths, ...given.baseline, ...given.over]);
    simulation.refuseUnmodelledFlags();
    const tolerances = given.tolerance.reduce(readTolerances, DEFAULT_TOLERANCES);
    const needsDurations = (given.benchmark ?? given.bencher) !== undefined;
    const options = { ...given, tolerances, needsDurations };
    const report = await judged(paths, plain.typed(), options, simulation, io);
    writeReports(report, options);
    return {
      code: gateStatus(report),
      report,
      answers: [checkAnswer(report)],
      json: () => gateJson(report, gateStatus(report)),
      ...(given.output !== 'json' && workflowCommands(report, options)),
    };
  } catch (error) {
    if (!(error instanceof InvalidScenario || error instanceof UserError)) throw error;
    const code = reportError(error, [], io);
    writeErrorReports(log.markdown(code), given);
    return code;
  } finally {
    await simulation.close();
  }
}

function withSides(command: Command): Command {
  const baseRef = new Option('--base-ref <ref>', 'read the baseline from this git commit');
  const profile = new Option(
    '--profile <name>',
    'add production pods and traffic (default with --nodes: typical)',
  );
  return command
    .argument(
      '<path...>',
      "a repository, manifests (directories, files or '-'), a scenario, or a result directory",
    )
    .option(
      '--baseline <path>',
      'the side to compare with; repeat it for more manifests',
      collect,
      [],
    )
    .addOption(baseRef.conflicts('baseline'))
    .option('--allow-missing-baseline', 'a missing baseline is inconclusive, not an error')
    .option(
      '--over <scenario>',
      'lay the manifests over your cluster, loads, thresholds or a benchmark (repeatable); CLUSTER=FILE for one cluster',
      collect,
      [],
    )
    .option(
      '--nodes <n>',
      'judge the manifests at this number of nodes',
      integerBetween(1, NODES_MAX),
    )
    .addOption(profile.choices(PROFILES))
    .addOption(setOption())
    .option('--cluster <name>', 'judge only this cluster (repeatable)', collect, [])
    .option('--skip-cluster <name>', 'leave out this cluster (repeatable)', collect, [])
    .option('--strict', 'exit with 98 if any change is not judged');
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  withBenchmarks(withRendering(withSides(command)))
    .description(
      'Judges a change against a baseline. Renders what a repository deploys (Flux, Argo CD, ' +
        'Kustomize, Helm, plain files), simulates both sides with the same ' +
        'load, and names the object that does harm. Checks stored results without simulating. ' +
        'Writes JUnit, Markdown and benchmark reports for CI.',
    )
    .option('--thresholds <file>', 'use the thresholds of this scenario')
    .option(
      '--max-change <percent>',
      'allowed regression from the baseline',
      percentOf,
      STUDY_DEFAULTS.maxChange,
    )
    .option(
      '--tolerance <list>',
      'allowed harm, such as cpu=50%,memory=1GiB,health=10s,redundancy=any,headroom=any; ' +
        'without it, 20 % or 100m, 128MiB and 1s, and no redundancy',
      collect,
      [],
    )
    .option(
      '--seeds <n>',
      'paired runs (default: until the result is clear)',
      integerBetween(1, SEEDS_MAX),
    )
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option('--rerun', 'simulate the baseline again if it is from another version', false)
    .addOption(formatOption(['text', 'json']))
    .addOption(detailsOption())
    .option('--out <dir>', 'keep what was simulated, with the baseline in <dir>/baseline')
    .option('--junit <file>', 'verdicts as JUnit XML')
    .option('--markdown <file>', 'write the verdicts as Markdown')
    .option('--benchmark <file>', 'figures for github-action-benchmark')
    .option('--bencher <file>', 'write the values in Bencher Metric Format');
  withExecutor(command)
    .addHelpText(
      'after',
      examples([
        ['gate . --base-ref origin/main', 'judge a pull request'],
        ['gate . --base-ref main --fetch-charts --strict', 'with remote charts; miss nothing'],
        ['gate - --baseline base.yaml --nodes 500', 'the output of helm template, at 500 nodes'],
        ['gate cluster/ --base-ref main --over prod.yaml', 'on your imported cluster'],
        ['gate . --base-ref main --over config.yml', 'with a benchmark as the load'],
        ['gate results/new --baseline results/old --junit gate.xml', 'stored results'],
      ]),
    )
    .action(async (paths: string[], options) => {
      const { GITHUB_STEP_SUMMARY: stepSummary, GITHUB_ACTIONS } = process.env;
      await finish(
        gateCommand(paths, { ...options, stepSummary, isOnGithub: GITHUB_ACTIONS === 'true' }, io),
      );
    });
}
