/**
 * Compares the stored runs at 5,000 nodes with published ones. It simulates nothing.
 *
 *   npx tsx validation/load-test/compare.ts
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Row, readTable } from '../../scripts/golden/tables.ts';
import { withPart } from '../../scripts/page-part.ts';
import { nodeIo } from '../../src/cli/io.ts';
import { markdownTable } from '../../src/output/index.ts';

const ROOT = nodeIo().packageRoot;
const FOLDER = join(ROOT, 'validation/load-test');
const TOLERANCE = 2;

const text = (value: number | string): string =>
  Number(Number(value).toPrecision(3)).toLocaleString('en-US', { maximumFractionDigits: 4 });
const realText = ({ low, high }: Row): string => [low, high].filter(Boolean).map(text).join(' to ');

/** Returns null if the run lacks this figure. A range counts by its nearer end. */
function compared({ figure, low, high }: Row, run: string) {
  const simulated = readTable(FOLDER, run).find((row) => row.figure === figure)?.simulated;
  if (simulated === undefined) return null;
  const ratio = +simulated / Math.min(Math.max(+simulated, +low), +(high || low));
  const isClose = ratio >= 1 / TOLERANCE && ratio <= TOLERANCE;
  const cell = `${text(simulated)} (${ratio.toFixed(2)})`;
  return { isClose, cell: isClose ? cell : `**${cell}**` };
}

function writeTable(page: string, name: string, heads: string[], rows: string[][]): void {
  const [path, writer] = [join(ROOT, page), 'validation/load-test/compare.ts'];
  const part = `\n${markdownTable(heads, rows).join('\n')}\n\n`;
  writeFileSync(path, withPart(readFileSync(path, 'utf8'), name, writer, part));
}

const measured = readTable(FOLDER, 'measured');
/** A job without a stored run counts as a miss. */
function current(row: Row): ReturnType<typeof compared> {
  const run = `current-5000-${row.job}`;
  const isStored = existsSync(join(FOLDER, `${run}.csv`));
  return isStored ? compared(row, run) : { isClose: false, cell: '**not run**' };
}

const score = (rows: readonly Row[]): string =>
  `${rows.filter((row) => current(row)?.isClose).length} of ${rows.length}`;
writeTable(
  'docs/accuracy.md',
  'load test',
  ['figure', 'source', 'real', 'simulated', 'fitted'],
  [
    ...measured.map((row) => [
      row.figure,
      row.source,
      realText(row),
      current(row)!.cell,
      row.fitted,
    ]),
    ['within 0.5 to 2', '', '', score(measured), ''],
    ['of those not fitted', '', '', score(measured.filter(({ fitted }) => !fitted)), ''],
  ],
);
writeTable(
  'validation/load-test/README.md',
  'other figures',
  ['figure', 'source', 'real', 'blind', 'current, July'],
  readTable(FOLDER, 'published').map((row) => [
    row.figure,
    row.source,
    realText(row),
    ...['blind-5000-whole', 'current-5000-july'].map((run) => compared(row, run)?.cell ?? '**0**'),
  ]),
);
