/** Defines the executor, which runs plans in-process, in threads or remotely with equal results. */

import { LimitError } from '../../../engine/core/index.ts';
import { MetricsLimitError } from '../../../engine/metrics/index.ts';
import { contentKey, type Run, type RunProgress } from '../../run/create-run.ts';
import { RunFailure, type RunFailureData } from '../../run/failure.ts';
import type { RunPlan } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import type { BenchmarkRenderer } from '../../run/setup/build-kubernetes.ts';
import { runStarter } from '../../run/start-run.ts';
import { keyWithoutLimits, limitsText, withRaisedLimits } from '../../run/unbound-limits.ts';
import { type HeapGuard, OUT_OF_MEMORY } from './heap.ts';

/** Receives run results in any order. `index` is the position in the list of plans. */
export interface RunListener {
  done(index: number, result: RunResult): void;
  /** A reused run was stored, or equals another plan's. It reports only its end. */
  progress(index: number, progress: RunProgress, isReused?: boolean): void;
  /** Reports a failed run. The other runs continue. */
  failed(index: number, failure: RunFailure): void;
  /** Shows a message to the waiting user. */
  note(text: string): void;
  /** Reports a short status of each worker, for the progress line. */
  workers(texts: readonly string[]): void;
  /** Asked before a run starts. True if the listener has found its result, so it is skipped. */
  isKnown?(index: number): boolean;
}

export interface SweepExecutor {
  readonly name: string;
  /**
   * Runs every plan. An aborted signal ends the running plans after their current slice (their
   * results are marked interrupted, or are missing) and starts no other.
   */
  run(plans: readonly RunPlan[], listener: RunListener, signal: AbortSignal): Promise<void>;
  /** Releases resources that are kept between calls of `run`. */
  close?(): Promise<void>;
}

/** Simulation events between two checks of the wall clock. */
const SLICE_EVENTS = 4096;
/** Wall time after which a run yields to signal handlers and the progress line. */
const SLICE_MS = 25;

/** Advances by about SLICE_MS of wall time; true when the run is over. */
export function advanceSlice(run: Run, heap?: HeapGuard): boolean {
  heap?.check(run.progress());
  const endMs = performance.now() + SLICE_MS;
  do {
    if (run.advance(SLICE_EVENTS)) return true;
  } while (performance.now() < endMs);
  return false;
}

/** Returns the code and hint of an exceeded resource limit; null for other errors. */
function limitOf(error: unknown): RunFailureData['limit'] {
  if (error instanceof LimitError) return { code: error.code, hint: '' };
  if (error instanceof MetricsLimitError) return { code: error.code, hint: error.hint };
  return null;
}

export function failureOf(plan: RunPlan, run: Run | null, error: unknown): RunFailure {
  if (error instanceof RunFailure) return error;
  const progress = run?.progress() ?? { nowNs: 0, eventCount: 0 };
  return new RunFailure({
    point: plan.point,
    replication: plan.replication,
    seed: plan.seed,
    simulatedNs: progress.nowNs,
    eventCount: progress.eventCount,
    message: error instanceof Error ? error.message : String(error),
    stack: error instanceof Error ? (error.stack ?? '') : '',
    limit: limitOf(error),
  });
}

export function isOutOfMemory({ data }: RunFailure): boolean {
  return data.limit?.code === OUT_OF_MEMORY;
}

/** Like `failureOf`. The guard stops a run between two slices, so its results so far are valid. */
export function failureWithResults(plan: RunPlan, run: Run | null, error: unknown): RunFailure {
  const failure = failureOf(plan, run, error);
  const hasResults = isOutOfMemory(failure) && failure.data.eventCount > 0;
  return hasResults ? new RunFailure(failure.data, run?.finish()) : failure;
}

/** One per thread, so that all its runs share the initial objects. */
const startRun = runStarter();

export function start(plan: RunPlan, renderer?: BenchmarkRenderer): Run {
  try {
    return startRun(plan, renderer);
  } catch (error) {
    throw failureOf(plan, null, error);
  }
}

/** setImmediate lets signals and input through; a promise alone would not. */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

// Wraps an executor with a result store, indexed by content key. Stored runs are skipped and new
// ones are stored immediately, so an interrupted sweep resumes where it stopped.

export interface RunStore {
  /** Returns null if the result is missing or incomplete. */
  load(key: string): RunResult | null;
  /** Never called for a run that was interrupted. */
  save(result: RunResult): void;
}

