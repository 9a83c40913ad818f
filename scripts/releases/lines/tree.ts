/** Reads parsed YAML and JSON as fields with the paths and values of `-s`. */
import { stringify } from 'yaml';

export type Tree = Readonly<Record<string, unknown>>;

export interface Field {
  readonly path: string;
  readonly text: string;
}

export function isMap(value: unknown): value is Tree {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

export function nameOf(item: unknown): string | undefined {
  return isMap(item) && typeof item.name === 'string' ? item.name : undefined;
}

export function textOf(value: unknown): string {
  const options = { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false } as const;
  return stringify(value, options).trim();
}

function pathTo(path: string, key: string): string {
  if (key.includes('.')) return `${path}["${key}"]`;
  return path === '' ? key : `${path}.${key}`;
}

/** The entries of a map, or the items of a list. An item with a name is selected by it. */
export function childrenOf(value: unknown, path: string): [path: string, value: unknown][] {
  if (isMap(value)) return Object.entries(value).map(([key, one]) => [pathTo(path, key), one]);
  if (!Array.isArray(value)) return [];
  return value.map((item, i) => {
    const name = nameOf(item);
    return [name === undefined ? `${path}[${i}]` : pathTo(path, name), item];
  });
}

export function fieldsOf(value: unknown, how: { entersLists: boolean }, path = ''): Field[] {
  const children = Array.isArray(value) && !how.entersLists ? [] : childrenOf(value, path);
  if (children.length === 0) return [{ path, text: textOf(value) }];
  return children.flatMap(([inner, child]) => fieldsOf(child, how, inner));
}
