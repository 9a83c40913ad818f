/** Starts the loads and faults that come `after` others. */
import { awaitedKind, type OrderedKind } from '../../spec/objects/index.ts';

interface Waiter {
  readonly kind: OrderedKind;
  readonly after: readonly string[];
  readonly start: () => void;
}

export class RunOrder {
  /** By name: whether it has ended. A name that a rerun has left out blocks nothing. */
  readonly #ended: Record<OrderedKind, Map<string, boolean>> = {
    load: new Map(),
    fault: new Map(),
  };
  #waiting: Waiter[] = [];

  /** Declare everything before the first call of `follow`. */
  declare(kind: OrderedKind, name: string): void {
    this.#ended[kind].set(name, false);
  }

  /** Calls `start` now, or once all of `after` have ended. */
  follow(kind: OrderedKind, after: readonly string[], start: () => void): void {
    if (this.blocker(kind, after) === undefined) start();
    else this.#waiting.push({ kind, after, start });
  }

  isAwaited(kind: OrderedKind, name: string): boolean {
    return this.#waiting.some(
      (one) => one.after.includes(name) && awaitedKind(one.kind, name, this.#ended) === kind,
    );
  }

  /** The first name that has not ended, in the `after` of a load or fault. */
  blocker(kind: OrderedKind, after: readonly string[] = []): string | undefined {
    return after.find(
      (name) => this.#ended[awaitedKind(kind, name, this.#ended)].get(name) === false,
    );
  }

  end(kind: OrderedKind, name: string): void {
    this.#ended[kind].set(name, true);
    const due = this.#waiting.filter((one) => this.blocker(one.kind, one.after) === undefined);
    this.#waiting = this.#waiting.filter((one) => !due.includes(one));
    for (const { start } of due) start();
  }
}
