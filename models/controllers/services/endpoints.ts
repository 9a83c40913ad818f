/**
 * Models the Endpoints controller. One object holds all addresses of a service and is rewritten on
 * each change. It is deprecated since 1.33 but still on by default, adding a second write per
 * change.
 *
 * Follows kubernetes/pkg/controller/endpoint/endpoints_controller.go.
 *
 * Not modelled: the addresses themselves (a digest decides whether to write), headless labels, and
 * the API server's own deletion of a Service's Endpoints.
 */

import {
  changed,
  type OpaqueObject,
  type Pod,
  type Service,
  sameNamedMeta,
  type Uids,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  createCall,
  getCall,
  perform,
  updateCall,
} from '../environment.ts';
import { selectorScanNs } from '../scan-costs.ts';
import type { SelectedPods } from '../selected-pods.ts';
import { endpointOf } from './endpointslice.ts';

const RETRIES_MAX = 15;
/** staleEndpointsTracker of endpoints_tracker.go. */
const TRACKS_ENDPOINTS_SINCE = 31;
/** maxCapacity: over-capacity Endpoints are truncated. */
const CAPACITY = 1000;
const ENDPOINTS_BYTES = 500;
/** 20,000 endpoints took about 2 MB (KEP-752). */
const ADDRESS_BYTES = 100;

export class EndpointsController implements Controller {
  readonly name = 'endpoint';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #services: Informer<'services'>;
  readonly #endpoints: Informer<'endpoints'>;
  readonly #members: SelectedPods;
  readonly #queue: WorkQueue;
  /** Per service, the version of its Endpoints that our last write replaced. */
  readonly #replaced = new Map<string, number>();

  constructor(env: ControllerEnvironment, members: SelectedPods) {
    this.#env = env;
    this.#client = env.client(this.name);
    this.#recorder = env.recorder(this.#client);
    this.#services = env.informer('services');
    this.#endpoints = env.informer('endpoints');
    this.#members = members;
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      scanCostNs: (key) => selectorScanNs(env, key, members.of(key).size),
      retriesMax: RETRIES_MAX,
      sync: (key) => this.#sync(key),
    });
    const enqueue = (service: Service) => {
      if (!env.isPreloading) this.#queue.add(service.meta.path);
    };
    env.onPreloaded(() => {
      for (const { meta } of this.#services.values()) {
        if (this.#endpoints.get(meta.path) === undefined) this.#queue.add(meta.path);
      }
    });
    this.#services.addHandlers({ onAdd: enqueue, onUpdate: enqueue, onDelete: enqueue });
    members.onChange((service) =>
      this.#queue.addAfter(service, env.scenario.endpointUpdatesBatchPeriodNs),
    );
    this.#endpoints.addHandlers({ onDelete: (object) => this.#queue.add(object.meta.path) });
  }

  *#sync(key: string): ControllerSync {
    const service = this.#services.get(key);
    const current = this.#endpoints.get(key);
    if (service === undefined) {
      this.#replaced.delete(key);
      // The controller does not check its cache, so the Endpoints' deletion brings a second call.
      const error = yield* perform(this.#client, { ...getCall('endpoints', key), verb: 'delete' });
      return error === 'NotFound' ? '' : error;
    }
    if (service.spec.type === 'ExternalName' || service.spec.selector === null) return '';
    const { size, data } = contentsOf(this.#members.of(key).values());
    const bytes = endpointsBytes(size);
    if (current === undefined) {
      const object = endpointsOf(this.#env.uids, this.#env.sim.nowNs, service, bytes, data);
      const error = yield* perform(this.#client, createCall(object));
      if (error === '' || error === 'NamespaceTerminating') return '';
      // The Endpoints has no UID yet, so record the event on the Service, which has the same name.
      this.#recorder.record(service, 'FailedToCreateEndpoint', error, 'Warning');
      return error;
    }
    if (this.#replaced.get(key) === current.resourceVersion) return 'StaleInformerCache';
    if (current.data.digest === data.digest) return '';
    const next: OpaqueObject = changed(current, { resourceVersion: 0, bytes, data });
    const error = yield* perform(this.#client, updateCall(next, current));
    if (error !== '') this.#recorder.record(current, 'FailedToUpdateEndpoint', error, 'Warning');
    else if (this.#env.minor >= TRACKS_ENDPOINTS_SINCE) {
      this.#replaced.set(key, current.resourceVersion);
    }
    return error;
  }
}

export function endpointsBytes(addresses: number): number {
  return ENDPOINTS_BYTES + ADDRESS_BYTES * addresses;
}

export interface EndpointsContents {
  readonly size: number;
  readonly data: Readonly<Record<string, string>>;
}

/** Summarises a service's addresses as a count and a digest, excluding terminating pods. */
export function contentsOf(pods: Iterable<Pod>): EndpointsContents {
  let size = 0;
  let ready = 0;
  let digest = 0;
  for (const pod of pods) {
    const endpoint = endpointOf(pod);
    if (endpoint === null || endpoint.terminating || size === CAPACITY) continue;
    size++;
    if (endpoint.ready) ready++;
    // Order does not matter: subsets are sorted before they are compared.
    digest = (digest + Math.imul(endpoint.podUid * 2 + (endpoint.ready ? 1 : 0), 0x9e3779b1)) | 0;
  }
  return { size, data: { ready: `${ready}`, digest: `${size}/${digest}` } };
}

export function endpointsOf(
  uids: Uids,
  nowNs: number,
  service: Service,
  bytes: number,
  data: OpaqueObject['data'],
): OpaqueObject {
  const meta = sameNamedMeta(uids, nowNs, service.meta);
  return { resource: 'endpoints', meta, bytes, resourceVersion: 0, data };
}
