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

  /** Calls either `onReady` or `onTimeout`, never both. */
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

  /** Drops all waiters without callbacks when the process exits. */
  reset(): void {
    this.#waiting.clear();
  }
}
