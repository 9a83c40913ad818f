/**
 * Models the local cache of one resource. Batches from the reflector are decoded sequentially on
 * the component's cores, stored in the cache, and passed to the handlers in order.
 *
 * Not modelled: resync, per-listener queues (a slow handler is slow through the CPU work that it
 * requests).
 *
 * Sources: client-go tools/cache/shared_informer.go, delta_fifo.go, thread_safe_store.go.
 */

import {
  decodedBytes,
  type KeyOf,
  type KubeObject,
  NONE,
  ObjectCache,
  type ObjectOf,
  type ResourceInfo,
  type ResourceName,
  resourceInfo,
  sentBytes,
  sumOver,
  type WatchEvent,
} from '../../../spec/objects/index.ts';
import type { Account } from '../../machine/index.ts';
import type { ComponentProcess } from '../runtime/process.ts';
import type { SerialLoop } from '../runtime/serial-loop.ts';
import type {
  Informer,
  InformerHandlers,
  InformerOptions,
  Reflector,
  ReflectorSink,
  ResponseBody,
} from '../types.ts';

export interface InformerCosts {
  readonly eventNs: number;
  /** CPU time to pass an event to one handler, which has its own queue and goroutine. */
  readonly handlerNs: number;
  readonly byteNs: number;
  /** Bytes of memory per encoded byte of fields. */
  readonly memoryRatio: number;
}

export class CachedInformer<R extends ResourceName> implements Informer<R>, ReflectorSink {
  readonly resource: R;
  hasSynced = false;
  resourceVersion = 0;
  /** The informer factory sets these after it has created the informer and its reflector. */
  reflector: Reflector | null = null;
  emptyCache: (() => ObjectCache) | null = null;
  readonly #process: ComponentProcess | null;
  readonly #loop: SerialLoop | null;
  readonly #costs: InformerCosts;
  readonly #info: ResourceInfo;
  readonly #options: InformerOptions;
  readonly #onSynced: () => void;
  #cache = new ObjectCache<ObjectOf<R>>();
  readonly #indexes = new Map<string, KeyOf<ObjectOf<R>>>();
  readonly #handlers: InformerHandlers<ObjectOf<R>>[] = [];
  readonly #objects: Account | undefined;
  #life = 0;
  #memoryBytes = 0;

  constructor(
    resource: R,
    options: InformerOptions,
    loop: SerialLoop | null,
    process: ComponentProcess | null,
    costs: InformerCosts,
    onSynced: () => void,
  ) {
    this.resource = resource;
    this.#info = resourceInfo(resource);
    this.#options = options;
    this.#process = process;
    this.#objects = process?.demand.memory('objects', resource);
    this.#loop = loop;
    if (loop !== null) loop.isCacheOnly = true;
    this.#costs = costs;
    this.#onSynced = onSynced;
  }

  get size(): number {
    return this.#cache.size;
  }

  get(path: string): ObjectOf<R> | undefined {
    return this.#cache.get(path);
  }

  values(): Iterable<ObjectOf<R>> {
    return this.#cache.values();
  }

  addHandlers(handlers: InformerHandlers<ObjectOf<R>>): void {
    this.#handlers.push(handlers);
  }

  addIndex(name: string, keyOf: (object: ObjectOf<R>) => string): void {
    this.#indexes.set(name, keyOf);
  }

  byIndex(name: string, key: string): Iterable<ObjectOf<R>> {
    return this.#cache.withKey(this.#index(name), key);
  }

  countOf(name: string, key: string): number {
    return this.#cache.countOf(this.#index(name), key);
  }

  indexKeys(name: string): Iterable<string> {
    return this.#cache.keysOf(this.#index(name));
  }

