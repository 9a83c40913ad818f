/**
 * Implements the API verbs as sequences of storage calls, and their responses (kubernetes/apiserver
 * pkg/registry/generic/registry/store.go, pkg/endpoints/handlers; kubernetes pkg/registry/core/pod
 * for binding and eviction, pkg/registry/core/serviceaccount for tokens).
 *
 * A delete starts with a linearizable read (`Store.Delete`). An update starts from the cached
 * version. Each of --delete-collection-workers deletes one object of a collection at a time.
 *
 * A dry run reads the object from etcd instead of writing it (registry/generic/registry/dryrun.go).
 *
 * Not modelled: managed fields, version conversion; the memory of full
 * objects that etcd returns for metadata-only requests.
 */
import {
  type ClusterObserver,
  isBeingDeleted,
  isBundle,
  type KubeObject,
  METADATA_BYTES,
  NAMESPACE_NOT_FOUND,
  type Namespace,
  type Pod,
  type Service,
  withMeta,
} from '../../../spec/objects/index.ts';
import type { Defaulting } from '../admission/defaulting.ts';
import type { Request } from '../request/request.ts';
import { objectResult } from '../storage/results.ts';
import { statusOf } from '../storage/status.ts';
import type { ResourceStorage, StoreResult } from '../storage/types.ts';
import { Removal, type RemovalLinks } from './delete-and-evict.ts';
import { isReleased, REMOVE } from './graceful-deletion.ts';

/** Limits how often an apply switches between create and update when it races with others. */
const APPLY_TRIES = 5;
/** Reads for a token: service account, pod, node. */
const TOKEN_READS = 3;

/** Callbacks from the registry to the request path. */
export interface RegistryOwner {
  onDone(request: Request, code: number, reason: string, result: StoreResult | null): void;
  /** Starts an internal request that deletes one object of a collection. */
  startChild(parent: Request, object: KubeObject): void;
}

export interface RegistryLinks extends RemovalLinks {
  readonly defaulting: Defaulting;
  readonly observer: ClusterObserver;
  readonly eventTtlNs: number;
  readonly collectionWorkers: number;
}

export class ObjectRegistry {
  readonly #links: RegistryLinks;
  readonly #owner: RegistryOwner;
  readonly #removal: Removal;

