/** Measures the rows of a data file again: from standard input to standard output. */
import { text } from 'node:stream/consumers';
import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';

export type DataRow = Readonly<Record<string, string>>;

/** Prints the header, and returns the groups of consecutive rows that agree in `columns`. */
export async function readGroups(...columns: string[]): Promise<DataRow[][]> {
  const rows: DataRow[] = parse(await text(process.stdin), { columns: true });
  console.log(Object.keys(rows[0]).join());
  const groups: DataRow[][] = [];
  for (const [i, row] of rows.entries()) {
    if (i === 0 || columns.some((name) => row[name] !== rows[i - 1][name])) groups.push([]);
    groups[groups.length - 1].push(row);
  }
  return groups;
}

export function printRow(row: DataRow, results: object): void {
  process.stdout.write(stringify([{ ...row, ...results }], { columns: Object.keys(row) }));
}