  #index(name: string): KeyOf<ObjectOf<R>> {
    const index = this.#indexes.get(name);
    if (index === undefined) throw new Error(`informer of ${this.resource} has no index ${name}`);
    return index;
  }

  /** Empties the cache when the process exits. */
  clear(): void {
    this.#life++;
    this.hasSynced = false;
    this.resourceVersion = 0;
    this.#cache = new ObjectCache();
    this.#memoryBytes = 0;
  }

  // --- ReflectorSink -----------------------------------------------------------------------------

  /**
   * A streamed list is read as fast as it is decoded. Changes are read at once into an unbounded
   * queue, unless the process is paused; `events` charges their CPU time.
   */
  read(bytes: number, body: ResponseBody, isList: boolean): void {
    if (!isList && this.#process?.isFrozen !== true) body.read(bytes);
    else this.#work(isList ? bytes * this.#costs.byteNs : 0, () => body.read(bytes));
  }

  replace(
    items: readonly KubeObject[],
    resourceVersion: number,
    preloaded: boolean,
    bundles: readonly KubeObject[] = NONE,
  ): void {
    const replace = (): void => {
      if (!this.hasSynced) {
        this.#objects?.add(0, sumOver(bundles));
        this.#memoryBytes += sumOver(bundles, (one) => this.#decodedBytes(one));
      }
      this.#replace(items, resourceVersion);
    };
    if (preloaded) replace();
    else this.#work((items.length + sumOver(bundles)) * this.#eventNs, replace);
  }

  events(events: readonly WatchEvent[]): void {
    let bytes = 0;
    let count = 0;
    for (const { object, copies } of events) {
      if (object !== null) bytes += sentBytes(object, this.#options.metadataOnly) * copies;
      count += copies;
    }
    this.#loop?.account?.add(0, count);
    if (count > events.length) this.#process?.omitWakeUps(count - events.length, true);
    const workNs = count * this.#eventNs + bytes * this.#costs.byteNs;
    this.#work(workNs, () => this.#apply(events));
  }

  get #eventNs(): number {
    let count = 0;
    for (const handlers of this.#handlers) count += handlers.count?.() ?? 1;
    return this.#costs.eventNs + count * this.#costs.handlerNs;
  }

  #work(workNs: number, then: () => void): void {
    if (this.#loop === null) then();
    else this.#loop.run(workNs, then);
  }

  #apply(events: readonly WatchEvent[]): void {
    const life = this.#life;
    for (const event of events) {
      const object = event.object as ObjectOf<R>;
      this.resourceVersion = event.resourceVersion;
      if (event.type === 'DELETED') this.#delete(object);
      else this.#set(object);
      if (life !== this.#life) return;
    }
    this.#remember();
  }

  /** Replaces the cache's contents. Handlers are not called for unchanged objects. */
  #replace(items: readonly KubeObject[], resourceVersion: number): void {
    const life = this.#life;
    const wasEmpty = this.#cache.size === 0;
    // The reflector lists this informer's resource.
    if (wasEmpty && this.emptyCache) this.#cache = this.emptyCache() as ObjectCache<ObjectOf<R>>;
    this.resourceVersion = resourceVersion;
    for (const item of items) {
      const object = item as ObjectOf<R>;
      if (wasEmpty || this.#cache.get(object.meta.path) !== object) this.#set(object);
      if (life !== this.#life) return;
    }
    for (const gone of this.#missingFrom(items)) {
      this.#delete(gone);
      if (life !== this.#life) return;
    }
    this.#remember();
    if (this.hasSynced) return;
    this.hasSynced = true;
    this.#onSynced();
  }

  /** Returns the cached objects that a list lacks. The cache must have all that it lists. */
  #missingFrom(items: readonly KubeObject[]): readonly ObjectOf<R>[] {
    if (this.#cache.size === items.length) return NONE;
    const listed = new Set(items);
    return [...this.#cache.values()].filter((object) => !listed.has(object));
  }

  #set(object: ObjectOf<R>): void {
    const old = this.#cache.put(object);
    if (old === undefined) this.#objects?.add(0, 1);
    this.#memoryBytes += this.#decodedBytes(object) - (old ? this.#decodedBytes(old) : 0);
    const life = this.#life;
    for (const handlers of this.#handlers) {
      if (old === undefined) handlers.onAdd?.(object);
      else handlers.onUpdate?.(object, old);
      if (life !== this.#life) return;
    }
  }

  #delete(object: ObjectOf<R>): void {
    const old = this.#cache.take(object.meta.path);
    if (old === undefined) return;
    this.#objects?.add(0, -1);
    this.#memoryBytes -= this.#decodedBytes(old);
    const life = this.#life;
    for (const handlers of this.#handlers) {
      handlers.onDelete?.(object);
      if (life !== this.#life) return;
    }
  }

  /** Applies the change in cache size to the process's memory. */
  #remember(): void {
    if (this.#process === null || this.#memoryBytes === 0) return;
    this.#process.addMemory(this.#memoryBytes, this.#objects);
    this.#memoryBytes = 0;
  }

  #decodedBytes(object: KubeObject): number {
    const bytes = sentBytes(object, this.#options.metadataOnly);
    return decodedBytes(this.#info, 1, bytes, this.#costs.memoryRatio);
  }
}
