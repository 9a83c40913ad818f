/** Visits the fields that a file sets, each with its definition and its parsed value. */
import { pathStep } from '../../../spec/limits/index.ts';
import { type BaseValue, baseFields } from '../fields/scenario.ts';
import type { Field, FieldPlace, Fields } from '../schema/field.ts';
import { type DocumentNode, entryOf, type MapNode } from '../syntax/document.ts';
import { groupOf, wrapShorthand } from './read.ts';

type Values = FieldPlace['own'];

interface Place {
  /** As in messages: `hosts[0].cores`. */
  readonly path: string;
  /** As `--set` takes it: `hosts.big.cores`. */
  readonly setPath: string;
  /** Without the items: `hosts.cores`. */
  readonly name: string;
  /** The name of the outermost item, if it has one. */
  readonly items: readonly string[];
}

export interface WrittenField extends Place, Pick<FieldPlace, 'value' | 'own'> {
  readonly field: Field;
  readonly node: DocumentNode;
}

/** Returns whether to visit the fields inside this one. */
type Visit = (written: WrittenField) => boolean;

function group(fields: Fields, map: MapNode, own: Values, at: Place, visit: Visit): void {
  for (const { key, value: node } of map.entries) {
    if (!Object.hasOwn(fields, key)) continue;
    const step = at.path === '' ? key : `.${key}`;
    const written = {
      path: at.path + step,
      setPath: at.setPath + step,
      name: at.name + step,
      items: at.items,
      field: fields[key],
      node,
      value: own[key],
      own,
    };
    if (visit(written)) inside(fields[key], node, own[key], written, visit);
  }
}

/** The casts are safe: the reader gives each value the type of its field. */
function inside(field: Field, node: DocumentNode, value: unknown, at: Place, visit: Visit): void {
  const { item } = field;
  const placeOf = (step: string, key: string | number): Place => ({
    name: at.name,
    path: at.path + step,
    setPath: at.setPath + pathStep(`${key}`),
    items: at.items.length > 0 || typeof key === 'number' ? at.items : [key],
  });
  if (value === undefined) return;
  if (field.type === 'group') {
    const map = node.kind === 'map' ? node : wrapShorthand(groupOf(field), node);
    if (map !== null) group(groupOf(field).fields, map, value as Values, at, visit);
  } else if (item?.type === 'group' && node.kind === 'list') {
    for (const [i, child] of node.items.entries()) {
      const name = child.kind === 'map' ? entryOf(child, 'name')?.value : undefined;
      const place = placeOf(`[${i}]`, name?.kind === 'scalar' ? name.text : i);
      const own = (value as Values[])[i];
      // A link has no name, and neither has an operator that is a preset.
      const ends = Array.isArray(own?.between) ? own.between.join(' and ') : undefined;
      const known =
        ends ?? (at.name === 'kubernetes.operators' ? (own.preset ?? own.for) : undefined);
      const items = place.items.length === 0 && known !== undefined ? [`${known}`] : place.items;
      inside(item, child, own, { ...place, items }, visit);
    }
  } else if (item?.type === 'group' && node.kind === 'map') {
    for (const { key, value: child } of node.entries) {
      inside(item, child, (value as Values)[key], placeOf(`.${key}`, key), visit);
    }
  }
}

/** `base` holds the values of `root`, with presets applied. */
export function walkWritten(root: MapNode, base: BaseValue, visit: Visit): void {
  group(baseFields, root, base, { path: '', setPath: '', name: '', items: [] }, visit);
}
