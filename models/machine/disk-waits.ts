/** Tells what a disk's newest request waits for: first a rate limit, and then the device. */
import { DOUBLE_ZERO } from '../../engine/core/index.ts';
import type { Waits } from '../../engine/metrics/index.ts';

export class DiskWaits {
  readonly device: number;
  limit: number;
  limitedUntilNs = DOUBLE_ZERO;
  readonly #waits: Waits;
  readonly #iops: number;
  readonly #bandwidth: number;
  readonly #isSerial: boolean;

  /** On a serial disk, a request also waits for the limit that holds the one before it. */
  constructor(waits: Waits, disk: string, isSerial: boolean) {
    this.#waits = waits;
    this.device = waits.place('fsync', disk);
    this.#iops = waits.place('disk-iops', disk);
    this.#bandwidth = waits.place('disk-bandwidth', disk);
    this.limit = this.#iops;
    this.#isSerial = isSerial;
  }

  /** Notes the delays of a new request at both limits, and returns the longer one. */
  limited(nowNs: number, bandwidthNs: number, iopsNs: number): number {
    const delayNs = Math.max(bandwidthNs, iopsNs);
    if (!this.#isSerial || nowNs + delayNs > this.limitedUntilNs) {
      this.limit = bandwidthNs > iopsNs ? this.#bandwidth : this.#iops;
      this.limitedUntilNs = nowNs + delayNs;
    }
    return delayNs;
  }

  /** Called when a fault sets the device's latency. */
  impair(): void {
    this.#waits.impair(this.device);
  }
}
