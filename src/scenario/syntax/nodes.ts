/** Looks up the nodes of a YAML tree by their path. */
import type { DocumentNode } from './document.ts';
import { entryOf } from './document.ts';

export function childOf(node: DocumentNode | undefined, key: string): DocumentNode | undefined {
  return node?.kind === 'map' ? entryOf(node, key)?.value : undefined;
}

export function nodeAt(root: DocumentNode | undefined, path: string): DocumentNode | undefined {
  return path.split('.').reduce((node, key) => childOf(node, key), root);
}

/** '' unless the node is a single value. */
export function textOf(node: DocumentNode | undefined): string {
  return node?.kind === 'scalar' && !node.isNull ? node.text : '';
}

export function textAt(root: DocumentNode | undefined, path: string): string {
  return textOf(nodeAt(root, path));
}

export function itemsAt(root: DocumentNode | undefined, path: string): readonly DocumentNode[] {
  const node = nodeAt(root, path);
  return node?.kind === 'list' ? node.items : [];
}

export function entriesAt(
  root: DocumentNode | undefined,
  path?: string,
): Record<string, DocumentNode> {
  const node = path === undefined ? root : nodeAt(root, path);
  const entries = node?.kind === 'map' ? node.entries : [];
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}
