/**
 * Models add-ons that list, watch and scrape the control plane: a log agent on every node, an
 * operator, kube-state-metrics, Prometheus, or CNI agents that enforce NetworkPolicies.
 *
 * An agent's members are identical. Informers of the same objects form one herd per API server.
 * Repeated lists are spread over their period, as with processes that started at different times.
 *
 * Not modelled: what agents do with the data; scrapes of anything but API servers, whose /metrics
 * have a few thousand lines.
 */

import type { ModelContext } from '../../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  changed,
  type FieldSelector,
  isCustomResource,
  type KubeObject,
  type Lease,
  type Pod,
  type ResourceName,
  type Service,
} from '../../../spec/objects/index.ts';
import type { AgentScenario, ClockScenario } from '../../../spec/scenario/index.ts';
import {
  type ApiClient,
  type ClientLibrary,
  type CohortPart,
  type InformerOptions,
  NO_SINK,
  type Reflector,
  type ReflectorSink,
} from '../../client-go/index.ts';
import { RESIDENT_FOR_NS } from '../../machine/index.ts';
import type { LoadWorld } from '../../workload/index.ts';
import { loadHost, NO_OBJECT, RetryLoop } from '../../workload/index.ts';
import { accountForInformers } from '../informer-accounts.ts';
import { OperatorProcess, type OperatorReplicaState } from '../process.ts';
import { AgentCalls, retriesOf } from './agent-calls.ts';
import { AgentWriter } from './agent-writer.ts';

/** scrape_timeout of Prometheus. */
const SCRAPE_TIMEOUT_NS = 10e9;
/** The replicas of one API server open their idle watches in at most this many groups. */
const WAVES_MAX = 20;
const SCRAPE: ApiCall = { verb: 'get', resource: 'namespaces', subresource: 'metrics' };

/** API server addresses: the cluster endpoint (`apiAddresses`) and each server (`all`). */
export interface AgentServers {
  readonly apiAddresses: readonly string[];
  readonly all: readonly string[];
  /** The clock of the machines that agents run on. */
  readonly clock: ClockScenario;
}

/** An informer, and the first of the members that it represents. */
interface Watching {
  readonly reflector: Reflector;
  readonly member: number;
}

export class Agent {
  readonly #ctx: ModelContext;
  readonly #scenario: AgentScenario;
  readonly #library: ClientLibrary;
  readonly #parts: readonly CohortPart[];
  /** The node of each replica of a per-node agent. */
  readonly #nodes: readonly string[];
  readonly #members: number;
  /** One client per API server, because Prometheus scrapes each endpoint directly. */
  readonly #scrapers: readonly ApiClient[];
  readonly #listType: number;
  readonly #scrapeType: number;
  readonly #process: OperatorProcess | null;
  readonly #writer: AgentWriter | null;
  readonly #retries: RetryLoop | null;
  #calls: AgentCalls | null = null;
  #reflectors: Reflector[] = [];
  #isActive = false;
  /** What members do when they start later than the first. It is dropped if the process exits. */
  readonly #starts: (() => void)[] = [];
  #startType: number | undefined;
  /** Incremented when the process exits. */
  #life = 0;
  /** The latest start or restart of the members. */
  #rollout: AgentScenario['start'];

