/**
 * Models one kube-scheduler replica: its process, clients, informers and leader election. It
 * schedules while it leads. It competes for the lease only after its informers have synced, and
 * standbys keep them synced. So a new leader rebuilds its cache at once; back-offs are lost.
 *
 * Not modelled: extenders, HTTP endpoints and the watches of their ConfigMap, the older events API
 * after failed discovery, `delayCacheUntilActive`.
 *
 * Sources: kubernetes/cmd/kube-scheduler/app/server.go, pkg/scheduler/scheduler.go.
 */
import type { Process } from '../../engine/core/index.ts';
import type { Tally } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ClusterObserver,
  DISCOVERY,
  type Lease,
  type Uids,
  type User,
} from '../../spec/objects/index.ts';
import type { ComponentScenario, SchedulerScenario } from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type ClientLibrary,
  type ComponentProcess,
  electorTimeoutNs,
  LeaderElector,
} from '../client-go/index.ts';
import type { Host } from '../machine/index.ts';
import { ClusterView } from './cluster-view.ts';
import { cycleCosts } from './constants.ts';
import type { SchedulerPlugin } from './framework/custom-plugins.ts';
import { SchedulerMetrics } from './metrics.ts';
import { SchedulingLoop } from './scheduling-loop.ts';
import { SchedulerState, type StateOptions } from './state.ts';
import { featuresOf } from './versions.ts';

export interface SchedulerOptions {
  readonly library: ClientLibrary;
  readonly host: Host;
  readonly uids: Uids;
  readonly observer: ClusterObserver;
  /** The Kubernetes version, such as '1.35'. */
  readonly version: string;
  /** Addresses of the API servers (`ClientOptions.servers`). */
  readonly servers: readonly string[];
  /** Custom plugins, which run in addition to the built-in ones. */
  readonly plugins?: readonly SchedulerPlugin[];
  /** Whether any node has a volume limit. If none has, VolumeAttachments are not watched. */
  readonly hasVolumeLimits?: boolean;
}

const LEASE = 'kube-scheduler';
const AUTHENTICATION = 'kube-system/extension-apiserver-authentication';
const USER: User = {
  name: 'system:kube-scheduler',
  groups: ['system:authenticated'],
  agent: 'kube-scheduler',
  authentication: 'x509',
};

export class Scheduler {
  readonly name: string;
  readonly process: ComponentProcess;
  readonly #ctx: ModelContext;
  readonly #o: SchedulerOptions;
  readonly #scenario: SchedulerScenario;
  readonly #api: ApiClient;
  readonly #elector: LeaderElector;
  readonly #factory: ReturnType<ClientLibrary['informers']>;
  readonly #view: ClusterView;
  readonly #loop: SchedulingLoop;
  readonly #stateOptions: StateOptions;
  readonly #resumption: Tally;
  /** Whether the process has joined the leader election since it last started. */
  #isCandidate = false;

