/** The demand that `size` plans for, and what follows from a plan for it. */
import type { Scenario } from '../../../../spec/scenario/index.ts';
import type { StoreForecast } from '../../../analyze/cluster/store-forecast.ts';
import type { ReadScenario } from '../../../assess/study.ts';
import { podCount } from '../../../scenario/derived/counts.ts';
import { CONFIRMED_PODS_MAX } from '../confirm.ts';
import { type Decline, isDecline, whyNotScaled, whyNotShrunk } from '../demand/declines.ts';
import type { ClusterDemand } from '../demand/demand.ts';
import { scaleModelOf, shrunkRuns } from '../demand/estimate.ts';
import type { ScaleModel } from '../demand/scale-model.ts';
import { type ManagedPlan, planTier } from '../limits/managed.ts';
import { storeOn } from '../limits/store.ts';
import { clusterOf } from '../lookups.ts';
import { type Least, planHosts } from './hosts.ts';
import {
  largeHosts,
  type SizeOptions,
  type SizeQuestion,
  scenarioOn,
  sizeQuestion,
  smallForms,
} from './question.ts';
import type { Candidate } from './revise.ts';

/** Where the demand comes from. */
type Source =
  | { readonly source: 'model'; readonly model: ScaleModel }
  /** The model is too low, but the cluster is too large to run. */
  | { readonly source: 'lower bound'; readonly model: ScaleModel; readonly decline: Decline }
  | { readonly source: 'run'; readonly decline: Decline };

/** `scenario` is on large hosts that are all up. */
export type Basis = SizeQuestion & Source & { readonly scenario: Scenario };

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

export function candidateFor(demand: ClusterDemand, basis: Basis, least?: Least): Candidate {
  return { ...planHosts(demand, basis.scenario, basis, least), demand, raised: [] };
}
