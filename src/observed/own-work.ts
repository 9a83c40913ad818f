/** Measures the load of the simulated components themselves, to subtract from a real cluster's. */

import { NS_PER_S } from '../../engine/core/index.ts';
import { type Labels, meanOf, mergeHistograms } from '../../engine/metrics/index.ts';
import { callKey, isRead, isWrite, type OwnWork } from '../import/index.ts';
import type { RunResult } from '../run/index.ts';

export function ownWork({ metrics }: RunResult): OwnWork {
  const seconds =
    metrics.segments.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0) / NS_PER_S;
  const calls = new Map<string, number>();
  for (const { name, labels, perSegment } of metrics.counters) {
    if (name !== 'apiserver_request_total') continue;
    const count = perSegment.reduce((sum, one) => sum + one, 0);
    calls.set(callKey(labels), (calls.get(callKey(labels)) ?? 0) + count / seconds);
  }
  const inStore = (match: (labels: Labels) => boolean): number | null => {
    const tallies = metrics.tallies.filter(
      ({ name, labels }) => name === 'etcd_request_duration_seconds' && match(labels),
    );
    const all = mergeHistograms(tallies.flatMap(({ perSegment }) => perSegment));
    return all.total === 0 ? null : meanOf(all) / NS_PER_S;
  };
  const sizes = metrics.levels
    .filter(({ name }) => name === 'etcd_mvcc_db_total_size_in_use_in_bytes')
    .map(({ perSegment }) => perSegment[perSegment.length - 1]?.last ?? 0);
  return {
    calls,
    storeBytes: Math.max(0, ...sizes),
    readSeconds: inStore(isRead),
    writeSeconds: inStore(isWrite),
  };
}
