/**
 * Runs work on a mostly idle host without assigning cores to it (docs/models/fidelity.md).
 *
 * A short job would get a core at once, so it only needs its CPU time and its done event. A fan-out
 * would occupy all threads of its process, so it only delays that process's next jobs. Both have a
 * budget. Beyond it, `Cpu` simulates the jobs, so a host still saturates.
 */
import { DOUBLE_ZERO, type Simulation } from '../../engine/core/index.ts';
import type { CpuMeter } from './cpu-meter.ts';

/** Short jobs may use this share of the cores, and be this far ahead of it. */
const SHORT_SHARE = 0.25;
const SHORT_NS = 1e6;
/** Fan-outs may delay their process this long. With 10 ms, a burst's p99 is up to 30 % too high. */
const FAN_OUT_NS = 5e6;
/** Most done events that can be pending; a power of 2. */
const PENDING_MAX = 512;

export class SpareCores {
  readonly #sim: Simulation;
  readonly #meter: CpuMeter;
  readonly #shortCores: number;
  #shortUntilNs = DOUBLE_ZERO;
  #fanOutUntilNs = DOUBLE_ZERO;
  #fanOutOwner = -1;
  /** A ring of the latest done events, as triples of time, id and process. */
  readonly #pending = new Float64Array(3 * PENDING_MAX);
  #next = 0;

  constructor(sim: Simulation, meter: CpuMeter, cores: number) {
    this.#sim = sim;
    this.#meter = meter;
    this.#shortCores = SHORT_SHARE * cores;
  }

  /** How long a new job of the process waits for the end of its fan-outs. */
  delayNs(process: number): number {
    return process === this.#fanOutOwner ? Math.max(0, this.#fanOutUntilNs - this.#sim.nowNs) : 0;
  }

  /** Charges a short job. Returns false if it does not fit the budget. */
  charge(process: number, ns: number): boolean {
    const { nowNs } = this.#sim;
    const untilNs = Math.max(this.#shortUntilNs, nowNs) + ns / this.#shortCores;
    if (untilNs > nowNs + SHORT_NS) return false;
    this.#shortUntilNs = untilNs;
    this.#meter.serve(process, ns, 1, this.delayNs(process));
    return true;
  }

  /** Like `charge`, and schedules the job's done event. */
  run(process: number, ns: number, doneType: number, a: number, b: number): boolean {
    if (!this.#hasRoom || !this.charge(process, ns)) return false;
    this.#schedule(process, this.delayNs(process) + ns, doneType, a, b);
    return true;
  }

  /** Whether `fanOut` may be called for work that takes about `durationNs`. */
  fitsFanOut(process: number, durationNs: number): boolean {
    const isFree = process === this.#fanOutOwner || this.#fanOutUntilNs <= this.#sim.nowNs;
    return isFree && this.#hasRoom && this.delayNs(process) + durationNs <= FAN_OUT_NS;
  }

  /** Spreads `ns` of CPU time over `cores`, and schedules one done event. */
  fanOut(process: number, ns: number, cores: number, doneType: number, a: number, b: number): void {
    const waitNs = this.delayNs(process);
    const endsInNs = waitNs + Math.round(ns / cores);
    this.#meter.serve(process, ns, cores, waitNs);
    this.#fanOutOwner = process;
    this.#fanOutUntilNs = this.#sim.nowNs + endsInNs;
    this.#schedule(process, endsInNs, doneType, a, b);
  }

  /** Cancels the done events of a process that was killed. */
  drop(process: number): void {
    for (let at = 0; at < this.#pending.length; at += 3) {
      if (this.#pending[at + 2] === process) this.#sim.cancel(this.#pending[at + 1]);
    }
  }

  get #hasRoom(): boolean {
    return this.#pending[3 * this.#next] < this.#sim.nowNs;
  }

  #schedule(process: number, delayNs: number, type: number, a: number, b: number): void {
    const at = 3 * this.#next;
    this.#next = (this.#next + 1) & (PENDING_MAX - 1);
    this.#pending[at] = this.#sim.nowNs + delayNs;
    this.#pending[at + 1] = this.#sim.schedule(delayNs, type, a, b);
    this.#pending[at + 2] = process;
    this.#meter.waits[process].working.extend(this.#sim.nowNs, this.#pending[at]);
  }
}
