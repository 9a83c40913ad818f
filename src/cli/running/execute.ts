/** Runs a plan with a progress line; an aborted signal (Ctrl-C) ends it early. */

import type { RunListener, SweepExecutor } from '../../cases/executor/executor.ts';
import { NO_STORE, type RunStore, StoredExecutor } from '../../cases/executor/executor.ts';
import type { RunProgress } from '../../run/create-run.ts';
import type { RunFailure } from '../../run/failure.ts';
import type { RunPlan } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import type { Executed, RunBatch } from '../../run/study.ts';
import type { Io } from '../terminal/io.ts';
import { BatchProgress, CommandProgress } from './run-progress.ts';

export interface ExecuteOptions extends RunBatch {
  /** The caller closes it. */
  readonly shared: SweepExecutor;
  /** Cache of results. Stored runs are reused, and finished runs are added. */
  readonly store?: RunStore;
  /** Stops all runs soon after one has had more events. */
  readonly eventsMax?: number;
  /** The progress of the whole command. */
  readonly progress?: CommandProgress;
}

/** Collects the results and failures of runs. */
class Collector implements RunListener {
  readonly #results = new Map<number, RunResult>();
  readonly #failures = new Map<number, RunFailure>();
  readonly #options: ExecuteOptions;
  readonly #tracker: BatchProgress;
  readonly #onFailure: (failure: RunFailure) => void;
  readonly #stop: AbortController;
  readonly note: (text: string) => void;
  finished = 0;

  constructor(
    options: ExecuteOptions,
    tracker: BatchProgress,
    onFailure: (failure: RunFailure) => void,
    note: (text: string) => void,
    stop: AbortController,
  ) {
    this.#stop = stop;
    this.#options = options;
    this.#tracker = tracker;
    this.#onFailure = onFailure;
    this.note = note;
  }

  progress(index: number, position: RunProgress, isReused = false): void {
    this.#tracker.update(index, position, isReused);
    if (position.eventCount > (this.#options.eventsMax ?? Infinity)) this.#stop.abort();
  }

  workers(texts: readonly string[]): void {
    this.#tracker.workers = texts;
  }

  done(index: number, result: RunResult): void {
    if (!result.interrupted) this.finished++;
    if (this.#options.onResult === undefined) this.#results.set(index, result);
    else this.#options.onResult(result);
    const { firstRuns } = this.#options;
    firstRuns?.add(result);
    if (firstRuns?.isDue && this.#tracker.pauseAfter(this.finished)) firstRuns.show();
  }

  failed(index: number, failure: RunFailure): void {
    if (failure.partial !== undefined) this.done(index, failure.partial);
    this.#failures.set(index, failure);
    this.#onFailure(failure);
  }

  get results(): RunResult[] {
    return inOrder(this.#results);
  }

  get failure(): RunFailure | null {
    return inOrder(this.#failures)[0] ?? null;
  }
}

function inOrder<T>(byIndex: ReadonlyMap<number, T>): T[] {
  return [...byIndex].sort(([a], [b]) => a - b).map(([, value]) => value);
}

export async function execute(
  plans: readonly RunPlan[],
  options: ExecuteOptions,
  signal: AbortSignal,
  io: Io,
): Promise<Executed> {
  const { progress: ofCommand = new CommandProgress(io), label } = options;
  const progress = ofCommand.display;
  const tracker = new BatchProgress(ofCommand, plans, label);
  const executor = new StoredExecutor(options.shared, options.store ?? NO_STORE);
  const stop = new AbortController();
  const onAbort = (): void => {
    progress.stop();
    io.err('\nwavetank: stopping; press Ctrl-C again to exit now\n');
    stop.abort();
  };
  if (signal.aborted) stop.abort();
  signal.addEventListener('abort', onAbort);
  const note = (text: string): void => {
    progress.stop();
    io.err(`wavetank: ${text}\n`);
  };
  const onFailure = ({ data }: RunFailure): void => {
    if (!options.keepGoing) {
      stop.abort();
      return;
    }
    const which = `point ${data.point}, replication ${data.replication}`;
    if (plans.length > 1)
      note(`the run of ${which} crashed, the other runs continue: ${data.message}`);
  };
  const collector = new Collector(options, tracker, onFailure, note, stop);
  try {
    await executor.run(plans, collector, stop.signal);
  } finally {
    progress.stop();
    signal.removeEventListener('abort', onAbort);
  }
  const { results, finished, failure } = collector;
  if (failure !== null && !options.keepGoing) throw failure;
  return {
    results,
    interrupted: finished < plans.length,
    reused: executor.counts.reused,
    finished,
    failure,
  };
}
