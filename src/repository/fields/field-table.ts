/** Sorts the fields of an object of Flux or Argo CD by what wavetank knows about them. */
import { isMap, type Json, type JsonMap } from '../../import/index.ts';

/**
 * - read: the rendering follows it.
 * - inert: it does not decide which objects a cluster gets.
 * - opaque: the rendering is right with it, but does not show what a change to it does.
 * - unsupported: the rendering can be wrong wherever it is set.
 */
export type FieldClass = 'read' | 'inert' | 'opaque' | 'unsupported';

/** A class covers all that is below its field. The table of a list describes each item. */
export type FieldTable = ReadonlyMap<string, FieldClass | FieldTable>;

const CLASSES: readonly FieldClass[] = ['read', 'inert', 'opaque', 'unsupported'];

/** The names of one class are separated by white space. */
export function fields(
  names: Partial<Record<FieldClass, string>>,
  nested: Readonly<Record<string, FieldTable>> = {},
): Map<string, FieldClass | FieldTable> {
  const table = new Map<string, FieldClass | FieldTable>(Object.entries(nested));
  for (const fieldClass of CLASSES) {
    for (const name of names[fieldClass]?.split(/\s+/) ?? []) table.set(name, fieldClass);
  }
  return table;
}

export interface UnreadFields {
  /** The values of the opaque and unsupported fields, by path. */
  readonly values: JsonMap;
  /** The paths of the fields that are unsupported, or in no class. */
  readonly unsupported: readonly string[];
}

export function unreadFields(table: FieldTable, object: Json | undefined): UnreadFields {
  const values = new Map<string, Json[]>();
  const unsupported = new Set<string>();
  const visit = (rule: FieldClass | FieldTable | undefined, value: Json, path: string): void => {
    if (value === null || rule === 'read' || rule === 'inert') return;
    if (typeof rule !== 'object') {
      if (rule === 'unsupported' && value === false) return;
      values.set(path, [...(values.get(path) ?? []), value]);
      if (rule !== 'opaque') unsupported.add(path);
    } else if (Array.isArray(value)) {
      for (const item of value) visit(rule, item, path);
    } else if (isMap(value)) {
      for (const [key, inner = null] of Object.entries(value))
        visit(rule.get(key), inner, path ? `${path}.${key}` : key);
    }
  };
  visit(table, object ?? null, '');
  return {
    values: Object.fromEntries(
      [...values].map(([path, all]) => [path, all.length > 1 ? all : all[0]]),
    ),
    unsupported: [...unsupported],
  };
}
