/**
 * Models the ReplicaSet controller, which maintains the desired number of pods. The
 * ReplicationController controller is the same code on another resource.
 *
 * Follows kubernetes/pkg/controller/replicaset/{replica_set.go,replica_set_utils.go}. It uses
 * expectations: after requesting pods, it waits until the cache shows them.
 *
 * Not modelled: conditions.
 */

import {
  controllerOf,
  isBeingDeleted,
  type Pod,
  type ReplicaSet,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { ConsistencyStore } from '../consistency-store.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  getCall,
  INDEX_OWNER,
  type Steps,
  send,
  statusCall,
  withStatus,
} from '../environment.ts';
import { ownerScanNs } from '../scan-costs.ts';
import { adopt, orphansOf } from './adoption.ts';
import { Expectations } from './expectations.ts';
import { OwnedPodCounts, type OwnerPodCounts } from './owned-pod-counts.ts';
import { createPods, deletePods, podOf } from './pod-control.ts';
import { isActive, isAvailable, nextAvailableInNs, podsToDelete } from './pod-ranking.ts';
import { isSettled, terminatingOf } from './rolling-update.ts';

/** BurstReplicas: creates or deletes of one sync. */
const BURST_REPLICAS = 500;
/** DeploymentReplicaSetTerminatingReplicas; a ReplicationController has no such count. */
const TERMINATING_REPLICAS_SINCE = 35;

export type ReplicaSetResource = 'replicasets' | 'replicationcontrollers';

/** From this version, availability is checked when it is due (kubernetes#132121). */
const EXACT_CHECK_SINCE = 34;

export class ReplicaSetController implements Controller {
  readonly name: string;
  readonly #env: ControllerEnvironment;
  readonly #resource: ReplicaSetResource;
  readonly #client: ApiClient;
  readonly #sets: Informer<ReplicaSetResource>;
  readonly #queue: WorkQueue;
  readonly #recorder: EventRecorder;
  readonly #expectations = new Expectations();
  readonly #counts: OwnedPodCounts;

