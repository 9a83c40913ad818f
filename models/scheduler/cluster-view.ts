/**
 * Handles the scheduler's informer events. Pods go to its cache or its queue, and every change that
 * may make a pod schedulable goes to the queue as an event.
 *
 * Not modelled: distinguishing other schedulers' pods in the cache (they count like any other).
 *
 * Source: kubernetes/pkg/scheduler/eventhandlers.go.
 */

import {
  isBeingDeleted,
  isTerminal,
  type LabelSelector,
  type Node,
  type ObjectOf,
  type OwnerReference,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceName,
  resourceIs,
  resourcesWith,
} from '../../spec/objects/index.ts';
import type { InformerFactory } from '../client-go/index.ts';
import { sameLabels, sameTaints } from './cache/node-table.ts';
import {
  type ClusterEvent,
  NODE_ADD,
  NODE_ALLOCATABLE,
  NODE_DELETE,
  NODE_LABEL,
  NODE_TAINT,
  POD_ADD,
  POD_DELETE,
  POD_UPDATE,
  STORAGE,
} from './queue/events.ts';
import type { SchedulerState } from './state.ts';

export interface ViewListener {
  readonly nowNs: number;
  /** Pods with a lower priority are ignored. By default, none are. */
  readonly priorityMin?: number;
  /** Called when a pod first enters the scheduling queue. */
  onQueued(pod: Pod): void;
  /** Called when the queue may have a pod to schedule. */
  onChange(): void;
}

type Set<T> = (state: SchedulerState, object: T, old: T | null) => void;
type Gone<T> = (state: SchedulerState, object: T) => void;

export class ClusterView {
  readonly #factory: InformerFactory;
  readonly #listener: ViewListener;
  /** Functions that load each informer's objects into a new scheduler state, in order. */
  readonly #fills: ((state: SchedulerState) => void)[] = [];
  /** Null on a standby replica, which only keeps its informers synced. */
  #state: SchedulerState | null = null;

