/**
 * Models the resource claim controller, which creates a ResourceClaim for each device class that a
 * pod requests. The claim ends with the pod.
 *
 * Follows kubernetes/pkg/controller/resourceclaim/controller.go: a POST of the claim, then a PATCH
 * of the pod's resourceClaimStatuses, which the scheduler waits for. This controller deletes the
 * claim of a finished pod; the garbage collector deletes that of a deleted pod. Either way the
 * devices are released first, with one status write and one write that removes the finalizer.
 *
 * Not modelled: claims that users create and share between pods.
 */

import {
  CLAIM_FINALIZER,
  claimOf,
  claimPathOf,
  isBeingDeleted,
  isTerminal,
  type Pod,
  type ResourceClaim,
  withMeta,
  withPodStatus,
} from '../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../client-go/index.ts';
import { cost } from './constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  createCall,
  deleteCall,
  patchCall,
  perform,
} from './environment.ts';

const PATCH_BYTES = 300;

export class ResourceClaimController implements Controller {
  readonly name = 'resource-claim';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #claims: Informer<'resourceclaims'>;
  readonly #podQueue: WorkQueue;
  readonly #claimQueue: WorkQueue;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    this.#client = env.client(this.name);
    this.#claims = env.informer('resourceclaims');
    const queue = (name: string, sync: (key: string) => ControllerSync) => {
      const syncNs = cost(env, 'controllers.syncNs');
      return env.queue({ name, workers: env.workers(this.name, 10), syncNs, sync });
    };
    this.#podQueue = queue('resource_claim', (key) => this.#syncPod(key));
    this.#claimQueue = queue('resource_claim_release', (key) => this.#release(key));
    const look = (pod: Pod) => {
      const { deviceClaims = [] } = pod.spec;
      if (deviceClaims.length === 0 || isBeingDeleted(pod)) return;
      if (isTerminal(pod) || pod.status.hasClaims !== true) this.#podQueue.add(pod.meta.path);
    };
    env.pods.addHandlers({ onAdd: look, onUpdate: look });
    const ended = (claim: ResourceClaim) => {
      if (isBeingDeleted(claim)) this.#claimQueue.add(claim.meta.path);
    };
    this.#claims.addHandlers({ onAdd: ended, onUpdate: ended });
  }

  *#syncPod(key: string): ControllerSync {
    const pod = this.#env.pods.get(key);
    if (pod === undefined || isBeingDeleted(pod)) return '';
    const { deviceClaims = [] } = pod.spec;
    if (isTerminal(pod)) {
      for (const deviceClass of deviceClaims) {
        const claim = this.#claims.get(claimPathOf(pod, deviceClass));
        if (claim === undefined || isBeingDeleted(claim)) continue;
        const error = yield* perform(this.#client, deleteCall(claim));
        if (error !== '' && error !== 'NotFound') return error;
      }
      return '';
    }
    if (pod.status.hasClaims === true) return '';
    for (const deviceClass of deviceClaims) {
      if (this.#claims.get(claimPathOf(pod, deviceClass)) !== undefined) continue;
      const { sim, uids } = this.#env;
      const claim = claimOf(uids, sim.nowNs, pod, deviceClass);
      const error = yield* perform(this.#client, createCall(claim));
      if (error !== '' && error !== 'AlreadyExists') return error;
    }
    const claimed = (now: Pod) => withPodStatus(now, { hasClaims: true });
    const error = yield* perform(this.#client, patchCall(pod, PATCH_BYTES, claimed, 'status'));
    return error === 'NotFound' ? '' : error;
  }

  /** Deallocates a deleted claim, then removes its finalizer. */
  *#release(key: string): ControllerSync {
    const claim = this.#claims.get(key);
    if (claim === undefined || claim.meta.finalizers.length === 0) return '';
    const freed = (now: typeof claim) => ({ ...now, resourceVersion: 0, nodeName: '' });
    const error = yield* perform(this.#client, patchCall(claim, PATCH_BYTES, freed, 'status'));
    if (error !== '') return error === 'NotFound' ? '' : error;
    const released = patchCall(claim, PATCH_BYTES, (now) =>
      withMeta(now, { finalizers: now.meta.finalizers.filter((name) => name !== CLAIM_FINALIZER) }),
    );
    const last = yield* perform(this.#client, released);
    return last === 'NotFound' ? '' : last;
  }
}
