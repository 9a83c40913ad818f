/** Resolves the API client of a load or an agent. */
import type { ApiClientScenario } from '../../../spec/scenario/index.ts';
import type { ClientValue } from '../fields/kubernetes-client.ts';

/** The shortest retry delay, so that a client without back-off does not spin. */
export const RETRY_NS_MIN = 10e6;

export function clientOf(value: ClientValue | undefined): { client?: ApiClientScenario } {
  if (value === undefined) return {};
  const { timeout: timeoutNs, retries, jitter, count, connections } = value;
  const firstNs = Math.max(RETRY_NS_MIN, value.backoff);
  const backoff =
    value.backoff === 0
      ? { firstNs, maxNs: firstNs, jitter: 0 }
      : { firstNs, maxNs: Math.max(firstNs, value.backoffMax), jitter };
  return {
    client: {
      timeoutNs,
      retries,
      backoff,
      connections,
      ...(count && { count }),
      ...(!value.retryAfter && { ignoresRetryAfter: true }),
    },
  };
}
