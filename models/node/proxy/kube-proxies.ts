/**
 * Models the kube-proxies of a cohort of nodes (pkg/proxy). They watch Services and EndpointSlices
 * and write changes to their node's kernel. Changes during a sync go into the next, which starts
 * minSyncPeriod after it ends (runner.BoundedFrequencyRunner) or, before 1.34, as soon as a change
 * finds a token. ipvs syncs every syncPeriod even without changes (the runner's longest interval);
 * iptables and nftables only check whether their rules were flushed.
 *
 * The proxies are identical, so one watch per API server represents all connected to it and is
 * charged for each. Syncs are simulated for a few strata, each a share of the nodes with its own
 * speed and timing. So every node's programming delay is counted without an event per node. With up
 * to 32 nodes, each node is a stratum.
 *
 * Not modelled: retries of failed syncs, endpoints by zone, the ServiceCIDR watch. Proxies of
 * crashed nodes keep running, and only relist after a boot. A joining node's proxy starts its watch
 * with the rest of its batch. All proxies see a change when those on one API server do.
 */
import { exp, mixUniform, normalQuantile, type Stream } from '../../../engine/core/index.ts';
import type { Tally } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import { NFTABLES_SINCE } from '../../../spec/limits/index.ts';
import {
  type EndpointSlice,
  type Service,
  silentWitness,
  type User,
} from '../../../spec/objects/index.ts';
import type { KubeProxyScenario } from '../../../spec/scenario/index.ts';
import {
  type ApiClient,
  type CohortPart,
  type InformerOptions,
  NO_SINK,
} from '../../client-go/index.ts';
import type { NodesOptions } from '../api.ts';
import type { CpuContention } from './cpu-contention.ts';
import { KilledProxies } from './killed-proxies.ts';
import { KnownEndpoints } from './known-endpoints.ts';
import { ProxyCosts, type SyncScope } from './proxy-costs.ts';
import { watchProxies } from './proxy-health.ts';
import { proxied, ServiceTable } from './proxy-tables.ts';

const STRATA_MAX = 32;
/** Syncs that may run without waiting for minSyncPeriod (kube-proxy's `burstSyncs`). */
const BURST = 2;
/** pkg/proxy/util FullSyncPeriod. */
const FULL_SYNC_NS = 3600e9;
/** The proxies of nodes that join within this interval share one list and watch. */
const JOIN_BATCH_NS = 5e9;

interface Stratum {
  /** Running proxies among the `size` nodes from index `first` (-1 if the nodes are unknown). */
  nodes: number;
  readonly size: number;
  readonly first: number;
  /** Log of the stratum's sync time relative to the median. */
  readonly slowness: number;
  /** Start time of the proxies. Earlier changes are not measured (`trackerStartTime`). */
  startedNs: number;
  /** Sequence number of the first change not yet written to the kernel. */
  cursor: number;
  /** Tokens in the sync runner's bucket at `tokensNs`. */
  tokens: number;
  tokensNs: number;
  /** Due time of the most recently set timer. */
  timerNs: number;
  /** Time of the last sync, from which the sync periods count. */
  lastRunNs: number;
  /** Time of the last full sync; -Infinity if the kernel has no rules yet. */
  lastFullNs: number;
  busy: boolean;
  /** A sync is planned, or its proxies wait for their first lists. */
  planned: boolean;
  syncs: number;
  /** Start time of the current sync. */
  sinceNs: number;
  until: number;
}

export interface KubeProxiesOptions extends NodesOptions {
  readonly scenario: KubeProxyScenario;
  readonly zone: string;
  /** Nodes whose proxies run at the start. */
  readonly nodes: number;
  /** The Node that the proxies watch, as a representative of all their nodes. */
  readonly nodeName: string;
  /** Notified when a sync takes or frees a core on the nodes. */
  readonly neighbours: Pick<CpuContention, 'sync'>;
}

