/**
 * Holds a cluster's objects as stored in etcd, and maps each resource to an etcd cluster and a key
 * group. All replicas share it; each has its own client.
 *
 * Events may have a separate etcd cluster (--etcd-servers-overrides).
 */
import { assert } from '../../../engine/core/index.ts';
import {
  type KubeObject,
  NO_OBJECTS,
  type ObjectTable,
  pluralAndGroup,
  type ResourceName,
  resourceInfo,
  resourceNames,
  sumOver,
} from '../../../spec/objects/index.ts';
import type { EtcdCluster } from '../../etcd/index.ts';
import { isCompacted, type ListSession } from './list-session.ts';

/** pkg/storage/etcd3/compact.go `compactRevKey`. */
const COMPACT_KEY = 'compact_rev_key';
const COMPACT_VALUE_BYTES = 12;
const REGISTRY_BYTES = '/registry/'.length;
/** Maximum number of continue tokens kept. The oldest expire first (410). */
const SESSIONS_MAX = 10_000;

/** The location of a resource in etcd. */
export interface StoredResource {
  readonly name: ResourceName;
  readonly cluster: EtcdCluster;
  readonly group: number;
  readonly history: number;
  /** Bytes of a key before the object's path. */
  readonly prefixBytes: number;
  readonly json: boolean;
  /** The objects at the start of the run, whose index the watch caches share. */
  initial: ObjectTable;
  /** What piled up before the run, and its totals. */
  past: { readonly bundles: readonly KubeObject[]; readonly count: number; readonly bytes: number };
}

/** The value stored under `compact_rev_key`. */
export interface CompactValue {
  readonly bytes: number;
  resourceVersion: number;
}

export class ObjectStore {
  readonly main: EtcdCluster;
  readonly events: EtcdCluster | null;
  /** Paginated lists by continue token. Shared, because any replica may serve the next page. */
  readonly sessions = new Map<number, ListSession>();
  readonly #resources = new Map<ResourceName, StoredResource>();
  readonly #rawGroups = new Map<EtcdCluster, number>();
  readonly #listeners: ((name: ResourceName) => void)[] = [];
  #lastSession = 0;

  constructor(main: EtcdCluster, events: EtcdCluster | null) {
    this.main = main;
    this.events = events;
    for (const name of resourceNames) this.#add(name);
    for (const cluster of this.clusters) {
      this.#rawGroups.set(cluster, cluster.shared.contents.addGroup(COMPACT_KEY));
    }
  }

  get clusters(): readonly EtcdCluster[] {
    return this.events === null ? [this.main] : [this.main, this.events];
  }

  /** A custom kind gets its storage on first use, as in a real API server. */
  resource(name: ResourceName): StoredResource {
    return this.#resources.get(name) ?? this.#add(name);
  }

  /** The built-in resources, and the custom kinds that have been used. */
  get names(): ResourceName[] {
    return [...this.#resources.keys()];
  }

  /** Calls `listener` for each resource, and later for each custom kind that is added. */
  forEachResource(listener: (name: ResourceName) => void): void {
    this.names.forEach(listener);
    this.#listeners.push(listener);
  }

  #add(name: ResourceName): StoredResource {
    const { group, encoding } = resourceInfo(name);
    const [plural] = pluralAndGroup(name);
    const cluster = name === 'events' && this.events !== null ? this.events : this.main;
    const stored: StoredResource = {
      name,
      cluster,
      ...cluster.addGroup(name),
      prefixBytes: REGISTRY_BYTES + (group === '' ? 0 : group.length + 1) + plural.length + 1,
      json: encoding === 'json',
      initial: NO_OBJECTS,
      past: { bundles: [], count: 0, bytes: 0 },
    };
    this.#resources.set(name, stored);
    for (const listener of this.#listeners) listener(name);
    return stored;
  }

  /** Lets etcd and the watch caches use the table's index. Call before `preload`. */
  share(name: ResourceName, table: ObjectTable): void {
    const stored = this.resource(name);
    stored.initial = table;
    stored.cluster.shared.contents.shareNames(stored.group, table);
  }

  /**
   * An object that exists when the run starts; sets its resourceVersion. Call before the clusters
   * start. `copies`: identical objects that it stands for.
   */
  preload(object: KubeObject, copies = 1): void {
    const { cluster, group, prefixBytes } = this.resource(object.resource);
    const { meta, resourceVersion } = object;
    cluster.preload(group, meta.path, prefixBytes + meta.path.length, object, copies);
    // An object that an earlier run has stored must get the same version again.
    if (resourceVersion !== 0 && resourceVersion !== object.resourceVersion) {
      assert(false, `${meta.path} is preloaded twice`);
    }
  }

  /** Sets the bundles that lists and caches have besides the resource's objects. */
  setPast(name: ResourceName, bundles: readonly KubeObject[]): void {
    const stored = this.resource(name);
    stored.past = {
      bundles,
      count: sumOver(bundles),
      bytes: sumOver(bundles, ({ bytes }) => bytes),
    };
    stored.cluster.shared.contents.groups[stored.group].bundles = bundles;
  }

  /** Returns the ID of `compact_rev_key` in a cluster. */
  compactKey(cluster: EtcdCluster): number {
    return this.rawKey(cluster, COMPACT_KEY);
  }

  /** Returns the ID of a key that belongs to no simulated resource. */
  rawKey(cluster: EtcdCluster, name: string): number {
    const group = this.#rawGroups.get(cluster);
    assert(group !== undefined, 'the etcd cluster is not part of this store');
    const { contents, sim } = cluster.shared;
    return contents.acquire(group, name, sim.nowNs);
  }

  has(name: ResourceName, path: string): boolean {
    return this.peek(name, path) !== null;
  }

  peek(name: ResourceName, path: string): KubeObject | null {
    const { cluster, group } = this.resource(name);
    const { contents } = cluster.shared;
    const key = contents.find(group, path);
    // The keys of a resource hold only its objects.
    return key < 0 ? null : (contents.value(key) as KubeObject | null);
  }

  /** Number of objects of a resource on the most up-to-date etcd member. */
  countOf(name: ResourceName): number {
    const { cluster, group, past } = this.resource(name);
    return cluster.shared.contents.groups[group].live + past.count;
  }

  // --- Continued lists --------------------------------------------------------------------------

  addSession(session: ListSession): number {
    const token = ++this.#lastSession;
    this.sessions.set(token, session);
    for (const [oldest, known] of this.sessions) {
      if (this.sessions.size <= SESSIONS_MAX && !isCompacted(known)) break;
      this.sessions.delete(oldest);
    }
    return token;
  }
}

export function compactValue(): CompactValue {
  return { bytes: COMPACT_VALUE_BYTES, resourceVersion: 0 };
}
