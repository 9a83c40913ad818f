/**
 * Remembers what the holder of a lock, or a serial loop, waited for. Whoever waited for the lock or
 * the loop at that time waited for the same.
 */
import type { Simulation } from '../../engine/core/index.ts';
import { NO_PLACE, SpanHistory, type WaitTrail } from '../../engine/metrics/index.ts';
import type { CpuWaits } from './cpu-waits.ts';
import type { Disk } from './disk.ts';

/** Stands for the places among which `CpuWaits` divides a job. */
const ON_CPU = -2;

export class HolderWaits {
  readonly #history = new SpanHistory();
  readonly #sim: Simulation;
  readonly #cpu: CpuWaits;

  constructor(sim: Simulation, cpu: CpuWaits) {
    this.#sim = sim;
    this.#cpu = cpu;
  }

  waitFor(place: number): void {
    this.#history.begin(this.#sim.nowNs, place);
  }

  waitForCpu(): void {
    this.waitFor(ON_CPU);
  }

  /** Call this right after the disk has accepted the holder's request. */
  waitForDisk({ waits }: Disk): void {
    const { nowNs } = this.#sim;
    if (waits.limitedUntilNs > nowNs) this.#history.begin(nowNs, waits.limit);
    this.#history.begin(Math.max(nowNs, waits.limitedUntilNs), waits.device);
  }

  release(): void {
    this.#history.end(this.#sim.nowNs);
  }

  /** The length of the holder's step at an instant; 0 if there was no holder. */
  stepNs(atNs: number): number {
    return this.#history.lengthAt(atNs, this.#sim.nowNs);
  }

  /** Adds `ns` to what the holder waited for at an instant. Returns false if there was none. */
  addWait(atNs: number, ns: number, into: WaitTrail): boolean {
    const place = this.#history.valueAt(atNs, NO_PLACE);
    if (place === NO_PLACE) return false;
    if (place === ON_CPU || this.#cpu.paused.has(atNs)) this.#cpu.addJob(atNs, ns, into);
    else into.add(place, ns);
    return true;
  }
}
