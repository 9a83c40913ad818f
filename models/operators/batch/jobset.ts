/**
 * Models the JobSet controller. It creates a JobSet's Jobs and its Service, and follows the Jobs in
 * its status. When one Job has failed, it counts a restart, deletes all Jobs in the foreground and
 * creates each again as soon as its predecessor is gone.
 *
 * Follows kubernetes-sigs/jobset pkg/controllers/{jobset_controller.go,failure_policy.go}.
 *
 * Not modelled: several replicated Jobs, start-up order, success policies, failure rules, exclusive
 * placement, and the restart strategies other than Recreate.
 */
import {
  type ApiCall,
  controllerOf,
  isBeingDeleted,
  isJobSet,
  JOB_SET,
  type Job,
  type JobSet,
  type KubeObject,
  type OperatedStatus,
  pathOf,
  withSpec,
} from '../../../spec/objects/index.ts';
import { isSuccess } from '../../client-go/index.ts';
import { isSameStatus } from '../children.ts';
import { createCall, type Manager, type ReconcileSteps, updateCall } from '../manager.ts';
import { attemptOf, jobName, jobOf, serviceOf, summaryOf } from './jobset-objects.ts';

/** pkg/constants `MaxParallelism`. */
const PARALLEL_CALLS = 50;
const BY_OWNER = 'owner';

const isActive = ({ status }: Job): boolean => status.finished === '';

export class JobSetController {
  readonly #manager: Manager;

  constructor(manager: Manager) {
    this.#manager = manager;
    const { name, workers } = manager.scenario;
    const queue = manager.controller(name, workers, (key) => this.#reconcile(key));
    const ofOwner = (child: KubeObject): void => {
      const owner = controllerOf(child);
      if (owner?.resource === JOB_SET.resource) queue.add(owner.path);
    };
    manager.informer('jobs').addIndex(BY_OWNER, (job) => `${controllerOf(job)?.uid}`);
    manager.watch(JOB_SET.resource, ({ meta }) => queue.add(meta.path));
    manager.watch('jobs', ofOwner);
    manager.watch('services', ofOwner);
  }

  *#reconcile(key: string): ReconcileSteps<boolean> {
    const manager = this.#manager;
    const jobSet: KubeObject | undefined = manager.informer(JOB_SET.resource).get(key);
    if (!isJobSet(jobSet) || isBeingDeleted(jobSet)) return true;
    const all = [...manager.informer('jobs').byIndex(BY_OWNER, `${jobSet.meta.uid}`)];
    const jobs = all.filter((job) => attemptOf(job) === jobSet.restarts);
    const { state = 'Progressing' } = jobSet.status ?? {};
    const status = { observedGeneration: jobSet.meta.generation, state, summary: summaryOf(jobs) };
    if (state !== 'Progressing')
      return (yield* this.#delete(jobs.filter(isActive))) && (yield* this.#write(jobSet, status));
    if (!(yield* this.#delete(all.filter((job) => attemptOf(job) < jobSet.restarts)))) return false;
    if (jobs.some((job) => job.status.finished === 'Failed')) {
      if (jobSet.restarts < jobSet.spec.maxRestarts)
        return yield* this.#write(jobSet, status, 'RestartJobSet', jobSet.restarts + 1);
      return yield* this.#write(jobSet, { ...status, state: 'Failed' }, 'ReachedMaxRestarts');
    }
    if (jobs.filter((job) => !isActive(job)).length === jobSet.spec.jobs)
      return yield* this.#write(jobSet, { ...status, state: 'Ready' }, 'AllJobsCompleted');
    return (
      (yield* this.#create(jobSet)) &&
      (yield* this.#followSuspend(jobSet, jobs.filter(isActive))) &&
      (yield* this.#write(jobSet, status))
    );
  }

  *#sendAll(calls: readonly ApiCall[]): ReconcileSteps<boolean> {
    const results = yield* this.#manager.sendAll(calls, PARALLEL_CALLS);
    return results.every((result) => isSuccess(result) || result.code === 404);
  }

  *#delete(jobs: readonly Job[]): ReconcileSteps<boolean> {
    const paths = jobs.filter((job) => !isBeingDeleted(job)).map(({ meta }) => meta.path);
    const call = { verb: 'delete', resource: 'jobs', propagation: 'Foreground' } as const;
    return yield* this.#sendAll(paths.map((path) => ({ ...call, path })));
  }

  /** A Job of an earlier attempt keeps its name taken until it is gone. */
  *#create(jobSet: JobSet): ReconcileSteps<boolean> {
    const manager = this.#manager;
    const { uids } = manager.library;
    const { path, namespace } = jobSet.meta;
    if (manager.informer('services').get(path) === undefined) {
      const service = createCall(serviceOf(jobSet, uids, manager.nowNs));
      if (!isSuccess(yield* manager.send(service))) return false;
    }
    const calls: ApiCall[] = [];
    for (let i = 0; i < jobSet.spec.jobs; i++) {
      if (manager.informer('jobs').get(pathOf(namespace, jobName(jobSet, i))) === undefined)
        calls.push(createCall(jobOf(jobSet, i, uids, manager.nowNs)));
    }
    return yield* this.#sendAll(calls);
  }

  /** Suspends or resumes the Jobs, one after the other. */
  *#followSuspend({ spec: { suspend } }: JobSet, jobs: readonly Job[]): ReconcileSteps<boolean> {
    for (const job of jobs.filter(({ spec }) => spec.suspend !== suspend)) {
      const result = yield* this.#manager.send(updateCall(job, withSpec(job, { suspend })));
      if (!isSuccess(result)) return false;
    }
    return true;
  }

  *#write(
    jobSet: JobSet,
    status: OperatedStatus,
    event = '',
    restarts = jobSet.restarts,
  ): ReconcileSteps<boolean> {
    if (restarts === jobSet.restarts && isSameStatus(jobSet.status, status)) return true;
    const result = yield* this.#manager.send(updateCall(jobSet, { status, restarts }, 'status'));
    if (isSuccess(result) && event !== '') this.#manager.events.record(jobSet, event);
    return isSuccess(result);
  }
}
