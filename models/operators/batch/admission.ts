/**
 * Models Kueue's scheduler. Each cycle takes the head of every ClusterQueue. A Workload that fits
 * holds its quota at once, and its status is patched in the background. The status of one that does
 * not fit is patched within the cycle. Released quota requeues the others after 1 s.
 *
 * Follows kueue pkg/scheduler/scheduler.go and pkg/controller/core.
 *
 * Not modelled: fair sharing, topology, several flavors, admission checks, and the eviction of a
 * Workload whose pods are not ready in time.
 */
import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import {
  type ApiCall,
  KUEUE_KINDS,
  type KubeObject,
  pathOf,
  type QueuedWorkload,
} from '../../../spec/objects/index.ts';
import type { KueueProgram } from '../../../spec/scenario/index.ts';
import { isSuccess, type WorkQueue } from '../../client-go/index.ts';
import type { Excuse } from '../backlog.ts';
import { type Manager, pause, type ReconcileSteps, updateCall } from '../manager.ts';
import { ClusterQueue } from './cluster-queue.ts';
import { QUEUE_PLACES } from './queued-jobs.ts';

const WORKLOADS = KUEUE_KINDS.workload.resource;
/** pkg/constants `UpdatesBatchPeriod`, and the period over which requeues are batched. */
const BATCH_NS = 1e9;
const STATUS_PATCH_BYTES = 1000;

type QueueObject = KubeObject & { readonly summary?: string };

export function statusPatch(
  { resource, meta }: QueuedWorkload,
  change: Partial<QueuedWorkload>,
): ApiCall {
  const mutate = (current: KubeObject): KubeObject => {
    const fields = Object.entries(change) as [keyof QueuedWorkload, unknown][];
    const isSame = fields.every(([key, value]) => (current as QueuedWorkload)[key] === value);
    return isSame ? current : { ...current, ...change, resourceVersion: 0 };
  };
  const { path, uid } = meta;
  const bodyBytes = STATUS_PATCH_BYTES;
  return { verb: 'apply', resource, subresource: 'status', path, uid, mutate, bodyBytes };
}

/** config/components/manager/controller_manager_config.yaml, from 0.19. */
const QUEUE_WORKERS = 5;

export class KueueAdmission {
  readonly #manager: Manager;
  readonly #queues = new Map<string, ClusterQueue>();
  readonly #statuses: readonly WorkQueue[];
  /** The queues whose requeue is due. */
  readonly #requeuing = new Set<ClusterQueue>();
  /** When each queue last had a Workload that did not fit. */
  readonly #fullNs = new Map<ClusterQueue, number>();
  #state: 'stopped' | 'idle' | 'running' = 'stopped';

