/** Executes runs in a pool of worker threads, one plan per thread at a time. */
import { setMaxListeners } from 'node:events';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { MessageChannel } from 'node:worker_threads';
import Tinypool from 'tinypool';
import { LimitError } from '../../../engine/core/index.ts';
import type { RunProgress } from '../../run/create-run.ts';
import { RunFailure } from '../../run/failure.ts';
import type { RunPlan } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import { failureOf, type RunListener, type SweepExecutor } from './executor.ts';
import { MEMORY_REMEDIES, OUT_OF_MEMORY, threadHeapMb } from './heap.ts';
import type { WorkerMessage, WorkerTask } from './worker.ts';

export interface ThreadOptions {
  readonly jobs: number;
  /** The bundled worker; by default build/worker.mjs. */
  readonly worker?: URL;
}

const IDLE_MS = 600_000;

/** Finds worker.mjs, whether this code runs from the bundle, a chunk or the sources. */
function bundledWorker(): URL {
  const candidates = ['./worker.mjs', '../worker.mjs', '../../../build/worker.mjs'];
  for (const candidate of candidates) {
    const url = new URL(candidate, import.meta.url);
    if (existsSync(url)) return url;
  }
  throw new Error('build/worker.mjs is missing: run `npm run prepare`');
}

export function coreCount(): number {
  return availableParallelism();
}

/** Converts a thread's out-of-memory crash into a limit error for the user. */
function lost(error: unknown): unknown {
  if (!String(Object(error).code).includes('OUT_OF_MEMORY')) return error;
  return new LimitError(
    OUT_OF_MEMORY,
    `the run exceeded its thread's memory limit. ${MEMORY_REMEDIES}`,
  );
}

/** A pool of reusable threads. A crashed thread fails its run and is replaced. */
export class Threads {
  readonly #pool: Tinypool;

  constructor({ jobs, worker = bundledWorker() }: ThreadOptions) {
    this.#pool = new Tinypool({
      filename: worker.href,
      minThreads: 0,
      idleTimeout: IDLE_MS,
      maxThreads: jobs,
      // A thread runs the bundle, and needs none of the loaders that this process may have.
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: threadHeapMb(jobs) },
    });
  }

  /**
   * Rejects with a RunFailure if the run failed, or another error if its thread crashed. Returns
   * null if `stop` was set before the start, or `signal` was aborted while the run was being built.
   */
  async run(
    plan: RunPlan,
    stop: Int32Array,
    onProgress: (progress: RunProgress) => void,
    signal?: AbortSignal,
  ): Promise<RunResult | null> {
    const { port1, port2 } = new MessageChannel();
    const task: WorkerTask = { plan, stop, port: port2 };
    let abandon = (): void => undefined;
    try {
      const message = await new Promise<WorkerMessage>((resolve, reject) => {
        abandon = () => resolve({ kind: 'skipped' });
        signal?.addEventListener('abort', abandon);
        port1.on('message', (message: WorkerMessage) => {
          signal?.removeEventListener('abort', abandon);
          if (message.kind === 'progress') onProgress(message.progress);
          else resolve(message);
        });
        port1.on('messageerror', reject);
        // The result arrives through the port. This promise is used only to detect a crash.
        // tinypool derives the list's type from Node's, and gets it wrong for Node 26.
        const transferList = [port2] as never;
        this.#pool.run(task, { transferList }).catch((error) => reject(lost(error)));
      });
      if (message.kind === 'failed') throw new RunFailure(message.failure, message.result);
      return message.kind === 'done' ? message.result : null;
    } finally {
      signal?.removeEventListener('abort', abandon);
      port1.close();
    }
  }

  close(): Promise<void> {
    return this.#pool.destroy();
  }
}

/** One shared int32 that is set when the signal is aborted: threads look at it between slices. */
export function stopFlag(signal: AbortSignal): Int32Array {
  const stop = new Int32Array(new SharedArrayBuffer(4));
  const abort = (): void => void Atomics.store(stop, 0, 1);
  if (signal.aborted) abort();
  else signal.addEventListener('abort', abort, { once: true });
  return stop;
}

export class ThreadExecutor implements SweepExecutor {
  readonly name = 'threads';
  readonly #options: ThreadOptions;
  #kept: Threads | null = null;

  constructor(options: ThreadOptions) {
    this.#options = options;
  }

  async close(): Promise<void> {
    await this.#kept?.close();
    this.#kept = null;
  }

  async run(plans: readonly RunPlan[], listener: RunListener, signal: AbortSignal): Promise<void> {
    const jobs = Math.min(this.#options.jobs, plans.length);
    if (jobs === 0) return;
    this.#kept ??= new Threads(this.#options);
    const threads = this.#kept;
    const stop = stopFlag(signal);
    // Each parallel loop adds an abort listener while its run is being built.
    setMaxListeners(0, signal);
    let next = 0;
    let over = false;
    // Each loop takes a plan only when it is free, so waiting plans use no extra memory.
    const lane = async (): Promise<void> => {
      while (next < plans.length && !signal.aborted) {
        const index = next++;
        if (listener.isKnown?.(index)) continue;
        let result: RunResult | null;
        try {
          result = await threads.run(
            plans[index],
            stop,
            (p) => listener.progress(index, p),
            signal,
          );
        } catch (error) {
          if (!over) listener.failed(index, failureOf(plans[index], null, error));
          continue;
        }
        if (result !== null) listener.done(index, result);
      }
    };
    try {
      await Promise.all(Array.from({ length: jobs }, lane));
    } finally {
      // Do not report runs that are aborted by closing the pool as failures.
      over = true;
      next = plans.length;
    }
  }
}
