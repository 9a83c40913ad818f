/**
 * Models one watch: its buffer and the goroutine that encodes and writes the buffered events
 * (pkg/storage/cacher/cache_watcher.go, pkg/endpoints/handlers/watch.go).
 *
 * The initial state (objects, or events since its resourceVersion) is sent first, without queueing.
 * Dispatched events follow. The goroutine handles all buffered events, up to one batch, in one CPU
 * job. A watch that represents `members` identical watches is charged for each, spread over the
 * cores, and gets an event when the last member would. While the client has a full HTTP/2 window
 * unread, the goroutine blocks and the buffer fills.
 */
import { dropFirst } from '../../../engine/core/index.ts';
import type {
  Encoding,
  KubeObject,
  ResourceInfo,
  WatchEvent,
  WatchSink,
} from '../../../spec/objects/index.ts';
import { NONE, sentBytes } from '../../../spec/objects/index.ts';
import type { KeyEvent } from '../../etcd/index.ts';
import type { Encoder } from '../encoder.ts';
import { BOOKMARK_BYTES } from './cacher-costs.ts';
import { currentOf, encodesFirst, makeEvent, previousOf, watchEvent } from './event-view.ts';
import { inScope, type Scope } from './scope.ts';
import type { CacheWatch } from './types.ts';

/** Events of one piece of work: buffered ones, and objects of the beginning. */
const BATCH_EVENTS = 16;
const BATCH_OBJECTS = 256;
/** A piece ends with the event that makes it so large: small beside a window. */
const BATCH_BYTES = 256 * 1024;
/** Frame and type of an event besides its object. */
const EVENT_BYTES = 40;
const TOO_SLOW = 'slow watcher';

/** What a watcher needs of the cache that it watches. */
export interface WatcherHost {
  readonly replica: number;
  readonly info: ResourceInfo;
  readonly costs: {
    readonly watcherNs: number;
    readonly watcherBatchNs: number;
    readonly sendByteNs: number;
    readonly encoder: Encoder;
  };
  /** Work of this watcher; `onDone` of it comes. */
  execute(watcher: CacheWatcher, workNs: number): void;
  /** There is room in its buffer again. */
  onRoom(watcher: CacheWatcher): void;
  /** It is over: take it out. */
  remove(watcher: CacheWatcher): void;
  /** The version that its last bookmark had; 0: there was none. */
  lastBookmark(watcher: CacheWatcher): number;
  /** So many events were sent. */
  count(events: number, bytes: number): void;
}

/** What a new watch asks for. */
export interface WatchStart {
  readonly scope: Scope;
  readonly sink: WatchSink;
  readonly members: number;
  readonly deadlineNs: number;
  readonly bookmarks: boolean;
  /** After the objects of the beginning comes the bookmark that says so (WatchList). */
  readonly endsInitial: boolean;
  readonly metadataOnly: boolean;
  readonly encoding: Encoding;
}

/** What its cache gives it to begin with. */
export interface WatchBeginning {
  /** State at the beginning, as ADDED; null where it begins with a resourceVersion. */
  readonly objects: readonly KubeObject[] | null;
  readonly objectsRevision: number;
  /** Changes up to here are in the beginning. */
  readonly revision: number;
  /** Changes since its resourceVersion. */
  readonly events: readonly KeyEvent[];
  /** Places in its two channels. */
  readonly bufferSize: number;
}

export class CacheWatcher implements CacheWatch {
  readonly scope: Scope;
  readonly members: number;
  readonly deadlineNs: number;
  readonly bookmarks: boolean;
  /** Changes up to here are none of dispatch's business. */
  readonly #fromRevision: number;
  /** Where its cache keeps it, and from when its bookmarks are counted; of no meaning to itself. */
  slot = -1;
  bookmarksFromS = 0;
  isOpen = true;
  resourceVersion: number;
  readonly #host: WatcherHost;
  readonly #sink: WatchSink;
  readonly #bufferSize: number;
  #objects: readonly KubeObject[] | null;
  #objectsAt = 0;
  readonly #objectsRevision: number;
  #endsInitial: boolean;
  readonly #metadataOnly: boolean;
  readonly #encoding: Encoding;
  /** What dispatch gave, or the beginning: an event, and what it comes from. */
  #pending: WatchEvent[] = [];
  #sources: KeyEvent[] = [];
  #head = 0;
  /** Events of the beginning among them: they take no room. */
  #free = 0;
  /** Its goroutine works, or is blocked in a write. */
  #isBusy = false;
  #isBlocked = false;
  /** It is too slow and gets no more events, but sends what it has. */
  #isDraining = false;
  #sending: readonly WatchEvent[] = NONE;
  #sendingBytes = 0;
  /** The last one, once it is over. */
  #bookmark: WatchEvent | null = null;

