/** Computes the delays between retries (apimachinery pkg/util/wait/backoff.go). */
import type { BackoffScenario } from '../../../spec/scenario/index.ts';

/** tools/cache/reflector.go `NewReflectorWithOptions`. */
export const REFLECTOR_BACKOFF: BackoffScenario = { firstNs: 800e6, maxNs: 30e9, jitter: 1 };

/** The delay after `failures` earlier ones. `draw` is uniform in (0, 1). */
export function backoffNs(backoff: BackoffScenario, failures: number, draw: number): number {
  const doubledNs = backoff.firstNs * (1 << Math.min(failures, 30));
  return Math.round(Math.min(backoff.maxNs, doubledNs) * (1 + backoff.jitter * draw));
}
