/**
 * Models a controller's workers. Each takes a key from the queue, charges the CPU time of one sync,
 * and runs `sync` to completion. The key is then forgotten, or requeued after its back-off.
 */
import { assert, type Process, type Waitable } from '../../../engine/core/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ComponentProcess } from './process.ts';
import type { ItemQueue } from './work-queue.ts';

/**
 * One sync of a key. Return false on failure: the key is requeued with rate limiting. Return 'keep'
 * if the sync has handled the queue itself. Any other value resets the key's failure count.
 */
export type Sync = Generator<number | Waitable, boolean | 'keep' | undefined, void>;

export interface WorkersOptions {
  readonly process: ComponentProcess;
  readonly queue: ItemQueue;
  readonly count: number;
  /** CPU time of a sync before its first API call. Default `clientGo.syncNs`. */
  readonly costNs?: (key: string) => number;
  readonly sync: (key: string) => Sync;
}

/** A controller's workers, which take keys from a queue and call `sync`. */
export class Workers {
  readonly #options: WorkersOptions;
  readonly #costNs: (key: string) => number;
  #free: number;
  #isRunning = false;

  constructor(ctx: ModelContext, o: WorkersOptions) {
    this.#options = o;
    const usualNs = ctx.constants.get('clientGo.syncNs');
    this.#costNs = o.costNs ?? (() => usualNs);
    this.#free = o.count;
    o.queue.workers = o.count;
    o.queue.onItem(() => this.#take());
    o.process.onStop(() => this.stop());
  }

  /** Number of workers that are processing a key. */
  get busy(): number {
    return this.#options.count - this.#free;
  }

  /** Starts the workers. Call it once the informers have synced and the leader lock is held. */
  start(): void {
    this.#isRunning = true;
    this.#free = this.#options.count;
    this.#take();
  }

  /** Stops taking keys. Syncs in progress end with the process. */
  stop(): void {
    this.#isRunning = false;
  }

  #take(): void {
    const { queue, process } = this.#options;
    while (this.#isRunning && this.#free > 0) {
      const key = queue.take();
      if (key === null) return;
      this.#free--;
      process.spawn(this.#pass(key), () => {
        this.#free++;
        this.#take();
      });
    }
  }

  *#pass(key: string): Process {
    const { queue, process, sync } = this.#options;
    yield process.work(this.#costNs(key), process.demand.cpu('syncs', queue.name));
    const steps = sync(key);
    assert(typeof steps?.next === 'function', 'sync must be a generator, not async: *sync(key) {}');
    const outcome = yield* steps;
    if (outcome === false) queue.addRateLimited(key);
    else if (outcome !== 'keep') queue.forget(key);
    queue.done(key);
  }
}
