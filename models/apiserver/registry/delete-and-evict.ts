/**
 * Implements deletes and evictions (kubernetes/apiserver pkg/registry/generic/registry/store.go
 * `Delete`; kubernetes pkg/registry/core/pod/storage/eviction.go). The object is read linearizably,
 * then marked or removed. An eviction first decrements a disruption budget and writes a condition.
 */
import type { Simulation, Stream } from '../../../engine/core/index.ts';
import {
  isBeingDeleted,
  isBundle,
  isClaimInUse,
  isTerminal,
  type KubeObject,
  matches,
  type Pod,
  type PodDisruptionBudget,
  PVC_FINALIZER,
  type Service,
  withMeta,
} from '../../../spec/objects/index.ts';
import type { Decisions } from '../admission/decisions.ts';
import { EVERYTHING_IN_SCOPE } from '../cacher/scope.ts';
import type { Request } from '../request/request.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ReplicaStorage, StoreResult } from '../storage/types.ts';
import { isDue, markDeleted, REMOVE, withCrdFinalizer } from './graceful-deletion.ts';
import type { ServiceAllocator } from './service-allocator.ts';

const STEP_READ = 1;
const STEP_BUDGET = 2;
const STEP_MARK = 3;
const STEP_REMOVE = 4;
const STEP_CONDITION = 5;
const STEP_READ_EVICTED = 6;
const STEP_READ_BUDGET = 7;
const STEP_LIST_BUDGETS = 8;
/** Retries after a conflict on a disruption budget, seat held (eviction.go `EvictionsRetry`). */
const BUDGET_TRIES = 20;
const BUDGET_SLEEP_NS = 500e6;
const BUDGET_JITTER = 0.1;

export interface RemovalLinks {
  readonly sim: Simulation;
  readonly storage: ReplicaStorage;
  /** Timers that are cancelled when the process exits. */
  readonly timers: CpuTasks;
  readonly services: ServiceAllocator;
  readonly evictionJitter: Stream;
  readonly budgetDecisions: Decisions;
}

export interface RemovalOwner {
  /** Finishes the request with this storage result. */
  finish(request: Request, result: StoreResult): void;
  onDone(request: Request, code: number, reason: string, result: StoreResult | null): void;
}

export class Removal {
  readonly #sim: Simulation;
  readonly #storage: ReplicaStorage;
  readonly #timers: CpuTasks;
  readonly #services: ServiceAllocator;
  readonly #jitter: Stream;
  readonly #decisions: Decisions;
  readonly #owner: RemovalOwner;

  constructor(links: RemovalLinks, owner: RemovalOwner) {
    this.#sim = links.sim;
    this.#storage = links.storage;
    this.#timers = links.timers;
    this.#services = links.services;
    this.#jitter = links.evictionJitter;
    this.#decisions = links.budgetDecisions;
    this.#owner = owner;
  }

  /** Starts deleting or evicting the object at the request's path. */
  start(request: Request): void {
    this.#get(request, STEP_READ);
  }

  /**
   * Deletes the object from etcd. `released` means that this request removed the last finalizer.
   */
  remove(request: Request, released: boolean): void {
    request.step = STEP_REMOVE;
    request.resourceVersion = 0;
    const storage = this.#storage.of(request.call.resource);
    const validate = released ? null : heldByFinalizers;
    storage.delete(request.path, request, validate, request, request.onStored);
  }

  update(request: Request, current: KubeObject): KubeObject | string {
    if (request.step === STEP_BUDGET) return spend(current, request, this.#sim.nowNs);
    if (request.step === STEP_CONDITION) return withCondition(current);
    return this.#mark(request, current);
  }

  #mark({ call, parent }: Request, object: KubeObject): KubeObject | string {
    const held = this.#withClaimFinalizer(parent === null ? withCrdFinalizer(object) : object);
    return markDeleted(held, call, this.#sim.nowNs);
  }

  /** Every real claim has this finalizer. The model adds it only where it delays the deletion. */
  #withClaimFinalizer(object: KubeObject): KubeObject {
    if (object.resource !== 'persistentvolumeclaims' || isBeingDeleted(object)) return object;
    const { namespace, finalizers } = object.meta;
    const scope = { ...EVERYTHING_IN_SCOPE, namespace };
    const pods = this.#storage.of('pods').cacher?.candidates(scope) ?? [];
    if (!isClaimInUse(object, pods as Iterable<Pod>)) return object;
    return withMeta(object, { finalizers: [...finalizers, PVC_FINALIZER] });
  }

