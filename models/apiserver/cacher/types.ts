/**
 * Defines the interface of one replica's watch cache of one resource (kubernetes/apiserver
 * pkg/storage/cacher).
 */
import type { KubeObject, Pod, ResourceName, WatchEvent } from '../../../spec/objects/index.ts';
import type { Scope } from './scope.ts';

export interface Cacher {
  readonly resource: ResourceName;
  /** True once the initial LIST has finished; false during a relist. */
  readonly isReady: boolean;
  /** Revision that the cache has reached, through events and progress notifications. */
  readonly resourceVersion: number;
  /** Number of cached objects. */
  readonly size: number;
  /** Total size of the cached objects. */
  readonly bytes: number;
  /** Open watches, counting each client that a watch represents. */
  readonly watchers: number;
  interestedWatchers(object: KubeObject): number;
  /** Returns the cached object without charging CPU time. */
  get(path: string): KubeObject | undefined;
  /** What piled up before the run. It counts in `size` and `bytes`, but is not in `values`. */
  readonly bundles?: readonly KubeObject[];
  /** Objects in insertion order. */
  values(): Iterable<KubeObject>;
  /** Returns a superset of the objects in the scope. */
  candidates(scope: Scope): Iterable<KubeObject>;
}

/** One open watch. */
export interface CacheWatch {
  /** Stops sending events, without calling `sink.end`. */
  stop(): void;
  /** See `ServedWatch.resume`. */
  resume(): void;
  /** False once it was stopped or terminated (then `sink.end` was called with the reason). */
  readonly isOpen: boolean;
  /**
   * Whether more initial events remain than fit the channel (cache_watcher.go `processInterval`).
   */
  readonly isCatchingUp: boolean;
  /** See `ServedWatch`. */
  readonly hasCaughtUp: boolean;
  resize(members: number): void;
  /** Last resourceVersion sent, excluding periodic bookmarks. */
  readonly resourceVersion: number;
  /** See `ServedWatch.lastBookmark`. A closed watch returns its final bookmark. */
  lastBookmark(): WatchEvent | null;
}

/** `bound` is the pod if the event gives it its node. `isBusy`: no core is free. */
export type PodEventListener = (bound: Pod | null, isBusy: boolean) => void;
