/** `wavetank size`: the smallest hosts, or the smallest tier, that hold a cluster. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import type { Remedy } from '../../../analyze/causes/cause.ts';
import { type ConditionResult, conditionResults } from '../../../analyze/causes/conditions.ts';
import type { Diagnosis } from '../../../analyze/causes/diagnosis.ts';
import { nodeCount } from '../../../analyze/cluster/node-count.ts';
import type { StoreForecast } from '../../../analyze/cluster/store-forecast.ts';
import { EVENTS } from '../../../assess/budgets.ts';
import { withSlowerCpusTried } from '../../../assess/conditions/slower-cpus.ts';
import { assessedOf, type Judged, measureOnce } from '../../../assess/judge.ts';
import { outcomeOf } from '../../../assess/outcome.ts';
import type { ReadScenario } from '../../../assess/study.ts';
import { podCount } from '../../../scenario/derived/counts.ts';
import {
  type Attempt,
  CONFIRMED_PODS_MAX,
  type ConfirmationResult,
  confirm,
  NOISE,
  type SteadyOutcome,
  simulatePlan,
} from '../confirm.ts';
import { type Decline, isDecline, whyNotScaled, whyNotShrunk } from '../demand/declines.ts';
import { type ClusterDemand, demandOf } from '../demand/demand.ts';
import { scaleModelOf, shrunkRuns, withoutQuotas } from '../demand/estimate.ts';
import { demandAt, type ScaleModel } from '../demand/scale-model.ts';
import { withSimulatedPeak } from '../failover.ts';
import { limitsOn } from '../limits/growth.ts';
import type { PlanLimit } from '../limits/limits.ts';
import { type ManagedPlan, planTier } from '../limits/managed.ts';
import { storeOn } from '../limits/store.ts';
import { clusterOf } from '../lookups.ts';
import { atProvider } from '../providers/provider.ts';
import { type Least, planHosts } from './hosts.ts';
import {
  largeHosts,
  type SizeOptions,
  type SizeQuestion,
  scenarioOn,
  sizeQuestion,
  smallForms,
} from './question.ts';
import { type Candidate, revised } from './revise.ts';

/** Where the demand comes from. */
type Source =
  | { readonly source: 'model'; readonly model: ScaleModel }
  /** The model is too low, but the cluster is too large to run. */
  | { readonly source: 'lower bound'; readonly model: ScaleModel; readonly decline: Decline }
  | { readonly source: 'run'; readonly decline: Decline };

/** `scenario` is on large hosts that are all up. */
export type Basis = SizeQuestion & Source & { readonly scenario: Scenario };

export interface UnconfirmedSize {
  /** `too large`: a confirmation was asked for, but the cluster cannot be simulated. */
  readonly kind: 'estimate' | 'too large';
  readonly basis: Basis;
  readonly plan: Candidate;
}

export interface SimulatedSize {
  readonly kind: 'simulated';
  readonly basis: Basis;
  readonly plan: Candidate;
  /** The plan before the attempts, and the runs that gave its demand if no model did. */
  readonly first: Candidate;
  readonly probes: readonly Judged[];
  readonly attempts: readonly Attempt<Candidate, SteadyOutcome>[];
  readonly conditions: readonly ConditionResult[];
}

export type Sized = UnconfirmedSize | SimulatedSize;

export async function basisOf(read: ReadScenario, options: SizeOptions): Promise<Basis> {
  const question = sizeQuestion(read, options);
  const hosts = largeHosts(question);
  const scenario = scenarioOn(hosts, question, [], hosts.size.hosts);
  const asked = { ...question, scenario };
  const model =
    whyNotShrunk(scenario) ??
    (await scaleModelOf(shrunkRuns(smallForms(question)), scenario, options.study));
  if (isDecline(model)) return { ...asked, source: 'run', decline: model };
  const decline = whyNotScaled(model, scenario);
  if (decline === undefined) return { ...asked, source: 'model', model };
  return podCount(clusterOf(scenario)) <= CONFIRMED_PODS_MAX
    ? { ...asked, source: 'run', decline }
    : { ...asked, source: 'lower bound', model, decline };
}

export function tierOf({ demand }: Candidate, basis: Basis): ManagedPlan | undefined {
  return basis.managed && planTier(basis.managed, demand, basis.scenario, basis);
}

/** The forecast has the plan's quota, unless retained objects fill the scenario's own. */
export function storeOf({ demand, limits }: Candidate, basis: Basis): StoreForecast | undefined {
  const written = storeOn(demand, basis);
  const raised = limits.find(({ kind }) => kind === 'etcd size');
  if (written?.full?.isPiledUp || raised === undefined || basis.managed) return written;
  const etcd = { ...basis.scenario.etcd, quotaBackendBytes: raised.needed };
  return storeOn(demand, { ...basis, scenario: { ...basis.scenario, etcd } });
}

