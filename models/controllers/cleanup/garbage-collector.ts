/**
 * Models the garbage collector, which deletes objects whose owners are gone and carries out
 * foreground deletion and orphaning. Each object takes a GET, as the cache may lag, and a DELETE.
 *
 * Follows kubernetes/pkg/controller/garbagecollector/garbagecollector.go; the graph is in
 * gc-graph.ts.
 *
 * Not modelled: the pause while new informers sync (crd-monitors.ts).
 */

import {
  type ApiCall,
  changed,
  type KubeObject,
  type OwnerReference,
  type ResourceName,
  withMeta,
} from '../../../spec/objects/index.ts';
import type { ApiClient, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  deleteCall,
  errorOf,
  getCall,
  patchCall,
  perform,
  type Steps,
  send,
  sendAll,
} from '../environment.ts';
import { FINALIZER_FOREGROUND, FINALIZER_ORPHAN, GcGraph, type GcNode } from './gc-graph.ts';

/** A patch of owner references or finalizers. */
const PATCH_BYTES = 200;

interface Owners {
  readonly solid: OwnerReference[];
  readonly dangling: OwnerReference[];
  readonly waiting: OwnerReference[];
  readonly error: string;
}

interface NodeQueue {
  readonly keys: WorkQueue;
  /** Queued graph nodes by UID, kept here because they may leave the graph meanwhile. */
  readonly nodes: Map<string, GcNode>;
}

