/** Ranks the inputs of a profile by how far they move a plan, if each is half or twice as large. */

import { clusterOf } from '../../explain/demand/lookups.ts';
import { PRODUCTION_PROFILES } from '../../scenario/fields/production.ts';
import { CRD } from '../../scenario/kubernetes/production-facts.ts';
import { readProduction } from '../../scenario/kubernetes/profile-use.ts';
import { demandOfChanged } from '../demand/changed-demand.ts';
import { profileOf } from '../other-profiles.ts';
import { type Basis, pricedFor } from './basis.ts';
import { weightOf } from './hosts.ts';
import type { ChangedPlan, InputName, PlanInput } from './result.ts';
import type { Candidate } from './revise.ts';

const INPUTS: readonly InputName[] = [
  'podsPerNode',
  'podSize',
  'podLifetime',
  'crds',
  'operators',
  'helmReleaseSize',
];

function swingOf({ halved, doubled }: PlanInput): number {
  return Math.abs(weightOf(doubled.needed) - weightOf(halved.needed));
}

export function rankedInputs({ demand }: Candidate, basis: Basis): PlanInput[] {
  const scenario = basis.goal;
  const profile = profileOf(scenario);
  if (profile === undefined || basis.managed) return [];
  const production = readProduction(clusterOf(scenario).written.production);
  const builtIn = readProduction(PRODUCTION_PROFILES[profile]);
  const planWith = (name: InputName, factor: number): ChangedPlan => {
    const changed = { ...production, [name]: factor * production[name] };
    const [from, to] = [production, changed].map((one) => ({ scenario, production: one }));
    return pricedFor(demandOfChanged(demand, from, to), basis);
  };
  return INPUTS.filter((name) => production[name] > 0 && production[name] < Infinity)
    .map((name) => ({
      name,
      value: production[name],
      ...(name === 'crds' && { each: { versions: CRD.versions, schemaBytes: CRD.schemaBytes } }),
      isAssumed: production[name] === builtIn[name],
      halved: planWith(name, 0.5),
      doubled: planWith(name, 2),
    }))
    .sort((a, b) => swingOf(b) - swingOf(a));
}
