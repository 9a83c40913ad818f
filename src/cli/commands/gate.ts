/** `wavetank gate`: judges manifests, a scenario or stored results against a baseline. */

import { type Command, Option } from 'commander';
import {
  appendSummary,
  removeEarlierVerdicts,
  writeErrorReports,
} from '../../cases/store/gate-files.ts';
import { writeStudyFile } from '../../cases/store/replaceable.ts';
import { STUDY_DEFAULTS } from '../../cases/study/defaults.ts';
import { gateAnswer, gateJson } from '../../compare/gate/answer.ts';
import { judgeAsWritten, type WrittenOptions } from '../../compare/gate/as-written.ts';
import { askGate, type GateQuestion, tolerancesOf } from '../../compare/gate/ask.ts';
import { gateStatus } from '../../compare/gate/checks.ts';
import type { SelectionFlags } from '../../compare/gate/clusters.ts';
import type { ClusterFlags } from '../../compare/gate/layers.ts';
import { decidingComparison, type GateResult } from '../../compare/gate/result.ts';
import {
  checkMarkdown,
  githubAnnotations,
  type ReportFlags,
  reportFiles,
} from '../../compare/gate/text/ci.ts';
import { InvalidScenario, UserError } from '../../host/errors.ts';
import { shownOptions } from '../../import/benchmark/redaction/shown-settings.ts';
import { NODES_MAX } from '../../run/budgets.ts';
import { PROFILES } from '../../scenario/kubernetes/bundled-profiles.ts';
import type { CommandLine } from '../arguments/command-line.ts';
import { type InputFlags, readGateInputs } from '../files/gate/inputs.ts';
import { OBJECTS_DEFAULT } from '../files/gate/log-sides.ts';
import { withBenchmarks } from '../flags/benchmarks.ts';
import {
  collect,
  detailsOption,
  examples,
  type Finish,
  formatOption,
  integerBetween,
  percentOf,
  SEEDS_MAX,
  seedText,
  setOption,
  withExecutor,
} from '../flags/options.ts';
import { withRendering } from '../flags/rendering.ts';
import { readWrittenSides, type WrittenFlags } from '../inputs/gate-sides.ts';
import { GateSimulation, type SimulationFlags } from '../running/gate-simulation.ts';
import { ErrorLog } from '../terminal/error-log.ts';
import { reportError } from '../terminal/errors.ts';
import type { CommandIo, Io } from '../terminal/io.ts';
import type { CommandOutcome, OutputFormat, Reply } from '../terminal/reply.ts';
import { sourceIo } from '../terminal/source-io.ts';

export interface GateCommandOptions
  extends WrittenFlags,
    WrittenOptions,
    SimulationFlags,
    InputFlags,
    ClusterFlags,
    SelectionFlags {
  readonly output?: OutputFormat;
  readonly strict?: boolean;
  readonly tolerance: readonly string[];
}

const OBJECTS_MAX = 100_000;

function workflowCommands(
  report: GateResult,
  { isOnGithub }: ReportFlags,
): Pick<Reply, 'commands'> {
  return isOnGithub && !report.written ? { commands: githubAnnotations(report) } : {};
}

function judged(
  paths: readonly string[],
  typed: CommandLine,
  given: GateCommandOptions,
  simulation: GateSimulation,
  io: Io,
): Promise<GateResult> {
  const needsFigures = (given.benchmark ?? given.bencher) !== undefined;
  const options = { ...given, needsFigures, tolerances: tolerancesOf(given.tolerance) };
  const inputs = readGateInputs(paths, options, { ...io, ...sourceIo(io) });
  const question: GateQuestion = {
    ...options,
    judgeAsWritten: () =>
      judgeAsWritten(readWrittenSides(inputs, options, simulation, io), options, simulation, io),
    onStandard: (before, after) =>
      simulation.keep([after], [before], typed.repeated(shownOptions(options, [after]).set).text),
  };
  return askGate(inputs, question, simulation);
}

async function gateCommand(
  paths: readonly string[],
  given: GateCommandOptions,
  plain: CommandIo,
): Promise<CommandOutcome> {
  const inputs = [...paths, ...given.baseline, ...given.over];
  const log = new ErrorLog(plain, [...inputs, given.executor ?? '']);
  const { io } = log;
  const simulation = new GateSimulation(given, io);
  try {
    const reports = reportFiles(given);
    removeEarlierVerdicts(reports, given.out, inputs);
    simulation.refuseUnmodelledFlags();
    const report = await judged(paths, plain.typed(), given, simulation, io);
    const answer = gateAnswer(report);
    const baseline = decidingComparison(report).cases?.find(
      (one) => one.isFirst && one.axes === '',
    );
    await simulation.write(answer.verdict.text, baseline?.result);
    for (const { path, kind, text } of reports) writeStudyFile(path, kind, text(report));
    appendSummary(given.stepSummary, () => checkMarkdown(report));
    return {
      code: gateStatus(report),
      report,
      answers: [answer],
      json: () => gateJson(report),
      ...(given.output !== 'json' && workflowCommands(report, given)),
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
      "a repository, manifests (directories, files or '-'), a scenario, a result directory, or the audit log of an operator's test, with its /metrics",
    )
    .option('--baseline <path>', 'the side to compare with; repeat it for more files', collect, [])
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
    .option(
      '--objects <n>',
      `with audit logs: the objects that the operator reconciles (default: ${OBJECTS_DEFAULT})`,
      integerBetween(1, OBJECTS_MAX),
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
        "load, and judges the control plane's load, SLOs and admission. It runs no container. " +
        'Checks stored results without simulating. ' +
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
      'allowed harm, such as cpu=50%,memory=1GiB,calls=25%,health=10s,redundancy=any,headroom=any; ' +
        'without it, 20 % or 100m, 128MiB and 1s, 10 % or 1 call per second, and no redundancy',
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
    .option('--bencher <file>', 'figures in Bencher Metric Format, version 1');
  withExecutor(command)
    .addHelpText(
      'after',
      examples([
        ['gate . --base-ref origin/main', 'judge a pull request'],
        ['gate . --base-ref main --fetch-charts --strict', 'with remote charts; miss nothing'],
        ['gate - --baseline base.yaml --nodes 500', 'the output of helm template, at 500 nodes'],
        ['gate cluster/ --base-ref main --over prod.yaml', 'on your imported cluster'],
        ['gate . --base-ref main --over config.yml', 'with a benchmark as the load'],
        ['gate config.yml --over cluster.yaml --base-ref main', 'a benchmark on both commits'],
        ['gate new.log --baseline old.log --objects 5000', "an operator's code, by its audit logs"],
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
