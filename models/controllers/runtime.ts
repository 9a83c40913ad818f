/**
 * Holds what one kube-controller-manager keeps across leadership terms: clients, informers and
 * queues. Follows kubernetes/cmd/kube-controller-manager/app/{controllermanager.go,core.go}: one
 * client per controller and one shared informer factory.
 */
import type { Stream } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ClusterObserver,
  isCustomResource,
  type ResourceName,
  type Uids,
  type User,
} from '../../spec/objects/index.ts';
import type { ControllerManagerScenario } from '../../spec/scenario/index.ts';
import type {
  ApiClient,
  ClientLibrary,
  ComponentProcess,
  EventRecorder,
  InformerFactory,
} from '../client-go/index.ts';
import { buildClients } from './client-builder.ts';
import { ControllerQueues } from './queues.ts';
import { SharedInformer } from './shared-informer.ts';

export interface ManagerRuntimeOptions {
  readonly library: ClientLibrary;
  readonly uids: Uids;
  readonly observer: ClusterObserver;
  /** Kubernetes version, such as '1.35'. */
  readonly version: string;
  readonly servers: readonly string[];
  /** Installed CRDs; absent: none. */
  readonly crds?: number;
  /** How many of them have no kind, and objects without a namespace. */
  readonly clusterCrds?: number;
}

const USER: User = {
  name: 'system:kube-controller-manager',
  groups: ['system:authenticated'],
  agent: 'kube-controller-manager',
  authentication: 'x509',
};
const SERVICE_ACCOUNTS = ['system:serviceaccounts', 'system:serviceaccounts:kube-system'];
/** These clients use the manager's own credentials. */
const MANAGER_CLIENTS = ['shared-informers', 'metadata-informers', 'client-builder'];
/** A real leader of 1.34 lists this many more resources. LimitRanges stand for them. */
const OTHER_RESOURCES = 16;
const OTHER_LIST = { verb: 'list', resource: 'limitranges', consistency: 'any' } as const;

export class ManagerRuntime {
  readonly ctx: ModelContext;
  readonly process: ComponentProcess;
  readonly scenario: ControllerManagerScenario;
  readonly options: ManagerRuntimeOptions;
  /** The user for calls outside any controller, such as leader election. */
  readonly user = USER;
  readonly factory: InformerFactory;
  /** The informer of CRD objects, which runs only in a cluster that has had one. */
  readonly crdFactory: InformerFactory;
  readonly jitter: Stream;
  readonly queues: ControllerQueues;
  /** True while event handlers receive the objects that existed before the run. */
  isPreloading = false;
  readonly #recorders = new Map<string, EventRecorder>();
  readonly #clients = new Map<string, ApiClient>();
  readonly #informers = new Map<string, SharedInformer<ResourceName>>();

  constructor(
    ctx: ModelContext,
    process: ComponentProcess,
    scenario: ControllerManagerScenario,
    options: ManagerRuntimeOptions,
  ) {
    this.ctx = ctx;
    this.process = process;
    this.scenario = scenario;
    this.options = options;
    this.queues = new ControllerQueues(ctx, process, options.library);
    this.jitter = ctx.sim.stream(`${process.name}/conflict-retries`);
    this.factory = options.library.informers(this.client('shared-informers', 1, 1), process);
    this.crdFactory = options.library.informers(this.client('shared-informers', 1, 1), process);
  }

  /** Removes the handlers of the previous leadership term. */
  forgetHandlers(): void {
    for (const informer of this.#informers.values()) informer.forgetHandlers();
  }

  /** If `preloaded`, the caches start full. Otherwise every resource is listed. */
  startInformers(preloaded: boolean): void {
    this.isPreloading = preloaded;
    if (preloaded) this.factory.start(true);
    else this.process.spawn(buildClients(this.client('client-builder', 1, 1)), () => this.#list());
  }

  #list(): void {
    this.factory.start(false);
    if (this.options.library.usesWatchList(USER)) return;
    const client = this.client('shared-informers', 1, 1);
    for (let i = 0; i < OTHER_RESOURCES; i++) client.call(OTHER_LIST, () => {});
  }

  startWorkers(): void {
    this.queues.start(this.isPreloading);
    this.isPreloading = false;
  }

  /** Each controller has its own rate limit; all share the process's connections. */
  client(controller: string, qpsFactor: number, burstFactor: number): ApiClient {
    const name = `${this.process.name}/${controller}`;
    const known = this.#clients.get(name);
    if (known !== undefined) return known;
    const { qps, burst } = this.scenario;
    const own = !MANAGER_CLIENTS.includes(controller);
    const client = this.options.library.client(
      {
        name,
        user: own ? serviceAccount(controller) : USER,
        networkHost: this.process.host.name,
        qps: qps * qpsFactor,
        burst: burst * burstFactor,
        timeoutNs: Number.POSITIVE_INFINITY,
        servers: this.options.servers,
        transport: this.process.name,
      },
      this.process,
    );
    this.#clients.set(name, client);
    return client;
  }

  informer<R extends ResourceName>(resource: R): SharedInformer<R> {
    let informer = this.#informers.get(resource);
    if (informer === undefined) {
      // Custom resources are cached as metadata only. Built-in resources are cached in full, even
      // if only the garbage collector needs them (kubernetes#115699;
      // controller-manager/pkg/informerfactory/informer_factory.go).
      const isCrd = resource === 'customresourcedefinitions';
      const factory = isCrd ? this.crdFactory : this.factory;
      const options = isCrd || isCustomResource(resource) ? { metadataOnly: true } : {};
      informer = new SharedInformer(factory.informer<ResourceName>(resource, options));
      this.#informers.set(resource, informer);
    }
    return informer as unknown as SharedInformer<R>;
  }

  recorder(client: ApiClient): EventRecorder {
    let recorder = this.#recorders.get(client.name);
    if (recorder === undefined) {
      recorder = this.options.library.recorder(client, this.process);
      this.#recorders.set(client.name, recorder);
    }
    return recorder;
  }
}

/** The service account of a client named `CONTROLLER` or `CONTROLLER/PURPOSE`. */
function serviceAccount(client: string): User {
  const [controller] = client.split('/');
  return {
    name: `system:serviceaccount:kube-system:${controller}-controller`,
    groups: SERVICE_ACCOUNTS,
    agent: 'kube-controller-manager',
    authentication: 'serviceAccountToken',
  };
}
