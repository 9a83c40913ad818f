/**
 * Computes what piles up under a cluster's load, by Little's law: the objects of a source are its
 * rate times the time for which each is kept. docs/models/uptime.md lists the sources.
 */

import { NS_PER_S } from '../../engine/core/index.ts';
import {
  DEFAULT_HISTORY,
  isCustomResource,
  isServedFromMemory,
  type Labels,
  type ResourceName,
  runsThroughout,
} from '../../spec/objects/index.ts';
import type {
  KubernetesScenario,
  LoadScenario,
  ObjectSetScenario,
  PodTemplateScenario,
  RequestsScenario,
} from '../../spec/scenario/index.ts';
import { storedAs } from './idle-objects.ts';
import { CHURNED_BYTES } from './loads.ts';
import { resourceOf } from './objects.ts';
import { rolloutSets } from './rollout-order.ts';
import { agentMembers, cronPeriodNs, jobRunNs, type SteadyWrite } from './steady-writes.ts';

/** The field of the scenario that decides how long a source's objects are kept. */
export interface Retention {
  readonly list: 'load' | 'objects' | 'agents' | 'accumulation' | 'kubeAPIServer';
  /** The path within the list's entry. */
  readonly field: string;
  /** Tells apart object sets of one name. */
  readonly setKind?: string;
  /** The time for which an object is in use. No retention shortens it. */
  readonly activeSeconds: number;
  /** Set if the field is a number: each unit keeps an object this much longer. */
  readonly stepSeconds?: number;
}

export interface Stock {
  /** The name of the load, object set or agent. */
  readonly source: string;
  readonly resource: ResourceName;
  /** The resource, or the name of a custom kind. */
  readonly kind: string;
  readonly bytes: number;
  readonly perSecond: number;
  /** The objects that exist when the load begins. */
  readonly initial?: number;
  /** The age at which an object is deleted; Infinity = never. */
  readonly keptSeconds: number;
  /** Only for finished pods: the age at which they finish. */
  readonly finishedSeconds?: number;
  /** A run makes the objects up to this age itself. */
  readonly simulatedSeconds: number;
  readonly retention?: Retention;
  /** An object's namespace is this, with a number if `namespaces` is set. */
  readonly namespace?: string;
  readonly namespaces?: number;
  readonly labels?: Labels;
}

type Growth = Pick<Stock, 'initial' | 'perSecond' | 'keptSeconds' | 'finishedSeconds'>;
type Flow = Omit<Stock, 'resource' | 'kind' | 'bytes'>;
interface RunTimes {
  readonly warmupNs: number;
  readonly horizonNs: number;
}

export function kindOf(resource: ResourceName, name: string): string {
  return isCustomResource(resource) ? name : resource;
}

/** The number of objects after the load has run for this long. */
export function stockAt(stock: Growth, seconds: number): number {
  const { perSecond, keptSeconds, finishedSeconds = 0, initial = 0 } = stock;
  if (!(perSecond > 0)) return initial;
  const made = (age: number): number => perSecond * Math.max(0, age - finishedSeconds);
  return Math.min(initial + made(seconds), Math.max(initial, made(keptSeconds)));
}

/** The number of finished pods at which the stocks settle. */
export function finishedPods(stocks: readonly Growth[]): number {
  const finished = stocks.filter(({ finishedSeconds }) => finishedSeconds !== undefined);
  return Math.round(finished.reduce((sum, one) => sum + stockAt(one, Infinity), 0));
}

function stock(flow: Flow, resource: ResourceName, bytes: number, name = flow.source): Stock {
  return { ...flow, resource, kind: kindOf(resource, name), bytes };
}