export class KubeProxies {
  readonly table = new ServiceTable();
  readonly #ctx: ModelContext;
  readonly #o: KubeProxiesOptions;
  readonly #costs: ProxyCosts;
  /** One client per API server. Only the first client's watches update the table. */
  readonly #parts: readonly CohortPart[];
  readonly #stream: number;
  readonly #strata: Stratum[];
  readonly #spread: number;
  readonly #runType: number;
  readonly #timerType: number;
  readonly #endType: number;
  readonly #joinType: number;
  readonly #rebootType: number;
  readonly #resyncType: number;
  readonly #sync: Tally;
  readonly #programming: Tally;
  /** First-packet latency of a new connection, recorded per node at each sync. */
  readonly #firstPacket: Tally;
  readonly #known: KnownEndpoints;
  readonly #lone: KilledProxies;
  /** Stratum index of each restarted proxy, by node. */
  readonly #own = new Map<number, number>();
  #joining = 0;
  #rebooted = 0;
  #rebootBatches = 0;

  constructor(ctx: ModelContext, name: string, stream: Stream, o: KubeProxiesOptions) {
    const { sim, metrics, constants } = ctx;
    const { scenario, nodes } = o;
    this.#ctx = ctx;
    this.#o = o;
    this.#costs = new ProxyCosts(constants, scenario);
    this.#stream = stream.u32();
    // Half of the variance is between nodes, and half between syncs.
    this.#spread = constants.get('kubeproxy.spread') * Math.sqrt(0.5);
    this.#strata = this.#makeStrata(nodes);
    watchProxies(metrics, this.table, this.#strata);
    const clientOptions = {
      name: `kube-proxy/${name}`,
      user: PROXY,
      networkHost: o.networkHostOf?.(o.zone, '') ?? `nodes@${o.zone}`,
      servers: o.servers,
      qps: scenario.qps,
      burst: scenario.burst,
      timeoutNs: Number.POSITIVE_INFINITY,
    };
    // An initially empty pool still needs clients for nodes that join later.
    this.#parts = o.library.cohort(clientOptions, nodes === 0 ? STRATA_MAX : nodes);
    this.#sync = metrics.tally(
      'kubeproxy_sync_proxy_rules_duration_seconds',
      {},
      { buckets: SYNC_BUCKETS },
    );
    this.#programming = metrics.tally(
      'kubeproxy_network_programming_duration_seconds',
      {},
      { buckets: PROGRAMMING_BUCKETS },
    );
    this.#firstPacket = metrics.tally('wavetank_kubeproxy_first_packet_duration_seconds');
    this.#lone = new KilledProxies({
      witness: o.witness ?? silentWitness,
      list: (onListed) => this.#watch(this.#nextClient, {}, false, onListed),
      began: (member) => {
        const index = this.#addStratum(1, member);
        this.#own.set(member, index);
        this.#begin(index);
      },
    });
    this.#known = new KnownEndpoints(o.witness, this.#lone);
    this.#known.add(nodes);
    this.#runType = sim.eventType(`${name}/proxyRun`, (stratum) => this.#run(stratum));
    this.#timerType = sim.eventType(`${name}/proxyTimer`, (index) => {
      // Ignore a stale timer: each sync resets it.
      if (sim.nowNs === this.#strata[index].lastRunNs + scenario.minSyncPeriodNs) this.#plan(index);
    });
    this.#endType = sim.eventType(`${name}/proxySynced`, (stratum) => this.#end(stratum));
    this.#resyncType = sim.eventType(`${name}/proxyResync`, (stratum) => this.#resync(stratum));
    this.#joinType = sim.eventType(`${name}/proxyJoin`, () => this.#joinBatch());
    this.#rebootType = sim.eventType(`${name}/proxyReboot`, () => this.#rebootBatch());
  }

  start(preloaded: boolean): void {
    const { library, nodes, nodeName, heartbeatCohort: reopened } = this.#o;
    if (nodes === 0) return;
    const [first, ...others] = this.#parts;
    this.#inform(first, preloaded, () => this.#onSynced(preloaded && this.#ctx.sim.nowNs === 0));
    const fieldSelector = { field: 'metadata.name', value: nodeName } as const;
    for (const { client, members } of others) {
      this.#watch(client, { members, reopened }, preloaded, () => {});
      const options = { members, reopened, fieldSelector };
      library.reflector(client, 'nodes', options, NO_SINK).start(preloaded);
    }
  }

  /** Starts the informers that update the service table. */
  #inform({ client, members }: CohortPart, preloaded: boolean, onSynced: () => void): void {
    const { library, nodeName, version, heartbeatCohort: reopened } = this.#o;
    const informers = library.informers(client, null);
    const o = { members, reopened };
    informers.informer('services', proxied('services', version, o)).addHandlers({
      onAdd: (service) => this.#onService(service, false),
      onUpdate: (service) => this.#onService(service, false),
      onDelete: (service) => this.#onService(service, true),
    });
    informers.informer('endpointslices', proxied('endpointslices', version, o)).addHandlers({
      onAdd: (slice) => this.#onSlice(slice, false),
      onUpdate: (slice) => this.#onSlice(slice, false),
      onDelete: (slice) => this.#onSlice(slice, true),
    });
    const fieldSelector = { field: 'metadata.name', value: nodeName } as const;
    informers.informer('nodes', { ...o, fieldSelector });
    informers.onSynced(onSynced);
    informers.start(preloaded);
  }

  /** Starts the proxy of a new node with the next batch. */
  joined(): void {
    if (this.#joining++ === 0) this.#ctx.sim.schedule(JOIN_BATCH_NS, this.#joinType);
  }

  /** Relists for the proxy of a rebooted node with the next batch. */
  rebooted(): void {
    if (this.#rebooted++ === 0) this.#ctx.sim.schedule(JOIN_BATCH_NS, this.#rebootType);
  }

  /** Kills a node's proxy. The kernel keeps its rules. */
  kill(member: number): void {
    const index = this.#stratumOf(member);
    if (index < 0) return;
    if (!this.#lone.isAway(member)) this.#strata[index].nodes--;
    this.#lone.kill(member);
  }

  startAgain(member: number): void {
    this.#lone.start(member);
  }

  /** Returns a node's stratum, or -1 if it has not joined. Nodes fill strata in join order. */
  #stratumOf(member: number): number {
    let before = 0;
    const own = this.#own.get(member);
    if (own !== undefined) return own;
    return this.#strata.findIndex(({ size }) => {
      before += size;
      return member < before;
    });
  }

  /** Lists and watches only to generate API load. Returns a function that stops the watches. */
  #watch(client: ApiClient, o: InformerOptions, preloaded: boolean, onListed: () => void) {
    const missing = new Set(['services', 'endpointslices'] as const);
    const watches = [...missing].map((resource) => {
      const replace = () => {
        if (missing.delete(resource) && missing.size === 0) onListed();
      };
      const options = proxied(resource, this.#o.version, o);
      return this.#o.library.reflector(client, resource, options, { ...NO_SINK, replace });
    });
    for (const watch of watches) watch.start(preloaded);
    return () => {
      for (const watch of watches) watch.stop();
    };
  }

  /** New proxies write no rules until both lists arrive (proxier.go `OnEndpointSlicesSynced`). */
  #joinBatch(): void {
    const client = this.#nextClient;
    const members = this.#joining;
    this.#joining = 0;
    const index = this.#addStratum(members);
    const begin = () => {
      this.#known.add(members);
      this.#begin(index);
    };
    // If a node group starts empty, its first kube-proxies fill the shared table of Services.
    if (index === 0) this.#inform({ client, members }, false, begin);
    else this.#watch(client, { members, reopened: this.#o.heartbeatCohort }, false, begin);
  }

  /** Rebooted proxies only relist, because the shared watches still count them. */
  #rebootBatch(): void {
    const members = this.#rebooted;
    this.#rebooted = 0;
    const { client } = this.#parts[this.#rebootBatches++ % this.#parts.length];
    for (const resource of ['services', 'endpointslices'] as const) {
      const options = proxied(resource, this.#o.version, { members, listsOnce: true });
      this.#o.library.reflector(client, resource, options, NO_SINK).start(false);
    }
  }

  /** Assigns starting proxies to API servers round-robin. */
  get #nextClient(): ApiClient {
    return this.#parts[this.#strata.length % this.#parts.length].client;
  }

  /** Adds a stratum of starting proxies. Their first sync is always a full sync. */
  #addStratum(members: number, first = -1): number {
    const stratum = this.#makeStratum(first, members, 0);
    stratum.cursor = this.table.first;
    return this.#strata.push(stratum) - 1;
  }

  #begin(index: number): void {
    const { sim } = this.#ctx;
    this.#strata[index].startedNs = sim.nowNs;
    this.#strata[index].lastRunNs = sim.nowNs;
    sim.schedule(0, this.#runType, index);
    this.#startResyncs(index);
  }

  #makeStrata(nodes: number): Stratum[] {
    const count = Math.min(nodes, STRATA_MAX);
    return Array.from({ length: count }, (_, i) => {
      const first = Math.floor((nodes * i) / count);
      const share = Math.floor((nodes * (i + 1)) / count) - first;
      // Speeds are evenly spaced quantiles, so they do not depend on the seed.
      return this.#makeStratum(first, share, normalQuantile((i + 0.5) / count));
    });
  }

  #makeStratum(first: number, nodes: number, normal: number): Stratum {
    return {
      nodes,
      size: nodes,
      first,
      slowness: this.#spread * normal,
      // Excludes initial Services: a new controller leader uses their creation as trigger time.
      startedNs: 0,
      cursor: 0,
      tokens: BURST,
      tokensNs: 0,
      timerNs: 0,
      lastRunNs: Number.NEGATIVE_INFINITY,
      lastFullNs: Number.NEGATIVE_INFINITY,
      busy: false,
      planned: true,
      syncs: 0,
      sinceNs: 0,
      until: 0,
    };
  }

  #onService(service: Service, isGone: boolean): void {
    this.table.onService(service, isGone);
    this.#changed();
  }

  #onSlice(slice: EndpointSlice, isGone: boolean): void {
    this.#known.onSlice(slice, isGone);
    this.table.onSlice(slice, isGone, this.#ctx.sim.nowNs);
    this.#changed();
  }

  /** Called when the initial proxies have listed. `isWritten`: their rules are already in place. */
  #onSynced(isWritten: boolean): void {
    const { nowNs } = this.#ctx.sim;
    const first = this.#strata.slice(0, Math.min(this.#o.nodes, STRATA_MAX));
    for (const [i, stratum] of first.entries()) {
      stratum.planned = false;
      if (!isWritten) continue;
      stratum.cursor = this.table.next;
      stratum.lastFullNs = nowNs - Math.floor(this.#draw(i, 0) * FULL_SYNC_NS);
      stratum.lastRunNs = nowNs - Math.floor(this.#draw(i, 0) * this.#o.scenario.syncPeriodNs);
    }
    for (let i = 0; i < first.length; i++) this.#startResyncs(i);
    if (isWritten) this.table.forget(this.table.next);
    this.#changed();
  }

  #changed(): void {
    for (let i = 0; i < this.#strata.length; i++) this.#plan(i);
  }

  /**
   * Schedules a sync minSyncPeriod after the last. Before 1.34, it runs at once if a token is
   * available (async `tryRun`).
   */
  #plan(index: number): void {
    const stratum = this.#strata[index];
    if (stratum.busy || stratum.planned || stratum.cursor >= this.table.next) return;
    if (stratum.nodes === 0) return;
    const { sim } = this.#ctx;
    const { minSyncPeriodNs, coolsDown } = this.#o.scenario;
    const period = Math.max(1, minSyncPeriodNs);
    const dueNs = Math.max(sim.nowNs, stratum.lastRunNs + period);
    const elapsedNs = sim.nowNs - stratum.tokensNs;
    stratum.tokens = Math.min(BURST, stratum.tokens + elapsedNs / period);
    stratum.tokensNs = sim.nowNs;
    if (coolsDown || stratum.tokens >= 1) {
      if (!coolsDown) stratum.tokens -= 1;
      stratum.planned = true;
      sim.scheduleAt(coolsDown ? dueNs : sim.nowNs, this.#runType, index);
    } else if (stratum.timerNs !== dueNs) {
      stratum.timerNs = dueNs;
      sim.scheduleAt(dueNs, this.#timerType, index);
    }
  }

  #startResyncs(index: number): void {
    const { mode, syncPeriodNs } = this.#o.scenario;
    if (mode !== 'ipvs') return;
    const { sim } = this.#ctx;
    const dueNs = this.#strata[index].lastRunNs + syncPeriodNs;
    sim.scheduleAt(Math.max(dueNs, sim.nowNs + 1), this.#resyncType, index);
  }

  /** Forces a sync if none has run for syncPeriod (ipvs only). */
  #resync(index: number): void {
    const stratum = this.#strata[index];
    if (stratum.nodes === 0) return;
    const { sim } = this.#ctx;
    const { syncPeriodNs } = this.#o.scenario;
    let dueNs = stratum.lastRunNs + syncPeriodNs;
    if (sim.nowNs >= dueNs) {
      dueNs = sim.nowNs + syncPeriodNs;
      if (!stratum.busy && !stratum.planned) {
        stratum.planned = true;
        sim.schedule(0, this.#runType, index);
      }
    }
    sim.scheduleAt(dueNs, this.#resyncType, index);
  }

  #run(index: number): void {
    const stratum = this.#strata[index];
    const { nowNs } = this.#ctx.sim;
    stratum.planned = false;
    if (stratum.nodes === 0) return;
    stratum.busy = true;
    stratum.lastRunNs = nowNs;
    stratum.sinceNs = nowNs;
    stratum.syncs++;
    stratum.until = this.table.next;
    const scope = this.#scopeOf(stratum);
    if (typeof scope === 'string') stratum.lastFullNs = nowNs;
    const usualNs = this.#costs.syncNs(this.table.size, scope);
    const noise = this.#spread * normalQuantile(this.#draw(index, stratum.syncs));
    const durationNs = Math.round(usualNs * exp(stratum.slowness + noise));
    this.#ctx.sim.schedule(durationNs, this.#endType, index);
    this.#takeCores(stratum);
  }

  #scopeOf({ lastFullNs, cursor, until }: Stratum): SyncScope {
    if (lastFullNs === Number.NEGATIVE_INFINITY) return 'first';
    // The alpha version of this mode has no partial sync.
    const { scenario, library } = this.#o;
    if (scenario.mode === 'nftables' && library.minor < NFTABLES_SINCE.beta) return 'full';
    const isDue = this.#ctx.sim.nowNs - lastFullNs >= FULL_SYNC_NS;
    if (isDue && this.#costs.rewritesHourly(this.table.size)) return 'full';
    return this.table.between(cursor, until).changed;
  }

  #takeCores({ first, size, busy }: Stratum): void {
    if (first >= 0) this.#o.neighbours.sync(first, first + size, busy);
  }

  #end(index: number): void {
    const stratum = this.#strata[index];
    const { nodes } = stratum;
    stratum.busy = false;
    this.#takeCores(stratum);
    // The stratum's last proxy was killed during the sync.
    if (nodes === 0) return;
    const { nowNs } = this.#ctx.sim;
    stratum.lastRunNs = nowNs;
    this.#sync.recordMany(nowNs - stratum.sinceNs, nodes);
    this.#firstPacket.recordMany(this.#costs.firstPacketNs(this.table.size.services), nodes);
    const { triggersNs } = this.table.between(stratum.cursor, stratum.until);
    for (const triggerNs of triggersNs) {
      if (triggerNs <= stratum.startedNs) continue;
      this.#programming.recordMany(Math.max(0, nowNs - triggerNs), nodes);
    }
    stratum.cursor = stratum.until;
    let oldest = stratum.cursor;
    for (const other of this.#strata) {
      if (other.nodes > 0) oldest = Math.min(oldest, other.cursor);
    }
    this.table.forget(oldest);
    this.#plan(index);
  }

  #draw(stratum: number, counter: number): number {
    return mixUniform(this.#stream, stratum, counter);
  }
}

/** kube-proxy's identity under kubeadm: a DaemonSet with its own service account. */
const PROXY: User = {
  name: 'system:serviceaccount:kube-system:kube-proxy',
  groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system'],
  agent: 'kube-proxy',
  authentication: 'serviceAccountToken',
};

/** pkg/proxy/metrics: ExponentialBuckets(0.001, 2, 15). */
const SYNC_BUCKETS: readonly number[] = [
  0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048, 4.096, 8.192,
  16.384,
];
/** 0.25, 0.5, then every second to 59, every 5 s to 115, every 30 s to 300. */
const PROGRAMMING_BUCKETS: readonly number[] = [
  0.25,
  0.5,
  ...Array.from({ length: 59 }, (_, i) => i + 1),
  ...Array.from({ length: 12 }, (_, i) => 60 + 5 * i),
  ...Array.from({ length: 7 }, (_, i) => 120 + 30 * i),
];
