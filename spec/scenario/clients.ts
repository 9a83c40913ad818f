/** How a load or an agent uses client-go. */

/** A delay that doubles after each failure (apimachinery pkg/util/wait `Backoff`). */
export interface BackoffScenario {
  readonly firstNs: number;
  readonly maxNs: number;
  /** Each delay is longer by a random share of itself, up to this one. */
  readonly jitter: number;
}

export interface ApiClientScenario {
  /** `rest.Config.Timeout`; Infinity = none. */
  readonly timeoutNs: number;
  /** How often the program repeats a call that client-go has returned as failed. */
  readonly retries: number;
  readonly ignoresRetryAfter?: boolean;
  readonly backoff: BackoffScenario;
  /** The processes that share a load. Absent: so many that none runs out of streams. */
  readonly count?: number;
  /** The most connections of one process; Infinity = no limit. */
  readonly connections: number;
}