  constructor(host: WatcherHost, start: WatchStart, beginning: WatchBeginning) {
    const { objects, objectsRevision, revision, events, bufferSize } = beginning;
    this.#host = host;
    this.scope = start.scope;
    this.#sink = start.sink;
    this.members = start.members;
    this.deadlineNs = start.deadlineNs;
    this.bookmarks = start.bookmarks;
    this.#fromRevision = revision;
    this.resourceVersion = objects === null ? 0 : objectsRevision;
    this.#bufferSize = bufferSize;
    this.#objects = objects;
    this.#objectsRevision = objectsRevision;
    this.#endsInitial = start.endsInitial;
    this.#metadataOnly = start.metadataOnly;
    this.#encoding = start.encoding;
    for (const event of events) this.offer(event);
    this.#free = this.#pending.length;
  }

  /** Begins to send. */
  start(): void {
    this.#next();
  }

  /** Events in its buffer. */
  get buffered(): number {
    return Math.max(0, this.#pending.length - this.#head - this.#free);
  }

  get isFull(): boolean {
    // The objects of the beginning fill the second of its two channels.
    return this.buffered >= (this.#objects === null ? this.#bufferSize : this.#bufferSize / 2);
  }

  get isCatchingUp(): boolean {
    const objects = this.#objects === null ? 0 : this.#objects.length - this.#objectsAt;
    return objects + this.#free > this.#bufferSize / 2;
  }

  /** A core would not empty its buffer: its client does not read, or there are objects to send. */
  get isHeldUp(): boolean {
    return this.#isBlocked || this.#objects !== null;
  }

  /** The change, as this watcher sees it; false: it does not. */
  offer(event: KeyEvent): boolean {
    const value = currentOf(event);
    const previous = previousOf(event);
    const { fieldSelector } = this.scope;
    if (fieldSelector !== null && fieldSelector.field === 'metadata.name') {
      // Both versions are of one name: most of what a watch of one object looks at ends here.
      const either = value ?? previous;
      if (either !== null && either.meta.name !== fieldSelector.value) return false;
    }
    const isIn = value !== null && inScope(this.scope, value);
    const wasIn = previous !== null && inScope(this.scope, previous);
    if (!isIn && !wasIn) return false;
    const type = !isIn ? 'DELETED' : wasIn ? 'MODIFIED' : 'ADDED';
    this.#put(watchEvent(event, type), event);
    return true;
  }

  /** Into the buffer, or at once to the goroutine where that is idle and nothing waits. */
  #put(event: WatchEvent, source: KeyEvent): void {
    if (this.slot >= 0 && this.isOpen && this.#hasSentAll) {
      const { costs } = this.#host;
      this.#sending = [event];
      this.#isBusy = true;
      const workNs = costs.watcherNs - costs.watcherBatchNs + this.#workNs(event, source);
      this.#host.execute(this, workNs + this.#onceNs(event, source));
      return;
    }
    this.#pending.push(event);
    this.#sources.push(source);
    if (this.slot >= 0) this.#next();
  }

  /** CPU of one event for each member; its bytes are added to what is sent. */
  #workNs(event: WatchEvent, source: KeyEvent): number {
    const { costs } = this.#host;
    const bytes = event.object === null ? EVENT_BYTES : this.#wireBytes(event.object);
    this.#sendingBytes += bytes * source.copies;
    return (costs.watcherBatchNs + bytes * costs.sendByteNs) * source.copies;
  }

