/**
 * Provides each controller with its process's informers, clients, work queues, recorder and
 * periodic loops, and with helpers for API calls that mirror the Go code.
 *
 * An environment lasts for one leadership term. A process that loses its lease exits, and the next
 * one recreates its controllers with empty queues, graphs and timers.
 */
import type { Constants, Simulation, Stream, Waitable } from '../../engine/core/index.ts';
import type { Labels, Level, Metrics } from '../../engine/metrics/index.ts';
import {
  type ApiCall,
  type ApiResult,
  type ClusterObserver,
  changed,
  controllerOf,
  type KubeObject,
  pathOf,
  type ResourceName,
  type Subresource,
  type Uids,
} from '../../spec/objects/index.ts';
import type { ControllerManagerScenario } from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type EventRecorder,
  type Informer,
  isSuccess,
  type WorkQueue,
} from '../client-go/index.ts';
import type { Clock } from '../machine/index.ts';

/** One reconcile. Yields delays (ns) and calls. Returns '', or an error that requeues the key. */
export type ControllerSync = Generator<number | Waitable, string, void>;
/** Like `ControllerSync`, with any result type. */
export type Steps<T = void> = Generator<number | Waitable, T, void>;

export interface QueueOptions {
  /** Work queue's name, as in workqueue_* metrics. */
  readonly name: string;
  readonly workers: number;
  /** CPU time of one sync, excluding API calls and cache scans. */
  readonly syncNs: number;
  /** CPU time of a sync's cache scans (scan-costs.ts). */
  readonly scanCostNs?: (key: string) => number;
  /** Maximum retries before a key is dropped; Infinity = no limit. */
  readonly retriesMax?: number;
  /** Per-item back-off of the queue; client-go's 5 ms to 1000 s where absent. */
  readonly backoffNs?: { readonly first: number; readonly max: number };
  sync(key: string): ControllerSync;
}

export interface ControllerEnvironment {
  readonly sim: Simulation;
  /** The clock of the process's host. */
  readonly clock: Clock;
  readonly constants: Constants;
  readonly metrics: Metrics;
  readonly uids: Uids;
  /** Random stream for retry delays. */
  readonly jitter: Stream;
  readonly observer: ClusterObserver;
  readonly scenario: ControllerManagerScenario;
  /** Kubernetes minor version: 35 for 1.35. */
  readonly minor: number;
  /** True while handlers receive the objects that existed before the run began. */
  readonly isPreloading: boolean;
  /** Calls `listener` once the caches are preloaded. It is not called after a real LIST. */
  onPreloaded(listener: () => void): void;
  readonly pods: Informer<'pods'>;
  informer<R extends ResourceName>(resource: R): Informer<R>;
  /** The resources that discovery lists now. */
  resources(): readonly ResourceName[];
  /** The CRDs whose objects a namespace can have. `resources` has only those with a kind. */
  readonly crds?: number;
  /** A user's component can name any undeclared kind `customresources` in an owner reference. */
  followingOwners(client: ApiClient): ApiClient;
  /** Returns the controller's own client. The factors scale the scenario's QPS and burst. */
  client(controller: string, qpsFactor?: number, burstFactor?: number): ApiClient;
  /** Returns an event recorder that uses `client`, and so shares its rate limit. */
  recorder(client: ApiClient): EventRecorder;
  queue(options: QueueOptions): WorkQueue;
  /** Repeats `pass` with `periodNs` between runs, once caches are synced (wait.Until). */
  every(name: string, periodNs: number, pass: () => Steps): void;
  /** Runs `steps` concurrently, like a goroutine. */
  go(name: string, steps: Steps): void;
  /**
   * Returns a gauge labelled with this process as `component`. It resets when the process exits.
   */
  gauge(name: string, labels: Labels): Level;
  /** Yield the result to spend `ns` of CPU time. */
  work(ns: number): Waitable;
  /** Returns a controller's worker count from the scenario, or else `fallback`. */
  workers(controller: string, fallback: number): number;
}

