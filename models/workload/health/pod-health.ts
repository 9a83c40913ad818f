/**
 * Records whether each workload's desired pods serve. A workload is ill from when it loses a pod
 * that nobody deleted until it has as many again, and while it waits for overdue pods. Pods that a
 * rollout, a scale-up or a drain starts within their deadline are ordinary.
 */

import { DOUBLE_ZERO } from '../../../engine/core/index.ts';
import {
  type HealthReading,
  HealthTrack,
  type HealthWindow,
  LOST_SHARE_MAX,
  type RunHealth,
  WORK_DEADLINE_NS,
  worstHealthFirst,
} from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { BenchmarkPods } from '../accounts/benchmark-pods.ts';

/** Workloads that are reported by name. If more are ill, one signal covers all workloads. */
const NAMED_MAX = 3;
/** A few pods may start this much too late: the SLO for pod start-up is a p99. */
const TAIL_NS = 30e9;

/** A workload, or all pods without one. */
export interface PodOwner {
  readonly name: string;
  readonly namespace: string;
  readonly wanted: number;
  /** Pods that the API reports as ready. */
  readonly ready: number;
  readonly isRolling: boolean;
  /** Its pods end by design. */
  readonly isBatch: boolean;
  readonly isGone: boolean;
  /** Whether its controller is late in creating pods. */
  owesOverduePods(nowNs: number): boolean;
}

/** `retired`: deleted with its node by the autoscaler, or ended by design. */
export type StopCause = 'node' | 'exit' | 'deletion' | 'retired';

export class ServingGroup {
  readonly owner: PodOwner;
  wanted = 0;
  serving = 0;
  /** Endpoints of its serving pods, summed over nodes. */
  routed = 0;
  /** The pods that served before it lost one; 0 once it has recovered. */
  target = 0;
  isLate = false;
  hasServed = false;
  /** When it began to lack pods, or last gained one. */
  progressNs = 0;
  /** The pods that it lacks while it is ill, and the most that it ever lacked. */
  lacking = DOUBLE_ZERO;
  lackingMax = 0;
  track: HealthTrack | null = null;

  constructor(owner: PodOwner) {
    this.owner = owner;
  }
}

/** While pods are late anyway, each short workload delays the next search for more by this much. */
const SEARCH_PAUSE_NS = 1e6;

export class PodHealth {
  readonly #sim: ModelContext['sim'];
  readonly #benchmarkPods: BenchmarkPods;
  readonly #overdueOwners: (nowNs: number) => ReadonlySet<PodOwner | undefined>;
  readonly #groups = new Map<PodOwner, ServingGroup>();
  /** Groups with fewer serving pods than they want. */
  readonly #short = new Set<ServingGroup>();
  readonly #everIll: ServingGroup[] = [];
  readonly #endingNamespaces = new Set<string>();
  readonly #all = new HealthTrack('pods', '');
  readonly #count = { healthy: 0, degraded: 0, outage: 0 };
  #wanted = 0;
  #lacking = DOUBLE_ZERO;
  #starts = 0;
  #searchedNs = DOUBLE_ZERO;

