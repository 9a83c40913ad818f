/**
 * Models the EndpointSlice controller, which stores a service's pod addresses in slices of at most
 * 100, with as few writes as possible (slice-packing.ts).
 *
 * Follows kubernetes/pkg/controller/endpointslice/endpointslice_controller.go and
 * kubernetes/staging/src/k8s.io/endpointslice/{reconciler.go,util/endpointslice_tracker.go}.
 *
 * Not modelled: topology hints, dual stack, mirroring of custom Endpoints,
 * publishNotReadyAddresses.
 */

import {
  type ApiCall,
  changed,
  type Endpoint,
  type EndpointSlice,
  isBeingDeleted,
  isTerminal,
  LABEL_HEADLESS,
  metaOf,
  ownedBy,
  type Pod,
  type Service,
  type Uids,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  createCall,
  deleteCall,
  errorOf,
  send,
  updateCall,
} from '../environment.ts';
import { selectorScanNs } from '../scan-costs.ts';
import type { SelectedPods } from '../selected-pods.ts';
import { packSlices } from './slice-packing.ts';
import { TriggerTimes } from './trigger-times.ts';

/**
 * Retry settings of the real controller: `maxRetries`, `defaultSyncBackOff`, `maxSyncBackOff` and
 * `endpointSliceChangeMinSyncDelay`.
 */
const RETRIES_MAX = 15;
const BACKOFF = { first: 1e9, max: 1000e9 };
const SLICE_CHANGE_DELAY_NS = 1e9;
/** An empty slice, and each endpoint of it: 100 endpoints are about 10 kB (KEP-752). */
const SLICE_BYTES = 600;
const ENDPOINT_BYTES = 95;

const SERVICE_LABEL = 'kubernetes.io/service-name';
const INDEX_SERVICE = 'service';

export class EndpointSliceController implements Controller {
  readonly name = 'endpointslice';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #services: Informer<'services'>;
  readonly #slices: Informer<'endpointslices'>;
  readonly #nodes: Informer<'nodes'>;
  readonly #members: SelectedPods;
  readonly #queue: WorkQueue;
  readonly #triggers = new TriggerTimes();
  /** Per service, the version of each slice that we wrote last; 0 = we deleted it. */
  readonly #written = new Map<string, Map<number, number>>();

