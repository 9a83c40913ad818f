/**
 * Models Kueue's reconciler of Jobs and JobSets. It creates a Workload for each, resumes the Job
 * once that is admitted, and writes the Job's progress to it. A reconcile makes one such step.
 *
 * Follows kueue pkg/controller/jobframework/reconciler.go. admission.ts has the scheduler.
 */
import {
  type ApiCall,
  controllerOf,
  isBeingDeleted,
  JOB_SET,
  KUEUE_KINDS,
  type KubeObject,
  type QueuedWorkload,
  type ResourceName,
  withMeta,
  withSpec,
} from '../../../spec/objects/index.ts';
import type { KueueProgram } from '../../../spec/scenario/index.ts';
import { isSuccess } from '../../client-go/index.ts';
import { mainQueueOf } from '../limits.ts';
import { createCall, type Manager, type ReconcileSteps } from '../manager.ts';
import { KueueAdmission, statusPatch } from './admission.ts';
import { progressOf, type QueuedJob, queuedKeyOf, workloadOf } from './queued-jobs.ts';

const WORKLOADS = KUEUE_KINDS.workload.resource;
const PATCH_BYTES = 300;

function patchOf({ resource, meta }: KubeObject, mutate: ApiCall['mutate']): ApiCall {
  const { path, uid } = meta;
  return { verb: 'patch', resource, path, uid, mutate, bodyBytes: PATCH_BYTES };
}

export class Kueue {
  readonly #manager: Manager;
  /** The Job or JobSet of each key. */
  readonly #jobs = new Map<string, { readonly resource: ResourceName; readonly path: string }>();

  constructor(manager: Manager, program: KueueProgram) {
    this.#manager = manager;
    const { scenario } = manager;
    this.#control('jobs', mainQueueOf(scenario), scenario.workers);
    if (program.hasJobSets) this.#control(JOB_SET.resource, `${scenario.name}-jobset`, 1);
    // It caches all pods, for the plain pods that it can manage.
    manager.informer('pods');
    new KueueAdmission(manager, program);
  }

  #control(resource: ResourceName, name: string, workers: number): void {
    const manager = this.#manager;
    const queue = manager.controller(name, workers, (key) => this.#reconcile(key));
    const changed = (job: KubeObject): void => {
      const key = queuedKeyOf(job);
      if (key === '') return;
      this.#jobs.set(key, { resource, path: job.meta.path });
      queue.add(key);
    };
    // The Jobs from before the run wait for their Workloads too.
    manager.watch(resource, changed, { withPreloaded: true });
    manager.watch(WORKLOADS, (workload) => {
      if (controllerOf(workload)?.resource === resource) queue.add(workload.meta.path);
    });
  }

  *#reconcile(key: string): ReconcileSteps<boolean> {
    const manager = this.#manager;
    const place = this.#jobs.get(key);
    const cached: KubeObject | undefined =
      place && manager.informer(place.resource).get(place.path);
    const stored: KubeObject | undefined = manager.informer(WORKLOADS).get(key);
    const [job, workload] = [cached as QueuedJob | undefined, stored as QueuedWorkload | undefined];
    if (job === undefined) this.#jobs.delete(key);
    const isOrphan = job === undefined || controllerOf(workload ?? job)?.uid !== job.meta.uid;
    if (workload !== undefined && (isOrphan || isBeingDeleted(job) || isOver(workload)))
      return yield* this.#release(workload);
    if (job === undefined || isBeingDeleted(job)) return true;
    if (workload !== undefined) return yield* this.#follow(job, workload);
    if (progressOf(job).isFinished) return true;
    const call = createCall(workloadOf(job, manager.library.uids, manager.nowNs));
    return yield* this.#write(call, job, 'CreatedWorkload');
  }

  *#follow(job: QueuedJob, workload: QueuedWorkload): ReconcileSteps<boolean> {
    const { isFinished, podsReady, reclaimable } = progressOf(job);
    if (isFinished) {
      const call = statusPatch(workload, { admission: 'Finished' });
      return yield* this.#write(call, job, 'FinishedWorkload');
    }
    if (reclaimable !== workload.reclaimable)
      return yield* this.#write(statusPatch(workload, { reclaimable }));
    // Pods that have been ready once stay so for this condition.
    if (workload.podsReady !== true && podsReady !== workload.podsReady)
      return yield* this.#write(statusPatch(workload, { podsReady }));
    if (job.spec.suspend !== true || workload.admission !== 'Admitted') return true;
    const resume = (current: KubeObject): KubeObject => {
      const latest = current as QueuedJob;
      return latest.spec.suspend ? withSpec(latest, { suspend: false }) : current;
    };
    return yield* this.#write(patchOf(job, resume), job, 'Started');
  }

  *#release(workload: QueuedWorkload): ReconcileSteps<boolean> {
    if (workload.meta.finalizers.length === 0) return true;
    return yield* this.#write(patchOf(workload, (one) => withMeta(one, { finalizers: [] })));
  }

  *#write(call: ApiCall, job?: QueuedJob, event = ''): ReconcileSteps<boolean> {
    const result = yield* this.#manager.send(call);
    if (isSuccess(result) && job !== undefined) this.#manager.events.record(job, event);
    return isSuccess(result) || result.code === 404;
  }
}

function isOver(workload: QueuedWorkload): boolean {
  return workload.admission === 'Finished' || isBeingDeleted(workload);
}