  constructor(
    { sim, metrics }: ModelContext,
    benchmarkPods: BenchmarkPods,
    overdueOwners: (nowNs: number) => ReadonlySet<PodOwner | undefined>,
  ) {
    this.#sim = sim;
    this.#benchmarkPods = benchmarkPods;
    this.#overdueOwners = overdueOwners;
    metrics.health.onRow((nowNs) => this.#findLate(nowNs));
    metrics.health.add((window) => this.#records(window));
  }

  groupOf(owner: PodOwner): ServingGroup {
    let group = this.#groups.get(owner);
    if (group === undefined) {
      group = new ServingGroup(owner);
      this.#groups.set(owner, group);
    }
    return group;
  }

  /** The workloads of a namespace that is being deleted want no pods. */
  namespaceEnds(name: string, ends: boolean): void {
    if (ends) this.#endingNamespaces.add(name);
    else this.#endingNamespaces.delete(name);
  }

  isEnding(namespace: string): boolean {
    return this.#endingNamespaces.has(namespace);
  }

  /** Called after the owner or one of its pods has changed in the API. */
  changed(owner: PodOwner): void {
    const group = this.groupOf(owner);
    const isEnding = this.#endingNamespaces.size > 0 && this.#endingNamespaces.has(owner.namespace);
    const wanted = isEnding ? 0 : owner.wanted;
    if (owner.isGone) this.#groups.delete(owner);
    if (wanted === group.wanted) return;
    this.#wanted += wanted - group.wanted;
    group.wanted = wanted;
    this.#judge(group);
  }

  started(group: ServingGroup): void {
    group.serving++;
    group.hasServed = true;
    group.progressNs = this.#sim.nowNs;
    if (group.progressNs > 0) this.#starts++;
    this.#judge(group);
  }

  stopped(group: ServingGroup, cause: StopCause): void {
    const { owner } = group;
    group.serving--;
    // A pod that was deleted without a grace period stops after the API has dropped it.
    const isLost = cause === 'node' || (cause === 'exit' && group.serving < owner.ready);
    const isWiped = cause === 'deletion' && group.serving === 0 && group.wanted > 1;
    if (!owner.isBatch && (isLost || (isWiped && !owner.isRolling))) {
      group.target = Math.max(group.target, group.serving + 1);
    }
    this.#judge(group);
  }

  #judge(group: ServingGroup): void {
    const { serving, wanted } = group;
    if (serving >= Math.min(group.target, wanted)) group.target = 0;
    if (serving >= wanted) {
      group.isLate = false;
      this.#short.delete(group);
    } else if (!this.#short.has(group)) {
      group.progressNs = this.#sim.nowNs;
      this.#short.add(group);
    }
    const lacking = group.target > 0 || group.isLate ? wanted - serving : 0;
    if (lacking > 0 || group.lacking > 0) this.#write(group, lacking);
  }

  #write(group: ServingGroup, lacking: number): void {
    const { nowNs } = this.#sim;
    const { owner, serving, wanted } = group;
    if (group.track === null) {
      group.track = new HealthTrack('pods', owner.name);
      this.#everIll.push(group);
    }
    const isDown = serving === 0 && group.hasServed && !owner.isBatch;
    const ill = isDown ? 'outage' : 'degraded';
    const state = lacking === 0 ? 'healthy' : ill;
    const reason = group.target > 0 ? 'stopped' : 'notStarted';
    this.#count[group.track.state]--;
    this.#count[state]++;
    this.#lacking += lacking - group.lacking;
    group.lacking = lacking;
    group.lackingMax = Math.max(group.lackingMax, lacking);
    group.track.set(nowNs, { state, value: serving, wanted, reason });
    this.#all.set(nowNs, this.#readingOfAll());
  }

  #readingOfAll(): HealthReading {
    const worst = this.#count.outage > 0 ? 'outage' : 'degraded';
    const affected = this.#count[worst];
    const state = affected === 0 ? 'healthy' : worst;
    return { state, value: this.#wanted - this.#lacking, wanted: this.#wanted, affected };
  }

  #findLate(nowNs: number): void {
    const isPaused = nowNs - this.#searchedNs < this.#short.size * SEARCH_PAUSE_NS;
    if (isPaused && this.#count.degraded > 0) return;
    this.#searchedNs = nowNs;
    let overdue: ReadonlySet<PodOwner | undefined> | undefined;
    for (const group of this.#short) {
      if (!group.isLate && nowNs - group.progressNs <= WORK_DEADLINE_NS) continue;
      // A benchmark builds up a queue on purpose.
      if (!group.isLate && this.#benchmarkPods.areStarting(group.owner.namespace, nowNs)) continue;
      overdue ??= this.#overdueOwners(nowNs);
      const isLate = overdue.has(group.owner) || group.owner.owesOverduePods(nowNs);
      if (isLate === group.isLate) continue;
      group.isLate = isLate;
      this.#judge(group);
    }
  }

  #records(window: HealthWindow): RunHealth[] {
    const ill: RunHealth[] = [];
    let lacked = 0;
    for (const { track, lackingMax } of this.#everIll) {
      const record = track?.record(window);
      if (record === undefined || record.state === 'healthy') continue;
      ill.push(record);
      lacked += lackingMax;
    }
    const isTail = ({ state, reason, durationNs }: RunHealth): boolean =>
      state === 'degraded' && reason === 'notStarted' && durationNs < TAIL_NS;
    if (lacked <= LOST_SHARE_MAX * this.#starts && ill.every(isTail)) {
      const all = new HealthTrack('pods', '');
      all.set(0, { state: 'healthy', value: this.#wanted, wanted: this.#wanted });
      return [all.record(window)];
    }
    const named = ill.sort(worstHealthFirst).slice(0, NAMED_MAX);
    if (ill.length <= NAMED_MAX) return named;
    return [this.#all.record(window), ...named.filter(({ state }) => state === 'outage')];
  }
}
