/**
 * Reads a CSV of numbers as spreadsheets and people save it: any of three delimiters, a `sep=`
 * line, titles above the header, a row of units below it, blank rows, totals, decimal commas.
 */
import { parse } from 'csv-parse/browser/esm/sync';

export interface CsvRow {
  readonly cells: readonly string[];
  /** 1-based line number. */
  readonly line: number;
  /** Set if a quote is unclosed or in the middle of a cell. `cells` is then empty. */
  readonly isBroken?: true;
}

export interface CsvTable {
  /** Column names, or null if there is no header. Units from a units row are appended. */
  readonly header: readonly string[] | null;
  readonly headerLine: number;
  /** Rows above the header. */
  readonly titles: readonly CsvRow[];
  /** The first data rows. */
  readonly sample: readonly CsvRow[];
  /** Null if the sampled numbers do not determine the decimal separator. */
  readonly decimalMark: '.' | ',' | null;
  readonly delimiter: string;
  /** Every data row that is not blank, one at a time. */
  rows(): Generator<CsvRow, void, void>;
}

export const CSV_DELIMITERS: readonly string[] = [';', '\t', ','];
/** The delimiter of a file with one column: no line contains it. */
const ONE_COLUMN = '\n';
const SAMPLE_ROWS = 500;
const SAMPLE_CHARS = 1024 * 1024;
/** Lines that a quoted cell may span. */
const QUOTED_LINES_MAX = 50;
const SEP_LINE = /^"?sep=(.)"?[,;\t]*$/i;
/** `µs` after a wrong encoding: U+FFFD, a question mark, or the two characters of its UTF-8. */
const DAMAGED_UNIT = /(\uFFFD|\?|Âµ|Î¼)s(ec|\b)/i;
const UNIT =
  /^[[(]?(([nuµμm?\uFFFD]|Âµ|Î¼)?s(ecs?)?|(nano|micro|milli)?seconds?|bytes?|[KMG]?i?B)[\])]?$/i;
const NUMBER = /^[-+]?(\d[\d.,' ]*|[.,]\d+)(e[-+]?\d+)? ?[a-zµμ]{0,12}$/i;
const TOTAL = /^((grand|sub) ?)?(totals?|sum|summe|gesamt|average|avg|mean|median|min|max):?$/i;

/** The delimiter that a first line such as `sep=;` gives to Excel. */
function declaredDelimiter(line: string): string | null {
  return line.length > 200 ? null : (SEP_LINE.exec(line.replace(/ +$/, ''))?.[1] ?? null);
}

/** Splits one record into trimmed cells. Returns null if its quoting is invalid. */
export function csvCells(record: string, delimiter: string): string[] | null {
  const cells = record.split(delimiter).map((cell) => cell.trim());
  if (!record.includes('"')) return cells;
  // Starting the parser for each row is slow, and most quoted cells are simple.
  if (cells.every((cell) => /^("[^"]*"|[^"]*)$/.test(cell))) {
    return cells.map((cell) => (cell.startsWith('"') ? cell.slice(1, -1).trim() : cell));
  }
  try {
    return parse(record, { delimiter, record_delimiter: '\0', trim: true })[0];
  } catch {
    return null;
  }
}

