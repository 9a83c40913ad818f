/**
 * Models requests that wait for a cache to fill, as before ResilientWatchCacheInitialization
 * (pkg/storage/cacher/ready.go `wait`). They hold their seats and wait until their deadline.
 */
import type { CpuTasks } from '../storage/cpu-tasks.ts';

export class ReadyWaits {
  readonly #clock: { readonly nowNs: number };
  readonly #tasks: CpuTasks;
  readonly #waiting = new Set<() => void>();

  constructor(clock: { readonly nowNs: number }, tasks: CpuTasks) {
    this.#clock = clock;
    this.#tasks = tasks;
  }

  /** One of the two is called. */
  wait(deadlineNs: number, onReady: () => void, onTimeout: () => void): void {
    this.#waiting.add(onReady);
    if (deadlineNs === Infinity) return;
    this.#tasks.after(Math.max(0, deadlineNs - this.#clock.nowNs), () => {
      if (this.#waiting.delete(onReady)) onTimeout();
    });
  }

  release(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const onReady of waiting) onReady();
  }

  /** The process died: nobody hears of it. */
  reset(): void {
    this.#waiting.clear();
  }
}
