/** Executes runs in a pool of worker threads, one plan per thread at a time. */
import { setMaxListeners } from 'node:events';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { MessageChannel } from 'node:worker_threads';
import Tinypool from 'tinypool';
import { LimitError } from '../../engine/core/index.ts';
import { RunFailure, type RunPlan, type RunProgress, type RunResult } from '../run/index.ts';
import { failureOf, type RunListener, type SweepExecutor } from './executor.ts';
import type { WorkerMessage, WorkerTask } from './worker.ts';

export interface ThreadOptions {
  readonly jobs: number;
  /** The bundled worker; by default build/worker.mjs. */
  readonly worker?: URL;
  /** Threads stay from call to call, until `close`. */
  readonly keep?: boolean;
}

const IDLE_MS = 600_000;

/** Beside this file in the bundle (also from a chunk), under build/ from the sources. */
function bundledWorker(): URL {
  const candidates = ['./worker.mjs', '../worker.mjs', '../../build/worker.mjs'];
  for (const candidate of candidates) {
    const url = new URL(candidate, import.meta.url);
    if (existsSync(url)) return url;
  }
  throw new Error('build/worker.mjs is missing: run `npm run prepare`');
}

export function coreCount(): number {
  return availableParallelism();
}

/** Why a thread died. Without memory it is the scenario that asks for too much. */
function lost(error: unknown): unknown {
  if (!String(Object(error).code).includes('OUT_OF_MEMORY')) return error;
  return new LimitError(
    'WT2004',
    "the run exceeded its thread's memory limit. Reduce nodes, objects or the horizon, or " +
      'raise the limit: NODE_OPTIONS=--max-old-space-size=8192',
  );
}

/** Threads that stay warm from run to run. One that dies takes its run along and is replaced. */
export class Threads {
  readonly #pool: Tinypool;

  constructor({ jobs, worker = bundledWorker(), keep }: ThreadOptions) {
    this.#pool = new Tinypool({
      filename: worker.href,
      minThreads: keep ? 0 : jobs,
      idleTimeout: IDLE_MS,
      maxThreads: jobs,
      // Stacks of our bugs name lines of the sources.
      execArgv: ['--enable-source-maps'],
    });
  }

  /**
   * Rejects with a RunFailure where the run died, with another error where its thread did. Null
   * where `stop` was set before it began, or `signal` was aborted while it was being built.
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
        // Ends before or after the last message; only a thread that died ends without one.
        this.#pool.run(task, { transferList: [port2] }).catch((error) => reject(lost(error)));
      });
      if (message.kind === 'failed') throw new RunFailure(message.failure);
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

  #threads(jobs: number): Threads {
    if (!this.#options.keep) return new Threads({ ...this.#options, jobs });
    this.#kept ??= new Threads(this.#options);
    return this.#kept;
  }

  async close(): Promise<void> {
    await this.#kept?.close();
    this.#kept = null;
  }

  async run(plans: readonly RunPlan[], listener: RunListener, signal: AbortSignal): Promise<void> {
    const jobs = Math.min(this.#options.jobs, plans.length);
    if (jobs === 0) return;
    const threads = this.#threads(jobs);
    const stop = stopFlag(signal);
    // Each lane listens while its run is being built.
    setMaxListeners(0, signal);
    let next = 0;
    let over = false;
    // A lane takes the next plan when it is free, so that what waits costs no memory.
    const lane = async (): Promise<void> => {
      while (next < plans.length && !signal.aborted) {
        const index = next++;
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
      // What the end of the pool does to runs under way is no failure of theirs.
      over = true;
      next = plans.length;
      if (threads !== this.#kept) await threads.close();
    }
  }
}
