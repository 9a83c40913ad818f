/**
 * Models the container runtimes of a group of nodes. An operation (sandbox, CNI, create, start,
 * stop) takes the scenario's time on an empty node, slightly longer for each pod on the node, and
 * longer when others run concurrently.
 *
 * An operation alternates rapidly between the node's cores, an exclusive lock (the metadata store,
 * which syncs at each commit) and its own waiting. So all operations on a node progress at one
 * speed, which is 1 or is limited by the scarcer resource:
 *
 *     speed(n) = min(1, (cores - used by others) / (cpuShare x n), 1 / (lockShare x n))
 *
 * Pods bound to a node within a second slow each other down. This causes the tail of pod startup
 * latency on the one-core nodes of the scalability tests (perf-tests#1311).
 *
 * A runtime can also have a limit on concurrent operations; the others then wait in arrival order.
 * Neither containerd nor CRI-O has such a limit itself.
 *
 * Sources: kubernetes-sigs/agent-sandbox#1275 (creating and deleting 4.5 pods per second uses 3.3
 * of a node's 8 cores; each pod takes 28 syncs of 2.9 ms in containerd's bolt store, whose writers
 * are serialised; a sandbox takes 130 ms alone and 1.0 to 1.2 s under this load), containerd#8980,
 * kubernetes#31143 (105 pods in 60 s on one core); validation/node.
 *
 * Not modelled: pods' CPU usage beyond what kubelet and runtime need, the disk as a device (its
 * syncs are part of the lock's share).
 */
import { assert, type EventId } from '../../../engine/core/index.ts';
import type { ResourceShare } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import { nodeLimit } from '../limits.ts';
import type { CpuContention } from '../proxy/cpu-contention.ts';

/** Sanity limit on a node's queue, above any possible number of pods and containers. */
const QUEUE_MAX = 100_000;
/** Work below this many ns is done: absorbs rounding. */
const EPSILON_NS = 1e-3;

export interface RuntimeOptions {
  readonly name: string;
  /** Resource name in metrics; defaults to `name`. */
  readonly resource?: string;
  readonly nodes: number;
  /** Cores of one node; may be a fraction. */
  readonly cores: number;
  /** Operations at once on a node; Infinity = no limit. */
  readonly parallelism: number;
  /** Pods on a node: their upkeep uses its cores, and operations take longer for each. */
  readonly podsOn: (node: number) => number;
  readonly neighbours: CpuContention;
}

/** A running or queued runtime operation. */
interface Operation {
  /** Remaining work, in ns at full speed. */
  leftNs: number;
  readonly sinceNs: number;
  /** Total duration at full speed. */
  readonly serviceNs: number;
  /** Earliest end time, set if the runtime was hung when the operation began. */
  notBeforeNs: number;
  readonly doneType: number;
  readonly a: number;
  readonly b: number;
}

/** State of a node with operations in progress. */
interface Busy {
  readonly running: Operation[];
  readonly waiting: Operation[];
  speed: number;
  /** The node's contribution to the pool's utilization and queue length metrics. */
  used: number;
  queued: number;
  /** When `leftNs` of the running operations was last updated. */
  atNs: number;
  event: EventId;
}

export class RuntimeServers {
  readonly #o: RuntimeOptions;
  readonly #sim: ModelContext['sim'];
  readonly #probe: ResourceShare;
  readonly #busy = new Map<number, Busy>();
  readonly #endType: number;
  readonly #cpuShare: number;
  readonly #lockShare: number;
  readonly #slowerPerPod: number;
  readonly #upkeepCores: number;
  readonly #upkeepCoresPerPod: number;
  /** Operations that one node runs at full speed. */
  readonly #atOnce: number;
  #waiting = 0;
  #serving = 0;
  readonly #hungUntilNs = new Map<number, number>();

