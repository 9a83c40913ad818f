/** `wavetank size`: the smallest hosts, or the smallest tier, that hold a cluster. */
import { NS_PER_S } from '../../engine/core/index.ts';
import {
  atTopOfForecast,
  bottlenecksOf,
  forecastOf,
  headroomOf,
  missingPods,
  nodeCount,
  type Remedy,
} from '../analyze/index.ts';
import { podCount, type Scenario } from '../scenario/index.ts';
import { type Judged, measureOnce, type ReadScenario } from '../trial/index.ts';
import type { SizeAnswer, SizeRow } from './answers.ts';
import {
  type Attempt,
  CLUSTER_EVENTS_MAX,
  CONFIRMED_PODS_MAX,
  confirm,
  NOISE,
  type Outcome,
  simulatePlan,
} from './confirm.ts';
import { whyNotScaled, whyNotShrunk } from './demand/declines.ts';
import { type ClusterDemand, demandOf } from './demand/demand.ts';
import { scaleModelOf, shrunkRuns, withoutQuotas } from './demand/estimate.ts';
import { demandAt, type ScaleModel } from './demand/scale-model.ts';
import { withSimulatedPeak } from './failover.ts';
import { Growth, limitsOn } from './growth.ts';
import { diskProfiles, type HostSize, hostUse, planHosts } from './hosts.ts';
import { holds, type Limit } from './limits.ts';
import { planTier } from './managed.ts';
import { GIB, OS_GIB } from './margin.ts';
import { sizeNotes, when } from './notes.ts';
import { type Candidate, controlPlaneHosts, revised } from './revise.ts';
import {
  largeHosts,
  type SizeOptions,
  type SizeQuestion,
  scenarioOn,
  sizeQuestion,
  smallForms,
} from './size-question.ts';

/** A question, its scenario on large hosts that are all up, and its scale model if it has one. */
interface Basis extends SizeQuestion {
  readonly scenario: Scenario;
  readonly model?: ScaleModel;
  readonly declined?: string;
}

async function basisOf(read: ReadScenario, options: SizeOptions): Promise<Basis> {
  const question = sizeQuestion(read, options);
  const hosts = largeHosts(question);
  const scenario = scenarioOn(hosts, question, [], hosts.size.hosts);
  const without = (declined: string): Basis => ({ ...question, scenario, declined });
  if (whyNotShrunk(scenario) !== '') return without(whyNotShrunk(scenario));
  const model = await scaleModelOf(shrunkRuns(smallForms(question)), scenario, options.study);
  if (typeof model === 'string') return without(model);
  const declined = whyNotScaled(model, scenario);
  if (declined === '') return { ...question, scenario, model };
  // Such an estimate is too low. For a cluster that is too large to run, it is still a lower bound.
  const isRunnable = podCount(scenario.kubernetes!) <= CONFIRMED_PODS_MAX;
  return isRunnable ? without(declined) : { ...without(declined), model };
}

function candidateFor(demand: ClusterDemand, basis: Basis, least?: HostSize): Candidate {
  return { ...planHosts(demand, basis.scenario, basis, least), demand, raised: [] };
}

function rowOf(judged: Judged, size: HostSize, run: SizeRow['run']): SizeRow {
  const { verdict, summary, scenario } = judged;
  const hosts = [...controlPlaneHosts(scenario)];
  const all = atTopOfForecast(headroomOf(summary, scenario), forecastOf(summary, scenario));
  const headroom = all.filter(({ name }) => hosts.some((one) => `${name}/`.startsWith(`${one}/`)));
  const reservedGiB = OS_GIB + demandOf(judged).databaseBytes / GIB;
  const use = hostUse({ verdict, headroom, reservedGiB, outOfMemory: false }, size);
  return { size, run, verdict, use, chosen: false, nodes: nodeCount(scenario) };
}

