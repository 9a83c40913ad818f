/** Builds the Jobs and the Service of a JobSet (jobset pkg/controllers `constructJob`). */
import {
  type Job,
  type JobSet,
  type KubeObject,
  LABEL_ATTEMPT,
  LABEL_JOB_SET,
  LABEL_POD_GROUP,
  metaOf,
  NEW_JOB_STATUS,
  ownedBy,
  resourceInfo,
  type Service,
  selectorOf,
  type Uids,
} from '../../../spec/objects/index.ts';

export function jobName({ meta }: JobSet, index: number): string {
  return `${meta.name}-workers-${index}`;
}

export function attemptOf({ meta }: KubeObject): number {
  return Number(meta.labels[LABEL_ATTEMPT]);
}

/** The pods that run when all Jobs do. */
export function podsOf({ spec: { jobs, job } }: JobSet): number {
  return jobs * Math.min(job.parallelism, job.completions);
}

export function jobOf(jobSet: JobSet, index: number, uids: Uids, nowNs: number): Job {
  const { meta, spec, restarts } = jobSet;
  const { template } = spec.job;
  const own = { [LABEL_JOB_SET]: meta.name, [LABEL_ATTEMPT]: `${restarts}` };
  // The pods of an earlier attempt do not count for the gang of this one.
  const group = template.spec.gangSize && { [LABEL_POD_GROUP]: `${meta.name}-${restarts}` };
  const labels = { ...template.labels, ...own, ...group };
  const name = jobName(jobSet, index);
  return {
    resource: 'jobs',
    meta: metaOf(uids, nowNs, {
      name,
      namespace: meta.namespace,
      labels,
      owners: [ownedBy(jobSet)],
    }),
    bytes: resourceInfo('jobs').typicalBytes,
    resourceVersion: 0,
    spec: { ...spec.job, suspend: spec.suspend, template: { ...template, labels } },
    status: NEW_JOB_STATUS,
  };
}

/** The headless Service that gives the pods their DNS names. */
export function serviceOf(jobSet: JobSet, uids: Uids, nowNs: number): Service {
  const { name, namespace } = jobSet.meta;
  const selector = selectorOf({ [LABEL_JOB_SET]: name });
  return {
    resource: 'services',
    meta: metaOf(uids, nowNs, { name, namespace, owners: [ownedBy(jobSet)] }),
    bytes: resourceInfo('services').typicalBytes,
    resourceVersion: 0,
    spec: { type: 'ClusterIP', selector, ports: 0, headless: true },
    status: { loadBalancerReady: false },
  };
}

/** `replicatedJobsStatus`, as text. `jobs` are those of the current attempt. */
export function summaryOf(jobs: readonly Job[]): string {
  const count = (holds: (job: Job) => boolean): number => jobs.filter(holds).length;
  return [
    count(
      ({ spec, status }) =>
        status.succeeded + status.ready >= Math.min(spec.parallelism, spec.completions),
    ),
    count(({ status }) => status.active > 0),
    count(({ spec }) => spec.suspend === true),
    count(({ status }) => status.finished === 'Complete'),
    count(({ status }) => status.finished === 'Failed'),
  ].join();
}

/** A JobSet from before the run, with its Service and its Jobs. They have started, unless held. */
export function runningJobSet(jobSet: JobSet, uids: Uids): KubeObject[] {
  const { jobs: count, job, suspend } = jobSet.spec;
  const pods = Math.min(job.parallelism, job.completions);
  const started = { ...NEW_JOB_STATUS, startNs: 0, active: pods, ready: pods };
  const jobs = Array.from({ length: count }, (_, i) => ({
    ...jobOf(jobSet, i, uids, 0),
    status: suspend ? NEW_JOB_STATUS : started,
  }));
  const { generation: observedGeneration } = jobSet.meta;
  const status = { observedGeneration, state: 'Progressing', summary: summaryOf(jobs) } as const;
  const settled: JobSet = { ...jobSet, status };
  return [settled, serviceOf(jobSet, uids, 0), ...jobs];
}
