/**
 * Models ResourceQuota admission (kubernetes/apiserver pkg/admission/plugin/resourcequota). A new
 * object must fit every quota of its namespace that counts it, and is charged by a status write to
 * each in turn. Objects that arrive during these writes are batched into the next ones
 * (`quotaEvaluator.checkQuotas`). A pod is refused at once if a container lacks a request or a
 * limit that a quota counts.
 *
 * Not modelled: quotas on storage, and scopes.
 */

import type { Counter, Metrics } from '../../../engine/metrics/index.ts';
import type { KubeObject } from '../../../spec/objects/index.ts';
import {
  type Container,
  NO_RESOURCES,
  type Pod,
  type PodSpec,
  type ResourceList,
  type ResourceQuota,
  usedWith,
} from '../../../spec/objects/index.ts';
import type { Cacher } from '../cacher/types.ts';
import type { Request } from '../request/request.ts';
import { refuse } from '../request/request-waits.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ReplicaStorage, StoreCode, StoreOptions } from '../storage/types.ts';
import type { Decisions } from './decisions.ts';

const NO_PRECONDITIONS = { uid: 0, resourceVersion: 0 };
/** controller.go `checkQuotas`: a write and three retries; then the create is answered with 409. */
const WRITES_MAX = 4;
const RACES_LOST = 'the quota has been modified';
/**
 * After this wait the create fails with 500, but evaluation continues (controller.go `Evaluate`).
 */
const WAIT_NS_MAX = 10e9;

export interface QuotaOptions {
  readonly storage: ReplicaStorage;
  readonly metrics: Metrics;
  readonly decisions: Decisions;
  readonly clock: { readonly nowNs: number };
  /** Timers that are cancelled when the process exits. */
  readonly timers: CpuTasks;
  /** Name of the API server. */
  readonly instance: string;
  /** Names of the admission plugins that are on. */
  readonly plugins: readonly string[];
  /** `verdict` is 'ok', 'refused' (quota exceeded), or the error of the quota update. */
  readonly onDecided: (request: Request, verdict: StoreCode) => void;
}

/** A creation waiting for quota admission. */
interface Waiter {
  readonly object: KubeObject;
  readonly deadlineNs: number;
  /** null once the request has been decided. */
  request: Request | null;
}

/** Quota admission state of one resource in one namespace. */
interface Evaluation {
  /** Pods included in the quota updates in flight. */
  checking: Waiter[];
  waiting: Waiter[];
}

export class QuotaAdmission {
  readonly #o: QuotaOptions;
  readonly #isOn: boolean;
  readonly #evaluations = new Map<string, Evaluation>();
  /** Quota paths by resource and namespace. Rebuilt when there are not `#pathsOf` quotas. */
  readonly #paths = new Map<string, string[]>();
  #pathsOf = -1;
  /** Updated quotas that the cache may not have yet (resource_access.go `updatedQuotas`). */
  readonly #written = new Map<string, ResourceQuota>();
  readonly #refusals = new Map<string, Counter>();

  constructor(options: QuotaOptions) {
    this.#o = options;
    this.#isOn = options.plugins.includes('ResourceQuota');
  }

