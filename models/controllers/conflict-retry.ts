/** Implements RetryOnConflict of client-go/util/retry/util.go. */
import type { Stream } from '../../engine/core/index.ts';
import type { ControllerSync } from './environment.ts';

/** wait.Backoff without a factor. */
export interface ConflictBackoff {
  readonly tries: number;
  readonly sleepNs: number;
  /** Maximum random extension of a sleep, as a fraction of `sleepNs`. */
  readonly jitter: number;
}

/** Retries only on Conflict. Returns the last attempt's error, or ''. */
export function* retryOnConflict(
  { tries, sleepNs, jitter }: ConflictBackoff,
  stream: Stream,
  attempt: (isFirst: boolean) => ControllerSync,
): ControllerSync {
  for (let i = 1; ; i++) {
    const error = yield* attempt(i === 1);
    if (error !== 'Conflict' || i >= tries) return error;
    yield Math.round(sleepNs * (1 + jitter * stream.uniform()));
  }
}
