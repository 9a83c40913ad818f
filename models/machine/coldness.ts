/**
 * Work of a process that was idle costs more: caches, TLB and branch predictors have forgotten it,
 * and the Go scheduler has parked its threads. A real etcd shows an overhead that grows as the 3/4
 * power of the idle time (docs/models/etcd.md); API servers, schedulers and controllers are
 * processes of the same kind on the same machines, so the same holds for them.
 */
import type { Constants, Simulation } from '../../src/core/index.ts';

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

export class Coldness {
  readonly #sim: Simulation;
  readonly #perMsNs: number;
  readonly #idleMaxNs: number;
  /** As if on one core: with several it is idle sooner, but then its threads still spin. */
  #busyUntilNs = 0;

  /** `perMsNs`: the overhead after 1 ms. */
  constructor(sim: Simulation, constants: Constants, perMsNs: number) {
    this.#sim = sim;
    this.#perMsNs = perMsNs;
    this.#idleMaxNs = constants.get('machine.coldIdleMaxNs');
  }

  /**
   * What work that comes now takes. `isHeld`: the process stands still, and will be cold once when
   * it goes on, not for each piece that has waited.
   */
  workNs(warmNs: number, isHeld: boolean): number {
    if (warmNs === 0 || isHeld) return warmNs;
    const { nowNs } = this.#sim;
    const idleNs = nowNs - this.#busyUntilNs;
    const coldNs = idleNs > 0 ? coldWorkNs(idleNs, this.#perMsNs, this.#idleMaxNs) : 0;
    const workNs = Math.round(warmNs + coldNs);
    this.#busyUntilNs = Math.max(this.#busyUntilNs, nowNs) + workNs;
    return workNs;
  }
}