  /** Returns true if `onDecided` will be called, false if no quota applies. */
  check(request: Request): boolean {
    const { kind, call } = request;
    if (
      !this.#isOn ||
      kind.verb !== 'create' ||
      kind.subresource !== '' ||
      call.object === undefined
    )
      return false;
    if ((this.#cacher?.size ?? 0) === 0) return false;
    const scope = scopeOf(call.resource, call.object.meta.namespace);
    if (this.#quotasOf(scope) === undefined) return false;
    const { namespace } = call.object.meta;
    const demanding =
      call.resource === 'pods'
        ? this.#demandingOf(namespace, (call.object as Pod).spec)
        : undefined;
    if (demanding !== undefined) {
      this.#recordRefusal(request, 'quota-values', demanding);
      this.#o.onDecided(request, 'refused');
      return true;
    }
    let evaluation = this.#evaluations.get(scope);
    if (evaluation === undefined) {
      evaluation = { checking: [], waiting: [] };
      this.#evaluations.set(scope, evaluation);
    }
    const { deadlineNs } = request;
    const waiter: Waiter = { object: call.object, deadlineNs, request };
    evaluation.waiting.push(waiter);
    if (this.#o.clock.nowNs + WAIT_NS_MAX < deadlineNs) {
      this.#o.timers.after(WAIT_NS_MAX, () => this.#decide(waiter, 'internal'));
    }
    if (evaluation.checking.length === 0) this.#evaluate(scope, evaluation);
    return true;
  }

  /**
   * The path of a quota that counts a value which the pod lacks. The model has no content of a
   * LimitRange, so it assumes that one in the namespace supplies the value.
   */
  #demandingOf(namespace: string, spec: PodSpec): string | undefined {
    const path = this.#quotasOf(scopeOf('pods', namespace))?.find((one) =>
      this.#known(one).some((quota) => lacksCountedValue(spec, quota)),
    );
    if (path === undefined) return undefined;
    const ranges = [...(this.#o.storage.of('limitranges').cacher?.values() ?? [])];
    return ranges.some(({ meta }) => meta.namespace === namespace) ? undefined : path;
  }

  #recordRefusal(request: Request, limit: 'resource-quota' | 'quota-values', quota: string): void {
    this.#refusalsOf(quota).add();
    this.#o.decisions.refuse(quota);
    refuse(request, this.#o.metrics.waits.place(limit, quota));
  }

  /** The path of a quota that refuses this pod now. */
  exceededBy(namespace: string, spec: PodSpec): string | undefined {
    if (!this.#isOn) return undefined;
    const quotas = this.#quotasOf(scopeOf('pods', namespace))?.flatMap((path) => this.#known(path));
    const full = quotas?.find((quota) =>
      isExceeded(withPod(quota, spec), 'pods', spec.requests.extended),
    );
    return this.#demandingOf(namespace, spec) ?? full?.meta.path;
  }

  reset(): void {
    this.#evaluations.clear();
    this.#written.clear();
    this.#pathsOf = -1;
  }

  get #cacher(): Cacher | null {
    return this.#o.storage.of('resourcequotas').cacher;
  }

  #quotasOf(scope: string): readonly string[] | undefined {
    const cacher = this.#cacher;
    if (cacher === null || cacher.size === 0) return undefined;
    if (this.#pathsOf !== cacher.size) {
      this.#pathsOf = cacher.size;
      this.#paths.clear();
      for (const object of cacher.values()) {
        const { namespace, path } = object.meta;
        for (const resource of countedBy(object as ResourceQuota)) {
          const counted = scopeOf(resource, namespace);
          this.#paths.set(counted, [...(this.#paths.get(counted) ?? []), path]);
        }
      }
    }
    return this.#paths.get(scope);
  }

  /** Returns the latest known version of a quota, or an empty array if it was deleted. */
  #known(path: string): ResourceQuota[] {
    const cached = this.#cacher?.get(path) as ResourceQuota | undefined;
    if (cached === undefined) return [];
    const written = this.#written.get(path) ?? cached;
    return [written.resourceVersion > cached.resourceVersion ? written : cached];
  }

  #evaluate(scope: string, evaluation: Evaluation): void {
    const all = evaluation.waiting;
    evaluation.checking = all;
    evaluation.waiting = [];
    const refusedBy = new Map<Waiter, string>();
    this.#charge(this.#quotasOf(scope) ?? [], all, refusedBy, (code) => {
      evaluation.checking = [];
      for (const waiter of all) {
        const quota = refusedBy.get(waiter);
        if (quota !== undefined && waiter.request !== null)
          this.#recordRefusal(waiter.request, 'resource-quota', quota);
        this.#decide(waiter, quota === undefined ? code : 'refused');
      }
      if (evaluation.waiting.length > 0) this.#evaluate(scope, evaluation);
    });
  }

  #decide(waiter: Waiter, verdict: StoreCode): void {
    const { request } = waiter;
    waiter.request = null;
    if (request !== null) this.#o.onDecided(request, verdict);
  }

  /** Charges the pods that fit all quotas to the first quota, then recurses on the others. */
  #charge(
    paths: readonly string[],
    waiters: readonly Waiter[],
    refusedBy: Map<Waiter, string>,
    done: (code: StoreCode) => void,
  ): void {
    if (paths.length === 0 || waiters.length === 0) {
      done('ok');
      return;
    }
    const [path, ...others] = paths;
    let deadlineNs = 0;
    for (const waiter of waiters) deadlineNs = Math.max(deadlineNs, waiter.deadlineNs);
    const options: StoreOptions = { deadlineNs, members: 1 };
    let writes = 0;
    const count = (current: KubeObject) => {
      if (writes === WRITES_MAX) return RACES_LOST;
      const quotas = [current as ResourceQuota, ...others.flatMap((other) => this.#known(other))];
      const next = take(quotas, waiters, refusedBy);
      if (typeof next !== 'string') writes++;
      return next;
    };
    const storage = this.#o.storage.of('resourcequotas');
    storage.update(path, NO_PRECONDITIONS, count, options, ({ code, reason, object }) => {
      if (code === 'notFound') {
        // Ignore the deleted quota, and rebuild the index in case another replaced it.
        this.#pathsOf = -1;
        for (const waiter of waiters) refusedBy.delete(waiter);
      } else if (code !== 'ok') {
        done(reason === RACES_LOST ? 'conflict' : code);
        return;
      } else this.#written.set(path, object as ResourceQuota);
      const fitting = waiters.filter((waiter) => !refusedBy.has(waiter));
      if (code === 'ok') this.#o.decisions.allow(path, fitting.length);
      this.#charge(others, fitting, refusedBy, done);
    });
  }

  #refusalsOf(quota: string): Counter {
    let counter = this.#refusals.get(quota);
    if (counter === undefined) {
      counter = this.#o.metrics.counter(
        'wavetank_quota_refused_pods_total',
        { instance: this.#o.instance, quota },
        { help: 'Pod creations rejected with 403, by the exceeded quota.' },
      );
      this.#refusals.set(quota, counter);
    }
    return counter;
  }
}

