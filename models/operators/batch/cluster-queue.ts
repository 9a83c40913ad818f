/**
 * Holds the pending Workloads of one ClusterQueue, by priority and then by age. One that does not
 * fit is set aside with all that are like it, until quota is released. Under StrictFIFO it stays at
 * the head instead.
 *
 * Follows kueue pkg/cache/queue/cluster_queue.go.
 */
import type { QueuedWorkload } from '../../../spec/objects/index.ts';
import type { QueueScenario } from '../../../spec/scenario/index.ts';
import { Quota } from './quota.ts';

/** The head comes last, where it is cheap to remove. */
const order = (a: QueuedWorkload, b: QueuedWorkload): number =>
  a.priority - b.priority || b.meta.uid - a.meta.uid;

export class ClusterQueue {
  readonly name: string;
  readonly quota: Quota;
  readonly #isStrict: boolean;
  /** The latest version of each pending Workload, by UID. */
  readonly #pending = new Map<number, QueuedWorkload>();
  /** These two can also have Workloads that are no longer pending. */
  #active: QueuedWorkload[] = [];
  #aside: QueuedWorkload[] = [];
  readonly #rejectedShapes = new Set<string>();
  #isSorted = true;
  #isBlocked = false;

  constructor({ name, quota, isStrict }: QueueScenario) {
    this.name = name;
    this.quota = new Quota(quota);
    this.#isStrict = isStrict;
  }

  /** Stands for the status of the queue. */
  get summary(): string {
    return `${this.#pending.size} ${this.quota.summary}`;
  }

  /** Whether a Workload has not fitted, and no quota has been released since. */
  get isFull(): boolean {
    return this.#isBlocked || this.#rejectedShapes.size > 0;
  }

  add(workload: QueuedWorkload): void {
    const isNew = !this.#pending.has(workload.meta.uid);
    this.#pending.set(workload.meta.uid, workload);
    if (!isNew) return;
    const isHopeless = this.#rejectedShapes.has(this.quota.shapeOf(workload));
    (isHopeless ? this.#aside : this.#active).push(workload);
    this.#isSorted = this.#isBlocked = false;
  }

  remove({ meta }: QueuedWorkload): void {
    if (this.#pending.delete(meta.uid)) this.#isBlocked = false;
  }

  head(): QueuedWorkload | undefined {
    if (this.#isBlocked) return undefined;
    if (!this.#isSorted) this.#active.sort(order);
    this.#isSorted = true;
    for (let last = this.#active.at(-1); last !== undefined; last = this.#active.at(-1)) {
      const latest = this.#pending.get(last.meta.uid);
      if (latest !== undefined) return latest;
      this.#active.pop();
    }
    return undefined;
  }

  reject(workload: QueuedWorkload): void {
    this.#isBlocked = this.#isStrict;
    if (this.#isStrict) return;
    const shape = this.quota.shapeOf(workload);
    this.#rejectedShapes.add(shape);
    const isLike = (other: QueuedWorkload): boolean => this.quota.shapeOf(other) === shape;
    this.#aside = this.#aside.concat(this.#active.filter(isLike));
    this.#active = this.#active.filter((other) => !isLike(other));
  }

  /** Quota has been released, so every pending Workload gets another attempt. */
  requeue(): void {
    this.#active = this.#active.concat(this.#aside);
    this.#aside = [];
    this.#rejectedShapes.clear();
    this.#isSorted = this.#isBlocked = false;
  }
}
