/**
 * Models one replica of kube-controller-manager. Its controllers run while it leads. If it loses
 * the lease it exits, and its supervisor restarts it.
 *
 * Follows kubernetes/cmd/kube-controller-manager/app/controllermanager.go. A standby has no
 * informers, so a new leader first lists everything and then processes the backlog.
 *
 * Not modelled: controllers that cause no load here (certificates, tokens, clusterrole aggregation,
 * bootstrap signer), the cloud provider's --controllers.
 */
import type { ModelContext } from '../../engine/resource/index.ts';
import type { ClusterObserver, Lease, Uids } from '../../spec/objects/index.ts';
import type { ComponentScenario, ControllerManagerScenario } from '../../spec/scenario/index.ts';
import {
  type ClientLibrary,
  type ComponentProcess,
  electorTimeoutNs,
  LeaderElector,
} from '../client-go/index.ts';
import type { Host } from '../machine/index.ts';
import { monitorCrds } from './cleanup/crd-monitors.ts';
import { type ControllerHooks, startControllers } from './controllers.ts';
import { Term } from './leader-term.ts';
import { ManagerRuntime } from './runtime.ts';

export interface ControllerManagerOptions {
  readonly library: ClientLibrary;
  readonly host: Host;
  readonly uids: Uids;
  readonly observer: ClusterObserver;
  /** Kubernetes version, such as '1.35'. */
  readonly version: string;
  /** Addresses of the API servers (`ClientOptions.servers`). */
  readonly servers: readonly string[];
  /** Installed CRDs; absent: none. */
  readonly crds?: number;
  /** How many of them have no kind, and objects without a namespace. */
  readonly clusterCrds?: number;
  readonly hooks?: ControllerHooks;
}

const LEASE = 'kube-controller-manager';

export class ControllerManager {
  readonly name: string;
  readonly process: ComponentProcess;
  readonly #runtime: ManagerRuntime;
  readonly #hooks: ControllerHooks;
  readonly #elector: LeaderElector;
  #term: Term;
  #followsCrds = false;

  constructor(
    ctx: ModelContext,
    scenario: ControllerManagerScenario,
    component: ComponentScenario,
    o: ControllerManagerOptions,
  ) {
    this.name = component.name;
    const { constants } = o.library.ctx;
    const coldNs = constants.get('controllers.coldNs');
    const cacheColdNs = constants.get('controllers.cacheColdNs');
    this.process = o.library.process(o.host, { ...component, coldNs, cacheColdNs });
    this.#hooks = o.hooks ?? {};
    this.#runtime = new ManagerRuntime(ctx, this.process, scenario, o);
    this.#term = this.#newTerm();
    const election = scenario.leaderElection;
    const client = o.library.client(
      {
        name: `${this.name}/leader-election`,
        user: this.#runtime.user,
        networkHost: o.host.name,
        qps: scenario.qps,
        burst: scenario.burst,
        timeoutNs: electorTimeoutNs(election),
        servers: o.servers,
        transport: this.name,
      },
      this.process,
    );
    this.#elector = new LeaderElector(o.library, {
      process: this.process,
      client,
      election,
      lease: LEASE,
      onStartedLeading: (preloaded) => this.#lead(o, preloaded),
    });
    this.#runtime.factory.onSynced(() => this.#term.start());
    this.process.onStart(() => {
      this.#term = this.#newTerm();
      this.#elector.start(false);
    });
  }

  get isLeader(): boolean {
    return this.#elector.isLeader;
  }

  /** Releases the lease on a graceful shutdown, if `releaseOnExit` is set. */
  release(done: () => void): void {
    this.#elector.release(done);
  }

  /** Returns the initial lease, for the replica that leads when the run starts. */
  initialLease(): Lease {
    return this.#elector.initialLease();
  }

  /** Joins the election. If `preloaded`, the initial leader starts with full caches. */
  start(preloaded: boolean): void {
    this.#elector.start(preloaded);
  }

  /** Call it once, when the cluster gets its first CRD object. */
  followCrds(): void {
    this.#followsCrds = true;
    if (this.isLeader) this.#monitorCrds();
  }

  #monitorCrds(): void {
    if (!this.#followsCrds || !this.process.isRunning) return;
    this.process.spawn(monitorCrds(this.#runtime));
  }

  #lead({ library, crds = 0 }: ControllerManagerOptions, preloaded: boolean): void {
    const get = (name: string): number => library.ctx.constants.get(`controllers.${name}`);
    this.process.addBaseline(get('timersNs'), get('memoryBytes') + crds * get('crdMemoryBytes'));
    if (this.process.isRunning) this.#runtime.startInformers(preloaded);
    this.#monitorCrds();
  }

  #newTerm(): Term {
    const term = new Term(this.#runtime);
    startControllers(term, this.#hooks);
    return term;
  }
}
