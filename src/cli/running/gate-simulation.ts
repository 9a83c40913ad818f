/** Simulates for a gate. Runs stay in memory, and those that --out asks for are written. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { memoryStore } from '../../cases/executor/executor.ts';
import { needsNoThread } from '../../cases/executor/short-runs.ts';
import { type SimulatedSides, writeSides } from '../../cases/store/gate-files.ts';
import { claimResults } from '../../cases/store/result-directory.ts';
import { MINIMAL_FILES } from '../../cases/store/result-files.ts';
import type { ResultSet } from '../../cases/store/result-set.ts';
import { GateScenarios, type ScenarioFlags } from '../../compare/gate/scenarios.ts';
import type { CaseResult } from '../../explain/causes/other-cases.ts';
import type { RunResult } from '../../run/result.ts';
import type { RerunPlan, Study } from '../../run/study.ts';
import type { Io } from '../terminal/io.ts';
import { Runner } from './runner.ts';

export interface SimulationFlags extends ScenarioFlags {
  readonly jobs?: number;
  readonly executor?: string;
}

export class GateSimulation extends GateScenarios implements Study {
  readonly #flags: SimulationFlags;
  readonly #io: Io;
  /** Ctrl-C is caught only from the first run on, so that it can end a wait for standard input. */
  #runner: Runner | undefined;
  #unlock: (() => void) | undefined;
  #kept: SimulatedSides | undefined;

  constructor(flags: SimulationFlags, io: Io) {
    super(flags);
    this.#flags = flags;
    this.#io = io;
  }

  async simulate(
    scenarios: readonly Scenario[],
    label: string,
    antithetic = false,
  ): Promise<RunResult[][]> {
    const { jobs, executor, out } = this.#flags;
    if (out !== undefined)
      this.#unlock ??= await claimResults(out, 'run', { files: MINIMAL_FILES });
    const isShort = executor === undefined && scenarios.every(needsNoThread);
    const options = { jobs: jobs ?? (isShort ? 1 : undefined), executor, store: memoryStore() };
    this.#runner ??= new Runner(options, this.#io);
    return this.#runner.simulate(scenarios, label, antithetic);
  }

  async rerun(plan: RerunPlan): Promise<RunResult | null> {
    return this.#runner?.rerun(plan) ?? null;
  }

  /** Chooses the runs that --out gets. */
  keep(points: ResultSet['points'], baseline: ResultSet['points'], command: string): void {
    this.#kept = { points, baseline, command, files: this.files };
  }

  /** `conclusion` is the gate's first line. */
  async write(conclusion: string, baseline?: CaseResult): Promise<void> {
    const { out } = this.#flags;
    if (out === undefined || this.#kept === undefined) return;
    const volatile = this.#runner?.volatile ?? { wallSeconds: 0, executor: '' };
    await writeSides(out, this.#kept, { conclusion, baseline }, volatile);
  }

  async close(): Promise<void> {
    await this.#runner?.close();
    this.#unlock?.();
  }
}
