/**
 * Models the cluster autoscaler. Each scan estimates the nodes that pending pods need and requests
 * the missing ones. Nodes that are unneeded for long enough are drained and removed. It does
 * nothing while too many nodes are unready.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler: core/static_autoscaler.go (10 s scan), with
 * autoscaler-process.ts, scan-trigger.ts, cluster-health.ts, node-estimate.ts, unneeded-nodes.ts,
 * soft-taints.ts and node-removal.ts. A requested node that does not exist yet counts as upcoming
 * capacity.
 *
 * Not modelled: expanders other than least-waste (the default since 1.33; ties go to the first
 * group), releasing machines that have not booted yet, its own CPU time.
 */
import type { Waitable } from '../../engine/core/index.ts';
import type { Counter } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import { isTerminal, type Lease, type Node, type Pod } from '../../spec/objects/index.ts';
import type { AutoscalerScenario, NodeGroupScenario } from '../../spec/scenario/index.ts';
import type { Informer, InformerFactory } from '../client-go/index.ts';
import { SchedulingSimulation } from '../scheduler/index.ts';
import { type AutoscalerPlace, AutoscalerProcess } from './autoscaler-process.ts';
import type { Cloud } from './cloud.ts';
import { isClusterHealthy, isZoneHealthy } from './cluster-health.ts';
import { PRIORITY_MIN } from './drainability.ts';
import {
  estimate,
  type NodeEstimate,
  type SpareInstances,
  wasteOf,
  withoutDaemonRequests,
} from './node-estimate.ts';
import { NodeRemovals } from './node-removal.ts';
import { ScanTrigger } from './scan-trigger.ts';
import { updateSoftTaints } from './soft-taints.ts';
import { type RemovalCandidate, UnneededNodes } from './unneeded-nodes.ts';

export interface AutoscalerOptions extends AutoscalerPlace {
  readonly cloud: Cloud;
  readonly groups: readonly NodeGroupScenario[];
  readonly machines: Machines;
  readonly version: string;
}

/** The cloud instances behind the node groups. */
export interface Machines {
  spare(group: string): readonly SpareInstances[];
  /** Returns the Node that a new instance would be once it is ready. */
  template(group: NodeGroupScenario, zone: string, name: string): Node;
  /** Launches an instance that boots in `bootNs`. Returns its name, or '' if none is available. */
  order(group: string, zone: string, bootNs: number): string;
  /** Terminates a node's instance. */
  release(node: string): void;
  /** Frees the name of a deleted Node for reuse, if its instance is also gone. */
  reuse(node: string): void;
}

const INDEX_NODE = 'nodeName';
/** Back-off after a failed scale-up (--initial- and --max-node-group-backoff-duration). */
const BACKOFF_FIRST_NS = 300e9;
const BACKOFF_MAX_NS = 1800e9;
/** --scale-down-delay-after-failure. */
const DELAY_AFTER_FAILURE_NS = 180e9;
/** --max-node-provision-time: how long a requested node counts as upcoming. */
const PROVISION_NS = 900e9;
/** --max-nodes-per-scaleup. */
const ORDER_MAX = 1000;
/**
 * Scale-up waits for more pods while all are this new (`unschedulablePodTimeBuffer`,
 * `unschedulablePodWithGpuTimeBuffer`).
 */
const NEW_POD_NS = 2e9;
const NEW_GPU_POD_NS = 30e9;
const GPU = 'nvidia.com/gpu';

interface Upcoming {
  readonly zone: string;
  /** When the instance finishes booting. */
  readonly bootsNs: number;
  /** When provisioning times out. */
  dueNs: number;
}

interface Group {
  readonly scenario: NodeGroupScenario;
  readonly min: number;
  readonly max: number;
  /** Nodes that were requested and are not ready yet, by name. */
  readonly upcoming: Map<string, Upcoming>;
  /** When the last scale-up times out; Infinity if none is in progress. */
  dueNs: number;
  /** The end of the scale-up back-off, and the number of consecutive failures. */
  backoffUntilNs: number;
  failures: number;
}

