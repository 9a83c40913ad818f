/** How a study gets its runs. The command uses threads and a directory; the library this thread. */

import type { Scenario } from '../../spec/scenario/index.ts';
import type { RunFailure } from './failure.ts';
import type { RunPlan } from './plan.ts';
import type { RunResult } from './result.ts';

export interface RerunPlan {
  readonly scenario: Scenario;
  /** The replication whose seed the rerun uses. */
  readonly of: Pick<RunPlan, 'seed' | 'replication'>;
  readonly label: string;
  readonly eventsMax: number;
}

/** Watches the first run of each point. */
export interface FirstRunsListener {
  /** Whether every point has a run, and nothing is shown yet. */
  readonly isDue: boolean;
  add(run: RunResult): void;
  show(): void;
}

export interface RunBatch {
  /** Names the step for a progress line. */
  readonly label: string;
  /** Receives each result in completion order. If set, `Executed.results` stays empty. */
  readonly onResult?: (result: RunResult) => void;
  /** Reports a crashed run and continues. By default, a crash stops all runs and is thrown. */
  readonly keepGoing?: boolean;
  readonly firstRuns?: FirstRunsListener;
}

export interface Executed {
  /** Results in plan order. Some are missing if the job was interrupted. */
  readonly results: readonly RunResult[];
  readonly interrupted: boolean;
  /** Number of runs that were loaded from the store. */
  readonly reused: number;
  /** Number of runs that reached their horizon. */
  readonly finished: number;
  /** With `keepGoing`, the first crashed run in plan order. */
  readonly failure: RunFailure | null;
}

/** Runs the simulations of a question. Pass your own to use threads or a cache. */
export interface Study {
  /** All replications of each scenario, in order. `label` names the step for a progress line. */
  simulate(scenarios: readonly Scenario[], label: string): Promise<RunResult[][]>;
  /** One replication; null if it exceeded `eventsMax`, crashed or was interrupted. */
  rerun?(plan: RerunPlan): Promise<RunResult | null>;
  /** Many runs side by side. After Ctrl-C, it returns what has finished. */
  execute?(plans: readonly RunPlan[], batch: RunBatch): Promise<Executed>;
}

/** `plans` has all replications of its points. Without `execute`, they run point by point. */
export async function execute(
  study: Study,
  plans: readonly RunPlan[],
  batch: RunBatch,
): Promise<Executed> {
  if (study.execute) return study.execute(plans, batch);
  const results: RunResult[] = [];
  const { label, onResult = (result: RunResult) => results.push(result) } = batch;
  for (const { point, scenario } of plans.filter(({ replication }) => replication === 0)) {
    const [runs] = await study.simulate([scenario], label);
    for (const run of runs) onResult({ ...run, point });
  }
  return { results, interrupted: false, reused: 0, finished: plans.length, failure: null };
}

/** A study without `rerun` gives the same answer, but cannot stop a run early. */
export async function rerun(study: Study, plan: RerunPlan): Promise<RunResult | null> {
  if (study.rerun) return study.rerun(plan);
  const { scenario, of, label, eventsMax } = plan;
  const [runs] = await study.simulate([{ ...scenario, replications: of.replication + 1 }], label);
  return runs[of.replication].eventCount > eventsMax ? null : runs[of.replication];
}

/** Calls `onRerun` before the first rerun. */
export function announcing(study: Study, onRerun: () => void): Study {
  let isFirst = true;
  return {
    simulate: (scenarios, label) => study.simulate(scenarios, label),
    rerun: (plan) => {
      if (isFirst) onRerun();
      isFirst = false;
      return rerun(study, plan);
    },
  };
}

/** Returns the scenario with `path=value` settings applied. Throws if that is invalid. */
export type ReadScenario = (set: readonly string[]) => Scenario;

/** Runs a search that is written as a generator: answers each step, and returns its result. */
export async function driven<Step, Answer, Result>(
  search: Generator<Step, Result, Answer>,
  answer: (step: Step) => Promise<Answer>,
): Promise<Result> {
  let next = search.next();
  while (!next.done) next = search.next(await answer(next.value));
  return next.value;
}
