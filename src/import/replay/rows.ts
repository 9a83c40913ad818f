/** Rows of a CSV as it comes in. Rows do not span lines: a broken one costs no other. */
import { parse } from 'csv-parse/browser/esm/sync';
import { linesOfChunks } from './lines.ts';

export type TraceRow = Readonly<Record<string, string>>;

const DECIMAL_COMMA = /^(\d+),(?=\d+[a-z]*$)/i;

/** The names in a header, in small letters; extended resources keep their spelling. */
export function columnsOf(header: string): string[] {
  const names = cellsOf(header.replace(/^\uFEFF/, ''), delimiterOf(header)) ?? [];
  return names.map((name) => (name.includes('/') ? name : name.toLowerCase()));
}

/** Called with each row and its line, from 2 on: the first holds the names of the columns. */
export function readRows(
  chunks: Iterable<string>,
  onRow: (row: TraceRow, line: number) => void,
  onBroken: (message: string, line: number) => void,
): void {
  // A line that comes when all is read has no end.
  let isAllRead = false;
  function* watched() {
    yield* chunks;
    isAllRead = true;
  }
  const lines = linesOfChunks(watched());
  const header = lines.next().value ?? '';
  const names = columnsOf(header);
  const delimiter = delimiterOf(header);
  const withPoint = (cell = '') => (delimiter === ';' ? cell.replace(DECIMAL_COMMA, '$1.') : cell);
  let line = 1;
  for (const text of lines) {
    line++;
    const cells = cellsOf(text, delimiter);
    if (cells === null) onBroken('a quote is not closed, or stands inside of a cell', line);
    else if (cells.every((cell) => cell === '')) continue;
    else if (cells.length > names.length) {
      onBroken(`${cells.length} columns for ${names.length}`, line);
    } else if (isAllRead && cells.length < names.length) {
      onBroken(`the file ends in column ${cells.length} of ${names.length}`, line);
    } else onRow(Object.fromEntries(names.map((name, i) => [name, withPoint(cells[i])])), line);
  }
}

/** Spreadsheets write semicolons where a comma is the decimal point. */
function delimiterOf(header: string): string {
  return /[,;\t]/.exec(header)?.[0] ?? ',';
}

/** null: its quotes are wrong. */
function cellsOf(line: string, delimiter: string): string[] | null {
  if (!line.includes('"')) return line.split(delimiter).map((cell) => cell.trim());
  try {
    return parse(line, { delimiter, trim: true })[0];
  } catch {
    return null;
  }
}
