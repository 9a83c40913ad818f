/**
 * Follows the pods behind the Services of webhooks. Without a ready pod, a call is refused at once
 * ("no endpoints available for service"). If a ready pod has stopped and the API does not know yet,
 * as on a dead node, the calls that reach it time out.
 *
 * Not modelled: the delay of EndpointSlices.
 */

import {
  isBeingDeleted,
  type KubeObject,
  matches,
  type Pod,
  type Service,
} from '../../../spec/objects/index.ts';
import type { WebhookScenario } from '../../../spec/scenario/index.ts';

/** Knows whether a pod runs, whatever the API reports. */
interface ActualState {
  isServing(pod: Pod): boolean;
}

export class WebhookServices {
  /** By path. Null while the Service does not exist. */
  readonly #services = new Map<string, Service | null>();
  /** The ready pods in the namespaces of these Services, by namespace and uid. */
  readonly #ready = new Map<string, Map<number, Pod>>();
  readonly #actual: ActualState;

  constructor(webhooks: readonly WebhookScenario[], actual: ActualState) {
    this.#actual = actual;
    for (const { service } of webhooks) {
      if (service === undefined) continue;
      this.#services.set(service, null);
      this.#ready.set(service.slice(0, service.indexOf('/')), new Map());
    }
  }

  /** Takes an initial object, or a write that etcd has applied. */
  changed(before: KubeObject | null, after: KubeObject | null): void {
    const object = after ?? before;
    if (object === null || this.#services.size === 0) return;
    const { path, namespace, uid } = object.meta;
    // The resource guarantees the type of each cast.
    if (object.resource === 'services' && this.#services.has(path)) {
      this.#services.set(path, after as Service | null);
    } else if (object.resource === 'pods') {
      const pod = after as Pod | null;
      const ready = this.#ready.get(namespace);
      if (pod?.status.ready && !isBeingDeleted(pod)) ready?.set(uid, pod);
      else ready?.delete(uid);
    }
  }

  /** The share of the Service's ready pods that have stopped. NaN if it has none. */
  deadShareOf(path: string): number {
    const service = this.#services.get(path);
    if (!service?.spec.selector) return Number.NaN;
    let ready = 0;
    let dead = 0;
    for (const pod of this.#ready.get(service.meta.namespace)?.values() ?? []) {
      if (!matches(service.spec.selector, pod.meta.labels)) continue;
      ready++;
      if (!this.#actual.isServing(pod)) dead++;
    }
    return dead / ready;
  }
}