export class GarbageCollector implements Controller {
  readonly name = 'garbagecollector';
  readonly graph: GcGraph;
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #toDelete: NodeQueue;
  readonly #toOrphan: NodeQueue;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    // QPS doubled, as each object takes two calls (kubernetes/cmd/kube-controller-manager core.go).
    this.#client = env.followingOwners(env.client('generic-garbage-collector', 2));
    this.#toDelete = this.#queue('garbage_collector_attempt_to_delete', (n) => this.#delete(n));
    this.#toOrphan = this.#queue('garbage_collector_attempt_to_orphan', (n) => this.#orphan(n));
    this.graph = new GcGraph({
      attemptToDelete: (node) => this.#enqueue(this.#toDelete, node),
      attemptToOrphan: (node) => this.#enqueue(this.#toOrphan, node),
    });
    for (const resource of env.resources()) {
      if (resource !== 'events') this.#watch(resource);
    }
  }

  #queue(name: string, attempt: (node: GcNode) => ControllerSync): NodeQueue {
    const nodes = new Map<string, GcNode>();
    function* sync(key: string): ControllerSync {
      const node = nodes.get(key);
      if (node === undefined) return '';
      // Delete the entry first, because it may be added again during the attempt.
      nodes.delete(key);
      const error = yield* attempt(node);
      if (error !== '' && !nodes.has(key)) nodes.set(key, node);
      return error;
    }
    const workers = this.#env.workers('gc', 20);
    const syncNs = cost(this.#env, 'controllers.syncNs');
    return { keys: this.#env.queue({ name, workers, syncNs, sync }), nodes };
  }

  /** Every deletable resource is watched; events are ignored (DefaultIgnoredResources). */
  #watch(resource: ResourceName): void {
    this.#env.informer(resource).addHandlers({
      onAdd: (object) => this.graph.add(object, this.#env.sim.nowNs === 0),
      onUpdate: (object, old) => {
        // Only metadata changes affect the ownership graph.
        if (object.meta !== old.meta) this.graph.observe(object, old);
      },
      onDelete: (object) => this.graph.remove(object.meta.uid),
    });
  }

  #enqueue(queue: NodeQueue, node: GcNode): void {
    // At time 0 the caches are still being preloaded, so an unseen owner needs no lookup.
    if (node.virtual && this.#env.sim.nowNs === 0) return;
    const key = String(node.uid);
    queue.nodes.set(key, node);
    queue.keys.add(key);
  }

  /** Processes one item of the delete queue (`attemptToDeleteWorker`). */
  *#delete(node: GcNode): ControllerSync {
    if (node.virtual && this.graph.get(node.uid) !== node) return '';
    const error = yield* this.#attempt(node);
    if (error !== '') return error;
    // Retry later if no informer has seen the object yet.
    return node.virtual && this.graph.get(node.uid) === node ? 'NotObserved' : '';
  }

  /** Reads an object and deletes it if its owners are gone (`attemptToDeleteItem`). */
  *#attempt(node: GcNode): ControllerSync {
    if (node.beingDeleted && !node.deletingDependents) return '';
    const result = yield* send(this.#client, getCall(node.resource, node.path));
    const error = errorOf(result);
    const latest = result.object;
    if (error !== '' && error !== 'NotFound') return error;
    if (latest === null || error === 'NotFound' || latest.meta.uid !== node.uid) {
      // The object no longer exists (`enqueueVirtualDeleteEvent`).
      this.graph.remove(node.uid);
      return '';
    }
    if (node.deletingDependents) return yield* this.#finishForeground(node);
    const { owners } = latest.meta;
    if (owners.length === 0) return '';
    return yield* this.#judge(node, latest, yield* this.#classify(latest));
  }

  /** `classifyReferences`: GETs each owner, unless it is already known to be absent. */
  *#classify(object: KubeObject): Steps<Owners> {
    const owners: Owners = { solid: [], dangling: [], waiting: [], error: '' };
    for (const owner of object.meta.owners) {
      if (this.graph.isAbsent(owner.uid)) {
        owners.dangling.push(owner);
        continue;
      }
      const result = yield* send(this.#client, getCall(owner.resource, owner.path));
      const error = errorOf(result);
      if (error !== '' && error !== 'NotFound') return { ...owners, error };
      const found = error === '' ? result.object : null;
      if (found === null || found.meta.uid !== owner.uid) {
        this.graph.markAbsent(owner.uid);
        owners.dangling.push(owner);
      } else if (isWaiting(found)) owners.waiting.push(owner);
      else owners.solid.push(owner);
    }
    return owners;
  }

  *#judge(node: GcNode, latest: KubeObject, owners: Owners): ControllerSync {
    const { solid, dangling, waiting, error } = owners;
    if (error !== '') return error;
    if (solid.length > 0) {
      if (dangling.length + waiting.length === 0) return '';
      const gone = new Set([...dangling, ...waiting].map((owner) => owner.uid));
      return yield* this.#patchOwners(latest, (o) => (gone.has(o.uid) ? null : o));
    }
    const dependents = node.dependents?.size ?? 0;
    if (waiting.length > 0 && dependents > 0) {
      for (const dependent of node.dependents!.values()) {
        if (!dependent.deletingDependents) continue;
        // Break a possible cycle of owners that wait for each other.
        const unblocked = yield* this.#patchOwners(latest, (o) =>
          changed(o, { blockOwnerDeletion: false }),
        );
        if (unblocked !== '') return unblocked;
        break;
      }
      return yield* this.#remove(latest, 'Foreground');
    }
    if (latest.meta.finalizers.includes(FINALIZER_ORPHAN))
      return yield* this.#remove(latest, 'Orphan');
    const foreground = latest.meta.finalizers.includes(FINALIZER_FOREGROUND);
    return yield* this.#remove(latest, foreground ? 'Foreground' : 'Background');
  }

  *#remove(object: KubeObject, propagation: ApiCall['propagation']): ControllerSync {
    const call: ApiCall = changed(deleteCall(object), { uid: object.meta.uid, propagation });
    const error = yield* perform(this.#client, call);
    return error === 'NotFound' ? '' : error;
  }

  /** Deletes blocking dependents, then removes the finalizer (`processDeletingDependentsItem`). */
  *#finishForeground(node: GcNode): ControllerSync {
    const blocking = this.graph.blockingDependents(node);
    if (blocking.length === 0) return yield* this.#dropFinalizer(node, FINALIZER_FOREGROUND);
    for (const dependent of blocking) {
      if (!dependent.deletingDependents) this.#enqueue(this.#toDelete, dependent);
    }
    return '';
  }

  /** Removes the dependents' owner references, then the finalizer (`attemptToOrphanWorker`). */
  *#orphan(node: GcNode): ControllerSync {
    const calls: ApiCall[] = [];
    for (const dependent of node.dependents?.values() ?? []) {
      calls.push({
        ...getCall(dependent.resource, dependent.path),
        verb: 'patch',
        uid: dependent.uid,
        bodyBytes: PATCH_BYTES,
        mutate: (object) => withoutOwner(object, node.uid),
      });
    }
    for (const result of yield* sendAll(this.#client, calls)) {
      const error = errorOf(result);
      if (error !== '' && error !== 'NotFound') return error;
    }
    return yield* this.#dropFinalizer(node, FINALIZER_ORPHAN);
  }

  /** `removeFinalizer` reads the object again. */
  *#dropFinalizer(node: GcNode, finalizer: string): ControllerSync {
    const latest = yield* send(this.#client, getCall(node.resource, node.path));
    if (errorOf(latest) === 'NotFound') return '';
    const { object } = latest;
    if (object === null) return errorOf(latest);
    const call = patchCall(object, PATCH_BYTES, (current) => {
      const finalizers = current.meta.finalizers.filter((f) => f !== finalizer);
      return withMeta(current, { finalizers });
    });
    const error = yield* perform(this.#client, changed(call, { uid: object.meta.uid }));
    return error === 'NotFound' ? '' : error;
  }

  *#patchOwners(
    object: KubeObject,
    change: (owner: OwnerReference) => OwnerReference | null,
  ): ControllerSync {
    const call = patchCall(object, PATCH_BYTES, (current) => {
      const owners: OwnerReference[] = [];
      for (const owner of current.meta.owners) {
        const kept = change(owner);
        if (kept !== null) owners.push(kept);
      }
      return withMeta(current, { owners });
    });
    return yield* perform(this.#client, changed(call, { uid: object.meta.uid }));
  }
}

/** Whether the owner is in foreground deletion, waiting for its dependents. */
function isWaiting(owner: KubeObject): boolean {
  const { meta } = owner;
  return !Number.isNaN(meta.deletedNs) && meta.finalizers.includes(FINALIZER_FOREGROUND);
}

function withoutOwner(object: KubeObject, uid: number): KubeObject {
  return withMeta(object, { owners: object.meta.owners.filter((owner) => owner.uid !== uid) });
}
