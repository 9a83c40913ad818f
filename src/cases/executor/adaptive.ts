/** The executors that simulate in this process, until the work is worth threads. */

import { killable } from '../../host/signals.ts';
import { expectedWork } from '../../run/budgets.ts';
import { fractionDone, type Run } from '../../run/create-run.ts';
import type { RunPlan } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import { initialObjects, totalNodes } from '../../scenario/derived/counts.ts';
import { isOpenEnded } from '../../scenario/derived/open-ended.ts';
import { rendererOf } from '../study/local-study.ts';
import {
  advanceSlice,
  failureOf,
  failureWithResults,
  isOutOfMemory,
  type RunListener,
  type SweepExecutor,
  start,
  yieldToEventLoop,
} from './executor.ts';
import { HeapGuard, hasLargerHeap, oldSpaceBytes } from './heap.ts';

// Executes runs sequentially in this process, in slices, so that Ctrl-C and progress work.

/** Building a cluster with more objects than this can take over a second. */
const SLOW_BUILD_OBJECTS = 150_000;

function buildsSlowly({ scenario }: RunPlan): boolean {
  return initialObjects(scenario) > SLOW_BUILD_OBJECTS;
}

export class InProcessExecutor implements SweepExecutor {
  readonly name = 'in-process';
  readonly #failureOf: typeof failureOf;

  /** A caller that repeats a run with more memory needs no partial results. */
  constructor(keepsPartial = true) {
    this.#failureOf = keepsPartial ? failureWithResults : failureOf;
  }

