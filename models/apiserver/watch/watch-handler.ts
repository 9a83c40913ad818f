/**
 * Serves a watch, from the admitted request to an open cache watch and its end. A watch holds its
 * seats only until the initial objects or missed events have been sent (pkg/server/filters
 * priority-and-fairness.go).
 */
import type { Simulation } from '../../../engine/core/index.ts';
import type { Request } from '../request/request.ts';
import type { RequestPath } from '../request/request-path.ts';
import { statusOf } from '../storage/status.ts';
import type { ReplicaStorage, WatchResult } from '../storage/types.ts';
import type { ServerWatch, WatchesOwner, WatchTable } from './watches.ts';

export interface WatchHandlerLinks {
  readonly sim: Simulation;
  readonly storage: ReplicaStorage;
  readonly path: RequestPath;
  readonly table: WatchTable;
  streamEnded(connection: number): void;
}

export class WatchHandler implements WatchesOwner {
  readonly #links: () => WatchHandlerLinks;

  constructor(links: () => WatchHandlerLinks) {
    this.#links = links;
  }

  /** Opens the storage watch for an admitted request. */
  serve(request: Request): void {
    const { sim, storage, table, path } = this.#links();
    const watch = request.watch!;
    if (watch.closed) {
      path.release(request);
      return;
    }
    const { call } = request;
    const deadlineNs = sim.nowNs + table.timeoutNs(call.timeoutNs);
    storage.of(call.resource).watch(
      {
        resourceVersion: call.resourceVersion ?? 0,
        consistency: call.consistency ?? (call.resourceVersion ? 'notOlderThan' : 'consistent'),
        namespace: call.namespace ?? '',
        labelSelector: call.labelSelector ?? null,
        fieldSelector: call.fieldSelector ?? null,
        sendInitialEvents: call.sendInitialEvents ?? false,
        wantItems: call.wantItems,
        metadataOnly: call.metadataOnly ?? false,
        encoding: call.encoding ?? 'protobuf',
        allowBookmarks: true,
        deadlineNs,
        members: request.members,
        sink: watch,
      },
      (result) => this.#opened(request, watch, result, deadlineNs),
    );
  }

  onInitialized(watch: ServerWatch): void {
    const { request } = watch;
    if (request === null) return;
    const { sim, path } = this.#links();
    if (request.call.sendInitialEvents === true) {
      request.kind.watchList?.recordMany(sim.nowNs - watch.arrivalNs, watch.members);
    }
    watch.request = null;
    path.release(request);
  }

  onClosed(watch: ServerWatch): void {
    const { path, streamEnded } = this.#links();
    const { request } = watch;
    if (request !== null && request.phase === 'queued') {
      watch.request = null;
      path.cancelQueued(request);
    } else if (request !== null && watch.accepted) {
      watch.request = null;
      path.release(request);
    }
    if (!watch.refused) streamEnded(watch.connection);
  }

  #opened(request: Request, watch: ServerWatch, result: WatchResult, deadlineNs: number): void {
    const { path, storage, table } = this.#links();
    if (watch.closed) {
      result.watch?.stop();
      path.release(request);
      return;
    }
    if (result.code !== 'ok' || result.watch === null) {
      const { code, reason } = statusOf(result.code);
      path.refuseWatch(request, code, reason, result.retryAfterS);
      return;
    }
    watch.watch = result.watch;
    watch.accepted = true;
    // Without a cache the seats are free at once (etcd3/watcher.go `Watch`).
    const isBehind = result.watch.isCatchingUp && storage.of(request.call.resource).cacher !== null;
    if (isBehind) watch.initialized = false;
    table.add(watch, deadlineNs);
    path.acceptWatch(request, result.resourceVersion);
    if (!watch.initialized || watch.request === null) return;
    watch.request = null;
    path.release(request);
  }
}
