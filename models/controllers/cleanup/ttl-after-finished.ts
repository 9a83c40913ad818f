/**
 * Models the TTL-after-finished controller, which deletes Jobs a set time after they finish.
 *
 * Follows kubernetes/pkg/controller/ttlafterfinished/ttlafterfinished_controller.go: a GET to
 * confirm, then a foreground DELETE.
 */

import { isBeingDeleted, type Job } from '../../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  deleteCall,
  errorOf,
  getCall,
  perform,
  send,
} from '../environment.ts';

export class TtlAfterFinishedController implements Controller {
  readonly name = 'ttl-after-finished';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #jobs: Informer<'jobs'>;
  readonly #queue: WorkQueue;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    this.#client = env.client(this.name);
    this.#jobs = env.informer('jobs');
    this.#queue = env.queue({
      name: 'ttl_jobs_to_delete',
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      sync: (key) => this.#sync(key),
    });
    const look = (job: Job) => {
      if (!isBeingDeleted(job) && this.#leftNs(job) < Number.POSITIVE_INFINITY) {
        this.#queue.add(job.meta.path);
      }
    };
    this.#jobs.addHandlers({ onAdd: look, onUpdate: look });
  }

  /** Time until the Job expires; Infinity if it is unfinished or has no TTL. */
  #leftNs(job: Job): number {
    if (job.status.finished === '') return Number.POSITIVE_INFINITY;
    return job.status.finishedNs + job.spec.ttlAfterFinishedNs - this.#env.clock.wallNs();
  }

  *#sync(key: string): ControllerSync {
    const job = this.#jobs.get(key);
    if (job === undefined || isBeingDeleted(job)) return '';
    const leftNs = this.#leftNs(job);
    if (leftNs === Number.POSITIVE_INFINITY) return '';
    if (leftNs > 0) {
      this.#queue.addAfter(key, leftNs);
      return '';
    }
    const latest = yield* send(this.#client, getCall('jobs', key));
    const error = errorOf(latest);
    if (error !== '' || latest.object?.meta.uid !== job.meta.uid) {
      return error === 'NotFound' ? '' : error;
    }
    const call = { ...deleteCall(job), uid: job.meta.uid, propagation: 'Foreground' } as const;
    const deleted = yield* perform(this.#client, call);
    return deleted === 'NotFound' ? '' : deleted;
  }
}
