/**
 * Groups node pools into kube-proxy cohorts, which share one watch, one table and one set of
 * strata. With few pools, each is its own cohort. An imported cluster may have one group per node;
 * identically configured groups in a zone then form one cohort.
 */
import type { NodeGroupScenario } from '../../spec/scenario/index.ts';
import type { Neighbours } from './neighbours.ts';

/** Up to here a small pool beside a large one has speeds and rhythms of its own. */
const POOLS_APART_MAX = 32;

export interface ProxyPool {
  readonly name: string;
  readonly group: NodeGroupScenario;
  readonly zone: string;
  /** Nodes at the start. */
  readonly present: number;
  readonly neighbours: Neighbours;
}

export class ProxyCohort {
  /** Of each pool, the number that its first node has in the cohort. */
  readonly firstOf = new Map<ProxyPool, number>();
  nodes = 0;

  /** The proxies from `first` to before `end` take a core of their nodes, or free it. */
  sync(first: number, end: number, isSyncing: boolean): void {
    for (const [{ neighbours }, offset] of this.firstOf) {
      const from = Math.max(0, first - offset);
      const to = Math.min(neighbours.nodes, end - offset);
      if (from < to) neighbours.sync(from, to, isSyncing);
    }
  }
}

/** The cohort of each pool, in their order. */
export function proxyCohorts(pools: readonly ProxyPool[]): ProxyCohort[] {
  const cohorts = new Map<string, ProxyCohort>();
  return pools.map((pool) => {
    const { name, group, zone, present } = pool;
    // Nodes that join are numbered behind those of the start: of one pool.
    const isApart = pools.length <= POOLS_APART_MAX || group.joining > 0 || present === 0;
    const key = isApart ? name : JSON.stringify([zone, group.kubeProxy]);
    const cohort = cohorts.get(key) ?? new ProxyCohort();
    cohorts.set(key, cohort);
    cohort.firstOf.set(pool, cohort.nodes);
    cohort.nodes += present;
    return cohort;
  });
}
