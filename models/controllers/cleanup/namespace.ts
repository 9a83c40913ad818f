/**
 * Models the namespace controller. It empties a terminating namespace, type by type, then finalizes
 * it. It waits and retries while objects are terminating gracefully or have finalizers.
 *
 * Follows namespace_controller.go and deletion/namespaced_resources_deleter.go in
 * kubernetes/pkg/controller/namespace.
 * Its client has 20 times the QPS of the others
 * (kubernetes/cmd/kube-controller-manager/app/core.go).
 *
 * Each pass starts with discovery. If an aggregated API is unavailable, everything else is deleted,
 * but the namespace stays because that API's objects are unknown. A pass with new information
 * writes the namespace's conditions, which triggers the next pass after 5 s, sooner than the
 * estimate.
 *
 * Not modelled: the rest of discovery (it is cached).
 */

import { permutation } from '../../../engine/core/index.ts';
import {
  type ApiCall,
  isBeingDeleted,
  isBundle,
  isTerminal,
  type Namespace,
  type ResourceName,
  resourceInfos,
  withMeta,
} from '../../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  getCall,
  INDEX_NAMESPACE,
  perform,
  type Steps,
  send,
  statusCall,
  updateCall,
} from '../environment.ts';

const QPS_FACTOR = 20;
const BURST_FACTOR = 100;
/** Deletion delay (`namespaceDeletionGracePeriod`) and back-off (`nsControllerRateLimiter`). */
const GRACE_NS = 5e9;
const BACKOFF = { first: 5e6, max: 60e9 };
/** Estimated time for finalizers to finish (`finalizerEstimateSeconds`). */
const FINALIZERS_NS = 15e9;
/** OrderedNamespaceDeletion (KEP-5080): the rest is deleted when the pods are gone. */
const PODS_FIRST_SINCE = 33;
const FINALIZER = 'kubernetes';
/**
 * A real pass has 31 built-in types. Two API groups serve Events. LimitRanges and custom resources
 * stand for PodTemplates, ControllerRevisions, ResourceClaimTemplates and CSIStorageCapacities.
 */
const REPEATED: readonly ResourceName[] = ['events', 'limitranges', 'limitranges', 'limitranges'];
const OTHER_RESOURCES = resourceInfos
  .filter(({ name, namespaced }) => namespaced && name !== 'pods')
  .map(({ name }) => name)
  .concat(REPEATED);
const DISCOVERY: ApiCall = {
  verb: 'get',
  resource: 'namespaces',
  subresource: 'metrics.k8s.io',
};

/** The objects that remain after a deletion pass, for one resource or for all. */
interface SurvivingPod {
  readonly error: string;
  /** Estimated time until they are gone. */
  readonly waitNs: number;
  /** Remaining resources and their counts, as text; '' if none. */
  readonly remaining: string;
}

