/** Estimates the relative cost of runs, for the waiting time and the choice of threads. */

import { NS_PER_S } from '../../engine/core/index.ts';
import type { KubernetesScenario, LoadScenario, Scenario } from '../../spec/scenario/index.ts';
import { initialObjects, podsOfSet, totalNodes } from '../scenario/derived/counts.ts';
import { nominalHorizonNs } from '../scenario/derived/open-ended.ts';

/** Roughly in events. A client without a rate sends about 200 requests per second. */
const COST = { run: 20_000, initialObject: 10, pod: 250, request: 20 } as const;
const PER_SECOND = { etcd: 400, kubernetes: 1000, node: 20, client: 200 * COST.request } as const;
/** In a drill, the canaries, the retries and the relists add to the load. */
export const DRILL_FACTOR = 2;

function loadWork(load: LoadScenario, cluster: KubernetesScenario, seconds: number): number {
  if (load.kind === 'create') return COST.pod * podsOfSet(load.set, cluster.nodeGroups);
  if ('podsPerSecond' in load) return COST.pod * load.podsPerSecond * seconds;
  const rate = 'ratePerSecond' in load ? load.ratePerSecond : 0;
  return Number.isFinite(rate) ? COST.request * rate * seconds : 0;
}

/** The cost of one run, by default of the scenario's own length. */
export function expectedWork(
  scenario: Scenario,
  seconds: number = nominalHorizonNs(scenario) / NS_PER_S,
): number {
  const { workload, kubernetes } = scenario;
  let work = PER_SECOND.etcd * seconds;
  for (const { ratePerSecond, clients } of workload)
    work += (COST.request * ratePerSecond + PER_SECOND.client * clients) * seconds;
  if (kubernetes === null) return work;
  work += COST.run + COST.initialObject * initialObjects(scenario);
  work += (PER_SECOND.kubernetes + PER_SECOND.node * totalNodes(kubernetes.nodeGroups)) * seconds;
  for (const load of kubernetes.load) work += loadWork(load, kubernetes, seconds);
  return kubernetes.canaries ? DRILL_FACTOR * work : work;
}
