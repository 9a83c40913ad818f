/**
 * Models controller-runtime's manager in one process: API clients, a cache, and controllers with a
 * work queue and workers each. A failed reconcile backs off from 5 ms to 1,000 s.
 *
 * Follows controller-runtime 0.24 (pkg/manager, pkg/internal/controller). Each kind has a REST
 * client with its own rate limit. From 0.23, unchanged objects of a list wait behind all others.
 * Earlier versions keep the order, and limit retries to 10 per second.
 */
import type { Waitable } from '../../engine/core/index.ts';
import { type ModelOmissionKind, raiseOmission } from '../../spec/limits/index.ts';
import type { ApiCall, ApiResult, KubeObject, ResourceName } from '../../spec/objects/index.ts';
import type { OperatorScenario } from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type ClientLibrary,
  type ClientOptions,
  type ComponentProcess,
  type EventRecorder,
  type Informer,
  type InformerFactory,
  Workers,
  type WorkQueue,
} from '../client-go/index.ts';
import type { OperatorBacklog } from './backlog.ts';

export type ReconcileSteps<T> = Generator<number | Waitable, T, void>;
/** Returns false after an error, which requeues the key with a back-off. */
export type Reconcile = (key: string) => ReconcileSteps<boolean>;

const BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];
/** pkg/controller/controller.go `CacheSyncTimeout`. */
const CACHE_SYNC_NS = 120e9;
/** pkg/cache `SyncPeriod`. */
const RESYNC_NS = 36_000e9;

export interface ManagerParts {
  readonly process: ComponentProcess;
  readonly client: ApiClient;
  readonly informers: InformerFactory;
}

/** Gives a process a client and informers. Each work queue of the process adds to `backlog`. */
export function managerParts(
  library: ClientLibrary,
  process: ComponentProcess,
  options: ClientOptions,
  backlog: () => OperatorBacklog,
): ManagerParts {
  const client = library.client({ ...options, transport: process.name }, process);
  library.onQueueOf(process, (queue) => backlog().follow(queue));
  return { process, client, informers: library.informers(client, process) };
}

export class Manager {
  readonly library: ClientLibrary;
  readonly process: ComponentProcess;
  readonly scenario: OperatorScenario;
  readonly backlog: OperatorBacklog;
  readonly events: EventRecorder;
  /** True while handlers receive the objects that existed before the run. */
  isPreloading = false;
  /** True while a handler receives an object that is only listed, and has not changed. */
  #isUnchanged = false;
  readonly #options: ClientOptions;
  readonly #parts: ManagerParts;
  readonly #clients = new Map<ResourceName, ApiClient>();

