/**
 * Models the extra CPU time of work after a process was idle: caches, TLB and branch predictors are
 * cold, and the Go scheduler has parked its threads. In a real etcd this overhead grows as the 3/4
 * power of the idle time (docs/models/etcd.md). API servers, schedulers and controllers are similar
 * processes on the same hosts, so they use the same model.
 */
import type { Constants, Simulation } from '../../engine/core/index.ts';

/** The overhead after `idleNs`: `perMsNs` after 1 ms, and no more than after `idleMaxNs`. */
export function coldWorkNs(idleNs: number, perMsNs: number, idleMaxNs: number): number {
  return threeQuarterPower(Math.min(idleNs, idleMaxNs) / 1e6, perMsNs);
}

/** How much of what it knew a process has forgotten after `idleNs`: from 0 to 1. */
export function coldShare(idleNs: number, idleMaxNs: number): number {
  return threeQuarterPower(Math.min(idleNs, idleMaxNs) / idleMaxNs, 1);
}

function threeQuarterPower(x: number, factor: number): number {
  const root = Math.sqrt(x);
  return factor * root * Math.sqrt(root);
}

/** Mean time over which omitted wake-ups are spread. */
const OMITTED_SPREAD_NS = 1e9;

export class Coldness {
  readonly #sim: Simulation;
  readonly #perMsNs: number;
  readonly #idleMaxNs: number;
  readonly #speed: number;
  /** As if on one core: with several it is idle sooner, but then its threads still spin. */
  #busyUntilNs = 0;
  /** Omitted wake-ups that had not happened by `#omittedAtNs`; a mean, so not whole. */
  #omitted = 0;
  #omittedAtNs = 0;
  /** CPU time of their cold starts since the last call of `omit`. */
  #owedNs = 0;

  /** `perMsNs`: the overhead after 1 ms. `speed`: of the host's cores. */
  constructor(sim: Simulation, constants: Constants, perMsNs: number, speed = 1) {
    this.#speed = speed;
    this.#sim = sim;
    this.#perMsNs = perMsNs;
    this.#idleMaxNs = constants.get('machine.coldIdleMaxNs');
  }

  /**
   * One piece of work stands for `count` more, which a real process handles at other times. They
   * keep it warm, and each has a cold start of its own: returns the CPU time of those cold starts
   * since the last call, in ns, for the caller to charge.
   */
  omit(count: number): number {
    if (this.#omitted === 0) this.#omittedAtNs = this.#sim.nowNs;
    this.#omitted += count;
    const owedNs = Math.round(this.#owedNs);
    this.#owedNs = 0;
    return owedNs;
  }

  /** The omitted wake-ups that fall into an idle time divide it; returns the last part. */
  #divide(idleNs: number): number {
    const sinceNs = this.#sim.nowNs - this.#omittedAtNs;
    const perNs = this.#omitted / (OMITTED_SPREAD_NS + sinceNs);
    this.#omitted -= perNs * sinceNs;
    this.#omittedAtNs = this.#sim.nowNs;
    const count = perNs * idleNs;
    const partNs = idleNs / (1 + count);
    this.#owedNs += count * coldWorkNs(partNs, this.#perMsNs, this.#idleMaxNs);
    return partNs;
  }

  /**
   * What work that comes now takes. `isHeld`: the process stands still, and will be cold once when
   * it goes on, not for each piece that has waited.
   */
  workNs(warmNs: number, isHeld: boolean): number {
    if (warmNs === 0 || isHeld) return warmNs;
    const { nowNs } = this.#sim;
    let idleNs = nowNs - this.#busyUntilNs;
    if (idleNs > 0 && this.#omitted > 0) idleNs = this.#divide(idleNs);
    const coldNs = idleNs > 0 ? coldWorkNs(idleNs, this.#perMsNs, this.#idleMaxNs) : 0;
    const workNs = Math.round(warmNs + coldNs);
    this.#busyUntilNs = Math.max(this.#busyUntilNs, nowNs) + workNs / this.#speed;
    return workNs;
  }
}