  constructor(factory: InformerFactory, listener: ViewListener) {
    this.#factory = factory;
    this.#listener = listener;
    this.#watchLookups();
    this.#watchStorage();
    this.#watch(
      'nodes',
      (state, node, old) => this.#setNode(state, node, old),
      (state, node) => {
        state.cache.removeNode(node.meta.name);
        this.#move(NODE_DELETE, node, null);
      },
    );
    // Pods come last, so that nodes and the objects that plugins read are loaded before them.
    this.#watch(
      'pods',
      (state, pod, old) => this.#setPod(state, pod, old),
      (state, pod) => this.#podGone(state, pod),
    );
  }

  /** Watches VolumeAttachments, which count toward node volume limits. Call before `attach`. */
  watchAttachments(): void {
    this.#watch(
      'volumeattachments',
      ({ cache }, attachment) => cache.volumes.attach(attachment),
      ({ cache }, attachment) => {
        cache.volumes.detach(attachment);
        this.#move(STORAGE, null, null);
      },
    );
  }

  /** Fills the cache and queue from the informers when the scheduler becomes leader. */
  attach(state: SchedulerState): void {
    this.#state = state;
    state.cache.ownerSelector = (owner) => this.#ownerSelector(owner);
    for (const fill of this.#fills) fill(state);
  }

  detach(): void {
    this.#state = null;
  }

  /** Returns the informer's current version of a pod. */
  podNow(path: string): Pod | undefined {
    return this.#factory.informer('pods').get(path);
  }

  hasNode(name: string): boolean {
    return this.#factory.informer('nodes').get(name) !== undefined;
  }

  claimNow(path: string): PersistentVolumeClaim | undefined {
    return this.#factory.informer('persistentvolumeclaims').get(path);
  }

  #watch<R extends ResourceName>(
    resource: R,
    set: Set<ObjectOf<R>>,
    gone: Gone<ObjectOf<R>>,
  ): void {
    const informer = this.#factory.informer(resource, { omitsFinished: resource === 'pods' });
    informer.addHandlers({
      onAdd: (object) => {
        if (this.#state !== null) set(this.#state, object, null);
      },
      onUpdate: (object, old) => {
        if (this.#state !== null) set(this.#state, object, old);
      },
      onDelete: (object) => {
        if (this.#state !== null) gone(this.#state, object);
      },
    });
    this.#fills.push((state) => {
      for (const object of informer.values()) set(state, object, null);
    });
  }

  #watchLookups(): void {
    this.#watch(
      'namespaces',
      ({ cache }, { meta }) => cache.setNamespace(meta.name, meta.labels),
      ({ cache }, { meta }) => cache.setNamespace(meta.name, null),
    );
    this.#watch(
      'services',
      ({ cache }, service) => cache.setService(service),
      ({ cache }, service) => cache.removeService(service),
    );
    this.#watch(
      'poddisruptionbudgets',
      ({ cache }, budget) => cache.budgets.set(budget.meta.path, budget),
      ({ cache }, { meta }) => cache.budgets.delete(meta.path),
    );
    // These informers need no handlers: pod owners are looked up in them directly.
    for (const resource of resourcesWith('spreads')) {
      this.#factory.informer(resource);
    }
  }

  #watchStorage(): void {
    const keep = <R extends ResourceName>(
      resource: R,
      mapOf: (state: SchedulerState) => Map<string, ObjectOf<R>>,
      onSet: (state: SchedulerState, object: ObjectOf<R>) => void = () => {},
    ) => {
      this.#watch(
        resource,
        (state, object) => {
          mapOf(state).set(object.meta.path, object);
          onSet(state, object);
          this.#move(STORAGE, null, null);
        },
        (state, object) => {
          mapOf(state).delete(object.meta.path);
          this.#move(STORAGE, null, null);
        },
      );
    };
    keep('storageclasses', ({ cache }) => cache.volumes.classes);
    // CSINodes are watched only for the load. The model keeps volume limits in the Node.
    this.#factory.informer('csinodes');
    keep(
      'persistentvolumes',
      ({ cache }) => cache.volumes.volumes,
      ({ cache }, { meta, spec }) => {
        // The PV is now bound, to the assumed claim or to another one.
        if (spec.claim !== '') cache.volumes.assumed.delete(meta.path);
      },
    );
    keep('persistentvolumeclaims', ({ cache }) => cache.volumes.claims);
  }

  #setPod(state: SchedulerState, pod: Pod, old: Pod | null): void {
    if (old !== null && old.meta.uid !== pod.meta.uid) {
      this.#podGone(state, old);
      this.#setPod(state, pod, null);
      return;
    }
    if (pod.spec.priority < (this.#listener.priorityMin ?? -Infinity)) return;
    // The informer's selector leaves out pods that have ended.
    if (isTerminal(pod)) this.#podGone(state, pod);
    else if (pod.nodeName !== '') this.#podOnNode(state, pod);
    else this.#podPending(state, pod, old);
  }

  #podOnNode(state: SchedulerState, pod: Pod): void {
    const { cache, nominator, queue } = state;
    const { uid } = pod.meta;
    const known = cache.podOf(uid);
    const isNew = known === undefined || known.assumed;
    const labels = known?.pod.meta.labels;
    if (isNew) {
      const queued = queue.get(uid);
      // A pod that is in flight is removed by its own scheduling or binding cycle.
      if (queued !== undefined && queued.queue !== 'none') queue.remove(uid);
      nominator.delete(uid);
    }
    cache.addPod(pod);
    state.joinGang(pod, this.#listener.nowNs);
    if (isNew) this.#move(POD_ADD, null, pod);
    else if (labels !== pod.meta.labels) this.#move(POD_UPDATE, null, pod);
  }

  #podPending(state: SchedulerState, pod: Pod, old: Pod | null): void {
    const { cache, nominator, queue } = state;
    const { uid } = pod.meta;
    if (state.algorithmOf(pod) === undefined) return;
    if (cache.podOf(uid) !== undefined) {
      if (isBeingDeleted(pod)) this.#forget(state, pod);
      return;
    }
    const promised = pod.status.nominatedNodeName;
    const isChanged = old !== null && old.status.nominatedNodeName !== promised;
    if (promised !== '') nominator.set(pod, cache.table.rowFor(promised));
    else if (isChanged) nominator.delete(uid);
    state.joinGang(pod, this.#listener.nowNs);
    if (queue.get(uid) !== undefined) {
      queue.update(pod, state.isGated(pod), this.#listener.nowNs);
    } else {
      queue.add(pod, this.#listener.nowNs, state.isGated(pod));
      this.#listener.onQueued(pod);
    }
    if (isChanged) this.#endNomination(state, old);
    this.#listener.onChange();
  }

  #podGone(state: SchedulerState, pod: Pod): void {
    const { cache, nominator, queue } = state;
    const { uid } = pod.meta;
    nominator.delete(uid);
    state.gangs.remove(pod);
    if (pod.nodeName !== '') {
      if (cache.removePod(uid)) this.#move(POD_DELETE, null, pod);
      return;
    }
    queue.remove(uid);
    if (cache.podOf(uid) === undefined) this.#endNomination(state, pod);
    else this.#forget(state, pod);
  }

  /** Forgets an assumed pod that is being deleted (`handleAssumedPodDeletion`). */
  #forget({ cache, features }: SchedulerState, pod: Pod): void {
    if (features.forgetsDeleted && cache.forget(pod.meta.uid)) this.#move(POD_DELETE, null, pod);
  }

  /**
   * Requeues pods that may fit now that a nomination has ended (`updatePodInSchedulingQueue`,
   * `deletePodFromSchedulingQueue`).
   */
  #endNomination({ features }: SchedulerState, pod: Pod): void {
    if (pod.status.nominatedNodeName === '' || !features.wakesAfterNomination) return;
    this.#tell({ kinds: POD_DELETE, node: null, pod, priorityMax: pod.spec.priority });
  }

  #setNode(state: SchedulerState, node: Node, old: Node | null): void {
    const changed = state.cache.setNode(node);
    if (old === null) {
      this.#move(NODE_ADD, node, null);
      return;
    }
    if (!changed) return;
    let kinds = NODE_ALLOCATABLE;
    if (!sameLabels(node.meta.labels, old.meta.labels)) kinds |= NODE_LABEL;
    const { spec } = node;
    if (
      (old.spec.unschedulable && !spec.unschedulable) ||
      !sameTaints(spec.taints, old.spec.taints)
    ) {
      kinds |= NODE_TAINT;
    }
    this.#tell({ kinds, node, oldNode: old, pod: null });
  }

  #move(kinds: number, node: Node | null, pod: Pod | null): void {
    this.#tell({ kinds, node, pod });
  }

  #tell(event: ClusterEvent): void {
    this.#state?.queue.move(event, this.#listener.nowNs);
    this.#listener.onChange();
  }

  #ownerSelector(owner: OwnerReference): LabelSelector | null {
    if (!resourceIs(owner.resource, 'spreads')) return null;
    return this.#factory.informer(owner.resource).get(owner.path)?.spec.selector ?? null;
  }
}
