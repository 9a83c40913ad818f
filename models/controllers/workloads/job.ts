/**
 * Models the Job controller, which runs pods until enough have succeeded. A finalizer, removed
 * after the status records the pod, ensures that each is counted exactly once.
 *
 * Follows kubernetes/pkg/controller/job/job_controller.go. Syncs are batched over 1 s, so many
 * finished pods cost two status writes in total, plus one patch each. Their replacements are
 * created first.
 *
 * Not modelled: pod failure policy, back-off per index, success policy, managedBy, pod
 * replacement policy Failed.
 */

import {
  controllerOf,
  isBeingDeleted,
  type Job,
  type Pod,
  withMeta,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { ConsistencyStore } from '../consistency-store.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  INDEX_OWNER,
  patchCall,
  type Steps,
  send,
  sendAll,
  statusCall,
  withStatus,
} from '../environment.ts';
import { ownerScanNs } from '../scan-costs.ts';
import { Expectations } from './expectations.ts';
import {
  afterFailures,
  backoffLeft,
  type Failures,
  hasSucceeded,
  INDEX_LABEL,
  indexOf,
  isTerminating,
  JOB_FINALIZER,
  type JobPods,
  NO_FAILURES,
  pendingIndexes,
  sortPods,
  wantedActive,
  withEnded,
} from './job-pods.ts';
import { createPods, deletePods, podOf } from './pod-control.ts';
import { podsToDelete } from './pod-ranking.ts';

/** From job_controller.go: MaxPodCreateDeletePerSync, MaxUncountedPods, SyncJobBatchPeriod. */
const PODS_PER_SYNC = 500;
const UNCOUNTED_MAX = 500;
const BATCH_NS = 1e9;
const API_BACKOFF = { first: 1e9, max: 60e9 };
const FINALIZER_PATCH_BYTES = 150;
/** Size of one UID in a Job's status. */
const UID_BYTES = 38;
/** Complete and Failed wait until no pod is terminating (enactJobFinished, kubernetes#125510). */
const AWAITS_PODS_SINCE = 31;
/** From this minor version, a Job's status counts terminating pods (JobPodReplacementPolicy). */
const JOB_TERMINATING_SINCE = 29;

type Failure = Job['status']['failing'];

