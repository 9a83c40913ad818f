/** The summary as Markdown: for a pull request, a wiki, a job summary. */
import type { Summary } from '../analyze/index.ts';
import type { Brief } from './brief.ts';
import { buildReport, type ReportOptions } from './build-report.ts';
import { markdownTable } from './markdown-table.ts';
import { type Block, lines, type Report, type Span, span } from './report.ts';

export function renderMarkdown(summary: Summary, options: ReportOptions = {}): string {
  return reportMarkdown(buildReport(summary, options));
}

export function reportMarkdown(report: Report): string {
  const out = [`## ${escaped(report.title)}`, ''];
  if (report.lead !== undefined) out.push(...briefMarkdown(report.lead));
  for (const fact of report.facts) out.push(escaped(fact), '');
  for (const section of report.sections) {
    out.push(`### ${escaped(section.title)}`, '');
    for (const block of section.blocks) out.push(...blockLines(block), '');
  }
  while (out[out.length - 1] === '') out.pop();
  return `${out.join('\n')}\n`;
}

/** A Markdown table needs headings, so a table without any becomes a list. */
function asList(block: Block): Block {
  if (block.kind !== 'table' || block.columns.some(({ head }) => head !== '')) return block;
  const line = (row: readonly Span[]): Span[] => {
    const [mark, ...cells] = row.map(({ text }) => text).filter((text) => text !== '');
    return [span(`- ${mark} ${cells.join(' · ')}`)];
  };
  return lines(...block.rows.map(line));
}

/** Escapes text, but keeps its `code` spans, in which Markdown interprets nothing. */
function withCode(text: string): string {
  return text
    .split(/(?<!`)(`[^`<\r\n]+`)(?!`)/)
    .map((part, i) => (i % 2 === 1 ? part : escaped(part)))
    .join('');
}

/** The lines of a brief that leads with its answer. They end with an empty line. */
export function briefMarkdown({ title, parts }: Brief): string[] {
  const body = parts.flatMap((part) => {
    if (part.kind !== 'paragraphs') return [...blockLines(asList(part)), ''];
    const label = part.label === '' ? '' : `**${escaped(part.label)}:** `;
    return part.texts.flatMap((text) => [`${label}${withCode(text)}`, '']);
  });
  // Job summaries go to renderers that do not all honour a backslash before a tag.
  return [`**${escaped(title)}**`, '', ...body].map((line) =>
    line.replace(/\\<(?=[^\s=])/g, '&lt;'),
  );
}

function blockLines(block: Block): string[] {
  switch (block.kind) {
    case 'table': {
      const columns = block.columns.map(({ head, align }) => ({ head: escaped(head), align }));
      return markdownTable(
        columns,
        block.rows.map((row) => row.map(cell)),
      );
    }
    case 'lines':
      return block.lines.map((row) => {
        const text = row.map((one) => escaped(one.text)).join('');
        return text.startsWith('- ') ? text : `- ${text.replace(/^! /, '').trim()}`;
      });
    case 'verbatim':
      return ['```', ...block.lines, '```'];
  }
}

function cell(one: Span): string {
  const text = escaped(one.text);
  return one.tone === 'strong' && text !== '' ? `**${text}**` : text;
}

/** Escapes Markdown syntax. `_` is left alone, because it has no effect inside a word. */
function escaped(text: string): string {
  return text.replace(/[\\`*|<]|(?<=\])\(|~(?=~)|&(?=#?\w+;)/g, '\\$&').replace(/\r\n?|\n/g, ' ');
}
