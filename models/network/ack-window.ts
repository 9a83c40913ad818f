/**
 * Computes what a sender can still deliver when only acknowledgements are dropped. Segments arrive
 * until its window is used up or the first timeout fires. After that TCP retransmits only the
 * first.
 */
import type { Tcp } from './tcp.ts';

export class AckWindow {
  /** When the first unacknowledged message was sent; -1 if there is none. */
  sinceNs = -1;
  private bytes = 0;

  reset(): void {
    this.sinceNs = -1;
    this.bytes = 0;
  }

  takes(bytes: number, nowNs: number, rttNs: number, tcp: Tcp): boolean {
    if (this.sinceNs < 0) this.sinceNs = nowNs;
    if (nowNs >= this.sinceNs + tcp.rtoNs(rttNs)) return false;
    // A message that exceeds the window still counts, because it blocks all later ones.
    this.bytes += bytes;
    return this.bytes <= tcp.unackedBytes;
  }
}
