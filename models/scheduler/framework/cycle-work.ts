/**
 * Computes a scheduling cycle's CPU time from what the real plugins examine, not from what this
 * model recomputes. Per-node work is spread over the cycle's parallel workers. Merging their
 * results, and everything else, is serial.
 *
 * Sources: kubernetes/pkg/scheduler/schedule_one.go, framework/parallelize, plugins.
 */
import type { ClusterCache } from '../cache/cluster-cache.ts';
import type { NodeTable } from '../cache/node-table.ts';
import type { VolumeVisits } from '../plugins/volumes.ts';
import type { Decision } from './decision.ts';
import type { PodShape } from './pod-shape.ts';
import { F_FIT, F_POD_AFFINITY, F_SPREAD } from './verdict.ts';

/** CPU time, ns. */
export interface CycleCosts {
  /** Pop, snapshot, state of the cycle, assume, start of the binding cycle. */
  readonly cycleNs: number;
  /** A node, where the lists of the snapshot are made anew; serial. */
  readonly snapshotNodeNs: number;
  /** A claim in use, likewise; 0 where the snapshot follows claims by their changes. */
  readonly snapshotClaimNs: number;
  /** Plugins of PreFilter or of PreScore that look at the pod alone; serial. */
  readonly pointNs: number;
  /** Starting the workers of one pass over nodes, and waiting for the last; serial. */
  readonly passNs: number;
  /** A node examined: filters that compare a few fields. */
  readonly filterNodeNs: number;
  /** Matching required node affinity of one node. */
  readonly nodeAffinityNs: number;
  /** An extended resource of the pod on one node; huge pages, which cost less, count as one. */
  readonly extendedNodeNs: number;
  /** Filter of volumes on one node, each claim. */
  readonly volumeNodeNs: number;
  /** Each of the three kinds of `VolumeVisits`. */
  readonly mountedVolumeNs: number;
  readonly attachmentNs: number;
  readonly volumeVisitNs: number;
  /** Allocating the devices of one claim on one node. */
  readonly deviceNodeNs: number;
  /** A node scored by one plugin. */
  readonly scoreNodeNs: number;
  /** A node visited to count pods of one spread constraint. */
  readonly spreadNodeNs: number;
  /** A node removed by a filter: its status, under a lock. */
  readonly removedNodeNs: number;
  /** Filter or Score of InterPodAffinity on one node. */
  readonly podAffinityNs: number;
  /** A node visited for terms of pods. */
  readonly affinityNodeNs: number;
  /** A pod visited there, compared with one selector or term. */
  readonly podVisitNs: number;
  /** A pod passed over for its namespace by a spread constraint. */
  readonly podSkipNs: number;
  /** The same by a term of (anti-)affinity, which has a set of namespaces. */
  readonly termSkipNs: number;
  /** A pod or term that matches: noting its topology pair. */
  readonly matchNs: number;
  /** Merging one such note into the result; serial. */
  readonly mergeNs: number;
  /** Diagnosis of a pod that fits nowhere; serial. */
  readonly failNs: number;
  /** A candidate node of preemption. */
  readonly dryRunNodeNs: number;
  /** Each pod of that copy, and a look at its priority. */
  readonly dryRunCopyNs: number;
  /** A pod that is taken off it, or put back, filters included. */
  readonly dryRunPodNs: number;
  /** Such a pod compared with a PodDisruptionBudget of its namespace. */
  readonly budgetNs: number;
}

/** Extension points of a cycle, in their order. */
export const cyclePoints = ['PreFilter', 'Filter', 'PreScore', 'Score'] as const;
export const PRE_FILTER = 0;
export const FILTER = 1;
export const PRE_SCORE = 2;
export const SCORE = 3;
/** Goroutines of one pass over nodes: framework/parallelize `DefaultParallelism`. */
const PASS_WORKERS = 16;

export class CycleWork {
  readonly #costs: CycleCosts;
  /** Serial work before the first extension point. */
  #beforeNs = 0;
  serialNs = 0;
  parallelNs = 0;
  /**
   * Its part that takes no longer after an idle time: it reads the same for node after node, or
   * all pods, which no cache holds.
   */
  steadyNs = 0;
  /** What each extension point had of both. */
  readonly serialOf = new Float64Array(cyclePoints.length);
  readonly parallelOf = new Float64Array(cyclePoints.length);