  constructor(
    library: ClientLibrary,
    process: ComponentProcess,
    scenario: OperatorScenario,
    options: ClientOptions,
    backlog: OperatorBacklog,
  ) {
    this.library = library;
    this.process = process;
    this.scenario = scenario;
    this.backlog = backlog;
    this.#options = options;
    this.#parts = managerParts(library, process, options, () => backlog);
    this.events = library.recorder(this.#clientFor('events'), process);
    this.onSynced(() => {
      if (!this.isPreloading && 2 * process.residentBytes > scenario.process.memoryLimitBytes)
        this.raise('operator-list-memory');
      this.isPreloading = false;
    });
    library.ctx.metrics.health.onRow((nowNs) => {
      if (nowNs >= RESYNC_NS) this.raise('operator-resync');
    });
  }

  raise(omission: ModelOmissionKind): void {
    const object = { kind: 'Operator', namespace: '', name: this.scenario.name };
    raiseOmission(this.library.ctx.metrics, omission, object);
  }

  get nowNs(): number {
    return this.library.ctx.sim.nowNs;
  }

  /** Called when the process may work: at its start, or when it has become the leader. */
  start(preloaded: boolean): void {
    this.isPreloading = preloaded;
    this.#parts.informers.start(preloaded);
    if (!preloaded) this.process.spawn(pause(CACHE_SYNC_NS), () => this.#checkCaches());
  }

  #checkCaches(): void {
    if (!this.#parts.informers.hasSynced) this.process.exit('caches not synced');
  }

  onSynced(listener: () => void): void {
    this.#parts.informers.onSynced(listener);
  }

  informer<R extends ResourceName>(resource: R): Informer<R> {
    return this.#parts.informers.informer(resource);
  }

  /** Calls `changed` for each change of a resource during the run. `old` is null for a new one. */
  watch(
    resource: ResourceName,
    changed: (object: KubeObject, old: KubeObject | null, isDeleted: boolean) => void,
    { withPreloaded = false } = {},
  ): void {
    const informer = this.informer(resource);
    const tell = (object: KubeObject, old: KubeObject | null, isUnchanged: boolean): void => {
      this.#isUnchanged = isUnchanged;
      changed(object, old, false);
      this.#isUnchanged = false;
    };
    informer.addHandlers({
      onAdd: (object) => {
        if (!this.isPreloading) tell(object, null, !informer.hasSynced);
        else if (withPreloaded) tell(object, null, false);
      },
      onUpdate: (object, old) => tell(object, old, object.resourceVersion === old.resourceVersion),
      onDelete: (object) => changed(object, object, true),
    });
  }

  controller(name: string, workers: number, reconcile: Reconcile): WorkQueue {
    const { library, process } = this;
    const { metrics } = library.ctx;
    const byPriority = { ratePerSecond: Infinity, isLowPriority: () => this.#isUnchanged };
    const queue = library.queue({ name, process, ...(!this.scenario.hasFifoQueues && byPriority) });
    const labels = { controller: name };
    const times = metrics.tally('controller_runtime_reconcile_time_seconds', labels, {
      buckets: BUCKETS,
    });
    const [errors, successes] = ['error', 'success'].map((result) =>
      metrics.counter('controller_runtime_reconcile_total', { ...labels, result }),
    );
    const { sim } = library.ctx;
    function* sync(key: string): ReconcileSteps<boolean> {
      const startNs = sim.nowNs;
      const isDone = yield* reconcile(key);
      times.record(sim.nowNs - startNs);
      (isDone ? successes : errors).add(1);
      return isDone;
    }
    const running = new Workers(library.ctx, { process, queue, count: workers, sync });
    this.onSynced(() => running.start());
    return queue;
  }

  /** Sends a call without waiting for it. */
  call(call: ApiCall, done: (result: ApiResult) => void): void {
    this.#clientFor(call.resource).call(call, done);
  }

  *send(call: ApiCall): ReconcileSteps<ApiResult> {
    const pending = this.#clientFor(call.resource).start(call);
    yield pending;
    return pending.result!;
  }

  /** Keeps `parallel` of the calls in flight, and returns their results in order. */
  *sendAll(calls: readonly ApiCall[], parallel: number): ReconcileSteps<ApiResult[]> {
    const results: ApiResult[] = [];
    const pending = calls.slice(0, parallel).map((one) => this.#clientFor(one.resource).start(one));
    for (let i = 0; i < calls.length; i++) {
      yield pending[i];
      results.push(pending[i].result!);
      const next = calls[i + parallel];
      if (next !== undefined) pending.push(this.#clientFor(next.resource).start(next));
    }
    return results;
  }

  #clientFor(resource: ResourceName): ApiClient {
    if (this.scenario.sharesRateLimit) return this.#parts.client;
    const { library, process } = this;
    const client =
      this.#clients.get(resource) ??
      library.client({ ...this.#options, transport: process.name }, process);
    this.#clients.set(resource, client);
    return client;
  }
}

export function* pause(ns: number): ReconcileSteps<void> {
  yield ns;
}

export function createCall(object: KubeObject): ApiCall {
  return { verb: 'create', resource: object.resource, namespace: object.meta.namespace, object };
}

/** An update of the cached version. It conflicts if the cache is behind. */
export function updateCall<T extends KubeObject>(
  cached: T,
  change: Partial<T>,
  subresource: ApiCall['subresource'] = '',
): ApiCall {
  const { resource, meta, resourceVersion } = cached;
  const object = { ...cached, ...change, resourceVersion: 0 };
  return { verb: 'update', resource, subresource, path: meta.path, resourceVersion, object };
}
