/** Makes all runs of one command, with one executor, one cache and one Ctrl-C handler. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { createExecutor, tuneCompiler } from '../../cases/executor/create-executor.ts';
import type { SweepExecutor } from '../../cases/executor/executor.ts';
import { NO_STORE, type RunStore } from '../../cases/executor/executor.ts';
import type { Volatile } from '../../cases/store/result-files.ts';
import { Interrupted } from '../../host/errors.ts';
import type { Interrupts } from '../../host/signals.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import { isStationary } from '../../judge/verdicts/point-verdict.ts';
import { RunFailure } from '../../run/failure.ts';
import { planRuns, type RunPlan } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import { resultsByPoint } from '../../run/start-run.ts';
import type { Executed, RerunPlan, Study } from '../../run/study.ts';
import type { CommandLine } from '../arguments/command-line.ts';
import type { CommandIo, Io } from '../terminal/io.ts';
import { type ExecuteOptions, execute } from './execute.ts';
import { CommandProgress } from './run-progress.ts';

// Tells the user that runs take minutes, and which command answers nearly the same sooner.

/** A steady load shows its latencies and its use within this time after the warm-up. */
const STEADY_SECONDS = 60;
/** Below this size, fewer nodes save little. */
const NODES_MIN = 200;
const NODES_DIVISOR = 4;

export interface Quicker {
  readonly line: CommandLine;
  readonly lacks: 'confirmation' | 'time' | 'seeds' | 'nodes';
}

const LACKS: Readonly<Record<Quicker['lacks'], string>> = {
  confirmation: 'an estimate that no full run confirms',
  time: 'a shorter run, which can miss rare stalls and slow growth',
  seeds: 'one seed, which gives no interval',
  nodes: 'a smaller cluster, which has less load',
};

/** The change that loses least comes first. Undefined if none keeps the question. */
export function quickerCommand(typed: CommandLine, plans: readonly RunPlan[]): Quicker | undefined {
  const { command } = typed;
  if (command === 'size' || (command === 'capacity' && typed.valuesOf('vary').length === 0))
    return typed.flags.some(({ name }) => name === 'estimate')
      ? undefined
      : { line: typed.with({ estimate: true }), lacks: 'confirmation' };
  if (!['run', 'sweep', 'compare', 'capacity'].includes(command)) return undefined;
  const scenarios = plans.map(({ scenario }) => scenario);
  const seconds = Math.ceil(scenarios[0].warmupNs / NS_PER_S) + STEADY_SECONDS;
  const canBeShorter = scenarios.every(
    (one) => isStationary(one) && one.horizonNs >= 2 * seconds * NS_PER_S,
  );
  if (canBeShorter) {
    const set = typed.valuesOf('set').filter((one) => !one.startsWith('horizon='));
    return { line: typed.with({ set: [...set, `horizon=${seconds}s`] }), lacks: 'time' };
  }
  if (plans.some(({ replication }) => replication > 0)) {
    const line = typed.without(['antithetic', 'until']).with({ seeds: 1 });
    return { line, lacks: 'seeds' };
  }
  const nodes = nodeCount(scenarios[0]);
  if (nodes < NODES_MIN || typed.valuesOf('nodes').length === 0) return undefined;
  return { line: typed.with({ nodes: Math.ceil(nodes / NODES_DIVISOR) }), lacks: 'nodes' };
}

function longRunText(quicker?: Quicker): string {
  if (quicker === undefined) return '';
  return `wavetank: this takes long. Quicker, with ${LACKS[quicker.lacks]}:\n  ${quicker.line.text}\n`;
}

type RunnerIo = Io & Partial<Pick<CommandIo, 'typed'>>;

export interface RunnerOptions {
  readonly jobs?: number;
  /** An executor name, or the URL of a Redis work queue. */
  readonly executor?: string;
  /** Stored runs are reused, and finished runs are added. */
  readonly store?: RunStore;
  readonly antithetic?: boolean;
  /** Reruns only add to the results. So a rerun is not stored, and Ctrl-C only skips it. */
  readonly hasOptionalReruns?: boolean;
}

export class Runner implements Study {
  readonly #options: RunnerOptions;
  readonly #io: RunnerIo;
  readonly #interrupts: Interrupts;
  /** Its threads keep their optimized code and snapshots between runs. */
  #executor: SweepExecutor | undefined;
  readonly #progress: CommandProgress;
  /** The runs that are being made. */
  #plans: readonly RunPlan[] = [];
  readonly #startMs: number;

  constructor(options: RunnerOptions, io: RunnerIo) {
    this.#options = options;
    this.#io = io;
    this.#startMs = io.nowMs();
    this.#progress = new CommandProgress(io, () => {
      const typed = io.typed?.();
      return longRunText(typed && quickerCommand(typed, this.#plans));
    });
    this.#interrupts = io.interrupts(() => undefined);
  }

  get isInterrupted(): boolean {
    return this.#interrupts.signal.aborted;
  }

  /** What a manifest records of how the runs were made. */
  get volatile(): Volatile {
    const wallSeconds = (this.#io.nowMs() - this.#startMs) / 1000;
    return { wallSeconds, executor: this.#executor?.name ?? '' };
  }

  /** After Ctrl-C, it returns what has finished. */
  async execute(
    plans: readonly RunPlan[],
    given: Omit<ExecuteOptions, 'shared'>,
  ): Promise<Executed> {
    const { jobs, executor, store } = this.#options;
    if (this.#executor === undefined) tuneCompiler();
    this.#executor ??= await createExecutor({ jobs, executor });
    this.#plans = plans;
    const options = { shared: this.#executor, store, progress: this.#progress, ...given };
    return execute(plans, options, this.#interrupts.signal, this.#io);
  }

  /** After Ctrl-C, it throws `Interrupted`. */
  async simulate(
    scenarios: readonly Scenario[],
    label: string,
    antithetic = this.#options.antithetic,
  ): Promise<RunResult[][]> {
    const ran = await this.execute(planRuns(scenarios, { antithetic }), { label });
    if (ran.interrupted) throw new Interrupted();
    return resultsByPoint(ran.results, scenarios.length);
  }

  async rerun({ scenario, of, label, eventsMax }: RerunPlan): Promise<RunResult | null> {
    const { hasOptionalReruns, store = NO_STORE } = this.#options;
    const plan = { ...planRuns([scenario])[0], seed: of.seed, replication: of.replication };
    try {
      const ran = await this.execute([plan], {
        label,
        eventsMax,
        ...(hasOptionalReruns && { store: { ...NO_STORE, load: (key) => store.load(key) } }),
      });
      if (this.isInterrupted && !hasOptionalReruns) throw new Interrupted();
      return ran.interrupted || ran.results[0].eventCount > eventsMax ? null : ran.results[0];
    } catch (error) {
      if (!(error instanceof RunFailure)) throw error;
      this.#io.err(
        `wavetank: ${label}, crashed, so the rest is not tried: ${error.data.message}\n`,
      );
      return null;
    }
  }

  async close(): Promise<void> {
    await this.#executor?.close?.();
    this.#interrupts.dispose();
  }
}

/** Handles Ctrl-C until `body` ends, so that it cannot stop a write halfway. */
export function withRunner<Result>(
  options: RunnerOptions,
  io: RunnerIo,
  body: (runner: Runner) => Promise<Result>,
): Promise<Result> {
  const runner = new Runner(options, io);
  return body(runner).finally(() => runner.close());
}
