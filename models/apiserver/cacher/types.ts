/**
 * Defines the interface of one replica's watch cache of one resource (kubernetes/apiserver
 * pkg/storage/cacher).
 */
import type { KubeObject, ResourceName, WatchEvent } from '../../../spec/objects/index.ts';
import type { Scope } from './scope.ts';

export interface Cacher {
  readonly resource: ResourceName;
  /** Filled by its first LIST, and not in the middle of another one. */
  readonly isReady: boolean;
  /** Revision that it has reached (by events and progress notifications). */
  readonly resourceVersion: number;
  /** Objects in it. */
  readonly size: number;
  /** Bytes of the objects in it. */
  readonly bytes: number;
  /** Open watches, members counted; and of them those that a change of `object` concerns. */
  readonly watchers: number;
  interestedWatchers(object: KubeObject): number;
  /** As of `resourceVersion`, and nothing is charged. */
  get(path: string): KubeObject | undefined;
  /** Objects in the order in which they came. */
  values(): Iterable<KubeObject>;
  /** Objects among which all of this scope are. */
  candidates(scope: Scope): Iterable<KubeObject>;
}

/** One open watch. */
export interface CacheWatch {
  /** The client went away, or the server ends it: nothing is sent any more, `end` is not called. */
  stop(): void;
  /** As `ServedWatch` has it. */
  resume(): void;
  /** False once it was stopped or terminated (then `sink.end` was called with the reason). */
  readonly isOpen: boolean;
  /** More of its beginning is left than its channel takes (cache_watcher.go `processInterval`). */
  readonly isCatchingUp: boolean;
  /** Last resourceVersion that was sent, bookmarks apart. */
  readonly resourceVersion: number;
  /** As `ServedWatch` has it; of one that is not open any more, as it ended. */
  lastBookmark(): WatchEvent | null;
}
