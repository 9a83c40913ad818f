/** Tells which values a setting has put into a tree, and which it has taken out. */
import { type DocumentNode, entryOf, type ScalarNode } from '../syntax/document.ts';

/** The values of `tree` outside the parts that it shares with `other`. */
function differing(tree: DocumentNode, other: DocumentNode | undefined): ScalarNode[] {
  if (tree === other) return [];
  if (tree.kind === 'scalar') return [tree];
  if (tree.kind === 'list') {
    const items = other?.kind === 'list' ? other.items : [];
    return tree.items.flatMap((item, i) => differing(item, items[i]));
  }
  return tree.entries.flatMap(({ key, value }) =>
    differing(value, other?.kind === 'map' ? entryOf(other, key)?.value : undefined),
  );
}

/** The values that `tree` has and `other` lacks. One that has only moved is in both. */
export function onlyIn(tree: DocumentNode, other: DocumentNode): ScalarNode[] {
  const moved = new Set(differing(other, tree));
  return differing(tree, other).filter((value) => !moved.has(value));
}
