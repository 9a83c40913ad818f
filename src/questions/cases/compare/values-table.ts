/** The table on the screen of `compare`: the asked figures, the harms and the values. */
import { compareText, groupsBy } from '../../../../engine/core/index.ts';
import type { Check } from '../../../analyze/verdicts/judge-sides.ts';
import {
  type Block,
  type Cell,
  type Fitted,
  hiddenRows,
  right,
  screenOnly,
  span,
  table,
  withoutEmptyColumns,
} from '../../../output/answer.ts';
import { checkText } from '../../../output/compare/check-text.ts';
import { formatValue } from '../../../output/format.ts';
import type { MetricComparisonRow as Row } from '../../../output/tables/comparison.ts';
import { askedCells, figuresWithin } from './asked-text.ts';
import { differs, shortName } from './compared-rows.ts';
import { type ComparisonOptions, changeOf, intervalText, ROWS_MAX } from './details.ts';
import type { AskedRow } from './result.ts';

export type ComparedPlace = Pick<Row, 'against' | 'axes'>;

interface ScreenValues {
  readonly figures: readonly AskedRow[];
  readonly harms: readonly (Check & ComparedPlace)[];
  /** Each value, with a row for each setting. */
  readonly groups: readonly (readonly Row[])[];
}

/** However full the screen is, it keeps both sides of a trade-off. */
export const FIGURES_MIN = 2;

function valueCells(name: string, { figure, paired, unit }: Row): Cell[] {
  return [
    name,
    figure,
    formatValue(paired.before.mean, unit),
    formatValue(paired.after.mean, unit),
    span(changeOf(paired), differs({ paired }) ? 'strong' : 'dim'),
    span(intervalText(paired.difference, unit), 'dim'),
  ];
}

function harmCells(check: Check): Cell[] {
  const { name, before, after } = checkText(check);
  return [name, '', before, after, '', ''];
}

function byLabels(a: Row, b: Row): number {
  return compareText(a.labels, b.labels) || compareText(a.figure, b.figure);
}

/** `settingOf` is '' if the comparison has one setting and one point. */
export function valuesTable(
  { figures, harms, groups }: ScreenValues,
  settingOf: (place: ComparedPlace) => string,
  { metric: selectors }: ComparisonOptions,
): Fitted {
  const values = groups.flat();
  const all = [...figures, ...harms, ...values];
  const isPlaced = all.some((row) => settingOf(row) !== '');
  const placed = (place: ComparedPlace, cells: Cell[]): Cell[] =>
    isPlaced ? [settingOf(place), ...cells] : cells;
  const tableOf = (name: string, rows: readonly Cell[][]): Block => {
    const numbers = ['before', 'after', 'change', '95 % CI'].map(right);
    return withoutEmptyColumns(
      table([...(isPlaced ? ['setting'] : []), name, '', ...numbers], rows),
    );
  };
  // The name of a selected metric is too long to stand in every row.
  const selected = (): Block[] =>
    groupsBy(values.slice(0, ROWS_MAX).sort(byLabels), ({ metric }) => metric).map((rows) =>
      tableOf(
        rows[0].metric,
        rows.map((row) => placed(row, valueCells(row.labels || 'all', row))),
      ),
    );
  return screenOnly((items) => {
    const rows = [
      ...figuresWithin(figures, Math.max(FIGURES_MIN, items)).map((one) =>
        placed(one, askedCells(one)),
      ),
      ...harms.slice(0, Math.ceil(items / 2)).map((one) => placed(one, harmCells(one))),
    ];
    if (selectors.length > 0) {
      const shown = rows.length + Math.min(values.length, ROWS_MAX);
      return [tableOf('metric', rows), ...selected(), hiddenRows(all.length - shown, 'value')];
    }
    // A value is shown for all its settings or for none, unless they alone overflow the screen.
    for (const group of groups) {
      if (rows.length > 0 && rows.length + group.length > items) break;
      const some = group.slice(0, Math.max(2, items));
      rows.push(...some.map((row) => placed(row, valueCells(shortName(row), row))));
    }
    return [tableOf('metric', rows), hiddenRows(all.length - rows.length, 'value')];
  });
}
