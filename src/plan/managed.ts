/** Compares a cluster's demand with the published limits of a managed control plane. */

import { UserError } from '../host/user-error.ts';
import type { Scenario } from '../scenario/index.ts';
import { countOf, countsBy } from './demand/counts.ts';
import type { ClusterDemand } from './demand/demand.ts';
import { holds, type Limit, limitOf } from './limits.ts';
import { clusterOf } from './lookups.ts';
import { MODEL_ERROR, marginOf } from './margin.ts';
import {
  BEYOND_TIERS,
  type ManagedProvider,
  type ManagedUse,
  type PublishedLimit,
  type Tier,
  tiersOf,
} from './providers/index.ts';

export interface ManagedLimit
  extends Limit,
    Pick<PublishedLimit, 'reduce' | 'condition' | 'source'> {
  /** The smallest larger tier that publishes more. */
  readonly liftedBy?: string;
  /** Set if this tier publishes no figure. `value` is then that of this larger tier. */
  readonly boundedBy?: string;
}

export interface ManagedPlan {
  readonly provider: ManagedProvider;
  readonly tier: string;
  readonly note?: string;
  /** False if the cluster exceeds this tier. Unless a tier was given, it is then the largest. */
  readonly fits: boolean;
  /** Fullest first. */
  readonly limits: readonly ManagedLimit[];
  /** The quantities for which this tier publishes no limit, with the cluster's use. */
  readonly unknown: readonly Pick<Limit, 'name' | 'unit' | 'demand'>[];
  /** Whether a gap of the import widens the margin. */
  readonly hasGap: boolean;
  /** What to do if no tier is large enough. */
  readonly beyond: string;
}

/** Requests arrive at random, so the seats in use exceed their mean by a few deviations. */
const DEVIATIONS = 3;
/** The scenario states these, so they get neither a margin nor headroom. */
const COUNTED: readonly (keyof ManagedUse)[] = [
  'nodes',
  'pods',
  'secrets',
  'services',
  'endpoints',
];

function useOf(demand: ClusterDemand): Required<ManagedUse> {
  const types = countsBy(demand, 'stored');
  const objects = (type: string): number => types.find(({ detail }) => detail === type)?.count ?? 0;
  const { memory } = demand.components['kube-apiserver'];
  const seats = countOf(demand, 'seats') + DEVIATIONS * Math.sqrt(countOf(demand, 'seats'));
  return {
    ...{ nodes: demand.nodes, pods: demand.pods, databaseBytes: demand.databaseBytes },
    largestTypeBytes: Math.max(0, ...types.map(({ amount }) => amount)),
    watches: memory.find(({ cause }) => cause === 'watches')?.count ?? 0,
    // Each request in flight holds at least one seat.
    ...{ seats, mutatingInFlight: seats, readOnlyInFlight: seats },
    podsScheduledPerSecond: countOf(demand, 'pod rate'),
    podsCreatedPerSecond: countOf(demand, 'pod rate'),
    ...{ secrets: objects('secrets'), services: objects('services') },
    endpoints: countOf(demand, 'endpoints'),
  };
}

function planOn(
  [tier, ...larger]: readonly Tier[],
  demand: ClusterDemand,
  scenario: Scenario,
  headroom: number,
): Omit<ManagedPlan, 'provider' | 'beyond'> {
  const use = useOf(demand);
  // Published clusters say nothing on these sizes, so only an import's gap widens their margin.
  const { hasGap, memory } = marginOf('kube-apiserver', scenario, demand);
  const sizeMargin = hasGap ? memory : MODEL_ERROR.memory;
  const limits = tier.limits.flatMap((own): ManagedLimit[] => {
    const { quantity, label: name, unit } = own;
    const above = larger.flatMap(({ name: tierName, limits }) =>
      limits.flatMap((one) =>
        one.quantity === quantity && one.value ? { tierName, ...one, value: one.value } : [],
      ),
    );
    // A tier that publishes no figure cannot hold more than a larger tier that does.
    const { value, reduce, condition, source } = own.value === null ? (above[0] ?? own) : own;
    if (value === null) return [];
    const margin = unit === 'bytes' || quantity === 'watches' ? sizeMargin : MODEL_ERROR.cpu;
    const factor = COUNTED.includes(quantity) ? 1 : margin / (1 - headroom);
    const used = use[quantity];
    return [
      {
        ...limitOf({ kind: 'published', name, unit }, value, used, used * factor),
        ...{ reduce, condition, source },
        liftedBy: above.find((one) => one.value > value)?.tierName,
        boundedBy: own.value === null ? above[0].tierName : undefined,
      },
    ];
  });
  limits.sort((a, b) => b.withMargin / b.value - a.withMargin / a.value);
  const unknown = tier.limits.flatMap(({ value, label: name, unit, quantity }) =>
    value === null ? { name, unit, demand: use[quantity] } : [],
  );
  return { tier: tier.name, note: tier.note, fits: limits.every(holds), limits, unknown, hasGap };
}

/** Plans on the named tier, or else on the smallest that holds the demand. */
export function planTier(
  provider: ManagedProvider,
  demand: ClusterDemand,
  scenario: Scenario,
  { headroom, tier }: { readonly headroom: number; readonly tier?: string },
): ManagedPlan {
  const tiers = tiersOf(provider, { version: clusterOf(scenario).version, nodes: demand.nodes });
  const plans = tiers.map((_, i) => planOn(tiers.slice(i), demand, scenario, headroom));
  const found =
    tier === undefined
      ? (plans.find(({ fits }) => fits) ?? plans.at(-1))
      : plans.find((plan) => plan.tier.toLowerCase() === tier.toLowerCase());
  if (found !== undefined) return { provider, ...found, beyond: BEYOND_TIERS[provider] };
  throw new UserError({
    code: 'WT8041',
    message: `--tier: ${provider} has no tier '${tier}' for this Kubernetes version`,
    path: '',
    hint: `Use one of: ${tiers.map(({ name }) => `'${name}'`).join(', ')}.`,
  });
}
