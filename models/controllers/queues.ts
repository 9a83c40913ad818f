/** Holds one kube-controller-manager's work queues and workers, which outlive a leadership term. */
import type { Waitable } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ClientLibrary,
  type ComponentProcess,
  type ItemQueue,
  Workers,
  type WorkQueue,
} from '../client-go/index.ts';
import type { ControllerSync, QueueOptions } from './environment.ts';

interface Lane {
  readonly queue: ItemQueue;
  readonly workers: Workers;
  sync: (key: string) => ControllerSync;
  scanCostNs: QueueOptions['scanCostNs'];
  /** Number of queued keys that predate the run. Their syncs are not charged for cache scans. */
  settled: number;
  retriesMax: number;
}

export class ControllerQueues {
  readonly #ctx: ModelContext;
  readonly #process: ComponentProcess;
  readonly #library: ClientLibrary;
  readonly #lanes = new Map<string, Lane>();

  constructor(ctx: ModelContext, process: ComponentProcess, library: ClientLibrary) {
    this.#ctx = ctx;
    this.#process = process;
    this.#library = library;
  }

  /** `preloaded`: the keys that are queued now were synced before the run began. */
  start(preloaded: boolean): void {
    for (const lane of this.#lanes.values()) {
      lane.settled = preloaded ? lane.queue.length : 0;
      lane.workers.start();
    }
  }

  queue(o: QueueOptions): WorkQueue {
    const known = this.#lanes.get(o.name);
    if (known !== undefined) {
      known.sync = o.sync;
      known.scanCostNs = o.scanCostNs;
      return known.queue;
    }
    const process = this.#process;
    const queue = this.#library.queue({
      name: o.name,
      process,
      baseDelayNs: o.backoffNs?.first,
      maxDelayNs: o.backoffNs?.max,
    });
    const lane: Lane = {
      queue,
      sync: o.sync,
      scanCostNs: o.scanCostNs,
      settled: 0,
      retriesMax: o.retriesMax ?? Number.POSITIVE_INFINITY,
      workers: new Workers(this.#ctx, {
        process,
        queue,
        count: o.workers,
        costNs: (key) => o.syncNs + (lane.settled-- > 0 ? 0 : (lane.scanCostNs?.(key) ?? 0)),
        sync: (key) => run(lane, key),
      }),
    };
    this.#lanes.set(o.name, lane);
    return queue;
  }
}

/** An error requeues the key, up to `retriesMax` times (`handleErr` of most controllers). */
function* run(lane: Lane, key: string): Generator<number | Waitable, boolean, void> {
  const error = yield* lane.sync(key);
  return error === '' || lane.queue.retries(key) >= lane.retriesMax;
}
