/**
 * Models a limit on bytes or operations per second, with burst credits. There is no queue: one call
 * computes when a request finishes.
 *
 * The bucket may go into debt, which represents the backlog of other requests. Writers that share a
 * device interleave. So a request waits for all requests that are no larger, and for at most its
 * own size of larger ones, plus what is already in the device's queue. A small WAL sync next to a
 * large backend commit waits for the queue, not for the whole commit. The larger request's finish
 * time is optimistic: it ignores the bytes that arrived after it.
 */
import type { ResourceProbe } from '../../engine/metrics/index.ts';
import { Backlog } from './backlog.ts';

export class RateBucket {
  /** Credits; negative = debt. */
  private level: number;
  private updatedNs = 0;
  private readonly perNs: number;
  private readonly burst: number;
  private readonly queue: number;
  private readonly backlog = new Backlog();
  private readonly probe: ResourceProbe | null;
  /** When the debt will have been paid; NaN where there is none. */
  private freeNs = Number.NaN;

  /**
   * `queue` is the size of the device queue, which a request cannot overtake. `probe` counts the
   * bucket as busy while it is in debt.
   */
  constructor(ratePerSecond: number, burst: number, queue: number, probe: ResourceProbe | null) {
    this.perNs = ratePerSecond / 1e9;
    this.burst = burst;
    this.queue = queue;
    this.level = burst;
    this.probe = probe;
  }

  get limited(): boolean {
    return this.perNs !== Infinity;
  }

  /** Consumes `units` and returns the resulting delay in ns. `queued` adds to the queue. */
  take(units: number, nowNs: number, queued = 0): number {
    if (this.perNs === Infinity || units === 0) return 0;
    const throughNs = this.throughNs(units, nowNs, queued);
    if (this.probe !== null) this.measure(this.probe, units, throughNs, nowNs);
    return throughNs;
  }

  /** Updates the utilization metric to `nowNs`. */
  settle(nowNs: number): void {
    if (this.probe === null || !(this.freeNs <= nowNs)) return;
    this.probe.busy(this.freeNs, 0);
    this.freeNs = Number.NaN;
  }

  private measure(probe: ResourceProbe, units: number, throughNs: number, nowNs: number): void {
    this.settle(nowNs);
    const ownNs = Math.min(throughNs, Math.ceil(units / this.perNs));
    probe.arrive();
    probe.service(ownNs);
    probe.wait(throughNs - ownNs);
    if (this.level >= 0) return;
    if (Number.isNaN(this.freeNs)) probe.busy(nowNs, 1);
    this.freeNs = nowNs + Math.ceil(-this.level / this.perNs);
  }

  private throughNs(units: number, nowNs: number, queued: number): number {
    const before = this.refill(nowNs);
    this.level = before - units;
    if (this.level >= 0) return 0;
    const debt = Math.max(0, -before);
    this.backlog.settle(debt);
    const turn = units + this.queue + queued;
    const others = debt <= turn ? debt : Math.min(debt, this.backlog.ofUpTo(units) + turn);
    this.backlog.add(units, -this.level - debt);
    if (before >= 0) return Math.ceil(-this.level / this.perNs);
    return Math.ceil((units + others) / this.perNs);
  }

  /** Like `take`, but the delay ignores the backlog of other requests. */
  takeAlone(units: number, nowNs: number): number {
    if (this.perNs === Infinity || units === 0) return 0;
    this.level = this.refill(nowNs) - units;
    return units <= this.burst ? 0 : Math.ceil((units - this.burst) / this.perNs);
  }

  /** Units of debt now. */
  debt(nowNs: number): number {
    return this.perNs === Infinity ? 0 : Math.max(0, -this.refill(nowNs));
  }

  private refill(nowNs: number): number {
    this.level = Math.min(this.burst, this.level + (nowNs - this.updatedNs) * this.perNs);
    this.updatedNs = nowNs;
    return this.level;
  }
}
