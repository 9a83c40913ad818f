/** Renders a study's report as text, Markdown or JSON. */
import type { Colors } from './colors.ts';
import { reportMarkdown } from './markdown.ts';
import type { Report } from './report.ts';
import { reportText } from './text.ts';

export type ReportFormat = 'text' | 'markdown' | 'json';

/** Renders a report. `data` is the report's source data, with its `kind`. */
export function renderReport(
  report: Report,
  data: { readonly kind: string },
  format: ReportFormat,
  colors: Colors,
): string {
  switch (format) {
    case 'text':
      return reportText(report, colors);
    case 'markdown':
      return reportMarkdown(report);
    case 'json':
      return `${JSON.stringify(data, null, 2)}\n`;
  }
}
