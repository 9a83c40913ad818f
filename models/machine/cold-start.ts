/**
 * Models the extra CPU time of work after a process was idle: caches, TLB and branch predictors are
 * cold, and the Go scheduler has parked its threads. In a real etcd this overhead grows as the 3/4
 * power of the idle time (docs/models/etcd.md). Schedulers and controllers are assumed to do the
 * same. In a real API server it grows as the square root (validation/api-server/load-curve.md).
 */
import { type Constants, DOUBLE_ZERO, type Simulation } from '../../engine/core/index.ts';

/** Returns the extra CPU time after an idle period. `perMsNs` is its value after 1 ms. */
export function coldWorkNs(idleNs: number, perMsNs: number, idleMaxNs: number): number {
  return threeQuarterPower(Math.min(idleNs, idleMaxNs) / 1e6, perMsNs);
}

/** The flatter curve takes this much longer to reach the cost of a fully cold process. */
const EARLY_IDLE_RATIO = 3;

/** Like `coldWorkNs`, for a process whose long code paths leave the caches sooner. */
export function earlyColdWorkNs(idleNs: number, perMsNs: number, idleMaxNs: number): number {
  return perMsNs * Math.sqrt(Math.min(idleNs, EARLY_IDLE_RATIO * idleMaxNs) / 1e6);
}

/** How cold a process's CPU caches are after `idleNs`, from 0 (warm) to 1 (fully cold). */
export function coldShare(idleNs: number, idleMaxNs: number): number {
  return threeQuarterPower(Math.min(idleNs, idleMaxNs) / idleMaxNs, 1);
}

function threeQuarterPower(x: number, factor: number): number {
  const root = Math.sqrt(x);
  return factor * root * Math.sqrt(root);
}

/** Mean period over which the wake-ups of merged calls are spread. */
const OMITTED_SPREAD_NS = 1e9;

export class ColdStart {
  readonly #sim: Simulation;
  readonly #perMsNs: number;
  readonly #idleMaxNs: number;
  readonly #speed: number;
  readonly #curve: typeof coldWorkNs;
  /** When the process goes idle, assuming one core. With more it ends sooner, but threads spin. */
  #busyUntilNs = DOUBLE_ZERO;
  /** Expected number of omitted wake-ups still to come at `#omittedAtNs`; may be fractional. */
  #omitted = 0;
  #omittedAtNs = 0;
  /** Cold-start CPU time of the omitted wake-ups since the last call of `omit`. */
  #owedNs = 0;

  /** `perMsNs` is the overhead after 1 ms idle. `speed` is the host's relative CPU speed. */
  constructor(
    sim: Simulation,
    constants: Constants,
    perMsNs: number,
    speed = 1,
    curve = coldWorkNs,
  ) {
    this.#curve = curve;
    this.#speed = speed;
    this.#sim = sim;
    this.#perMsNs = perMsNs;
    this.#idleMaxNs = constants.get('machine.coldIdleMaxNs');
  }

  /**
   * Accounts for `count` wake-ups that the simulation batches but a real process handles
   * separately. They shorten its idle times, and each has its own cold start. Returns the CPU time
   * of those cold starts since the last call, in ns, for the caller to charge.
   */
  omit(count: number): number {
    if (this.#omitted === 0) this.#omittedAtNs = this.#sim.nowNs;
    this.#omitted += count;
    const owedNs = Math.round(this.#owedNs);
    this.#owedNs = 0;
    return owedNs;
  }

  /** Notes that work is still waiting, because a quota or a neighbour has delayed it. */
  stayBusy(): void {
    this.#busyUntilNs = Math.max(this.#busyUntilNs, this.#sim.nowNs);
  }

  /**
   * Splits an idle period at the omitted wake-ups inside it, and returns the last part's length.
   */
  #divide(idleNs: number): number {
    const sinceNs = this.#sim.nowNs - this.#omittedAtNs;
    const perNs = this.#omitted / (OMITTED_SPREAD_NS + sinceNs);
    this.#omitted -= perNs * sinceNs;
    this.#omittedAtNs = this.#sim.nowNs;
    const count = perNs * idleNs;
    const partNs = idleNs / (1 + count);
    this.#owedNs += count * this.#curve(partNs, this.#perMsNs, this.#idleMaxNs);
    return partNs;
  }

  /**
   * Returns the CPU time of a job that arrives now, including cold-start overhead. A paused process
   * (`isHeld`) pays none per queued job, because it is cold only once when it resumes.
   */
  workNs(warmNs: number, isHeld: boolean): number {
    if (warmNs === 0 || isHeld) return warmNs;
    const { nowNs } = this.#sim;
    let idleNs = nowNs - this.#busyUntilNs;
    if (idleNs > 0 && this.#omitted > 0) idleNs = this.#divide(idleNs);
    const coldNs = idleNs > 0 ? this.#curve(idleNs, this.#perMsNs, this.#idleMaxNs) : 0;
    const workNs = Math.round(warmNs + coldNs);
    this.#busyUntilNs = Math.max(this.#busyUntilNs, nowNs) + workNs / this.#speed;
    return workNs;
  }
}
