/**
 * Models the horizontal pod autoscaler. Every 15 s it compares the CPU usage of a workload's pods
 * with the target and sets the number of replicas.
 *
 * Follows kubernetes/pkg/controller/podautoscaler/{horizontal.go,replica_calculator.go}. Each sync
 * queries metrics-server. A running pod's usage is the configured usage of its containers, or its
 * share of a demand. Real usage always varies and appears in the status (`currentMetrics`), so each
 * new sample with non-zero usage causes a write.
 *
 * Not modelled: memory and custom metrics, `behavior`, writes that change only conditions.
 */

import {
  type HorizontalPodAutoscaler,
  isBeingDeleted,
  isTerminal,
  type KubeObject,
  type LabelSelector,
  matches,
  type Pod,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  getCall,
  INDEX_NAMESPACE,
  patchCall,
  perform,
  send,
  statusCall,
  withStatus,
} from '../environment.ts';
import { listerNs } from '../scan-costs.ts';

/** --horizontal-pod-autoscaler-cpu-initialization-period. */
const CPU_INITIALIZATION_NS = 300e9;
/** --horizontal-pod-autoscaler-initial-readiness-delay. */
const INITIAL_READINESS_NS = 30e9;
/** Duration of one sample: --metric-resolution in metrics-server's standard manifest. */
const METRICS_WINDOW_NS = 15e9;
/** Scale-up limits of an HPA without `behavior` (`calculateScaleUpLimit`). */
const SCALE_UP_MINIMUM = 4;
const SCALE_UP_FACTOR = 2;
const SCALE_PATCH_BYTES = 300;

/** CPU use of a pod in milli-cores; NaN where metrics-server has none. */
export type CpuUsage = (pod: Pod, nowNs: number) => number;

export interface ReplicaCalculation {
  readonly replicas: number;
  readonly ratio: number;
}

interface Scalable extends KubeObject {
  readonly spec: { readonly replicas: number; readonly selector: LabelSelector };
}

export class HorizontalController implements Controller {
  readonly name = 'horizontalpodautoscaler';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #scaleClient: ApiClient;
  readonly #metricsClient: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #scalers: Informer<'horizontalpodautoscalers'>;
  readonly #nodes: Informer<'nodes'>;
  readonly #queue: WorkQueue;
  readonly #usage: CpuUsage;
  /** Recommendations of the stabilization window, by scaler. */
  readonly #recommended = new Map<string, { readonly atNs: number; readonly replicas: number }[]>();

