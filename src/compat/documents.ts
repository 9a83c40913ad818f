/** The released `Brief` and `Report`. Each is one view of an answer, and converts back to one. */
import {
  type Answer,
  type Block as AnswerBlock,
  fitted,
  type Paragraphs,
  span,
  type TableColumn,
  type Tone,
} from '../output/answer.ts';
import type { Colors } from '../output/colors.ts';
import { resultsPage } from '../output/html/document.ts';
import type { PageInput } from '../output/html/inputs.ts';
import type { Picture } from '../output/html/picture.ts';
import { jsonText } from '../output/json.ts';
import { markdownText } from '../output/render/markdown.ts';
import { detailsText, screenText } from '../output/render/terminal.ts';
import { fullView, screenBlocks, textSections } from '../output/render/views.ts';

export type Block = Exclude<AnswerBlock, Paragraphs>;
export type ReportColumn = TableColumn;
export type ReportFormat = 'text' | 'markdown' | 'json';

interface Brief {
  readonly title: string;
  readonly tone?: Tone;
  readonly parts: readonly AnswerBlock[];
}

/** Builds the brief with at most `items` entries in each list. */
export type BriefOf = (items: number) => Brief;

export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
}

export interface Report {
  readonly title: string;
  readonly lead?: Brief;
  readonly facts: readonly string[];
  readonly sections: readonly Section[];
}

export interface Findings {
  readonly report: Report;
  readonly pictures: readonly Picture[];
}

export interface ReportInput extends PageInput {
  readonly findings?: Findings;
}

export function briefOf(answer: Answer): BriefOf {
  const { text: title, tone } = answer.verdict;
  return (items) => ({ title, tone, parts: screenBlocks(answer, items) });
}

function releasedBlock(block: AnswerBlock): Block {
  if (block.kind !== 'paragraphs') return block;
  const texts = block.texts.map((text, i) =>
    i === 0 && block.label ? `${block.label}: ${text}` : text,
  );
  return { kind: 'lines', lines: texts.map((text) => [span(text, block.tone)]) };
}

export function reportOf(answer: Answer): Report {
  const view = fullView(answer);
  const { title, verdict, lead: parts, facts = [] } = view;
  const sections = textSections(view).map((one) => ({
    ...one,
    blocks: one.blocks.map(releasedBlock),
  }));
  return { title, lead: { title: verdict.text, tone: verdict.tone, parts }, facts, sections };
}

function answerOf({ lead, ...details }: Report): Answer {
  return {
    verdict: span(lead?.title ?? '', lead?.tone),
    blocks: lead?.parts,
    details: () => details,
  };
}

export function briefText(brief: BriefOf, colors: Colors): string {
  const { title, tone } = brief(1);
  return screenText(
    { verdict: span(title, tone), blocks: [fitted((items) => brief(items).parts)] },
    colors,
  );
}

export function renderReport(
  report: Report,
  data: { readonly kind: string },
  format: ReportFormat,
  colors: Colors,
): string {
  if (format === 'json') return jsonText(data);
  return format === 'text' ? detailsText(answerOf(report), colors) : markdownText(answerOf(report));
}

export function reportHtml(input: ReportInput): string {
  return resultsPage(input, input.findings && answerOf(input.findings.report));
}
