/**
 * Models all nodes of a cluster: a pool of kubelets per node group and zone, their container
 * runtimes, their shared registry, and their kube-proxies.
 */
import { assert } from '../../engine/core/index.ts';
import { Apart, OTHERS } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ClusterWitness,
  type KubeObject,
  type Node,
  silentWitness,
  Uids,
} from '../../spec/objects/index.ts';
import type { NodeGroupScenario } from '../../spec/scenario/index.ts';
import type { Clock } from '../machine/index.ts';
import type { NodesOptions } from './api.ts';
import { DownloadShares } from './download-shares.ts';
import type { PressureSignal } from './evictions.ts';
import { PresentImages } from './image-store.ts';
import { KubeProxies } from './kube-proxies.ts';
import { Neighbours } from './neighbours.ts';
import { makeNode } from './node-objects.ts';
import { NodePool, type NodeState } from './node-pool.ts';
import { PodMetrics } from './pod-metrics.ts';
import type { CrashLoops } from './pod-worker.ts';
import { type ProxyCohort, type ProxyPool, proxyCohorts } from './proxy-cohorts.ts';
import { ServiceWatches } from './service-watches.ts';

export class Nodes {
  readonly pools: readonly NodePool[];
  readonly #ctx: ModelContext;
  readonly #witness: ClusterWitness;
  readonly #proxies = new Map<ProxyCohort, KubeProxies>();
  /** With the number that the pool's first node has among them. */
  readonly #proxiesOf = new Map<NodePool, { proxies: KubeProxies; first: number }>();
  /** By zone. */
  readonly #services = new Map<string, ServiceWatches>();
  /** Machines that are no more, until they are ordered again: nothing boots them. */
  readonly #givenBack = new Set<string>();
  readonly #downloads: DownloadShares;
  readonly #registryBytesPerSecond: number;
  readonly #rebooting = new Set<string>();
  /** Pool and member by node name; made when first asked for. */
  #places: Map<string, { readonly pool: NodePool; readonly member: number }> | null = null;

  constructor(ctx: ModelContext, groups: readonly NodeGroupScenario[], options: NodesOptions) {
    this.#ctx = ctx;
    this.#witness = options.witness ?? silentWitness;
    const metrics = new PodMetrics(ctx, this.#witness, options.version);
    this.#registryBytesPerSecond = Math.min(
      Infinity,
      ...groups.map(({ runtime }) => runtime.registryBytesPerSecond),
    );
    const downloads = new DownloadShares(
      ctx,
      'registry',
      groups.map(({ runtime }) => ({
        streamBytesPerSecond: runtime.layerBytesPerSecond,
        nodeBytesPerSecond: runtime.nodeBytesPerSecond,
      })),
      this.#registryBytesPerSecond,
    );
    this.#downloads = downloads;
    const layouts = groups.flatMap(layoutsOf);
    const cohorts = proxyCohorts(layouts);
    // An imported cluster has hundreds of groups, and each has the same thousands of images.
    const lists = new Set(groups.map(({ images }) => images));
    const images = new Map([...lists].map((list) => [list, new PresentImages(list)]));
    const apart = new Apart('wavetank_resource_', 'resource', options.thresholds ?? []);
    let firstMember = 0;
    this.pools = layouts.map((layout, i) => {
      const proxies = this.#addProxies(layout, cohorts[i], options);
      const { name, zone } = layout;
      const services = this.#services.get(zone) ?? new ServiceWatches(ctx, zone, options);
      this.#services.set(zone, services);
      const pool = new NodePool(ctx, name, {
        ...options,
        ...layout,
        measuredAs: apart.admits([`${name}/runtime`, `${name}/pull`]) ? name : `nodes/${OTHERS}`,
        firstMember,
        downloads,
        metrics,
        images: images.get(layout.group.images) ?? new PresentImages([]),
        onJoined: () => proxies?.joined(),
        onRebooted: () => proxies?.rebooted(),
        onWatching: (isFirst, preloaded) => services.add(isFirst, preloaded),
      });
      firstMember += layout.count;
      const first = cohorts[i].firstOf.get(layout) ?? 0;
      if (proxies !== null) this.#proxiesOf.set(pool, { proxies, first });
      return pool;
    });
  }