  constructor(
    ctx: ModelContext,
    scenario: SchedulerScenario,
    component: ComponentScenario,
    o: SchedulerOptions,
  ) {
    this.name = component.name;
    this.#ctx = ctx;
    this.#o = o;
    this.#scenario = scenario;
    const { library } = o;
    this.process = library.process(o.host, component);
    const client = this.#client('', Number.POSITIVE_INFINITY);
    this.#api = client;
    this.#factory = library.informers(client, this.process);
    const features = featuresOf(o.version);
    this.#stateOptions = {
      scenario,
      features,
      plugins: o.plugins ?? [],
      costs: cycleCosts(ctx.constants, features),
      ties: ctx.sim.stream(`${this.name}/ties`),
      offsets: ctx.sim.stream(`${this.name}/preemption`),
    };
    this.#loop = new SchedulingLoop(ctx, {
      process: this.process,
      client,
      recorder: library.seriesRecorder(this.#client('/events', Infinity), this.process),
      observer: o.observer,
      metrics: new SchedulerMetrics(ctx, this.process),
      parallelism: scenario.parallelism,
      features,
      onFirstBound: () => this.#resumed(),
    });
    this.#resumption = ctx.metrics.tally(
      'wavetank_scheduling_resumed_seconds',
      {},
      {
        unit: 'ns',
        help: 'Time from the loss of the active scheduler until its successor binds a pod.',
      },
    );
    this.#view = this.#makeView();
    if (o.hasVolumeLimits && features.countsAttachments) this.#view.watchAttachments();
    // ReleaseOnCancel is fixed in cmd/kube-scheduler/app/options/options.go (kubernetes#100305).
    const election = { ...scenario.leaderElection, releaseOnExit: true };
    this.#elector = new LeaderElector(library, {
      process: this.process,
      client: this.#client('/leader-election', electorTimeoutNs(election)),
      election,
      lease: LEASE,
      onStartedLeading: () => this.#begin(),
    });
    this.#factory.onSynced(() => this.#synced());
    this.process.onStop(() => this.#end());
    this.process.onStart(() => this.start(false));
  }

  get isLeader(): boolean {
    return this.#elector.isLeader;
  }

  /** Releases the leader lease during a graceful shutdown. */
  release(done: () => void): void {
    this.#elector.release(done);
  }

  /** The scheduling queue; null unless this replica is scheduling. */
  get queue() {
    return this.#loop.state?.queue ?? null;
  }

  /** Returns the Lease for a run that starts with this replica as leader. */
  initialLease(): Lease {
    return this.#elector.initialLease();
  }

  /** Starts the replica. With `preloaded`, it skips start-up, as in an already running cluster. */
  start(preloaded: boolean): void {
    this.#isCandidate = preloaded;
    if (preloaded) {
      this.#factory.start(true);
      // On a small host, filling the caches can get the process OOM-killed.
      if (this.process.isRunning) this.#elector.start(true);
    } else this.process.spawn(this.#setUp());
  }

  /**
   * Makes the start-up requests. First reads the authentication ConfigMap from etcd and ignores the
   * result, as the model has none (apiserver authentication.go `createRequestHeaderConfig`). Then
   * discovers the Events API (client-go `NewEventBroadcasterAdapterWithContext`).
   */
  *#setUp(): Process {
    yield this.#api.start({ verb: 'get', resource: 'configmaps', path: AUTHENTICATION });
    yield this.#api.start(DISCOVERY);
    this.#factory.start(false);
  }

  /** server.go `Run`: `startInformersAndWaitForSync` comes before the election. */
  #synced(): void {
    if (this.#isCandidate) this.#begin();
    else {
      this.#isCandidate = true;
      this.#elector.start(false);
    }
  }

  /** Starts scheduling once the replica is leader and its informers have synced. */
  #begin(): void {
    if (!this.#elector.isLeader || !this.#factory.hasSynced || this.#loop.state !== null) return;
    const state = new SchedulerState(this.#stateOptions);
    this.#view.attach(state);
    this.#loop.begin(state, this.#view);
  }

  #resumed(): void {
    const { vacantSinceNs } = this.#o.library.leadership(LEASE);
    if (!Number.isNaN(vacantSinceNs)) this.#resumption.record(this.#ctx.sim.nowNs - vacantSinceNs);
  }

  #end(): void {
    this.#view.detach();
    this.#loop.end();
  }

  #makeView(): ClusterView {
    const { sim } = this.#ctx;
    return new ClusterView(this.#factory, {
      get nowNs() {
        return sim.nowNs;
      },
      onQueued: (pod) => this.#o.observer.podStage(pod.meta.uid, 'queued', sim.nowNs, pod),
      onChange: () => this.#loop.kick(),
    });
  }

  /** Creates an API client with its own rate limiter. The replica's clients share connections. */
  #client(purpose: string, timeoutNs: number): ApiClient {
    return this.#o.library.client(
      {
        name: `${this.name}${purpose}`,
        user: USER,
        networkHost: this.#o.host.name,
        qps: this.#scenario.qps,
        burst: this.#scenario.burst,
        timeoutNs,
        servers: this.#o.servers,
        transport: this.name,
      },
      this.process,
    );
  }
}