  constructor(links: RegistryLinks, owner: RegistryOwner) {
    this.#links = links;
    this.#owner = owner;
    this.#removal = new Removal(links, {
      finish: (request, result) => this.#done(request, result),
      onDone: owner.onDone,
    });
  }

  /** Forgets the previous process's locks. */
  reset(): void {
    this.#links.services.reset();
  }

  /** Size of the written object: from the request body, the watch cache, or a typical size. */
  bytesOf({ call, kind, path }: Request): number {
    if (call.object !== undefined) return call.object.bytes;
    const { cacher, averageBytes } = this.#links.storage.of(call.resource);
    const stored = cacher?.get(path)?.bytes;
    if (!kind.json) return stored ?? kind.info.typicalBytes;
    // A custom resource is stored as it is sent, so it is at least as large as the body.
    return Math.max(stored ?? (averageBytes || kind.info.typicalBytes), call.bodyBytes ?? 0);
  }

  /** The cached version that an update starts from; null for other verbs or a cache miss. */
  cachedFor({ call, kind }: Request): KubeObject | null {
    if (kind.verb !== 'update' && kind.verb !== 'patch' && kind.verb !== 'apply') return null;
    const path = call.path ?? call.object?.meta.path ?? '';
    return this.#links.storage.of(call.resource).cacher?.get(path) ?? null;
  }

  /** Makes the request's first storage call. Watches are not served here. */
  start(request: Request): void {
    const { call, kind } = request;
    const storage = this.#links.storage.of(call.resource);
    request.step = 0;
    if (isDryRunOfOne(request)) {
      request.consistency = 'consistent';
      storage.get(call.object?.meta.path ?? request.path, request, request.onStored);
      return;
    }
    switch (kind.verb) {
      case 'get':
        request.consistency = call.consistency ?? 'consistent';
        storage.get(request.path, request, request.onStored);
        return;
      case 'list':
      case 'deletecollection':
        this.#list(request, storage);
        return;
      case 'create':
        this.#create(request, storage);
        return;
      case 'update':
      case 'patch':
      case 'apply':
        if (call.path === undefined && call.object !== undefined) {
          request.path = call.object.meta.path;
        }
        storage.update(request.path, request, request.update, request, request.onStored);
        return;
      case 'delete':
        this.#removal.start(request);
        return;
      case 'watch':
        throw new Error('the registry cannot serve a watch');
    }
  }

  /** Continues a request after a storage call returns. */
  stored(request: Request, result: StoreResult): void {
    const { kind } = request;
    if (isDryRunOfOne(request)) {
      this.#dryRunDone(request, result);
    } else if (kind.verb === 'delete' || kind.subresource === 'eviction') {
      this.#removal.stored(request, result);
    } else if (kind.verb === 'deletecollection') {
      this.#collectionStep(request, result);
    } else if (kind.subresource === 'token') {
      this.#tokenStep(request, result);
    } else if (result.code === 'refused' && result.reason === REMOVE) {
      this.#removal.remove(request, true);
    } else if (kind.verb === 'apply' && this.#applyStep(request, result)) {
      return;
    } else if (request.call.selects !== undefined) {
      const { selects } = request.call;
      const count = Math.round(result.count * selects);
      this.#done(request, { ...result, count, bytes: Math.round(result.bytes * selects) });
    } else if (request.call.metadataOnly === true) {
      const bytes = Math.min(result.bytes, result.count * METADATA_BYTES);
      this.#done(request, { ...result, bytes });
    } else {
      this.#done(request, result);
    }
  }

  /** The update function passed to `GuaranteedUpdate`, for all verbs. */
  update(request: Request, current: KubeObject): KubeObject | null | string {
    const { call, kind } = request;
    if (kind.verb === 'delete' || kind.subresource === 'eviction') {
      return this.#removal.update(request, current);
    }
    if (kind.subresource === 'binding') {
      const pod = current as Pod; // Only pods are bound.
      if (pod.nodeName !== '') return `pod ${pod.meta.name} is already assigned to a node`;
      if (isBeingDeleted(pod)) return `pod ${pod.meta.name} is being deleted`;
    }
    const after = call.mutate === undefined ? (call.object ?? null) : call.mutate(current);
    if (after === null || typeof after === 'string' || after === current) return after;
    if (isReleased(current, after)) return REMOVE;
    return newVersion(current, after, kind.subresource);
  }

  /**
   * Called when the delete of one object of a collection has ended. Missing objects are skipped. A
   * server error ends the request once the other workers have stopped (`Store.DeleteCollection`).
   */
  childDone(parent: Request, code: number, reason: string): void {
    if (code >= 500 && parent.code === 0) {
      parent.code = code;
      parent.reason = reason;
    }
    this.#nextOfCollection(parent);
  }

  #list(request: Request, storage: ResourceStorage): void {
    const { call } = request;
    request.consistency = call.consistency ?? 'consistent';
    request.namespace = call.namespace ?? '';
    request.labelSelector = call.labelSelector ?? null;
    request.fieldSelector = call.fieldSelector ?? null;
    request.only = call.only;
    request.limit = call.limit ?? 0;
    request.continueAt = call.continueAt ?? 0;
    request.wantItems = call.wantItems ?? true;
    if (request.kind.verb === 'deletecollection') {
      request.consistency = 'consistent';
      request.wantItems = true;
      request.limit = 0;
    }
    storage.list(request, request.onStored);
  }

  #create(request: Request, storage: ResourceStorage): void {
    const { call, kind } = request;
    if (kind.subresource === 'binding') {
      storage.update(request.path, request, request.update, request, request.onStored);
      return;
    }
    if (kind.subresource === 'eviction') {
      this.#removal.start(request);
      return;
    }
    if (kind.subresource === 'token') {
      request.consistency = 'consistent';
      storage.get(request.path, request, request.onStored);
      return;
    }
    const { object } = call;
    if (object === undefined) {
      this.#owner.onDone(request, 400, 'BadRequest', null);
      return;
    }
    if (call.needsNamespace && !this.#links.storage.of('namespaces').has(object.meta.namespace)) {
      this.#owner.onDone(request, 404, NAMESPACE_NOT_FOUND, null);
      return;
    }
    if (this.#isTerminating(object.meta.namespace)) {
      this.#owner.onDone(request, 403, 'NamespaceTerminating', null);
      return;
    }
    request.ttlNs = object.resource === 'events' ? this.#links.eventTtlNs : 0;
    const unstored = object.resourceVersion === 0 ? object : { ...object, resourceVersion: 0 };
    const created = this.#links.defaulting.created(unstored);
    if (created.resource !== 'services') {
      storage.create(created, request, request.onStored);
      return;
    }
    this.#links.services.change('create', created as Service, request, (result) => {
      if (result.code === 'ok') storage.create(created, request, request.onStored);
      else request.onStored(result);
    });
  }

  /** NamespaceLifecycle admission rejects creates in a terminating namespace. */
  #isTerminating(namespace: string): boolean {
    if (namespace === '') return false;
    const cacher = this.#links.storage.of('namespaces').cacher;
    const found = cacher?.get(namespace) as Namespace | undefined;
    return found !== undefined && isBeingDeleted(found);
  }

  /**
   * A TokenRequest reads the service account, the pod, then the cached node
   * (serviceaccount/storage/token.go). NotFound is ignored, so scenarios need not define accounts.
   */
  #tokenStep(request: Request, result: StoreResult): void {
    if (result.code !== 'ok' && result.code !== 'notFound') {
      this.#done(request, result);
      return;
    }
    if (request.step >= TOKEN_READS - 1) {
      this.#owner.onDone(request, 201, '', null);
      return;
    }
    request.step++;
    const resource = request.step === 1 ? 'pods' : 'nodes';
    request.consistency = resource === 'pods' ? 'consistent' : 'any';
    this.#links.storage.of(resource).get(request.path, request, request.onStored);
  }

  #dryRunDone(request: Request, result: StoreResult): void {
    const { object } = request.call;
    if (request.kind.verb !== 'create' || object === undefined) this.#done(request, result);
    else if (result.code === 'notFound') {
      this.#done(request, objectResult(object, 0, 0, result.etcdNs, false, true));
    } else this.#done(request, result.code === 'ok' ? { ...result, code: 'keyExists' } : result);
  }

  #collectionStep(request: Request, result: StoreResult): void {
    if (result.code !== 'ok') {
      this.#done(request, result);
      return;
    }
    request.answer = result;
    const { selectsPath } = request.call;
    const items = (result.items ?? []).filter((item) => !isBundle(item));
    request.rest = selectsPath ? items.filter(({ meta }) => selectsPath(meta.path)) : items;
    request.next = 0;
    const workers = Math.max(1, Math.min(this.#links.collectionWorkers, request.rest.length));
    request.workers = workers;
    for (let i = 0; i < workers; i++) this.#nextOfCollection(request);
  }

  #nextOfCollection(parent: Request): void {
    const rest = parent.rest!;
    const isLeft = parent.next < rest.length;
    if (isLeft && parent.code === 0 && this.#links.sim.nowNs <= parent.deadlineNs) {
      this.#owner.startChild(parent, rest[parent.next++]);
      return;
    }
    if (--parent.workers > 0) return;
    if (parent.code !== 0) this.#owner.onDone(parent, parent.code, parent.reason, null);
    else this.#owner.onDone(parent, isLeft ? 504 : 200, isLeft ? 'Timeout' : '', parent.answer);
  }

  /** Switches an apply between create and update. Returns true if it started another attempt. */
  #applyStep(request: Request, result: StoreResult): boolean {
    if (++request.step > APPLY_TRIES) return false;
    const { object } = request.call;
    const storage = this.#links.storage.of(request.call.resource);
    if (result.code === 'notFound' && object !== undefined) {
      this.#create(request, storage);
      return true;
    }
    if (result.code !== 'keyExists') return false;
    storage.update(request.path, request, request.update, request, request.onStored);
    return true;
  }

  #done(request: Request, result: StoreResult): void {
    const { kind } = request;
    if (result.code === 'ok') {
      if (kind.mutating && request.call.dryRun !== true) this.#observe(request, result);
      this.#owner.onDone(request, kind.verb === 'create' ? 201 : 200, '', result);
      return;
    }
    const status = statusOf(isLeaseGone(request, result) ? 'conflict' : result.code);
    request.retryAfterS = result.retryAfterS;
    if (result.code === 'refused') {
      const code = kind.subresource === 'binding' ? 409 : status.code;
      this.#owner.onDone(request, code, result.reason, result);
    } else {
      this.#owner.onDone(request, status.code, status.reason, result);
    }
  }

  #observe(request: Request, result: StoreResult): void {
    const { kind } = request;
    const { object } = result;
    if (object === null) return;
    const { observer, sim } = this.#links;
    if (kind.verb === 'create' && kind.subresource === '') observer.created(object, sim.nowNs);
    if (object.resource !== 'pods') return;
    const pod = object as Pod;
    if (kind.subresource === 'binding') {
      observer.podStage(pod.meta.uid, 'bound', sim.nowNs);
    } else if (pod.status.ready && pod.status.phase === 'Running') {
      observer.podStage(pod.meta.uid, 'reported', sim.nowNs);
    }
  }
}

function isDryRunOfOne({ call, kind }: Request): boolean {
  return call.dryRun === true && kind.verb !== 'deletecollection';
}

/**
 * Updating a deleted lease gives 409, not 404: `Store.Update` may create leases
 * (`AllowCreateOnUpdate`), but the UID precondition fails.
 */
function isLeaseGone({ call, kind }: Request, { code }: StoreResult): boolean {
  return code === 'notFound' && kind.verb === 'update' && call.resource === 'leases';
}

/** Returns the version to store, with its generation incremented if the spec changed. */
function newVersion(before: KubeObject, after: KubeObject, subresource: string): KubeObject {
  const changed =
    (subresource === '' || subresource === 'scale') &&
    specOf(after) !== specOf(before) &&
    after.meta.generation === before.meta.generation;
  if (changed) return withMeta(after, { generation: after.meta.generation + 1 });
  return after.resourceVersion === 0 ? after : { ...after, resourceVersion: 0 };
}

/** Returns the spec, if any. Versions share an unchanged spec, so identity comparison works. */
function specOf(object: KubeObject): unknown {
  return (object as { spec?: unknown }).spec;
}