  constructor(env: ControllerEnvironment, usage: CpuUsage = declaredUsage) {
    this.#env = env;
    this.#usage = usage;
    this.#client = env.client('horizontal-pod-autoscaler');
    // Each client has its own rate limiter (cmd/kube-controller-manager/app/autoscaling.go).
    this.#scaleClient = env.client('horizontal-pod-autoscaler/scale');
    this.#metricsClient = env.client('horizontal-pod-autoscaler/metrics');
    this.#recorder = env.recorder(this.#client);
    this.#scalers = env.informer('horizontalpodautoscalers');
    this.#nodes = env.informer('nodes');
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers('horizontal-pod-autoscaler', 5),
      syncNs: cost(env, 'controllers.syncNs'),
      sync: (key) => this.#pass(key),
    });
    const { hpaSyncPeriodNs } = env.scenario;
    this.#scalers.addHandlers({
      // The real queue has a fixed delay, so a new HPA also waits one period.
      onAdd: (scaler) => this.#queue.addAfter(scaler.meta.path, hpaSyncPeriodNs),
      onDelete: (scaler) => this.#recommended.delete(scaler.meta.path),
    });
  }

  *#pass(key: string): ControllerSync {
    const scaler = this.#scalers.get(key);
    if (scaler === undefined || isBeingDeleted(scaler)) return '';
    this.#queue.addAfter(key, this.#env.scenario.hpaSyncPeriodNs);
    // Errors are not retried before the next period.
    yield* this.#reconcile(key, scaler);
    return '';
  }

  *#reconcile(key: string, scaler: HorizontalPodAutoscaler): ControllerSync {
    const { target, minReplicas, maxReplicas } = scaler.spec;
    const scaleCall = { ...getCall(target.resource, target.path), subresource: 'scale' } as const;
    const scale = yield* send(this.#scaleClient, scaleCall);
    if (errorOf(scale) !== '' || scale.object === null) {
      this.#recorder.record(scaler, 'FailedGetScale', '', 'Warning');
      return errorOf(scale);
    }
    const object = scale.object as Scalable;
    const current = object.spec.replicas;
    // recordInitialRecommendation: nothing shrinks in the first window.
    if (!this.#recommended.has(key)) {
      this.#recommended.set(key, [{ atNs: this.#env.sim.nowNs, replicas: current }]);
    }
    let desired = current;
    let sampledNs: number | undefined;
    if (current > maxReplicas) desired = maxReplicas;
    // A workload with 0 replicas is not autoscaled (ScalingDisabled).
    else if (current > 0 && current < minReplicas) desired = minReplicas;
    else if (current > 0) {
      if ((yield* this.#askMetrics(scaler, object.spec.selector)) !== '') {
        return yield* this.#writeStatus(scaler, { currentReplicas: current, sampledNs });
      }
      const pods = yield* this.#podsOf(scaler, object.spec.selector);
      const usage = this.#usageOf(scaler, pods);
      desired = this.#recommend(key, scaler, current, pods, usage);
      const { nowNs } = this.#env.sim;
      if (pods.some((pod) => usage(pod, nowNs) > 0)) sampledNs = lastSampleNs(nowNs);
    }
    if (desired !== current) {
      const scaled = (latest: typeof object) => ({
        ...latest,
        resourceVersion: 0,
        meta: { ...latest.meta, generation: latest.meta.generation + 1 },
        spec: { ...latest.spec, replicas: desired },
      });
      const call = patchCall(object, SCALE_PATCH_BYTES, scaled, 'scale');
      const error = yield* perform(this.#scaleClient, call);
      this.#recorder.record(
        scaler,
        error === '' ? 'SuccessfulRescale' : 'FailedRescale',
        `${desired}`,
        error === '' ? 'Normal' : 'Warning',
      );
      if (error !== '') return error;
    }
    const status = { currentReplicas: current, desiredReplicas: desired, sampledNs };
    return yield* this.#writeStatus(scaler, status);
  }

  /** Writes the status if it changed (`updateStatusIfNeeded`). */
  *#writeStatus(
    scaler: HorizontalPodAutoscaler,
    change: Partial<HorizontalPodAutoscaler['status']>,
  ): ControllerSync {
    const next = withStatus(scaler, change);
    const same =
      next.status.currentReplicas === scaler.status.currentReplicas &&
      next.status.desiredReplicas === scaler.status.desiredReplicas &&
      next.status.sampledNs === scaler.status.sampledNs;
    return same ? '' : yield* perform(this.#client, statusCall(next, scaler));
  }

  /** Queries metrics-server. If the query fails, the workload is not scaled. */
  *#askMetrics(scaler: HorizontalPodAutoscaler, labelSelector: LabelSelector): ControllerSync {
    const usage = yield* send(this.#metricsClient, {
      verb: 'list',
      resource: 'pods',
      subresource: 'metrics.k8s.io',
      namespace: scaler.meta.namespace,
      labelSelector,
    });
    if (errorOf(usage) !== '')
      this.#recorder.record(scaler, 'FailedGetResourceMetric', '', 'Warning');
    return errorOf(usage);
  }

  /** Returns the pods' CPU usage. Pods on unreachable nodes have no metrics. */
  #usageOf({ spec: { cpuDemandMilli } }: HorizontalPodAutoscaler, pods: readonly Pod[]): CpuUsage {
    const usage = cpuDemandMilli === undefined ? this.#usage : sharedUsage(cpuDemandMilli, pods);
    return (pod, nowNs) => {
      const ready = this.#nodes.get(pod.nodeName)?.status.conditions.ready ?? 'Unknown';
      return ready === 'Unknown' ? Number.NaN : usage(pod, nowNs);
    };
  }

  *#podsOf(
    scaler: HorizontalPodAutoscaler,
    selector: LabelSelector,
  ): Generator<ReturnType<ControllerEnvironment['work']>, Pod[], void> {
    const all = [...this.#env.pods.byIndex(INDEX_NAMESPACE, scaler.meta.namespace)];
    yield this.#env.work(listerNs(this.#env, all.length + 1));
    return all.filter((pod) => matches(selector, pod.meta.labels));
  }

  /** computeReplicasForMetrics, then stabilization and limits (normalizeDesiredReplicas). */
  #recommend(
    key: string,
    scaler: HorizontalPodAutoscaler,
    current: number,
    pods: readonly Pod[],
    usage: CpuUsage,
  ): number {
    const { sim, clock, scenario } = this.#env;
    const wallNs = clock.wallNs();
    const { minReplicas, maxReplicas, targetCpuUtilization } = scaler.spec;
    const target = { utilization: targetCpuUtilization, tolerance: scenario.hpaTolerance };
    const { replicas } = calculateReplicas(current, pods, target, usage, sim.nowNs, wallNs);
    const window = this.#recommended.get(key) ?? [];
    const fromNs = sim.nowNs - scenario.hpaDownscaleStabilizationNs;
    const kept = window.filter((entry) => entry.atNs > fromNs);
    kept.push({ atNs: sim.nowNs, replicas });
    this.#recommended.set(key, kept);
    // Use the window's highest recommendation, even above `current` (`stabilizeRecommendation`).
    let stable = replicas;
    for (const entry of kept) stable = Math.max(stable, entry.replicas);
    const limit = Math.max(SCALE_UP_FACTOR * current, SCALE_UP_MINIMUM);
    return Math.min(Math.max(stable, minReplicas), maxReplicas, limit);
  }
}

