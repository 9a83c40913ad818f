/**
 * Models the client-go tools/cache Reflector: an endless LIST and WATCH of one resource.
 *
 * The list is streamed (WatchList) or paginated. A watch follows from the list's version, with a
 * new random server timeout each time, and resumes from the last version seen. 410 Gone causes a
 * relist. Other failures relist after a back-off (800 ms, doubling to 30 s, up to twice that with
 * jitter, reset after 2 min). After a refused connection or 429, only the watch is retried. A
 * streamed list that fails for another reason falls back to a plain list at once.
 *
 * Not modelled: resync (it does not reach the server), transformers, retries of internal errors.
 *
 * Sources: client-go tools/cache/reflector.go, KEP-3157.
 */
import { assert, HORIZON_NS_MAX } from '../../../engine/core/index.ts';
import {
  type ApiCall,
  type ApiResult,
  changed,
  isBundle,
  type KubeObject,
  NONE,
  type ObjectCache,
  type ResourceName,
  UNFINISHED,
  type WatchEvent,
} from '../../../spec/objects/index.ts';
import { backoffNs, REFLECTOR_BACKOFF } from '../client/backoff.ts';
import type { LibraryClient, OpenedWatch } from '../client/client.ts';
import type { ClientLibrary } from '../library.ts';
import { keyOf } from '../name-hash.ts';
import type { ComponentProcess } from '../runtime/process.ts';
import { isSuccess } from '../transport/local-results.ts';
import type { WatchReceiver } from '../transport/request.ts';
import type {
  InformerOptions,
  Reflector,
  ReflectorSink,
  ReflectorState,
  ResponseBody,
} from '../types.ts';
import type { Herd } from './herd.ts';

/** A sink that discards everything, for clients that only generate load. */
export const NO_SINK: ReflectorSink = { replace: () => {}, events: () => {} };

const BACKOFF_FORGET_NS = 120e9;
/** minWatchTimeout: drawn from 5 to 10 minutes. */
const WATCH_TIMEOUT_NS = 300e9;
/** tools/pager: pages of a consistent list. */
const PAGE = 500;
/** A watch that ends within a second without an event is an error. */
const SHORT_WATCH_NS = 1e9;

type WatchCall = { -readonly [K in keyof ApiCall]: ApiCall[K] };

type State = 'stopped' | 'listing' | 'streaming' | 'watching' | 'sleeping';

export interface ReflectorParts {
  readonly client: LibraryClient;
  readonly resource: ResourceName;
  readonly options: InformerOptions;
  readonly sink: ReflectorSink;
  /** The reflector's timers are deferred while this process is paused. */
  readonly process: ComponentProcess | null;
  readonly herd?: Herd;
  /** The number of its first informer, if it has split from a herd. */
  readonly informer?: number;
}

export class ListWatcher implements Reflector, WatchReceiver {
  readonly resource: ResourceName;
  gap: Reflector['gap'] = null;
  hasSynced = false;
  resourceVersion = 0;
  /** The informers that it stands for at present. */
  members: number;
  /** Numbers of lists and watches started. */
  lists = 0;
  watches = 0;
  readonly #library: ClientLibrary;
  readonly #parts: ReflectorParts;
  readonly #index: number;
  readonly #seed: number;
  /** Whether the reflector represents several watches or reopens several at once. */
  readonly #isCohort: boolean;
  #state: State = 'stopped';
  /** Incremented on start and stop, to invalidate pending callbacks. */
  #life = 0;
  #draws = 0;
  #failures = 0;
  /** Time of the last back-off, or of the last reset if `resetsBackoff` is set. */
  #backoffAtNs = -BACKOFF_FORGET_NS - 1;
  #opened: OpenedWatch | null = null;
  #openedNs = -Infinity;
  #eventCount = 0;
  /** The server rejected the last resourceVersion, so the next list omits it. */
  #isExpired = false;
  /** After the back-off only the watch is tried again. */
  #watchOnly = false;
  /** Objects collected from list pages or initial events until the list is complete. */
  #items: ObjectCache | null = null;