  /** What exists of nodes at the start; to be stored before `start(true)`. */
  initialObjects(): KubeObject[] {
    return this.pools.flatMap((pool) => pool.initialObjects());
  }

  start(preloaded: boolean): void {
    for (const pool of this.pools) pool.start(preloaded);
    for (const services of this.#services.values()) services.start();
    for (const proxies of this.#proxies.values()) proxies.start(preloaded);
  }

  get nodeNames(): string[] {
    return [...this.#index().keys()];
  }

  stateOf(node: string): NodeState {
    const { pool, member } = this.#place(node);
    return pool.stateOf(member);
  }

  /** Whether a cloud knows the machine: one that is down only while it reboots. */
  exists(node: string): boolean {
    if (this.stateOf(node) !== 'down') return true;
    return this.#rebooting.has(node) && !this.#givenBack.has(node);
  }

  setRebooting(node: string, isRebooting: boolean): void {
    if (isRebooting) this.#rebooting.add(node);
    else this.#rebooting.delete(node);
  }

  /** Host of the network that a node calls from. */
  networkHostOf(node: string): string {
    const { pool, member } = this.#place(node);
    return pool.networkHostOf(member);
  }

  /** The machine dies with its pods; nobody is told. */
  crash(node: string): void {
    const { pool, member } = this.#place(node);
    this.#witness.nodeLives(node, false);
    pool.crash(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodeCrash', node, '');
  }

  boot(node: string): void {
    if (this.#givenBack.has(node)) return;
    const { pool, member } = this.#place(node);
    this.#witness.nodeLives(node, true);
    pool.orders.withdraw(member);
    pool.boot(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodeBoot', node, '');
  }

  /** The kubelet dies alone: containers go on, and nobody reports of them. */
  killKubelet(node: string): void {
    const { pool, member } = this.#place(node);
    pool.killKubelet(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'exit', `kubelet/${node}`, 'killed');
  }

  /** The machine stands still, or its kubelet alone (`subject` says so); nobody is told. */
  pause(node: string, subject = node): void {
    const { pool, member } = this.#place(node);
    pool.pauses.begin(member);
    pool.leases.tellApart(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodePaused', subject, '');
  }

  resume(node: string, subject = node): void {
    const { pool, member } = this.#place(node);
    pool.pauses.end(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodeResumed', subject, '');
  }

  startKubelet(node: string): void {
    const { pool, member } = this.#place(node);
    pool.startKubelet(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'start', `kubelet/${node}`, '');
  }

  /** The kube-proxy of a node dies: its kernel keeps the rules that it has. */
  killProxy(node: string): void {
    const { pool, member } = this.#place(node);
    const own = this.#proxiesOf.get(pool);
    own?.proxies.kill(own.first + member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'exit', `kube-proxy/${node}`, 'killed');
  }

  startProxy(node: string): void {
    const { pool, member } = this.#place(node);
    const own = this.#proxiesOf.get(pool);
    own?.proxies.startAgain(own.first + member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'start', `kube-proxy/${node}`, '');
  }

  /** A clock of a node's own, which a fault has made. */
  followClock(node: string, clock: Clock): void {
    const { pool, member } = this.#place(node);
    pool.tokens.follow(member, clock);
    pool.leases.tellApart(member);
  }

  /** Something is true of this node alone: its heartbeats are its own from now on. */
  tellApart(node: string): void {
    const { pool, member } = this.#place(node);
    pool.leases.tellApart(member);
  }

  /** How many machines of a group may still be ordered, in each zone that is not lost. */
  spare(group: string): { readonly zone: string; readonly count: number }[] {
    return this.#poolsOf(group).map(({ zone, orders }) => ({ zone, count: orders.spare }));
  }

  /** A node of the group as it would be when it is ready; it is nowhere. */
  template(group: NodeGroupScenario, zone: string, name: string): Node {
    return makeNode(new Uids(), 0, group, { name, zone, images: {} }, null);
  }

  /** Orders a machine; its name, or '' where there is no more to have. */
  order(group: string, zone: string, delayNs: number): string {
    for (const pool of this.#poolsOf(group)) {
      const member = pool.zone === zone ? pool.orders.order(delayNs) : -1;
      if (member < 0) continue;
      this.#givenBack.delete(pool.nameOf(member));
      this.#witness.nodeLives(pool.nameOf(member), true);
      return pool.nameOf(member);
    }
    return '';
  }

  /** While a zone is lost no machine is to be had there. */
  setZone(zone: string, isLost: boolean): void {
    for (const pool of this.pools) if (pool.zone === zone) pool.joiner.setZone(isLost);
  }

  #poolsOf(group: string): NodePool[] {
    return this.pools.filter((pool) => pool.group.name === group && !pool.joiner.isZoneLost);
  }

  /** The machine of a node is given back, with all that runs on it; the API is not told. */
  release(node: string): void {
    const { pool, member } = this.#place(node);
    this.#witness.nodeLives(node, false);
    this.#givenBack.add(node);
    pool.crash(member);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodeReleased', node, '');
  }

  /** A machine that was given back, or has died, may be ordered again, under its old name. */
  reuse(node: string): void {
    const { pool, member } = this.#place(node);
    if (pool.stateOf(member) === 'down') pool.orders.release(member);
  }

  /** `isGone`: its status call hangs or fails as well, not only what takes locks. */
  hangRuntime(node: string, durationNs: number, isGone = false): void {
    const { pool, member } = this.#place(node);
    pool.hangRuntime(member, durationNs, isGone);
  }

  /** Others than pods take this part more of a node, or give it back where it is negative. */
  take(node: string, signal: PressureSignal, part: number): void {
    const { pool, member } = this.#place(node);
    pool.evictions.take(member, signal, part);
  }

  /** The network plugin of a node goes, or comes back. */
  setNetwork(node: string, isUp: boolean): void {
    const { pool, member } = this.#place(node);
    pool.joiner.setNetwork(member, isUp);
  }

  /** Containers of these pods crash, soon after each start, until they are removed. */
  addCrashes(crashes: CrashLoops): void {
    for (const pool of this.pools) pool.pods.addCrashes(crashes);
  }

  removeCrashes(crashes: CrashLoops): void {
    for (const pool of this.pools) pool.pods.removeCrashes(crashes);
  }

  /** Off: pulls of a node group ('': of all) fail; what is being fetched goes on. */
  setRegistry(available: boolean, group: string): void {
    for (const pool of this.pools) {
      if (group === '' || pool.group.name === group) pool.images.registryAvailable = available;
    }
  }

  /** What the registry gives to all nodes together, bytes a second; null: as in the scenario. */
  setRegistryBandwidth(bytesPerSecond: number | null): void {
    this.#downloads.setBandwidth(bytesPerSecond ?? this.#registryBytesPerSecond);
  }

  /** Those of a cohort are called after its first pool. */
  #addProxies(pool: ProxyPool, cohort: ProxyCohort, o: NodesOptions): KubeProxies | null {
    const { name, group, zone } = pool;
    if (group.kubeProxy.mode === 'none') return null;
    const proxies =
      this.#proxies.get(cohort) ??
      new KubeProxies(this.#ctx, name, this.#ctx.sim.stream(`${name}/proxies`), {
        ...o,
        zone,
        nodes: cohort.nodes,
        neighbours: cohort,
        scenario: group.kubeProxy,
        nodeName: group.names[0] ?? `${group.name}-0`,
      });
    this.#proxies.set(cohort, proxies);
    return proxies;
  }

  #place(node: string) {
    const place = this.#index().get(node);
    if (place === undefined) assert(false, `there is no node ${node}`);
    return place;
  }

  #index() {
    if (this.#places !== null) return this.#places;
    const places = new Map<string, { readonly pool: NodePool; readonly member: number }>();
    for (const pool of this.pools) {
      for (let member = 0; member < pool.count; member++) {
        places.set(pool.nameOf(member), { pool, member });
      }
    }
    this.#places = places;
    return places;
  }
}

/** A pool for each zone of a group, which takes its nodes in turn; `limits`: index of the group. */
function layoutsOf(group: NodeGroupScenario, limits: number) {
  const zones = group.zones.length === 0 ? [''] : group.zones;
  const step = zones.length;
  return zones.map((zone, first) => {
    const share = (nodes: number) => Math.max(0, Math.floor((nodes - first + step - 1) / step));
    const name = step === 1 ? `nodes/${group.name}` : `nodes/${group.name}/${zone}`;
    const present = share(group.count);
    const count = share(group.count + group.joining);
    const neighbours = new Neighbours(count);
    return { name, group, zone, first, step, count, present, limits, neighbours };
  });
}