/** A controller needs no methods: its constructor registers its handlers and queues. */
export interface Controller {
  readonly name: string;
}

export const INDEX_OWNER = 'controllerUid';
export const INDEX_NODE = 'nodeName';
export const INDEX_NAMESPACE = 'namespace';

/** The key in `INDEX_OWNER` of a namespace's pods or ReplicaSets without a controller. */
export function orphansKey(namespace: string): string {
  return `orphans/${namespace}`;
}

/** Sends a call and waits for its result. */
export function* send(client: ApiClient, call: ApiCall): Steps<ApiResult> {
  const pending = client.start(call);
  yield pending;
  return pending.result as ApiResult; // The result is set before the wake-up.
}

/** Sends a call and returns its error, or '' on success. */
export function* perform(client: ApiClient, call: ApiCall): ControllerSync {
  return errorOf(yield* send(client, call));
}

/** Returns the error's metav1.StatusReason or HTTP status; '' for a success. */
export function errorOf(result: ApiResult): string {
  if (isSuccess(result)) return '';
  return result.reason === '' ? `HTTP ${result.code}` : result.reason;
}

/** Sends the calls concurrently and returns their results in order. */
export function* sendAll(client: ApiClient, calls: readonly ApiCall[]): Steps<ApiResult[]> {
  const pending = calls.map((call) => client.start(call));
  const results: ApiResult[] = [];
  for (const call of pending) {
    yield call;
    results.push(call.result as ApiResult); // The result is set before the wake-up.
  }
  return results;
}

export function createCall(object: KubeObject): ApiCall {
  const { resource, meta } = object;
  // A trace of the owner includes the creation of its dependents.
  const aboutUid = controllerOf(object)?.uid ?? meta.uid;
  return { verb: 'create', resource, namespace: meta.namespace, object, aboutUid };
}

/** Builds a PUT of `object`, with the resourceVersion of `old` as its precondition. */
export function updateCall(
  object: KubeObject,
  old: KubeObject,
  subresource: Subresource = '',
): ApiCall {
  const {
    resource,
    meta: { namespace, path, uid: aboutUid },
  } = object;
  const { resourceVersion } = old;
  return {
    verb: 'update',
    resource,
    subresource,
    namespace,
    path,
    aboutUid,
    object,
    resourceVersion,
  };
}

export function statusCall(object: KubeObject, old: KubeObject): ApiCall {
  return updateCall(object, old, 'status');
}

export function patchCall<T extends KubeObject>(
  object: T,
  bodyBytes: number,
  mutate: (current: T) => T | null,
  subresource: Subresource = '',
): ApiCall {
  const { resource, meta } = object;
  return {
    verb: 'patch',
    resource,
    namespace: meta.namespace,
    path: meta.path,
    aboutUid: meta.uid,
    subresource,
    bodyBytes,
    mutate: (current) => mutate(current as T), // The stored object has the same type.
  };
}

export function deleteCall(object: KubeObject): ApiCall {
  const { resource, meta } = object;
  return {
    verb: 'delete',
    resource,
    namespace: meta.namespace,
    path: meta.path,
    aboutUid: meta.uid,
  };
}

export function getCall(resource: ResourceName, path: string): ApiCall {
  const slash = path.indexOf('/');
  return { verb: 'get', resource, namespace: slash < 0 ? '' : path.slice(0, slash), path };
}

export function namespaceOf(path: string): string {
  const slash = path.indexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

/** Path of another object of the same namespace. */
export function siblingPath(object: KubeObject, name: string): string {
  return pathOf(object.meta.namespace, name);
}

export function withStatus<T extends KubeObject & { readonly status: object }>(
  object: T,
  status: Partial<T['status']>,
): T {
  return changed(object, { resourceVersion: 0, status: changed(object.status, status) });
}