  constructor(env: ControllerEnvironment, resource: ReplicaSetResource) {
    this.#env = env;
    this.#resource = resource;
    this.name = resource === 'replicasets' ? 'replicaset' : 'replicationcontroller';
    const writes = new ConsistencyStore(env, this.name, resource);
    this.#client = writes.client;
    this.#recorder = env.recorder(this.#client);
    this.#sets = env.informer(resource);
    this.#counts = new OwnedPodCounts(env.pods);
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      scanCostNs: (key) => ownerScanNs(env, 'replicaset', this.#sets.get(key)),
      sync: (key) => writes.ifSeen(key, this.#sync(key)),
    });
    this.#sets.addHandlers({
      onAdd: (set) => {
        if (!env.isPreloading || !isSettled(set)) this.#queue.add(set.meta.path);
      },
      onUpdate: (set) => this.#queue.add(set.meta.path),
      onDelete: (set) => {
        this.#expectations.forget(set.meta.path);
        this.#counts.forget(set.meta.uid);
        this.#queue.add(set.meta.path);
      },
    });
    env.pods.addHandlers({
      onAdd: (pod) => this.#onPodAdd(pod),
      onUpdate: (pod, old) => this.#onPodUpdate(pod, old),
      onDelete: (pod) => this.#onPodDelete(pod),
    });
  }

  #onPodAdd(pod: Pod): void {
    if (this.#env.isPreloading) return;
    this.#counts.update(pod, null);
    if (isBeingDeleted(pod)) {
      this.#onPodDelete(pod);
      return;
    }
    const key = this.#ownerKey(pod);
    if (key === '') return;
    this.#expectations.creationObserved(key);
    this.#queue.add(key);
  }

  #onPodUpdate(pod: Pod, old: Pod): void {
    this.#counts.update(pod, old);
    if (isBeingDeleted(pod)) {
      this.#onPodDelete(pod);
      return;
    }
    const key = this.#ownerKey(pod);
    if (key === '') return;
    this.#queue.add(key);
    const minReadyNs = this.#sets.get(key)?.spec.minReadyNs ?? 0;
    if (!old.status.ready && pod.status.ready && minReadyNs > 0) {
      // Older versions add 1 s, in case the timer fires early.
      this.#queue.addAfter(key, minReadyNs + (this.#env.minor < EXACT_CHECK_SINCE ? 1e9 : 0));
    }
  }

  #onPodDelete(pod: Pod): void {
    const key = this.#ownerKey(pod);
    if (key === '') return;
    this.#expectations.deletionObserved(key, pod.meta.uid);
    this.#queue.add(key);
  }

  /** Key of the pod's owner; '' if it is not of this controller (`resolveControllerRef`). */
  #ownerKey(pod: Pod): string {
    const owner = controllerOf(pod);
    if (owner === null || owner.resource !== this.#resource) return '';
    return this.#sets.get(owner.path)?.meta.uid === owner.uid ? owner.path : '';
  }

  *#sync(key: string): ControllerSync {
    const set = this.#sets.get(key);
    if (set === undefined) {
      this.#expectations.forget(key);
      return '';
    }
    const orphans = orphansOf(set, this.#env.pods).filter(isActive);
    if (orphans.length > 0) return yield* adopt(this.#client, set, orphans);
    const { nowNs } = this.#env.sim;
    const needsSync = this.#expectations.satisfied(key, nowNs);
    const counts = this.#counts.of(set.meta.uid);
    // Keep the current pods: minReadySeconds is evaluated on them after the API calls below.
    const timed = set.spec.minReadyNs > 0 ? this.#activePods(set) : null;
    let error = '';
    if (needsSync && !isBeingDeleted(set)) error = yield* this.#manage(key, set, counts.active);
    const status = this.#statusOf(set, counts, timed);
    const checkNs = timed === null ? Infinity : this.#nextCheckNs(set, status, timed);
    const written = yield* this.#writeStatus(set, status);
    if (written !== '') return written;
    if (error !== '') return error;
    if (checkNs < Infinity) this.#queue.addAfter(key, checkNs);
    return '';
  }

  /** Time until availability is checked again, because no watch event marks it. */
  #nextCheckNs({ spec }: ReplicaSet, status: ReplicaSet['status'], pods: readonly Pod[]): number {
    const { minor, clock } = this.#env;
    const { minReadyNs, replicas } = spec;
    if (minor >= EXACT_CHECK_SINCE) return nextAvailableInNs(pods, minReadyNs, clock.wallNs());
    const waits = status.readyReplicas === replicas && status.availableReplicas !== replicas;
    return waits ? minReadyNs : Infinity;
  }

  #activePods(set: ReplicaSet): Pod[] {
    return [...this.#env.pods.byIndex(INDEX_OWNER, String(set.meta.uid))].filter(isActive);
  }

  /** Creates or deletes pods to match spec.replicas (`manageReplicas`). */
  *#manage(key: string, set: ReplicaSet, active: number): ControllerSync {
    const { sim, clock } = this.#env;
    const missing = Math.min(set.spec.replicas - active, BURST_REPLICAS);
    if (missing > 0) {
      this.#expectations.expectCreations(key, missing, sim.nowNs);
      const pods: Pod[] = [];
      for (let i = 0; i < missing; i++) pods.push(this.#newPod(set));
      const outcome = yield* createPods(this.#client, this.#recorder, set, pods);
      for (let i = outcome.created; i < missing; i++) this.#expectations.creationObserved(key);
      return outcome.error;
    }
    const excess = Math.min(active - set.spec.replicas, BURST_REPLICAS);
    if (excess <= 0) return '';
    const chosen = podsToDelete(this.#activePods(set), this.#related(set), excess, clock.wallNs());
    this.#expectations.expectDeletions(
      key,
      chosen.map((pod) => pod.meta.uid),
      sim.nowNs,
    );
    return yield* deletePods(this.#client, this.#recorder, set, chosen, (pod) =>
      this.#expectations.deletionObserved(key, pod.meta.uid),
    );
  }

  #newPod(set: ReplicaSet): Pod {
    const { sim, uids } = this.#env;
    return podOf(uids, sim.nowNs, set, set.spec.template);
  }

  /** The pods of all ReplicaSets with the same owner (`getIndirectlyRelatedPods`). */
  *#related(set: ReplicaSet): Iterable<Pod> {
    const owner = controllerOf(set);
    if (owner === null) {
      yield* this.#env.pods.byIndex(INDEX_OWNER, String(set.meta.uid));
      return;
    }
    for (const sibling of this.#sets.byIndex(INDEX_OWNER, String(owner.uid))) {
      yield* this.#env.pods.byIndex(INDEX_OWNER, String(sibling.meta.uid));
    }
  }

  /** calculateStatus of replica_set_utils.go. */
  #statusOf(
    set: ReplicaSet,
    pods: OwnerPodCounts,
    timed: readonly Pod[] | null,
  ): ReplicaSet['status'] {
    const nowNs = this.#env.clock.wallNs();
    const available = timed?.filter((pod) => isAvailable(pod, set.spec.minReadyNs, nowNs));
    const counts =
      this.#env.minor >= TERMINATING_REPLICAS_SINCE && this.#resource === 'replicasets';
    return {
      observedGeneration: set.meta.generation,
      replicas: pods.active,
      readyReplicas: pods.ready,
      availableReplicas: available?.length ?? pods.ready,
      terminatingReplicas: counts ? pods.terminating : 0,
    };
  }

  /** updateReplicaSetStatus: one retry, from a fresh GET. */
  *#writeStatus(set: ReplicaSet, status: ReplicaSet['status']): Steps<string> {
    const old = set.status;
    if (
      old.replicas === status.replicas &&
      old.readyReplicas === status.readyReplicas &&
      old.availableReplicas === status.availableReplicas &&
      terminatingOf(old) === terminatingOf(status) &&
      old.observedGeneration === set.meta.generation
    ) {
      return '';
    }
    const first = yield* send(this.#client, statusCall(withStatus(set, status), set));
    const error = errorOf(first);
    if (error === '') return '';
    const latest = yield* send(this.#client, getCall(this.#resource, set.meta.path));
    if (latest.object === null || errorOf(latest) !== '') return errorOf(latest);
    const current = latest.object as ReplicaSet;
    const again = yield* send(this.#client, statusCall(withStatus(current, status), current));
    return errorOf(again);
  }
}
