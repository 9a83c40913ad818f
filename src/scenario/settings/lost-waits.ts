/** Keeps a scenario valid when a setting removes a fault or load that the other kind waits for. */

import type { MapNode } from '../syntax/document.ts';
import { childOf, itemsAt, textAt, textOf } from '../syntax/nodes.ts';
import type { Setting } from './sweep.ts';

const LISTS = ['faults', 'kubernetes.load'];

/** An entry without a name is known by its verb, which is one of its keys. */
function namesAt(root: MapNode, path: string): string[] {
  return itemsAt(root, path).flatMap((item) => {
    const keys = item.kind === 'map' ? item.entries.map(({ key }) => key) : [];
    return textAt(item, 'name') || keys;
  });
}

/** The settings that end those waits. A study that sets `faults` relies on them. */
export function lostWaits(before: MapNode, tree: MapNode): Setting[] {
  const left = new Set(LISTS.flatMap((path) => namesAt(tree, path)));
  return LISTS.flatMap((path, i) => {
    const lost = namesAt(before, LISTS[1 - i]).filter((name) => !left.has(name));
    return itemsAt(tree, path).flatMap((item, index): Setting[] => {
      const after = childOf(item, 'after');
      if (after === undefined) return [];
      const all = after.kind === 'list' ? after.items : [after];
      const items = all.filter((one) => !lost.includes(textOf(one)));
      if (items.length === all.length) return [];
      const { span } = after;
      return [{ path: `${path}[${index}].after`, value: { kind: 'list', items, span }, span }];
    });
  });
}
