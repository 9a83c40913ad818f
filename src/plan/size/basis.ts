/** The demand that `size` plans for, and what follows from a plan for it. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { ClusterDemand } from '../../explain/demand/demand.ts';
import { clusterOf } from '../../explain/demand/lookups.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import type { StoreForecast } from '../../judge/cluster/store-forecast.ts';
import { CONFIRMED_PODS_MAX } from '../../run/budgets.ts';
import type { ReadScenario } from '../../run/study.ts';
import { podCount } from '../../scenario/derived/counts.ts';
import { costOf } from '../cost/cost.ts';
import { type Decline, isDecline, whyNotScaled, whyNotShrunk } from '../demand/declines.ts';
import { scaleModelOf, shippedModel } from '../demand/estimate.ts';
import { demandAt, type ScaleModel } from '../demand/scale-model.ts';
import { type ManagedPlan, planTier } from '../limits/managed.ts';
import { storeOn } from '../limits/store.ts';
import { withOtherProfiles } from '../other-profiles.ts';
import { type Least, planHosts } from './hosts.ts';
import {
  largeHosts,
  type SizeOptions,
  type SizeQuestion,
  scenarioOn,
  sizeQuestion,
  smallRunsOf,
} from './question.ts';
import { type ChangedPlan, type OtherSize, offerOf, orderedOf } from './result.ts';
import type { Candidate } from './revise.ts';

/** Where the demand comes from. */
type Source =
  | { readonly source: 'model'; readonly model: ScaleModel }
  /** The model is too low, but the cluster is too large to run. */
  | { readonly source: 'lower bound'; readonly model: ScaleModel; readonly decline: Decline }
  | { readonly source: 'run'; readonly decline: Decline };

/** `scenario` is on large hosts that are all up. */
type Asked = SizeQuestion & { readonly scenario: Scenario };

export type Basis = Asked & Source & { readonly others: readonly OtherSize[] };

export function askedOf(question: SizeQuestion): Asked {
  const hosts = largeHosts(question);
  return { ...question, scenario: scenarioOn(hosts, question, [], hosts.size.hosts) };
}

function otherSizes(question: SizeQuestion): Promise<OtherSize[]> {
  return withOtherProfiles(question.goal, async (setting) => {
    const read: ReadScenario = (set) => question.read([setting, ...set]);
    const { thresholds } = question.goal;
    const asked = askedOf({ ...question, read, goal: { ...read([]), thresholds } });
    const model = await shippedModel(smallRunsOf(asked));
    if (model === undefined) return undefined;
    const plan = candidateFor(demandAt(model, nodeCount(asked.goal)), asked);
    return {
      ...offerOf({ size: plan.size, plan, managed: tierOf(plan, asked) }),
      needed: plan.needed,
    };
  });
}

export async function basisOf(read: ReadScenario, options: SizeOptions): Promise<Basis> {
  const question = sizeQuestion(read, options);
  const { scenario } = askedOf(question);
  const canCompare = !question.contents && !whyNotShrunk(scenario);
  const asked = { ...question, scenario, others: canCompare ? await otherSizes(question) : [] };
  const model =
    whyNotShrunk(scenario) ?? (await scaleModelOf(smallRunsOf(question), scenario, options.study));
  if (isDecline(model)) return { ...asked, source: 'run', decline: model };
  const decline = whyNotScaled(model, scenario);
  if (decline === undefined) return { ...asked, source: 'model', model };
  return podCount(clusterOf(scenario)) <= CONFIRMED_PODS_MAX
    ? { ...asked, source: 'run', decline }
    : { ...asked, source: 'lower bound', model, decline };
}

export function tierOf({ demand }: Candidate, basis: Asked): ManagedPlan | undefined {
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

export function candidateFor(demand: ClusterDemand, basis: Asked, least?: Least): Candidate {
  return { ...planHosts(demand, basis.scenario, basis, least), demand, raised: [] };
}

/** What an estimate orders for another demand, in short. */
export function pricedFor(demand: ClusterDemand, basis: Asked): ChangedPlan {
  const plan = candidateFor(demand, basis);
  const offer = orderedOf({ size: plan.size, plan, managed: tierOf(plan, basis) });
  const cost = offer.fit === 'exceeds' ? undefined : costOf(offer, plan, basis);
  return { likely: plan.likely, needed: plan.needed, offer, cost };
}
