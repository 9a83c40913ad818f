/**
 * Models DefaultPreemption, which chooses a node and the lower-priority pods to remove from it.
 *
 * For each candidate it removes pods, runs the filters and puts the pods back.
 *
 * Not modelled: extenders, and pods in Permit.
 *
 * Sources: kubernetes/pkg/scheduler/framework/preemption/preemption.go,
 * plugins/defaultpreemption/default_preemption.go, util/utils.go.
 */
import type { Stream } from '../../../engine/core/index.ts';
import {
  isBeingDeleted,
  matches,
  type Pod,
  type PodDisruptionBudget,
} from '../../../spec/objects/index.ts';
import type { ClusterCache } from '../cache/cluster-cache.ts';
import type { PodEntry } from '../cache/pod-entry.ts';
import type { Algorithm, Nominations } from './algorithm.ts';
import { CacheTrial, type EvictionTrial, ResourceTrial } from './preemption-trials.ts';
import { isResolvable } from './verdict.ts';

/** DefaultPreemptionArgs: minCandidateNodesPercentage, minCandidateNodesAbsolute. */
const CANDIDATES_PERCENTAGE = 10;
const CANDIDATES_MIN = 100;
const MAX_INT32 = 2147483647;

export interface PreemptionCandidate {
  readonly row: number;
  /** Most important first. */
  readonly victims: readonly Pod[];
  readonly violations: number;
}

export type PreemptionOutcome =
  | { readonly kind: 'nominated'; readonly candidate: PreemptionCandidate }
  /** Preemption cannot help. Any earlier nomination is cleared. */
  | { readonly kind: 'none'; readonly why: 'noVictims' | 'notHelpful' }
  /** The pod may not preempt, or its earlier victims are still terminating. */
  | { readonly kind: 'waits'; readonly why: 'never' | 'underWay' };

/** PodDisruptionBudgets by namespace. */
type Budgets = ReadonlyMap<string, readonly PodDisruptionBudget[]>;

export class Preemption {
  readonly #cache: ClusterCache;
  readonly #offsets: Stream;

  constructor(cache: ClusterCache, offsets: Stream) {
    this.#cache = cache;
    this.#offsets = offsets;
  }

  /** Tries preemption. Call right after `algorithm` found no node for the pod. */
  run(pod: Pod, algorithm: Algorithm, nominations: Nominations, nowNs: number): PreemptionOutcome {
    if (pod.spec.preemptionPolicy === 'Never') return { kind: 'waits', why: 'never' };
    if (!this.#isEligible(pod, algorithm)) return { kind: 'waits', why: 'underWay' };
    const { table } = this.#cache;
    const potential: number[] = [];
    for (const row of table.order.rows) {
      if (algorithm.wasExamined(row) && isResolvable(algorithm.verdicts[row])) potential.push(row);
    }
    if (potential.length === 0) return { kind: 'none', why: 'notHelpful' };
    const candidates = this.#dryRun(pod, algorithm, nominations, potential, nowNs);
    if (candidates.length === 0) return { kind: 'none', why: 'noVictims' };
    return { kind: 'nominated', candidate: pickCandidate(candidates, nowNs) };
  }

  /** default_preemption.go `PodEligibleToPreemptOthers`, `podTerminatingByPreemption`. */
  #isEligible(pod: Pod, algorithm: Algorithm): boolean {
    const row = this.#cache.table.rowOf.get(pod.status.nominatedNodeName);
    if (pod.status.nominatedNodeName === '' || row === undefined) return true;
    if (algorithm.wasExamined(row) && !isResolvable(algorithm.verdicts[row])) return true;
    for (const { pod: other } of this.#cache.table.pods[row]) {
      const isVictim = isBeingDeleted(other) && other.status.isPreempted;
      if (isVictim && other.spec.priority < pod.spec.priority) return false;
    }
    return true;
  }

