/** Classifies request outcomes by the `outcome` label of wavetank_client_requests. */
import type { Labels } from '../../engine/metrics/index.ts';

/** Counter of requests by op, workload and client-side outcome. */
export const REQUESTS_METRIC = 'wavetank_client_requests';
/** Histogram of the latency of successful requests, by op and workload. */
export const REQUEST_METRIC = 'wavetank_client_request_duration_seconds';
/** An open loop had maxInFlight requests pending and did not send. */
export const DROPPED = 'dropped';

/** Whether a counter tells how requests ended: by outcome, or by the HTTP status of the answer. */
export function tellsOutcome(labels: Labels): boolean {
  return labels.outcome !== undefined || labels.code !== undefined;
}

/**
 * Whether a request counts as available: any HTTP status except 5xx, including 429 and 409. A
 * request without a response (`<error>`) counts as unavailable.
 */
export function isAvailable(labels: Labels): boolean {
  return /^[1-4]\d\d$/.test(labels.outcome ?? labels.code ?? '') || isSuccess(labels);
}

/**
 * Answered, and so available: 'ok', and 'notFound', which is the right answer about a lease that is
 * gone. Dropped arrivals count as failed: a client wanted to send them.
 */
export function isSuccess(labels: Labels): boolean {
  return labels.outcome === 'ok' || labels.outcome === 'notFound';
}