export class JobController implements Controller {
  readonly name = 'job';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #jobs: Informer<'jobs'>;
  readonly #queue: WorkQueue;
  readonly #orphans: WorkQueue;
  readonly #expectations = new Expectations();
  readonly #failures = new Map<string, Failures>();
  /** finalizerExpectations: uids of pods whose finalizer we took off, until the cache shows it. */
  readonly #released = new Set<number>();

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    const writes = new ConsistencyStore(env, this.name, 'jobs');
    this.#client = writes.client;
    this.#recorder = env.recorder(this.#client);
    this.#jobs = env.informer('jobs');
    const syncNs = cost(env, 'controllers.syncNs');
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 5),
      syncNs,
      scanCostNs: (key) => ownerScanNs(env, 'job', this.#jobs.get(key)),
      backoffNs: API_BACKOFF,
      sync: (key) => writes.ifSeen(key, this.#sync(key)),
    });
    this.#orphans = env.queue({
      name: 'job_orphan_pod',
      workers: 1,
      syncNs,
      sync: (key) => this.#releaseOrphan(key),
    });
    this.#jobs.addHandlers({
      onAdd: (job) => this.#queue.add(job.meta.path),
      onUpdate: (job, old) => {
        if (job.meta.generation !== old.meta.generation) this.#queue.add(job.meta.path);
        else this.#queue.addAfter(job.meta.path, BATCH_NS);
      },
      onDelete: (job) => this.#onJobDelete(job),
    });
    env.pods.addHandlers({
      onAdd: (pod) => this.#onPod(pod, isBeingDeleted(pod) ? 'delete' : 'add'),
      onUpdate: (pod) => this.#onPod(pod, isBeingDeleted(pod) ? 'delete' : 'update'),
      onDelete: (pod) => {
        this.#released.delete(pod.meta.uid);
        this.#onPod(pod, 'delete');
      },
    });
  }

  #onJobDelete(job: Job): void {
    const { path, uid } = job.meta;
    this.#expectations.forget(path);
    this.#failures.delete(path);
    for (const pod of this.#env.pods.byIndex(INDEX_OWNER, String(uid))) {
      if (pod.meta.finalizers.includes(JOB_FINALIZER)) this.#orphans.add(pod.meta.path);
    }
  }

  #onPod(pod: Pod, what: 'add' | 'update' | 'delete'): void {
    const owner = controllerOf(pod);
    if (owner !== null && owner.resource !== 'jobs') return;
    if (!pod.meta.finalizers.includes(JOB_FINALIZER)) this.#released.delete(pod.meta.uid);
    if (owner === null || this.#isOrphan(pod)) {
      if (pod.meta.finalizers.includes(JOB_FINALIZER)) this.#orphans.add(pod.meta.path);
      return;
    }
    if (what === 'add') this.#expectations.creationObserved(owner.path);
    else if (what === 'delete') this.#expectations.deletionObserved(owner.path, pod.meta.uid);
    this.#queue.addAfter(owner.path, BATCH_NS);
  }

  #isOrphan(pod: Pod): boolean {
    const owner = controllerOf(pod);
    return owner === null || this.#jobs.get(owner.path)?.meta.uid !== owner.uid;
  }

  /**
   * Removes the finalizer from a pod whose Job is gone (`syncOrphanPod`). It checks again, because
   * after a start the cache can have a pod before its Job.
   */
  *#releaseOrphan(path: string): ControllerSync {
    const pod = this.#env.pods.get(path);
    if (pod === undefined || !pod.meta.finalizers.includes(JOB_FINALIZER)) return '';
    if (!this.#isOrphan(pod)) return '';
    const error = errorOf(yield* send(this.#client, releaseCall(pod)));
    return error === 'NotFound' ? '' : error;
  }

  *#sync(key: string): ControllerSync {
    const job = this.#jobs.get(key);
    if (job === undefined) {
      this.#expectations.forget(key);
      return '';
    }
    if (job.status.finished !== '') return '';
    const { sim, clock, minor } = this.#env;
    const owned = [...this.#env.pods.byIndex(INDEX_OWNER, String(job.meta.uid))];
    const tracked = owned.filter((pod) => !this.#released.has(pod.meta.uid));
    const pods = sortPods(job, tracked);
    const isSuspended = job.spec.suspend === true;
    // The active deadline counts from the latest resume.
    const startNs = isSuspended ? undefined : (job.status.startNs ?? clock.wallNs());
    const done = { ...withEnded(job, pods.ended), startNs };
    const failure = this.#failureOf(job, done, pods.active);
    let error = '';
    let { active } = pods;
    if (failure || done.succeeded >= job.spec.completions) {
      error = yield* failure ? this.#delete(key, job, active) : this.#remove(key, job, active);
      active = [];
    } else if (this.#expectations.satisfied(key, sim.nowNs) && !isBeingDeleted(job)) {
      ({ error, active } = yield* this.#manage(key, job, pods, done));
    }
    const counted = yield* this.#count(job, pods, tracked);
    if (counted.error !== '') return counted.error;
    const { status } = counted;
    const deleted = Math.max(0, pods.active.length - active.length);
    const terminating = owned.filter(isTerminating).length + deleted;
    const waits = minor >= AWAITS_PODS_SINCE && terminating > 0;
    const ended = pods.active.length === 0 && pods.ended.length <= UNCOUNTED_MAX && !waits;
    const finished = ended ? this.#verdict(job, status, failure) : '';
    const written = yield* this.#writeStatus(job, counted.latest, {
      ...status,
      startNs,
      active: active.length,
      ready: pods.ready,
      terminating: minor >= JOB_TERMINATING_SINCE ? terminating : 0,
      failing: failure,
      ...(isSuspended !== (status.isSuspended ?? false) && { isSuspended }),
      finished,
      finishedNs: finished === '' ? Number.NaN : clock.wallNs(),
    });
    if (written !== '') return written;
    if (isSuspended !== (job.status.isSuspended ?? false))
      this.#recorder.record(job, isSuspended ? 'Suspended' : 'Resumed');
    const type = failure ? 'Warning' : 'Normal';
    if (finished !== '') this.#recorder.record(job, failure ?? 'Completed', '', type);
    return error;
  }

  /** Back-off state including `ended`. It is stored after the status write (`newBackoffRecord`). */
  #failuresWith(key: string, ended: readonly Pod[]): Failures {
    const { sim, clock } = this.#env;
    return afterFailures(this.#failures.get(key) ?? NO_FAILURES, ended, sim.nowNs, clock.wallNs());
  }

  /**
   * Records finished pods' UIDs in the status, removes their finalizers, then returns the new
   * counts for the sync's final status write (`trackJobStatusAndRemoveFinalizers`).
   */
  *#count(
    job: Job,
    pods: JobPods,
    owned: readonly Pod[],
  ): Steps<{ readonly error: string; readonly status: Job['status']; readonly latest: Job }> {
    const old = job.status.uncounted ?? { succeeded: [], failed: [] };
    const batch = pods.ended.slice(0, UNCOUNTED_MAX);
    if (batch.length === 0 && old.succeeded.length + old.failed.length === 0) {
      return { error: '', status: job.status, latest: job };
    }
    const uid = (pod: Pod) => pod.meta.uid;
    const uncounted = {
      succeeded: [...old.succeeded, ...batch.filter(hasSucceeded).map(uid)],
      failed: [...old.failed, ...batch.filter((pod) => !hasSucceeded(pod)).map(uid)],
    };
    const indexes = batch
      .filter(hasSucceeded)
      .map(indexOf)
      .filter((index) => index >= 0);
    const before = job.status.completedIndexes ?? [];
    const fresh = indexes.filter((index) => !before.includes(index));
    const completedIndexes = job.spec.indexed ? [...before, ...new Set(fresh)] : undefined;
    let latest = job;
    if (batch.length > 0) {
      const written = { ...withStatus(job, { uncounted, completedIndexes }) };
      const result = yield* send(this.#client, statusCall(withUids(written, batch.length), job));
      if (errorOf(result) !== '') return { error: errorOf(result), status: job.status, latest };
      latest = result.object as Job;
      this.#failures.set(job.meta.path, this.#failuresWith(job.meta.path, batch));
    }
    const all = new Set([...uncounted.succeeded, ...uncounted.failed]);
    const held = owned.filter(
      (pod) => all.has(pod.meta.uid) && pod.meta.finalizers.includes(JOB_FINALIZER),
    );
    const error = yield* this.#release(held);
    if (error !== '') return { error, status: latest.status, latest };
    const status: Job['status'] = {
      ...latest.status,
      succeeded: latest.status.succeeded + uncounted.succeeded.length,
      failed: latest.status.failed + uncounted.failed.length,
      uncounted: undefined,
    };
    if (completedIndexes === undefined) return { error: '', status, latest };
    return { error: '', status: { ...status, succeeded: completedIndexes.length }, latest };
  }

  /** removeTrackingFinalizerFromPods of job_controller.go; returns the first error. */
  *#release(pods: readonly Pod[]): ControllerSync {
    for (const pod of pods) this.#released.add(pod.meta.uid);
    const results = yield* sendAll(this.#client, pods.map(releaseCall));
    let first = '';
    for (let i = 0; i < pods.length; i++) {
      const error = errorOf(results[i]);
      if (error !== '') this.#released.delete(pods[i].meta.uid);
      if (error !== 'NotFound') first ||= error;
    }
    return first;
  }

  /** Why the job has failed, if it has: too many failures or restarts, or out of time. */
  #failureOf(job: Job, status: Job['status'], active: readonly Pod[]): Failure {
    const { backoffLimit, template } = job.spec;
    if (status.failing !== undefined) return status.failing;
    if (status.failed > backoffLimit) return 'BackoffLimitExceeded';
    if (template.spec.restartPolicy === 'OnFailure') {
      // Container restarts count against the limit (`pastBackoffLimitOnFailure`).
      const restarts = active.reduce((sum, pod) => sum + pod.status.restarts, 0);
      if (restarts > 0 && restarts >= backoffLimit) return 'BackoffLimitExceeded';
    }
    const { activeDeadlineNs } = job.spec;
    const leftNs = (status.startNs ?? Infinity) + activeDeadlineNs - this.#env.clock.wallNs();
    if (leftNs > 0 && leftNs < Number.POSITIVE_INFINITY)
      this.#queue.addAfter(job.meta.path, leftNs);
    return leftNs <= 0 ? 'DeadlineExceeded' : undefined;
  }

  #verdict(job: Job, status: Job['status'], failure: Failure): Job['status']['finished'] {
    if (failure) return 'Failed';
    return status.succeeded >= job.spec.completions ? 'Complete' : '';
  }

  /** Creates or deletes pods to reach the desired number of active pods (`manageJob`). */
  *#manage(
    key: string,
    job: Job,
    { active, ended }: JobPods,
    status: Job['status'],
  ): Steps<{ readonly error: string; readonly active: Pod[] }> {
    const { sim, clock } = this.#env;
    const wanted = wantedActive(job, status.succeeded);
    if (active.length > wanted) {
      const excess = Math.min(active.length - wanted, PODS_PER_SYNC);
      const chosen = podsToDelete(active, [], excess, clock.wallNs());
      const error = yield* this.#remove(key, job, chosen);
      return { error, active: active.filter((pod) => !chosen.includes(pod)) };
    }
    const missing = Math.min(wanted - active.length, PODS_PER_SYNC);
    if (missing <= 0) return { error: '', active: [...active] };
    const failures = this.#failuresWith(key, ended);
    const waitNs = backoffLeft(failures.count, failures.lastNs, clock.wallNs());
    if (waitNs > 0) {
      this.#queue.addAfter(key, waitNs);
      return { error: '', active: [...active] };
    }
    const pods = this.#newPods({ ...job, status }, active, missing);
    this.#expectations.expectCreations(key, pods.length, sim.nowNs);
    const outcome = yield* createPods(this.#client, this.#recorder, job, pods);
    for (let i = outcome.created; i < pods.length; i++) this.#expectations.creationObserved(key);
    return { error: outcome.error, active: [...active, ...pods.slice(0, outcome.created)] };
  }

  #newPods(job: Job, active: readonly Pod[], count: number): Pod[] {
    const { uids, sim } = this.#env;
    const { template, indexed } = job.spec;
    const indexes = indexed ? pendingIndexes(job, active, count) : [];
    const pods: Pod[] = [];
    for (let i = 0; i < (indexed ? indexes.length : count); i++) {
      const labels = indexed ? { ...template.labels, [INDEX_LABEL]: `${indexes[i]}` } : undefined;
      pods.push(podOf(uids, sim.nowNs, job, template, { labels, finalizers: [JOB_FINALIZER] }));
    }
    return pods;
  }

  /**
   * Removes finalizers, then deletes the pods, so they do not count as failed (`deleteJobPods`).
   */
  *#remove(key: string, job: Job, pods: readonly Pod[]): ControllerSync {
    if (pods.length === 0) return '';
    yield* sendAll(this.#client, pods.map(releaseCall));
    return yield* this.#delete(key, job, pods);
  }

  /** Deletes pods. Those that keep their finalizer later count as failed (`deleteActivePods`). */
  *#delete(key: string, job: Job, pods: readonly Pod[]): ControllerSync {
    if (pods.length === 0) return '';
    const removed = pods.map((pod) => pod.meta.uid);
    this.#expectations.expectDeletions(key, removed, this.#env.sim.nowNs);
    return yield* deletePods(this.#client, this.#recorder, job, pods, (pod) =>
      this.#expectations.deletionObserved(key, pod.meta.uid),
    );
  }

  *#writeStatus(job: Job, latest: Job, status: Job['status']): ControllerSync {
    const old = latest.status;
    const same =
      old.startNs === status.startNs &&
      old.active === status.active &&
      old.ready === status.ready &&
      (old.terminating ?? 0) === status.terminating &&
      old.succeeded === status.succeeded &&
      old.failed === status.failed &&
      old.finished === status.finished &&
      old.failing === status.failing &&
      old.isSuspended === status.isSuspended &&
      old.uncounted === status.uncounted;
    if (same) return '';
    const next: Job = { ...withStatus(latest, status), bytes: job.bytes };
    return errorOf(yield* send(this.#client, statusCall(next, latest)));
  }
}

function withUids(job: Job, uids: number): Job {
  return { ...job, bytes: job.bytes + UID_BYTES * uids };
}

function releaseCall(pod: Pod) {
  const call = patchCall(pod, FINALIZER_PATCH_BYTES, (current) => {
    const finalizers = current.meta.finalizers.filter((f) => f !== JOB_FINALIZER);
    return withMeta(current, { finalizers });
  });
  return { ...call, uid: pod.meta.uid };
}
