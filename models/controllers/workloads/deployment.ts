/**
 * Models the Deployment controller, which scales ReplicaSets and never touches a pod.
 *
 * Follows kubernetes/pkg/controller/deployment/{deployment_controller.go,sync.go,recreate.go}. The
 * arithmetic is in rolling-update.ts and the rollout steps are in rollout.ts.
 *
 * Not modelled: rollback annotations, and conditions other than ProgressDeadlineExceeded,
 * apart from the cost of their writes (a new ReplicaSet gets its own status write).
 */

import {
  controllerOf,
  type Deployment,
  isBeingDeleted,
  type Pod,
  type ReplicaSet,
} from '../../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  deleteCall,
  INDEX_OWNER,
  perform,
  statusCall,
  withStatus,
} from '../environment.ts';
import { adopt, orphansOf } from './adoption.ts';
import { isActive } from './pod-ranking.ts';
import { isSettled, terminatingOf } from './rolling-update.ts';
import { Rollout } from './rollout.ts';

/** maxRetries of the deployment controller. */
const RETRIES_MAX = 15;

export class DeploymentController implements Controller {
  readonly name = 'deployment';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #deployments: Informer<'deployments'>;
  readonly #sets: Informer<'replicasets'>;
  readonly #queue: WorkQueue;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    this.#client = env.client(this.name);
    this.#deployments = env.informer('deployments');
    this.#sets = env.informer('replicasets');
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      retriesMax: RETRIES_MAX,
      sync: (key) => this.#sync(key),
    });
    const enqueue = (deployment: Deployment) => this.#queue.add(deployment.meta.path);
    const onAdd = (deployment: Deployment) => {
      if (!env.isPreloading || !isSettled(deployment)) enqueue(deployment);
    };
    this.#deployments.addHandlers({ onAdd, onUpdate: enqueue, onDelete: enqueue });
    this.#sets.addHandlers({
      onAdd: (set) => this.#enqueueOwner(set),
      onUpdate: (set) => this.#enqueueOwner(set),
      onDelete: (set) => this.#enqueueOwner(set),
    });
    env.pods.addHandlers({ onDelete: (pod) => this.#onPodDelete(pod) });
  }

  #enqueueOwner(set: ReplicaSet): void {
    if (this.#env.isPreloading) return;
    const owner = controllerOf(set);
    if (owner !== null && owner.resource === 'deployments') this.#queue.add(owner.path);
  }

  /** Requeues a Deployment with the Recreate strategy when its last pod is deleted. */
  #onPodDelete(pod: Pod): void {
    const owner = controllerOf(pod);
    if (owner === null || owner.resource !== 'replicasets') return;
    const set = this.#sets.get(owner.path);
    const above = set === undefined ? null : controllerOf(set);
    if (above === null) return;
    const deployment = this.#deployments.get(above.path);
    if (deployment?.spec.strategy !== 'Recreate') return;
    for (const sibling of this.#sets.byIndex(INDEX_OWNER, String(deployment.meta.uid))) {
      for (const _ of this.#env.pods.byIndex(INDEX_OWNER, String(sibling.meta.uid))) return;
    }
    this.#queue.add(above.path);
  }

  *#sync(key: string): ControllerSync {
    const deployment = this.#deployments.get(key);
    if (deployment === undefined) return '';
    const orphans = orphansOf(deployment, this.#sets);
    if (orphans.length > 0) return yield* adopt(this.#client, deployment, orphans);
    const sets = [...this.#sets.byIndex(INDEX_OWNER, String(deployment.meta.uid))];
    const rollout = new Rollout(this.#env, this.#client, deployment, sets);
    if (isBeingDeleted(deployment)) return yield* this.#writeStatus(rollout);
    const error = yield* this.#act(rollout);
    if (error !== '') return error;
    return yield* this.#writeStatus(rollout);
  }

  *#act(rollout: Rollout): ControllerSync {
    const { deployment } = rollout;
    if (deployment.spec.paused || rollout.isScaling()) {
      const revised = yield* rollout.findNewSet(false);
      if (revised !== '') return revised;
      const scaled = yield* rollout.scale();
      if (scaled !== '' || !deployment.spec.paused) return scaled;
      return yield* this.#cleanUp(rollout);
    }
    if (deployment.spec.strategy === 'Recreate') return yield* this.#recreate(rollout);
    return yield* this.#roll(rollout);
  }

  /** Each sync either scales up, scales down or cleans up (`rolloutRolling`). */
  *#roll(rollout: Rollout): ControllerSync {
    const found = yield* rollout.findNewSet(true);
    if (found !== '') return found;
    const up = yield* rollout.growNewSet();
    if (up.error !== '' || up.changed) return up.error;
    const down = yield* rollout.shrinkOldSets();
    if (down.error !== '' || down.changed) return down.error;
    return rollout.isComplete() ? yield* this.#cleanUp(rollout) : '';
  }

  /** Scales old ReplicaSets to 0, waits for their pods, then scales up (`rolloutRecreate`). */
  *#recreate(rollout: Rollout): ControllerSync {
    const revised = yield* rollout.findNewSet(false);
    if (revised !== '') return revised;
    const down = yield* rollout.removeOldReplicas();
    if (down.error !== '' || down.changed) return down.error;
    if (this.#oldPodsRun(rollout)) return '';
    const found = yield* rollout.findNewSet(true);
    if (found !== '') return found;
    const up = yield* rollout.growNewSet();
    if (up.error !== '') return up.error;
    return rollout.isComplete() ? yield* this.#cleanUp(rollout) : '';
  }

  /** Requeues at the progress deadline, as no pod event may come (`requeueStuckDeployment`). */
  #requeueStuck({ meta, spec, status }: Deployment): void {
    if (status.progressedNs === undefined || status.isPastDeadline) return;
    const leftNs = status.progressedNs + spec.progressDeadlineNs - this.#env.clock.wallNs();
    if (leftNs >= 0 && leftNs < Infinity) this.#queue.addAfter(meta.path, leftNs + 1e9);
  }

  /** Whether any old pod is active or terminating (`oldPodsRunning`). */
  #oldPodsRun(rollout: Rollout): boolean {
    for (const set of rollout.old) {
      if (set.status.replicas > 0) return true;
      for (const pod of this.#env.pods.byIndex(INDEX_OWNER, String(set.meta.uid))) {
        if (isActive(pod) || isBeingDeleted(pod)) return true;
      }
    }
    return false;
  }

  /** Deletes the oldest ReplicaSets beyond revisionHistoryLimit (`cleanupDeployment`). */
  *#cleanUp(rollout: Rollout): ControllerSync {
    const { deployment } = rollout;
    const kept = rollout.old.filter((set) => !isBeingDeleted(set));
    const excess = kept.length - deployment.spec.revisionHistoryLimit;
    if (excess <= 0) return '';
    kept.sort((a, b) => (a.rollout?.revision ?? 0) - (b.rollout?.revision ?? 0));
    for (const set of kept.slice(0, excess)) {
      const { status, spec, meta } = set;
      const busy = status.replicas !== 0 || spec.replicas !== 0;
      if (busy || meta.generation > status.observedGeneration) continue;
      const error = yield* perform(this.#client, deleteCall(set));
      if (error !== '' && error !== 'NotFound') return error;
    }
    return '';
  }

  /** Writes the status if it changed (`syncRolloutStatus`). A conflict requeues the key. */
  *#writeStatus(rollout: Rollout): ControllerSync {
    const { deployment } = rollout;
    const status = rollout.status();
    const old = deployment.status;
    const same =
      old.observedGeneration === status.observedGeneration &&
      old.replicas === status.replicas &&
      old.updatedReplicas === status.updatedReplicas &&
      old.readyReplicas === status.readyReplicas &&
      terminatingOf(old) === terminatingOf(status) &&
      old.availableReplicas === status.availableReplicas &&
      (old.isPastDeadline ?? false) === status.isPastDeadline;
    if (same && !rollout.reportsProgress) {
      this.#requeueStuck(deployment);
      return '';
    }
    return yield* perform(this.#client, statusCall(withStatus(deployment, status), deployment));
  }
}
