/** The answer of `import`: what was read, how the scenario fits, and what it assumes. */

import type { Reply } from '../../cli/reply.ts';
import type { ClusterImport } from '../../import/dump/import-cluster.ts';
import { growthLines } from '../../import/kubernetes/growth/trend.ts';
import type { KindCount } from '../../import/kubernetes/tally.ts';
import { withoutIndices } from '../../import/reader/paths.ts';
import { listed } from '../../import/text/listed.ts';
import { type Block, ledBy, lines, paragraphs, right, span, table } from '../../output/answer.ts';
import { counted } from '../../output/format.ts';
import { jsonText } from '../../output/json.ts';
import { ledByTrouble } from '../../output/trouble-answer.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import { figureText, mark, nameOf } from '../compare-cluster/answer.ts';
import type { FittedCluster } from './ask.ts';

/** Maximum summary rows for custom kinds. A cluster with a few operators has hundreds of kinds. */
const CUSTOM_ROWS_MAX = 10;

/** Returns the summary rows. Small custom kinds without skipped objects are merged into one. */
function rowsOf({ kinds, customKinds }: ClusterImport): readonly KindCount[] {
  const small = kinds
    .filter(({ kind, skipped }) => customKinds.has(kind) && skipped.length === 0)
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
function unreadLine({ omissions }: ClusterImport): string {
  const names = omissions
    .filter(({ kind }) => kind === 'unread-field')
    .map(({ field = '' }) => withoutIndices(field).replace(/^.*spec\./, ''));
  return names.length === 0 ? '' : `Fields not read: ${listed(names, 2)} (see -o json)`;
}

/** The objects read, used and skipped for each kind, and then the warnings. */
function dumpBlocks(dump: ClusterImport): Block[] {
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

function fitBlocks({ draft, figures, cautions }: FittedCluster): Block[] {
  const { nodes, growth, gaps, assumptions } = draft;
  const rows = figures.map((one) => [
    nameOf(one),
    ...[one.observed, one.unfitted, one.simulated].map((value) => figureText(one, value)),
    mark(one.close),
  ]);
  return [
    paragraphs(
      'Detail',
      draft.pasted.map(({ file, place, text }) =>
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

/** `fit` is null if the import failed. `next` are the closing lines. */
export function importReply(
  dump: ClusterImport | undefined,
  fit: FittedCluster | null,
  next: readonly string[] = [],
): Reply {
  const { kinds = [], notes = [], omissions = [] } = dump ?? {};
  const {
    draft: { nodes = 0, assumptions = [], gaps = [], growth = [], pasted = [], accounts = [] } = {},
    cautions = [],
    figures = [],
  } = fit ?? {};
  const size = nodes === 0 ? 'no Kubernetes nodes' : counted(nodes, 'node');
  const verdict = fit
    ? span(`The scenario has ${size}.`)
    : span('The input gives no scenario.', 'bad');
  const troubles = gaps.filter(({ kind }) => kind === 'trouble').map(({ text }) => text);
  const blocks = [
    ...(dump ? dumpBlocks(dump) : []),
    ...(fit ? fitBlocks(fit) : []),
    lines(...next),
  ];
  return {
    answers: [ledByTrouble({ verdict, blocks }, troubles)],
    json: () =>
      jsonText({
        kinds,
        notes,
        gaps,
        assumptions,
        cautions,
        figures,
        growth,
        omissions,
        pasted,
        accounts,
      }),
  };
}
