/**
 * The keys of a work queue that wait until no other key does. A key keeps its priority when it is
 * retried or requeued (controller-runtime pkg/controller/priorityqueue).
 */
export class LowPriorityKeys {
  readonly all = new Set<string>();
  /** Those that wait for a worker, in order. */
  readonly ready = new Set<string>();
  /** A new iterator for each key would pass the entries of all earlier keys again. */
  readonly #next = this.ready.values();

  /** `ready` must not be empty. */
  take(): string {
    const key = this.#next.next().value!;
    this.ready.delete(key);
    return key;
  }
}