function* recordsOf(text: string, delimiter: string): Generator<CsvRow, void, void> {
  const endOf = (from: number): number => {
    const at = text.indexOf('\n', from);
    return at < 0 ? text.length : at;
  };
  for (let from = 0, line = 1; from < text.length; line++) {
    let to = endOf(from);
    const first = text.slice(from, to);
    const start = line;
    let cells = /^\s*(#|$)/.test(first) ? [] : csvCells(first, delimiter);
    for (let end = to, more = 1; cells === null && more < QUOTED_LINES_MAX; more++) {
      if (end >= text.length) break;
      const next = endOf(end + 1);
      if (text.slice(end, next).includes('"')) cells = csvCells(text.slice(from, next), delimiter);
      end = next;
      if (cells !== null) [to, line] = [end, line + more];
    }
    from = to + 1;
    if (cells === null) {
      yield { cells: [], line: start, isBroken: true };
      return;
    }
    if (cells.some((cell) => cell !== '')) yield { cells, line: start };
  }
}

export function isNumberCell(cell: string): boolean {
  return cell.length <= 64 && NUMBER.test(cell);
}

/** Why a header cannot be used, if a unit in it was lost in another encoding than UTF-8. */
export function damagedUnitIn(cells: readonly string[]): string | undefined {
  const cell = cells.find((one) => DAMAGED_UNIT.test(one));
  if (cell === undefined) return undefined;
  return `the unit of column '${cell.slice(0, 80)}' cannot be read: the file was not saved as UTF-8`;
}

export const DAMAGED_UNIT_HINT = 'Save it as "CSV UTF-8", or write us for microseconds.';

/** A row such as `Total,123` below the data. */
export function isTotalRow(row: CsvRow, table: CsvTable): boolean {
  const first = table.sample[0].cells;
  return row.cells.some((cell, i) => TOTAL.test(cell) && !TOTAL.test(first[i] ?? ''));
}

/** `text` has LF line ends. `isHeader` picks the header out of several rows of words. */
export function csvTable(text: string, isHeader: (cells: readonly string[]) => boolean): CsvTable {
  const head = text.slice(0, SAMPLE_CHARS);
  const declared = declaredDelimiter(head.trimStart().split('\n', 1)[0]);
  const tableWith = (delimiter: string): CsvTable => {
    const records: CsvRow[] = [];
    for (const row of recordsOf(head, delimiter)) if (records.push(row) > SAMPLE_ROWS) break;
    return tableOf(text, delimiter, records.slice(declared === null ? 0 : 1), isHeader);
  };
  if (declared !== null) return tableWith(declared);
  const tables = CSV_DELIMITERS.map(tableWith).filter(({ sample }) => usualWidth(sample) > 1);
  const fitting = tables.find(({ header }) => header !== null && header.length > 1);
  if (fitting !== undefined) return fitting;
  const single = tableWith(ONE_COLUMN);
  const numbers = single.sample.filter(({ cells }) => isNumberCell(cells[0] ?? ''));
  const isSingle = single.header !== null && 2 * numbers.length > single.sample.length;
  return isSingle ? single : (tables[0] ?? single);
}

function usualWidth(rows: readonly CsvRow[]): number {
  return rows[Math.floor(rows.length / 2)]?.cells.length ?? 0;
}

function tableOf(
  text: string,
  delimiter: string,
  records: readonly CsvRow[],
  isHeader: (cells: readonly string[]) => boolean,
): CsvTable {
  const isWords = ({ cells, isBroken }: CsvRow): boolean =>
    !isBroken && !cells.some((cell) => isNumberCell(cell) || /^[-+]?(nan|inf)$/i.test(cell));
  // Metadata above the header can contain numbers too, so find the first row of typical shape.
  const shapeOf = ({ cells }: CsvRow): string =>
    cells.map((cell) => (isNumberCell(cell) ? 'n' : /^\d/.test(cell) ? 'd' : '-')).join('');
  const numeric = records.filter((row) => !isWords(row));
  const usual = numeric.length === 0 ? '' : shapeOf(numeric[Math.floor(numeric.length / 2)]);
  const firstUsual = records.findIndex((row) => shapeOf(row) === usual);
  const above = records.slice(0, firstUsual < 0 ? records.length : firstUsual).filter(isWords);
  const named = above.filter((row, i) => i === 0 || !isUnitsRow(row.cells));
  const header = named.findLast(({ cells }) => isHeader(cells)) ?? named.at(-1);
  const at = header === undefined ? -1 : records.indexOf(header);
  const next = records[at + 1];
  const units = at >= 0 && next !== undefined && isUnitsRow(next.cells) ? next.cells : null;
  const sample = records.slice(at + (units === null ? 1 : 2));
  const firstLine = sample[0]?.line ?? Number.POSITIVE_INFINITY;
  return {
    header: header?.cells.map((name, i) => withUnit(name, units?.[i] ?? '')) ?? null,
    headerLine: header?.line ?? 1,
    titles: records.slice(0, Math.max(0, at)),
    sample,
    decimalMark: decimalMarkOf(sample),
    delimiter,
    *rows() {
      for (const row of recordsOf(text, delimiter)) if (row.line >= firstLine) yield row;
    },
  };
}

/** A row such as `s,ms` below the header. */
export function isUnitsRow(cells: readonly string[]): boolean {
  return cells.some((cell) => UNIT.test(cell)) && !cells.some((cell) => /^[-+.]?\d/.test(cell));
}

function withUnit(name: string, unit: string): string {
  return UNIT.test(unit) ? `${name} ${unit}` : name;
}

/** `1,234` and `1.234` alone do not show which mark is the decimal one. */
const AMBIGUOUS = /^[-+]?[1-9]\d{0,2}[.,]\d{3}(?![\d.,e])/i;

function decimalMarkOf(rows: readonly CsvRow[]): CsvTable['decimalMark'] {
  const marks = new Set<string>();
  for (const cell of rows.flatMap(({ cells }) => cells)) {
    if (!isNumberCell(cell) || AMBIGUOUS.test(cell)) continue;
    const found: readonly string[] = cell.match(/[.,]/g) ?? [];
    const last = found.at(-1);
    if (last !== undefined && found.indexOf(last) === found.length - 1) marks.add(last);
  }
  return marks.size !== 1 ? null : marks.has(',') ? ',' : '.';
}

/**
 * A cell with a decimal point and without thousands separators; other text is returned as it is.
 * Null for a number such as `1,234` where nothing in the file shows what the comma means.
 */
export function withDecimalPoint(
  cell: string,
  table: Pick<CsvTable, 'decimalMark' | 'delimiter'>,
): string | null {
  const { decimalMark, delimiter } = table;
  if (decimalMark !== ',' && /^[\d.]*$/.test(cell)) return cell;
  if (!isNumberCell(cell)) return cell;
  if (AMBIGUOUS.test(cell)) {
    const mark = decimalMark ?? (cell.includes('.') ? '.' : delimiter === ';' ? ',' : null);
    if (mark === null) return null;
    return cell.includes(mark) ? cell.replace(',', '.') : cell.replace(/[.,]/, '');
  }
  const grouped = /^[-+]?[1-9]\d{0,2}([.,' ])\d{3}(?:\1\d{3})*(?!\d|\1\d)/.exec(cell);
  const digits = grouped === null ? '' : grouped[0].replaceAll(grouped[1], '');
  const rest = cell.slice(grouped?.[0].length ?? 0);
  return /^e/i.test(rest) ? cell.replace(',', '.') : digits + rest.replace(',', '.');
}
