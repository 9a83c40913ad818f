/** The summary for a terminal. */
import type { Summary } from '../analyze/index.ts';
import { briefLines } from './brief-text.ts';
import { buildReport, type ReportOptions } from './build-report.ts';
import { type Colors, noColors } from './colors.ts';
import { leadOf } from './diagnosis/answer.ts';
import { notesSections } from './diagnosis/note-text.ts';
import type { Report } from './report.ts';
import { blockLines } from './text-blocks.ts';

export interface TextOptions extends ReportOptions {
  readonly colors?: Colors;
}

export function renderText(summary: Summary, options: TextOptions = {}): string {
  return reportText(buildReport(summary, options), options.colors ?? noColors);
}

/** The answer with which the details begin. */
export function leadText(summary: Summary, colors: Colors): string {
  return `${briefLines(leadOf(summary), colors).join('\n')}\n`;
}

/** The notes alone, after an empty line. */
export function notesText(summary: Summary, colors: Colors): string {
  const text = reportText({ title: '', facts: [], sections: notesSections(summary) }, colors);
  return text.slice(text.indexOf('\n') + 1);
}

/** Renders a report as terminal text, with LF line endings and no trailing spaces. */
export function reportText(report: Report, colors: Colors): string {
  const out = report.lead === undefined ? [] : [...briefLines(report.lead, colors), ''];
  out.push(colors.bold(report.title), ...report.facts.map((fact) => colors.dim(fact)));
  for (const section of report.sections) {
    out.push('', colors.bold(section.title));
    for (const block of section.blocks) out.push(...blockLines(block, colors));
  }
  return `${out.join('\n')}\n`;
}
