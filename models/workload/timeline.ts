/**
 * Breaks pod startup time down by stage. Component timestamps become histograms and a report of
 * individual pods.
 *
 * A pod that is created during the run, or starts as Pending, has a row with one timestamp per
 * stage. The row is counted once, when the pod is observed running. The newest rows are kept for
 * the report.
 *
 * Startup time is reported in three ways:
 * - Actual: until a watcher sees the pod ready.
 * - As published: from a whole-second creationTimestamp to phase Running (perf-tests clusterloader2
 *   pod_startup_latency.go).
 * - As the SIG Scalability SLO (community sig-scalability/slos/pod_startup_latency.md): for
 *   stateless pods that could be scheduled at once, until their containers are seen started,
 *   excluding pulls and init containers.
 */
import { assert, grown } from '../../engine/core/index.ts';
import type { Counter, Tally } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ClusterObserver,
  controllerOf,
  creationTimestampNs,
  hasState,
  type Job,
  type KubeObject,
  NOMINATED,
  type Pod,
  type PodSpec,
  type PodStage,
  podStages,
  type ReplicaSet,
  type SchedulingAttempt,
} from '../../spec/objects/index.ts';

/** Rows that are kept for the report; while more pods are on their way there are more rows. */
const PODS_MAX = 20_000;
const MESSAGES_MAX = 400;
const STAGES = podStages.length;
const stageIndex: Readonly<Record<PodStage, number>> = Object.freeze(
  Object.fromEntries(podStages.map((stage, i) => [stage, i])),
) as Readonly<Record<PodStage, number>>;

/** Upper bounds of kubelet_pod_start_sli_duration_seconds (pkg/kubelet/metrics). */
const START_BUCKETS = [
  0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45, 60, 120, 180, 240, 300, 360, 480, 600, 900, 1200, 1800,
  2700, 3600,
];

export interface PodReport {
  readonly uid: number;
  readonly path: string;
  readonly nodeName: string;
  /** Simulated time of each stage, in the order of `podStages`; null if it was not reached. */
  readonly stagesNs: readonly (number | null)[];
  /** Time when a watcher saw the deletion; null if the pod still exists. */
  readonly deletedNs: number | null;
  /** Why the pod is waiting or has terminated, as a watcher last saw it; '' if no reason. */
  readonly reason: string;
  readonly restarts: number;
  readonly attempts: number;
  readonly last: SchedulingAttempt | null;
}

export interface MessageReport {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly atNs: number;
}

/** Outcomes of the pods that had to start during the run, including the warm-up. */
export interface PodCounts {
  /** Pods created during the run, or Pending at its start. */
  readonly created: number;
  /** Pods that a watcher saw as ready or succeeded. */
  readonly started: number;
  /** Pods that still exist and have no node at the end of the run. */
  readonly unscheduled: number;
  /** Pods that have a node but have not started by the end of the run. */
  readonly starting: number;
  /** Pods deleted before they started. */
  readonly deletedEarly: number;
  /** Pods seen in phase Failed, including those that had started or ran when the run began. */
  readonly failed: number;
  /** Pods that workloads want at the end of the run but that do not exist. Not in `created`. */
  readonly notCreated: number;
}

export interface TimelineReport {
  readonly counts: PodCounts;
  /** The oldest pods that are waiting for a node, followed by the newest pods. */
  readonly pods: readonly PodReport[];
  readonly messages: readonly MessageReport[];
}

/** How far a starting pod has come. */
export interface PodProgress {
  /** When it fitted after failed attempts; Infinity if it still does not, 0 if none failed. */
  readonly unfitUntilNs: number;
  /** The scheduler has chosen a node. */
  readonly hasNode: boolean;
  /** NaN before the binding. */
  readonly boundNs: number;
  readonly isReceived: boolean;
  readonly isPulling: boolean;
  /** Time of its finished pulls and init containers. */
  readonly excusedNs: number;
}

interface Request {
  readonly atNs: number;
  /** Objects that are still to come of it. */
  left: number;
}

interface Row {
  readonly uid: number;
  readonly path: string;
  readonly stateless: boolean;
  /** It found a node whenever it was tried. */
  isSchedulable: boolean;
  /** A watcher has seen its containers started. */
  hasRun: boolean;
  /** Time of its pulls and init containers so far. */
  excusedNs: number;
  attempts: number;
  nodeName: string;
  /** The API has said which node; until then it is that of the last attempt. */
  isBound: boolean;
  last: SchedulingAttempt | null;
  /** What its latest preemption chose; '' = it has made none. */
  nomination: string;
  deletedNs: number | null;
  failed: boolean;
  reason: string;
  restarts: number;
}

