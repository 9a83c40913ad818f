/** Reads Jobs and JobSets as Kueue does, and builds its objects (kueue pkg/controller/jobs). */
import {
  controllerOf,
  isJobSet,
  JOB_SET,
  type Job,
  type JobSet,
  KUEUE_KINDS,
  type KubeObject,
  LABEL_QUEUE,
  metaOf,
  ownedBy,
  pathOf,
  type QueuedWorkload,
  type Uids,
} from '../../../spec/objects/index.ts';
import type { OperatorScenario } from '../../../spec/scenario/index.ts';
import { podsOf } from './jobset-objects.ts';
import { Quota } from './quota.ts';

export type QueuedJob = Job | JobSet;

const WORKLOAD_FINALIZER = 'kueue.x-k8s.io/resource-in-use';
/** A Workload holds the pod template, and its conditions. */
const WORKLOAD_BYTES = 4000;
const QUEUE_BYTES = 2000;

/** The path of the object's Workload; '' if Kueue does not manage it. */
export function queuedKeyOf(object: KubeObject): string {
  const { resource, meta } = object;
  if ((resource !== 'jobs' && !isJobSet(object)) || !(LABEL_QUEUE in meta.labels)) return '';
  // The Workload of a JobSet covers its Jobs.
  if (controllerOf(object)?.resource === JOB_SET.resource) return '';
  return pathOf(meta.namespace, `${isJobSet(object) ? 'jobset' : 'job'}-${meta.name}`);
}

export function waitsForKueue(object: KubeObject): boolean {
  return (object as QueuedJob).spec.suspend === true;
}

export interface JobProgress {
  readonly isFinished: boolean;
  readonly podsReady: boolean;
  /** Pods that will not run again. */
  readonly reclaimable: number;
}

export function progressOf(job: QueuedJob): JobProgress {
  if (isJobSet(job)) {
    const { state = 'Progressing', summary = '' } = job.status ?? {};
    const [ready = 0, , , succeeded = 0] = summary.split(',').map(Number);
    const reclaimable = (succeeded * podsOf(job)) / job.spec.jobs;
    return { isFinished: state !== 'Progressing', podsReady: ready >= job.spec.jobs, reclaimable };
  }
  const { parallelism, completions } = job.spec;
  const { finished, succeeded, ready } = job.status;
  const pods = Math.min(parallelism, completions);
  const reclaimable = pods === 1 ? 0 : Math.max(0, pods - (completions - succeeded));
  return { isFinished: finished !== '', podsReady: succeeded + ready >= pods, reclaimable };
}

export function workloadOf(job: QueuedJob, uids: Uids, nowNs: number): QueuedWorkload {
  const { parallelism, completions, template } = isJobSet(job) ? job.spec.job : job.spec;
  const { namespace, labels } = job.meta;
  const name = queuedKeyOf(job).slice(namespace.length + 1);
  const [owners, finalizers] = [[ownedBy(job)], [WORKLOAD_FINALIZER]];
  return {
    resource: KUEUE_KINDS.workload.resource,
    meta: metaOf(uids, nowNs, { name, namespace, owners, finalizers }),
    bytes: WORKLOAD_BYTES,
    resourceVersion: 0,
    queue: labels[LABEL_QUEUE],
    priority: template.spec.priority,
    pods: isJobSet(job) ? podsOf(job) : Math.min(parallelism, completions),
    requests: template.spec.requests,
    admission: '',
    reclaimable: 0,
  };
}

/** The kinds whose status counts a queue's Workloads, each with the namespace of its objects. */
export const QUEUE_PLACES = [
  [KUEUE_KINDS.clusterQueue.resource, ''],
  [KUEUE_KINDS.localQueue.resource, 'default'],
] as const;

/** Admits the JobSets from before the run, in their order, as far as their quota holds them. */
export class InitialAdmissions {
  readonly #quotas = new Map<string, Quota>();
  readonly #uids: Uids;

  constructor(programs: readonly OperatorScenario['program'][], uids: Uids) {
    this.#uids = uids;
    for (const { name, quota } of programs.flatMap((one) => ('queues' in one ? one.queues : []))) {
      this.#quotas.set(name, new Quota(quota));
    }
  }

  /** Returns the JobSet, and its Workload if it has been admitted. */
  admit(jobSet: JobSet): [JobSet] | [JobSet, QueuedWorkload] {
    const quota = this.#quotas.get(jobSet.meta.labels[LABEL_QUEUE]);
    const workload = quota && workloadOf(jobSet, this.#uids, 0);
    if (workload === undefined || !quota?.fits(workload)) return [jobSet];
    quota.hold(workload);
    return [
      { ...jobSet, spec: { ...jobSet.spec, suspend: false } },
      { ...workload, admission: 'Admitted', podsReady: true },
    ];
  }

  queueObjects(): KubeObject[] {
    return [...this.#quotas.keys()].flatMap((name) =>
      QUEUE_PLACES.map(([resource, namespace]) => ({
        resource,
        meta: metaOf(this.#uids, 0, { name, namespace }),
        bytes: QUEUE_BYTES,
        resourceVersion: 0,
      })),
    );
  }
}
