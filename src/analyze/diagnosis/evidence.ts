/** Collects the waits and refusals of one kind of work that missed, traced to limits. */
import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import { clientOfQueue, disabledController } from '../../../models/controllers/index.ts';
import type { MissedWork } from './cause.ts';
import { type PodQuery, slowPods } from './pod-waits.ts';
import {
  type LabelFilter,
  merged,
  type Refusal,
  type Selection,
  type Wait,
} from './wait-reader.ts';
import { dividing, type WaitTracer } from './wait-tracer.ts';

export interface Evidence {
  readonly work: MissedWork;
  /** The latency that the work should have had. */
  readonly limitNs: number;
  /** The limits that the work waited for, largest first. */
  readonly waits: readonly Wait[];
  /** Set if more work was refused than was slow. */
  readonly refusal: Refusal | null;
  /** When the work missed; empty if that is not known. */
  readonly whenNs: readonly number[];
}

/** The work queues that create and delete pods. */
const POD_QUEUES = [
  'deployment',
  'replicaset',
  'replicationcontroller',
  'statefulset',
  'daemonset',
  'job',
  'cronjob',
  'horizontalpodautoscaler',
];
const DELETION_QUEUES = [
  ...POD_QUEUES,
  'garbage_collector_attempt_to_delete',
  'namespace',
  'ttl_jobs_to_delete',
];
/** A step of a controller that takes this long can add up to an overdue pod. */
const SLOW_STEP_NS = 1e9;

export function evidenceOf(
  tracer: WaitTracer,
  work: MissedWork,
  limitNs: number,
  found: Selection,
): Evidence {
  const [refusal] = found.refusals;
  const isRefused = refusal !== undefined && 2 * refusal.count >= found.count;
  return {
    work,
    limitNs,
    waits: tracer.trace(found),
    refusal: isRefused ? refusal : null,
    whenNs: found.whenNs,
  };
}

export interface RequestQuery {
  readonly profile: 'calls' | 'etcd requests';
  readonly matches: LabelFilter;
  readonly slowNs: number;
  /** Whether failed requests count. A latency metric has only the others. */
  readonly failures: boolean;
  /** Kinds of places that the metric does not measure. */
  readonly without?: readonly string[];
}

export function requestEvidence(
  tracer: WaitTracer,
  work: MissedWork,
  query: RequestQuery,
): Evidence {
  const { profile, matches, slowNs, failures, without = [] } = query;
  const found = tracer.reader.selectNear(profile, matches, slowNs);
  const waits = found.waits.filter(({ kind }) => !without.includes(kind));
  // The API server passes etcd's refusal on as an internal error.
  const inEtcd = profile === 'calls' && found.count === 0 && found.refusals.length === 0;
  const { refusals } = inEtcd
    ? tracer.reader.select('etcd requests', ({ workload }) => workload === '')
    : found;
  return evidenceOf(tracer, work, slowNs, { ...found, waits, refusals: failures ? refusals : [] });
}

/** A disabled controller has no waits. It explains missing work if nothing else does. */
function waitsForDisabled({ scenario }: WaitTracer, queues: readonly string[], ns: number): Wait[] {
  const disabled = scenario.kubernetes?.controllerManager.disabledControllers ?? [];
  const names = queues.flatMap((queue) => disabledController(disabled, queue) ?? []);
  return names.map((name) => ({ kind: 'disabled-controller', name, ns, meanNs: ns }));
}

/** What keeps controllers, and the loads that create their objects, from acting in time. */
export function controllerEvidence(
  tracer: WaitTracer,
  work: MissedWork,
  queues: readonly string[],
): Evidence {
  const { reader, scenario } = tracer;
  const loads = (scenario.kubernetes?.load ?? [])
    .filter(({ kind }) => kind !== 'requests' && kind !== 'watches' && kind !== 'kubectl')
    .map(({ name }) => `load/${name}`);
  const clients = [...loads, ...queues.map(clientOfQueue)];
  const keys = reader.selectNear('keys', ({ name }) => queues.includes(name), SLOW_STEP_NS);
  const sent = reader.select('calls', ({ client }) => loads.includes(client), SLOW_STEP_NS);
  const writes = reader.select(
    'calls',
    ({ client, resource }) => clients.includes(client) && resource !== 'events',
    Infinity,
  );
  const [refusal = null] = writes.refusals;
  const waits = [...tracer.trace(keys), ...tracer.trace(sent)];
  const whenNs = [...keys.whenNs, ...sent.whenNs, ...writes.whenNs];
  const found =
    waits.length > 0 ? merged(waits) : waitsForDisabled(tracer, queues, WORK_DEADLINE_NS);
  return { work, limitNs: WORK_DEADLINE_NS, waits: found, refusal, whenNs };
}