  constructor(manager: Manager, { queues, queueWorkers = QUEUE_WORKERS }: KueueProgram) {
    this.#manager = manager;
    const reset = (): void => {
      this.#state = 'stopped';
      this.#requeuing.clear();
      this.#fullNs.clear();
      for (const one of queues) this.#queues.set(one.name, new ClusterQueue(one));
    };
    reset();
    manager.process.onStop(reset);
    manager.informer(WORKLOADS).addHandlers({
      onAdd: (workload) => this.#changed(workload as KubeObject as QueuedWorkload, false),
      onUpdate: (workload) => this.#changed(workload as KubeObject as QueuedWorkload, false),
      onDelete: (workload) => this.#changed(workload as KubeObject as QueuedWorkload, true),
    });
    this.#statuses = QUEUE_PLACES.map(([resource, namespace]) => {
      const cache = manager.informer(resource);
      const name = `${manager.scenario.name}-${resource.split('.')[0].slice(0, -1)}`;
      const statuses = manager.controller(name, queueWorkers, (queue) =>
        this.#writeStatus(cache.get(pathOf(namespace, queue)), queue),
      );
      // Its own write starts a reconcile at once, which writes what has changed meanwhile.
      manager.watch(resource, ({ meta }) => {
        if (this.#queues.has(meta.name)) statuses.add(meta.name);
      });
      return statuses;
    });
    manager.onSynced(() => {
      this.#state = 'idle';
      manager.backlog.excuse = this.#excuse;
      this.#wake();
    });
  }

  readonly #excuse: Excuse = (key) => {
    const cached: KubeObject | undefined = this.#manager.informer(WORKLOADS).get(key);
    const workload = cached as QueuedWorkload | undefined;
    const queue = workload && this.#queues.get(workload.queue);
    if (queue === undefined || workload === undefined) return null;
    if (!queue.quota.canEverFit(workload))
      return { isLost: true, cause: 'never admitted (larger than the whole quota of the queue)' };
    const fullNs = this.#fullNs.get(queue) ?? -Infinity;
    const wasFull = queue.isFull || this.#manager.nowNs - fullNs < WORK_DEADLINE_NS;
    return wasFull ? { isLost: false, cause: 'waiting for quota' } : null;
  };

  #changed(workload: QueuedWorkload, isDeleted: boolean): void {
    const queue = this.#queues.get(workload.queue);
    if (queue === undefined) return;
    const { quota } = queue;
    const [before, wasHeld] = [quota.summary, quota.holds(workload)];
    if (isDeleted || workload.admission === 'Finished') {
      quota.release(workload);
      queue.remove(workload);
    } else if (workload.admission === 'Admitted') {
      quota.hold(workload);
      queue.remove(workload);
    } else if (!wasHeld) queue.add(workload);
    if (this.#manager.isPreloading) return;
    if (wasHeld && quota.summary !== before) this.#requeueLater(queue);
    for (const statuses of this.#statuses) statuses.addAfter(queue.name, BATCH_NS);
    this.#wake();
  }

  #requeueLater(queue: ClusterQueue): void {
    if (this.#requeuing.has(queue)) return;
    this.#requeuing.add(queue);
    this.#manager.process.spawn(pause(BATCH_NS), () => {
      this.#requeuing.delete(queue);
      if (queue.isFull) this.#fullNs.set(queue, this.#manager.nowNs);
      queue.requeue();
      this.#wake();
    });
  }

  #wake(): void {
    if (this.#state !== 'idle') return;
    this.#state = 'running';
    this.#manager.process.spawn(this.#run());
  }

  *#run(): ReconcileSteps<void> {
    const { process, library } = this.#manager;
    const cycleNs = library.ctx.constants.get('clientGo.syncNs');
    const queues = [...this.#queues.values()];
    while (queues.some((queue) => queue.head() !== undefined)) {
      yield process.work(cycleNs * queues.length, process.demand.cpu('syncs', 'admission'));
      for (const queue of queues) {
        const head = queue.head();
        if (head === undefined) continue;
        if (queue.quota.fits(head)) this.#admit(queue, head);
        else yield* this.#reject(queue, head);
      }
    }
    this.#state = 'idle';
  }

  #admit(queue: ClusterQueue, workload: QueuedWorkload): void {
    const { events } = this.#manager;
    queue.remove(workload);
    queue.quota.hold(workload);
    this.#manager.call(statusPatch(workload, { admission: 'Admitted' }), (result) => {
      if (isSuccess(result)) {
        events.record(workload, 'QuotaReserved');
        events.record(workload, 'Admitted');
        return;
      }
      queue.quota.release(workload);
      if (result.code !== 404 && result.code !== 409) queue.add(workload);
      this.#requeueLater(queue);
    });
  }

  *#reject(queue: ClusterQueue, workload: QueuedWorkload): ReconcileSteps<void> {
    queue.reject(workload);
    if (queue.quota.couldPreempt(workload)) this.#manager.raise('kueue-preemption');
    if ([...this.#queues.values()].some(({ quota }) => quota.fits(workload)))
      this.#manager.raise('kueue-borrowing');
    if (workload.admission === '')
      yield* this.#manager.send(statusPatch(workload, { admission: 'Pending' }));
    this.#manager.events.record(workload, 'Pending', '', 'Warning');
  }

  *#writeStatus(object: QueueObject | undefined, name: string): ReconcileSteps<boolean> {
    const { summary } = this.#queues.get(name)!;
    if (object === undefined || object.summary === summary) return true;
    return isSuccess(yield* this.#manager.send(updateCall(object, { summary }, 'status')));
  }
}
