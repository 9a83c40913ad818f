/**
 * Decides whether threads would finish the work ahead sooner than this process.
 *
 * Each thread loads the simulator and optimizes it anew, which costs about `WARM_UP_MS`. With j
 * threads, the remaining time R becomes (R + D) / j, where D is the time of the current run so far,
 * because that run starts again. Threads pay if the saving exceeds the warm-up.
 *
 * R follows from the recent speed. A process that has run for a time t is still about
 * `OPTIMIZED_MS` / t times slower than it will be, so the estimate is divided by that. A study asks
 * for its runs in steps, and what threads would have saved in earlier steps predicts later ones.
 *
 * docs/dev/performance.md has the measurements behind the constants.
 */

export const WARM_UP_MS = 15_000;
/** The CPU time after which V8 has optimized most of the simulator. */
const OPTIMIZED_MS = 10_000;

/** All times are CPU time, which unlike wall time ignores other load on the machine. */
export interface WorkAhead {
  /** Threads that would have a run each. */
  readonly threads: number;
  /** The time of the remaining work at the recent speed. */
  readonly remainingMs: number;
  /** The time of the current run so far. */
  readonly currentMs: number;
  /** The time that this process has simulated, in all steps. */
  readonly spentMs: number;
  /** What threads would have saved in earlier steps. */
  readonly forgoneMs: number;
}

export function threadsPay(work: WorkAhead, warmUpMs = WARM_UP_MS): boolean {
  const coldness = Math.max(1, OPTIMIZED_MS / Math.max(1, work.spentMs));
  const [remainingMs, currentMs] = [work.remainingMs / coldness, work.currentMs / coldness];
  const savedMs = remainingMs - (remainingMs + currentMs) / work.threads;
  return work.threads > 1 && Math.max(0, savedMs) + work.forgoneMs >= warmUpMs;
}
