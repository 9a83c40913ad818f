/** Writes the reports of a gate for CI systems. */
import { createHash } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { UserError } from '../../host/user-error.ts';
import { githubAnnotations } from '../../questions/gate/answer/annotations.ts';
import {
  bencherJson,
  type CheckReport,
  checkMarkdown,
  githubBenchmark,
  junitXml,
} from '../../questions/gate/answer/ci.ts';
import { checkReplaceable, type OutputKind, writeStudyFile } from '../../store/replaceable.ts';
import type { Reply } from '../reply.ts';

export interface ReportFlags {
  readonly junit?: string;
  readonly benchmark?: string;
  readonly bencher?: string;
  readonly markdown?: string;
  /** Path of the GitHub Actions job summary, from GITHUB_STEP_SUMMARY. */
  readonly stepSummary?: string;
  /** From GITHUB_ACTIONS. */
  readonly isOnGithub?: boolean;
}

type ReportFile = readonly [path: string, kind: OutputKind, text: (of: CheckReport) => string];

export function reportFiles({ junit, benchmark, bencher, markdown }: ReportFlags): ReportFile[] {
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

export function checkReportFiles(flags: ReportFlags): void {
  for (const [path, kind] of reportFiles(flags)) checkReplaceable(path, kind);
}

export function writeReports(report: CheckReport, flags: ReportFlags): void {
  for (const [path, kind, text] of reportFiles(flags)) writeStudyFile(path, kind, text(report));
  appendSummary(() => checkMarkdown(report), flags);
}

/** The error can be about one of these files, so a failure to write it is not reported again. */
export function writeErrorReports(text: string, flags: ReportFlags): void {
  try {
    appendSummary(() => text, flags);
    if (flags.markdown !== undefined) writeStudyFile(flags.markdown, 'markdown', text);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
  }
}

function appendSummary(text: () => string, { stepSummary }: ReportFlags): void {
  if (stepSummary === undefined || stepSummary === '') return;
  try {
    appendFileSync(stepSummary, text());
  } catch (error) {
    const message = `cannot write '${stepSummary}': ${error}`;
    const hint = 'The path comes from GITHUB_STEP_SUMMARY.';
    throw new UserError({ code: 'WT8011', message, path: stepSummary, hint });
  }
}

/**
 * The annotations, and the commands that keep the runner from reading a name in the answer as a
 * command. Their token is a hash of all names, so no name can contain it.
 */
export function workflowCommands(
  report: CheckReport,
  { isOnGithub }: ReportFlags,
): Pick<Reply, 'raw' | 'trailer'> {
  if (!isOnGithub || report.proposal === undefined) return {};
  const token = createHash('sha256').update(checkMarkdown(report)).digest('hex');
  return {
    raw: `${githubAnnotations(report)}::stop-commands::${token}\n`,
    trailer: `::${token}::\n`,
  };
}