  constructor(library: ClientLibrary, index: number, parts: ReflectorParts) {
    this.resource = parts.resource;
    this.#library = library;
    this.#index = index;
    this.#parts = parts;
    this.#seed =
      keyOf(`${parts.client.name}/${parts.resource}`) +
      (parts.informer ?? parts.options.replica ?? 0);
    const { members = 1, reopened = 1 } = parts.options;
    this.members = members;
    this.#isCohort = members > 1 || reopened > 1;
  }

  start(preloaded: boolean): void {
    assert(this.#state === 'stopped', `a reflector of ${this.resource} is started twice`);
    this.#life++;
    this.hasSynced = false;
    this.resourceVersion = 0;
    this.#isExpired = false;
    this.#failures = 0;
    if (!preloaded && this.#library.resetsBackoff) this.#backoffAtNs = this.#library.ctx.sim.nowNs;
    // A random phase keeps the rate of watch timeouts steady from the start.
    this.#standInLater(this.#draw());
    if (preloaded) {
      this.#preload();
      return;
    }
    for (const other of this.#split(1)) other.#listAtStart();
    this.#list();
  }

  states(): Iterable<ReflectorState> {
    return [this];
  }

  stop(): void {
    this.gap = null;
    this.#life++;
    this.#state = 'stopped';
    this.#opened?.stop();
    this.#opened = null;
    this.#items = null;
  }

  end(): void {
    this.stop();
    this.#library.forget(this.#index);
  }

  /** @internal The back-off is over. */
  wake(life: number): void {
    if (life !== this.#life || this.#state !== 'sleeping') return;
    const { process } = this.#parts;
    if (process?.defer(this.#library.reflectorType, this.#index, life)) return;
    if (this.#watchOnly) this.#watch(false);
    else this.#list();
  }

  // --- WatchHandler ------------------------------------------------------------------------------

  onOpen(result: ApiResult): void {
    if (isSuccess(result)) {
      this.#openedNs = this.#library.ctx.sim.nowNs;
      this.#eventCount = 0;
      if (this.#state === 'watching') this.gap = null;
      this.#parts.herd?.merge(this);
      return;
    }
    this.#opened = null;
    if (hasNoSuchVersion(result)) this.#expired();
    else if (result.reason === 'Refused' || result.code === 429) {
      this.#sleep(this.#state === 'watching');
    } else this.#failed();
  }

  onBytes(bytes: number, body: ResponseBody): void {
    const { sink } = this.#parts;
    if (sink.read === undefined) body.read(bytes);
    else sink.read(bytes, body, this.#state === 'streaming');
  }

  onEvents(events: readonly WatchEvent[]): void {
    this.#eventCount += events.length;
    if (this.#state === 'streaming') {
      this.#initialEvents(events);
      this.#parts.herd?.merge(this);
      return;
    }
    const changes = events.every(isChange) ? events : events.filter(isChange);
    const last = events[events.length - 1];
    if (last.type === 'ERROR') {
      if (changes.length > 0) this.#hand(changes);
      this.#opened?.stop();
      this.#opened = null;
      if (last.reason === 'Expired') this.#expired();
      else this.#failed();
      return;
    }
    this.resourceVersion = last.resourceVersion;
    if (changes.length > 0) this.#hand(changes);
    this.#parts.herd?.merge(this);
  }

  /**
   * Unlike EOF, a failed ping ("http2: client connection lost") is a watch error (apimachinery
   * pkg/watch/streamwatcher.go `receive`).
   */
  onEnd(reason: string): void {
    this.#opened = null;
    const isError = reason === 'PingFailed';
    const { process } = this.#parts;
    if (process?.isFrozen === true) {
      // A paused process handles the end of the watch when it resumes.
      this.#watchOnly = this.#state === 'watching' && !isError;
      this.#state = 'sleeping';
      process.defer(this.#library.reflectorType, this.#index, this.#life);
      return;
    }
    const { nowNs } = this.#library.ctx.sim;
    const short = nowNs - this.#openedNs < SHORT_WATCH_NS && this.#eventCount === 0;
    if (short || isError) this.#failed();
    else if (this.#state === 'streaming') this.#list();
    else this.#resume();
  }

  // --- Listing -----------------------------------------------------------------------------------

  #preload(): void {
    const { options, sink } = this.#parts;
    const { items, resourceVersion } = this.#library.preloadedFor(this.resource, options);
    this.resourceVersion = resourceVersion;
    this.hasSynced = true;
    const life = this.#life;
    sink.replace(items, resourceVersion, true, this.#bundles);
    if (life === this.#life) this.#watch(true);
  }

  #list(): void {
    this.lists++;
    this.gap ??= { sinceNs: this.#library.ctx.sim.nowNs, hasFailed: false };
    this.#items = null;
    if (this.#library.usesWatchList(this.#parts.client.user)) this.#stream();
    else this.#page(0, 0);
  }

  #stream(): void {
    this.#state = 'streaming';
    const timeoutNs = Math.min(this.#watchTimeoutNs(), this.#clientTimeoutNs);
    // The default version is "", not "0" as in a list (reflector.go `rewatchResourceVersion`).
    const isConsistent = this.#isExpired || this.#parts.options.consistentPages !== undefined;
    const resourceVersion = isConsistent ? 0 : this.resourceVersion;
    const call = this.#watchCall(resourceVersion, timeoutNs);
    call.sendInitialEvents = true;
    call.wantItems = this.#parts.sink !== NO_SINK;
    call.consistency = resourceVersion === 0 ? 'consistent' : 'notOlderThan';
    this.#open(call);
  }

  #initialEvents(events: readonly WatchEvent[]): void {
    for (let i = 0; i < events.length; i++) {
      const event = events[i];
      if (event.type === 'ERROR') {
        this.#opened?.stop();
        this.#opened = null;
        if (event.reason === 'Expired') this.#expired();
        else this.#failed();
        return;
      }
      if (event.object === null) {
        if (!event.initialEventsEnd) continue;
        const life = this.#life;
        this.#state = 'watching';
        this.#complete(event.resourceVersion);
        if (life === this.#life && i + 1 < events.length) this.onEvents(events.slice(i + 1));
        return;
      }
      if (event.type === 'DELETED') this.#items?.take(event.object.meta.path);
      else this.#collect(event.object);
    }
  }

  #page(continueAt: number, resourceVersion: number): void {
    const limit = this.#parts.options.consistentPages ?? PAGE;
    if (continueAt === 0) this.#request(this.#freshness());
    else this.#request({ limit, consistency: 'exact', continueAt, resourceVersion });
  }

  #request(which: Partial<ApiCall>): void {
    this.#state = 'listing';
    const life = this.#life;
    this.#parts.client.call(Object.assign(this.#listCall(), which), (result) => {
      if (life === this.#life) this.#listed(result);
    });
  }

  /** List options: not older than the last seen version, or consistent and paginated after 410. */
  #freshness(): Partial<ApiCall> {
    const limit = this.#parts.options.consistentPages;
    if (limit !== undefined) return { consistency: 'consistent', limit };
    if (this.#isExpired) return { consistency: 'consistent', limit: PAGE };
    const resourceVersion = this.resourceVersion;
    // A ready cache ignores the limit of the first list. Otherwise etcd serves it in pages.
    if (resourceVersion === 0) return { consistency: 'any', resourceVersion, limit: PAGE };
    return { consistency: 'notOlderThan', resourceVersion };
  }

  #listed(result: ApiResult): void {
    if (!isSuccess(result)) {
      if (hasNoSuchVersion(result)) this.#expired();
      else this.#sleep(false);
      return;
    }
    for (const item of result.items ?? []) this.#collect(item);
    if (result.continueAt > 0) {
      this.#page(result.continueAt, result.resourceVersion);
      return;
    }
    const life = this.#life;
    this.#complete(result.resourceVersion);
    if (life === this.#life) this.#watch(false);
  }

  #collect(object: KubeObject): void {
    if (this.#parts.sink === NO_SINK || isBundle(object)) return;
    this.#items ??= this.emptyCache();
    this.#items.put(object);
  }

  /** @internal Returns a cache that suits the objects of this reflector. */
  emptyCache(): ObjectCache {
    return this.#library.emptyCache(this.resource, this.#parts.options);
  }

  #complete(resourceVersion: number): void {
    this.gap = null;
    const items = this.#items === null ? [] : [...this.#items.values()];
    this.#items = null;
    this.#isExpired = false;
    this.resourceVersion = resourceVersion;
    const { sink, options, informer } = this.#parts;
    if (!this.hasSynced && informer !== undefined) options.onOthersSynced?.(this.members);
    this.hasSynced = true;
    sink.replace(items, resourceVersion, false, this.#bundles);
    if (options.listsOnce) this.end();
  }

  // --- Herds -------------------------------------------------------------------------------------

  /** @internal The index of its server once its watch has caught up; otherwise -1. */
  get server(): number {
    return this.#state === 'watching' ? (this.#opened?.server ?? -1) : -1;
  }

  /** @internal */
  resize(members: number): void {
    this.members = members;
    this.#opened?.resize(members);
  }

  /** Returns the reflectors that take over its other informers, in its present state. */
  #split(together: number): readonly ListWatcher[] {
    const others = this.#parts.herd?.split(this, together) ?? NONE;
    for (const other of others) {
      other.gap = this.gap;
      other.hasSynced = this.hasSynced;
      other.resourceVersion = this.resourceVersion;
      other.#draws = this.#draws;
      other.#failures = this.#failures;
      other.#backoffAtNs = this.#backoffAtNs;
    }
    return others;
  }

  #listAtStart(): void {
    const { options, informer = 0 } = this.#parts;
    const delayNs = options.startsInNs?.(informer) ?? 0;
    if (delayNs === 0) this.#list();
    else this.#wakeAfter(delayNs);
  }

  // --- Cohorts: members or watches reopened together > 1 ---------------------------------------

  /**
   * A watch that represents many clients never times out, because their timeouts would be spread
   * out. Instead, a temporary watch is opened and closed whenever some of them would reconnect.
   */
  #standInLater(part: number): void {
    if (!this.#isCohort) return;
    const { members = 1, reopened = 1 } = this.#parts.options;
    const meanNs = (Math.min(1.5 * this.#minTimeoutNs, this.#clientTimeoutNs) * reopened) / members;
    const delayNs = Math.round(meanNs * part);
    this.#library.ctx.sim.schedule(delayNs, this.#library.standInType, this.#index, this.#life);
  }

  /** @internal Opens and closes a watch to model represented clients reconnecting. */
  standIn(life: number): void {
    if (life !== this.#life) return;
    this.#standInLater(0.5 + this.#draw());
    if (this.#state !== 'watching' || this.#opened === null) return;
    this.#opened.hearBookmark();
    const { client } = this.#parts;
    const call = this.#watchCall(this.resourceVersion, this.#drawnTimeoutNs());
    call.members = this.#parts.options.reopened ?? 1;
    const watch = client.watch(
      call,
      {
        onOpen: () => watch.stop(),
        onEvents: () => {},
        onEnd: () => {},
      },
      false,
    );
  }

  // --- Watching ----------------------------------------------------------------------------------

  /** Opens the next watch. Informers that have lost their connections find new servers apart. */
  #resume(): void {
    const { client, options } = this.#parts;
    if (this.members > 1 && !client.isConnected)
      for (const other of this.#split(options.reopened ?? 1)) other.#watch(false);
    this.#watch(false);
  }

  #watch(preloaded: boolean): void {
    this.#state = 'watching';
    const timeoutNs = preloaded ? this.#residualTimeoutNs() : this.#watchTimeoutNs();
    this.#open(this.#watchCall(this.resourceVersion, timeoutNs), preloaded);
  }

  #open(call: ApiCall, preloaded = false): void {
    this.watches++;
    const life = this.#life;
    const opened = this.#parts.client.watch(call, this, preloaded);
    if (life === this.#life && this.#state !== 'sleeping') this.#opened = opened;
  }

  #hand(events: readonly WatchEvent[]): void {
    this.#parts.sink.events(events);
  }

  /** Backs off, or falls back from a streamed list (reflector.go `ListAndWatchWithContext`). */
  #failed(): void {
    if (this.#state === 'streaming') {
      this.#items = null;
      this.#page(0, 0);
    } else this.#sleep(false);
  }

  /**
   * Handles a 410. In reflector.go, `list` and `watchList` retry at once, and `watch` backs off.
   */
  #expired(): void {
    const isFirst = !this.#isExpired;
    this.#isExpired = this.#state !== 'watching';
    this.#items = null;
    if (!this.#isExpired || !isFirst) this.#sleep(false);
    else if (this.#state === 'streaming') this.#list();
    // A list at a resourceVersion is not paginated, and its retry reuses the same pager.
    else if (this.resourceVersion > 0) this.#request({ consistency: 'consistent' });
    else this.#page(0, 0);
  }

  #sleep(watchOnly: boolean): void {
    for (const other of this.#split(1)) other.#sleep(watchOnly);
    this.gap = { sinceNs: this.gap?.sinceNs ?? this.#library.ctx.sim.nowNs, hasFailed: true };
    const { sim } = this.#library.ctx;
    this.#watchOnly = watchOnly;
    const isForgotten = sim.nowNs - this.#backoffAtNs > BACKOFF_FORGET_NS;
    if (isForgotten) this.#failures = 0;
    if (isForgotten || !this.#library.resetsBackoff) this.#backoffAtNs = sim.nowNs;
    const { retryNs, backoff = REFLECTOR_BACKOFF } = this.#parts.options;
    this.#wakeAfter(retryNs ?? backoffNs(backoff, this.#failures++, this.#draw()));
  }

  #wakeAfter(delayNs: number): void {
    this.#state = 'sleeping';
    this.#library.ctx.sim.schedule(delayNs, this.#library.reflectorType, this.#index, this.#life);
  }

  get #options(): InformerOptions {
    const { options } = this.#parts;
    const isNarrowed =
      options.omitsFinished && this.#library.bundlesFor(this.resource, options).length > 0;
    return isNarrowed ? changed(options, { labelSelector: UNFINISHED }) : options;
  }

  get #bundles(): readonly KubeObject[] | undefined {
    if (this.#parts.sink === NO_SINK) return undefined;
    return this.#library.bundlesFor(this.resource, this.#options);
  }

  #listCall(): ApiCall {
    const options = this.#options;
    const { namespace, labelSelector, fieldSelector, metadataOnly, encoding } = options;
    return {
      verb: 'list',
      resource: this.resource,
      namespace,
      labelSelector,
      fieldSelector,
      members: this.members,
      metadataOnly,
      encoding,
      wantItems: this.#parts.sink !== NO_SINK,
    };
  }

  /** Sets all fields in one literal, because adding fields to a copy is slow in V8. */
  #watchCall(resourceVersion: number, timeoutNs: number): WatchCall {
    const options = this.#options;
    const { namespace, labelSelector, fieldSelector, metadataOnly, encoding } = options;
    return {
      verb: 'watch',
      resource: this.resource,
      namespace,
      labelSelector,
      fieldSelector,
      members: this.members,
      metadataOnly,
      encoding,
      resourceVersion,
      timeoutNs,
      sendInitialEvents: undefined,
      consistency: undefined,
      wantItems: undefined,
    };
  }

  get #minTimeoutNs(): number {
    return this.#parts.options.minWatchTimeoutNs ?? WATCH_TIMEOUT_NS;
  }

  get #clientTimeoutNs(): number {
    return this.#parts.options.timeoutNs ?? Infinity;
  }

  #watchTimeoutNs(): number {
    return this.#isCohort ? HORIZON_NS_MAX : this.#drawnTimeoutNs();
  }

  #drawnTimeoutNs(): number {
    return Math.min(this.#clientTimeoutNs, Math.round(this.#minTimeoutNs * (1 + this.#draw())));
  }

  /** Remaining timeout of a watch observed at a random moment. Longer watches are more likely. */
  #residualTimeoutNs(): number {
    if (this.#isCohort) return HORIZON_NS_MAX;
    const factor = Math.sqrt(1 + 3 * this.#draw());
    const wholeNs = Math.min(this.#clientTimeoutNs, this.#minTimeoutNs * factor);
    return Math.max(1, Math.round(wholeNs * this.#draw()));
  }

  #draw(): number {
    return this.#library.draw(this.#seed, this.#draws++);
  }
}

/** Whether the resourceVersion is too old, or too new because etcd was restored from a snapshot. */
function hasNoSuchVersion({ code, reason }: ApiResult): boolean {
  return code === 410 || (code === 504 && reason === 'ResourceVersionTooLarge');
}

function isChange(event: WatchEvent): boolean {
  return event.object !== null;
}