export class Timeline implements ClusterObserver {
  readonly #ctx: ModelContext;
  readonly #rows = new Map<number, number>();
  readonly #table: (Row | undefined)[] = [];
  #times = new Float64Array(PODS_MAX * STAGES).fill(Number.NaN);
  #next = 0;
  #created = 0;
  #started = 0;
  #failed = 0;
  /** By uid of what was asked for, or comes from it, until all that it brings has been made. */
  readonly #requests = new Map<number, Request>();
  /** Objects whose messages are wanted: the first one that was asked for, and its dependents. */
  readonly #followed = new Set<number>();
  #followsOne = false;
  readonly #messages: MessageReport[] = [];
  readonly #startup: Tally;
  readonly #startupOther: Tally;
  readonly #sli: Tally;
  readonly #schedulable: Tally;
  readonly #stage: readonly Tally[];
  readonly #observed: Counter;

  constructor(ctx: ModelContext) {
    this.#ctx = ctx;
    const { metrics } = ctx;
    const startup = (kind: string): Tally =>
      metrics.tally(
        'wavetank_pod_startup_duration_seconds',
        { kind },
        {
          unit: 'ns',
          help: 'Time from pod creation until a watcher sees the pod ready.',
          buckets: START_BUCKETS,
        },
      );
    this.#startup = startup('stateless');
    this.#startupOther = startup('other');
    this.#sli = metrics.tally(
      'wavetank_pod_startup_sli_duration_seconds',
      {},
      {
        unit: 'ns',
        help: 'Start-up of stateless pods as clusterloader2 reports it, from creationTimestamp.',
        buckets: START_BUCKETS,
      },
    );
    this.#schedulable = metrics.tally(
      'wavetank_schedulable_pod_startup_duration_seconds',
      {},
      {
        unit: 'ns',
        help: 'Start-up of schedulable stateless pods, without pulls and init containers (the SLO).',
        buckets: START_BUCKETS,
      },
    );
    // Under this name and label `op` a stage appears in stages.csv and in the summary.
    this.#stage = podStages.map((stage) =>
      metrics.tally(
        'wavetank_request_stage_duration_seconds',
        { op: 'pod start-up', stage },
        { unit: 'ns', help: 'Time by stage, for requests and pod start-ups.' },
      ),
    );
    this.#observed = metrics.counter(
      'wavetank_pods_started_total',
      {},
      {
        help: 'Pods that started, of those created during the run or initially Pending.',
      },
    );
  }

  /** Somebody outside of the cluster asks for this object now. */
  requested(object: KubeObject, atNs: number): void {
    const { uid } = object.meta;
    this.#expect(object, atNs);
    if (!this.#followsOne && object.resource !== 'pods') {
      this.#followsOne = true;
      this.#followed.add(uid);
    }
  }

  created(object: KubeObject, atNs: number): void {
    const { uid } = object.meta;
    const owner = controllerOf(object);
    // Revisions and claims of a workload are none of what it brings.
    const isBrought =
      object.resource === 'pods'
        ? !this.#rows.has(uid)
        : object.resource === 'replicasets' && !this.#requests.has(uid);
    const causeUid = this.#requests.has(uid) ? uid : (owner?.uid ?? 0);
    const requestedNs = isBrought ? this.#take(causeUid) : Number.NaN;
    if (owner !== null && this.#followed.has(owner.uid)) this.#followed.add(uid);
    if (object.resource === 'pods') {
      // Made by storage as a pod: see ObjectTypes.
      this.#begin(object as Pod, requestedNs);
      this.podStage(uid, 'created', atNs);
    } else if (!Number.isNaN(requestedNs)) this.#expect(object, requestedNs);
  }

  fulfilled(uid: number): void {
    this.#requests.delete(uid);
  }

  #expect(object: KubeObject, atNs: number): void {
    const left = broughtBy(object);
    if (left > 0) this.#requests.set(object.meta.uid, { atNs, left });
  }

  /** When one more of the objects that it brings was asked for; NaN where all have come. */
  #take(uid: number): number {
    const request = this.#requests.get(uid);
    if (request === undefined) return Number.NaN;
    if (--request.left === 0) this.#requests.delete(uid);
    return request.atNs;
  }

  /** Of the cluster's start, without a node. */
  pendingAtStart(pod: Pod): void {
    this.#begin(pod, Number.NaN);
  }

  #begin(pod: Pod, requestedNs: number): void {
    const { uid } = pod.meta;
    if (this.#rows.has(uid)) return;
    const at = this.#freeRow();
    const old = this.#table[at];
    if (old !== undefined) this.#rows.delete(old.uid);
    this.#table[at] = {
      uid,
      path: pod.meta.path,
      stateless: isPlainPod(pod.spec),
      isSchedulable: true,
      hasRun: false,
      excusedNs: 0,
      attempts: 0,
      nodeName: pod.nodeName,
      isBound: pod.nodeName !== '',
      last: null,
      nomination: '',
      deletedNs: null,
      failed: false,
      reason: '',
      restarts: 0,
    };
    this.#rows.set(uid, at);
    this.#created++;
    this.#times.fill(Number.NaN, at * STAGES, (at + 1) * STAGES);
    this.#times[at * STAGES + stageIndex.requested] = requestedNs;
  }

  /** The oldest row, where its pod has started; else a new one. */
  #freeRow(): number {
    const { length } = this.#table;
    const at = this.#next;
    this.#next = (at + 1) % Math.max(PODS_MAX, length);
    const taken = this.#table[at] !== undefined;
    if (!taken || !Number.isNaN(this.#times[at * STAGES + stageIndex.observed])) return at;
    if ((length + 1) * STAGES > this.#times.length) {
      this.#times = grown(this.#times, this.#times.length * 2, Number.NaN);
    }
    return length;
  }

  podStage(uid: number, stage: PodStage, atNs: number): void {
    const row = this.#rows.get(uid);
    if (row === undefined) return;
    const at = row * STAGES + stageIndex[stage];
    const first = Number.isNaN(this.#times[at]);
    if (stage !== 'popped' && !first) return;
    this.#times[at] = atNs;
    if (stage === 'observed') this.#finish(row);
  }

  podExcused(uid: number, durationNs: number): void {
    const row = this.#rowOf(uid);
    if (row !== undefined) row.excusedNs += durationNs;
  }

  /** A watcher sees that its containers have been started, ready or not. */
  podRunning({ meta, spec }: Pod): void {
    const at = this.#rows.get(meta.uid);
    const row = at === undefined ? undefined : this.#table[at];
    if (at === undefined || row?.hasRun !== false) return;
    row.hasRun = true;
    if (hasState(spec)) return;
    const createdNs = this.#times[at * STAGES + stageIndex.created];
    const tookNs = this.#ctx.sim.nowNs - creationTimestampNs(createdNs);
    // How long a pod of the start has been waiting nobody knows.
    if (Number.isNaN(tookNs)) return;
    // pod_startup_latency.go `processEvent`, `isPodStateless`.
    this.#sli.record(tookNs);
    if (row.isSchedulable) this.#schedulable.record(Math.max(0, tookNs - row.excusedNs));
  }

  /** A watcher has seen it get its node, by whichever scheduler. */
  podBound({ meta, nodeName }: Pod): void {
    const row = this.#rowOf(meta.uid);
    if (row === undefined) return;
    row.nodeName = nodeName;
    row.isBound = true;
  }

  /** A watcher has seen another reason in its status, or more restarts. */
  podTroubled({ meta, status }: Pod, reason: string): void {
    const row = this.#rowOf(meta.uid);
    if (row === undefined) return;
    row.reason = reason;
    row.restarts = status.restarts;
  }

  /** A watcher has seen its deletion. */
  podDeleted(uid: number): void {
    const row = this.#rowOf(uid);
    if (row !== undefined) row.deletedNs = this.#ctx.sim.nowNs;
  }

  /** A watcher has seen it enter phase Failed; one that ran at the start has no row. */
  podFailed(uid: number): void {
    const row = this.#rowOf(uid);
    if (row?.failed === true) return;
    if (row !== undefined) row.failed = true;
    this.#failed++;
  }

  schedulingAttempt(uid: number, attempt: SchedulingAttempt): void {
    const row = this.#rowOf(uid);
    if (row === undefined) return;
    row.attempts++;
    if (attempt.nodeName === '') row.isSchedulable = false;
    if (!row.isBound) row.nodeName = attempt.nodeName;
    if (attempt.preemption.startsWith(NOMINATED)) row.nomination = attempt.preemption;
    // The attempt that finds the room says nothing of how it was made.
    const hasPreempted = attempt.nodeName !== '' && row.nomination !== '';
    row.last = hasPreempted ? { ...attempt, preemption: row.nomination } : attempt;
  }

  message(from: string, to: string, text: string, atNs: number, aboutUid: number): void {
    if (!this.wantsMessages(aboutUid)) return;
    this.#messages.push({ from, to, text, atNs });
  }

  wantsMessages(aboutUid: number): boolean {
    return this.#followed.has(aboutUid) && this.#messages.length < MESSAGES_MAX;
  }

  progressOf(uid: number): PodProgress {
    const at = this.#rows.get(uid);
    const timeNs = (stage: PodStage): number =>
      at === undefined ? Number.NaN : this.#times[at * STAGES + stageIndex[stage]];
    const reached = (stage: PodStage): boolean => !Number.isNaN(timeNs(stage));
    const { last = null, isSchedulable = true, excusedNs = 0 } = this.#rowOf(uid) ?? {};
    const fittedNs = last === null || last.nodeName === '' ? Infinity : last.atNs;
    return {
      unfitUntilNs: isSchedulable ? 0 : fittedNs,
      hasNode: fittedNs < Infinity,
      boundNs: timeNs('bound'),
      isReceived: reached('received'),
      isPulling: reached('sandboxReady') && !reached('imagesPulled'),
      excusedNs,
    };
  }

  report(notCreated = 0): TimelineReport {
    const pods: PodReport[] = [];
    for (const [uid, at] of this.#rows) {
      const row = this.#table[at];
      assert(row !== undefined, 'a pod of the timeline has no row');
      const times = this.#times.subarray(at * STAGES, (at + 1) * STAGES);
      pods.push({
        uid,
        path: row.path,
        nodeName: row.nodeName,
        stagesNs: Array.from(times, (t) => (Number.isNaN(t) ? null : t)),
        deletedNs: row.deletedNs,
        reason: row.reason,
        restarts: row.restarts,
        attempts: row.attempts,
        last: row.last,
      });
    }
    const messages = [...this.#messages].sort((a, b) => a.atNs - b.atNs);
    const waiting = pods.slice(0, -PODS_MAX).filter(waitsForNode).slice(0, PODS_MAX);
    const kept = [...waiting, ...pods.slice(-PODS_MAX)];
    return { counts: this.#counts(notCreated), pods: kept, messages };
  }

  #counts(notCreated: number): PodCounts {
    let unscheduled = 0;
    let starting = 0;
    let deletedEarly = 0;
    for (const at of this.#rows.values()) {
      const reached = (stage: PodStage) =>
        !Number.isNaN(this.#times[at * STAGES + stageIndex[stage]]);
      if (reached('observed')) continue;
      const row = this.#table[at];
      assert(row !== undefined, 'a pod of the timeline has no row');
      if (row.deletedNs !== null) deletedEarly++;
      else if (row.failed) continue;
      else if (row.isBound || reached('scheduled')) starting++;
      else unscheduled++;
    }
    const [created, started, failed] = [this.#created, this.#started, this.#failed];
    return { created, started, unscheduled, starting, deletedEarly, failed, notCreated };
  }

  #rowOf(uid: number): Row | undefined {
    const at = this.#rows.get(uid);
    return at === undefined ? undefined : this.#table[at];
  }

  #finish(at: number): void {
    const times = this.#times.subarray(at * STAGES, (at + 1) * STAGES);
    const createdNs = times[stageIndex.created];
    const row = this.#table[at];
    assert(row !== undefined, 'a pod of the timeline has no row');
    this.#observed.add();
    this.#started++;
    // How long a pod of the start has been waiting nobody knows.
    if (Number.isNaN(createdNs)) return;
    const { nowNs } = this.#ctx.sim;
    const tally = row.stateless ? this.#startup : this.#startupOther;
    tally.record(nowNs - createdNs);
    let before = Number.NaN;
    for (let stage = 0; stage < STAGES; stage++) {
      const t = times[stage];
      if (Number.isNaN(t)) continue;
      if (!Number.isNaN(before)) this.#stage[stage].record(Math.max(0, t - before));
      before = Number.isNaN(before) ? t : Math.max(before, t);
    }
  }
}

/** Whether a pod's start-up is reported with kind="stateless". */
export function isPlainPod(spec: PodSpec): boolean {
  return (
    spec.initContainers.length === 0 &&
    spec.containers.every((c) => c.sidecarAfter === undefined && c.imagePullPolicy !== 'Always') &&
    !hasState(spec)
  );
}

function waitsForNode({ nodeName, deletedNs }: PodReport): boolean {
  return nodeName === '' && deletedNs === null;
}

/**
 * How many objects come at once of one that is asked for. Later ones have other causes: a pod that
 * ended, a change, the clock. Of a DaemonSet only its controller knows: see `fulfilled`.
 */
function broughtBy(object: KubeObject): number {
  // Each is of the type that its resource says.
  switch (object.resource) {
    case 'pods':
    case 'deployments':
      return 1;
    case 'replicasets':
    case 'statefulsets':
      return (object as ReplicaSet).spec.replicas;
    case 'jobs':
      return (object as Job).spec.parallelism;
    case 'daemonsets':
      return Number.POSITIVE_INFINITY;
    default:
      return 0;
  }
}
