/**
 * Computes what a sender can still deliver when only acknowledgements are dropped. Segments arrive
 * until its window is used up or the first timeout fires. After that TCP retransmits only the
 * first.
 */
import type { Tcp } from './tcp.ts';

export class AckWindow {
  /** First message that was not acknowledged; -1 = none yet. */
  sinceNs = -1;
  private bytes = 0;

  reset(): void {
    this.sinceNs = -1;
    this.bytes = 0;
  }

  takes(bytes: number, nowNs: number, rttNs: number, tcp: Tcp): boolean {
    if (this.sinceNs < 0) this.sinceNs = nowNs;
    if (nowNs >= this.sinceNs + tcp.rtoNs(rttNs)) return false;
    // What did not fit is in the way of all that follows.
    this.bytes += bytes;
    return this.bytes <= tcp.unackedBytes;
  }
}
