/**
 * Expands each `slos` profile to thresholds.
 *
 * sig-scalability follows community sig-scalability/slos/api_call_latency.md and
 * pod_startup_latency.md. Calls are judged per resource and verb with
 * apiserver_request_sli_duration_seconds, which excludes WATCH, CONNECT, and time in webhooks and
 * priority and fairness queues. The definitions use the p99 of five minutes, over a cluster-day.
 * Here it is the p99 of the measured time, as in the measurement that decides clusterloader2's load
 * test (`useSimpleLatencyQuery`).
 *
 * Availability is not an official SLO. It follows the same load test: the share of /readyz polls
 * that return 200 (models/workload/readyz-poller.ts).
 */

import { WORK_METRIC } from '../../engine/metrics/index.ts';
import type { ThresholdScenario } from '../../spec/scenario/index.ts';
import type { Checker } from './checker.ts';
import type { BaseValue } from './fields/scenario.ts';
import type { RunTimes } from './thresholds.ts';

const DURATION = 'apiserver_request_sli_duration_seconds';
/** The labels that group API calls, as in clusterloader2's api_responsiveness measurement. */
const CALLS = ['resource', 'subresource', 'verb', 'scope'];
/** The SLOs exclude virtual and aggregated resources and Custom Resource Definitions. */
const BUILT_IN = 'resource!="customresources",subresource!="metrics.k8s.io"';

interface Slo extends Omit<ThresholdScenario, 'window'> {
  /** Printed instead of a selector that is too long to read. */
  readonly title?: string;
}

/** Requires that each kind of offered work gets done. */
export const ALL_WORK_DONE = { metric: WORK_METRIC, expect: 'availability >= 99%' } as const;

const sigScalability: readonly Slo[] = [
  {
    title: 'API latency: writes of one object',
    metric: `${DURATION}{scope="resource",verb!~"GET|LIST",${BUILT_IN}}`,
    expect: 'p99 <= 1s',
    each: CALLS,
  },
  {
    title: 'API latency: reads of one object',
    metric: `${DURATION}{scope="resource",verb=~"GET|LIST",${BUILT_IN}}`,
    expect: 'p99 <= 1s',
    each: CALLS,
  },
  {
    title: 'API latency: lists',
    metric: `${DURATION}{scope=~"namespace|cluster",verb="LIST",${BUILT_IN}}`,
    expect: 'p99 <= 30s',
    each: CALLS,
  },
  // Covers stateless pods that were schedulable at creation, excluding image pulls and init
  // containers. It starts at creationTimestamp, whose 1 s resolution adds 0.5 s on average.
  {
    title: 'Start-up of schedulable pods',
    metric: 'wavetank_schedulable_pod_startup_duration_seconds',
    expect: 'p99 <= 5s',
  },
  {
    title: 'API availability (/readyz)',
    metric: 'wavetank_readyz_polls_total',
    expect: 'availability >= 99.5%',
  },
  { title: 'Offered work done', ...ALL_WORK_DONE },
];

/** The title of the SLO whose result has this `metric`, or else `metric` itself. */
export function sloTitle(metric: string): string {
  return sigScalability.find((slo) => metric.split(' each(')[0] === slo.metric)?.title ?? metric;
}

export function sloThresholds(
  { slos, kubernetes }: BaseValue,
  times: RunTimes,
  checker: Checker,
): ThresholdScenario[] {
  if (slos.length === 0) return [];
  if (kubernetes === undefined) {
    checker.at('slos', 'WT1109', '`slos` needs a Kubernetes cluster', {
      expected: 'a `kubernetes` section',
      hint: 'for etcd alone, use `thresholds`',
    });
  }
  const window = { text: 'all', fromNs: times.warmupNs, toNs: times.horizonNs };
  // There is only one profile. Its thresholds are added once, even if it is listed twice.
  return sigScalability.map(({ title: _, ...threshold }) => ({ ...threshold, window }));
}
