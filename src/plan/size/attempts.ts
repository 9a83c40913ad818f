/** Confirms the plan of `size` at full size, and revises it until it passes. */

import type { Judged } from '../../cases/study/judge.ts';
import type { Remedy } from '../../explain/causes/cause.ts';
import type { Diagnosis } from '../../explain/causes/diagnosis.ts';
import { type ClusterDemand, demandOf } from '../../explain/demand/demand.ts';
import { outcomeOf } from '../../explain/reruns/outcome.ts';
import { EVENTS } from '../../run/budgets.ts';
import type { ReadScenario } from '../../run/study.ts';
import {
  type Attempt,
  type ConfirmationResult,
  confirm,
  NOISE,
  type SteadyOutcome,
  simulatePlan,
} from '../confirm.ts';
import { withSimulatedPeak } from '../failover.ts';
import { limitsOn } from '../limits/growth.ts';
import type { PlanLimit } from '../limits/limits.ts';
import { planTier } from '../limits/managed.ts';
import { atProvider } from '../providers/provider.ts';
import { type Basis, candidateFor, tierOf } from './basis.ts';
import { type SizeOptions, scenarioOn } from './question.ts';
import { type Candidate, revised } from './revise.ts';
import { shippedDrills } from './shipped-drills.ts';

function isRaised({ settings }: Candidate, remedy: Remedy): boolean {
  return settings.some(({ setting }) => setting === remedy.setting);
}

/** The limits that a passing run must keep. Of the settings, only a rate limit hides demand. */
function overrulingLimits(
  demand: ClusterDemand,
  plan: Candidate,
  basis: Basis,
): readonly PlanLimit[] {
  const { scenario, headroom, managed } = basis;
  if (managed !== undefined) {
    const { tier, fit } = planTier(managed, plan.demand, scenario, basis);
    return fit === 'exceeds' ? [] : limitsOn(demand, { ...basis, tier });
  }
  return limitsOn(demand, { scenario, headroom }).filter(({ kind, remedy }) => {
    return remedy === undefined || (kind === 'qps' && !isRaised(plan, remedy));
  });
}

async function attemptOn(
  plan: Candidate,
  basis: Basis,
  options: SizeOptions,
): Promise<SteadyOutcome> {
  const { hosts, cores, memoryGiB } = plan.size;
  const tier = tierOf(plan, basis);
  const isTight = (tier ?? plan).fit === 'tight';
  const whole: ReadScenario = (set) => scenarioOn(plan, basis, set, hosts);
  const isCluster = basis.goal.kubernetes !== null;
  const scenario = whole([]);
  const steady = {
    scenario: scenarioOn(plan, basis),
    label: `confirm, ${tier ? `${tier.provider.toUpperCase()} (${tier.tier})` : `${hosts} x ${cores} cores, ${memoryGiB} GiB`}`,
    tolerance: basis.source === 'run' || isTight ? 1 : NOISE,
    // A tight plan is known to lack the margin, so only the use itself can overrule it.
    limitsOf: (demand: ClusterDemand) =>
      overrulingLimits(demand, plan, { ...basis, scenario }).map((limit) =>
        isTight ? { ...limit, withMargin: limit.required } : limit,
      ),
  };
  // A provider runs the hosts of a managed control plane, and their failovers.
  const hasDrills = isCluster && basis.managed === undefined;
  const isAuto = (options.failover ?? 'auto') === 'auto';
  const shipped = hasDrills && isAuto ? await shippedDrills(plan, basis) : undefined;
  const faults = hasDrills && !shipped ? { whole } : {};
  const budget = isCluster ? { seeds: options.seeds ?? 1, eventsMax: EVENTS.cluster } : {};
  const subject = { steady, ...faults, recoverySeconds: () => plan.recoverySeconds };
  const outcome = await simulatePlan(subject, { ...options, ...budget, asker: 'size' });
  return shipped && outcome.verdict === 'pass' ? { ...outcome, failovers: shipped } : outcome;
}

/**
 * Adds the settings that the passing run came too close to. Raising them needs no further run.
 * Without an estimate, that run is also the best measure of the demand.
 */
function settled(plan: Candidate, demand: ClusterDemand, basis: Basis): Candidate {
  const measured = candidateFor(demand, basis, { ...plan.size, rates: plan.disk });
  const near = measured.limits.filter(
    ({ remedy, withMargin, value }) =>
      withMargin > NOISE * value && remedy && !isRaised(plan, remedy),
  );
  return {
    ...(basis.source === 'run' ? measured : plan),
    limits: [...plan.limits, ...near],
    settings: [...plan.settings, ...near.flatMap(({ remedy }) => remedy ?? [])],
  };
}

/** A provider tunes the flags that it hides, so its plan raises them as an owner of hosts would. */
function selfManaged({ scenario, run }: Judged): Diagnosis | undefined {
  return outcomeOf(atProvider(scenario, undefined), run).point.diagnosis;
}

/** Returns all attempts, and the plan after the last. */
export async function confirmedSize(
  first: Candidate,
  probe: Judged | undefined,
  basis: Basis,
  options: SizeOptions,
): Promise<{ plan: Candidate; attempts: Attempt<Candidate, SteadyOutcome>[] }> {
  const revise = (
    failed: Attempt<Candidate, ConfirmationResult & Partial<SteadyOutcome>>,
  ): Candidate[] => {
    const { judged, diagnosis } = failed;
    const own = basis.managed && diagnosis && judged ? selfManaged(judged) : diagnosis;
    return revised({ ...failed, diagnosis: own }, basis.scenario, basis);
  };
  // What failed on large hosts would fail again on smaller ones.
  const [start] =
    probe?.verdict === 'fail'
      ? revise({ plan: first, verdict: 'fail', diagnosis: probe.summary.diagnosis, judged: probe })
      : [];
  const isSetting = start && start.size === first.size;
  const attempt = (plan: Candidate) => attemptOn(plan, basis, options);
  const attempts = await confirm(isSetting ? start : first, attempt, revise);
  const last = attempts[attempts.length - 1];
  const found =
    last.verdict === 'pass' ? settled(last.plan, demandOf(last.judged), basis) : last.plan;
  const plan = { ...found, peak: withSimulatedPeak(found.peak, last.failovers) };
  return { plan, attempts };
}
