/**
 * Tracks a priority level's seat demand (pkg/util/flowcontrol/fairqueuing/integrator.go and
 * apf_controller.go `seatDemandStats`). Demand is time-weighted over one adjustment period, then
 * smoothed so that it rises at once and falls slowly.
 */
import { DOUBLE_ZERO } from '../../../engine/core/index.ts';

/** Keeps 97.7 % of the old value each 10 s: half of it is gone after 5 minutes. */
const SMOOTHING = 0.977;

export class SeatDemand {
  /** Current demand: seats in use plus seats of waiting requests. */
  #value = 0;
  #sinceNs = DOUBLE_ZERO;
  #startNs = 0;
  #integral = 0;
  #squares = 0;
  #max = 0;
  /** Smoothed seat demand. It is at least the last period's mean plus its standard deviation. */
  smoothed = DOUBLE_ZERO;
  /** Largest demand in the period that ended last. */
  highWatermark = 0;

  set(nowNs: number, value: number): void {
    const spanNs = nowNs - this.#sinceNs;
    if (spanNs > 0) {
      this.#integral += this.#value * spanNs;
      this.#squares += this.#value * this.#value * spanNs;
      this.#sinceNs = nowNs;
    }
    this.#value = value;
    if (value > this.#max) this.#max = value;
  }

  /** Ends an adjustment period and updates the statistics. */
  update(nowNs: number): void {
    this.set(nowNs, this.#value);
    this.highWatermark = this.#max;
    const spanNs = nowNs - this.#startNs;
    if (spanNs > 0) {
      const mean = this.#integral / spanNs;
      const variance = this.#squares / spanNs - mean * mean;
      const envelope = mean + Math.sqrt(Math.max(variance, 0));
      this.smoothed = Math.max(envelope, SMOOTHING * this.smoothed + (1 - SMOOTHING) * envelope);
    }
    this.#startNs = nowNs;
    this.#integral = 0;
    this.#squares = 0;
    this.#max = this.#value;
  }
}