/** A workload of `pods` pods, and its ReplicaSet if it is a Deployment. */
function workloadStocks(
  workload: Stock,
  template: PodTemplateScenario | null,
  pods: number,
): Stock[] {
  const { resource, bytes, perSecond, keptSeconds, retention } = workload;
  if (template === null) return [workload];
  const all = stock(
    { ...workload, labels: template.labels, perSecond: perSecond * pods },
    'pods',
    template.bytes,
  );
  if (resource === 'pods') return [all];
  if (resource === 'deployments') return [workload, stock(workload, 'replicasets', bytes), all];
  if (resource !== 'jobs') return [workload, all];
  const finishedSeconds = Math.min(keptSeconds, retention?.activeSeconds ?? Infinity);
  return [workload, { ...all, keptSeconds: finishedSeconds }, { ...all, finishedSeconds }];
}

function placeOf({ name, namespace, namespaces }: ObjectSetScenario) {
  return { source: name, namespace, ...(namespaces > 1 && { namespaces }) };
}

/** The most that exist at once, which is just after a schedule. */
function cronJobStocks(set: ObjectSetScenario, { horizonNs }: RunTimes): Stock[] {
  const periodNs = cronPeriodNs(set);
  if (periodNs === Infinity || set.template === null) return [];
  const stepSeconds = periodNs / NS_PER_S;
  const runNs = jobRunNs(set.template, set);
  const isReplaced = set.concurrencyPolicy === 'Replace' && runNs > periodNs;
  const active = isReplaced ? 1 : Math.max(1, Math.ceil(runNs / periodNs));
  const history = isReplaced ? 0 : (set.successfulJobsHistoryLimit ?? DEFAULT_HISTORY.jobs);
  const kept = Math.min(active + history, Math.ceil((runNs + set.ttlAfterFinishedNs) / periodNs));
  const { spreadNs = 0 } = set.due ?? set;
  const firedShare = Math.max(0, horizonNs - (set.due?.phaseNs ?? 0)) / Math.max(1, spreadNs);
  const field = 'successfulJobsHistoryLimit';
  const flow: Flow = {
    ...placeOf(set),
    perSecond: set.copies / stepSeconds,
    keptSeconds: kept * stepSeconds,
    simulatedSeconds:
      Math.max(Math.min(1, firedShare), Math.floor(horizonNs / periodNs)) * stepSeconds,
    retention: {
      list: 'objects',
      setKind: set.kind,
      field,
      activeSeconds: active * stepSeconds,
      stepSeconds,
    },
  };
  return workloadStocks(stock(flow, 'jobs', set.bytes), set.template, set.completions);
}

/** A namespace that lists ReplicaSets without pods has stated its history already. */
function oldReplicaSets(
  { podsPerSecond, only }: Extract<LoadScenario, { kind: 'rollouts' }>,
  objects: readonly ObjectSetScenario[],
  simulatedSeconds: number,
): Stock[] {
  const stated = new Set(
    objects.flatMap((set) =>
      set.kind === 'ReplicaSet' && set.replicas === 0 ? set.namespace : [],
    ),
  );
  const sets = rolloutSets(objects, podsPerSecond, only);
  const stepSeconds = sets.reduce((sum, set) => sum + set.copies * set.replicas, 0) / podsPerSecond;
  const field = 'revisionHistoryLimit';
  return sets
    .filter(({ namespace }) => !stated.has(namespace))
    .map((set) => {
      const flow: Flow = {
        ...placeOf(set),
        perSecond: set.copies / stepSeconds,
        keptSeconds: (set[field] ?? DEFAULT_HISTORY.revisions) * stepSeconds,
        simulatedSeconds,
        retention: { list: 'objects', setKind: set.kind, field, activeSeconds: 0, stepSeconds },
      };
      return stock(flow, 'replicasets', set.bytes);
    });
}

/** A load that starts after the warm-up, or that stops, has no past. */
function simulatedSecondsOf(load: LoadScenario, times: RunTimes): number {
  const isSteady = runsThroughout(load, times.warmupNs, times.horizonNs);
  return isSteady ? (times.horizonNs - load.startNs) / NS_PER_S : Infinity;
}

