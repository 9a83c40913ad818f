/** `wavetank gate`: re-evaluates thresholds on saved results and compares them with a baseline. */

import { appendFileSync } from 'node:fs';
import { isTwin } from '../../../engine/core/index.ts';
import { WORK_METRIC } from '../../../engine/metrics/index.ts';
import {
  type ExitStatus,
  evaluateGate,
  evaluateThreshold,
  exitStatusOf,
  findOverload,
  logfmt,
  pairBySeed,
  parseGate,
  WHOLE_RUN,
  workChanges,
} from '../../analyze/index.ts';
import { UserError } from '../../host/index.ts';
import {
  bencherJson,
  briefText,
  type CheckedChange,
  type CheckReport,
  checkMarkdown,
  columnsOf,
  formatValue,
  gateBrief,
  githubBenchmark,
  inWindow,
  junitXml,
  paintVerdict,
  textTable,
  thresholdName,
  thresholdValue,
} from '../../output/index.ts';
import { MODEL_REVISION } from '../../run/index.ts';
import type { Scenario, ThresholdScenario, WindowScenario } from '../../scenario/index.ts';
import type { ResultSet } from '../../study/index.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { loadScenario } from '../load.ts';
import { checkReplaceable, type OutputKind, writeOwnFile } from '../replaceable.ts';
import { readResults, simulatePoints } from '../workbench/result-set.ts';

export interface CheckCommandOptions {
  readonly thresholds?: string;
  readonly baseline?: string;
  /** Percent that a figure of a threshold may get worse. */
  readonly maxChange: number;
  readonly details: boolean;
  readonly rerun: boolean;
  readonly junit?: string;
  readonly benchmark?: string;
  readonly bencher?: string;
  readonly markdown?: string;
  /** GITHUB_STEP_SUMMARY. */
  readonly stepSummary?: string;
  readonly jobs?: number;
  readonly executor?: string;
}

function checkThresholds(set: ResultSet, given: readonly ThresholdScenario[] | null) {
  return set.points.flatMap(({ axes, scenario, runs }) => {
    const overload = findOverload(runs);
    return (given ?? scenario.thresholds).map((threshold) => ({
      axes: logfmt(axes),
      threshold: evaluateThreshold(threshold, runs, overload),
    }));
  });
}

/** Runs keep the figures of those windows apart that a threshold of their scenario names. */
function windowIn(scenario: Scenario, window: WindowScenario): WindowScenario | undefined {
  if (window.text === WHOLE_RUN) return window;
  return scenario.thresholds.find((t) => t.window.text === window.text)?.window;
}

/** Each figure that a threshold looks at, in the direction that is worse. */
function changesOf(set: ResultSet, baseline: ResultSet, maxChange: number): CheckedChange[] {
  const others = new Map(baseline.points.map((point) => [logfmt(point.axes), point]));
  return set.points.flatMap(({ axes, scenario, runs }) => {
    const text = logfmt(axes);
    const other = others.get(text);
    const pairs = pairBySeed(other?.runs ?? [], runs);
    const work = workChanges(pairs, maxChange).map((change) => ({ axes: text, ...change }));
    const figures = scenario.thresholds.flatMap(({ metric, expect, window }) => {
      const [, word, operator] = /^\s*([\w.]+)\s*([<>]=?)/.exec(expect) ?? [];
      if (operator === undefined || (metric.startsWith(WORK_METRIC) && pairs.length > 0)) return [];
      const worse = operator.startsWith('<') ? `<= +${maxChange}%` : `>= -${maxChange}%`;
      const gate = parseGate(`${metric} ${word} ${worse}`);
      if (gate === null) return [];
      const name = `${gate.text}${inWindow(window.text)}`;
      const earlier = other === undefined ? undefined : windowIn(other.scenario, window);
      const comparable = earlier === undefined ? [] : pairs;
      const windows = { before: earlier, after: window };
      const { verdict, before, after, unit, note } = evaluateGate(gate, comparable, windows);
      let why = note;
      if (pairs.length === 0) why = 'the baseline has no run with this point and seed';
      else if (earlier === undefined) why = 'no baseline threshold uses this window';
      return [{ axes: text, text: name, verdict, before, after, unit, note: why }];
    });
    return [...figures, ...work];
  });
}

/** The baseline as this model has it; null where it cannot be compared. */
async function baselineFor(
  set: ResultSet,
  options: CheckCommandOptions,
  io: Io,
): Promise<ResultSet | ExitStatus | 105> {
  const folder = options.baseline ?? '';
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
    return EXIT.inconclusive;
  }
  const scenarios = baseline.points.map((point) => point.scenario);
  const antithetic = baseline.points.some(({ runs }) => runs.some(({ seed }) => isTwin(seed)));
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

function reportFiles({ junit, benchmark, bencher, markdown }: CheckCommandOptions): ReportFile[] {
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

function writeReports(report: CheckReport, options: CheckCommandOptions): void {
  for (const [path, kind, text] of reportFiles(options)) writeOwnFile(path, kind, text(report));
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

function screen({ thresholds, changes }: CheckReport, io: Io): string {
  const colors = io.outColors;
  const rows = [
    ...thresholds.map(({ axes, threshold: t }) => [
      { text: t.verdict, paint: paintVerdict(t.verdict, colors) },
      axes,
      thresholdName(t),
      thresholdValue(t),
      t.note,
    ]),
    ...changes.map((change) => [
      { text: change.verdict, paint: paintVerdict(change.verdict, colors) },
      change.axes,
      change.text,
      `${formatValue(change.before, change.unit)} → ${formatValue(change.after, change.unit)}`,
      change.note,
    ]),
  ];
  if (rows.length === 0) return 'The results have no thresholds.\n';
  const columns = columnsOf('left', 'verdict', 'point', 'expected', 'found', '');
  return `${textTable(columns, rows, colors.dim).join('\n')}\n`;
}

export async function checkCommand(
  folder: string,
  options: CheckCommandOptions,
  io: Io,
): Promise<number> {
  const set = readResults(folder, io);
  for (const [path, kind] of reportFiles(options)) checkReplaceable(path, kind);
  const incomplete = set.incomplete ? [set.incomplete] : [];
  let given: readonly ThresholdScenario[] | null = null;
  if (options.thresholds !== undefined) {
    const loaded = loadScenario(options.thresholds, { set: [] }, io);
    if (loaded === null) return EXIT.invalidScenario;
    given = loaded.points[0].scenario.thresholds;
  }
  let changes: CheckedChange[] = [];
  let status: ExitStatus = 0;
  if (options.baseline !== undefined) {
    const baseline = await baselineFor(set, options, io);
    if (baseline === EXIT.interrupted) return EXIT.interrupted;
    if (typeof baseline === 'number') status = EXIT.inconclusive;
    else {
      changes = changesOf(set, baseline, options.maxChange);
      if (baseline.incomplete) incomplete.push(`Baseline: ${baseline.incomplete}`);
    }
  }
  if (incomplete.length > 0) status = EXIT.inconclusive;
  const report = { name: folder, thresholds: checkThresholds(set, given), changes, incomplete };
  writeReports(report, options);
  if (options.details) {
    io.out(screen(report, io));
    if (incomplete.length > 0) io.out('Incomplete results: the check cannot pass.\n');
  } else {
    const why =
      incomplete.length > 0 ? 'the results are incomplete' : 'the baseline is not comparable';
    io.out(briefText(gateBrief(report, status === 0 ? '' : why), io.outColors));
  }
  const verdicts = [...report.thresholds.map((t) => t.threshold), ...changes].map((r) => r.verdict);
  return Math.max(status, exitStatusOf(verdicts));
}
