/** Exports results as an HTML page, charts, tables and the formats of other tools. */

import { sortRuns, summarize } from '../analyze/index.ts';
import { type OutputFile, UserError } from '../host/index.ts';
import {
  type CsvFile,
  csvFiles,
  type Findings,
  openMetrics,
  perfettoTrace,
  pictureLayout,
  type ReportInput,
  reportHtml,
  reportPictures,
  svgFile,
} from '../output/index.ts';
import { knownConstants, type RunResult } from '../run/index.ts';
import { printConfig } from '../scenario/index.ts';
import type { ResultSet } from '../study/index.ts';
import { checkExports, loadParquet, loadPng, placeOf } from './check-exports.ts';
import { type AlsoWanted, type Export, type ExportKind, START_DEFAULT_S } from './export-kinds.ts';
import type { Io } from './io.ts';
import { writeOwnFiles } from './own-files.ts';
import { withChecksum, writeOwnFile } from './replaceable.ts';
import { readResults } from './workbench/result-set.ts';

/** Selects the run for export formats that hold a single run. */
export interface ExportedRun {
  readonly point: number;
  readonly replication: number;
  /** Start time of the run, in Unix seconds. */
  readonly start: number;
}

const FIRST_RUN: ExportedRun = { point: 0, replication: 0, start: START_DEFAULT_S };

/** A study's report, charts and tables, exported along with the results of its runs. */
export interface StudyFindings extends Findings {
  readonly tables: readonly CsvFile[];
}

interface ExportInput extends ReportInput {
  readonly findings?: StudyFindings;
}

/** Rebuilds the summary and other report inputs from stored results. */
export function reportInput(set: ResultSet): Omit<ReportInput, 'findings'> {
  const { points, version, modelRevision, command } = set;
  const results = sortRuns(points.flatMap(({ runs }) => runs));
  const whole = summarize(results, points, { version, modelRevision, command });
  const summary = set.incomplete ? { ...whole, interrupted: true } : whole;
  const constants = knownConstants();
  return {
    summary,
    results,
    points,
    incomplete: set.incomplete,
    scenarioText: printConfig(points[0].scenario, { constants }),
  };
}

/** Writes each export and returns their paths in the same order. */
export async function exportResults(
  folder: string,
  io: Io,
  exports: readonly Export[],
  which: ExportedRun = FIRST_RUN,
): Promise<string[]> {
  if (exports.length === 0) return [];
  const set = readResults(folder, io);
  return exportSet(set, reportInput(set), folder, exports, which);
}

async function exportSet(
  set: ResultSet,
  input: ExportInput,
  folder: string,
  exports: readonly Export[],
  which: ExportedRun,
): Promise<string[]> {
  await checkExports(folder, exports);
  const places: string[] = [];
  for (const { kind, path } of exports) {
    const place = placeOf(folder, { kind, path });
    await write(kind, place, input, () => runOf(set, which), which);
    places.push(place);
  }
  return places;
}

async function write(
  kind: ExportKind,
  place: string,
  input: ExportInput,
  run: () => RunResult,
  { start }: ExportedRun,
): Promise<void> {
  switch (kind) {
    case 'report':
      return writeOwnFile(place, kind, withChecksum(reportHtml(input)));
    case 'svg':
    case 'png':
      return writeOwnFiles(place, await pictureFiles(kind, input));
    case 'parquet':
      return writeOwnFiles(place, await parquetFiles(input));
    case 'openmetrics':
      return writeOwnFile(place, kind, openMetrics(run(), { startSeconds: start }));
    case 'perfetto':
      return writeOwnFile(place, kind, perfettoTrace(run()));
  }
}

async function pictureFiles(kind: 'svg' | 'png', input: ReportInput): Promise<OutputFile[]> {
  const files = reportPictures(input).map((one) => ({ name: one.id, text: svgFile(one) }));
  if (kind === 'svg') return files.map(({ name, text }) => ({ name: `${name}.svg`, text }));
  const pngOf = await loadPng();
  return files.map(({ name, text }) => ({ name: `${name}.png`, text: pngOf(text) }));
}

async function parquetFiles(input: ExportInput): Promise<OutputFile[]> {
  const { parquetFile } = await loadParquet();
  return [...(input.findings?.tables ?? []), ...csvFiles(input)].map((file) => ({
    name: file.name.replace(/csv$/, 'parquet'),
    text: parquetFile(file.cells()),
  }));
}

function runOf({ name, points }: ResultSet, { point, replication }: ExportedRun): RunResult {
  const found = points[point]?.runs.find((run) => run.replication === replication);
  if (found !== undefined) return found;
  throw new UserError({
    code: 'WT8037',
    message: `'${name}' has no point ${point}, replication ${replication}`,
    path: name,
    hint: `Points are 0 to ${points.length - 1}; runs.csv lists all of them.`,
  });
}

/** Renders the report's charts as terminal text, except the per-point charts of a sweep. */
export function plots(input: ReportInput): string {
  const { groups } = pictureLayout(input);
  return [{ pictures: input.findings?.pictures ?? [] }, ...groups]
    .flatMap(({ pictures }) => pictures)
    .flatMap(({ plot }) => plot.map((line) => `${line}\n`))
    .join('');
}

/** Writes the extra exports and prints the plots requested for a run or a sweep. */
export async function showMore(folder: string, also: AlsoWanted, io: Io): Promise<void> {
  for (const place of await exportResults(folder, io, also.exports ?? []))
    io.err(`also: ${place}\n`);
  if (also.plot) io.out(`\n${plots(reportInput(readResults(folder, io)))}`);
}

/** Like `showMore`, but for a study, whose runs are not listed in a manifest. */
export async function showStudy(
  set: ResultSet,
  findings: StudyFindings,
  also: AlsoWanted & { readonly out: string },
  io: Io,
): Promise<void> {
  const points = set.points.map(({ runs, ...point }, index) => ({
    ...point,
    runs: runs.map((run) => ({ ...run, point: index })),
  }));
  const input = { ...reportInput({ ...set, points }), findings };
  const places = await exportSet(set, input, also.out, also.exports ?? [], FIRST_RUN);
  for (const place of places) io.err(`also: ${place}\n`);
  if (also.plot) io.out(`\n${plots(input)}`);
}
