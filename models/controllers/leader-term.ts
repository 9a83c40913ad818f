/**
 * Represents one leadership term of kube-controller-manager, as its controllers see it. Controllers
 * are created again for each term; handlers of an earlier term are no longer called.
 */
import type { Constants, Simulation, Stream, Waitable } from '../../engine/core/index.ts';
import type { Labels, Level, Metrics } from '../../engine/metrics/index.ts';
import {
  type ClusterObserver,
  controllerOf,
  minorVersion,
  namespaceKey,
  nodeNameOf,
  type ObjectOf,
  type ResourceName,
  type Uids,
} from '../../spec/objects/index.ts';
import type { ControllerManagerScenario } from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type EventRecorder,
  type Informer,
  MergedClient,
  type WorkQueue,
} from '../client-go/index.ts';
import type { Clock } from '../machine/index.ts';
import {
  type ControllerEnvironment,
  INDEX_NAMESPACE,
  INDEX_NODE,
  INDEX_OWNER,
  orphansKey,
  type QueueOptions,
  type Steps,
} from './environment.ts';

import type { ManagerRuntime } from './runtime.ts';

export class Term implements ControllerEnvironment {
  readonly sim: Simulation;
  readonly clock: Clock;
  readonly constants: Constants;
  readonly metrics: Metrics;
  readonly uids: Uids;
  readonly observer: ClusterObserver;
  readonly scenario: ControllerManagerScenario;
  readonly minor: number;
  readonly jitter: Stream;
  readonly pods: Informer<'pods'>;
  readonly #runtime: ManagerRuntime;
  readonly #onPreloaded: (() => void)[] = [];
  readonly #loops: { readonly periodNs: number; readonly pass: () => Steps }[] = [];

  constructor(runtime: ManagerRuntime) {
    const { ctx, options } = runtime;
    this.#runtime = runtime;
    this.sim = ctx.sim;
    this.clock = runtime.process.host.clock;
    this.constants = ctx.constants;
    this.metrics = ctx.metrics;
    this.uids = options.uids;
    this.observer = options.observer;
    this.scenario = runtime.scenario;
    this.minor = minorVersion(options.version);
    this.jitter = runtime.jitter;
    runtime.forgetHandlers();
    const pods = this.informer('pods');
    pods.addIndex(INDEX_NODE, nodeNameOf);
    pods.addIndex(INDEX_NAMESPACE, namespaceKey);
    pods.addIndex(INDEX_OWNER, ownerKey);
    this.informer('replicasets').addIndex(INDEX_OWNER, ownerKey);
    this.informer('replicationcontrollers').addIndex(INDEX_OWNER, ownerKey);
    this.pods = pods;
  }

  informer<R extends ResourceName>(resource: R): Informer<R> {
    return this.#runtime.informer(resource);
  }

  get crds(): number | undefined {
    const { crds, clusterCrds = 0 } = this.#runtime.options;
    return crds && crds - clusterCrds;
  }

  resources(): readonly ResourceName[] {
    return this.#runtime.options.library.resources();
  }

  followingOwners(client: ApiClient): ApiClient {
    const { mergedKinds } = this.#runtime.options.library;
    return mergedKinds === null ? client : new MergedClient(client, mergedKinds);
  }

  client(controller: string, qpsFactor = 1, burstFactor = 1): ApiClient {
    return this.#runtime.client(controller, qpsFactor, burstFactor);
  }

  recorder(client: ApiClient): EventRecorder {
    return this.#runtime.recorder(client);
  }

  queue(options: QueueOptions): WorkQueue {
    return this.#runtime.queues.queue(options);
  }

  every(_name: string, periodNs: number, pass: () => Steps): void {
    this.#loops.push({ periodNs, pass });
  }

  go(_name: string, steps: Steps): void {
    this.#runtime.process.spawn(steps);
  }

  gauge(name: string, labels: Labels): Level {
    const { process } = this.#runtime;
    return process.gauge(name, { component: process.name, ...labels });
  }

  work(ns: number): Waitable {
    return this.#runtime.process.work(ns);
  }

  get isPreloading(): boolean {
    return this.#runtime.isPreloading;
  }

  onPreloaded(listener: () => void): void {
    this.#onPreloaded.push(listener);
  }

  workers(controller: string, fallback: number): number {
    return this.scenario.concurrentSyncs[controller] ?? fallback;
  }

  /** Caches are synced: workers and loops begin. */
  start(): void {
    if (this.isPreloading) for (const listener of this.#onPreloaded) listener();
    this.#runtime.startWorkers();
    for (const loop of this.#loops) this.#runtime.process.spawn(repeat(loop.periodNs, loop.pass));
  }
}

function* repeat(periodNs: number, pass: () => Steps): Steps {
  for (;;) {
    yield* pass();
    yield periodNs;
  }
}

function ownerKey(object: ObjectOf<ResourceName>): string {
  const owner = controllerOf(object);
  return owner === null ? orphansKey(object.meta.namespace) : String(owner.uid);
}
