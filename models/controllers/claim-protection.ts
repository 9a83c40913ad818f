/**
 * Models the PVC protection controller, which releases a deleted claim when no pod uses it. It
 * starts with the first such claim, because it has no work before that.
 *
 * Follows kubernetes/pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
 *
 * Not modelled: its work queue.
 */
import {
  isBeingDeleted,
  isClaimInUse,
  type PersistentVolumeClaim,
  PVC_FINALIZER,
  pathOf,
  withMeta,
} from '../../spec/objects/index.ts';
import type { ApiClient } from '../client-go/index.ts';
import { cost } from './constants.ts';
import {
  type ControllerEnvironment,
  INDEX_NAMESPACE,
  perform,
  type Steps,
  updateCall,
} from './environment.ts';

const NAME = 'pvc-protection';
const RETRY_NS = 1e9;

const isProtected = (claim: PersistentVolumeClaim): boolean =>
  isBeingDeleted(claim) && claim.meta.finalizers.includes(PVC_FINALIZER);

export class ClaimProtection {
  readonly #env: ControllerEnvironment;
  #client: ApiClient | null = null;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
  }

  see(claim: PersistentVolumeClaim | undefined): void {
    if (claim === undefined || !isProtected(claim)) return;
    this.#client ??= this.#start();
    this.#env.go(NAME, this.#release(claim.meta.path, this.#client));
  }

  #start(): ApiClient {
    this.#env.pods.addHandlers({
      onDelete: ({ meta, spec }) => {
        for (const volume of spec.volumes) {
          if (volume.kind === 'persistentVolumeClaim')
            this.see(this.#cached(pathOf(meta.namespace, volume.claimName)));
        }
      },
    });
    return this.#env.client(NAME);
  }

  #cached(path: string): PersistentVolumeClaim | undefined {
    return this.#env.informer('persistentvolumeclaims').get(path);
  }

  *#release(path: string, client: ApiClient): Steps {
    const { pods } = this.#env;
    yield this.#env.work(cost(this.#env, 'controllers.syncNs'));
    while (!pods.hasSynced) yield RETRY_NS;
    for (let claim = this.#cached(path); claim && isProtected(claim); claim = this.#cached(path)) {
      if (isClaimInUse(claim, pods.byIndex(INDEX_NAMESPACE, claim.meta.namespace))) return;
      const finalizers = claim.meta.finalizers.filter((name) => name !== PVC_FINALIZER);
      const error = yield* perform(client, updateCall(withMeta(claim, { finalizers }), claim));
      if (error === '' || error === 'NotFound') return;
      yield RETRY_NS;
    }
  }
}
