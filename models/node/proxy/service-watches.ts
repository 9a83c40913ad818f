/**
 * Models each kubelet's list and watch of all Services (from 1.31 except headless ones), used for
 * pod environment variables (kubelet.go `NewMainKubelet`). Only the load matters, so one watch per
 * API server represents a zone's kubelets connected to it, and is charged for each. The same holds
 * for their watches of CSIDrivers and RuntimeClasses.
 *
 * Not modelled: the end of a kubelet's watch when it exits, is partitioned alone or has an expired
 * certificate; pods waiting for the first list.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import { type FieldSelector, minorVersion, WITH_CLUSTER_IP } from '../../../spec/objects/index.ts';
import { type ApiClient, NO_SINK } from '../../client-go/index.ts';
import type { NodesOptions } from '../api.ts';
import { nodeUser } from '../node-objects.ts';

/** Kubelets that start within this interval share one list and watch. */
const BATCH_NS = 5e9;
/** A batch uses one API server per this many kubelets. */
const SPREAD_FROM = 32;
const KUBELET_SKIPS_HEADLESS_SINCE = 31;

export class ServiceWatches {
  readonly #sim: ModelContext['sim'];
  readonly #o: NodesOptions;
  /** One client per API server. */
  readonly #clients: readonly ApiClient[];
  readonly #batchType: number;
  readonly #fieldSelector: FieldSelector | undefined;
  /** Counts of kubelets that are running at time 0, newly started, and restarted. */
  #resumed = 0;
  #new = 0;
  #again = 0;
  #turn = 0;

  constructor({ sim }: ModelContext, zone: string, o: NodesOptions) {
    this.#sim = sim;
    this.#o = o;
    const skipsHeadless = minorVersion(o.version) >= KUBELET_SKIPS_HEADLESS_SINCE;
    this.#fieldSelector = skipsHeadless ? WITH_CLUSTER_IP : undefined;
    const options = {
      name: `kubelet/services@${zone}`,
      // A synthetic user: otherwise one node's APF flow and certificate would apply to all.
      user: nodeUser(`services@${zone}`),
      userOf: (replica: number) => nodeUser(`services-${replica}@${zone}`),
      networkHost: o.networkHostOf?.(zone, '') ?? `nodes@${zone}`,
      servers: o.servers,
      qps: Number.POSITIVE_INFINITY,
      burst: 1,
      timeoutNs: Number.POSITIVE_INFINITY,
    };
    this.#clients = o.library.cohort(options, SPREAD_FROM).map(({ client }) => client);
    this.#batchType = sim.eventType(`nodes@${zone}/services`, () => this.#batch());
  }

  /** Adds a kubelet. `isFirst`: not a restart. `preloaded`: already running at time 0. */
  add(isFirst: boolean, preloaded: boolean): void {
    if (preloaded) {
      this.#resumed++;
      return;
    }
    if (this.#new + this.#again === 0) this.#sim.schedule(BATCH_NS, this.#batchType);
    if (isFirst) this.#new++;
    else this.#again++;
  }

  /** Starts the watches. Call it after adding all preloaded kubelets. */
  start(): void {
    this.#spread(this.#resumed, 1, (client, members) => this.#watch(client, members, true));
  }

  #batch(): void {
    this.#spread(this.#new, SPREAD_FROM, (client, members) => this.#watch(client, members, false));
    this.#spread(this.#again, SPREAD_FROM, (client, members) => this.#list(client, members));
    this.#new = 0;
    this.#again = 0;
  }

  /** Distributes kubelets round-robin, using one API server per `step` kubelets. */
  #spread(kubelets: number, step: number, use: (client: ApiClient, members: number) => void): void {
    const parts = Math.min(this.#clients.length, Math.ceil(kubelets / step));
    for (let i = 0; i < parts; i++) {
      use(this.#clients[this.#turn++ % this.#clients.length], Math.ceil((kubelets - i) / parts));
    }
  }

  #watch(client: ApiClient, members: number, preloaded: boolean): void {
    const { library, heartbeatCohort = 1 } = this.#o;
    const reopened = Math.min(heartbeatCohort, members);
    const options = { members, reopened, fieldSelector: this.#fieldSelector };
    library.reflector(client, 'services', options, NO_SINK).start(preloaded);
    for (const resource of ['csidrivers', 'runtimeclasses'] as const) {
      library.reflector(client, resource, { members, reopened }, NO_SINK).start(preloaded);
    }
  }

  /** Restarted kubelets only relist, because the shared watches still count them. */
  #list(client: ApiClient, members: number): void {
    const options = { members, fieldSelector: this.#fieldSelector, listsOnce: true };
    this.#o.library.reflector(client, 'services', options, NO_SINK).start(false);
  }
}
