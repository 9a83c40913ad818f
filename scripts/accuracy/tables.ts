/** The tables that show pairs of the ledger. */
import { max, median, min } from 'simple-statistics';
import { groupsBy } from '../../engine/core/index.ts';
import { markdownTable } from '../../src/report/render/markdown.ts';
import { isBlind, isWithin, nameOf, type Pair, ratioOf } from '../../validation/ledger/pairs.ts';
import { coverageCells, factorsOf, heldOut, rangeGroups } from './ranges.ts';

/** A source with more figures has a row for each. */
const COLUMNS_MAX = 7;

const short = (value: number): string =>
  value === Infinity ? 'never' : `${Number(value.toPrecision(3))}`;
const headOf = ({ figure, unit }: Pair): string => [figure, unit].filter(Boolean).join(', ');

function predictionText(pair: Pair): string {
  const text =
    pair.figure === 'outcome' ? ['wrong', 'right'][pair.predicted] : short(pair.predicted);
  return isWithin(pair) ? text : `**${text}**`;
}

/** The current prediction, the blind one in brackets, and the measurement. */
function cellOf(pairs: readonly Pair[]): string {
  if (pairs.length === 0) return '';
  const texts = pairs
    .toSorted((a, b) => Number(isBlind(a)) - Number(isBlind(b)))
    .map((pair) => (isBlind(pair) ? `(${predictionText(pair)})` : predictionText(pair)));
  return `${texts.join(' ')}${pairs[0].figure === 'outcome' ? '' : ` / ${short(pairs.at(-1)!.measured)}`}`;
}

export function sourceTable(pairs: readonly Pair[]): string[] {
  const heads = [...new Set(pairs.map(headOf))];
  const isMixed =
    new Set(pairs.filter((pair) => !isBlind(pair)).map(({ blind }) => blind)).size > 1;
  const name = (own: readonly Pair[]): string =>
    `${own[0].case}${isMixed && own.some(({ blind }) => blind === 'fitted') ? ' (fitted)' : ''}`;
  const table =
    heads.length > COLUMNS_MAX
      ? markdownTable(
          ['case', 'figure', 'values'],
          groupsBy(pairs, nameOf).map((own) => [name(own), headOf(own[0]), cellOf(own)]),
        )
      : markdownTable(
          ['case', ...heads],
          groupsBy(pairs, (pair) => pair.case).map((own) => [
            name(own),
            ...heads.map((head) => cellOf(own.filter((pair) => headOf(pair) === head))),
          ]),
        );
  const revision = pairs.find((pair) => !isBlind(pair))?.model_revision;
  const legend = [revision && 'current', pairs.some(isBlind) && '(blind)']
    .filter(Boolean)
    .join(' ');
  return [
    `Cells are ${legend} / measured. A miss is bold.`,
    '',
    ...table,
    ...(revision ? ['', `Model revision ${revision}.`] : []),
  ];
}

const countOf = (pairs: readonly Pair[]): string =>
  pairs.length > 0 ? `${pairs.filter(isWithin).length} of ${pairs.length}` : '';

/** One row for each named set of pairs. The ratios are of its latest predictions. */
export function summaryTable(head: string, sets: ReadonlyMap<string, readonly Pair[]>): string[] {
  const rows = [...sets].map(([name, pairs]) => {
    const kinds = Map.groupBy(pairs, ({ blind }) => blind);
    const current = pairs.filter((pair) => !isBlind(pair));
    const ratios = (current.length > 0 ? current : pairs)
      .filter(({ figure }) => figure !== 'outcome')
      .map(ratioOf)
      .filter(Number.isFinite);
    const spread = [median, min, max].map((statistic) =>
      ratios.length > 0 ? statistic(ratios).toFixed(2) : '',
    );
    return [
      name,
      ...(['yes', 'no', 'fitted'] as const).map((kind) => countOf(kinds.get(kind) ?? [])),
      ...spread,
    ];
  });
  return markdownTable(
    [head, 'blind', 'not fitted', 'fitted', 'median ratio', 'lowest', 'highest'],
    rows,
  );
}

export function rangeTable(ledger: readonly Pair[]): string[] {
  const groups = rangeGroups(ledger);
  const blindOf = (group: readonly Pair[]) => heldOut(group, group.filter(isBlind));
  const rows = groups.map((group) => {
    const { cases, low, high } = factorsOf(group);
    const range = low === undefined ? 'not measured' : `${low} to ${high}`;
    const [{ figure, situation }] = group;
    return [
      `\`${figure}\``,
      situation,
      cases,
      range,
      ...coverageCells(heldOut(group)),
      coverageCells(blindOf(group))[0],
    ];
  });
  const all = [
    'all',
    '',
    '',
    '',
    ...coverageCells(groups.flatMap((one) => heldOut(one))),
    coverageCells(groups.flatMap(blindOf))[0],
  ];
  return markdownTable(
    [
      'figure',
      'situation',
      'cases',
      'real over simulated',
      'held out: inside',
      'median span',
      'blind: inside',
    ],
    [...rows, all],
  );
}
