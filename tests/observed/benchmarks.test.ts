/** kube-burner and ClusterLoader2 files against runs of the real tools: validation/benchmarks. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { isClose } from '../../src/analyze/index.ts';
import { figuresOf, runCase } from '../../validation/benchmarks/simulate.ts';
import { assertNoWorse, publish } from '../support/accuracy-table.ts';
import { casesOfLevel } from '../support/level.ts';
import { type MeasuredRow, measuredRows } from '../support/measured.ts';

const test = suite('benchmarks of the real tools');
const FOLDER = new URL('../../validation/benchmarks/', import.meta.url);
const WRITER = 'tests/observed/benchmarks.test.ts';

const line = (...cells: unknown[]): string => `| ${cells.join(' | ')} |`;
const short = (value: string): number => Number(Number(value).toPrecision(4));
const ratio = (row: MeasuredRow, run = 'current'): number => Number(row[run]) / Number(row.real);
const within = (rows: readonly MeasuredRow[], run: string): number =>
  rows.filter((row) => isClose(ratio(row, run))).length;
const isLargeCount = ({ unit, real }: MeasuredRow): boolean =>
  unit === 'count' && Number(real) > 100;

function isMiss(row: MeasuredRow): boolean {
  if (isLargeCount(row)) return ratio(row) < 0.8 || ratio(row) > 1.25;
  return row.scored === 'yes' && !isClose(ratio(row));
}

function scoreLine(name: string, rows: readonly MeasuredRow[]): string {
  const counts = rows.filter(isLargeCount);
  const ratios = rows.map((row) => ratio(row));
  const extreme = (value: number): string =>
    `${rows[ratios.indexOf(value)].figure} ${value.toFixed(2)}`;
  return line(
    name,
    rows.length,
    ...['blind', 'current'].map((run) => within(rows, run)),
    `${counts.filter((row) => !isMiss(row)).length} of ${counts.length}`,
    extreme(Math.min(...ratios)),
    extreme(Math.max(...ratios)),
  );
}

function figureLine(row: MeasuredRow): string {
  const pair = `${short(row.current)} / ${short(row.real)}`;
  return line(row.case, row.figure, row.unit, isMiss(row) ? `**${pair}**` : pair, row.scored);
}

test('85 % of the scored figures are within tolerance, and none gets worse', () => {
  const all = measuredRows(new URL('measured.csv', FOLDER));
  const measured = casesOfLevel(all, (row) => row.case === 'density');
  const names = [...new Set(measured.map((row) => row.case))];
  const figures = new Map(names.map((name) => [name, figuresOf(runCase(name))]));
  const rows = measured.map((row): MeasuredRow => {
    const current = figures.get(row.case)?.get(row.figure);
    assert.ok(Number.isFinite(current), `${row.case} has no ${row.figure}`);
    return { ...row, current: `${current}` };
  });
  const scored = rows.filter((row) => row.scored === 'yes');
  assertNoWorse(
    new URL('figures.md', FOLDER),
    'figures',
    WRITER,
    [line('case', 'figure', 'unit', 'simulated / real', 'scored'), ...rows.map(figureLine)],
    1,
  );
  publish(new URL('README.md', FOLDER), 'benchmarks', WRITER, [
    line('case', 'figures', 'blind', 'current', 'counts', 'lowest ratio', 'highest ratio'),
    ...names.map((name) =>
      scoreLine(
        name,
        scored.filter((row) => row.case === name),
      ),
    ),
    scoreLine('all', scored),
  ]);
  assert.ok(within(scored, 'current') >= 0.85 * scored.length);
});

test.run();