  constructor(ctx: ModelContext, options: RuntimeOptions) {
    const { name, nodes, cores, parallelism } = options;
    assert(cores > 0, 'a node must have cores');
    assert(parallelism >= 1, 'runtime parallelism must be at least 1');
    this.#o = options;
    this.#sim = ctx.sim;
    this.#cpuShare = ctx.constants.get('runtime.cpuShare');
    this.#lockShare = ctx.constants.get('runtime.lockShare');
    this.#slowerPerPod = ctx.constants.get('runtime.slowerPerPod');
    this.#upkeepCores = ctx.constants.get('kubelet.upkeepCores');
    this.#upkeepCoresPerPod = ctx.constants.get('kubelet.upkeepCoresPerPod');
    // For utilization, capacity is the number of operations that can run at full speed.
    const atOnce = Math.max(1, Math.min(parallelism, Math.floor(this.#fullSpeed(cores))));
    this.#atOnce = atOnce;
    const resource = options.resource ?? name;
    const limit = nodeLimit('runtime-slots', resource);
    this.#probe = ctx.metrics.resourceShare(resource, Math.max(1, nodes * atOnce), limit);
    this.#endType = ctx.sim.eventType(`${name}/end`, (node) => this.#end(node));
    options.neighbours.onChange((first, end) => this.#replan(first, end));
  }

  /** Runs an operation that takes `emptyNs` on an empty node, then schedules (doneType, a, b). */
  request(node: number, emptyNs: number, doneType: number, a: number, b: number): void {
    const { nowNs } = this.#sim;
    const serviceNs = Math.round(emptyNs * (1 + this.#o.podsOn(node) * this.#slowerPerPod));
    this.#probe.arrive();
    this.#probe.service(serviceNs);
    let busy = this.#busy.get(node);
    if (busy === undefined) {
      busy = { running: [], waiting: [], speed: 1, used: 0, queued: 0, atNs: nowNs, event: 0 };
      this.#busy.set(node, busy);
    }
    const operation: Operation = {
      leftNs: serviceNs,
      sinceNs: nowNs,
      serviceNs,
      notBeforeNs: 0,
      doneType,
      a,
      b,
    };
    if (busy.running.length < this.#o.parallelism) {
      this.#advance(busy);
      this.#begin(node, busy, operation);
      this.#plan(node, busy);
      return;
    }
    assert(busy.waiting.length < QUEUE_MAX, 'too many runtime operations on one node');
    busy.waiting.push(operation);
    this.#measure(busy);
  }

  /** Cancels all operations of a node, without completion events. */
  clear(node: number): void {
    const busy = this.#busy.get(node);
    if (busy === undefined) return;
    if (busy.running.length > 0) this.#sim.cancel(busy.event);
    this.#busy.delete(node);
    busy.waiting.length = 0;
    busy.running.length = 0;
    this.#measure(busy);
  }

  /** Operations beyond those that fit at full speed take turns, so they count as queued. */
  #measure(busy: Busy): void {
    const { nowNs } = this.#sim;
    const used = Math.min(busy.running.length, this.#atOnce);
    const queued = busy.running.length - used + busy.waiting.length;
    this.#serving += used - busy.used;
    this.#waiting += queued - busy.queued;
    busy.used = used;
    busy.queued = queued;
    this.#probe.queue(nowNs, this.#waiting);
    this.#probe.busy(nowNs, this.#serving);
  }

  /** Hangs a node's runtime: new operations make no progress until `untilNs`. */
  hang(node: number, untilNs: number): void {
    this.#hungUntilNs.set(node, untilNs);
  }

  /** End time of the runtime's hang; not in the future if the runtime is responsive. */
  hungUntilNs(node: number): number {
    return this.#hungUntilNs.get(node) ?? 0;
  }

  /** Number of operations that can run at full speed on `cores` free cores. */
  #fullSpeed(cores: number): number {
    return Math.min(cores / this.#cpuShare, 1 / this.#lockShare);
  }

  #begin(node: number, busy: Busy, operation: Operation): void {
    const { nowNs } = this.#sim;
    const hungUntilNs = this.hungUntilNs(node);
    // A hung runtime starts the work only after it recovers.
    if (hungUntilNs > nowNs) operation.notBeforeNs = hungUntilNs + operation.leftNs;
    busy.running.push(operation);
    this.#measure(busy);
  }

  /** Updates the remaining work of the running operations. */
  #advance(busy: Busy): void {
    const { nowNs } = this.#sim;
    const doneNs = (nowNs - busy.atNs) * busy.speed;
    busy.atNs = nowNs;
    if (doneNs > 0) for (const operation of busy.running) operation.leftNs -= doneNs;
  }

  /** Reschedules operations on nodes [first, last) after their free cores change. */
  #replan(first: number, last: number): void {
    for (const [node, busy] of this.#busy) {
      if (node < first || node >= last) continue;
      this.#advance(busy);
      this.#plan(node, busy);
    }
  }

  /** Recomputes the node's speed and schedules its next completion. */
  #plan(node: number, busy: Busy): void {
    const { cores, podsOn, neighbours } = this.#o;
    const upkeep = this.#upkeepCores + podsOn(node) * this.#upkeepCoresPerPod;
    // The kernel shares CPU fairly, so assume that operations get at least half of the cores.
    const free = Math.max(cores - upkeep - neighbours.coresOn(node), cores / 2);
    busy.speed = Math.min(1, this.#fullSpeed(free) / busy.running.length);
    let endNs = Number.POSITIVE_INFINITY;
    for (const { leftNs, notBeforeNs } of busy.running) {
      const atNs = busy.atNs + Math.ceil(Math.max(0, leftNs - EPSILON_NS) / busy.speed);
      endNs = Math.min(endNs, Math.max(atNs, notBeforeNs));
    }
    if (busy.event !== 0) this.#sim.cancel(busy.event);
    busy.event = this.#sim.scheduleAt(endNs, this.#endType, node);
  }

  #end(node: number): void {
    const busy = this.#busy.get(node);
    if (busy === undefined) return;
    busy.event = 0;
    this.#advance(busy);
    const { nowNs } = this.#sim;
    let kept = 0;
    const { running, waiting } = busy;
    for (const operation of running) {
      if (operation.leftNs > EPSILON_NS || operation.notBeforeNs > nowNs) {
        running[kept++] = operation;
        continue;
      }
      // Wait time includes both queueing and slowdown from contention.
      this.#probe.wait(Math.max(0, nowNs - operation.sinceNs - operation.serviceNs));
      this.#sim.schedule(0, operation.doneType, operation.a, operation.b);
    }
    running.length = kept;
    while (waiting.length > 0 && running.length < this.#o.parallelism) {
      // The queue is not empty.
      this.#begin(node, busy, waiting.shift() as Operation);
    }
    this.#measure(busy);
    if (running.length > 0) this.#plan(node, busy);
    else this.#busy.delete(node);
  }
}
