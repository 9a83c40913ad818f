/** What `run`, `sweep` and `merge` print without --details. */
import { hasCode, notesOf, type PointSummary, type Summary } from '../analyze/index.ts';
import { type Brief, type BriefOf, counted, paragraphs } from './brief.ts';
import { firstNotes, firstRows, healthHint, opening } from './diagnosis/answer.ts';
import { checkRows } from './diagnosis/check-rows.ts';
import { measuredRows } from './diagnosis/measured-rows.ts';
import { noteParagraph, prominentNotes } from './diagnosis/note-text.ts';
import { type BriefColumn, COLUMNS_MAX, sweepTable } from './diagnosis/sweep-table.ts';
import { span } from './report.ts';
import { storeWarning } from './store-text.ts';

export interface RunBriefOptions {
  /** The command that opens the full report. It is printed if `folder` is absent. */
  readonly report: string;
  /** The directory with the results. */
  readonly folder?: string;
  /** Ignored: the notes of a summary say which of them are optimistic. */
  readonly optimistic?: readonly string[];
  /** The size of a cluster that was grown. */
  readonly cluster?: string;
  /** An experiment's own interpretation of its verdict. */
  readonly conclusion?: string;
  /** The result for each placement of the etcd leader, if the members differ. */
  readonly leaders?: readonly string[];
  /** Replaces the default columns of a sweep's table. */
  readonly columns?: readonly BriefColumn[];
  /** Printed below the table of a sweep. */
  readonly legend?: readonly string[];
}

/** However long the text around it is, a table keeps this many rows. */
const ROWS_MIN = 4;

function tableParts(summary: Summary, { columns }: RunBriefOptions, items: number): Brief['parts'] {
  const [point, other] = summary.points;
  const count = Math.max(ROWS_MIN, items);
  if (point === undefined) return [];
  if (other !== undefined || columns !== undefined) return sweepTable(summary, count, columns);
  return firstRows([...checkRows(point), ...measuredRows(point)], count);
}

function closingLine(summary: Summary, options: RunBriefOptions, shown: number): string {
  const { folder, report, conclusion } = options;
  // An experiment harms its cluster on purpose.
  const hint = conclusion ? '' : healthHint(summary.points);
  const hidden = notesOf(summary).length - shown;
  const notes = hidden === 0 ? 'More' : counted(hidden, shown > 0 ? 'more note' : 'note');
  const results = folder === undefined ? `Report: ${report}.` : `Results: ${folder}.`;
  return `${hint} ${results} ${notes}: --details`;
}

export function runBrief(summary: Summary, options: RunBriefOptions): BriefOf {
  const { cluster, conclusion, leaders = [], legend = [] } = options;
  const start = opening(summary);
  const prominent = prominentNotes(summary).filter(
    (note) => leaders.length === 0 || !hasCode(note, 'leader-placement'),
  );
  return (items) => {
    const notes = firstNotes(prominent, Math.ceil(items / 3));
    const parts = [
      ...start.parts,
      paragraphs('Cluster', cluster ? [`${cluster}.`] : []),
      paragraphs('Conclusion', conclusion ? [conclusion] : []),
      ...tableParts(summary, options, items),
      paragraphs('Columns', legend, 'dim'),
      ...(summary.points.length === 1 ? storeWarning(summary.points[0].store) : []),
      paragraphs('Leader', leaders, 'warn'),
      ...notes.map((note) => noteParagraph(summary, note)),
      paragraphs('', [closingLine(summary, options, notes.length)], 'dim'),
    ];
    return { ...start, parts };
  };
}

/** Builds the brief of `wavetank sweep`. Each of `figures` has one formatted value per point. */
export function sweepBrief(
  summary: Summary,
  figures: readonly { readonly name: string; readonly texts: readonly string[] }[],
  options: RunBriefOptions,
): BriefOf {
  const columns = figures.slice(0, COLUMNS_MAX).map(({ name, texts }) => ({
    head: name,
    cell: (point: PointSummary) => span(texts[summary.points.indexOf(point)]),
  }));
  return runBrief(summary, { ...options, columns });
}
