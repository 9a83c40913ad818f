/** Short forms of a distribution: `gp3` for a disk profile, `{ p50, p99 }` for a lognormal. */
import type { DocumentNode, MapNode } from '../syntax/document.ts';
import type { Reader } from './read.ts';

function wrapped(key: string, value: DocumentNode): MapNode {
  return { kind: 'map', entries: [{ key, keySpan: value.span, value }], span: value.span };
}

/** Expands a shorthand distribution. If it is incomplete, reports that and returns null. */
export function expandShortForm(
  reader: Reader,
  unit: 'duration' | 'bytes',
  node: DocumentNode,
  path: string,
): DocumentNode | null {
  if (node.kind === 'scalar') {
    const isName = unit === 'duration' && !node.isNull && /^([A-Za-z]|\.{0,2}\/)/.test(node.text);
    return isName && /fsync$/.test(path) ? wrapped('profile', node) : node;
  }
  if (node.kind !== 'map' || node.entries.length === 0) return node;
  if (!node.entries.every(({ key }) => ['p50', 'mean', 'p99'].includes(key))) return node;
  if (node.entries.length > 1) return wrapped('lognormal', node);
  const [{ key, value }] = node.entries;
  const given = value.kind === 'scalar' ? value.text : 'VALUE';
  const pair = key === 'p99' ? `p50: VALUE, p99: ${given}` : `${key}: ${given}, p99: VALUE`;
  reader.problem('WT1003', path, node.span, `${key} alone does not define a distribution`, {
    hint: `write { ${pair} } for a lognormal, or ${given} for a constant`,
  });
  return null;
}