  constructor(costs: CycleCosts) {
    this.#costs = costs;
  }

  /** backend/cache/cache.go `UpdateSnapshot`: some changes need `updateNodeInfoSnapshotList`. */
  begin(cache: ClusterCache): void {
    const { cycleNs, snapshotClaimNs, snapshotNodeNs } = this.#costs;
    this.#beforeNs = cycleNs;
    if (cache.termsChanged || (cache.claimsChanged && snapshotClaimNs > 0)) {
      this.#beforeNs += cache.table.order.length * snapshotNodeNs;
      this.#beforeNs += cache.volumes.users.size * snapshotClaimNs;
    }
    cache.snapshot();
    this.serialNs = this.#beforeNs;
    this.parallelNs = 0;
    this.steadyNs = 0;
    this.serialOf.fill(0);
    this.parallelOf.fill(0);
  }

  /** What was done since the end of the point before belongs to this one. */
  end(point: number): void {
    let serialNs = this.serialNs - this.#beforeNs;
    let { parallelNs } = this;
    for (let i = 0; i < point; i++) {
      serialNs -= this.serialOf[i];
      parallelNs -= this.parallelOf[i];
    }
    this.serialOf[point] = serialNs;
    this.parallelOf[point] = parallelNs;
  }

  /** PodTopologySpread and InterPodAffinity count pods; the others look at the pod. */
  preFilter(table: NodeTable, shape: PodShape): void {
    const costs = this.#costs;
    const nodes = table.order.length;
    this.serialNs += costs.pointNs;
    const { podAffinity, spreadFilter } = shape;
    if (spreadFilter !== null) {
      this.#visitForSpread(table, shape, spreadFilter.constraints, spreadFilter.constraints);
    }
    const antiNodes = table.nodesWithAntiAffinity;
    if (antiNodes > 0) {
      this.#pass(antiNodes);
      this.parallelNs += antiNodes * costs.affinityNodeNs;
      this.#steady(table.totalAntiAffinityPods * costs.termSkipNs);
      this.#merge(podAffinity.existingMatched);
    }
    if (podAffinity.requiredTerms > 0) {
      this.#pass(nodes);
      this.parallelNs += nodes * costs.affinityNodeNs;
      this.#steady(podAffinity.requiredTerms * this.#termNs(table, shape));
      this.#merge(podAffinity.ownMatched);
    }
  }

  filter(decision: Decision, shape: PodShape, visits: VolumeVisits | null, byPods: boolean): void {
    const costs = this.#costs;
    const { examined, removedBy } = decision;
    const { podClass } = shape;
    this.#pass(examined);
    this.parallelNs += (examined - decision.feasible) * costs.removedNodeNs;
    this.parallelNs += examined * costs.filterNodeNs;
    if (podClass.hasNodeSelector) this.parallelNs += examined * costs.nodeAffinityNs;
    // Later filters see what the earlier ones let through.
    let left = examined;
    for (let plugin = 1; plugin < F_FIT; plugin++) left -= removedBy[plugin];
    // noderesources/fit.go `fitsRequest` validates the name of each, by regular expressions.
    this.#steady(Math.max(0, left) * podClass.request.extended.length * costs.extendedNodeNs);
    left = Math.max(0, left - removedBy[F_FIT]);
    if (visits !== null) {
      this.parallelNs += left * costs.volumeNodeNs * podClass.request.claims.length;
      this.parallelNs += visits.mounted * costs.mountedVolumeNs;
      this.#steady(visits.attachments * costs.attachmentNs + visits.volumes * costs.volumeVisitNs);
    }
    for (let plugin = F_FIT + 1; plugin < F_SPREAD; plugin++) left -= removedBy[plugin];
    left = Math.max(0, left);
    if (shape.spreadFilter !== null) {
      this.parallelNs += left * costs.scoreNodeNs * shape.spreadFilter.constraints;
    }
    left = Math.max(0, left - removedBy[F_SPREAD]);
    if (byPods) this.parallelNs += left * costs.podAffinityNs;
    const claims = podClass.request.devices.length;
    if (claims > 0) {
      left = Math.max(0, left - removedBy[F_POD_AFFINITY]);
      this.parallelNs += left * claims * costs.deviceNodeNs;
    }
  }

