/**
 * Models the ResourceQuota controller, which recomputes a namespace's usage after a deletion and
 * every five minutes. New objects are charged by admission, in the API server.
 *
 * Follows kubernetes/pkg/controller/resourcequota/resource_quota_controller.go.
 *
 * Not modelled: quotas on storage, scopes.
 */

import {
  isBeingDeleted,
  isTerminal,
  type KubeObject,
  type Pod,
  type ResourceName,
  type ResourceQuota,
  unusedQuota,
  usedWith,
} from '../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../client-go/index.ts';
import { cost } from './constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  INDEX_NAMESPACE,
  perform,
  type Steps,
  statusCall,
} from './environment.ts';
import { listerNs } from './scan-costs.ts';

/** --resource-quota-sync-period. */
const RESYNC_NS = 300e9;

export class ResourceQuotaController implements Controller {
  readonly name = 'resourcequota';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #quotas: Informer<'resourcequotas'>;
  readonly #queue: WorkQueue;
  readonly #monitored = new Set<ResourceName>();

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    this.#client = env.client(this.name);
    this.#quotas = env.informer('resourcequotas');
    this.#quotas.addIndex(INDEX_NAMESPACE, (quota) => quota.meta.namespace);
    this.#queue = env.queue({
      name: 'resourcequota_primary',
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      sync: (key) => this.#sync(key),
    });
    const enqueue = (quota: ResourceQuota): void => {
      this.#monitor(quota);
      this.#queue.add(quota.meta.path);
    };
    this.#quotas.addHandlers({
      onAdd: enqueue,
      onUpdate: (quota, old) => {
        if (quota.hardPods !== old.hardPods || quota.hardRequests !== old.hardRequests) {
          enqueue(quota);
        }
      },
    });
    env.pods.addHandlers({
      onUpdate: (pod, old) => {
        const { nowNs } = env.sim;
        if (isCharged(old, nowNs) && !isCharged(pod, nowNs)) this.#replenish(pod);
      },
      onDelete: (pod) => this.#replenish(pod),
    });
    env.every('resourcequota/resync', RESYNC_NS, () => this.#enqueueAll());
  }

  *#enqueueAll(): Steps {
    yield this.#env.work(listerNs(this.#env, this.#quotas.size));
    for (const quota of this.#quotas.values()) this.#queue.add(quota.meta.path);
  }

  /** Follows the deletions of each resource that a quota counts. */
  #monitor(quota: ResourceQuota): void {
    for (const resource of countedResources(quota)) {
      if (this.#monitored.has(resource)) continue;
      this.#monitored.add(resource);
      this.#env.informer(resource).addHandlers({ onDelete: (object) => this.#replenish(object) });
    }
  }

  #objectsOf(quota: ResourceQuota): Record<string, number> {
    const countOf = (resource: ResourceName): number =>
      [...this.#env.informer(resource).values()].filter(
        ({ meta }) => meta.namespace === quota.meta.namespace,
      ).length;
    return Object.fromEntries(countedResources(quota).map((one) => [one, countOf(one)]));
  }

  #replenish({ meta }: KubeObject): void {
    for (const quota of this.#quotas.byIndex(INDEX_NAMESPACE, meta.namespace)) {
      this.#queue.add(quota.meta.path);
    }
  }

  *#sync(key: string): ControllerSync {
    const quota = this.#quotas.get(key);
    if (quota === undefined) return '';
    const pods = [...this.#env.pods.byIndex(INDEX_NAMESPACE, quota.meta.namespace)];
    yield this.#env.work(listerNs(this.#env, pods.length + 1));
    const objects = quota.hardObjects && { objects: this.#objectsOf(quota) };
    const used = { ...usageOf(quota, pods, this.#env.sim.nowNs), ...objects };
    const old = quota.used;
    const same =
      old.pods === used.pods &&
      old.requests.cpuMilli === used.requests.cpuMilli &&
      old.requests.memoryBytes === used.requests.memoryBytes &&
      Object.keys(quota.hardRequests?.extended ?? {}).every(
        (name) => old.requests.extended[name] === used.requests.extended[name],
      ) &&
      countedResources(quota).every((one) => old.objects?.[one] === used.objects?.[one]) &&
      old.limits?.cpuMilli === used.limits?.cpuMilli &&
      old.limits?.memoryBytes === used.limits?.memoryBytes;
    if (same) return '';
    const next: ResourceQuota = { ...quota, resourceVersion: 0, used };
    return yield* perform(this.#client, statusCall(next, quota));
  }
}

function countedResources({ hardObjects = {} }: ResourceQuota): ResourceName[] {
  // The scenario has checked the names.
  return Object.keys(hardObjects) as ResourceName[];
}

/**
 * Whether a pod counts against quota. Finished pods do not. Nor do pods stuck terminating one grace
 * period after their deletionTimestamp, which is itself one grace period after the delete
 * (pkg/quota/v1/evaluator/core/pods.go `QuotaV1Pod`).
 */
function isCharged(pod: Pod, nowNs: number): boolean {
  if (isTerminal(pod)) return false;
  return !isBeingDeleted(pod) || nowNs <= pod.meta.deletedNs + 2 * pod.meta.deletionGraceNs;
}

export function usageOf(
  quota: ResourceQuota,
  pods: readonly Pod[],
  nowNs: number,
): ResourceQuota['used'] {
  let used = unusedQuota(quota.hardLimits);
  for (const pod of pods) if (isCharged(pod, nowNs)) used = usedWith(used, pod.spec);
  return used;
}