function candidateFor(demand: ClusterDemand, basis: Basis, least?: Least): Candidate {
  return { ...planHosts(demand, basis.scenario, basis, least), demand, raised: [] };
}

function isRaised({ settings = [] }: Candidate, remedy: Remedy): boolean {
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
    const { tier, fits } = planTier(managed, plan.demand, scenario, basis);
    return fits ? limitsOn(demand, { ...basis, tier }) : [];
  }
  return limitsOn(demand, { scenario, headroom }).filter(({ kind, remedy }) => {
    return remedy === undefined || (kind === 'qps' && !isRaised(plan, remedy));
  });
}

function attemptOn(plan: Candidate, basis: Basis, options: SizeOptions): Promise<SteadyOutcome> {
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
  const faults = isCluster && basis.managed === undefined ? { whole } : {};
  const budget = isCluster ? { seeds: options.seeds ?? 1, eventsMax: EVENTS.cluster } : {};
  const subject = { steady, ...faults, recoverySeconds: () => plan.recoverySeconds };
  return simulatePlan(subject, { ...options, ...budget, asker: 'size' });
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
    settings: [...(plan.settings ?? []), ...near.flatMap(({ remedy }) => remedy ?? [])],
  };
}

export function estimatedSize(basis: Basis, model: ScaleModel): UnconfirmedSize {
  return {
    kind: 'estimate',
    basis,
    plan: candidateFor(demandAt(model, nodeCount(basis.goal)), basis),
  };
}

/** A provider tunes the flags that it hides, so its plan raises them as an owner of hosts would. */
function selfManaged({ scenario, run }: Judged): Diagnosis | undefined {
  return outcomeOf(atProvider(scenario, undefined), run).point.diagnosis;
}

async function simulatedSize(
  first: Candidate,
  probes: readonly Judged[],
  basis: Basis,
  options: SizeOptions,
): Promise<SimulatedSize> {
  const revise = (
    failed: Attempt<Candidate, ConfirmationResult & Partial<SteadyOutcome>>,
  ): Candidate[] => {
    const { judged, diagnosis } = failed;
    const own = basis.managed && diagnosis && judged ? selfManaged(judged) : diagnosis;
    return revised({ ...failed, diagnosis: own }, basis.scenario, basis);
  };
  // What failed on large hosts would fail again on smaller ones.
  const failed = probes.find(({ verdict }) => verdict === 'bad');
  const [start] = failed
    ? revise({ plan: first, verdict: 'bad', diagnosis: failed.summary.diagnosis, judged: failed })
    : [];
  const isSetting = start && start.size === first.size;
  const attempt = (plan: Candidate) => attemptOn(plan, basis, options);
  const attempts = await confirm(isSetting ? start : first, attempt, revise);
  const last = attempts[attempts.length - 1];
  const found =
    last.verdict === 'good' ? settled(last.plan, demandOf(last.judged), basis) : last.plan;
  const plan = { ...found, peak: withSimulatedPeak(found.peak, last.failovers) };
  const conditions =
    last.verdict === 'good' && basis.managed === undefined
      ? conditionResults(await withSlowerCpusTried(assessedOf(last.judged), options.study))
      : [];
  return { kind: 'simulated', basis, plan, first, probes, attempts, conditions };
}

/** `onEstimate` gets the estimate before the full runs. */
export async function sizeOn(
  basis: Basis,
  options: SizeOptions,
  onEstimate: (estimate: UnconfirmedSize) => void,
): Promise<Sized> {
  const fits = (plan: Candidate): boolean =>
    (tierOf(plan, basis) ?? plan).fits && !storeOn(plan.demand, basis)?.full?.isPiledUp;
  if (basis.source === 'run') {
    const probe = await measureOnce(withoutQuotas(scenarioOn(largeHosts(basis), basis)), options);
    const plan = candidateFor(demandOf(probe), basis);
    if (!fits(plan)) return { kind: 'estimate', basis, plan };
    return plan.fits
      ? simulatedSize(plan, [probe], basis, options)
      : { kind: 'too large', basis, plan };
  }
  const estimate = estimatedSize(basis, basis.model);
  const { plan } = estimate;
  if (options.estimate || !fits(plan)) return estimate;
  if (!plan.fits || plan.demand.pods > CONFIRMED_PODS_MAX)
    return { ...estimate, kind: 'too large' };
  onEstimate(estimate);
  return simulatedSize(plan, [], basis, options);
}
