/** Implements a bounded map that evicts the least recently written entry (k8s.io/utils/lru). */
export class LruCache<K, V> {
  readonly #sizeMax: number;
  readonly #values = new Map<K, V>();
  /**
   * Stands before the oldest key while the cache is full. A new iterator would first walk over all
   * that was deleted, thousands of places each time.
   */
  #oldest: Iterator<K> | null = null;

  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  get(key: K): V | undefined {
    return this.#values.get(key);
  }

  /** It is the newest from now on. */
  put(key: K, value: V): void {
    const values = this.#values;
    values.delete(key);
    values.set(key, value);
    if (values.size <= this.#sizeMax) {
      // An iterator that rests holds on to every table that the map has had since.
      this.#oldest = null;
      return;
    }
    this.#oldest ??= values.keys();
    values.delete(this.#oldest.next().value);
  }

  delete(key: K): boolean {
    return this.#values.delete(key);
  }

  /** The oldest first. */
  entries(): Iterable<[K, V]> {
    return this.#values.entries();
  }

  clear(): void {
    this.#values.clear();
  }
}
