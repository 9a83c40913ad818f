/**
 * Models the server's own informers, which feed its authorizers, authenticators and admission. They
 * list over loopback when it starts listening (kubernetes/apiserver pkg/server/config.go
 * `generic-apiserver-start-informers`), and /readyz waits for all of them (`informer-sync`).
 *
 * They are modelled as storage lists plus the CPU time of both ends, not as clients. Their memory
 * is part of apiserver.cacheMemoryRatio, and their later events are part of the measured write
 * costs.
 *
 * Not modelled: their requests in the metrics; a reflector's growing back-off; the wait of
 * admission, whose few objects arrive with those of RBAC.
 */
import { NS_PER_S } from '../../../engine/core/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import {
  minorVersion,
  type ResourceName,
  resourceInfo,
  WATCH_LIST_SINCE,
} from '../../../spec/objects/index.ts';
import { Encoder } from '../request/encoder.ts';
import type { Request } from '../request/request.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ListOptions, ReplicaStorage, StoreResult } from '../storage/types.ts';

/** kubernetes plugin/pkg/auth/authorizer/node/graph_populator.go `AddGraphEventHandlers`. */
const OF_GRAPH: readonly ResourceName[] = ['pods', 'persistentvolumes', 'volumeattachments'];
/** These also represent ClusterRoles and their bindings, which authorize the control plane. */
const OF_RBAC: readonly ResourceName[] = ['roles', 'rolebindings'];
/** Informers of 1.35 whose size grows with the cluster. The rest are in apiserver.startCpuNs. */
const LISTED: readonly ResourceName[] = [
  ...OF_GRAPH,
  'nodes',
  'namespaces',
  'serviceaccounts',
  'secrets',
  'services',
  'endpointslices',
  'persistentvolumeclaims',
  'resourcequotas',
  'limitranges',
  ...OF_RBAC,
];
/** Resources that the Node authorizer checks against its graph (node_authorizer.go `Authorize`). */
const BY_GRAPH: readonly ResourceName[] = [
  'secrets',
  'configmaps',
  'serviceaccounts',
  'persistentvolumeclaims',
  'persistentvolumes',
  'volumeattachments',
  'resourceclaims',
];
/** With AuthorizeNodeWithSelectors, a pod GET also needs the graph (`authorizePod`). */
const PODS_BY_GRAPH_MINOR = 32;
/** client-go tools/pager `defaultPageSize`. */
const PAGE_OBJECTS = 500;

export interface OwnInformersLinks {
  readonly storage: ReplicaStorage;
  /** Tasks that are cancelled when the process exits. */
  readonly tasks: CpuTasks;
  readonly version: string;
  /** Whether the server streams lists. Default true. */
  readonly servesWatchLists?: boolean;
  /** --request-timeout. */
  readonly timeoutNs: number;
}

export class LoopbackInformers {
  readonly #ctx: ModelContext;
  readonly #links: OwnInformersLinks;
  readonly #encoder: Encoder;
  readonly #minor: number;
  readonly #streams: boolean;
  /** Informers that have not synced. */
  readonly #missing = new Set<ResourceName>();

  constructor(ctx: ModelContext, links: OwnInformersLinks) {
    this.#ctx = ctx;
    this.#links = links;
    this.#encoder = new Encoder(ctx.constants);
    this.#minor = minorVersion(links.version);
    this.#streams = this.#minor >= WATCH_LIST_SINCE && (links.servesWatchLists ?? true);
  }

  /** Starts all informers when the server begins to listen. */
  start(): void {
    for (const resource of LISTED) this.#missing.add(resource);
    for (const resource of LISTED) this.#list(resource, 0);
  }

  get haveSynced(): boolean {
    return this.#missing.size === 0;
  }

  /** Whether unsynced informers cause a 403. RBAC and the Node authorizer do not wait for sync. */
  forbids(request: Request): boolean {
    if (this.haveSynced) return false;
    const { call, user } = request;
    if (!user.groups.includes('system:nodes')) return this.#lacks(OF_RBAC) && !request.isOfMaster;
    if (!this.#lacks(OF_GRAPH)) return false;
    if (call.resource !== 'pods') return BY_GRAPH.includes(call.resource);
    const isGet = call.verb === 'get' && call.subresource === undefined;
    return isGet && this.#minor >= PODS_BY_GRAPH_MINOR;
  }

  /**
   * Lists a resource. While the watch cache fills, a streamed list is rejected, and etcd serves a
   * plain list in pages (client-go tools/cache/reflector.go `watchList`, `list`).
   */
  #list(resource: ResourceName, continueAt: number): void {
    const { storage, tasks, timeoutNs } = this.#links;
    const options: ListOptions = {
      consistency: this.#streams ? 'consistent' : 'any',
      limit: this.#streams ? 0 : PAGE_OBJECTS,
      continueAt,
      resourceVersion: 0,
      namespace: '',
      labelSelector: null,
      fieldSelector: null,
      wantItems: false,
      deadlineNs: this.#ctx.sim.nowNs + timeoutNs,
      members: 1,
    };
    storage.of(resource).list(options, (result) => {
      if (result.code === 'ok') this.#transfer(resource, result);
      else tasks.after(Math.max(1, result.retryAfterS) * NS_PER_S, () => this.#list(resource, 0));
    });
  }

  /** Charges a list as uncompressed protobuf (kubernetes pkg/controlplane/apiserver/config.go). */
  #transfer(resource: ResourceName, { count, bytes, continueAt }: StoreResult): void {
    const { constants } = this.#ctx;
    const { tasks } = this.#links;
    const eachBytes = bytes / Math.max(1, count);
    const encodeNs = this.#encoder.objectNs(resourceInfo(resource), 'protobuf', eachBytes);
    const eventNs = this.#streams ? constants.get('cacher.watcherBatchNs') : 0;
    const sendNs = count * (encodeNs + eventNs) + bytes * constants.get('apiserver.sendByteNs');
    const readNs =
      count * constants.get('clientGo.eventNs') + bytes * constants.get('clientGo.decodeByteNs');
    // The sender and receiver of a streamed list run concurrently.
    if (this.#streams) tasks.run(Math.min(sendNs, readNs), () => {});
    tasks.run(this.#streams ? Math.max(sendNs, readNs) : sendNs + readNs, () => {
      if (continueAt > 0) this.#list(resource, continueAt);
      else this.#missing.delete(resource);
    });
  }

  #lacks(resources: readonly ResourceName[]): boolean {
    return resources.some((resource) => this.#missing.has(resource));
  }
}
