/** The nominal quota of one ClusterQueue, and what its admitted Workloads hold of it. */
import type { QueuedWorkload, ResourceList } from '../../../spec/objects/index.ts';

export class Quota {
  readonly #limits: readonly number[];
  readonly #extended: readonly string[];
  readonly #used: number[];
  /** By the UID of a Workload. */
  readonly #held = new Map<
    number,
    { readonly needs: readonly number[]; readonly priority: number }
  >();

  constructor({ cpuMilli, memoryBytes, extended }: ResourceList) {
    this.#extended = Object.keys(extended);
    this.#limits = [cpuMilli, memoryBytes, ...Object.values(extended)];
    this.#used = this.#limits.map(() => 0);
  }

  /** The number of admitted Workloads, and their use. */
  get summary(): string {
    return `${this.#held.size} ${this.#used}`;
  }

  /** Equal for Workloads that need the same. */
  shapeOf(workload: QueuedWorkload): string {
    return `${workload.priority} ${this.#needs(workload)} ${this.#covers(workload)}`;
  }

  fits(workload: QueuedWorkload): boolean {
    if (!this.#covers(workload)) return false;
    return this.#needs(workload).every((need, i) => this.#used[i] + need <= this.#limits[i]);
  }

  canEverFit(workload: QueuedWorkload): boolean {
    if (!this.#covers(workload)) return false;
    return this.#needs(workload).every((need, i) => need <= this.#limits[i]);
  }

  /** No flavor can be assigned to an extended resource that the queue does not list. */
  #covers({ requests: { extended } }: QueuedWorkload): boolean {
    return Object.keys(extended).every((name) => !extended[name] || this.#extended.includes(name));
  }

  couldPreempt(workload: QueuedWorkload): boolean {
    for (const { priority } of this.#held.values()) {
      if (priority < workload.priority) return this.canEverFit(workload);
    }
    return false;
  }

  holds({ meta }: QueuedWorkload): boolean {
    return this.#held.has(meta.uid);
  }

  hold(workload: QueuedWorkload): void {
    this.release(workload);
    const needs = this.#needs(workload);
    this.#held.set(workload.meta.uid, { needs, priority: workload.priority });
    for (const [i, need] of needs.entries()) this.#used[i] += need;
  }

  release({ meta }: QueuedWorkload): void {
    for (const [i, need] of (this.#held.get(meta.uid)?.needs ?? []).entries())
      this.#used[i] -= need;
    this.#held.delete(meta.uid);
  }

  #needs({ requests, pods, reclaimable }: QueuedWorkload): number[] {
    const extended = this.#extended.map((name) => requests.extended[name] ?? 0);
    return [requests.cpuMilli, requests.memoryBytes, ...extended].map(
      (each) => each * (pods - reclaimable),
    );
  }
}
