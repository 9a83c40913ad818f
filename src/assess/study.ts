/** How a study gets its runs. The command uses threads and a directory; the library this thread. */

import type { Scenario } from '../../spec/scenario/index.ts';
import { contentKey } from '../run/create-run.ts';
import { planRuns, type RunPlan } from '../run/plan.ts';
import type { RunResult } from '../run/result.ts';
import { resultsByPoint, runToEnd } from '../run/run-to-end.ts';
import { runStarter } from '../run/start-run.ts';

export interface RerunPlan {
  readonly scenario: Scenario;
  /** The replication whose seed the rerun uses. */
  readonly of: Pick<RunPlan, 'seed' | 'replication'>;
  readonly label: string;
  readonly eventsMax: number;
}

/** Runs the simulations of a question. Pass your own to use threads or a cache. */
export interface Study {
  /** All replications of each scenario, in order. `label` names the step for a progress line. */
  simulate(scenarios: readonly Scenario[], label: string): Promise<RunResult[][]>;
  /** One replication; null if it exceeded `eventsMax`, crashed or was interrupted. */
  rerun?(plan: RerunPlan): Promise<RunResult | null>;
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

/**
 * Creates a study that simulates in the calling thread. Results are cached, because a search
 * requests some runs twice.
 */
export function localStudy(): Study {
  const cache = new Map<string, RunResult>();
  const startRun = runStarter();
  const resultOf = (plan: RunPlan): RunResult => {
    const key = contentKey(plan.scenario, plan.seed);
    let result = cache.get(key);
    if (result === undefined) {
      result = runToEnd(startRun(plan));
      cache.set(key, result);
    }
    return { ...result, point: plan.point, replication: plan.replication };
  };
  return {
    async simulate(scenarios: readonly Scenario[]): Promise<RunResult[][]> {
      return resultsByPoint(planRuns(scenarios).map(resultOf), scenarios.length);
    },
  };
}

/** Runs a search that is written as a generator: answers each step, and returns its result. */
export async function driven<Step, Answer, Result>(
  search: Generator<Step, Result, Answer>,
  answer: (step: Step) => Promise<Answer>,
): Promise<Result> {
  let next = search.next();
  while (!next.done) next = search.next(await answer(next.value));
  return next.value;
}
