/**
 * Indexes the watches of one cache, so that an event is checked only against those that may match
 * (pkg/storage/cacher/cacher.go `indexedWatchers`: by trigger value, and by the namespace and name
 * of their scope).
 */
import {
  type KubeObject,
  nodeNameOf,
  pathOf,
  type ResourceInfo,
} from '../../../spec/objects/index.ts';
import type { Scope } from './scope.ts';
import type { CacheWatcher } from './watcher.ts';

/** Limits of a watcher's channel capacity (cacher.go). */
const CHANNEL_MIN = 10;
const CHANNEL_MAX_TRIGGER = 10;
const CHANNEL_MAX_INDEXED = 1000;
const CHANNEL_MAX = 100;
/** watch_cache.go `eventFreshDuration`, s. */
const FRESH_S = 75;

type Bucket = CacheWatcher[];

export class Watchers {
  count = 0;
  /** Like `count`, but counting each client that a watch represents. */
  members = 0;
  readonly #info: ResourceInfo;
  readonly #all: Bucket = [];
  readonly #byNamespace = new Map<string, Bucket>();
  /**
   * Watches that select `metadata.name`, keyed by 'namespace/name', or 'name' for all namespaces.
   */
  readonly #byName = new Map<string, Bucket>();
  readonly #byNode = new Map<string, Bucket>();

  constructor(info: ResourceInfo) {
    this.#info = info;
  }

  add(watcher: CacheWatcher): void {
    const { map, key } = this.#place(watcher.scope);
    if (map === null) this.#all.push(watcher);
    else {
      const bucket = map.get(key);
      if (bucket === undefined) map.set(key, [watcher]);
      else bucket.push(watcher);
    }
    this.count++;
    this.members += watcher.members;
  }

  remove(watcher: CacheWatcher): void {
    const { map, key } = this.#place(watcher.scope);
    const bucket = map === null ? this.#all : map.get(key);
    const at = bucket?.indexOf(watcher) ?? -1;
    if (bucket === undefined || at < 0) return;
    bucket.splice(at, 1);
    if (bucket.length === 0 && map !== null) map.delete(key);
    this.count--;
    this.members -= watcher.members;
  }

  /** Returns every watch, grouped by index. */
  list(): CacheWatcher[] {
    const found = [...this.#all];
    for (const map of [this.#byNamespace, this.#byName, this.#byNode]) {
      for (const bucket of map.values()) found.push(...bucket);
    }
    return found;
  }

  /** Fills `into` with the watchers that may match a change from `previous` to `current`. */
  concerned(current: KubeObject | null, previous: KubeObject | null, into: CacheWatcher[]): void {
    // Setting `length = 0` would free the backing store and make the next push reallocate.
    while (into.length > 0) into.pop();
    const object = current ?? previous;
    if (object === null) return;
    append(this.#all, into);
    if (into.length === this.count) return;
    const { namespace, name, path } = object.meta;
    if (this.#byNamespace.size > 0) append(this.#byNamespace.get(namespace), into);
    if (this.#byName.size > 0) {
      append(this.#byName.get(name), into);
      if (namespace !== '') append(this.#byName.get(path), into);
    }
    if (this.#byNode.size === 0) return;
    const now = current === null ? '' : nodeNameOf(current);
    const before = previous === null ? '' : nodeNameOf(previous);
    if (now !== '') append(this.#byNode.get(now), into);
    if (before !== '' && before !== now) append(this.#byNode.get(before), into);
  }

  /**
   * Counts the clients whose watch covers an object. Per-node watches are skipped
   * (pkg/util/flowcontrol/watch_tracker.go `updateIndexLocked`).
   */
  interested({ meta }: KubeObject): number {
    let members = membersOf(this.#all);
    if (this.#byNamespace.size > 0) members += membersOf(this.#byNamespace.get(meta.namespace));
    if (this.#byName.size === 0) return members;
    if (meta.namespace !== '') members += membersOf(this.#byName.get(meta.path));
    return members + membersOf(this.#byName.get(meta.name));
  }

  /** Counts the clients that watch every key. etcd cannot select by a label or by a pod's node. */
  ofAllKeys(): number {
    let members = membersOf(this.#all);
    for (const bucket of this.#byNode.values()) members += membersOf(bucket);
    return members;
  }

  /** cacher.go `suggestedWatchChannelSize`, for both channels of a watcher. */
  bufferSize(scope: Scope, ringCapacity: number): number {
    const isIndexed = this.#info.indexed.length > 0;
    const field = scope.fieldSelector?.field;
    const isTriggered = this.#info.indexed.some((indexed) => indexed === field);
    const max = isTriggered ? CHANNEL_MAX_TRIGGER : isIndexed ? CHANNEL_MAX_INDEXED : CHANNEL_MAX;
    const wanted = Math.max(CHANNEL_MIN, Math.ceil(ringCapacity / FRESH_S));
    return 2 * Math.min(max, wanted);
  }

  #place(scope: Scope): { map: Map<string, Bucket> | null; key: string } {
    const { fieldSelector, namespace } = scope;
    if (fieldSelector?.field === 'spec.nodeName') {
      return { map: this.#byNode, key: fieldSelector.value };
    }
    if (fieldSelector?.field === 'metadata.name') {
      return { map: this.#byName, key: pathOf(namespace, fieldSelector.value) };
    }
    if (namespace !== '') return { map: this.#byNamespace, key: namespace };
    return { map: null, key: '' };
  }
}

function append(bucket: Bucket | undefined, into: CacheWatcher[]): void {
  if (bucket === undefined) return;
  for (let i = 0; i < bucket.length; i++) into.push(bucket[i]);
}

function membersOf(bucket: Bucket | undefined): number {
  let members = 0;
  if (bucket !== undefined) for (const watcher of bucket) members += watcher.members;
  return members;
}