export interface UtilizationTarget {
  /** Target usage as a fraction of the requested CPU. */
  readonly utilization: number;
  readonly tolerance: number;
}

/**
 * Computes the desired replicas. Pods without metrics dampen the change (`GetResourceReplicas`).
 */
export function calculateReplicas(
  current: number,
  pods: readonly Pod[],
  target: UtilizationTarget,
  usage: CpuUsage,
  nowNs: number,
  wallNs = nowNs,
): ReplicaCalculation {
  const measured: Pod[] = [];
  const unready: Pod[] = [];
  const missing: Pod[] = [];
  for (const pod of pods) {
    if (isBeingDeleted(pod) || isTerminal(pod)) continue;
    if (pod.status.phase === 'Pending') unready.push(pod);
    else if (Number.isNaN(usage(pod, nowNs))) missing.push(pod);
    else if (isUnready(pod, nowNs, wallNs)) unready.push(pod);
    else measured.push(pod);
  }
  const sum = { usage: 0, request: 0 };
  for (const pod of measured) {
    sum.usage += usage(pod, nowNs);
    sum.request += pod.spec.requests.cpuMilli;
  }
  if (sum.request === 0) return { replicas: current, ratio: 1 };
  const ratio = usageRatio(sum, target);
  const grows = ratio > 1;
  const counted = measured.length + (grows ? unready.length : 0) + missing.length;
  if (missing.length === 0 && (!grows || unready.length === 0)) {
    if (Math.abs(1 - ratio) <= target.tolerance) return { replicas: current, ratio };
    return { replicas: Math.ceil(ratio * measured.length), ratio };
  }
  // On scale-down, pods without metrics count as using their full request (`fallbackUtilization`).
  // On scale-up, they and unready pods count as idle.
  for (const pod of missing) {
    const { cpuMilli } = pod.spec.requests;
    sum.request += cpuMilli;
    if (!grows) sum.usage += cpuMilli * Math.max(1, target.utilization);
  }
  if (grows) for (const pod of unready) sum.request += pod.spec.requests.cpuMilli;
  const adjusted = usageRatio(sum, target);
  const turned = adjusted > 1 !== grows;
  if (Math.abs(1 - adjusted) <= target.tolerance || turned) return { replicas: current, ratio };
  const replicas = Math.ceil(adjusted * counted);
  const wrong = grows ? replicas < current : replicas > current;
  return { replicas: wrong ? current : replicas, ratio: adjusted };
}

/** Usage over target, in whole percent (metrics/utilization.go `GetResourceUtilizationRatio`). */
function usageRatio(sum: { usage: number; request: number }, target: UtilizationTarget): number {
  const percent = Math.floor((Math.round(sum.usage) * 100) / sum.request);
  return percent / Math.round(target.utilization * 100);
}

/** Whether a pod's CPU sample is ignored because the pod is still starting (`groupPods`). */
function isUnready(pod: Pod, nowNs: number, wallNs: number): boolean {
  if (Number.isNaN(pod.status.startNs)) return true;
  // Only the age compares two clocks. The node dates both the sample and the readiness.
  const ageNs = wallNs - pod.status.startNs - (pod.status.clockErrorNs ?? 0);
  if (ageNs < CPU_INITIALIZATION_NS) {
    // The whole sample window must be after the pod became ready.
    return !pod.status.ready || lastSampleNs(nowNs) < pod.status.readySinceNs + METRICS_WINDOW_NS;
  }
  // After that, ignore only pods that never became ready (replica_calculator.go `groupPods`).
  const { ready, readySinceNs, startNs } = pod.status;
  return !ready && !(readySinceNs >= startNs + INITIAL_READINESS_NS);
}

function lastSampleNs(nowNs: number): number {
  return nowNs - (nowNs % METRICS_WINDOW_NS);
}

/** Only pods with running containers have metrics. */
function hasMetrics({ status }: Pod): boolean {
  return status.phase === 'Running' && status.reason !== 'CrashLoopBackOff';
}

/** Divides the CPU demand equally among the ready pods. */
function sharedUsage(demandMilli: number, pods: readonly Pod[]): CpuUsage {
  const ready = pods.filter((pod) => pod.status.ready && !isBeingDeleted(pod)).length;
  return (pod) => {
    if (!hasMetrics(pod)) return Number.NaN;
    return pod.status.ready ? demandMilli / ready : 0;
  };
}

/** The default pod CPU usage: the sum of its containers' configured usage. */
export function declaredUsage(pod: Pod): number {
  if (!hasMetrics(pod)) return Number.NaN;
  let milli = 0;
  for (const container of pod.spec.containers) milli += container.behaviour.cpuUseMilli;
  return milli;
}
