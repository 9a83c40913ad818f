/** Prints how a scenario compares with its real cluster: after a fit, and in `compare-cluster`. */

import { unitOfName } from '../../analyze/index.ts';
import { growthLines } from '../../import/index.ts';
import type { ClusterComparison, ComparedMetric, KeyFigure } from '../../observed/index.ts';
import {
  briefText,
  columnsOf,
  counted,
  formatShare,
  formatValue,
  textTable,
} from '../../output/index.ts';
import { printable } from '../../scenario/index.ts';
import type { FittedCluster } from '../../study/index.ts';
import type { Colors } from '../io.ts';

const nameOf = ({ component, figure }: KeyFigure): string =>
  `${component.replace('kube-', '')} ${figure}`;

function figureText({ unit }: KeyFigure, value: number | null): string {
  return unit === 'cores' && value !== null
    ? `${formatValue(1000 * value, '1')}m`
    : formatValue(value, unit === 'cores' ? '1' : unit);
}

function worstFirst<T extends { readonly ratio: number }>(rows: readonly T[]): T[] {
  const closeness = ({ ratio }: T): number => Math.min(ratio, 1 / ratio);
  return rows.toSorted((a, b) => closeness(a) - closeness(b) || 0);
}

function mark(close: boolean, colors: Colors): { text: string; paint: Colors['red'] } {
  return close ? { text: '✓', paint: colors.green } : { text: '✗', paint: colors.red };
}

function labelled(
  title: string,
  parts: Readonly<Record<string, readonly string[]>>,
  colors: Colors,
): string {
  const paragraphs = Object.entries(parts).map(
    ([label, texts]) => ({ kind: 'paragraphs', label, texts, tone: 'plain' }) as const,
  );
  return briefText(() => ({ title, parts: paragraphs }), colors);
}

export function fitText({ draft, figures, cautions }: FittedCluster, colors: Colors): string {
  const columns = [
    ...columnsOf('left', 'figure'),
    ...columnsOf('right', 'real', 'unfitted', 'fitted', ''),
  ];
  const rows = figures.map((one) => [
    nameOf(one),
    ...[one.observed, one.unfitted, one.simulated].map((value) => figureText(one, value)),
    mark(one.close, colors),
  ]);
  const table = rows.length === 0 ? '' : `${textTable(columns, rows, colors.dim).join('\n')}\n\n`;
  const title =
    draft.nodes === 0
      ? 'The scenario has no Kubernetes nodes.'
      : `The scenario has ${counted(draft.nodes, 'node')}.`;
  return (
    table +
    labelled(
      title,
      {
        Growth:
          draft.nodes === 0 && draft.growth.length === 0
            ? []
            : growthLines(draft.growth).map(printable),
        Gaps: draft.gaps.map(({ text }) => text),
        Assumed: draft.assumptions.map(printable),
        Caution: cautions,
      },
      colors,
    )
  );
}

function metricTable(rows: readonly ComparedMetric[], colors: Colors): string[] {
  const columns = [
    ...columnsOf('left', 'metric', 'labels', 'figure'),
    ...columnsOf('right', 'observed', 'simulated', 'ratio'),
    ...columnsOf('left', ''),
  ];
  const cells = rows.map(({ name, labels, kind, observed, simulated, ratio, close, leftOut }) => [
    name,
    printable(labels),
    kind,
    ...[observed, simulated].map((value) =>
      formatValue(value, kind === 'rate' ? '1/s' : unitOfName(name)),
    ),
    leftOut === '' ? ratio.toFixed(2) : '–',
    leftOut || mark(close, colors),
  ]);
  return textTable(columns, cells, colors.dim);
}

export function comparisonText(
  against: ClusterComparison,
  shown: { all: boolean; details: boolean },
  colors: Colors,
): string {
  const {
    figures,
    rows,
    counted: judged,
    close,
    verdict,
    note,
    onlyObserved,
    onlySimulated,
  } = against;
  const columns = [
    ...columnsOf('left', 'figure'),
    ...columnsOf('right', 'real', 'simulated', 'ratio'),
    ...columnsOf('left', '', 'change'),
  ];
  const cells = worstFirst(figures).map((one) => [
    nameOf(one),
    ...[one.observed, one.simulated].map((value) => figureText(one, value)),
    one.ratio.toFixed(2),
    mark(one.close, colors),
    one.close ? '' : one.field,
  ]);
  const share = judged === 0 ? '' : ` (${formatShare(close / judged)})`;
  const lines = [
    colors.bold(`Verdict: ${verdict}${note === '' ? '' : `: ${note}`}.`),
    `${figures.filter((one) => one.close).length} of ${figures.length} key figures are 0.66 to 1.50 times the real ones.`,
    ...(cells.length === 0 ? [] : textTable(columns, cells, colors.dim)),
    `${close} of ${judged} metrics${share} are in that range; 90 % are required.`,
  ];
  if (!shown.all && !shown.details) return `${lines.join('\n')} --details lists them.\n`;
  const excluded = rows.filter(({ leftOut }) => leftOut !== '');
  lines.push(
    '',
    ...metricTable(
      [...worstFirst(rows.filter(({ leftOut }) => leftOut === '')), ...(shown.all ? excluded : [])],
      colors,
    ),
    '',
    `${excluded.length} metrics are constants, have too few samples or are zero (--all shows them).`,
    `${onlyObserved.length} metrics exist only in the cluster, ${onlySimulated.length} only in the simulation (-o json lists them).`,
  );
  return `${lines.join('\n')}\n`;
}