function loadStocks(load: LoadScenario, { objects }: KubernetesScenario, times: RunTimes): Stock[] {
  const simulatedSeconds = simulatedSecondsOf(load, times);
  const lastsNs = load.stopNs - load.startNs;
  const source = load.measuredAs ?? load.name;
  if (load.kind === 'rollouts' && load.stopNs >= times.horizonNs)
    return oldReplicaSets(load, objects, simulatedSeconds);
  if (load.kind === 'create') {
    const { set } = load;
    const perSecond = Math.min(load.ratePerSecond, load.qps, set.copies);
    const runNs = set.kind === 'Job' && set.template ? jobRunNs(set.template, set) : Infinity;
    const keptNs = Math.min(lastsNs, runNs + set.ttlAfterFinishedNs);
    const field = 'create.ttlSecondsAfterFinished';
    const flow: Flow = {
      source,
      perSecond,
      simulatedSeconds: Infinity,
      keptSeconds: Math.min(set.copies / perSecond, keptNs / NS_PER_S),
      ...(runNs < Infinity && {
        retention: { list: 'load', field, activeSeconds: runNs / NS_PER_S, stepSeconds: 1 },
      }),
    };
    const pods = set.kind === 'Job' ? set.completions : set.replicas;
    return workloadStocks(
      stock(flow, resourceOf(set).name, set.bytes, set.name),
      set.template,
      pods,
    );
  }
  if (load.kind !== 'churn') return [];
  const { template, replicas, namespaces, asJobs } = load;
  const activeSeconds = asJobs ? jobRunNs(template) / NS_PER_S : 0;
  const flow: Flow = {
    source,
    namespace: load.name,
    namespaces,
    simulatedSeconds: load.simulated ? load.simulated.lifetimeNs / NS_PER_S : simulatedSeconds,
    perSecond: load.podsPerSecond / replicas,
    keptSeconds: Math.min(load.lifetimeNs, lastsNs) / NS_PER_S,
    retention: { list: 'load', field: 'churn.lifetime', activeSeconds },
  };
  return workloadStocks(
    stock(flow, asJobs ? 'jobs' : 'deployments', CHURNED_BYTES),
    template,
    replicas,
  );
}

/** The requests of loads and agents. Each flow's `keptSeconds` is how long they are sent. */
function requestFlows(
  kubernetes: KubernetesScenario,
  times: RunTimes,
): (readonly [RequestsScenario, Flow])[] {
  const ofLoads = kubernetes.load.flatMap((load) => {
    if (load.kind !== 'requests' || load.stretches !== undefined) return [];
    const flow: Flow = {
      source: load.name,
      perSecond: Math.min(load.ratePerSecond, load.qps),
      keptSeconds: (load.stopNs - load.startNs) / NS_PER_S,
      simulatedSeconds: simulatedSecondsOf(load, times),
      retention: { list: 'load', field: 'requests.lifetime', activeSeconds: 0 },
    };
    return [[load, flow] as const];
  });
  const ofAgents = kubernetes.agents.flatMap((agent) =>
    (agent.calls ?? []).map((call, i) => {
      const flow: Flow = {
        source: agent.name,
        perSecond: call.ratePerSecond * agentMembers(agent, kubernetes),
        keptSeconds: Infinity,
        simulatedSeconds: agent.start ? Infinity : times.horizonNs / NS_PER_S,
        retention: { list: 'agents', field: `calls.${i}.lifetime`, activeSeconds: 0 },
      };
      return [call, flow] as const;
    }),
  );
  return [...ofLoads, ...ofAgents].filter(([call]) => !call.dryRun && !isServedFromMemory(call));
}