  async run(plans: readonly RunPlan[], listener: RunListener, signal: AbortSignal): Promise<void> {
    for (const [index, plan] of plans.entries()) {
      await yieldToEventLoop();
      if (signal.aborted) return;
      if (listener.isKnown?.(index)) continue;
      const renderer = await rendererOf(plan);
      let run: Run | null = null;
      let result: RunResult;
      try {
        run = buildsSlowly(plan) ? killable(() => start(plan, renderer)) : start(plan, renderer);
        const heap = new HeapGuard();
        while (!advanceSlice(run, heap)) {
          listener.progress(index, run.progress());
          await yieldToEventLoop();
          if (signal.aborted) break;
        }
        listener.progress(index, run.progress());
        result = run.finish();
      } catch (error) {
        listener.failed(index, this.#failureOf(plan, run, error));
        continue;
      }
      listener.done(index, result);
    }
  }
}

// Runs plans in this process, and hands them to threads once those would finish sooner.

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

/** The speed is measured over this share of a thread's warm-up. */
const SAMPLE_SHARE = 0.1;

/** A benchmark starts with an empty cluster. From this size it can outgrow this thread's heap. */
const GROWING_NODES = 500;
/** A load sends its creations in one event, which the guard cannot interrupt. */
const GUARDED_COPIES_MAX = 150_000;
/** A smaller heap can fill between two checks of the guard. Only a thread's crash can be caught. */
const GUARDED_HEAP_BYTES_MIN = 1536 * 1024 * 1024;

function mayOutgrowHeap({ scenario }: RunPlan): boolean {
  const nodes = totalNodes(scenario.kubernetes?.nodeGroups ?? []);
  if (isOpenEnded(scenario) && nodes >= GROWING_NODES) return true;
  const loads = scenario.kubernetes?.load ?? [];
  return loads.some((load) => load.kind === 'create' && load.set.copies > GUARDED_COPIES_MAX);
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export class AdaptiveExecutor implements SweepExecutor {
  readonly #threads: SweepExecutor;
  readonly #warmUpMs: number;
  readonly #jobs: number;
  /** As in `WorkAhead`, for the calls that have ended. */
  #spentMs = 0;
  #forgoneMs = 0;
  #grown = false;

  constructor(threads: SweepExecutor, warmUpMs = WARM_UP_MS, jobs = 2) {
    this.#threads = threads;
    this.#warmUpMs = warmUpMs;
    this.#jobs = jobs;
  }

  get name(): string {
    return this.#grown ? this.#threads.name : 'in-process';
  }

  async run(plans: readonly RunPlan[], listener: RunListener, signal: AbortSignal): Promise<void> {
    const isLarge = plans.some(buildsSlowly);
    // No signal handler can run while this thread builds a cluster.
    const inThreads =
      (this.#grown && plans.length > 1) ||
      isLarge ||
      plans.some(mayOutgrowHeap) ||
      oldSpaceBytes() < GUARDED_HEAP_BYTES_MIN;
    const open = inThreads ? [...plans.keys()] : await this.#runAlone(plans, listener, signal);
    if (signal.aborted || open.length === 0) return;
    this.#grown = true;
    await this.#threads.run(
      open.map((index) => plans[index]),
      {
        isKnown: (i) => listener.isKnown?.(open[i]) ?? false,
        done: (i, result) => listener.done(open[i], result),
        progress: (i, progress) => listener.progress(open[i], progress),
        failed: (i, failure) => listener.failed(open[i], failure),
        note: (text) => listener.note(text),
        workers: (texts) => listener.workers(texts),
      },
      signal,
    );
  }

  async close(): Promise<void> {
    await this.#threads.close?.();
  }

  /**
   * Runs plans in-process until threads pay, and returns the unfinished ones. The interrupted run
   * restarts in a thread. So does one that fills the heap, if a thread's heap is larger.
   */
  async #runAlone(
    plans: readonly RunPlan[],
    listener: RunListener,
    signal: AbortSignal,
  ): Promise<number[]> {
    const open = new Set(plans.keys());
    const enough = new AbortController();
    const work = plans.map(({ scenario }) => expectedWork(scenario));
    const startMs = cpuMs();
    let openWork = work.reduce((sum, one) => sum + one, 0);
    let sample = { atMs: startMs, left: openWork };
    let runStartMs = startMs;
    /** `left` is the work that remains. */
    const look = (left: number): void => {
      if (open.size < 2) return;
      const nowMs = cpuMs();
      if (nowMs - sample.atMs < SAMPLE_SHARE * this.#warmUpMs || left >= sample.left) return;
      const ahead = {
        threads: Math.min(this.#jobs, open.size),
        remainingMs: (left * (nowMs - sample.atMs)) / (sample.left - left),
        currentMs: nowMs - runStartMs,
        spentMs: this.#spentMs + nowMs - startMs,
        forgoneMs: this.#forgoneMs,
      };
      sample = { atMs: nowMs, left };
      if (threadsPay(ahead, this.#warmUpMs)) enough.abort();
    };
    const end = (index: number): void => {
      open.delete(index);
      openWork -= work[index];
      runStartMs = cpuMs();
      look(openWork);
    };
    const canGrow = hasLargerHeap(this.#jobs);
    await new InProcessExecutor(!canGrow).run(
      plans,
      {
        isKnown: (index) => {
          const isKnown = listener.isKnown?.(index) ?? false;
          if (isKnown) end(index);
          return isKnown;
        },
        progress: (index, progress) => {
          look(openWork - work[index] * fractionDone(progress));
          // Progress must not go back, so a run that may restart reports only its end.
          const stays = open.size === 1 || this.#warmUpMs === Infinity;
          if (stays || progress.nowNs >= progress.horizonNs) listener.progress(index, progress);
        },
        done: (index, result) => {
          if (result.interrupted && !signal.aborted) return;
          listener.done(index, result);
          end(index);
        },
        failed: (index, failure) => {
          if (canGrow && isOutOfMemory(failure)) {
            listener.note('a run needs more memory, and starts again with a larger heap');
            enough.abort();
            return;
          }
          listener.failed(index, failure);
          end(index);
        },
        note: (text) => listener.note(text),
        workers: (texts) => listener.workers(texts),
      },
      AbortSignal.any([signal, enough.signal]),
    );
    const tookMs = cpuMs() - startMs;
    this.#spentMs += tookMs;
    this.#forgoneMs += tookMs * (1 - 1 / Math.max(1, Math.min(this.#jobs, plans.length)));
    return [...open];
  }
}
