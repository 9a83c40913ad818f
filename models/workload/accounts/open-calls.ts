/** Accounts for the calls or commands of one load that have begun and not yet ended. */
import {
  type Metrics,
  WORK_DEADLINE_NS,
  type WorkAccount,
  type WorkIdentity,
} from '../../../engine/metrics/index.ts';

/** The SIG Scalability limit for a list. */
export const LIST_NS_MAX = 30e9;
/** A slow kind of call is stuck once it takes this many times as long as any call before it. */
const STUCK_FACTOR = 3;

export interface OpenCall {
  readonly sinceNs: number;
}

export interface CallPace {
  /** Time between the calls of a closed-loop client; Infinity for an open loop. */
  readonly pauseNs: number;
  /** How long a call may take by design, where that is longer than the deadline. */
  readonly slowNs?: number;
}

export class OpenCalls {
  readonly account: WorkAccount;
  readonly #open = new Set<OpenCall>();
  readonly #pauseNs: number;

  constructor(
    metrics: Metrics,
    identity: Omit<WorkIdentity, 'deadlineNs'>,
    { pauseNs, slowNs = 0 }: CallPace,
  ) {
    const account = metrics.work({ ...identity, deadlineNs: WORK_DEADLINE_NS });
    this.account = account;
    this.#pauseNs = pauseNs;
    metrics.onOpenWork((nowNs) => {
      const excusedNs = Math.min(slowNs, STUCK_FACTOR * account.longestNs || Infinity);
      for (const { sinceNs } of this.#open)
        account.requestWaits(nowNs - sinceNs, pauseNs, excusedNs);
    });
  }

  begin(sinceNs: number): OpenCall {
    const call = { sinceNs };
    this.#open.add(call);
    return call;
  }

  /** `error` is '' for a success. */
  end(call: OpenCall, nowNs: number, error: string): void {
    this.#open.delete(call);
    if (error === '') this.account.succeeded(1, nowNs - call.sinceNs);
    else this.account.requestFailed(error, nowNs - call.sinceNs, this.#pauseNs);
  }
}
