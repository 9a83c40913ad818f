/**
 * Summarises a Job's pods: active and finished pods, open indexes, and the back-off after failures.
 * Pure.
 *
 * Follows kubernetes/pkg/controller/job/{job_controller.go,indexed_job_utils.go,backoff_utils.go}.
 */
import { isBeingDeleted, isTerminal, type Job, type Pod } from '../../../spec/objects/index.ts';
import { isActive } from './pod-ranking.ts';

export const JOB_FINALIZER = 'batch.kubernetes.io/job-tracking';
export const INDEX_LABEL = 'batch.kubernetes.io/job-completion-index';
/** Back-off after a pod fails (`DefaultJobPodFailureBackOff`, `MaxJobPodFailureBackOff`). */
const BACKOFF_FIRST_NS = 10e9;
const BACKOFF_MAX_NS = 600e9;

export interface JobPods {
  readonly active: Pod[];
  readonly ready: number;
  /** Finished pods that still have the finalizer and are not in `status.uncounted`. */
  readonly ended: Pod[];
}

export function sortPods(job: Job, pods: Iterable<Pod>): JobPods {
  const uncounted = new Set([
    ...(job.status.uncounted?.succeeded ?? []),
    ...(job.status.uncounted?.failed ?? []),
  ]);
  const active: Pod[] = [];
  const ended: Pod[] = [];
  let ready = 0;
  for (const pod of pods) {
    if (isActive(pod)) {
      active.push(pod);
      if (pod.status.ready) ready++;
    } else if (hasEnded(pod) && pod.meta.finalizers.includes(JOB_FINALIZER)) {
      if (!uncounted.has(pod.meta.uid)) ended.push(pod);
    }
  }
  return { active, ready, ended };
}

/** A pod that is deleted before it finishes counts as ended and failed. */
function hasEnded(pod: Pod): boolean {
  return !isActive(pod);
}

export function hasSucceeded(pod: Pod): boolean {
  return pod.status.phase === 'Succeeded';
}

/** The pod's completion index; -1 if none. */
export function indexOf(pod: Pod): number {
  const label = pod.meta.labels[INDEX_LABEL];
  return label === undefined ? -1 : Number(label);
}

/** The lowest indexes that are neither completed nor active (`firstPendingIndexes`). */
export function pendingIndexes(job: Job, active: readonly Pod[], count: number): number[] {
  const taken = new Set(job.status.completedIndexes ?? []);
  for (const pod of active) taken.add(indexOf(pod));
  const indexes: number[] = [];
  for (let i = 0; i < job.spec.completions && indexes.length < count; i++) {
    if (!taken.has(i)) indexes.push(i);
  }
  return indexes;
}

/** Returns the Job's status with `ended` and its uncounted pods added to the counts. */
export function withEnded({ spec, status }: Job, ended: readonly Pod[]): Job['status'] {
  const successes = ended.filter(hasSucceeded);
  const { uncounted } = status;
  const failed = status.failed + (uncounted?.failed.length ?? 0) + ended.length - successes.length;
  if (!spec.indexed) {
    const succeeded = status.succeeded + (uncounted?.succeeded.length ?? 0) + successes.length;
    return { ...status, succeeded, failed };
  }
  const before = status.completedIndexes ?? [];
  const completedIndexes = [...new Set([...before, ...successes.map(indexOf)])];
  return { ...status, succeeded: completedIndexes.length, failed, completedIndexes };
}

/** Pod failures since the last success. */
export interface Failures {
  readonly count: number;
  readonly lastNs: number;
}

export const NO_FAILURES: Failures = { count: 0, lastNs: 0 };

/**
 * A failure is dated by the node's clock (backoff_utils.go `getFinishedTime`). For a pod that was
 * deleted instead, the controller's `wallNs` stands for the API server's clock.
 */
export function afterFailures(
  before: Failures,
  ended: readonly Pod[],
  nowNs: number,
  wallNs = nowNs,
): Failures {
  let failures = before;
  for (const pod of ended) {
    const lastNs = isTerminal(pod) ? nowNs + (pod.status.clockErrorNs ?? 0) : wallNs;
    failures = hasSucceeded(pod) ? NO_FAILURES : { count: failures.count + 1, lastNs };
  }
  return failures;
}

/** How many pods should be active. */
export function wantedActive(job: Job, succeeded: number): number {
  if (job.spec.suspend) return 0;
  return Math.max(0, Math.min(job.spec.parallelism, job.spec.completions - succeeded));
}

/** getRemainingTime: 10 s x 2^(failures - 1), at most 10 min, from the last failure. */
export function backoffLeft(failures: number, lastFailureNs: number, nowNs: number): number {
  if (failures === 0) return 0;
  let waitNs = BACKOFF_FIRST_NS;
  for (let i = 1; i < failures && waitNs < BACKOFF_MAX_NS; i++) waitNs *= 2;
  return Math.max(0, Math.min(waitNs, BACKOFF_MAX_NS) - (nowNs - lastFailureNs));
}

/** Whether a pod is being deleted and has not yet reached a terminal phase. */
export function isTerminating(pod: Pod): boolean {
  return isBeingDeleted(pod) && pod.status.phase !== 'Succeeded' && pod.status.phase !== 'Failed';
}
