/**
 * Models the process of an operator or an agent: memory, leader election, exits and restarts. The
 * kubelet restarts it with the crash-loop back-off, and it then lists everything again.
 *
 * Without an election the replicas are identical, and one process represents all of them. With one,
 * each replica is a process, and only the leader has caches.
 *
 * Not modelled: an agent's CPU time.
 */
import { HealthTrack } from '../../engine/metrics/index.ts';
import {
  decodedBytes,
  type KubeObject,
  type Lease,
  type ResourceName,
  resourceInfo,
  sentBytes,
  sumOver,
} from '../../spec/objects/index.ts';
import type {
  AgentProcessScenario,
  ClockScenario,
  LeaderElectionScenario,
} from '../../spec/scenario/index.ts';
import {
  type ClientLibrary,
  type ClientOptions,
  type ComponentProcess,
  electorTimeoutNs,
  type LeaderElector,
  type ReflectorSink,
} from '../client-go/index.ts';
import { Host } from '../machine/index.ts';

export interface OperatorProcessOptions {
  /** The agent's API client options. The client name is also the process name. */
  readonly client: ClientOptions;
  readonly count: number;
  readonly clock: ClockScenario;
  /** When the agent is installed; absent: before the run. */
  readonly startNs?: number;
  readonly onActive: (preloaded: boolean, process: ComponentProcess) => void;
  readonly onInactive: () => void;
}

/** One process, as faults see it. */
export interface OperatorReplicaState {
  readonly name: string;
  readonly process: ComponentProcess;
  readonly isLeader: boolean;
  release(done: () => void): void;
}

/** The cores of the node that it runs on. */
const CORES = 4;

export class OperatorProcess {
  readonly replicas: readonly OperatorReplicaState[];
  readonly #library: ClientLibrary;
  readonly #scenario: AgentProcessScenario;
  readonly #options: OperatorProcessOptions;
  readonly #processes: readonly ComponentProcess[];
  readonly #electors: readonly LeaderElector[];
  #active: ComponentProcess | null = null;
  #isInstalled = false;

  constructor(library: ClientLibrary, scenario: AgentProcessScenario, o: OperatorProcessOptions) {
    this.#library = library;
    this.#scenario = scenario;
    this.#options = o;
    const { name } = o.client;
    const { election, idleBytes, memoryLimitBytes } = scenario;
    const machine = { name, cores: CORES, memoryBytes: Infinity, zone: '', disks: [] };
    const host = new Host(library.ctx, name, { ...machine, clock: o.clock });
    const limits = { cpuWeight: 100, cpuQuotaCores: Infinity, memoryLimitBytes, idleBytes };
    this.#processes = Array.from({ length: election === null ? 1 : o.count }, (_, i) =>
      library.process(host, { name: `${name}/${i}`, supervisor: 'kubelet', ...limits }),
    );
    this.#electors = election ? this.#processes.map((one) => this.#elector(one, election)) : [];
    for (const [i, process] of this.#processes.entries()) {
      process.onStart(() => {
        if (this.#isInstalled) this.#begin(i, false);
      });
      process.onStop(() => {
        if (this.#active !== process) return;
        this.#active = null;
        o.onInactive();
      });
    }
    const isActive = (process: ComponentProcess): boolean => this.#active === process;
    this.replicas = this.#processes.map((process) => ({
      name: process.name,
      process,
      get isLeader() {
        return isActive(process);
      },
      release: (done) => done(),
    }));
    if (memoryLimitBytes < Infinity) this.#watchKills();
  }

  /** A replica is ill from an OOM kill until it runs again. */
  #watchKills(): void {
    const { sim, metrics } = this.#library.ctx;
    const track = new HealthTrack('processes', this.#options.client.name);
    const wanted = this.#processes.length;
    const killed = new Set<ComponentProcess>();
    const update = (process: ComponentProcess, isKilled: boolean): void => {
      if (isKilled) killed.add(process);
      else killed.delete(process);
      const state = killed.size > 0 ? 'degraded' : 'healthy';
      track.set(sim.nowNs, { state, value: wanted - killed.size, wanted, reason: 'oomKilled' });
    };
    for (const process of this.#processes) {
      update(process, false);
      process.onStop((reason) => update(process, reason === 'OOMKilled'));
      process.onStart(() => update(process, !process.isRunning));
    }
    metrics.health.add((window) => track.record(window));
  }

  initialLease(): Lease | null {
    if (this.#options.startNs !== undefined) return null;
    return this.#electors[0]?.initialLease() ?? null;
  }

  start(preloaded: boolean): void {
    this.#isInstalled = true;
    for (const [i, { isRunning }] of this.#processes.entries()) {
      if (isRunning) this.#begin(i, preloaded);
    }
    const { sim } = this.#library.ctx;
    if (this.#scenario.restartAtNs >= sim.horizonNs) return;
    const restart = sim.eventType(`${this.#options.client.name}/restart`, () => {
      for (const process of this.#processes) process.exit('restarted');
    });
    sim.scheduleAt(this.#scenario.restartAtNs, restart);
  }

  /** Charges the active process for its cache of one resource. Updates keep an object's size. */
  cache(resource: ResourceName, metadataOnly: boolean | undefined): ReflectorSink {
    const { constants } = this.#library.ctx;
    const info = resourceInfo(resource);
    const ratio = constants.get('clientGo.memoryRatio');
    const textRatio = info.isText ? constants.get('agent.textMemoryRatio') : 1;
    const bytesOf = (object: KubeObject): number => {
      const sent = sentBytes(object, metadataOnly);
      return Math.round(decodedBytes(info, 1, sent, ratio) + (textRatio - 1) * sent);
    };
    let held = 0;
    const hold = (bytes: number): void => {
      const delta = Math.max(0, bytes) - held;
      held += delta;
      if (delta !== 0) this.#active?.addMemory(delta);
    };
    return {
      replace: (items, _version, _preloaded, bundles = []) =>
        hold(sumOver(items, bytesOf) + sumOver(bundles, bytesOf)),
      events: (events) => {
        let bytes = held;
        for (const { type, object } of events) {
          if (object === null || type === 'MODIFIED') continue;
          bytes += type === 'ADDED' ? bytesOf(object) : -bytesOf(object);
        }
        hold(bytes);
      },
    };
  }

  #begin(index: number, preloaded: boolean): void {
    if (this.#electors.length > 0) this.#electors[index].start(preloaded);
    else this.#activate(this.#processes[index], preloaded);
  }

  #activate(process: ComponentProcess, preloaded: boolean): void {
    // The previous leader may not have noticed yet that it lost the lease.
    if (this.#active !== null) this.#options.onInactive();
    this.#active = process;
    this.#options.onActive(preloaded, process);
  }

  #elector(process: ComponentProcess, election: LeaderElectionScenario): LeaderElector {
    const { client } = this.#options;
    const timeoutNs = electorTimeoutNs(election);
    const options = { ...client, name: `${process.name}/election`, timeoutNs };
    return this.#library.elector({
      process,
      client: this.#library.client(options, process),
      election,
      lease: client.name.replaceAll('/', '-'),
      onStartedLeading: (preloaded) => this.#activate(process, preloaded),
    });
  }
}
