/**
 * Models Go's garbage collector in one API server (runtime/mgc.go, mgcpacer.go, mgclimit.go).
 *
 * The measured cost of each kind of work includes its share of collections at GOGC=100. That share
 * does not depend on the size of the heap: a heap twice as large takes twice as long to mark, and
 * is marked half as often. Less headroom, from `gogc` or `goMemLimit`, raises it in proportion.
 *
 * While the process uses little of its cores, collections run on idle ones and delay almost
 * nothing, so each job simply pays its share. In a busy process the share is deferred, and paid in
 * bursts. A cycle starts when 70 % of the headroom is allocated. Marking then takes a quarter of
 * the CPU time, all idle time, and whatever else is needed to finish before the heap reaches its
 * goal (assists). What is allocated during a cycle survives it, and so raises the next goal.
 *
 * Other work is slower during a cycle, when each write of a pointer goes through a barrier. The
 * measured costs include that time too, so the jobs that follow get it back.
 *
 * Not modelled: stop-the-world pauses, which are below 1 ms; work that allocates more or less than
 * the average, except lists; long strings, which need no marking; idle marking under a CFS quota.
 *
 * Source: validation/operators/README.md, validation/api-server/saturation.md.
 */
import {
  type Constants,
  DOUBLE_ZERO,
  NS_PER_S,
  type Simulation,
} from '../../../engine/core/index.ts';
import { type Account, type Cpu, type ProcessId, RESIDENT_FOR_NS } from '../../machine/index.ts';

/** From this use of its cores, the quarter that marking takes begins to delay a process. */
const BUSY_SHARE = 0.3;
/** Weight of the last second in the smoothed load. */
const SMOOTHING = 0.5;
/** Marking per unit of other work: `gcBackgroundUtilization` is 25 %. */
const BACKGROUND_RATIO = 1 / 3;
/** The share of the headroom that is left when a cycle starts: `triggerRatioDen`, lower bound. */
const RUNWAY_SHARE = 0.3;
/**
 * The limiter keeps collections below this share of the CPU time, and lets the heap grow instead.
 * So they at most double a job.
 */
const CPU_SHARE_MAX = 0.5;

export interface CollectorOptions {
  readonly cpu: Cpu;
  readonly process: ProcessId;
  /** The host's cores, or the process's quota if that is less. */
  readonly cores: number;
  readonly speed: number;
  /** Gets the CPU time that the measured costs do not include. */
  readonly account: Account;
}

export class GoCollector {
  /** Bytes that were allocated during the last cycle, and so count as live until the next one. */
  floatingBytes = 0;
  readonly #sim: Simulation;
  readonly #o: CollectorOptions;
  readonly #share: number;
  readonly #markByteNs: number;
  /** Extra CPU time per unit of work during a cycle. */
  readonly #barrierRatio: number;
  /** The share of that time in a measured cost, if every cycle uses all of its runway. */
  readonly #barrierShare: number;
  /** Barrier time that jobs have spent and not yet got back. */
  #barriersNs = DOUBLE_ZERO;
  /** CPU time to mark the live heap once. */
  #cycleNs = 0;
  /** Cost of collections relative to that at GOGC=100. */
  #factor = 1;
  #isBusy = false;
  /** Work since the last `pace`, and the smoothed work per second, at speed 1. */
  #recentNs = 0;
  #loadNs = DOUBLE_ZERO;
  /** The same for the collections that this work includes at GOGC=100. */
  #recentSharesNs = 0;
  #sharesNs = DOUBLE_ZERO;
  #excludedNs = DOUBLE_ZERO;
  #pacedAtNs = 0;
  /** Marking that the allocations since the last cycle have deferred. */
  #owedNs = DOUBLE_ZERO;
  /** Marking that is left of the present cycle; 0 between cycles. */
  #markNs = DOUBLE_ZERO;
  #owedAtStartNs = DOUBLE_ZERO;
  #idleSeenNs = DOUBLE_ZERO;

  constructor(sim: Simulation, constants: Constants, options: CollectorOptions) {
    this.#sim = sim;
    this.#o = options;
    this.#share = constants.get('apiserver.gcShare');
    this.#markByteNs = constants.get('apiserver.gcMarkByteNs');
    this.#barrierRatio = constants.get('apiserver.gcBarrierRatio');
    this.#barrierShare = 1 - 1 / (1 + RUNWAY_SHARE * this.#barrierRatio);
  }

  reset(): void {
    this.floatingBytes = this.#recentNs = this.#loadNs = this.#owedNs = this.#markNs = 0;
    this.#recentSharesNs = this.#sharesNs = this.#excludedNs = this.#barriersNs = 0;
    this.#isBusy = false;
    this.#factor = 1;
    this.#pacedAtNs = this.#sim.nowNs;
  }