export class NamespaceController implements Controller {
  readonly name = 'namespace';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #namespaces: Informer<'namespaces'>;
  readonly #queue: WorkQueue;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    this.#client = env.client(this.name, QPS_FACTOR, BURST_FACTOR);
    this.#namespaces = env.informer('namespaces');
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 10),
      syncNs: cost(env, 'controllers.syncNs'),
      backoffNs: BACKOFF,
      sync: (key) => this.#sync(key),
    });
    // Queue terminating namespaces after a delay, so that all API servers have seen the deletion.
    const look = (namespace: Namespace) => {
      if (isBeingDeleted(namespace)) this.#queue.addAfter(namespace.meta.path, GRACE_NS);
    };
    this.#namespaces.addHandlers({ onAdd: look, onUpdate: look });
  }

  *#sync(key: string): ControllerSync {
    const cached = this.#namespaces.get(key);
    if (cached === undefined || !isBeingDeleted(cached)) return '';
    const read = yield* send(this.#client, getCall('namespaces', key));
    if (errorOf(read) !== '') return errorOf(read) === 'NotFound' ? '' : errorOf(read);
    const latest = read.object as Namespace;
    if (!isBeingDeleted(latest) || !latest.meta.finalizers.includes(FINALIZER)) return '';
    const left = yield* this.#deleteAllContent(latest);
    const namespace = yield* this.#writeConditions(latest, `${left.error} ${left.remaining}`);
    if (left.error !== '') return left.error;
    if (left.waitNs > 0) {
      // Retry after half of the estimate plus 1 s (`ResourcesRemainingError`).
      this.#queue.addAfter(key, Math.floor(left.waitNs / 2) + 1e9);
      return '';
    }
    const finalizers = namespace.meta.finalizers.filter((f) => f !== FINALIZER);
    const error = yield* perform(
      this.#client,
      updateCall(withMeta(namespace, { finalizers }), namespace),
    );
    return error === 'NotFound' ? '' : error;
  }

  /** Writes changed conditions, without retries. Returns the latest known namespace. */
  *#writeConditions(namespace: Namespace, conditions: string): Steps<Namespace> {
    if (conditions === namespace.conditions) return namespace;
    const next: Namespace = { ...namespace, resourceVersion: 0, conditions };
    const result = yield* send(this.#client, statusCall(next, namespace));
    return errorOf(result) === '' ? (result.object as Namespace) : namespace;
  }

  /** Deletes each resource in turn, pods first, continuing after errors (`deleteAllContent`). */
  *#deleteAllContent(namespace: Namespace): Steps<SurvivingPod> {
    const discovery = errorOf(yield* send(this.#client, DISCOVERY));
    const pods = yield* this.#deleteAll(namespace, 'pods');
    let { waitNs, remaining } = pods;
    let error = pods.error || discovery;
    if (remaining !== '' && this.#env.minor >= PODS_FIRST_SINCE) {
      // In this case the conditions omit the number of pods.
      return { error, waitNs, remaining: 'pods' };
    }
    for (const name of this.#inMapOrder()) {
      const left = yield* this.#deleteAll(namespace, name);
      error ||= left.error;
      waitNs = Math.max(waitNs, left.waitNs);
      remaining += left.remaining;
    }
    return { error, waitNs, remaining };
  }

  /**
   * The resources besides pods, in a new random order, as Go iterates over a map. Workers therefore
   * write at different times, and the reads of each wait for the fsyncs of the others.
   */
  #inMapOrder(): ResourceName[] {
    const custom = this.#env.resources().slice(resourceInfos.length);
    // A CRD without a kind has no objects, so its requests cost what those for LimitRanges do.
    const counted = Math.max(0, (this.#env.crds ?? 0) - custom.length);
    const all = [
      ...OTHER_RESOURCES,
      ...custom,
      ...new Array<ResourceName>(counted).fill('limitranges'),
    ];
    return permutation(all.length, () => this.#env.jitter.uniform()).map((i) => all[i]);
  }

  /** deleteAllContentForGroupVersionResource: a DELETE of the collection and a LIST. */
  *#deleteAll({ meta }: Namespace, resource: ResourceName): Steps<SurvivingPod> {
    const namespace = meta.name;
    const listCall: ApiCall = { verb: 'list', resource, namespace, wantItems: true };
    let estimateNs = 0;
    if (resource === 'pods') {
      estimateNs = this.#graceOf(namespace);
      if (this.#env.sim.nowNs - meta.deletedNs >= estimateNs) estimateNs = 0;
      yield* send(this.#client, listCall);
    }
    const deleted = yield* perform(this.#client, { verb: 'deletecollection', resource, namespace });
    if (deleted !== '') return { error: deleted, waitNs: 0, remaining: '' };
    const list = yield* send(this.#client, { ...listCall, metadataOnly: true });
    const error = errorOf(list);
    // No request deletes a bundle, so it must not hold up its namespace.
    const left = (list.items ?? []).filter((item) => !isBundle(item));
    if (error !== '' || left.length === 0) return { error, waitNs: 0, remaining: '' };
    if (left.some((item) => item.meta.finalizers.length > 0)) estimateNs ||= FINALIZERS_NS;
    const remaining = `${resource} ${left.length};`;
    // Objects that remain without a reason fail the pass, which is retried with a back-off.
    return { error: estimateNs === 0 ? 'ItemsRemain' : '', waitNs: estimateNs, remaining };
  }

  /** estimateGracefulTerminationForPods: the longest grace of pods that still run. */
  #graceOf(namespace: string): number {
    let longestNs = 0;
    for (const pod of this.#env.pods.byIndex(INDEX_NAMESPACE, namespace)) {
      if (!isTerminal(pod)) longestNs = Math.max(longestNs, pod.spec.terminationGraceNs);
    }
    return longestNs;
  }
}
