/** The released functions that return one view or one format of an answer. */

import type { Summary } from '../analyze/notes/notes.ts';
import { adviceAnswer } from '../output/advice.ts';
import { type Answer, paragraphs, span, type TableColumn } from '../output/answer.ts';
import { availabilityAnswer } from '../output/availability.ts';
import type { Colors } from '../output/colors.ts';
import { verdictTone } from '../output/diagnosis/check-rows.ts';
import { answerNotes } from '../output/diagnosis/note-text.ts';
import { markdownText } from '../output/render/markdown.ts';
import { detailsText, paintOf } from '../output/render/terminal.ts';
import { noteSections } from '../output/render/views.ts';
import { figureColumns, type RunAnswerOptions, runAnswer } from '../output/run-answer.ts';
import type { AvailabilityReport } from '../output/tables/availability.ts';
import { gateAnswer } from '../questions/gate/answer/gate-answer.ts';
import { capacityAnswer } from '../questions/plan/capacity/answer.ts';
import { sizesAnswer } from '../questions/plan/size/answer.ts';
import type { SizeFindings } from '../questions/plan/size/text/details.ts';
import { reviewAnswer } from '../questions/review/answer.ts';
import { anyComparisonAnswer } from './changes.ts';
import { type BriefOf, briefOf, type Report, reportOf } from './documents.ts';

export interface ReportOptions {
  readonly folder?: string;
  readonly files?: readonly string[];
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
    blocks: [...blocks, paragraphs('Detail', options.legend ?? [], 'dim')],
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

export function notesText(summary: Summary, colors: Colors): string {
  const sections = noteSections(answerNotes(summary));
  return `\n${detailsText({ verdict: span(''), details: () => ({ title: '', sections }) }, colors)}`;
}

export function renderAvailability(report: AvailabilityReport, colors: Colors): string {
  return detailsText(availabilityAnswer(report), colors);
}

/** Turns a function that builds an answer into one that returns a released view of it. */
function viewed<Input extends unknown[], View>(
  answerOf: (...input: Input) => Answer,
  viewOf: (answer: Answer) => View,
): (...input: Input) => View {
  return (...input) => viewOf(answerOf(...input));
}

export const gateBrief = viewed(gateAnswer, briefOf);
export const adviceBrief = viewed(adviceAnswer, briefOf);
export const reviewBrief = viewed(reviewAnswer, briefOf);
export const comparisonBrief = viewed(anyComparisonAnswer, briefOf);
export const buildReport = viewed(runAnswer, reportOf);
export const adviceReport = viewed(adviceAnswer, reportOf);
export const reviewReport = viewed(reviewAnswer, reportOf);
export const comparisonReport = viewed(anyComparisonAnswer, reportOf);
export const capacityReport = viewed(capacityAnswer, reportOf);
export const renderMarkdown = viewed(runAnswer, markdownText);

export function sizeReport(findings: SizeFindings, files?: string): Report {
  return reportOf(sizesAnswer([findings], files));
}

export function columnsOf(align: TableColumn['align'], ...heads: string[]): TableColumn[] {
  return heads.map((head) => ({ head, align }));
}

export function paintVerdict(verdict: string, colors: Colors): (text: string) => string {
  return paintOf(verdictTone(verdict), colors);
}