/** Deletes take from all creates of their resource that have no lifetime, in proportion. */
function requestStocks(kubernetes: KubernetesScenario, times: RunTimes): Stock[] {
  const flows = requestFlows(kubernetes, times);
  return flows.flatMap(([{ verb, resource, bytes, only, lifetimeNs }, flow]) => {
    if (verb !== 'create' || resource === 'events') return [];
    const made = stock(flow, storedAs(resource), bytes, only);
    if (kubernetes.accumulation?.some((one) => kindOf(one.resource, one.name) === made.kind))
      return [];
    if (lifetimeNs !== undefined)
      return { ...made, keptSeconds: Math.min(flow.keptSeconds, lifetimeNs / NS_PER_S) };
    const rateOf = (wanted: string): number =>
      flows
        .filter(([one]) => one.verb === wanted && !one.lifetimeNs)
        .filter(([one]) => one.resource === resource || one.alsoOn?.includes(resource))
        .reduce(
          (sum, [, one]) => sum + (one.keptSeconds < flow.keptSeconds ? 0 : one.perSecond),
          0,
        );
    return {
      ...made,
      perSecond: flow.perSecond * (1 - rateOf('delete') / rateOf('create')),
      keptSeconds: Math.min(flow.keptSeconds, 1 / rateOf('deletecollection')),
    };
  });
}

function eventStock(
  { apiServer }: KubernetesScenario,
  writes: readonly SteadyWrite[],
  times: RunTimes,
): Stock {
  const events = writes.filter(({ resource }) => resource === 'events');
  const flow: Flow = {
    source: 'kube-apiserver',
    perSecond: events.reduce((sum, { creates }) => sum + creates, 0),
    keptSeconds: apiServer.eventTtlNs / NS_PER_S || Infinity,
    simulatedSeconds: times.horizonNs / NS_PER_S,
    retention: { list: 'kubeAPIServer', field: 'extraArgs.event-ttl', activeSeconds: 0 },
  };
  const bytes = events.reduce((sum, one) => sum + one.creates * one.bytes, 0) / flow.perSecond;
  return stock(flow, 'events', Math.round(bytes));
}

/** The pod garbage collector deletes the oldest finished pods beyond its threshold. */
function withPodCollection(stocks: Stock[], threshold: number): Stock[] {
  const spanOf = (one: Stock): number => one.keptSeconds - (one.finishedSeconds ?? 0);
  const finished = stocks.filter((one) => one.finishedSeconds !== undefined && one.perSecond > 0);
  let perSecond = finished.reduce((sum, one) => sum + one.perSecond, 0);
  let left = threshold;
  for (const shortest of finished.sort((a, b) => spanOf(a) - spanOf(b))) {
    if (perSecond * spanOf(shortest) > left) {
      return stocks.map((one) => ({
        ...one,
        keptSeconds: Math.min(
          one.keptSeconds,
          (one.finishedSeconds ?? Infinity) + left / perSecond,
        ),
      }));
    }
    left -= shortest.perSecond * spanOf(shortest);
    perSecond -= shortest.perSecond;
  }
  return stocks;
}

export function stocksOf(
  kubernetes: KubernetesScenario,
  times: RunTimes,
  writes: readonly SteadyWrite[],
): Stock[] {
  const { load, objects, accumulation = [], controllerManager } = kubernetes;
  const stated = accumulation.map(({ name, resource, perSecond, stored, bytes, lifetimeNs }) => {
    const retention = { list: 'accumulation', field: 'lifetime', activeSeconds: 0 } as const;
    const keptSeconds = lifetimeNs / NS_PER_S;
    return stock(
      {
        source: name,
        initial: stored,
        perSecond,
        keptSeconds,
        simulatedSeconds: 0,
        retention,
        ...(resource === 'pods' && { finishedSeconds: 0 }),
      },
      resource,
      bytes,
    );
  });
  const stocks = [
    ...load.flatMap((one) => loadStocks(one, kubernetes, times)),
    ...objects.flatMap((set) => cronJobStocks(set, times)),
    ...requestStocks(kubernetes, times),
    ...stated,
    eventStock(kubernetes, writes, times),
  ].filter((one) => stockAt(one, Infinity) > 0);
  const { disabledControllers, terminatedPodGcThreshold: threshold } = controllerManager;
  const collects =
    threshold > 0 && !disabledControllers.includes('pod-garbage-collector-controller');
  return collects ? withPodCollection(stocks, threshold) : stocks;
}
