/** Describes a resource, a threshold or a number of runs in a few words. */

import type { Headroom, HeadroomKind } from '../analyze/verdicts/headroom.ts';
import type { ThresholdResult } from '../analyze/verdicts/thresholds.ts';
import { missClause } from './diagnosis/headline.ts';
import { metricLabel } from './diagnosis/threshold-label.ts';
import { thresholdValue } from './figures.ts';
import { counted, formatSeconds, formatShare } from './format.ts';

const KINDS: Readonly<Record<HeadroomKind, string>> = {
  cpu: 'CPU of',
  memory: 'Memory of',
  disk: 'Busy time of disk',
  iops: 'IOPS of disk',
  bandwidth: 'Bandwidth of disk',
  network: 'Network bandwidth of',
  nodes: 'Slots of',
  seats: 'API Priority and Fairness seats of',
  runtime: "Go's runtime in",
  qps: 'Client rate limit (--kube-api-qps) of',
  workers: 'Workers of the controller',
  'etcd size': 'etcd',
};

export function resourceText({ kind, name, used }: Headroom): string {
  return `${KINDS[kind]} ${name}, ${formatShare(used)} used`;
}

/** A few words in place of a value that does not explain the verdict. */
function reasonText(threshold: ThresholdResult): string {
  const { reason, statistic, sparse, note, verdict } = threshold;
  switch (reason) {
    case 'few-samples':
      return `${sparse?.samples} samples are too few for ${statistic} in each replication`;
    case 'near-limit':
      return 'the interval includes the limit';
    case 'bimodal':
      return 'some runs pass and others fail';
    default:
      return note || verdict;
  }
}

/** Describes a threshold that does not pass, omitting a long label selector. */
export function thresholdText(threshold: ThresholdResult): string {
  const { metric, expect, value, sparse, verdict, reason } = threshold;
  const name = metric.replace(/\{.{40,}/, '');
  const hasValue = verdict === 'fail' && reason !== 'lost-work' && (value ?? sparse) !== undefined;
  if (hasValue && threshold.statistic === 'count' && threshold.limit === 0)
    return `${metricLabel(metric)}: ${thresholdValue(threshold)}, where none is allowed.`;
  if (hasValue) return `${missClause(threshold, {})}.`;
  return `${name} ${verdict === 'fail' || verdict === 'overloaded' ? 'misses' : 'needs'} ${expect}: ${reasonText(threshold)}.`;
}

export function runsText(seeds: number, seconds: number): string {
  return `${counted(seeds, 'run')} of ${formatSeconds(seconds)}`;
}
