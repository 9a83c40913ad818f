/**
 * Tracks which nodes are unneeded, and since when. A node is unneeded if its requests are low and
 * all its pods would fit elsewhere, together with those of the nodes found before it.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler: core/scaledown/planner/planner.go,
 * eligibility/eligibility.go, unneeded/nodes.go; FAQ.md "How does scale-down work?".
 *
 * Not modelled: the node annotation `scale-down-disabled`, recently evicted pods that are not
 * recreated yet, `scale-down-simulation-timeout`.
 */
import type { Level } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import { raiseOmission } from '../../spec/limits/index.ts';
import { isBeingDeleted, type Node } from '../../spec/objects/index.ts';
import type { AutoscalerScenario } from '../../spec/scenario/index.ts';
import type { ComponentProcess, Informer } from '../client-go/index.ts';
import type { SchedulingSimulation } from '../scheduler/index.ts';
import { afterEvicting, type DrainRules, isOfDaemonSet, podsToMove } from './drainability.ts';

/** --unremovable-node-recheck-timeout. */
const RECHECK_NS = 300e9;
/** --scale-down-unready-time. */
const UNREADY_NS = 1200e9;
const GPU = 'nvidia.com/gpu';

/** The modelled subset of simulator/cluster.go `UnremovableReason`. */
type Reason =
  | 'NotUnderutilized'
  | 'RecentlyUnremovable'
  | 'BlockedByPod'
  | 'NoPlaceToMovePods'
  | 'NotUnneededLongEnough'
  | 'NodeGroupMinSizeReached';

/** A scale-down candidate: a node whose group is above its minimum size. */
export interface RemovalCandidate {
  readonly node: Node;
  readonly group: string;
}

export interface UnneededNode extends RemovalCandidate {
  readonly sinceNs: number;
  /** Whether the node has no pods that need rescheduling. */
  readonly isEmpty: boolean;
}

export class UnneededNodes {
  readonly #ctx: ModelContext;
  readonly #process: ComponentProcess;
  readonly #scenario: AutoscalerScenario;
  readonly #simulation: SchedulingSimulation;
  readonly #budgets: Informer<'poddisruptionbudgets'>;
  #nodes = new Map<string, UnneededNode>();
  /** When each unremovable node will be checked again, by name. */
  readonly #recheckNs = new Map<string, number>();
  readonly #unneeded: Level;
  readonly #unremovable = new Map<Reason, { readonly level: Level; count: number }>();

  constructor(
    ctx: ModelContext,
    process: ComponentProcess,
    scenario: AutoscalerScenario,
    simulation: SchedulingSimulation,
    budgets: Informer<'poddisruptionbudgets'>,
  ) {
    this.#ctx = ctx;
    this.#process = process;
    this.#scenario = scenario;
    this.#simulation = simulation;
    this.#budgets = budgets;
    this.#unneeded = process.gauge('cluster_autoscaler_unneeded_nodes_count');
  }