  stored(request: Request, result: StoreResult): void {
    switch (request.step) {
      case STEP_READ:
      case STEP_READ_EVICTED:
        this.#read(request, result);
        break;
      case STEP_LIST_BUDGETS:
        if (result.code === 'ok')
          this.#listed(
            request,
            (result.items ?? []).filter((item) => !isBundle(item)),
          );
        else this.#owner.finish(request, result);
        break;
      case STEP_READ_BUDGET:
        if (result.code === 'ok') this.#spend(request, result.object as PodDisruptionBudget);
        else this.#owner.finish(request, result);
        break;
      case STEP_BUDGET:
        this.#spent(request, result);
        break;
      case STEP_CONDITION:
        if (result.code === 'ok') this.#get(request, STEP_READ_EVICTED);
        else this.#owner.finish(request, result);
        break;
      case STEP_MARK:
        this.#marked(request, result);
        break;
      default:
        // 'refused' means that a finalizer was added meanwhile.
        if (result.code === 'refused') this.#write(request, STEP_MARK);
        else this.#removed(request, result);
    }
  }

  #removed(request: Request, result: StoreResult): void {
    if (result.code === 'ok' && result.object?.resource === 'services') {
      // A failed release is only logged.
      const finish = (): void => this.#owner.finish(request, result);
      this.#services.change('delete', result.object as Service, request, finish);
    } else this.#owner.finish(request, result);
  }

  #get(request: Request, step: number): void {
    request.step = step;
    request.consistency = 'consistent';
    request.resourceVersion = 0;
    const storage = this.#storage.of(request.call.resource);
    storage.get(request.path, request, request.onStored);
  }

  #read(request: Request, result: StoreResult): void {
    const { object } = result;
    if (result.code !== 'ok' || object === null) {
      this.#owner.finish(request, result);
    } else if (request.uid !== 0 && object.meta.uid !== request.uid) {
      this.#owner.onDone(request, 409, 'Conflict', result);
    } else {
      request.object = object;
      request.uid = object.meta.uid;
      const isEviction = request.kind.subresource === 'eviction';
      if (isEviction && request.step === STEP_READ) this.#evict(request);
      else if (this.#isPending(request, object)) this.#owner.finish(request, result);
      else this.#delete(request, object);
    }
  }

  /**
   * Whether a graceful deletion is pending and stays unchanged (`Store.Delete` `pendingGraceful`).
   */
  #isPending({ call }: Request, object: KubeObject): boolean {
    if (!isBeingDeleted(object) || object.meta.deletionGraceNs === 0) return false;
    return markDeleted(object, call, this.#sim.nowNs) === object;
  }

  #delete(request: Request, object: KubeObject): void {
    const after = this.#mark(request, object);
    if (after === REMOVE) this.remove(request, false);
    else this.#write(request, STEP_MARK);
  }

  #write(request: Request, step: number): void {
    request.step = step;
    request.resourceVersion = 0;
    const storage = this.#storage.of(request.call.resource);
    storage.update(request.path, request, request.update, request, request.onStored);
  }

  /** store.go `updateForGracefulDeletionAndFinalizers`: `deleteImmediately`. */
  #marked(request: Request, result: StoreResult): void {
    const { code, reason, object } = result;
    const goes = code === 'ok' ? object !== null && isDue(object) : reason === REMOVE;
    if (goes) this.remove(request, false);
    else this.#owner.finish(request, result);
  }

  /** eviction.go `canIgnorePDB`, `getPodDisruptionBudgets`. */
  #evict(request: Request): void {
    const pod = request.object as Pod; // Only pods are evicted.
    if (pod.status.phase === 'Pending' || isTerminal(pod) || isBeingDeleted(pod)) {
      this.#write(request, STEP_CONDITION);
      return;
    }
    request.step = STEP_LIST_BUDGETS;
    request.namespace = pod.meta.namespace;
    request.labelSelector = null;
    request.fieldSelector = null;
    request.only = undefined;
    request.limit = 0;
    request.continueAt = 0;
    request.wantItems = true;
    this.#storage.of('poddisruptionbudgets').list(request, request.onStored);
  }

  #listed(request: Request, items: readonly KubeObject[]): void {
    const pod = request.object as Pod; // Only pods are evicted.
    const all = items as readonly PodDisruptionBudget[];
    const budgets = all.filter(({ spec }) => matches(spec.selector, pod.meta.labels));
    if (budgets.length > 1) {
      for (const { meta } of budgets) this.#decisions.refuse(meta.path);
      this.#owner.onDone(request, 500, 'InternalError', null);
    } else if (budgets.length === 0 || (!pod.status.ready && isHealthy(budgets[0]))) {
      this.#write(request, STEP_CONDITION);
    } else {
      request.path = budgets[0].meta.path;
      request.uid = 0;
      this.#spend(request, budgets[0]);
    }
  }

  /** Reads the disruption budget again after a conflict. */
  #readBudget(request: Request): void {
    request.step = STEP_READ_BUDGET;
    request.resourceVersion = 0;
    this.#storage.of('poddisruptionbudgets').get(request.path, request, request.onStored);
  }

  /** Decrements the disruption budget, conditional on the resourceVersion that was read. */
  #spend(request: Request, budget: PodDisruptionBudget): void {
    if (budget.status.disruptionsAllowed < 1) {
      this.#decisions.refuse(budget.meta.path);
      this.#owner.onDone(request, 429, 'TooManyRequests', null);
      return;
    }
    request.step = STEP_BUDGET;
    request.resourceVersion = budget.resourceVersion;
    request.next++;
    const storage = this.#storage.of('poddisruptionbudgets');
    storage.update(request.path, request, request.update, request, request.onStored);
  }

  #spent(request: Request, result: StoreResult): void {
    if (result.code === 'conflict' && request.next < BUDGET_TRIES) {
      const sleepNs = BUDGET_SLEEP_NS * (1 + BUDGET_JITTER * this.#jitter.uniform());
      const leftNs = Math.max(0, request.deadlineNs - this.#sim.nowNs);
      this.#timers.after(Math.min(sleepNs, leftNs), () => this.#readBudget(request));
    } else if (result.code !== 'ok') {
      this.#owner.finish(request, result);
    } else {
      this.#decisions.allow(request.path);
      const pod = request.object!;
      request.path = pod.meta.path;
      request.uid = pod.meta.uid;
      this.#write(request, STEP_CONDITION);
    }
  }
}

