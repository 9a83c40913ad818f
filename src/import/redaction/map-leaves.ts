/** Copies plain data, and changes each scalar. A path has the keys of maps, not list indexes. */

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
