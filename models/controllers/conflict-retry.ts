/** Implements RetryOnConflict of client-go/util/retry/util.go. */
import type { Stream } from '../../engine/core/index.ts';
import type { Sync } from './environment.ts';

/** wait.Backoff without a factor. */
export interface ConflictBackoff {
  readonly tries: number;
  readonly sleepNs: number;
  /** A sleep is longer by up to this part of it. */
  readonly jitter: number;
}

/** Returns what the last attempt did; no error but a conflict is tried again. */
export function* retryOnConflict(
  { tries, sleepNs, jitter }: ConflictBackoff,
  stream: Stream,
  attempt: (isFirst: boolean) => Sync,
): Sync {
  for (let i = 1; ; i++) {
    const error = yield* attempt(i === 1);
    if (error !== 'Conflict' || i >= tries) return error;
    yield Math.round(sleepNs * (1 + jitter * stream.uniform()));
  }
}