  constructor(
    ctx: ModelContext,
    scenario: AgentScenario,
    library: ClientLibrary,
    servers: AgentServers,
    nodes: readonly string[],
  ) {
    this.#ctx = ctx;
    this.#scenario = scenario;
    this.#library = library;
    this.#nodes = nodes;
    this.#rollout = scenario.start;
    const { kind, count, process, writes } = scenario;
    const active = process?.election ? 1 : count;
    this.#members = kind === 'daemon' ? nodes.length : active;
    const options = (timeoutNs: number, to: readonly string[]) => ({
      name: `agent/${scenario.name}`,
      user: scenario.user,
      networkHost: library.ownHost(`agent/${scenario.name}`) ?? loadHost,
      qps: Infinity,
      burst: 1,
      timeoutNs,
      servers: to,
    });
    const {
      timeoutNs = Infinity,
      connections: connectionsMax,
      ignoresRetryAfter,
    } = scenario.client ?? {};
    const client = {
      ...options(timeoutNs, servers.apiAddresses),
      connectionsMax,
      ignoresRetryAfter,
    };
    this.#retries = scenario.client?.retries
      ? new RetryLoop(ctx, client.name, scenario.client)
      : null;
    this.#parts = library.cohort(client, this.#members, scenario.start !== undefined);
    const scraped = scenario.scrapeNs === 0 ? [] : servers.all;
    this.#scrapers = scraped.map((name) => library.client(options(SCRAPE_TIMEOUT_NS, [name])));
    this.#listType = ctx.sim.eventType(`agent/${scenario.name}/list`, (member) => {
      this.#list(member);
      ctx.sim.schedule(scenario.relistNs, this.#listType, member);
    });
    this.#scrapeType = ctx.sim.eventType(`agent/${scenario.name}/scrape`, (server) =>
      this.#scrape(server),
    );
    const hooks = {
      onActive: (preloaded: boolean) => this.#activate(preloaded),
      onInactive: () => this.#deactivate(),
    };
    const { clock } = servers;
    const startNs = scenario.start?.atNs;
    this.#process = process
      ? new OperatorProcess(library, process, { client, count, clock, startNs, ...hooks })
      : null;
    const send = (member: number, call: ApiCall, done: (code: number) => void) =>
      this.#send(member, call, ({ code }) => done(code));
    const isUp = (member: number) => this.#isUp(member);
    const writer = { name: scenario.name, members: this.#members, isUp, send };
    this.#writer = writes ? new AgentWriter(library, writes, writer) : null;
  }

  get replicas(): readonly OperatorReplicaState[] {
    return this.#process?.replicas ?? [];
  }

  initialLease(): Lease | null {
    return this.#process?.initialLease() ?? null;
  }

  /** Gives the agent's calls their targets, once the initial objects exist. */
  useObjects(world: LoadWorld): void {
    if (this.#scenario.calls === undefined || this.#members === 0) return;
    const replicas = {
      parts: this.#parts,
      count: this.#members,
      isUp: () => this.#isActive,
      send: this.#send.bind(this),
    };
    this.#calls = new AgentCalls(this.#ctx, this.#scenario, replicas, world);
  }

  start(): void {
    const { sim } = this.#ctx;
    const { name, start } = this.#scenario;
    accountForInformers(this.#ctx.metrics, name, () => this.#reflectors);
    if (start === undefined) this.#install(true);
    else if (start.atNs < sim.horizonNs) {
      const installType = sim.eventType(`agent/${name}/install`, () => this.#install(false));
      sim.scheduleAt(start.atNs, installType);
    }
  }

  /** If `preloaded`, the agent is already running: watches are open, and relists are staggered. */
  #install(preloaded: boolean): void {
    if (this.#members === 0 && this.#process !== null) return;
    const { relistNs, scrapeNs } = this.#scenario;
    if (!preloaded) this.#issueTokens();
    if (this.#process === null) this.#activate(preloaded);
    else this.#process.start(preloaded);
    this.#writer?.start();
    this.#calls?.start();
    for (const server of this.#scrapers.keys()) {
      const phaseNs = Math.floor(((server + 1) * scrapeNs) / (this.#scrapers.length + 1));
      this.#ctx.sim.schedule(phaseNs, this.#scrapeType, server);
    }
    if (relistNs === 0) return;
    // After a long warm-up, the memory of a relist must still be resident when measuring begins.
    const firstNs = Math.max(0, this.#ctx.metrics.options.warmupNs - RESIDENT_FOR_NS / 2);
    for (let member = 0; member < this.#members; member++) {
      const phaseNs = (firstNs + Math.floor((member * relistNs) / this.#members)) % relistNs;
      const delayNs = preloaded ? phaseNs : this.#startsInNs(member) + relistNs;
      this.#ctx.sim.schedule(delayNs, this.#listType, member);
    }
  }

  /** Members share their credentials, so the token of the latest pod stands for all. */
  #issueTokens(): void {
    const { tokens } = this.#library;
    const { name, start } = this.#scenario;
    const starts = start?.overNs ? this.#members : 1;
    for (let member = 0; tokens.isDated && member < starts; member++) {
      this.#atStartOf(member, () => tokens.podStarted(`agent/${name}`));
    }
  }

  #activate(preloaded: boolean): void {
    const { watches, lists, ownNodeOnly, ownPods } = this.#scenario;
    this.#isActive = true;
    this.#spreadRestart();
    if (!preloaded) for (const { client } of this.#parts) client.restart();
    const all = (watches ? lists : []).flatMap((resource) =>
      ownNodeOnly ? this.#onEachNode(resource) : this.#onCluster(resource),
    );
    if (watches) all.push(...this.#onIdleCrds());
    for (const reflector of this.#calls?.onActive() ?? []) all.push({ reflector, member: 0 });
    const watching = ownPods ? [...all, ...this.#onEachNode('pods')] : all;
    this.#reflectors = watching.map(({ reflector }) => reflector);
    for (const { reflector, member } of watching) {
      // A preloaded cache can exceed the memory limit, which ends the process.
      if (this.#isActive) this.#atStartOf(member, () => reflector.start(preloaded));
    }
    for (let member = 0; !preloaded && !watches && member < this.#members; member++) {
      this.#atStartOf(member, () => this.#list(member));
    }
  }

  /** The first start after `restartAt` is a rollout. Those after a crash are not. */
  #spreadRestart(): void {
    const { restartAtNs = Infinity, restartOverNs: overNs } = this.#scenario.process ?? {};
    const { nowNs } = this.#ctx.sim;
    if (overNs && nowNs >= restartAtNs && this.#rollout === this.#scenario.start)
      this.#rollout = { atNs: nowNs, overNs };
  }

  /** Time until a member's turn in the rollout; 0 once that has passed. */
  #startsInNs(member: number): number {
    const start = this.#rollout;
    if (start === undefined) return 0;
    const atNs = start.atNs + Math.floor((start.overNs * member) / Math.max(1, this.#members));
    return Math.max(0, atNs - this.#ctx.sim.nowNs);
  }

  #isUp(member: number): boolean {
    return this.#isActive && this.#startsInNs(member) === 0;
  }

  #atStartOf(member: number, act: () => void): void {
    const delayNs = this.#startsInNs(member);
    if (delayNs === 0) {
      act();
      return;
    }
    const { sim } = this.#ctx;
    this.#startType ??= sim.eventType(`agent/${this.#scenario.name}/start`, (index, life) => {
      if (life === this.#life) this.#starts[index]();
    });
    sim.schedule(delayNs, this.#startType, this.#starts.push(act) - 1, this.#life);
  }

  #deactivate(): void {
    this.#isActive = false;
    for (const reflector of this.#reflectors) reflector.end();
    this.#reflectors = [];
    this.#starts.length = 0;
    this.#life++;
    this.#retries?.clear();
    this.#writer?.onInactive();
    for (const { client } of this.#parts) client.stop();
  }

  #viewOf(resource: ResourceName): Pick<InformerOptions, 'encoding' | 'metadataOnly'> {
    const { encoding, metadataOnly } = this.#scenario;
    return {
      ...(encoding === undefined ? {} : { encoding }),
      ...(metadataOnly?.includes(resource) ? { metadataOnly: true } : {}),
    };
  }

  #informer(
    member: number,
    resource: ResourceName,
    options: InformerOptions,
    sink: ReflectorSink,
  ): Watching {
    const { consistency, pageSize = 0 } = this.#scenario;
    const consistentPages = consistency === 'consistent' ? pageSize : undefined;
    const all = changed(options, {
      consistentPages,
      replica: Math.floor(member / this.#parts.length),
      ...retriesOf(this.#scenario),
    });
    return {
      member,
      reflector: this.#library.reflector(this.#clientOf(member), resource, all, sink),
    };
  }

  /** Groups the members that use one API server and start together. */
  #groups(): { readonly member: number; readonly members: number }[] {
    const wavesMax = this.#rollout?.overNs ? WAVES_MAX : 1;
    return this.#parts.flatMap(({ members }, part) => {
      const waves = Math.max(1, Math.min(members, wavesMax));
      const before = (wave: number) => Math.floor((members * wave) / waves);
      return Array.from({ length: waves }, (_, wave) => ({
        member: part + before(wave) * this.#parts.length,
        members: before(wave + 1) - before(wave),
      }));
    });
  }

  #onCluster(resource: ResourceName): Watching[] {
    const sink = this.#observed(resource, 0, this.#sinkOf(resource));
    return this.#parts.map(({ members }, member) => {
      const startsInNs = (i: number): number => this.#startsInNs(member + i * this.#parts.length);
      const options = { members, startsInNs, ...this.#viewOf(resource) };
      return this.#informer(member, resource, options, member === 0 ? sink : NO_SINK);
    });
  }

  /** Its CRDs beyond those in `lists` have no objects, so their watches stay idle. */
  #onIdleCrds(): Watching[] {
    const { crds, lists } = this.#scenario;
    const idle = (crds?.count ?? 0) - lists.filter(isCustomResource).length;
    return (idle > 0 ? this.#groups() : []).map(({ member, members }) => {
      const options = { members: members * idle, namespace: 'kube-system', ...NO_OBJECT };
      return this.#informer(member, 'customresources', options, NO_SINK);
    });
  }

  #onEachNode(resource: ResourceName): Watching[] {
    const sink = this.#sinkOf(resource);
    return Array.from({ length: this.#members }, (_, member) => {
      const options = { fieldSelector: this.#ownNode(member), ...this.#viewOf(resource) };
      return this.#informer(member, resource, options, this.#observed(resource, member, sink));
    });
  }

  /**
   * Wraps `sink` to make writes on pod events. Only the first replica's cache memory is tracked.
   */
  #observed(resource: ResourceName, member: number, sink: ReflectorSink): ReflectorSink {
    const { metadataOnly } = this.#viewOf(resource);
    const cache = member === 0 ? this.#process?.cache(resource, metadataOnly) : undefined;
    const writer = resource === 'pods' ? this.#writer : null;
    if (cache === undefined && writer === null) return sink;
    return {
      replace: (items, version, preloaded, bundles) => {
        sink.replace(items, version, preloaded);
        cache?.replace(items, version, preloaded, bundles);
      },
      events: (events) => {
        sink.events(events);
        writer?.onPods(member, events);
        cache?.events(events);
      },
    };
  }

  #sinkOf(resource: ResourceName): ReflectorSink {
    const { enforceNs, assignsAddresses } = this.#scenario;
    if (resource === 'pods' && enforceNs < Infinity) return this.#policies();
    if (resource !== 'services' || !assignsAddresses) return NO_SINK;
    const assign = (object: KubeObject | null) => this.#assign(object as Service | null);
    return {
      replace: (services) => services.forEach(assign),
      events: (events) => {
        for (const { type, object } of events) if (type !== 'DELETED') assign(object);
      },
    };
  }

  /** Assigns a load balancer address. A failed patch is retried on the next list or event. */
  #assign(service: Service | null): void {
    if (service?.spec.type !== 'LoadBalancer' || service.status.loadBalancerReady) return;
    const { sim, metrics } = this.#ctx;
    const status = { loadBalancerReady: true };
    this.#clientOf(0).call(
      {
        verb: 'patch',
        resource: 'services',
        subresource: 'status',
        path: service.meta.path,
        mutate: (current) => ({ ...current, resourceVersion: 0, status }) as Service,
      },
      ({ code }) => {
        if (code !== 200) return;
        const taken = metrics.tally('wavetank_service_address_duration_seconds');
        taken.record(sim.nowNs - service.meta.createdNs);
      },
    );
  }

  /** Measures the time from a pod becoming Ready until the agent enforces its NetworkPolicies. */
  #policies(): ReflectorSink {
    const { enforceNs, name } = this.#scenario;
    const { sim, metrics } = this.#ctx;
    const latency = metrics.tally('wavetank_network_policy_programming_duration_seconds', {
      agent: name,
    });
    const ready = new Set<number>();
    return {
      replace: (pods) => {
        for (const pod of pods as readonly Pod[]) if (pod.status.ready) ready.add(pod.meta.uid);
      },
      events: (events) => {
        for (const { type, object } of events) {
          // A pod watch delivers only Pods.
          const pod = object as Pod | null;
          if (pod === null) continue;
          const { uid } = pod.meta;
          if (type === 'DELETED' || !pod.status.ready) ready.delete(uid);
          else if (!ready.has(uid)) {
            ready.add(uid);
            latency.record(sim.nowNs + enforceNs - pod.status.readySinceNs);
          }
        }
      },
    };
  }

  #scrape(server: number): void {
    const { isAbsent } = this.#library.transport.connections.ports[server].endpoint;
    if (this.#isActive && !isAbsent) this.#scrapers[server].call(SCRAPE, () => {});
    this.#ctx.sim.schedule(this.#scenario.scrapeNs, this.#scrapeType, server);
  }

  #clientOf(member: number): ApiClient {
    const { length } = this.#parts;
    return this.#library.replica(this.#parts[member % length].client, Math.floor(member / length));
  }

  #send(member: number, call: ApiCall, done: (result: ApiResult) => void): void {
    const client = this.#clientOf(member);
    if (this.#retries === null) client.call(call, done);
    else this.#retries.run((then) => client.call(call, then), done);
  }

  #ownNode(member: number): FieldSelector {
    return { field: 'spec.nodeName', value: this.#nodes[member % this.#nodes.length] };
  }

  #list(member: number): void {
    const { lists, consistency, ownNodeOnly, pageSize } = this.#scenario;
    for (const resource of this.#isUp(member) ? lists : []) {
      this.#listPages(member, {
        verb: 'list',
        resource,
        consistency,
        wantItems: false,
        ...this.#viewOf(resource),
        ...(ownNodeOnly ? { fieldSelector: this.#ownNode(member) } : {}),
        ...(pageSize === undefined ? {} : { limit: pageSize }),
      });
    }
  }

  #listPages(member: number, call: ApiCall): void {
    this.#send(member, call, ({ code, continueAt, resourceVersion }) => {
      if (code !== 200 || continueAt === 0 || !this.#isActive) return;
      this.#listPages(member, changed(call, { consistency: 'exact', continueAt, resourceVersion }));
    });
  }
}