interface Order extends NodeEstimate {
  readonly group: Group;
  readonly waste: number;
}

export class ClusterAutoscaler {
  readonly #ctx: ModelContext;
  readonly #scenario: AutoscalerScenario;
  readonly #o: AutoscalerOptions;
  readonly #groups: Group[];
  readonly #factory: InformerFactory;
  readonly #main: AutoscalerProcess;
  readonly #pods: Informer<'pods'>;
  readonly #nodes: Informer<'nodes'>;
  readonly #daemonSets: Informer<'daemonsets'>;
  readonly #trigger: ScanTrigger;
  readonly #simulation: SchedulingSimulation;
  readonly #unneeded: UnneededNodes;
  readonly #removals: NodeRemovals;
  /** The end of the scale-down cool-down. */
  #cooldownUntilNs = 0;
  /** The nodes known at the last exit, used to detect deletions while the process was down. */
  readonly #lastSeen = new Set<string>();
  readonly #scaledUp: Counter;
  readonly #failedScaleUps: Counter;

  constructor(ctx: ModelContext, scenario: AutoscalerScenario, o: AutoscalerOptions) {
    this.#ctx = ctx;
    this.#scenario = scenario;
    this.#o = o;
    this.#groups = groupsOf(scenario, o.groups);
    this.#main = new AutoscalerProcess(ctx, o, (preloaded) => this.#factory.start(preloaded));
    const { client, process } = this.#main;
    process.onStop(() => this.#end());
    this.#factory = o.library.informers(client, null);
    this.#factory.onSynced(() => this.#begin());
    this.#pods = this.#factory.informer('pods');
    this.#pods.addIndex(INDEX_NODE, (pod) => pod.nodeName);
    const intervalNs = scenario.scanIntervalNs;
    this.#trigger = new ScanTrigger(ctx.sim, this.#pods, { version: o.version, intervalNs });
    this.#nodes = this.#factory.informer('nodes');
    this.#nodes.addHandlers({
      onAdd: (node) => this.#onNode(node),
      onUpdate: (node) => this.#onNode(node),
      onDelete: ({ meta }) => this.#onGone(meta.name),
    });
    this.#daemonSets = this.#factory.informer('daemonsets');
    this.#simulation = new SchedulingSimulation(
      ctx,
      'cluster-autoscaler',
      this.#factory,
      PRIORITY_MIN,
    );
    const budgets = this.#factory.informer('poddisruptionbudgets');
    this.#unneeded = new UnneededNodes(ctx, process, scenario, this.#simulation, budgets);
    this.#removals = new NodeRemovals(ctx, scenario, {
      client,
      process,
      cloud: o.cloud,
      podsOn: (node) => this.#pods.byIndex(INDEX_NODE, node),
      rules: () => this.#unneeded.rules,
      release: (node) => o.machines.release(node),
    });
    const { metrics } = ctx;
    this.#scaledUp = metrics.counter('cluster_autoscaler_scaled_up_nodes_total');
    this.#failedScaleUps = metrics.counter('cluster_autoscaler_failed_scale_ups_total');
  }

  initialLease(): Lease {
    return this.#main.initialLease();
  }

  start(preloaded: boolean): void {
    this.#main.start(preloaded);
  }

  #begin(): void {
    for (const name of this.#lastSeen) if (this.#nodes.get(name) === undefined) this.#onGone(name);
    this.#lastSeen.clear();
    // The timeout of unregistered nodes restarts with the process (clusterstate.go
    // `updateUnregisteredNodes`).
    for (const { upcoming } of this.#groups) {
      for (const [name, machine] of upcoming) {
        if (this.#nodes.get(name) === undefined) machine.dueNs = this.#ctx.sim.nowNs + PROVISION_NS;
      }
    }
    this.#simulation.start();
    this.#removals.cleanUp(this.#nodes.values());
    this.#main.process.spawn(this.#loop());
  }

  /** Drops in-memory state on exit. Only cloud state survives: booting and deleted instances. */
  #end(): void {
    for (const { meta } of this.#nodes.values()) this.#lastSeen.add(meta.name);
    this.#factory.stop();
    this.#simulation.stop();
    this.#trigger.forget();
    this.#unneeded.forget();
    this.#removals.abandon();
    this.#cooldownUntilNs = 0;
    for (const group of this.#groups) {
      group.dueNs = Infinity;
      group.backoffUntilNs = 0;
      group.failures = 0;
    }
  }

  *#loop(): Generator<number | Waitable, void, void> {
    for (;;) {
      yield this.#trigger.next();
      for (const group of this.#groups) {
        this.#checkOrder(group);
        if (group.upcoming.size > 0) yield* this.#removeUnregistered(group);
      }
      if (!this.#isHealthy()) this.#unneeded.clear();
      // As in `RunOnce`, skip scale-down if this scan scaled up or waits for more pods.
      else if (!(yield* this.#scaleUp())) yield* this.#scaleDown();
      yield* this.#main.writeStatus();
    }
  }

  /**
   * Ends a scale-up when its nodes are ready, or backs off on timeout (clusterstate.go
   * `updateScaleRequests`).
   */
  #checkOrder(group: Group): void {
    const { dueNs, upcoming } = group;
    if (dueNs === Infinity) return;
    const orderedNs = dueNs - PROVISION_NS;
    if (![...upcoming.values()].some((node) => node.dueNs > orderedNs)) group.failures = 0;
    else if (this.#ctx.sim.nowNs > dueNs) this.#backOff(group);
    else return;
    group.dueNs = Infinity;
  }

  /**
   * Deletes booted instances that did not register in time (static_autoscaler.go
   * `removeOldUnregisteredNodes`).
   */
  *#removeUnregistered(group: Group): Generator<number | Waitable, void, void> {
    const { cloud, machines } = this.#o;
    const { nowNs } = this.#ctx.sim;
    const zones = machines.spare(group.scenario.name).map(({ zone }) => zone);
    const overdue = [...group.upcoming]
      .filter(([name, { dueNs }]) => nowNs > dueNs && this.#nodes.get(name) === undefined)
      .filter(([, { bootsNs, zone }]) => nowNs > bootsNs && zones.includes(zone))
      .slice(0, Math.max(0, this.#sizeOf(group) - group.min));
    if (overdue.length === 0 || (yield* cloud.call('deleteInstance')) !== '') return;
    for (const [name] of overdue) {
      group.upcoming.delete(name);
      machines.release(name);
      // If the node registered during the call, its name stays taken until the Node is deleted.
      if (this.#nodes.get(name) === undefined) machines.reuse(name);
    }
  }

  #isHealthy(): boolean {
    const isGone = (name: string) => this.#removals.of(name) === 'gone';
    return isClusterHealthy(this.#nodes.values(), this.#ctx.sim.nowNs, isGone);
  }

  /** Stops counting a node as upcoming once it is ready and has no start-up taints. */
  #onNode(node: Node): void {
    if (node.status.conditions.ready !== 'True' || isTainted(node)) return;
    for (const group of this.#groups) group.upcoming.delete(node.meta.name);
  }

  #onGone(node: string): void {
    this.#removals.forget(node);
    const group = this.#groups.find(({ scenario }) => isOf(node, scenario));
    if (group === undefined) return;
    group.upcoming.delete(node);
    this.#o.machines.reuse(node);
  }

  *#scaleUp(): Generator<number | Waitable, boolean, void> {
    const plan = this.#plan();
    this.#simulation.takeBack();
    if (plan === null || plan === 'wait') return plan === 'wait';
    const { group, pods, zones } = plan;
    if ((yield* this.#o.cloud.call('createInstance')) !== '') {
      this.#backOff(group);
      return false;
    }
    group.dueNs = this.#ctx.sim.nowNs + PROVISION_NS;
    for (const zone of zones) {
      const bootNs = this.#o.cloud.bootNs();
      const name = this.#o.machines.order(group.scenario.name, zone, bootNs);
      if (name === '') continue;
      group.upcoming.set(name, { zone, bootsNs: this.#ctx.sim.nowNs + bootNs, dueNs: group.dueNs });
      this.#scaledUp.add();
    }
    this.#coolDown(this.#scenario.scaleDownDelayAfterAddNs);
    this.#trigger.onChange();
    this.#main.tell(pods, 'TriggeredScaleUp');
    return true;
  }

  /** Picks the least wasteful scale-up. If no group helps, records NotTriggerScaleUp events. */
  #plan(): Order | 'wait' | null {
    const waiting = [...this.#pods.byIndex(INDEX_NODE, '')]
      .filter((pod) => this.#needsNode(pod))
      .sort(
        (a, b) => b.spec.requests.cpuMilli - a.spec.requests.cpuMilli || a.meta.uid - b.meta.uid,
      );
    if (waiting.length === 0) return null;
    const { machines } = this.#o;
    const nodeOf = (group: NodeGroupScenario, zone: string, name: string) =>
      withoutDaemonRequests(machines.template(group, zone, name), this.#daemonSets.values());
    for (const { scenario, upcoming } of this.#groups) {
      for (const [name, { zone, dueNs }] of upcoming) {
        if (this.#ctx.sim.nowNs > dueNs) continue;
        this.#simulation.addNode(nodeOf(scenario, zone, `upcoming-${name}`), name);
      }
    }
    // Skip pods that already fit on existing or upcoming nodes.
    const pending = this.#simulation.withoutRoom(waiting);
    if (areAllNew(pending, this.#ctx.sim.nowNs)) return 'wait';
    let best: Order | null = null;
    for (const group of this.#groups) {
      const { scenario, max, backoffUntilNs } = group;
      if (this.#ctx.sim.nowNs < backoffUntilNs) continue;
      const needed = estimate(pending, this.#simulation, {
        spare: this.#spareOf(group),
        most: Math.min(max - this.#sizeOf(group), ORDER_MAX),
        template: (zone, nth) => nodeOf(scenario, zone, `template-for-${scenario.name}-${nth}`),
      });
      const { zones } = needed;
      if (zones.length === 0) continue;
      const waste = wasteOf(needed, machines.template(scenario, zones[0], scenario.name));
      if (best === null || waste < best.waste) best = { ...needed, group, waste };
    }
    if (best === null) this.#main.tell(pending, 'NotTriggerScaleUp');
    return best;
  }

  /**
   * Returns the group's spare capacity in healthy zones (orchestrator.go
   * `IsNodeGroupReadyToScaleUp`).
   */
  #spareOf({ scenario, upcoming }: Group): SpareInstances[] {
    const nodes = [...this.#nodes.values()].filter(
      ({ meta }) => isOf(meta.name, scenario) && this.#removals.of(meta.name) !== 'gone',
    );
    return this.#o.machines
      .spare(scenario.name)
      .filter(({ zone }) => isZoneHealthy(nodes, zone, (name) => upcoming.has(name)));
  }

  /** Whether a pod is unschedulable, not expendable and not nominated (utils/expendable.go). */
  #needsNode(pod: Pod): boolean {
    const { scheduled, nominatedNodeName } = pod.status;
    if (scheduled !== 'Unschedulable' || isTerminal(pod)) return false;
    return pod.spec.priority >= PRIORITY_MIN && this.#nodes.get(nominatedNodeName) === undefined;
  }

  /** Backs off a node group (exponential_backoff.go). Its three-hour reset is not modelled. */
  #backOff(group: Group): void {
    const waitNs = Math.min(BACKOFF_MAX_NS, BACKOFF_FIRST_NS * (1 << Math.min(group.failures, 10)));
    group.failures++;
    group.backoffUntilNs = this.#ctx.sim.nowNs + waitNs;
    this.#failedScaleUps.add();
  }

  /** Returns the group's size in the cloud, including upcoming nodes. */
  #sizeOf({ scenario, upcoming }: Group): number {
    let size = upcoming.size;
    for (const { meta } of this.#nodes.values()) {
      if (!isOf(meta.name, scenario) || upcoming.has(meta.name)) continue;
      if (this.#removals.of(meta.name) !== 'gone') size++;
    }
    return size;
  }

  *#scaleDown(): Generator<number | Waitable, void, void> {
    const candidates: RemovalCandidate[] = [];
    const spare = new Map<string, number>();
    for (const group of this.#groups) {
      const { min, scenario, upcoming } = group;
      let left = this.#sizeOf(group) - min;
      // processors/nodes/pre_filtering_processor.go GetScaleDownCandidates.
      if (left <= 0) continue;
      for (const node of this.#nodes.values()) {
        const { name } = node.meta;
        if (!isOf(name, scenario) || upcoming.has(name)) continue;
        const removal = this.#removals.of(name);
        if (removal === undefined) candidates.push({ node, group: scenario.name });
        else if (removal !== 'gone') left--;
      }
      spare.set(scenario.name, left);
    }
    this.#unneeded.update(candidates, this.#removals.draining);
    if (this.#ctx.sim.nowNs >= this.#cooldownUntilNs) yield* this.#remove(spare);
    yield* updateSoftTaints(this.#ctx.sim, this.#main.client, this.#nodes.values(), {
      isUnneeded: (name) => this.#unneeded.has(name),
      isRemoved: (name) => this.#removals.of(name) !== undefined,
    });
  }

  /** `spare`: how many nodes each group has above its minimum. */
  *#remove(spare: Map<string, number>): Generator<number | Waitable, void, void> {
    const chosen = this.#removals.crop(this.#unneeded.removable(spare));
    if (chosen.length === 0) return;
    if (yield* this.#removals.start(chosen)) this.#trigger.onChange();
    else this.#coolDown(DELAY_AFTER_FAILURE_NS);
  }

  /** Blocks scale-down for at least `delayNs` (`isScaleDownInCooldown`). */
  #coolDown(delayNs: number): void {
    this.#cooldownUntilNs = Math.max(this.#cooldownUntilNs, this.#ctx.sim.nowNs + delayNs);
  }
}

function groupsOf({ groups }: AutoscalerScenario, all: readonly NodeGroupScenario[]): Group[] {
  return groups.flatMap(({ group, min, max }) => {
    const scenario = all.find(({ name }) => name === group);
    const state = { upcoming: new Map(), dueNs: Infinity, backoffUntilNs: 0, failures: 0 };
    return scenario === undefined ? [] : [{ scenario, min, max, ...state }];
  });
}

/**
 * Whether all pending pods, or all GPU pods, are too new to scale up for (static_autoscaler.go
 * `allPodsAreNew`).
 */
function areAllNew(pods: readonly Pod[], nowNs: number): boolean {
  const areYounger = (some: readonly Pod[], ageNs: number) =>
    some.length > 0 && some.every(({ meta }) => meta.createdNs + ageNs > nowNs);
  const withGpu = pods.filter(({ spec }) => GPU in spec.requests.extended);
  return areYounger(pods, NEW_POD_NS) || areYounger(withGpu, NEW_GPU_POD_NS);
}

function isOf(name: string, group: NodeGroupScenario): boolean {
  if (group.names.includes(name)) return true;
  return name.startsWith(`${group.name}-`) && /^\d+$/.test(name.slice(group.name.length + 1));
}

/** Whether the node has a system taint, such as not-ready or uninitialized. */
function isTainted(node: Node): boolean {
  return node.spec.taints.some(
    ({ key }) => key.startsWith('node.kubernetes.io/') || key.startsWith('node.cloudprovider'),
  );
}