  /** What the first of several members encodes, the others share: CPU of a member, on average. */
  #onceNs(event: WatchEvent, source: KeyEvent): number {
    if (event.object === null) return 0;
    if (!encodesFirst(source, this.#host.replica, this.#form)) return 0;
    return (this.#encodeNs(event.object) * source.copies) / this.members;
  }

  /** Watchers of one form share what is encoded. */
  get #form(): string {
    if (this.#metadataOnly) return 'metadata';
    const isAsStored = this.#encoding === 'protobuf' || this.#encoding === this.#host.info.encoding;
    return isAsStored ? '' : this.#encoding;
  }

  #encodeNs(object: KubeObject): number {
    const { costs, info } = this.#host;
    return costs.encoder.eventNs(info, this.#encoding, sentBytes(object, this.#metadataOnly));
  }

  /** Of an event with this object. */
  #wireBytes(object: KubeObject): number {
    const { costs, info } = this.#host;
    const bytes = sentBytes(object, this.#metadataOnly);
    return EVENT_BYTES + costs.encoder.wireBytes(info, this.#encoding, bytes);
  }

  /** Neither does its goroutine work nor does anything wait for it. */
  get #hasSentAll(): boolean {
    return !this.#isBusy && this.#objects === null && this.#head === this.#pending.length;
  }

  lastBookmark(): WatchEvent | null {
    if (!this.isOpen) return this.#bookmark;
    const revision = this.bookmarks && this.#hasSentAll ? this.#host.lastBookmark(this) : 0;
    const isNews = revision > this.resourceVersion && revision >= this.#fromRevision;
    return isNews ? makeEvent('BOOKMARK', null, revision) : null;
  }

  stop(): void {
    if (!this.isOpen) return;
    this.#bookmark = this.lastBookmark();
    this.isOpen = false;
    this.#host.remove(this);
    this.#pending = [];
    this.#sources = [];
    this.#objects = null;
  }

  /** The server ends it. */
  terminate(reason: string): void {
    if (!this.isOpen) return;
    this.stop();
    this.#sink.end(reason);
  }

  /**
   * Dispatch has waited for it in vain. A streamed list that has had a bookmark is sent to its end
   * all the same, with what is in the buffer, so that its client can go on from there
   * (`setDrainInputBufferLocked`).
   */
  drop(hadBookmark: boolean): void {
    if (this.#endsInitial && hadBookmark) this.#isDraining = true;
    else this.terminate(TOO_SLOW);
  }

  /** Whether dispatch gives it the change of this revision. */
  wants(revision: number): boolean {
    return revision > this.#fromRevision && !this.#isDraining;
  }

  // --- The goroutine ----------------------------------------------------------------------------

  #next(): void {
    if (!this.isOpen || this.#isBusy) return;
    let workNs = 0;
    if (this.#objects !== null) workNs = this.#takeObjects(this.#objects);
    else if (this.#head < this.#pending.length) workNs = this.#takeEvents();
    else {
      if (this.#isDraining) this.terminate(TOO_SLOW);
      return;
    }
    this.#isBusy = true;
    this.#host.execute(this, workNs);
  }

  /** A piece of work ended. */
  onDone(): void {
    if (!this.isOpen) return;
    const events = this.#sending;
    const bytes = this.#sendingBytes;
    this.#sending = NONE;
    this.#sendingBytes = 0;
    if (events.length > 0) {
      this.resourceVersion = events[events.length - 1].resourceVersion;
      let count = 0;
      for (const { copies } of events) count += copies;
      this.#host.count(count * this.members, bytes * this.members);
      if (!this.#sink.send(events, bytes)) {
        this.stop();
        return;
      }
    }
    if (this.#sink.isFull === true) this.#isBlocked = true;
    else this.#goOn();
  }

  resume(): void {
    if (!this.#isBlocked) return;
    this.#isBlocked = false;
    this.#goOn();
  }

  #goOn(): void {
    this.#isBusy = false;
    this.#next();
    if (this.isOpen && !this.isFull) this.#host.onRoom(this);
  }

  /** Objects of the beginning, each encoded for this watch alone. */
  #takeObjects(objects: readonly KubeObject[]): number {
    const { costs } = this.#host;
    const end = Math.min(objects.length, this.#objectsAt + BATCH_OBJECTS);
    const sending: WatchEvent[] = [];
    this.#sending = sending;
    let workNs = 0;
    for (; this.#objectsAt < end && this.#sendingBytes < BATCH_BYTES; this.#objectsAt++) {
      const object = objects[this.#objectsAt];
      const bytes = this.#wireBytes(object);
      workNs += costs.watcherBatchNs + this.#encodeNs(object) + bytes * costs.sendByteNs;
      this.#sendingBytes += bytes;
      sending.push(makeEvent('ADDED', object, object.resourceVersion));
    }
    if (this.#objectsAt === objects.length) {
      this.#objects = null;
      if (this.#endsInitial) {
        this.#endsInitial = false;
        workNs += costs.watcherNs;
        this.#sendingBytes += BOOKMARK_BYTES;
        sending.push(makeEvent('BOOKMARK', null, this.#objectsRevision, true));
      }
    }
    return workNs;
  }

  #takeEvents(): number {
    const { costs } = this.#host;
    // One goroutine keeps its core for the next piece; members wait for theirs again, so take all.
    const batch = this.members === 1 ? BATCH_EVENTS : Infinity;
    const most = Math.min(this.#pending.length, this.#head + batch);
    let workNs = costs.watcherNs - costs.watcherBatchNs;
    let onceNs = 0;
    let end = this.#head;
    for (; end < most && this.#sendingBytes < BATCH_BYTES; end++) {
      workNs += this.#workNs(this.#pending[end], this.#sources[end]);
      onceNs += this.#onceNs(this.#pending[end], this.#sources[end]);
    }
    this.#sending = this.#pending.slice(this.#head, end);
    this.#free = Math.max(0, this.#free - (end - this.#head));
    this.#head = end;
    if (this.#head === this.#pending.length || this.#head >= 1024) {
      dropFirst(this.#pending, this.#head);
      dropFirst(this.#sources, this.#head);
      this.#head = 0;
    }
    return workNs + onceNs;
  }
}