/** Returns the first quota, charged in order with each pod that fits all quotas. */
function take(
  quotas: readonly ResourceQuota[],
  waiters: readonly Waiter[],
  refusedBy: Map<Waiter, string>,
): KubeObject | string {
  let charged = quotas;
  for (const waiter of waiters) {
    const after = charged.map((quota) => withObject(quota, waiter.object));
    const { resource, spec } = waiter.object as Pod;
    const extended = resource === 'pods' ? spec.requests.extended : {};
    const full = after.find((quota) => isExceeded(quota, resource, extended));
    if (full === undefined) {
      charged = after;
      refusedBy.delete(waiter);
    } else refusedBy.set(waiter, full.meta.path);
  }
  return charged === quotas ? 'exceeded quota' : charged[0];
}

function withPod(quota: ResourceQuota, spec: PodSpec): ResourceQuota {
  return { ...quota, resourceVersion: 0, used: usedWith(quota.used, spec) };
}

function withObject(quota: ResourceQuota, object: KubeObject): ResourceQuota {
  const { resource } = object;
  if (resource === 'pods') return withPod(quota, (object as Pod).spec);
  const objects = { ...quota.used.objects, [resource]: (quota.used.objects?.[resource] ?? 0) + 1 };
  return { ...quota, resourceVersion: 0, used: { ...quota.used, objects } };
}

const scopeOf = (resource: string, namespace: string): string => `${resource} ${namespace}`;

function isAbove(used: ResourceList, hard: ResourceList | null): boolean {
  return (
    hard !== null &&
    (used.cpuMilli > hard.cpuMilli ||
      used.memoryBytes > hard.memoryBytes ||
      used.ephemeralBytes > hard.ephemeralBytes)
  );
}

/** Only what the new object asks for counts, so a quota that is overdrawn lets other pods pass. */
function isExceeded(quota: ResourceQuota, resource: string, extended: ResourceList['extended']) {
  const { used, hardPods, hardRequests, hardLimits, hardObjects } = quota;
  if (resource !== 'pods') return (used.objects?.[resource] ?? 0) > hardObjects![resource];
  return (
    used.pods > hardPods ||
    isAbove(used.requests, hardRequests) ||
    isAbove(used.limits ?? NO_RESOURCES, hardLimits ?? null) ||
    Object.keys(extended).some(
      (name) => used.requests.extended[name] > (hardRequests?.extended[name] ?? Infinity),
    )
  );
}

/** pkg/quota/v1/evaluator/core/pods.go `Constraints`. */
function lacksCountedValue(spec: PodSpec, { hardRequests, hardLimits }: ResourceQuota): boolean {
  if (spec.hasPodResources || (hardRequests === null && hardLimits === undefined)) return false;
  const isLacking = ({ requests, limits, statedZeros = [] }: Container): boolean =>
    (['cpuMilli', 'memoryBytes'] as const).some(
      (name) =>
        !statedZeros.includes(name) &&
        (((hardRequests?.[name] ?? Infinity) < Infinity && !requests[name]) ||
          ((hardLimits?.[name] ?? Infinity) < Infinity && !limits?.[name])),
    );
  return spec.containers.some(isLacking) || spec.initContainers.some(isLacking);
}

function countedBy(quota: ResourceQuota): string[] {
  return [...(limitsPods(quota) ? ['pods'] : []), ...Object.keys(quota.hardObjects ?? {})];
}

/** A quota without pod limits is neither checked nor updated (the evaluator's `Matches`). */
function limitsPods({ hardPods, hardRequests: hard, hardLimits }: ResourceQuota): boolean {
  const limits = hard === null ? [] : [hard.cpuMilli, hard.memoryBytes, hard.ephemeralBytes];
  const extended = Object.values(hard?.extended ?? {});
  return hardLimits !== undefined || Math.min(hardPods, ...limits, ...extended) < Infinity;
}
