/** The released functions that return one view or one format of an answer. */

import type { Summary } from '../analyze/index.ts';
import {
  type Advice,
  type AvailabilityReport,
  adviceAnswer,
  answerNotes,
  availabilityAnswer,
  type CapacityFindings,
  type CheckReport,
  type Colors,
  type Column,
  type ComparisonFindings,
  type ComparisonOptions,
  capacityAnswer,
  comparisonAnswer,
  detailsText,
  figureColumns,
  gateAnswer,
  markdownText,
  noColors,
  noteSections,
  paintOf,
  paragraphs,
  type ReviewFindings,
  type RunAnswerOptions,
  reviewAnswer,
  runAnswer,
  type SizeFindings,
  sizesAnswer,
  span,
  verdictTone,
} from '../output/index.ts';
import { type BriefOf, briefOf, type Report, reportOf } from './documents.ts';

export interface ReportOptions {
  readonly folder?: string;
  readonly files?: readonly string[];
}

export interface TextOptions extends ReportOptions {
  readonly colors?: Colors;
}

interface RunBriefOptions extends RunAnswerOptions {
  /** The command that opens the full report. It is printed if `folder` is absent. */
  readonly report: string;
  /** Ignored: the notes of a summary say which of them are optimistic. */
  readonly optimistic?: readonly string[];
  readonly legend?: readonly string[];
}

export function runBrief(summary: Summary, options: RunBriefOptions): BriefOf {
  const { blocks = [], footer, ...rest } = runAnswer(summary, options);
  return briefOf({
    ...rest,
    blocks: [...blocks, paragraphs('Columns', options.legend ?? [], 'dim')],
    footer: options.folder === undefined ? `${footer} Report: ${options.report}.` : footer,
  });
}

export function sweepBrief(
  summary: Summary,
  figures: Parameters<typeof figureColumns>[1],
  options: RunBriefOptions,
): BriefOf {
  return runBrief(summary, { ...options, columns: figureColumns(summary, figures) });
}

export function buildReport(summary: Summary, options: ReportOptions = {}): Report {
  return reportOf(runAnswer(summary, options));
}

export function renderText(summary: Summary, options: TextOptions = {}): string {
  return detailsText(runAnswer(summary, options), options.colors ?? noColors);
}

export function renderMarkdown(summary: Summary, options: ReportOptions = {}): string {
  return markdownText(runAnswer(summary, options));
}

export function notesText(summary: Summary, colors: Colors): string {
  const sections = noteSections(answerNotes(summary));
  return `\n${detailsText({ verdict: span(''), details: () => ({ title: '', sections }) }, colors)}`;
}

export function renderAvailability(report: AvailabilityReport, colors: Colors): string {
  return detailsText(availabilityAnswer(report), colors);
}

export function gateBrief(report: CheckReport, obstacle: string): BriefOf {
  return briefOf(gateAnswer(report, obstacle));
}

export function adviceBrief(advice: Advice): BriefOf {
  return briefOf(adviceAnswer(advice));
}

export function adviceReport(advice: Advice): Report {
  return reportOf(adviceAnswer(advice));
}

export function reviewBrief(findings: ReviewFindings): BriefOf {
  return briefOf(reviewAnswer(findings));
}

export function reviewReport(findings: ReviewFindings): Report {
  return reportOf(reviewAnswer(findings));
}

export function comparisonBrief(found: ComparisonFindings, options: ComparisonOptions): BriefOf {
  return briefOf(comparisonAnswer(found, options));
}

export function comparisonReport(found: ComparisonFindings, options: ComparisonOptions): Report {
  return reportOf(comparisonAnswer(found, options));
}

export function capacityReport(findings: CapacityFindings): Report {
  return reportOf(capacityAnswer(findings));
}

export function sizeReport(findings: SizeFindings, files?: string): Report {
  return reportOf(sizesAnswer([findings], files));
}

export function columnsOf(align: Column['align'], ...heads: string[]): Column[] {
  return heads.map((head) => ({ head, align }));
}

export function paintVerdict(verdict: string, colors: Colors): (text: string) => string {
  return paintOf(verdictTone(verdict), colors);
}
