/** `wavetank gate`: re-evaluates thresholds on saved results and compares them with a baseline. */

import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { isAntitheticSeed } from '../../../engine/core/index.ts';
import {
  DEFAULT_TOLERANCES,
  type Summary,
  summarize,
  type Tolerances,
  withTolerances,
} from '../../analyze/index.ts';
import { UserError } from '../../host/index.ts';
import {
  bencherJson,
  type CheckReport,
  checkMarkdown,
  gateAnswer,
  githubBenchmark,
  junitXml,
} from '../../output/index.ts';
import { MODEL_REVISION } from '../../run/index.ts';
import type { ThresholdScenario } from '../../scenario/index.ts';
import { STUDY_DEFAULTS } from '../../study/defaults.ts';
import { checkResults, gateStatus, type ResultSet } from '../../study/index.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { loadScenario } from '../load.ts';
import {
  collect,
  detailsOption,
  examples,
  type Finish,
  percentOf,
  withExecutor,
} from '../options.ts';
import { checkReplaceable, type OutputKind, writeStudyFile } from '../replaceable.ts';
import type { Outcome } from '../reply.ts';
import { readResults, simulatePoints } from '../workbench/result-set.ts';

export interface GateCommandOptions {
  readonly thresholds?: string;
  readonly baseline?: string;
  /** Allowed regression of a threshold's statistic from the baseline, in percent. */
  readonly maxChange: number;
  readonly tolerance?: readonly string[];
  readonly allowMissingBaseline?: boolean;
  readonly rerun: boolean;
  readonly junit?: string;
  readonly benchmark?: string;
  readonly bencher?: string;
  readonly markdown?: string;
  /** Path of the GitHub Actions job summary, from GITHUB_STEP_SUMMARY. */
  readonly stepSummary?: string;
  readonly jobs?: number;
  readonly executor?: string;
}

/** The baseline as this model simulates it, or the reason why it cannot be compared. */
async function baselineFor(
  set: ResultSet,
  options: GateCommandOptions,
  io: Io,
): Promise<ResultSet | string | 105> {
  const folder = options.baseline ?? '';
  if (options.allowMissingBaseline && !existsSync(join(folder, 'manifest.json'))) {
    return `the baseline '${folder}' has no results`;
  }
  const baseline = readResults(folder, io);
  if (baseline.modelRevision === set.modelRevision && baseline.version === set.version) {
    return baseline;
  }
  if (!options.rerun || set.modelRevision !== MODEL_REVISION) {
    io.err(
      `wavetank: the baseline is from version ${baseline.version}, model revision ` +
        `${baseline.modelRevision}; the results are from ${set.version}, ${set.modelRevision}. ` +
        'A difference may come from the model, not from your change.\n  hint: --rerun ' +
        'simulates the baseline again with this version\n',
    );
    return 'the baseline is not comparable';
  }
  const scenarios = baseline.points.map((point) => point.scenario);
  const antithetic = baseline.points.some(({ runs }) =>
    runs.some(({ seed }) => isAntitheticSeed(seed)),
  );
  const interrupts = io.interrupts(() => undefined);
  try {
    const runs = await simulatePoints(
      scenarios,
      { ...options, antithetic, label: `${folder} again` },
      interrupts.signal,
      io,
    );
    if (runs === null) return EXIT.interrupted;
    const points = baseline.points.map((point, i) => ({ ...point, runs: runs[i] }));
    return { ...baseline, points };
  } finally {
    interrupts.dispose();
  }
}

type ReportFile = readonly [path: string, kind: OutputKind, text: (of: CheckReport) => string];

function reportFiles({ junit, benchmark, bencher, markdown }: GateCommandOptions): ReportFile[] {
  const files: ReportFile[] = [];
  if (junit !== undefined) files.push([junit, 'junit', junitXml]);
  if (bencher !== undefined) files.push([bencher, 'bencher', bencherJson]);
  if (markdown !== undefined) files.push([markdown, 'markdown', checkMarkdown]);
  if (benchmark !== undefined) {
    const bigger = benchmark.replace(/(\.json)?$/, '-bigger.json');
    files.push([benchmark, 'benchmark', (report) => githubBenchmark(report, true)]);
    files.push([bigger, 'benchmark', (report) => githubBenchmark(report, false)]);
  }
  return files;
}

function writeReports(report: CheckReport, options: GateCommandOptions): void {
  for (const [path, kind, text] of reportFiles(options)) writeStudyFile(path, kind, text(report));
  const { stepSummary } = options;
  if (stepSummary === undefined || stepSummary === '') return;
  try {
    appendFileSync(stepSummary, checkMarkdown(report));
  } catch (error) {
    const message = `cannot write '${stepSummary}': ${error}`;
    const hint = 'The path comes from GITHUB_STEP_SUMMARY.';
    throw new UserError({ code: 'WT8011', message, path: stepSummary, hint });
  }
}

/** Summarizes the results for their diagnosis, under the thresholds that the gate judges. */
function summaryOf(set: ResultSet, thresholds?: readonly ThresholdScenario[]): Summary {
  const points = set.points.map(({ axes, scenario }) => ({
    axes,
    scenario: thresholds === undefined ? scenario : { ...scenario, thresholds },
  }));
  const runs = set.points.flatMap(({ runs }, point) => runs.map((run) => ({ ...run, point })));
  const { version, modelRevision, command } = set;
  return summarize(runs, points, { version, modelRevision, command });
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

async function gateCommand(folder: string, options: GateCommandOptions, io: Io): Promise<Outcome> {
  const tolerances = (options.tolerance ?? []).reduce(readTolerances, DEFAULT_TOLERANCES);
  const set = readResults(folder, io);
  for (const [path, kind] of reportFiles(options)) checkReplaceable(path, kind);
  let thresholds: readonly ThresholdScenario[] | undefined;
  if (options.thresholds !== undefined) {
    const loaded = loadScenario(options.thresholds, { set: [] }, io);
    if (loaded === null) return EXIT.invalidScenario;
    thresholds = loaded.points[0].scenario.thresholds;
  }
  const baseline = options.baseline === undefined ? undefined : await baselineFor(set, options, io);
  if (baseline === EXIT.interrupted) return EXIT.interrupted;
  const { maxChange } = options;
  const report = {
    ...checkResults(set, { thresholds, baseline, maxChange, tolerances }),
    name: folder,
    ...(set.points.length > 0 && { summary: summaryOf(set, thresholds) }),
  };
  writeReports(report, options);
  return { code: gateStatus(report), answers: [gateAnswer(report)] };
}

export function define(command: Command, io: Io, finish: Finish): void {
  command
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
      const stepSummary = process.env.GITHUB_STEP_SUMMARY;
      await finish(gateCommand(folder, { ...options, stepSummary }, io));
    });
}