  constructor(env: ControllerEnvironment, members: SelectedPods) {
    this.#env = env;
    this.#client = env.client(this.name);
    this.#recorder = env.recorder(this.#client);
    this.#services = env.informer('services');
    this.#slices = env.informer('endpointslices');
    this.#slices.addIndex(INDEX_SERVICE, serviceKey);
    this.#nodes = env.informer('nodes');
    this.#members = members;
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      scanCostNs: (key) => selectorScanNs(env, key, members.of(key).size),
      retriesMax: RETRIES_MAX,
      backoffNs: BACKOFF,
      sync: (key) => this.#sync(key),
    });
    const enqueue = (service: Service) => {
      if (!env.isPreloading) this.#queue.add(service.meta.path);
    };
    env.onPreloaded(() => this.#queueUnsettled());
    this.#services.addHandlers({ onAdd: enqueue, onUpdate: enqueue, onDelete: enqueue });
    members.onChange((service) =>
      this.#queue.addAfter(service, env.scenario.endpointUpdatesBatchPeriodNs),
    );
    this.#slices.addHandlers({
      onAdd: (slice) => this.#onSlice(slice),
      onUpdate: (slice) => this.#onSlice(slice),
      onDelete: (slice) => this.#onSliceDelete(slice),
    });
  }

  /** An initial service that has slices was synced before the run began. */
  #queueUnsettled(): void {
    for (const { service } of this.#slices.values()) this.#triggers.settle(service);
    for (const { meta } of this.#services.values()) {
      if (!this.#triggers.has(meta.path)) this.#queue.add(meta.path);
    }
  }

  /** Requeues the service unless this process wrote the slice (the tracker's `ShouldSync`). */
  #onSlice(slice: EndpointSlice): void {
    if (this.#env.isPreloading) return;
    const written = this.#written.get(slice.service)?.get(slice.meta.uid);
    if (written !== undefined && slice.resourceVersion <= written) return;
    this.#queue.addAfter(slice.service, SLICE_CHANGE_DELAY_NS);
  }

  #onSliceDelete(slice: EndpointSlice): void {
    const tracked = this.#written.get(slice.service);
    const written = tracked?.get(slice.meta.uid);
    tracked?.delete(slice.meta.uid);
    if (written !== 0) this.#queue.addAfter(slice.service, SLICE_CHANGE_DELAY_NS);
  }

  *#sync(key: string): ControllerSync {
    const service = this.#services.get(key);
    if (service === undefined || isBeingDeleted(service)) {
      this.#written.delete(key);
      this.#triggers.forget(key);
      return '';
    }
    if (service.spec.type === 'ExternalName' || service.spec.selector === null) return '';
    const slices = [...this.#slices.byIndex(INDEX_SERVICE, key)].filter((s) => !isBeingDeleted(s));
    if (this.#isStale(key, slices)) return 'StaleInformerCache';
    const desired = new Map<number, Endpoint>();
    let skipped = '';
    for (const pod of this.#members.of(key).values()) {
      const endpoint = endpointOf(pod);
      if (endpoint === null) continue;
      // A pod on an unknown node is skipped and fails the sync (`reconcileByAddressType`).
      if (this.#nodes.get(pod.nodeName) === undefined) skipped = 'NodeNotFound';
      else desired.set(pod.meta.uid, endpoint);
    }
    const triggerNs = this.#triggers.next(key, this.#members.of(key), service.meta.createdNs);
    const error = (yield* this.#reconcile(service, slices, desired, triggerNs)) || skipped;
    if (error !== '')
      this.#recorder.record(service, 'FailedToUpdateEndpointSlices', error, 'Warning');
    return error;
  }

  /** StaleSlices: the cache has not caught up with what we wrote. */
  #isStale(key: string, slices: readonly EndpointSlice[]): boolean {
    const tracked = this.#written.get(key);
    if (tracked === undefined) return false;
    let known = 0;
    for (const slice of slices) {
      const written = tracked.get(slice.meta.uid);
      if (written === undefined) continue;
      if (written === 0 || slice.resourceVersion < written) return true;
      known++;
    }
    let expected = 0;
    for (const written of tracked.values()) if (written > 0) expected++;
    return known < expected;
  }

  *#reconcile(
    service: Service,
    slices: readonly EndpointSlice[],
    desired: Map<number, Endpoint>,
    triggerNs: number | undefined,
  ): ControllerSync {
    const { scenario, uids, sim } = this.#env;
    const changes = packSlices(slices, desired, scenario.maxEndpointsPerSlice);
    for (const endpoints of changes.create) {
      const slice = changed(sliceOf(uids, sim.nowNs, service, endpoints), { triggerNs });
      const error = yield* this.#write(service, createCall(slice), slice.meta.uid);
      if (error !== '') return error === 'NamespaceTerminating' ? '' : error;
    }
    for (const { slice, endpoints } of changes.update) {
      const bytes = sliceBytes(endpoints.length);
      const next = changed(slice, { resourceVersion: 0, endpoints, bytes, triggerNs });
      const error = yield* this.#write(service, updateCall(next, slice), slice.meta.uid);
      if (error !== '') return error;
    }
    for (const slice of changes.remove) {
      const error = errorOf(yield* send(this.#client, deleteCall(slice)));
      if (error !== '' && error !== 'NotFound') return error;
      this.#track(service.meta.path, slice.meta.uid, 0);
    }
    return '';
  }

  *#write(service: Service, call: ApiCall, uid: number): ControllerSync {
    const result = yield* send(this.#client, call);
    const error = errorOf(result);
    if (error !== '') return error;
    this.#track(service.meta.path, uid, result.object?.resourceVersion ?? 0);
    return '';
  }

  #track(service: string, uid: number, version: number): void {
    const tracked = this.#written.get(service);
    if (tracked === undefined) this.#written.set(service, new Map([[uid, version]]));
    else tracked.set(uid, version);
  }
}

function serviceKey(slice: EndpointSlice): string {
  return slice.service;
}

function sliceBytes(endpoints: number): number {
  return SLICE_BYTES + ENDPOINT_BYTES * endpoints;
}

export function sliceOf(
  uids: Uids,
  nowNs: number,
  service: Service,
  endpoints: readonly Endpoint[],
): EndpointSlice {
  const { name, namespace } = service.meta;
  const labels: Record<string, string> = { [SERVICE_LABEL]: name };
  // utils.go `setEndpointSliceLabels`.
  if (service.spec.headless) labels[LABEL_HEADLESS] = '';
  const owners = [ownedBy(service)];
  return {
    resource: 'endpointslices',
    meta: metaOf(uids, nowNs, { name, generateName: true, namespace, labels, owners }),
    bytes: sliceBytes(endpoints.length),
    resourceVersion: 0,
    service: service.meta.path,
    endpoints,
  };
}

/** Returns a pod's endpoint, or null if it has none (ShouldPodBeInEndpoints, podToEndpoint). */
export function endpointOf(pod: Pod): Endpoint | null {
  if (isTerminal(pod) || !pod.status.hasIP) return null;
  const terminating = isBeingDeleted(pod);
  const serving = pod.status.ready;
  const ready = serving && !terminating;
  return { podUid: pod.meta.uid, nodeName: pod.nodeName, ready, serving, terminating };
}
