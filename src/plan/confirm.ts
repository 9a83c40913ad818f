/**
 * Confirms a plan at full size. One attempt is a steady run and then the failovers. If it fails,
 * the caller revises the plan from the outcome, and the next attempt confirms that.
 *
 * A run that passes can still overrule the plan, if its use with the margin exceeds a limit. To
 * overrule an estimate, it must exceed the limit by more than the noise of one short run. Otherwise
 * a plan at the edge of a host size would depend on the seed, and the two commands would disagree.
 */

import type { OverallVerdict, Scenario } from '../../spec/scenario/index.ts';
import {
  type Judged,
  type JudgeOptions,
  judgeTrial,
  refutationOf,
  type SearchOptions,
} from '../cases/study/judge.ts';
import type { Diagnosis } from '../explain/causes/diagnosis.ts';
import { shrinkages } from '../explain/causes/effects.ts';
import { type ClusterDemand, demandOf } from '../explain/demand/demand.ts';
import { improve, type Progress } from '../explain/reruns/improve.ts';
import type { ReadScenario } from '../run/study.ts';
import { type FailoverMode, failoverOutcome, type SimulatedDrill } from './failover.ts';
import type { PlanLimit } from './limits/limits.ts';
import type { Provider } from './providers/provider.ts';

export interface PlannerOptions extends SearchOptions {
  /** The share of CPU, memory and disk that must stay free, 0..1. */
  readonly headroom: number;
  readonly failover?: FailoverMode;
  /** Stop at the estimate, where the scenario has one. */
  readonly estimate?: boolean;
  /** The settings that the scenario is read with. In `size`, those of the hosts fix a part. */
  readonly set?: readonly string[];
  /** The default is the scenario's `kubernetes.provider`. */
  readonly provider?: Provider;
  /** Called after each step of a search, with the two values around the limit, or ''. */
  readonly onNarrowed?: (bracket: string) => void;
}

export interface ConfirmationResult {
  readonly verdict: OverallVerdict;
  /** The demand of a run that passed, but overrules the plan. */
  readonly overruling?: ClusterDemand;
  readonly failovers?: readonly SimulatedDrill[];
  /** Of the run that did not pass. */
  readonly diagnosis?: Diagnosis;
}

export interface SteadyOutcome extends ConfirmationResult {
  readonly judged: Judged;
}

export type Attempt<Plan, Result extends ConfirmationResult = ConfirmationResult> = Result & {
  readonly plan: Plan;
};

export const NOISE = 1.1;
const ATTEMPTS_MAX = 6;

/** Two steady runs that fail can be compared. Any other outcome is a step to another question. */
function progressOf(best: Partial<SteadyOutcome>, next: Partial<SteadyOutcome>): Progress {
  if (next.verdict === 'pass') return 'resolved';
  const [before, after] = [best, next].map(({ judged, diagnosis }) =>
    diagnosis !== undefined && diagnosis === judged?.summary.diagnosis ? judged.summary : undefined,
  );
  if (before === undefined || after === undefined) return 'better';
  return shrinkages(before, after).length > 0 ? 'better' : 'none';
}

/** Returns all attempts. The last one has the verdict. `revise` lists the plans to try next. */
export async function confirm<Plan, Result extends ConfirmationResult = ConfirmationResult>(
  first: Plan,
  attempt: (plan: Plan) => Promise<Result>,
  revise: (failed: Attempt<Plan>) => readonly Plan[],
): Promise<Attempt<Plan, Result>[]> {
  let left = ATTEMPTS_MAX;
  const tried = async (plan: Plan): Promise<Attempt<Plan, Result>> => {
    left--;
    return { ...(await attempt(plan)), plan };
  };
  const start = await tried(first);
  const { attempts } = await improve<Attempt<Plan, Result>, Plan>(start, {
    changesOf: (state) => (state.verdict === 'pass' ? [] : revise(state)),
    attempt: async (_, plan) => (left === 0 ? 'stop' : tried(plan)),
    progressOf,
  });
  return [start, ...attempts];
}

export interface Subject {
  readonly steady: {
    readonly scenario: Scenario;
    readonly label: string;
    /** A harder value has passed, so this run need not have the samples to prove a percentile. */
    readonly isBelowLimit?: boolean;
    limitsOf(demand: ClusterDemand): readonly PlanLimit[];
    /** The factor by which the run may exceed a limit. */
    readonly tolerance: number;
  };
  /** The scenario with all hosts up. Absent if the failovers do not apply. */
  readonly whole?: ReadScenario;
  recoverySeconds(demand: ClusterDemand): number;
}

export async function simulatePlan(
  { steady, whole, recoverySeconds }: Subject,
  options: PlannerOptions & JudgeOptions,
): Promise<SteadyOutcome> {
  const judged = await judgeTrial(
    steady.scenario,
    'full',
    steady.label,
    steady.isBelowLimit ? { ...options, eventsMax: 0 } : options,
  );
  if (steady.isBelowLimit ? judged.verdict === 'fail' : judged.verdict !== 'pass')
    return { verdict: judged.verdict, judged, diagnosis: judged.summary.diagnosis };
  const later = await refutationOf(judged, options);
  if (later !== undefined)
    return { verdict: 'fail', judged: later, diagnosis: later.summary.diagnosis };
  const demand = demandOf(judged);
  const exceeds = ({ withMargin, value }: PlanLimit): boolean =>
    withMargin > steady.tolerance * value;
  if (steady.limitsOf(demand).some(exceeds))
    return { verdict: 'inconclusive', judged, overruling: demand };
  if (whole === undefined) return { verdict: 'pass', judged };
  return { ...(await failoverOutcome(whole, recoverySeconds(demand), options)), judged };
}
