/**
 * Follows the pods behind the Services of webhooks. Without a ready pod, a call is refused at once
 * ("no endpoints available for service"). If the ready pods have stopped and the API does not know
 * yet, as on a dead node, the call times out.
 *
 * Not modelled: the delay of EndpointSlices.
 */

import type { Metrics } from '../../../engine/metrics/index.ts';
import { raiseOmission } from '../../../spec/limits/index.ts';
import {
  isBeingDeleted,
  type KubeObject,
  matches,
  type Pod,
  type Service,
} from '../../../spec/objects/index.ts';
import type { WebhookScenario } from '../../../spec/scenario/index.ts';
import type { WebhookOutage } from './webhooks.ts';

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
  /** The Services that have answered since the last row of the time series. */
  readonly #called = new Set<Service>();

  constructor(webhooks: readonly WebhookScenario[], actual: ActualState, metrics: Metrics) {
    this.#actual = actual;
    metrics.health.onRow(() => this.#findDeadPods(metrics));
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

  outageOf(path: string): WebhookOutage {
    const service = this.#services.get(path);
    if (!service?.spec.selector) return 'refused';
    let outage: WebhookOutage = 'refused';
    for (const pod of this.#ready.get(service.meta.namespace)?.values() ?? []) {
      if (!matches(service.spec.selector, pod.meta.labels)) continue;
      if (this.#actual.isServing(pod)) {
        this.#called.add(service);
        return 'none';
      }
      outage = 'timeout';
    }
    return outage;
  }

  #findDeadPods(metrics: Metrics): void {
    for (const { meta, spec } of this.#called) {
      const { namespace, name } = meta;
      for (const pod of this.#ready.get(namespace)?.values() ?? []) {
        if (
          spec.selector &&
          matches(spec.selector, pod.meta.labels) &&
          !this.#actual.isServing(pod)
        )
          raiseOmission(metrics, 'dead-webhook-pod', { kind: 'Service', namespace, name });
      }
    }
    this.#called.clear();
  }
}
