/** Compares a table of predictions with the stored one, so that only a worse prediction fails. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { simulatedTable, withSimulatedPart } from '../../scripts/simulated-part.ts';
import { IS_FULL } from './level.ts';

/** How much the error factor of a prediction may grow before the table must be regenerated. */
const SLACK = 1.15;

/** The numbers of a cell such as `**3.1 / 2.0 ms**`. Both are NaN for any other cell. */
function pairOf(cell = ''): readonly [predicted: number, measured: number] {
  const [, predicted, measured] = /^[ *]*([\d.]+) \/ ([\d.]+)[ *a-z]*$/i.exec(cell) ?? [];
  return [Number(predicted), Number(measured)];
}

function isWorse(storedCell: string, cell: string): boolean {
  const [before, measured] = pairOf(storedCell);
  if (Number.isNaN(measured)) return false;
  const [now, measuredNow] = pairOf(cell);
  if (measuredNow !== measured) return true;
  const error = (value: number): number =>
    measured === 0 ? value : Math.max(value / measured, measured / value);
  return error(now) > SLACK * error(before);
}

/** The rows in which a `predicted / measured` cell got worse or has another measurement. */
export function worseRows(stored: readonly string[], rows: readonly string[]): string[] {
  return stored.flatMap((before, i) => {
    const cells = rows[i].split('|');
    const worse = before.split('|').some((cell, column) => isWorse(cell, cells[column]));
    return worse ? [`stored: ${before}\nnow:    ${rows[i]}`] : [];
  });
}

/** The stored rows whose first cells are those of one of `rows`. */
function rowsLike(stored: readonly string[], rows: readonly string[], columns: number): string[] {
  const keyOf = (row: string): string => row.split('|', 1 + columns).join();
  return stored.filter((row) => rows.map(keyOf).includes(keyOf(row)));
}

const isUpdate = (): boolean => IS_FULL && process.env.WAVETANK_UPDATE === '1';

/** With WAVETANK_UPDATE=1 and --full, writes the table `name` of a page. It asserts nothing. */
export function publish(
  page: URL,
  name: string,
  writer: string,
  [heads, ...rows]: readonly string[],
): void {
  if (!isUpdate()) return;
  const text = `\n${[heads, heads.replaceAll(/[^|]+/g, '---'), ...rows].join('\n')}\n\n`;
  writeFileSync(page, withSimulatedPart(readFileSync(page, 'utf8'), name, writer, text));
}

/**
 * Asserts that the stored table `name` has this header, as many rows, and no better predictions.
 * WAVETANK_UPDATE=1 with --full stores the table instead. `writer` is the path of the calling test.
 * If the short run simulates only some rows, the first `keyColumns` cells identify each.
 */
export function assertNoWorse(
  page: URL,
  name: string,
  writer: string,
  table: readonly string[],
  keyColumns?: number,
): void {
  publish(page, name, writer, table);
  if (isUpdate()) return;
  const [heads, ...rows] = table;
  const [storedHeads, , ...all] = simulatedTable(readFileSync(page, 'utf8'), name).split('\n');
  const stored = IS_FULL || keyColumns === undefined ? all : rowsLike(all, rows, keyColumns);
  const hint = `The table '${name}' changed. To store it: WAVETANK_UPDATE=1 npm test -- --full ${writer}`;
  assert.deepEqual([heads, rows.length], [storedHeads, stored.length], hint);
  const worse = worseRows(stored, rows);
  assert.ok(worse.length === 0, [hint, ...worse].join('\n'));
}