  #dryRun(
    pod: Pod,
    algorithm: Algorithm,
    nominations: Nominations,
    potential: readonly number[],
    nowNs: number,
  ): PreemptionCandidate[] {
    const wanted = Math.min(
      potential.length,
      Math.max(CANDIDATES_MIN, Math.trunc((potential.length * CANDIDATES_PERCENTAGE) / 100)),
    );
    const offset = this.#offsets.below(potential.length);
    const budgets = byNamespace(this.#cache.budgets.values());
    // Read this once, because dry runs change the plugin state that it depends on.
    const onlyResources = algorithm.onlyResourcesMatter;
    const safe: PreemptionCandidate[] = [];
    const violating: PreemptionCandidate[] = [];
    for (let i = 0; i < potential.length; i++) {
      const row = potential[(offset + i) % potential.length];
      const { priority } = pod.spec;
      if (priority <= this.#cache.priorityMin) {
        // No victim can exist, but the real scheduler still scans the node's pods.
        algorithm.work.dryRun(this.#cache.table.pods[row].length, 0);
        continue;
      }
      const promised = nominations.on(row, priority, pod.meta.uid);
      const trial = () =>
        onlyResources && !promised.some(keepsOthersAway)
          ? this.#resourceTrial(pod, row, promised)
          : new CacheTrial(this.#cache, row, algorithm, promised);
      const candidate = this.#victimsOn(pod, algorithm, row, budgets, trial, nowNs);
      if (candidate === null) continue;
      (candidate.violations === 0 ? safe : violating).push(candidate);
      if (safe.length > 0 && safe.length + violating.length >= wanted) break;
    }
    return [...safe, ...violating];
  }

  #resourceTrial(pod: Pod, row: number, promised: readonly Pod[]): EvictionTrial {
    const cache = this.#cache;
    const requests = promised.map(({ spec }) => cache.requestOf(spec));
    return new ResourceTrial(cache.table, row, cache.requestOf(pod.spec), requests);
  }

  /** default_preemption.go `SelectVictimsOnNode`. */
  #victimsOn(
    pod: Pod,
    algorithm: Algorithm,
    row: number,
    budgets: Budgets,
    begin: () => EvictionTrial,
    nowNs: number,
  ): PreemptionCandidate | null {
    const { table } = this.#cache;
    const lower = table.pods[row].filter((e) => e.pod.spec.priority < pod.spec.priority);
    algorithm.work.dryRun(table.pods[row].length, lower.length);
    if (lower.length === 0) return null;
    const trial = begin();
    for (const entry of lower) trial.lift(entry);
    const victims: Pod[] = [];
    let violations = 0;
    const feasible = trial.fits();
    if (feasible) {
      lower.sort((a, b) => (isMoreImportant(a.pod, b.pod, nowNs) ? -1 : 1));
      const { violating, others } = splitByBudgets(lower, budgets);
      for (const entry of violating) if (!reprieve(entry, trial, victims)) violations++;
      for (const entry of others) reprieve(entry, trial, victims);
      for (const entry of lower) {
        algorithm.work.reprieve(this.#cache.budgets.size, budgetsOf(entry.pod, budgets).length);
      }
    }
    trial.end(lower);
    if (!feasible || victims.length === 0) return null;
    victims.sort((a, b) => (isMoreImportant(a, b, nowNs) ? -1 : 1));
    return { row, victims, violations };
  }
}

function keepsOthersAway({ spec }: Pod): boolean {
  return (spec.affinity?.antiRequired.length ?? 0) > 0;
}

/** Spares a potential victim and returns true if the preemptor fits with it on the node. */
function reprieve(entry: PodEntry, trial: EvictionTrial, victims: Pod[]): boolean {
  trial.putBack(entry);
  if (trial.fits()) return true;
  trial.lift(entry);
  victims.push(entry.pod);
  return false;
}

/** Orders by priority, then start time (util/utils.go `MoreImportantPod`), then uid. */
function isMoreImportant(a: Pod, b: Pod, nowNs: number): boolean {
  if (a.spec.priority !== b.spec.priority) return a.spec.priority > b.spec.priority;
  const startA = startOf(a, nowNs);
  const startB = startOf(b, nowNs);
  return startA === startB ? a.meta.uid < b.meta.uid : startA < startB;
}

/** A pod that has not started is taken to start now (util/utils.go `GetPodStartTime`). */
function startOf(pod: Pod, nowNs: number): number {
  return Number.isNaN(pod.status.startNs) ? nowNs : pod.status.startNs;
}

function byNamespace(all: Iterable<PodDisruptionBudget>): Budgets {
  const budgets = new Map<string, PodDisruptionBudget[]>();
  for (const budget of all) {
    const known = budgets.get(budget.meta.namespace);
    if (known === undefined) budgets.set(budget.meta.namespace, [budget]);
    else known.push(budget);
  }
  return budgets;
}

/** Returns the PDBs in the pod's namespace, or none if the pod has no labels. */
function budgetsOf({ meta }: Pod, budgets: Budgets): readonly PodDisruptionBudget[] {
  const own = budgets.get(meta.namespace);
  return own === undefined || Object.keys(meta.labels).length === 0 ? [] : own;
}

/** default_preemption.go `filterPodsWithPDBViolation`; entries by importance. */
function splitByBudgets(
  entries: readonly PodEntry[],
  budgets: Budgets,
): { violating: PodEntry[]; others: PodEntry[] } {
  if (budgets.size === 0) return { violating: [], others: [...entries] };
  const allowed = new Map<PodDisruptionBudget, number>();
  const violating: PodEntry[] = [];
  const others: PodEntry[] = [];
  for (const entry of entries) {
    const { labels, name } = entry.pod.meta;
    let violates = false;
    for (const budget of budgetsOf(entry.pod, budgets)) {
      if (!matches(budget.spec.selector, labels)) continue;
      // A pod that is already being disrupted does not use the budget again.
      if (budget.status.disruptedPods[name] !== undefined) continue;
      const left = (allowed.get(budget) ?? budget.status.disruptionsAllowed) - 1;
      allowed.set(budget, left);
      if (left < 0) violates = true;
    }
    (violates ? violating : others).push(entry);
  }
  return { violating, others };
}

/**
 * Picks a node; each criterion breaks the previous one's ties (preemption.go
 * `pickOneNodeForPreemption`).
 */
function pickCandidate(
  candidates: readonly PreemptionCandidate[],
  nowNs: number,
): PreemptionCandidate {
  const criteria: ((c: PreemptionCandidate) => number)[] = [
    (c) => -c.violations,
    (c) => -c.victims[0].spec.priority,
    (c) => -c.victims.reduce((sum, pod) => sum + pod.spec.priority + MAX_INT32 + 1, 0),
    (c) => -c.victims.length,
    (c) => earliestStart(c.victims, nowNs),
  ];
  let left = candidates;
  for (const criterion of criteria) {
    if (left.length === 1) break;
    let best = Number.NEGATIVE_INFINITY;
    for (const candidate of left) best = Math.max(best, criterion(candidate));
    left = left.filter((candidate) => criterion(candidate) === best);
  }
  return left[0];
}

/** Earliest start among the highest-priority victims (utils.go `GetEarliestPodStartTime`). */
function earliestStart(victims: readonly Pod[], nowNs: number): number {
  const highest = victims[0].spec.priority;
  let earliest = Number.POSITIVE_INFINITY;
  for (const pod of victims) {
    if (pod.spec.priority === highest) earliest = Math.min(earliest, startOf(pod, nowNs));
  }
  return earliest;
}
