/**
 * Pairs label selectors with labels from either side, without trying every pair. Both indexes
 * return candidates, which the caller must still match.
 */
import {
  type LabelSelector,
  type Labels,
  NONE,
  type SelectorRequirement,
} from '../../../spec/objects/index.ts';

/** Finds the items that a selector can match. */
export class ByLabel<T extends { readonly labels: Labels }> {
  readonly #items: T[] = [];
  /** By label key, then by value. A key is indexed once a selector has used it. */
  readonly #byKey = new Map<string, Map<string, T[]>>();

  add(item: T): void {
    this.#items.push(item);
    for (const [key, byValue] of this.#byKey) insert(byValue, key, item);
  }

  candidates({ requirements }: LabelSelector): readonly T[] {
    let fewest: readonly T[] = this.#items;
    for (const { key, values } of requirements.filter(isEquality)) {
      const items = this.#indexOf(key).get(values[0]) ?? NONE;
      if (items.length < fewest.length) fewest = items;
    }
    return fewest;
  }

  #indexOf(key: string): Map<string, T[]> {
    let byValue = this.#byKey.get(key);
    if (byValue === undefined) {
      byValue = new Map();
      for (const item of this.#items) insert(byValue, key, item);
      this.#byKey.set(key, byValue);
    }
    return byValue;
  }
}

/** Finds the items whose selectors can match a pod. */
export class BySelector<T> {
  /** By namespace and one required label. A selector that requires none is under the namespace. */
  readonly #buckets = new Map<string, Set<T>>();
  readonly #keysOf = new Map<T, string[]>();

  /** Adds one selector of an item. The namespace null stands for all. */
  add(item: T, namespace: string | null, { requirements }: LabelSelector): void {
    const scope = namespace ?? ANY_NAMESPACE;
    let best = scope;
    let fewest = Number.POSITIVE_INFINITY;
    for (const { key, values } of requirements.filter(isEquality)) {
      const bucket = bucketOf(scope, key, values[0]);
      const size = this.#buckets.get(bucket)?.size ?? 0;
      if (size < fewest) [best, fewest] = [bucket, size];
    }
    this.#buckets.set(best, (this.#buckets.get(best) ?? new Set<T>()).add(item));
    this.#keysOf.set(item, [...(this.#keysOf.get(item) ?? NONE), best]);
  }

  delete(item: T): void {
    for (const key of this.#keysOf.get(item) ?? NONE) {
      const bucket = this.#buckets.get(key);
      bucket?.delete(item);
      if (bucket?.size === 0) this.#buckets.delete(key);
    }
    this.#keysOf.delete(item);
  }

  candidates(namespace: string, labels: Labels): Iterable<T> {
    if (this.#buckets.size === 0) return NONE;
    const found = new Set<T>();
    for (const scope of [namespace, ANY_NAMESPACE]) {
      for (const item of this.#buckets.get(scope) ?? NONE) found.add(item);
      for (const key in labels) {
        const bucket = this.#buckets.get(bucketOf(scope, key, labels[key]));
        for (const item of bucket ?? NONE) found.add(item);
      }
    }
    return found;
  }
}

const ANY_NAMESPACE = '*';

function bucketOf(scope: string, key: string, value: string): string {
  return `${scope} ${key}=${value}`;
}

function isEquality({ operator, values }: SelectorRequirement): boolean {
  return operator === 'In' && values.length === 1;
}

function insert<T extends { readonly labels: Labels }>(
  byValue: Map<string, T[]>,
  key: string,
  item: T,
): void {
  const value = item.labels[key];
  if (value === undefined) return;
  if (byValue.get(value)?.push(item) === undefined) byValue.set(value, [item]);
}