  get rules(): DrainRules {
    return { ...this.#scenario, budgets: [...this.#budgets.values()] };
  }

  has(node: string): boolean {
    return this.#nodes.has(node);
  }

  /** Resets the time for which each node has been unneeded (planner.go `CleanUpUnneededNodes`). */
  clear(): void {
    this.#nodes = new Map();
  }

  /** Drops all state when the process exits. */
  forget(): void {
    this.clear();
    this.#recheckNs.clear();
  }

  /**
   * Recomputes the unneeded nodes (planner.go `UpdateClusterState`), allowing for nodes being
   * drained.
   */
  update(candidates: readonly RemovalCandidate[], draining: readonly string[]): void {
    for (const reason of this.#unremovable.values()) reason.count = 0;
    const found = new Map<string, UnneededNode>();
    if (this.#hasRoomFor(draining)) this.#categorize(this.#eligible(candidates), found);
    this.#simulation.restore();
    this.#nodes = found;
    this.#unneeded.set(this.#ctx.sim.nowNs, found.size);
  }

  /**
   * Returns the nodes that have been unneeded for long enough (unneeded/nodes.go `RemovableAt`).
   * `spare` is the number of nodes that each group has above its minimum.
   */
  removable(spare: Map<string, number>): UnneededNode[] {
    const { nowNs } = this.#ctx.sim;
    const removable: UnneededNode[] = [];
    for (const unneeded of this.#nodes.values()) {
      const { group, node, sinceNs } = unneeded;
      const isReady = node.status.conditions.ready === 'True';
      const waitNs = isReady ? this.#scenario.scaleDownUnneededNs : UNREADY_NS;
      const left = spare.get(group) ?? 0;
      if (sinceNs + waitNs >= nowNs) this.#count('NotUnneededLongEnough');
      else if (left <= 0) this.#count('NodeGroupMinSizeReached');
      else {
        spare.set(group, left - 1);
        removable.push(unneeded);
      }
    }
    for (const { count, level } of this.#unremovable.values()) level.set(nowNs, count);
    return removable;
  }

  /**
   * Reserves capacity for the pods of draining nodes, except terminating pods, which already have
   * replacements. If they do not fit, no other node is unneeded
   * (podlistprocessor/currently_drained_nodes.go).
   */
  #hasRoomFor(draining: readonly string[]): boolean {
    const rules = { skipSystemPods: false, skipLocalStorage: false, budgets: [] };
    return draining.every((name) => {
      const staying = this.#simulation.podsOn(name).filter((pod) => !isBeingDeleted(pod));
      const pods = podsToMove(staying, rules, this.#ctx.sim.nowNs);
      return typeof pods === 'string' || this.#simulation.moveAway(name, pods);
    });
  }

  /**
   * Returns the underutilized candidates: empty nodes first, then those that were unneeded in the
   * last scan (processors/scaledowncandidates).
   */
  #eligible(candidates: readonly RemovalCandidate[]): RemovalCandidate[] {
    const { nowNs } = this.#ctx.sim;
    const ranks: RemovalCandidate[][] = [[], [], []];
    for (const candidate of candidates) {
      const { name } = candidate.node.meta;
      if (this.#isBusyGpuNode(candidate.node)) raiseOmission(this.#ctx.metrics, 'gpu-scale-down');
      if (nowNs < (this.#recheckNs.get(name) ?? 0)) this.#count('RecentlyUnremovable');
      else if (this.#simulation.utilization(name) >= this.#scenario.scaleDownUtilization) {
        this.#count('NotUnderutilized');
      } else {
        const isEmpty = this.#simulation.podsOn(name).every(isOfDaemonSet);
        ranks[isEmpty ? 0 : this.#nodes.has(name) ? 1 : 2].push(candidate);
      }
    }
    return ranks.flat();
  }

  #isBusyGpuNode({ meta, status }: Node): boolean {
    return (
      status.allocatable.extended[GPU] > 0 &&
      !this.#simulation.podsOn(meta.name).every(isOfDaemonSet)
    );
  }

  #categorize(candidates: readonly RemovalCandidate[], found: Map<string, UnneededNode>): void {
    const { nowNs } = this.#ctx.sim;
    let { rules } = this;
    const limit = this.#limit();
    for (const { group, node } of candidates) {
      if (found.size >= limit) return;
      const { name } = node.meta;
      const pods = podsToMove(this.#simulation.podsOn(name), rules, nowNs);
      const isBlocked = typeof pods === 'string';
      if (isBlocked || !this.#simulation.moveAway(name, pods)) {
        this.#count(isBlocked ? 'BlockedByPod' : 'NoPlaceToMovePods');
        this.#recheckNs.set(name, nowNs + RECHECK_NS);
        continue;
      }
      this.#recheckNs.delete(name);
      if (pods.length > 0) rules = afterEvicting(pods, rules);
      const sinceNs = this.#nodes.get(name)?.sinceNs ?? nowNs;
      found.set(name, { group, node, sinceNs, isEmpty: pods.length === 0 });
    }
  }

  /** Caps the unneeded nodes at what could be removed in time (planner.go `unneededNodesLimit`). */
  #limit(): number {
    const { maxScaleDownParallelism, scaleDownUnneededNs, scanIntervalNs } = this.#scenario;
    const scans = Math.max(1, Math.floor(scaleDownUnneededNs / scanIntervalNs));
    return (
      maxScaleDownParallelism +
      Math.min(this.#nodes.size + maxScaleDownParallelism, maxScaleDownParallelism * scans)
    );
  }

  #count(reason: Reason): void {
    let known = this.#unremovable.get(reason);
    if (known === undefined) {
      const level = this.#process.gauge('cluster_autoscaler_unremovable_nodes_count', { reason });
      known = { level, count: 0 };
      this.#unremovable.set(reason, known);
    }
    known.count++;
  }
}