/** A store that keeps nothing. Identical runs within one call are still simulated only once. */
export const NO_STORE: RunStore = { load: () => null, save: () => undefined };

/** A store for the steps of one command. */
export function memoryStore(): RunStore {
  const results = new Map<string, RunResult>();
  return {
    load: (key) => results.get(key) ?? null,
    save: (result) => void results.set(result.key, result),
  };
}

export interface Stored {
  /** Number of runs loaded from the store. */
  readonly reused: number;
  /** Runs that were simulated and kept. */
  readonly simulated: number;
}

/** The finished runs of a batch whose plans differ in their rate limits. */
class Neighbours {
  readonly #plans: readonly RunPlan[];
  readonly #store: RunStore;
  readonly #families: readonly string[];
  /** The last of each family. The results themselves stay in the store. */
  readonly #latest = new Map<string, { readonly plan: RunPlan; readonly key: string }>();

  constructor(plans: readonly RunPlan[], store: RunStore) {
    this.#plans = plans;
    this.#store = store;
    this.#families = new Set(plans.map(limitsText)).size > 1 ? plans.map(keyWithoutLimits) : [];
  }

  add(index: number, { key }: RunResult): void {
    if (this.#families.length > 0)
      this.#latest.set(this.#families[index], { plan: this.#plans[index], key });
  }

  /** Null unless the limits that this plan raises never bound in a finished run. */
  resultOf(index: number): RunResult | null {
    const plan = this.#plans[index];
    const other = this.#latest.get(this.#families[index]);
    if (other === undefined || plan.verify) return null;
    const run = this.#store.load(other.key);
    return run && withRaisedLimits(run, other.plan.scenario, plan);
  }
}

/** Number of store lookups between yields to signal handlers. */
const PLANS_PER_TURN = 50;

export class StoredExecutor implements SweepExecutor {
  readonly #inner: SweepExecutor;
  readonly #store: RunStore;
  #reused = 0;
  #simulated = 0;

  constructor(inner: SweepExecutor, store: RunStore) {
    this.#inner = inner;
    this.#store = store;
  }

  get name(): string {
    return this.#inner.name;
  }

  get counts(): Stored {
    return { reused: this.#reused, simulated: this.#simulated };
  }

  async run(plans: readonly RunPlan[], listener: RunListener, signal: AbortSignal): Promise<void> {
    const give = (index: number, result: RunResult, isReused: boolean): void => {
      const { point, replication, scenario } = plans[index];
      const { eventCount } = result;
      const { horizonNs } = scenario;
      listener.progress(index, { nowNs: horizonNs, horizonNs, eventCount }, isReused);
      listener.done(index, { ...result, point, replication });
    };
    /** Indexes of plans by key: two points of a sweep may be the same scenario. */
    const waiting = new Map<string, number[]>();
    for (const [index, plan] of plans.entries()) {
      if (index % PLANS_PER_TURN === PLANS_PER_TURN - 1) {
        await yieldToEventLoop();
        if (signal.aborted) return;
      }
      const key = contentKey(plan.scenario, plan.seed);
      const others = waiting.get(key);
      if (others !== undefined) {
        others.push(index);
        continue;
      }
      const known = plan.verify ? null : this.#store.load(key);
      if (known === null) waiting.set(key, [index]);
      else {
        this.#reused++;
        give(index, known, true);
      }
    }
    const groups = [...waiting.values()];
    const distinct = groups.map(([first]) => plans[first]);
    const neighbours = new Neighbours(distinct, this.#store);
    await this.#inner.run(
      distinct,
      {
        isKnown: (index) => {
          const result = neighbours.resultOf(index);
          if (result === null) return false;
          this.#store.save(result);
          for (const planned of groups[index]) give(planned, result, true);
          return true;
        },
        done: (index, result) => {
          if (!result.interrupted) {
            this.#store.save(result);
            this.#simulated++;
            neighbours.add(index, result);
          }
          for (const planned of groups[index]) give(planned, result, planned !== groups[index][0]);
        },
        progress: (index, progress) => listener.progress(groups[index][0], progress),
        failed: (index, failure) => listener.failed(groups[index][0], failure),
        note: (text) => listener.note(text),
        workers: (texts) => listener.workers(texts),
      },
      signal,
    );
  }
}
