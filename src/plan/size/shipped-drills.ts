/**
 * The drills of the built-in profiles, which need no run. Each size of hosts has those of the most
 * nodes that a plan puts on it, and fewer nodes on the same hosts survive them too.
 */

import { hashText } from '../../../engine/core/index.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import { fromTaggedJson } from '../../run/result-codec.ts';
import { MODEL_REVISION } from '../../run/version.ts';
import { canonicalScenario } from '../../scenario/derived/canonical.ts';
import type { SimulatedDrill } from '../failover.ts';
import { profileOf } from '../other-profiles.ts';
import type { Basis } from './basis.ts';
import { HOST_SIZES, type HostPlan } from './hosts.ts';
import { scenarioOn } from './question.ts';

export interface DrilledCluster extends Pick<HostPlan, 'size' | 'disk'> {
  readonly profile: string;
  readonly nodes: number;
}

export interface ShippedDrills extends DrilledCluster {
  readonly key: string;
  /** As tagged JSON. */
  readonly failovers: unknown;
}

/** Identifies all that the drills depend on, if the plan has these nodes and this disk. */
export function drillsKey(
  { settings }: HostPlan,
  basis: Basis,
  { nodes, size, disk }: DrilledCluster,
): string {
  const set = [`kubernetes.nodeGroups[0].count=${nodes}`];
  const scenario = scenarioOn({ size, disk, settings }, basis, set, size.hosts);
  return hashText(JSON.stringify([MODEL_REVISION, scenario.seed, canonicalScenario(scenario)]));
}

function standsFor(
  { profile, nodes, size }: DrilledCluster,
  plan: HostPlan,
  basis: Basis,
): boolean {
  const [own, drilled] = [plan.size, size].map(({ disk }) => HOST_SIZES.disks.indexOf(disk));
  return (
    profile === profileOf(basis.goal) &&
    nodes >= nodeCount(basis.goal) &&
    own >= drilled &&
    (['hosts', 'cores', 'memoryGiB'] as const).every((part) => size[part] === plan.size[part])
  );
}

/** Undefined unless the cluster is an unchanged profile, on the hosts that a plan gives it. */
export async function shippedDrills(
  plan: HostPlan,
  basis: Basis,
): Promise<SimulatedDrill[] | undefined> {
  if (plan.given || profileOf(basis.goal) === undefined) return undefined;
  const { default: all } = await import('./profile-drills.json', { with: { type: 'json' } });
  const found = (all as readonly ShippedDrills[]).find(
    (one) => standsFor(one, plan, basis) && one.key === drillsKey(plan, basis, one),
  );
  if (found === undefined) return undefined;
  const failovers = fromTaggedJson(found.failovers) as SimulatedDrill[];
  const isOwn = found.nodes === nodeCount(basis.goal);
  return isOwn ? failovers : failovers.map((one) => ({ ...one, nodes: found.nodes }));
}
