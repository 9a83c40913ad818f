/** Defines the interfaces of the client library (kubernetes/client-go) that components use. */
import type { Waitable } from '../../engine/core/index.ts';
import type {
  ApiCall,
  ApiResult,
  Encoding,
  FieldSelector,
  KubeObject,
  LabelSelector,
  ObjectOf,
  ObjectTable,
  ResourceName,
  User,
  WatchEvent,
} from '../../spec/objects/index.ts';
import type { BackoffScenario, ProbesScenario } from '../../spec/scenario/index.ts';

export interface ClientOptions {
  /** Unique among clients: 'kube-scheduler/0', 'kubelet/17', 'kube-controller-manager/0/gc'. */
  readonly name: string;
  readonly user: User;
  /** Network host that the client calls from. Nodes of a group share one (`nodes@zone`). */
  readonly networkHost: string;
  /** Queries per second of the client's own token bucket; Infinity = none. */
  readonly qps: number;
  readonly burst: number;
  /** Timeout of a whole request, including retries; Infinity = none. */
  readonly timeoutNs: number;
  /**
   * API server addresses: one name, or several for a client-side list. Use 'loadBalancer' if there
   * is one. A component of a stacked control plane uses the replica on its own host.
   */
  readonly servers: readonly string[];
  /**
   * Clients with the same transport name share connections, like the clients of one process
   * (client-go transport/cache.go). If absent, the client has its own connections.
   */
  readonly transport?: string;
  readonly ignoresRetryAfter?: boolean;
  /** The most connections of one process. Default: no limit. */
  readonly connectionsMax?: number;
  /** The client stands for many connected processes, so more streams need no handshake. */
  readonly isPool?: boolean;
  /** The user of each further process of a cohort. Default: `user`. */
  readonly userOf?: (replica: number) => User;
}

/** The clients of a group of identical processes that connect to the same API server. */
export interface CohortPart {
  readonly client: ApiClient;
  readonly members: number;
}

/** A call in flight. `yield` it in a process, then read `result`. */
export interface PendingCall extends Waitable {
  /** Null until the process is woken. */
  readonly result: ApiResult | null;
  /** Waits for the result for at most `delayNs`. After a timeout, `result` is still null. */
  atMost(delayNs: number): Waitable;
}

export interface ApiClient {
  readonly name: string;
  readonly user: User;
  /**
   * Takes a rate limiter token, sends the request and passes one result to `done`. Responses with
   * Retry-After are retried up to 10 times. If the client is stopped, `done` is never called.
   */
  call(call: ApiCall, done: (result: ApiResult) => void): void;
  /** Like `call`, for generators: `const pending = client.start(call); yield pending;`. */
  start(call: ApiCall): PendingCall;
  /** Stops the client when its process exits. Connections close and no call completes. */
  stop(): void;
  /**
   * Closes the connections, so that the next call reconnects. Kubelets do this when they cannot
   * renew their lease.
   */
  closeConnections(): void;
  /** Restarts the client after `stop`, with full token buckets and no connections. */
  restart(): void;
}

export interface InformerHandlers<T extends KubeObject> {
  /** Returns the number of real event handlers that this object stands for. Default 1. */
  readonly count?: () => number;
  onAdd?(object: T): void;
  onUpdate?(object: T, old: T): void;
  /** `object` is the last known version of the deleted object. */
  onDelete?(object: T): void;
}

export interface InformerOptions {
  readonly namespace?: string;
  readonly labelSelector?: LabelSelector;
  readonly fieldSelector?: FieldSelector;
  /** Stands for a selector on `status.phase`. It leaves out only the bundles of finished pods. */
  readonly omitsFinished?: boolean;
  /** Whether the informer requests and caches only metadata. */
  readonly metadataOnly?: boolean;
  /** Default protobuf. */
  readonly encoding?: Encoding;
  /** Number of identical informers that this one represents. Each is charged. Default 1. */
  readonly members?: number;
  /** Number of expired watches that are reopened in one request. Each is charged. Default 1. */
  readonly reopened?: number;
  /** MinWatchTimeout: a watch lasts between one and two times this value. Default 5 min. */
  readonly minWatchTimeoutNs?: number;
  /** If set, every list is consistent and has pages of this size; 0 = no paging. */
  readonly consistentPages?: number;
  /** A fixed delay after a failure, in place of the exponential back-off. */
  readonly retryNs?: number;
  /** Default: client-go's. */
  readonly backoff?: BackoffScenario;
  /** The client's timeout, which also ends each watch. Default: none. */
  readonly timeoutNs?: number;
  /** Gives the informer of one process of a cohort its own jitter. */
  readonly replica?: number;
  /** Number of processes that have the `members` informers. Default: one for each. */
  readonly processes?: number;
  /** Time from `start` until one of the `members` first lists. The first of them never waits. */
  readonly startsInNs?: (informer: number) => number;
  /** The informers end after their first list. */
  readonly listsOnce?: boolean;
  /** Called after the first list of those `members` that do not feed the sink. */
  readonly onOthersSynced?: (members: number) => void;
}

/** A local cache, updated by LIST and WATCH. It lags as much as its watch does. */
export interface Informer<R extends ResourceName = ResourceName> {
  readonly resource: R;
  /** Whether the first LIST (or WatchList) is complete. */
  readonly hasSynced: boolean;
  /** resourceVersion that the cache has reached. */
  readonly resourceVersion: number;
  readonly size: number;
  get(path: string): ObjectOf<R> | undefined;
  /** Returns the cached objects in arrival order. */
  values(): Iterable<ObjectOf<R>>;
  addHandlers(handlers: InformerHandlers<ObjectOf<R>>): void;
  /** Adds an index of the objects by `keyOf` (client-go Indexer). Call it before `start`. */
  addIndex(name: string, keyOf: (object: ObjectOf<R>) => string): void;
  byIndex(name: string, key: string): Iterable<ObjectOf<R>>;
  /** Returns the number of objects with this key in the index. */
  countOf(name: string, key: string): number;
  /** Returns the index keys that have at least one object (`ListIndexFuncValues`). */
  indexKeys(name: string): Iterable<string>;
}