  /**
   * Takes the heap's sizes, about once per second. `slowdown` is the headroom at GOGC=100 over the
   * actual one. Returns the CPU time per second of the collections that Go forces when nothing else
   * has started one for 2 min.
   */
  pace(liveBytes: number, slowdown: number): number {
    const { cores, speed } = this.#o;
    const seconds = (this.#sim.nowNs - this.#pacedAtNs) / NS_PER_S;
    if (seconds > 0) {
      this.#loadNs += SMOOTHING * (this.#recentNs / seconds - this.#loadNs);
      this.#sharesNs += SMOOTHING * (this.#recentSharesNs / seconds - this.#sharesNs);
    }
    this.#pacedAtNs = this.#sim.nowNs;
    this.#recentNs = this.#recentSharesNs = 0;
    const capacityNs = cores * speed * NS_PER_S;
    const usualNs = this.#sharesNs;
    this.#cycleNs = liveBytes * this.#markByteNs;
    this.#factor = Math.min(slowdown, Math.max(1, (1 - this.#share) / this.#share));
    const wantedNs = Math.min(slowdown * usualNs, CPU_SHARE_MAX * (capacityNs - this.#loadNs));
    this.#thrash(seconds * (wantedNs - this.#factor * usualNs));
    this.#isBusy = this.#loadNs > BUSY_SHARE * capacityNs;
    if (this.#markNs > 0) this.#markWhileIdle();
    else if (!this.#isBusy) this.floatingBytes = 0;
    return Math.max(0, (this.#cycleNs * NS_PER_S) / RESIDENT_FOR_NS - this.#factor * usualNs);
  }

  /**
   * Returns the CPU time to add to a job, which is negative if its share is deferred. `warmNs` is
   * its measured cost, and `totalNs` includes the wake-up.
   */
  adjust(warmNs: number, totalNs: number): number {
    const excludedNs = Math.min(warmNs, this.#excludedNs);
    const shareNs = this.#share * (warmNs - excludedNs);
    this.#excludedNs -= excludedNs;
    this.#recentNs += warmNs;
    this.#recentSharesNs += shareNs;
    const extraNs = shareNs * (this.#factor - 1);
    if (extraNs !== 0) this.#o.account.add(extraNs, 0);
    if (!this.#isBusy && this.#markNs === 0) return extraNs;
    const refundNs = Math.min(this.#barriersNs, this.#barrierShare * (totalNs - shareNs));
    this.#barriersNs -= refundNs;
    const savedNs = shareNs + refundNs;
    return this.#allocate(shareNs + extraNs, totalNs - savedNs) - savedNs;
  }

  /** How long a cycle over `liveBytes` lasts. A busy process marks with a quarter of its cores. */
  markingNs(liveBytes: number): number {
    const share = this.#isBusy ? BACKGROUND_RATIO / (1 + BACKGROUND_RATIO) : 1;
    return (liveBytes * this.#markByteNs) / (share * this.#o.cores * this.#o.speed);
  }

  /** The next `workNs` of jobs have no share, because `collect` gets their garbage. */
  exclude(workNs: number): void {
    this.#excludedNs = workNs;
  }

  /** Takes the measured cost of some garbage, and returns the marking that is due now. */
  collect(garbageNs: number): number {
    this.#recentNs += garbageNs;
    this.#recentSharesNs += garbageNs;
    const owedNs = garbageNs * this.#factor;
    this.#o.account.add(owedNs - garbageNs, 0);
    return this.#isBusy || this.#markNs > 0 ? this.#allocate(owedNs, 0) : owedNs;
  }

  /** Without headroom, collections follow one another on the idle cores. */
  #thrash(ns: number): void {
    const { cpu, process, account } = this.#o;
    if (ns <= 0 || cpu.isHeld(process) || cpu.runnable() >= cpu.cores) return;
    account.add(ns, 0);
    cpu.spin(process, ns, 'accounted');
  }

  /** Returns the marking and barrier time of a job of `jobNs` whose allocations cost `owedNs`. */
  #allocate(owedNs: number, jobNs: number): number {
    if (this.#markNs > 0) this.#markWhileIdle();
    const runwayNs = RUNWAY_SHARE * this.#cycleNs - (this.#owedNs - this.#owedAtStartNs);
    this.#owedNs += owedNs;
    if (this.#markNs === 0) {
      if (this.#owedNs >= (1 - RUNWAY_SHARE) * this.#cycleNs) this.#startCycle();
      return 0;
    }
    const assistNs = owedNs < runwayNs ? (this.#markNs * owedNs) / runwayNs : this.#markNs;
    const wantedNs = Math.max(BACKGROUND_RATIO * jobNs * (1 + this.#barrierRatio), assistNs);
    if (wantedNs === 0) return 0;
    const markNs = this.#mark(wantedNs);
    // The cycle can end before the job does.
    const barriersNs = (this.#barrierRatio * jobNs * markNs) / wantedNs;
    this.#barriersNs += barriersNs;
    return markNs + barriersNs;
  }

  #startCycle(): void {
    // A single job can allocate more than the whole headroom, and so needs several cycles.
    this.#markNs = Math.max(this.#cycleNs, this.#owedNs);
    this.#owedNs -= this.#markNs;
    this.#owedAtStartNs = this.#owedNs;
    this.#idleSeenNs = this.#o.cpu.unclaimedNs;
  }

  /** Marks for up to `ns`, and returns the time spent. */
  #mark(ns: number): number {
    const spentNs = Math.min(ns, this.#markNs);
    this.#markNs -= spentNs;
    if (this.#markNs === 0) {
      const duringNs = Math.min(RUNWAY_SHARE * this.#cycleNs, this.#owedNs - this.#owedAtStartNs);
      this.floatingBytes = Math.round(duringNs / this.#factor / this.#markByteNs) || 0;
    }
    return spentNs;
  }

  #markWhileIdle(): void {
    const { cpu, process, cores, speed } = this.#o;
    if (cores < cpu.cores || cpu.runnable() >= cpu.cores) return;
    const idleNs = cpu.unclaimedNs - this.#idleSeenNs;
    if (idleNs <= 0) return;
    cpu.spin(process, this.#mark(idleNs * speed), 'accounted');
    this.#idleSeenNs = cpu.unclaimedNs;
  }
}