/** The answer before any run has confirmed it. */
function unconfirmed({ demand, raised: _, ...plan }: Candidate, basis: Basis): SizeAnswer {
  const { goal, headroom, model } = basis;
  const { size, use, causes, forecast } = plan;
  const { nodes, pods } = demand;
  const managed = basis.managed && planTier(basis.managed, demand, basis.scenario, basis);
  const { fits } = managed ?? plan;
  const verdict = !fits ? 'bad' : model && basis.declined ? 'undecided' : 'good';
  const scenario = scenarioOn(plan, basis, [], size.hosts);
  const growth = model && new Growth(model, { ...basis, scenario, tier: managed?.tier }, nodes);
  const estimate = model && {
    ...plan,
    nodes,
    pods,
    fromNodes: [model.small.nodes, model.large.nodes],
  };
  return {
    ...{ name: goal.name, verdict, isEstimate: true, headroom, size, use },
    ...{ causes, forecast, plan: estimate ?? plan, managed, declined: basis.declined },
    ...{ fullest: null, missed: [], missingPods: 0, seeds: 0, seconds: 0 },
    ...sizeNotes(basis, plan),
    cluster: goal.kubernetes ? { nodes, pods, grow: goal.kubernetes.grow ?? 1 } : undefined,
    rows: [{ size, run: 'estimate', verdict: 'undecided', use, chosen: fits, nodes }],
    estimate,
    growth: growth?.curve([
      { label: 'this cluster', nodes },
      {
        label: 'limit with margin',
        nodes: growth.largest((limit) => limit.remedy !== undefined || holds(limit)),
        isLimit: true,
      },
    ]),
  };
}

function isRaised({ settings = [] }: Candidate, remedy: Remedy): boolean {
  return settings.some(({ setting }) => setting === remedy.setting);
}

/** The limits that a passing run must keep. Of the settings, only a rate limit hides demand. */
function overrulingLimits(demand: ClusterDemand, plan: Candidate, basis: Basis): readonly Limit[] {
  const { scenario, headroom, managed } = basis;
  if (managed !== undefined) {
    const { tier, fits } = planTier(managed, plan.demand, scenario, basis);
    return fits ? limitsOn(demand, { ...basis, tier }) : [];
  }
  return limitsOn(demand, { scenario, headroom }).filter(({ kind, remedy }) => {
    if (kind === 'disk') return plan.size.disk !== diskProfiles(basis).at(-1);
    return remedy === undefined || (kind === 'qps' && !isRaised(plan, remedy));
  });
}

function attemptOn(plan: Candidate, basis: Basis, options: SizeOptions): Promise<Outcome> {
  const { hosts, cores, memoryGiB, disk } = plan.size;
  const whole: ReadScenario = (set) => scenarioOn(plan, basis, set, hosts);
  const isCluster = basis.goal.kubernetes !== null;
  const scenario = whole([]);
  const steady = {
    scenario: scenarioOn(plan, basis),
    label: `confirm, ${hosts} x ${cores} cores, ${memoryGiB} GiB, ${disk}`,
    length: 'full' as const,
    tolerance: basis.model ? NOISE : 1,
    limitsOf: (demand: ClusterDemand) => overrulingLimits(demand, plan, { ...basis, scenario }),
  };
  // A provider runs the hosts of a managed control plane, and their failovers.
  const faults = isCluster && basis.managed === undefined ? { whole } : {};
  const budget = isCluster ? { seeds: options.seeds ?? 1, eventsMax: CLUSTER_EVENTS_MAX } : {};
  const subject = { steady, ...faults, recoverySeconds: () => plan.recoverySeconds };
  return simulatePlan(subject, { ...options, ...budget });
}

/**
 * Adds the settings that the passing run came too close to. Raising them needs no further run.
 * Without an estimate, that run is also the best measure of the demand.
 */
function settled(plan: Candidate, demand: ClusterDemand, basis: Basis): Candidate {
  const measured = candidateFor(demand, basis, plan.size);
  const near = measured.limits.filter(
    ({ remedy, withMargin, value }) => withMargin > NOISE * value && !isRaised(plan, remedy!),
  );
  return {
    ...(basis.model ? plan : measured),
    limits: [...plan.limits, ...near],
    settings: [...plan.settings!, ...near.map(({ remedy }) => remedy!)],
  };
}

