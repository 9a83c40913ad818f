/**
 * Computes Retry-After, 1 to 32 s, for a priority level that drops requests
 * (pkg/util/flowcontrol/dropped_requests_tracker.go `updateRetryAfterIfNeededLocked`). It doubles,
 * at most once per Retry-After period, if the last period averaged at least three drops per second.
 * Below one drop per second, it falls by 1 s for each second that has a drop.
 */
import { NS_PER_S } from '../../../engine/core/index.ts';

const RETRY_AFTER_MAX_S = 32;

export class DroppedRequests {
  /** Whole seconds in which requests were dropped, ascending, and how many. */
  #seconds: number[] = [];
  #drops: number[] = [];
  #doubledS = -Infinity;
  retryAfterS = 1;

  record(nowNs: number, requests: number): void {
    const second = Math.floor(nowNs / NS_PER_S);
    const last = this.#seconds.length - 1;
    if (last >= 0 && this.#seconds[last] === second) {
      this.#drops[last] += requests;
      return;
    }
    this.#update(second);
    this.#seconds.push(second);
    this.#drops.push(requests);
  }

  #update(second: number): void {
    const { retryAfterS } = this;
    const keptS = Math.min(2 * retryAfterS, RETRY_AFTER_MAX_S);
    while (this.#seconds.length > 0 && second - this.#seconds[0] > keptS) {
      this.#seconds.shift();
      this.#drops.shift();
    }
    let dropped = 0;
    for (let i = 0; i < this.#seconds.length; i++) {
      if (second - this.#seconds[i] <= retryAfterS) dropped += this.#drops[i];
    }
    if (second - this.#doubledS >= retryAfterS && dropped >= 3 * retryAfterS) {
      this.retryAfterS = Math.min(retryAfterS * 2, RETRY_AFTER_MAX_S);
      this.#doubledS = second;
    } else if (dropped < retryAfterS && retryAfterS > 1) {
      this.retryAfterS--;
    }
  }
}
