/**
 * Implements read-your-own-writes: a pod owner is not synced until the caches have the pods written
 * for it and its last status. Expectations cover only pod counts, and only for five minutes. After
 * that, a stale cache makes an older controller create all pods again.
 *
 * Follows kubernetes/pkg/controller/util/consistency (StaleControllerConsistencyReplicaSet,
 * -StatefulSet, -DaemonSet, -Job). Not modelled: StatefulSet claims, the HPA (1.37).
 */

import { controllerOf, type KubeObject, type ResourceName } from '../../spec/objects/index.ts';
import type { ApiClient, PendingCall } from '../client-go/index.ts';
import { type ControllerEnvironment, type ControllerSync, errorOf } from './environment.ts';

const OWN_WRITES_SINCE = 36;

/** The newest resourceVersions that were written for an owner. */
interface Written {
  pods: number;
  owner: number;
}

export class ConsistencyStore {
  /** The controller's client, wrapped to record its writes. */
  readonly client: ApiClient;
  readonly #env: ControllerEnvironment;
  readonly #resource: ResourceName;
  /** Writes that the caches may not have yet, by owner path. */
  readonly #written = new Map<string, Written>();
  readonly #calls = new Set<PendingCall>();

  constructor(env: ControllerEnvironment, controller: string, resource: ResourceName) {
    this.#env = env;
    this.#resource = resource;
    const client = env.client(controller);
    const isOn = env.minor >= OWN_WRITES_SINCE && resource !== 'replicationcontrollers';
    this.client = isOn ? this.#noting(client) : client;
  }

  /** Returns `sync`, or a failing sync if the caches lack the owner's writes (`EnsureReady`). */
  ifSeen(key: string, sync: ControllerSync): ControllerSync {
    for (const call of this.#calls) {
      if (call.result === null) continue;
      this.#calls.delete(call);
      if (errorOf(call.result) === '' && call.result.object) this.#wrote(call.result.object);
    }
    const written = this.#written.get(key);
    if (written === undefined) return sync;
    const env = this.#env;
    if (env.pods.resourceVersion < written.pods) return skipped();
    if (env.informer(this.#resource).resourceVersion < written.owner) return skipped();
    this.#written.delete(key);
    return sync;
  }

  #wrote(object: KubeObject): void {
    const isPod = object.resource === 'pods';
    const key = isPod ? controllerOf(object)?.path : object.meta.path;
    if (key === undefined) return;
    const written = this.#written.get(key) ?? { pods: 0, owner: 0 };
    if (isPod) written.pods = Math.max(written.pods, object.resourceVersion);
    else written.owner = Math.max(written.owner, object.resourceVersion);
    this.#written.set(key, written);
  }

  #noting(client: ApiClient): ApiClient {
    return {
      name: client.name,
      user: client.user,
      start: (call) => {
        const pending = client.start(call);
        const isWrite = call.verb === 'create' || call.verb === 'update' || call.verb === 'patch';
        const isOwn = call.resource === 'pods' || call.resource === this.#resource;
        if (isWrite && isOwn) this.#calls.add(pending);
        return pending;
      },
      call: (call, done) => client.call(call, done),
      stop: () => client.stop(),
      closeConnections: () => client.closeConnections(),
      restart: () => client.restart(),
    };
  }
}

// biome-ignore lint/correctness/useYield: a sync that has nothing to wait for.
function* skipped(): ControllerSync {
  return 'StaleCache';
}