/** The shared informers of one process. Each resource is listed and watched only once. */
export interface InformerFactory {
  informer<R extends ResourceName>(resource: R, options?: InformerOptions): Informer<R>;
  /**
   * Lists and watches all requested resources. With `preloaded`, the caches start full at no cost,
   * as in a cluster that is already running.
   */
  start(preloaded: boolean): void;
  /** Whether all informers have synced. */
  readonly hasSynced: boolean;
  onSynced(listener: () => void): void;
  stop(): void;
}

/** Models util/workqueue: deduplication, one worker per key at a time, and per-item back-off. */
export interface WorkQueue {
  readonly name: string;
  readonly length: number;
  add(key: string): void;
  addAfter(key: string, delayNs: number): void;
  addRateLimited(key: string): void;
  forget(key: string): void;
  retries(key: string): number;
}

export type EventType = 'Normal' | 'Warning';

export interface EventRecorder {
  /**
   * Records an event, which is aggregated, filtered and sent by the events client. It is dropped if
   * the queue is full. `message` identifies the event; more than ten different messages in ten
   * minutes are merged into one event. `type` defaults to 'Normal'; from 1.32 an object has a
   * separate spam budget per type.
   */
  record(regarding: KubeObject, reason: string, message?: string, type?: EventType): void;
  /**
   * Drops the state for an object that will get no more events. This saves memory with thousands of
   * recorders. It scans all entries of this recorder.
   */
  forget(regarding: KubeObject): void;
}

/** The objects that a preloaded informer starts with. */
export interface Preloaded {
  readonly items: Iterable<KubeObject> | ObjectTable;
  readonly bundles?: readonly KubeObject[];
  readonly resourceVersion: number;
}

/**
 * A large group of identical clients, such as kubelets, each with its own rate limit and
 * connection. All results go to one handler, with the caller's tag.
 */
export interface ClientPopulation {
  readonly count: number;
  call(member: number, call: ApiCall, tag: number): void;
  /**
   * Like `ApiClient.stop`. `silently` models a failed or paused host: servers are not notified, and
   * keep its watches until the connections time out.
   */
  stop(member: number, silently?: boolean): void;
  restart(member: number): void;
  closeConnections(member: number): void;
  /** Wraps one member as an `ApiClient`. This allocates, so use it only when needed. */
  client(member: number): ApiClient;
}

export interface PopulationOptions
  extends Omit<ClientOptions, 'name' | 'user' | 'transport' | 'networkHost'> {
  /** The network host of all clients, or a function that returns each client's host. */
  readonly networkHost: string | ((member: number) => string);
  /** Metric label and name prefix: 'kubelet' gives `kubelet/0`, `kubelet/1`, ... */
  readonly component: string;
  readonly count: number;
  /** Index of the first client, if a component has several client groups. Default 0. */
  readonly first?: number;
  /**
   * Each client shares the connections and user of the same member of this other group. For
   * example, a kubelet's API, event and lease clients share one transport.
   */
  readonly sharing?: ClientPopulation;
  userOf(member: number): User;
  onResult(member: number, tag: number, result: ApiResult): void;
}

/** The body of a watch response. The server sends at most one HTTP/2 window of unread data. */
export interface ResponseBody {
  read(bytes: number): void;
}

/** Receives a reflector's lists and events. Kubelets use it directly, without an informer cache. */
export interface ReflectorSink {
  /** Must eventually call `body.read(bytes)`. If absent, bytes are read at once. */
  read?(bytes: number, body: ResponseBody, isList: boolean): void;
  /** Receives a complete list. `preloaded` marks the state at the start of the run. */
  replace(
    items: readonly KubeObject[],
    resourceVersion: number,
    preloaded: boolean,
    bundles?: readonly KubeObject[],
  ): void;
  /** Receives changes in order, without bookmarks. */
  events(events: readonly WatchEvent[]): void;
}

/** The state that `members` informers have in common. */
export type ReflectorState = Pick<Reflector, 'gap' | 'hasSynced'> & {
  readonly members: number;
  /** The lists that each has started. */
  readonly lists: number;
};

export interface Reflector {
  /** The time without a working watch; null while it watches, and while it is stopped. */
  readonly gap?: { readonly sinceNs: number; readonly hasFailed: boolean } | null;
  readonly hasSynced: boolean;
  readonly resourceVersion: number;
  /** The states of all informers that it stands for. Those of a herd can differ. */
  states(): Iterable<ReflectorState>;
  start(preloaded: boolean): void;
  stop(): void;
  /** Stops the reflector permanently and releases it. */
  end(): void;
}

export interface ComponentProcessOptions {
  /** Process name, such as 'kube-scheduler/0'. */
  readonly name: string;
  readonly cpuWeight: number;
  readonly cpuQuotaCores: number;
  readonly memoryLimitBytes: number;
  readonly supervisor: 'kubelet' | 'systemd';
  /** If absent, the process is not probed. */
  readonly probes?: ProbesScenario;
  /** Extra CPU time of the first job after 1 ms idle. Default `component.coldNs`. */
  readonly coldNs?: number;
  /** The same for its informers, which then do not warm the rest. Default: one for both. */
  readonly cacheColdNs?: number;
  /** Memory with empty caches; absent: component.memoryBytes. */
  readonly idleBytes?: number;
}

export type ProcessState = 'running' | 'paused' | 'down';
