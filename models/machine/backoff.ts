/**
 * Implements the back-off of restarts and image pulls (client-go util/flowcontrol/backoff.go). A
 * delay doubles on each failure up to a maximum, and resets after twice the maximum without a
 * failure.
 */

export interface BackoffOptions {
  readonly initialNs: number;
  readonly maxNs: number;
}

/** One key of flowcontrol.Backoff. */
export class Backoff {
  readonly #initialNs: number;
  readonly #maxNs: number;
  #waitNs = 0;
  #sinceNs = 0;

  constructor(options: BackoffOptions) {
    this.#initialNs = options.initialNs;
    this.#maxNs = options.maxNs;
  }

  /** Returns the current delay; 0 before the first failure and after the back-off has expired. */
  waitNs(atNs: number): number {
    if (this.#waitNs > 0 && atNs - this.#sinceNs > 2 * this.#maxNs) this.#waitNs = 0;
    return this.#waitNs;
  }

  /** True until `waitNs` after a failure at `failedNs`: IsInBackOffSince. */
  isWaiting(nowNs: number, failedNs: number): boolean {
    return nowNs - failedNs < this.waitNs(failedNs);
  }

  /** Increases the delay after a failure at `failedNs` (Next). Expiry is counted from `nowNs`. */
  next(failedNs: number, nowNs = failedNs): void {
    const waitNs = this.waitNs(failedNs);
    this.#waitNs = waitNs === 0 ? this.#initialNs : Math.min(2 * waitNs, this.#maxNs);
    this.#sinceNs = nowNs;
  }
}