/** Too few workers only delay work, as does a rate limit that creates and deletes stay within. */
function exceededBy({ limits }: Candidate, { ownsSettings }: Basis): SizeAnswer['exceeded'] {
  return limits.filter(
    ({ kind, required, value }) => ownsSettings && kind !== 'workers' && required > value,
  );
}

function confirmed(attempts: readonly Attempt<Candidate>[], basis: Basis): SizeAnswer {
  const last = attempts[attempts.length - 1];
  const { failovers = [], diagnosis } = last;
  const { summary, scenario } = last.judged!;
  const plan =
    last.verdict === 'good' ? settled(last.plan, demandOf(last.judged!), basis) : last.plan;
  const found = unconfirmed({ ...plan, peak: withSimulatedPeak(plan.peak, failovers) }, basis);
  const verdict = found.verdict === 'bad' ? 'bad' : last.verdict;
  const rows = attempts.map((one) => ({
    ...rowOf(one.judged!, one.plan.size, 'full'),
    ...(one.verdict === 'bad' && { verdict: one.verdict }),
    chosen: one === last && verdict === 'good',
  }));
  return {
    ...found,
    ...{ verdict, isEstimate: undefined, rows, use: rows[rows.length - 1].use },
    ...{ failovers, diagnosis, forecast: forecastOf(summary, scenario), causes: summary.causes },
    exceeded: exceededBy(plan, basis),
    fullest: bottlenecksOf(summary, scenario)[0] ?? null,
    missed: summary.thresholds.filter((threshold) => threshold.verdict !== 'pass'),
    missingPods: missingPods(summary),
    seeds: scenario.replications,
    seconds: scenario.horizonNs / NS_PER_S,
  };
}

/** The estimate, or the reason why the cluster has none. It makes no run at full size. */
export async function estimateSize(
  read: ReadScenario,
  options: SizeOptions,
): Promise<SizeAnswer | string> {
  const basis = await basisOf(read, options);
  const demand = basis.model && demandAt(basis.model, nodeCount(basis.goal));
  return demand ? unconfirmed(candidateFor(demand, basis), basis) : basis.declined!;
}

/** `onEstimate` gets the estimate, or the reason why a cluster has none, before the full runs. */
export async function findSize(
  read: ReadScenario,
  options: SizeOptions,
  onEstimate?: (estimate: SizeAnswer | string) => void,
): Promise<SizeAnswer> {
  const basis = await basisOf(read, options);
  const { model, goal, declined } = basis;
  if (declined && !model && (goal.kubernetes !== null || options.estimate)) onEstimate?.(declined);
  const large = largeHosts(basis);
  const probe = model
    ? undefined
    : await measureOnce(withoutQuotas(scenarioOn(large, basis)), options);
  const first = candidateFor(probe ? demandOf(probe) : demandAt(model!, nodeCount(goal)), basis);
  const estimate = unconfirmed(first, basis);
  if (estimate.verdict === 'bad' || (model && options.estimate)) return estimate;
  if (!first.fits || (model && first.demand.pods > CONFIRMED_PODS_MAX))
    return { ...estimate, verdict: 'undecided', exceeded: exceededBy(first, basis) };
  if (model) onEstimate?.(estimate);
  const revise = (failed: Attempt<Candidate>) => revised(failed, basis.scenario, basis);
  // What failed on large hosts would fail again on smaller ones.
  const start =
    probe?.verdict === 'bad' &&
    revise({ plan: first, ...probe, diagnosis: probe.summary.diagnosis });
  const isSetting = start && start.size === first.size;
  const attempt = (plan: Candidate) => attemptOn(plan, basis, options);
  const attempts = await confirm(isSetting ? start : first, attempt, revise);
  const found = confirmed(attempts, basis);
  const measured = probe ? [rowOf(probe, large.size, 'probe')] : [];
  const asked = when(options.estimate, `No estimate: ${declined}.`);
  const warnings = [...asked, ...(found.warnings ?? [])];
  return { ...found, warnings, estimate: estimate.estimate, rows: [...measured, ...found.rows] };
}