  /** What PodTopologySpread and InterPodAffinity count before they score. */
  preScore(table: NodeTable, shape: PodShape): void {
    const costs = this.#costs;
    const { podAffinity, spreadScore } = shape;
    this.serialNs += costs.pointNs;
    if (spreadScore !== null) {
      // All nodes are looked at, but pods of a host are not counted for its own score.
      this.#visitForSpread(table, shape, spreadScore.constraints, spreadScore.countedConstraints);
    }
    const own = podAffinity.preferredTerms;
    const nodes = own > 0 ? table.order.length : table.nodesWithAffinity;
    if (nodes === 0) return;
    this.#pass(nodes);
    this.parallelNs += nodes * costs.affinityNodeNs;
    this.#steady(own * this.#termNs(table, shape) + table.totalAffinityPods * costs.termSkipNs);
    // Workers sum the scores of each node: interpodaffinity/scoring.go.
    this.#merge(podAffinity.scoreMatched, Math.min(nodes, podAffinity.scoreMatched));
  }

  score({ podClass, spreadScore }: PodShape, feasible: number, byPods: boolean): void {
    const costs = this.#costs;
    this.#pass(feasible);
    // TaintToleration, NodeResourcesFit, BalancedAllocation, ImageLocality; normalization is
    // another pass over the nodes.
    let plugins = podClass.isBestEffort ? 3 : 4;
    if (podClass.hasPreferredNodes) plugins++;
    if (spreadScore !== null) plugins += spreadScore.constraints;
    this.parallelNs += feasible * plugins * costs.scoreNodeNs;
    if (byPods) this.parallelNs += feasible * costs.podAffinityNs;
  }

  /** A score plugin of the library's user. */
  own(nodes: number, nodeNs: number = this.#costs.scoreNodeNs): void {
    this.parallelNs += nodes * nodeNs;
  }

  fail(): void {
    this.serialNs += this.#costs.failNs;
  }

  /** A candidate of preemption is copied with its pods; so many of them are taken off. */
  dryRun(pods: number, lifted: number): void {
    const { dryRunNodeNs, dryRunCopyNs, dryRunPodNs } = this.#costs;
    this.parallelNs += dryRunNodeNs + pods * dryRunCopyNs + lifted * dryRunPodNs;
  }

  /** One of these is put back, after a look at all budgets; `own` are of its namespace. */
  reprieve(budgets: number, own: number): void {
    const { budgetNs, dryRunPodNs, podSkipNs } = this.#costs;
    this.parallelNs += dryRunPodNs;
    this.#steady(own * budgetNs + (budgets - own) * podSkipNs);
  }

  #steady(workNs: number): void {
    this.parallelNs += workNs;
    this.steadyNs += workNs;
  }

  /** Workers are started for a pass, as many as have something to do. */
  #pass(nodes: number): void {
    this.serialNs += this.#costs.passNs * Math.min(1, nodes / PASS_WORKERS);
  }

  /** All nodes for each constraint, and their pods for those that count them here. */
  #visitForSpread(table: NodeTable, shape: PodShape, constraints: number, counted: number): void {
    const own = shape.group.space.pods;
    this.#pass(table.order.length);
    this.parallelNs += constraints * table.order.length * this.#costs.spreadNodeNs;
    this.#steady(counted * this.#lookNs(own, table.totalPods, this.#costs.podSkipNs));
  }

  /** All pods for one term of the pod. */
  #termNs(table: NodeTable, shape: PodShape): number {
    const own = shape.podAffinity.isOwnNamespaceOnly ? shape.group.space.pods : table.totalPods;
    return this.#lookNs(own, table.totalPods, this.#costs.termSkipNs);
  }

  #lookNs(visited: number, total: number, skipNs: number): number {
    return visited * this.#costs.podVisitNs + (total - visited) * skipNs;
  }

  /** Each match is noted with its topology pair by a worker, and merged by one. */
  #merge(matched: number, notes = matched): void {
    this.parallelNs += matched * this.#costs.matchNs;
    this.serialNs += notes * this.#costs.mergeNs;
  }
}
