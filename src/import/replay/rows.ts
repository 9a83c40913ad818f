/** Streams the rows of a CSV. Rows cannot span lines, so a broken row does not affect others. */
import {
  CSV_DELIMITERS,
  csvCells,
  damagedUnitIn,
  isUnitsRow,
  withDecimalPoint,
} from '../../scenario/syntax/csv-table.ts';
import { plainText } from '../../scenario/syntax/saved-text.ts';
import { linesOfChunks } from '../text/lines.ts';

export type TraceRow = Readonly<Record<string, string>>;

export interface Header {
  /** Column names in lower snake case. Extended resource names are unchanged. */
  readonly names: readonly string[];
  /** The unit of each column, from its name or from a units row; '' if it has none. */
  readonly units: readonly string[];
  /** Why a unit cannot be read, if one cannot. */
  readonly damage: string | undefined;
  readonly delimiter: string;
  /** 1-based line number of the header. */
  readonly line: number;
  /** Line number of the units row if there is one, otherwise of the header. */
  readonly lastLine: number;
}

/** Number of lines to search for the header. Exports can have titles and metadata above it. */
export const HEADER_LINES_MAX = 50;
const HEADER_CHARS_MAX = 65_536;
const NAME_AND_UNIT = /^(time|duration|cpu|memory)[ _]*[[( _]([a-zµ]+)[\])]?$/i;
/** Maps the unit names in a header to duration or Kubernetes quantity suffixes. */
const SUFFIXES: readonly (readonly [RegExp, string])[] = [
  [/^([nuµm]?s|h)$/i, '$1'],
  [/^sec(ond)?s?$/i, 's'],
  [/^min(ute)?s?$/i, 'm'],
  [/^(m|millicores)$/, 'm'],
  [/^(cores|bytes|B)$/i, ''],
  [/^([KMGT]i?)B?$/, '$1'],
];

/** Finds the first line whose column names `isKnown` accepts. Returns null if there is none. */
export function headerOf(
  head: string,
  isKnown: (names: readonly string[]) => boolean,
): Header | null {
  const lines = plainText(head.slice(0, HEADER_CHARS_MAX)).split('\n', HEADER_LINES_MAX);
  for (const [i, text] of lines.entries()) {
    for (const delimiter of CSV_DELIMITERS) {
      const cells = csvCells(text, delimiter) ?? [];
      const columns = cells.map(columnOf);
      const names = columns.map(({ name }) => name);
      // A damaged unit stays in the name of its column.
      if (!isKnown(names) && !(damagedUnitIn(cells) && cells.length > 1)) continue;
      const below = csvCells(lines[i + 1] ?? '', delimiter) ?? [];
      const hasUnits = isUnitsRow(below);
      const units = columns.map(({ name, unit }, k) =>
        hasUnits && NAME_AND_UNIT.test(`${name} s`) ? unit || (suffixOf(below[k]) ?? '') : unit,
      );
      const damage = damagedUnitIn([...cells, ...(hasUnits ? below : [])]);
      return { names, units, damage, delimiter, line: i + 1, lastLine: i + (hasUnits ? 2 : 1) };
    }
  }
  return null;
}

function columnOf(cell: string): { readonly name: string; readonly unit: string } {
  if (cell.includes('/')) return { name: cell, unit: '' };
  const name = cell.toLowerCase().replace(/[ -]+/g, '_');
  const [, stem = '', written] = NAME_AND_UNIT.exec(cell) ?? [];
  const unit = /^(time|duration)_m?s$|^memory_mib$/.test(name) ? null : suffixOf(written);
  return unit === null ? { name, unit: '' } : { name: stem.toLowerCase(), unit };
}

function suffixOf(cell = ''): string | null {
  const unit = cell.replace(/^[[(]|[\])]$/g, '');
  const known = SUFFIXES.find(([pattern]) => pattern.test(unit));
  if (known === undefined) return null;
  const suffix = unit.replace(...known);
  return /s$|^h$/i.test(suffix) ? suffix.toLowerCase() : suffix.replace(/^K$/, 'k');
}

/** Calls `onRow` for each valid row below the header, and `onBroken` for each malformed row. */
export function readRows(
  chunks: Iterable<string>,
  { names, units, delimiter, lastLine }: Header,
  onRow: (row: TraceRow, line: number) => void,
  onBroken: (message: string, line: number) => void,
): void {
  // A line that is yielded after the last chunk has no line ending, so it may be truncated.
  let isAllRead = false;
  function* watched() {
    yield* chunks;
    isAllRead = true;
  }
  const cellOf = (cell: string, unit: string): string => {
    const text = cell.includes(',')
      ? withDecimalPoint(cell, { decimalMark: null, delimiter })
      : cell;
    return unit !== '' && /^[\d.]+$/.test(text ?? '') ? text + unit : (text ?? cell);
  };
  let line = 0;
  for (const text of linesOfChunks(watched())) {
    if (++line <= lastLine || text === '```') continue;
    const cells = csvCells(text, delimiter);
    if (cells === null) onBroken('a quote is not closed, or is inside a cell', line);
    else if (cells.every((cell) => cell === '')) continue;
    else if (cells.length > names.length) {
      onBroken(`${cells.length} columns for ${names.length}`, line);
    } else if (isAllRead && cells.length < names.length) {
      onBroken(`the file ends in column ${cells.length} of ${names.length}`, line);
    } else {
      const row = names.map((name, i) => [name, cellOf(cells[i] ?? '', units[i])]);
      onRow(Object.fromEntries(row), line);
    }
  }
}
