/** Samples of a distribution: a list in the scenario, or a column of a CSV file that it names. */

import { parseUnit } from '../../../spec/units/index.ts';
import { headSpan } from '../schema/descriptions.ts';
import {
  type CsvRow,
  type CsvTable,
  csvTable,
  isNumberCell,
  isTotalRow,
  withDecimalPoint,
} from '../syntax/csv-table.ts';
import type { DocumentNode } from '../syntax/document.ts';
import { plainText } from '../syntax/saved-text.ts';
import type { Reader } from './read.ts';

interface SamplesValue {
  readonly values: readonly number[];
  readonly file: string | undefined;
  readonly column: string | undefined;
  readonly unit: string | undefined;
}

/** Maximum CSV rows to read. More samples would not change the distribution. */
const SAMPLE_ROWS_MAX = 2_000_000;

/** Returns the samples in base units. On an error, reports it and returns null. */
export function readSamples(
  reader: Reader,
  unit: 'duration' | 'bytes',
  value: SamplesValue,
  node: DocumentNode,
  path: string,
): number[] | null {
  const problem = (code: 'WT1401' | 'WT1404' | 'WT1005', message: string, hint = '') => {
    reader.problem(code, path, headSpan(node), message, { hint });
    return null;
  };
  if (value.file === undefined) return [...value.values];
  const file = reader.options.reader(value.file);
  if ('error' in file) {
    const hint = "paths are relative to the scenario's directory";
    return problem('WT1401', `${value.file}: ${file.error}`, hint);
  }
  const column = readColumn(plainText(file.text), value.column);
  if ('error' in column) return problem('WT1404', `${value.file}: ${column.error}`, column.hint);
  const { table, index } = column;
  const numbers: number[] = [];
  for (const row of table.rows()) {
    if (isTotalRow(row, table)) continue;
    const where = `${value.file}:${row.line}`;
    const width = table.header?.length ?? table.sample[0].cells.length;
    if (row.isBroken) return problem('WT1404', `${where}: a quote is not closed`);
    if (row.cells.slice(width).some((cell) => cell !== '')) {
      const hint = 'with decimal commas, separate the cells with semicolons';
      return problem('WT1404', `${where}: the row has more than ${width} cells`, hint);
    }
    const cell = row.cells[index] ?? '';
    const text = withDecimalPoint(cell, table);
    if (text === null) {
      const message = `${where}: the comma in \`${cell}\` could be a decimal or a thousands separator`;
      return problem('WT1404', message, 'save numbers as 1234 or 1.234');
    }
    const isBare = isNumberCell(text) && /[\d.]$/.test(text);
    if (isBare && unit === 'duration' && value.unit === undefined) {
      const hint = 'write { samples: { file: ..., unit: ms } }';
      return problem('WT1005', `the numbers in ${value.file} have no unit`, hint);
    }
    const parsed = parseUnit(unit, isBare ? text + (value.unit ?? '') : text.replace(' ', ''));
    if (!('value' in parsed) || parsed.value < 0) {
      return problem('WT1404', `${where}: \`${cell.slice(0, 30)}\` is not a sample`);
    }
    if (numbers.push(parsed.value) === SAMPLE_ROWS_MAX) break;
  }
  return numbers;
}

interface Column {
  readonly table: CsvTable;
  readonly index: number;
}

/** Matches the names of index and timestamp columns. */
const NOT_A_SAMPLE = /^(|id|n|no|index|row|seq|t|ts|time|timestamp|elapsed)([ _([]+[nuµm]?s\W?)?$/i;

function readColumn(
  text: string,
  name: string | undefined,
): Column | { error: string; hint: string } {
  const wanted = name?.toLowerCase();
  // A column name may end with a unit, taken from the units row.
  const isWanted = (cell: string): boolean =>
    [cell, cell.replace(/ \S+$/, '')].some((one) => one.toLowerCase() === wanted);
  const table = csvTable(text, (cells) => cells.some(isWanted));
  const { header, sample } = table;
  if (sample.length === 0) {
    const error = header === null ? 'the file has no rows' : 'there are no rows below the header';
    return { error, hint: '' };
  }
  if (name !== undefined) {
    const index = header?.includes(name) ? header.indexOf(name) : header?.findIndex(isWanted);
    if (index !== undefined && index >= 0) return { table, index };
    const hint = header === null ? 'there is no header' : `the columns are ${header.join(', ')}`;
    return { error: `there is no column \`${name}\``, hint };
  }
  const { cells } = sample[0];
  const numeric = cells.flatMap((cell, i) => (isNumberCell(cell) ? [i] : []));
  if (numeric.length === 0) return { error: 'no column contains numbers', hint: '' };
  const isPair = (row: CsvRow): boolean => /^\d+,\d+$/.test(row.cells.join());
  if (header === null && table.delimiter === ',' && sample.every(isPair)) {
    return {
      error: `\`${cells.join()}\` may be two columns or one number with a decimal comma`,
      hint: 'add a header line',
    };
  }
  const index = numeric.find((i) => header === null || !NOT_A_SAMPLE.test(header[i] ?? ''));
  return { table, index: index ?? numeric[0] };
}
