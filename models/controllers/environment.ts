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

/** A reconcile: yields delays (ns) and calls; returns '' or the error that puts its key back. */
export type Sync = Generator<number | Waitable, string, void>;
/** The same without a result. */
export type Steps<T = void> = Generator<number | Waitable, T, void>;

export interface QueueOptions {
  /** Work queue's name, as in workqueue_* metrics. */
  readonly name: string;
  readonly workers: number;
  /** CPU time of one sync, calls and cache reads apart, ns. */
  readonly syncNs: number;
  /** CPU time of those reads, ns (walks.ts). */
  readonly walkNs?: (key: string) => number;
  /** A key is dropped after so many retries; Infinity = never. */
  readonly retriesMax?: number;
  /** Per-item back-off of the queue; client-go's 5 ms to 1000 s where absent. */
  readonly backoffNs?: { readonly first: number; readonly max: number };
  sync(key: string): Sync;
}

export interface ControllerEnvironment {
  readonly sim: Simulation;
  /** Of the host that the process runs on. */
  readonly clock: Clock;
  readonly constants: Constants;
  readonly metrics: Metrics;
  readonly uids: Uids;
  /** For the sleeps between tries. */
  readonly jitter: Stream;
  readonly observer: ClusterObserver;
  readonly scenario: ControllerManagerScenario;
  /** Of the version of Kubernetes: 35 of 1.35. */
  readonly minor: number;
  /** Handlers are being told what a leader that has been running knew before the run began. */
  readonly isPreloading: boolean;
  readonly pods: Informer<'pods'>;
  informer<R extends ResourceName>(resource: R): Informer<R>;
  /** A client of its own, QPS and burst of the scenario times these factors. */
  client(controller: string, qpsFactor?: number, burstFactor?: number): ApiClient;
  /** Events of a controller: sent by its own client, and so under its own rate limit. */
  recorder(client: ApiClient): EventRecorder;
  queue(options: QueueOptions): WorkQueue;
  /** wait.Until: `pass`, then `periodNs` after its end, and so on, once caches are synced. */
  every(name: string, periodNs: number, pass: () => Steps): void;
  /** A goroutine. */
  go(name: string, steps: Steps): void;
  /** A gauge of this process, which is its label `component`; 0 again when the process ends. */
  gauge(name: string, labels: Labels): Level;
  /** CPU time on the process, as something to wait for. */
  work(ns: number): Waitable;
  /** Workers of a controller: the scenario's, or the default. */
  workers(controller: string, fallback: number): number;
}

/** A controller lives by its handlers and queues. */
export interface Controller {
  readonly name: string;
}

export const INDEX_OWNER = 'controllerUid';
export const INDEX_NODE = 'nodeName';
export const INDEX_NAMESPACE = 'namespace';

/** Sends, waits, returns the answer. */
export function* send(client: ApiClient, call: ApiCall): Steps<ApiResult> {
  const pending = client.start(call);
  yield pending;
  return pending.result as ApiResult; // Woken means answered.
}

/** Sends and returns the error: '' where it went well. */
export function* perform(client: ApiClient, call: ApiCall): Sync {
  return errorOf(yield* send(client, call));
}

/** '' or metav1.StatusReason. */
export function errorOf(result: ApiResult): string {
  if (isSuccess(result)) return '';
  return result.reason === '' ? `HTTP ${result.code}` : result.reason;
}

/** All at once, each in its own goroutine; returns the answers in order. */
export function* sendAll(client: ApiClient, calls: readonly ApiCall[]): Steps<ApiResult[]> {
  const pending = calls.map((call) => client.start(call));
  const results: ApiResult[] = [];
  for (const call of pending) {
    yield call;
    results.push(call.result as ApiResult); // Woken means answered.
  }
  return results;
}

export function createCall(object: KubeObject): ApiCall {
  const { resource, meta } = object;
  // Who follows an owner sees what is made for it.
  const aboutUid = controllerOf(object)?.uid ?? meta.uid;
  return { verb: 'create', resource, namespace: meta.namespace, object, aboutUid };
}

/** PUT of a version that was made from `old`. */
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
  return {
    ...named('patch', object),
    subresource,
    bodyBytes,
    mutate: (current) => mutate(current as T), // Same resource and path.
  };
}

export function deleteCall(object: KubeObject): ApiCall {
  return named('delete', object);
}

export function getCall(resource: ResourceName, path: string): ApiCall {
  const slash = path.indexOf('/');
  return { verb: 'get', resource, namespace: slash < 0 ? '' : path.slice(0, slash), path };
}

function named(verb: ApiCall['verb'], object: KubeObject): ApiCall {
  const { resource, meta } = object;
  return { verb, resource, namespace: meta.namespace, path: meta.path, aboutUid: meta.uid };
}

export function namespaceOf(path: string): string {
  const slash = path.indexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

export function nameOf(path: string): string {
  return path.slice(path.indexOf('/') + 1);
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
