/** Tracks overlapping faults: a target that two faults hold down recovers when both have ended. */
import { assert } from '../../engine/core/index.ts';

export class Holds {
  readonly #counts = new Map<string, number>();
  /** Of faults that are not over, in the order in which they began. */
  readonly #settings = new Map<string, readonly { readonly apply: () => void }[]>();

  isHeld(key: string): boolean {
    return (this.#counts.get(key) ?? 0) > 0;
  }

  /**
   * Begins where nobody held it before. What is returned gives it up, once, and ends where nobody
   * holds it any more.
   */
  hold(key: string, begin: () => void, end: () => void): () => void {
    const count = this.#counts.get(key) ?? 0;
    this.#counts.set(key, count + 1);
    if (count === 0) begin();
    return () => this.#release(key, end);
  }

  /**
   * For what has one value at a time: that of the latest fault that is not over holds, and `reset`
   * comes after the last. What is returned ends this one.
   */
  set(key: string, apply: () => void, reset: () => void): () => void {
    const setting = { apply };
    this.#settings.set(key, [...(this.#settings.get(key) ?? []), setting]);
    apply();
    return () => {
      const before = this.#settings.get(key) ?? [];
      const rest = before.filter((other) => other !== setting);
      this.#settings.set(key, rest);
      if (before.at(-1) === setting) (rest.at(-1)?.apply ?? reset)();
    };
  }

  #release(key: string, end: () => void): void {
    const count = this.#counts.get(key) ?? 0;
    assert(count > 0, `nobody holds ${key}`);
    this.#counts.set(key, count - 1);
    if (count === 1) end();
  }
}