/** A healthy budget allows unready pods to be evicted (eviction.go, policy IfHealthyBudget). */
function isHealthy({ status }: PodDisruptionBudget): boolean {
  return status.desiredHealthy > 0 && status.currentHealthy >= status.desiredHealthy;
}

/**
 * Models the write of the DisruptionTarget condition (eviction.go `addConditionAndDeletePod`). No
 * model reads the condition, so it is not stored. A terminating pod is assumed to have it.
 */
function withCondition(pod: KubeObject): KubeObject {
  return isBeingDeleted(pod) ? pod : { ...pod, resourceVersion: 0 };
}

function heldByFinalizers(current: KubeObject): string | null {
  return current.meta.finalizers.length > 0 ? 'it has finalizers' : null;
}

/** Decrements the allowed disruptions and records the pod (eviction.go `checkAndDecrement`). */
function spend(current: KubeObject, request: Request, nowNs: number): KubeObject {
  const budget = current as PodDisruptionBudget;
  const { status } = budget;
  const after: PodDisruptionBudget = {
    ...budget,
    resourceVersion: 0,
    status: {
      ...status,
      disruptionsAllowed: status.disruptionsAllowed - 1,
      disruptedPods: { ...status.disruptedPods, [request.object!.meta.name]: nowNs },
    },
  };
  return after;
}