/** `missing` pods per run were never created, so they have no stages. */
export function podEvidence(
  tracer: WaitTracer,
  work: MissedWork,
  query: PodQuery,
  missing: number,
): Evidence {
  const { slowNs } = query;
  const slow = slowPods(tracer.reader, query);
  const pods =
    slow.count > 0 || missing > 0
      ? slow
      : slowPods(tracer.reader, { ...query, slowNs: slowNs / 2 });
  const uncreated = missing * tracer.reader.runs.length;
  const [upstream] = merged([
    ...pods.waits.filter(({ kind }) => kind === 'controllers'),
    // They are overdue, so each has waited longer than the limit.
    { kind: 'controllers', name: '', ns: uncreated * 1.5 * slowNs, meanNs: 1.5 * slowNs },
  ]);
  const own = tracer.traceAll(pods.waits.filter(({ kind }) => kind !== 'controllers'));
  if (upstream === undefined)
    return { work, limitNs: slowNs, waits: own, refusal: null, whenNs: pods.whenNs };
  const controllers = controllerEvidence(tracer, work, POD_QUEUES);
  return {
    work,
    limitNs: slowNs,
    waits: merged([...own, ...dividing(upstream, controllers.waits)]),
    refusal: upstream.ns >= (own[0]?.ns ?? 0) ? controllers.refusal : null,
    whenNs: pods.count > 0 ? pods.whenNs : controllers.whenNs,
  };
}

/** Pods that started late. Unlike their start-up latency, this includes the wait to be created. */
export function latePodEvidence(tracer: WaitTracer, work: MissedWork): Evidence {
  const { reader } = tracer;
  const slowNs = WORK_DEADLINE_NS;
  const query = { slowNs, fromRequest: true, unschedulable: true, everyStage: true };
  // The stages of a pod that a controller adds later begin at its creation.
  const lateSyncs =
    slowPods(reader, query).count > 0
      ? 0
      : reader.select('keys', ({ name }) => POD_QUEUES.includes(name), slowNs).count;
  return podEvidence(tracer, work, query, lateSyncs / reader.runs.length);
}

/** What refuses the controllers' creations of pods. Those pods have no stages to wait in. */
export function refusedPods({ reader }: WaitTracer): Refusal | null {
  const clients = POD_QUEUES.map(clientOfQueue);
  const isCreation: LabelFilter = ({ client, verb, resource }) =>
    clients.includes(client) && verb === 'create' && resource === 'pods';
  return reader.select('calls', isCreation, Infinity).refusals[0] ?? null;
}

/** A deletion waits for controllers, and then for the kubelet to stop the pod and report it. */
export function deletionEvidence(tracer: WaitTracer, work: MissedWork): Evidence {
  const controllers = controllerEvidence(tracer, work, DELETION_QUEUES);
  const kubelets = tracer.reader.select(
    'calls',
    ({ client, resource }) => client === 'kubelet' && resource === 'pods',
    SLOW_STEP_NS / 4,
  );
  const waits = merged([...controllers.waits, ...tracer.trace(kubelets)]);
  const stopping = { kind: 'sandbox', name: '', ns: 1, meanNs: WORK_DEADLINE_NS };
  const refusal = controllers.refusal ?? kubelets.refusals[0] ?? null;
  return { ...controllers, refusal, waits: waits.length > 0 ? waits : tracer.traceAll([stopping]) };
}

/** The steps from a change of a pod to the rules of kube-proxy, each with its mean time. */
export function endpointEvidence(tracer: WaitTracer, limitNs: number): Evidence {
  const { reader, scenario } = tracer;
  const { controllerManager, nodeGroups } = scenario.kubernetes!;
  const step = (kind: string, ns: number): Wait => ({ kind, name: '', ns, meanNs: ns });
  const syncs = reader.sampled('kubeproxy_sync_proxy_rules_duration_seconds', () => true);
  const periodNs = Math.max(...nodeGroups.map(({ kubeProxy }) => kubeProxy.minSyncPeriodNs));
  const keys = reader.select('keys', ({ name }) => name === 'endpointslice', SLOW_STEP_NS);
  const steps = [
    ...waitsForDisabled(tracer, ['endpointslice'], 10 * limitNs),
    step('endpoint-batching', controllerManager.endpointUpdatesBatchPeriodNs),
    step('proxy-sync', periodNs / 2 + (syncs.ns / syncs.count || 0)),
    ...keys.waits.map((wait) => ({ ...wait, ns: wait.meanNs })),
  ];
  const isLong = steps.reduce((sum, { ns }) => sum + ns, 0) >= limitNs / 4;
  const work = { kind: 'endpoint updates', load: '' };
  return {
    work,
    limitNs,
    waits: isLong ? tracer.traceAll(merged(steps)) : [],
    refusal: null,
    whenNs: [],
  };
}
