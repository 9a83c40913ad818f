/** The answer of `import`: what was read, how the scenario fits, and what it assumes. */

import { growthLines } from '../../import/kubernetes/growth/trend.ts';
import type { KindCount } from '../../import/kubernetes/tally.ts';
import { withoutIndices } from '../../import/reader/paths.ts';
import { listed } from '../../import/text/listed.ts';
import type { Answer } from '../../output/answer.ts';
import { type Block, ledBy, lines, paragraphs, right, span, table } from '../../output/answer.ts';
import { counted } from '../../output/format.ts';
import { ledByTrouble } from '../../output/trouble-answer.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import { figureText, mark, nameOf } from '../compare-cluster/answer.ts';
import type { ImportResult } from './result.ts';

/** Maximum summary rows for custom kinds. A cluster with a few operators has hundreds of kinds. */
const CUSTOM_ROWS_MAX = 10;

/** Returns the summary rows. Small custom kinds without skipped objects are merged into one. */
function rowsOf({ kinds, customKinds }: ImportResult): readonly KindCount[] {
  const small = kinds
    .filter(({ kind, skipped }) => customKinds.includes(kind) && skipped.length === 0)
    .sort((a, b) => b.bytes - a.bytes)
    .slice(CUSTOM_ROWS_MAX);
  if (small.length < 2) return kinds;
  const sum = (of: 'read' | 'used' | 'bytes') => small.reduce((all, kind) => all + kind[of], 0);
  const kind = `${small.length} smaller custom kinds`;
  const rest = { kind, read: sum('read'), used: sum('used'), bytes: sum('bytes'), skipped: [] };
  const merged = new Set(small);
  return [...kinds.filter((one) => !merged.has(one)), rest];
}

/** One line, since every real cluster has many such fields. */
function unreadLine({ omissions }: ImportResult): string {
  const names = omissions
    .filter(({ kind }) => kind === 'unread-field')
    .map(({ field = '' }) => withoutIndices(field).replace(/^.*spec\./, ''));
  return names.length === 0 ? '' : `Fields not read: ${listed(names, 2)} (see -o json)`;
}

/** The objects read, used and skipped for each kind, and then the warnings. */
function dumpBlocks(dump: ImportResult): Block[] {
  const kinds = rowsOf(dump);
  const skippedOf = (kind: KindCount): number =>
    kind.skipped.reduce((all, { count }) => all + count, 0);
  const sum = (of: (kind: KindCount) => number): number =>
    kinds.reduce((all, kind) => all + of(kind), 0);
  const rows = kinds.map((one) =>
    [one.kind, one.read, one.used, skippedOf(one), Math.round(one.bytes / 100) / 10].map(String),
  );
  const [read, used] = [sum((kind) => kind.read), sum((kind) => kind.used)];
  const texts = [
    ...kinds.flatMap(({ kind, skipped }) =>
      skipped.map(({ reason, count }) => `${kind}: ${count} skipped: ${reason}`),
    ),
    kinds.length < dump.kinds.length ? '--output json lists all kinds' : '',
    unreadLine(dump),
    ...dump.notes.flatMap(({ level, file, where, message, hint }) => [
      [level, file, where, message].filter(Boolean).join(': '),
      hint && `  ${hint}`,
    ]),
  ];
  return [
    lines(`${counted(read, 'object')} read, ${used} used, ${sum(skippedOf)} skipped`),
    table(['kind', ...['read', 'used', 'skipped', 'KB'].map(right)], rows),
    lines(...texts.map(printable)),
  ];
}

function fitBlocks(result: ImportResult): Block[] {
  const { nodes, growth, gaps, assumptions, pasted, figures, cautions } = result;
  const rows = figures.map((one) => [
    nameOf(one),
    ...[one.observed, one.unfitted, one.simulated].map((value) => figureText(one, value)),
    mark(one.close),
  ]);
  return [
    paragraphs(
      'Detail',
      pasted.map(({ file, place, text }) =>
        printable(`${file}${place === undefined ? '' : ` (${place})`}: ${text}`),
      ),
    ),
    table(['figure', ...['real', 'unfitted', 'fitted', ''].map(right)], rows),
    paragraphs(
      'Detail',
      ledBy('growth:', nodes === 0 && growth.length === 0 ? [] : growthLines(growth)),
    ),
    paragraphs(
      'Caution',
      ledBy(
        'gaps:',
        gaps.filter(({ kind }) => kind !== 'trouble').map(({ text }) => text),
      ),
    ),
    paragraphs('Assumed', assumptions),
    paragraphs('Caution', cautions),
  ];
}

/** `next` are the closing lines. */
export function importAnswer(result: ImportResult, next: readonly string[]): Answer {
  const { nodes, kinds, gaps } = result;
  if (nodes === null) {
    return { verdict: span('The input gives no scenario.', 'bad'), blocks: dumpBlocks(result) };
  }
  const size = nodes === 0 ? 'no Kubernetes nodes' : counted(nodes, 'node');
  const blocks = [
    ...(kinds.length > 0 ? dumpBlocks(result) : []),
    ...fitBlocks(result),
    lines(...next),
  ];
  const troubles = gaps.filter(({ kind }) => kind === 'trouble').map(({ text }) => text);
  return ledByTrouble({ verdict: span(`The scenario has ${size}.`), blocks }, troubles);
}
