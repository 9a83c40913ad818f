/** The events that a run is expected to take, and those that a study may spend. */

import { NS_PER_S } from '../../engine/core/index.ts';
import type { KubernetesScenario, LoadScenario, Scenario } from '../../spec/scenario/index.ts';
import { initialObjects, podsOfSet, totalNodes } from '../scenario/derived/counts.ts';
import { nominalHorizonNs } from '../scenario/derived/open-ended.ts';
import type { RunResult } from './result.ts';

// How many events the runs behind one answer may have. Unlike time, events are deterministic.

export const EVENTS = {
  /** With `replications: auto`, a search starts with one seed from this many events on. */
  small: 50_000,
  /** A run of more events takes seconds, and has enough samples for an interval of its own. */
  cheap: 500_000,
  /** Remedies may always have this many, as the time of a small scenario is mostly start-up. */
  remedies: 1.5e6,
  /** For the further seeds of a drill in which chance decides about the leases. */
  doubt: 2e6,
  /** For one size of a cluster, and at least for one run under a condition. */
  cluster: 5e6,
  /** A few minutes: for the causes of one failure, and for a search that grows a cluster. */
  inquiry: 20e6,
  /** For one value of any other search, and for all of them. */
  value: 40e6,
  search: 100e6,
} as const;

/** The search for causes may cost this many times the runs themselves. */
const INQUIRY_TIMES = 2;
/** Creating one initial object takes about as long as this many events. */
const EVENTS_PER_OBJECT = 10;

export function isCheap({ eventCount }: Pick<RunResult, 'eventCount'>): boolean {
  return eventCount <= EVENTS.cheap;
}

export function eventsOf(runs: readonly Pick<RunResult, 'eventCount'>[]): number {
  return runs.reduce((sum, { eventCount }) => sum + eventCount, 0);
}

export function setupEvents(scenario: Scenario): number {
  return EVENTS_PER_OBJECT * initialObjects(scenario);
}

/** The default budget for the reruns that explain these runs. */
export function budgetOf(scenario: Scenario, runs: readonly RunResult[]): number {
  const events = eventsOf(runs) + runs.length * setupEvents(scenario);
  return Math.min(EVENTS.inquiry, Math.max(EVENTS.remedies, INQUIRY_TIMES * events));
}

/** The largest cluster that a command takes. */
export const NODES_MAX = 100_000;

/** A cluster of more pods needs more memory than a workstation has. */
export const CONFIRMED_PODS_MAX = 500_000;

/** Roughly in events. A client without a rate sends about 200 requests per second. */
const COST = { run: 20_000, initialObject: 10, pod: 250, request: 20 } as const;
const PER_SECOND = { etcd: 400, kubernetes: 1000, node: 20, client: 200 * COST.request } as const;
/** In a drill, the canaries, the retries and the relists add to the load. */
const DRILL_FACTOR = 2;

function loadWork(load: LoadScenario, cluster: KubernetesScenario, seconds: number): number {
  if (load.kind === 'create') return COST.pod * podsOfSet(load.set, cluster.nodeGroups);
  if ('podsPerSecond' in load) return COST.pod * load.podsPerSecond * seconds;
  const rate = 'ratePerSecond' in load ? load.ratePerSecond : 0;
  return Number.isFinite(rate) ? COST.request * rate * seconds : 0;
}

/** The cost of one run. It only weighs the runs of a batch against each other. */
export function expectedWork(scenario: Scenario): number {
  const seconds = nominalHorizonNs(scenario) / NS_PER_S;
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
