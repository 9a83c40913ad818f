/** Copies plain data with other scalars or keys. A path has the keys of maps, not list indexes. */

type Leaf = string | number | boolean | null | undefined;

export function mapLeaves<T>(
  value: T,
  change: (leaf: Leaf, path: readonly string[]) => Leaf,
  path: readonly string[] = [],
): T {
  if (typeof value !== 'object' || value === null) return change(value as Leaf, path) as T;
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, change, path)) as T;
  const entries = Object.entries(value).map(([key, item]) => [
    key,
    mapLeaves(item, change, [...path, key]),
  ]);
  return Object.fromEntries(entries);
}

export function mapKeys<T>(value: T, change: (key: string) => string): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => mapKeys(item, change)) as T;
  const entries = Object.entries(value).map(([key, item]) => [change(key), mapKeys(item, change)]);
  return Object.fromEntries(entries);
}
