/**
 * Defines the stalls assumed for a disk whose stalls were not measured.
 *
 * Source (estimate): in production histograms of etcd, one fsync in 1,000 to 10,000 exceeds 50 ms.
 * Those have a median of 100 to 220 ms and a p99 of about 1 s (etcd#7312, #9544, #12405; the
 * reporters had problems, so healthy disks stall less). At the 50 fsyncs per second of a small
 * Kubernetes cluster, one in 10,000 is 0.005 per second. Their correlation is a guess.
 */

import { type DistributionSpec, type StallSpec, splitStalls } from '../../../engine/dist/index.ts';
import type { DiskScenario } from '../../../spec/scenario/index.ts';

const LENGTH = { kind: 'lognormal', p50: 200e6, p99: 1000e6 } as const;
const CORRELATION = 0.3;

/** Returns the assumed stall model. 95 % of stalls last 52 to 773 ms; 0.1 % exceed 1.7 s. */
export function assumedStall(startPerSecond: number): StallSpec {
  return { startPerSecond, length: LENGTH, correlation: CORRELATION };
}

export const ASSUMED_STALL: StallSpec = assumedStall(0.005);

/**
 * Whether the stalls of a distribution are the assumed ones, at any rate or scale. The values
 * decide, because a printed or stored scenario keeps nothing else of a profile.
 */
export function hasAssumedStalls(fsync: DistributionSpec): boolean {
  const { stall } = splitStalls(fsync);
  if (stall?.startPerSecond === undefined || stall.correlation !== CORRELATION) return false;
  let { length } = stall;
  while (length.kind === 'scaled') length = length.of;
  return 'p50' in length && length.p50 === LENGTH.p50 && length.p99 === LENGTH.p99;
}

/** Whether a distribution states its rare long values. Percentiles say nothing about them. */
export function hasWrittenStalls(fsync: DistributionSpec): boolean {
  const { body, stall } = splitStalls(fsync);
  return stall === undefined ? body.kind === 'pareto' : !hasAssumedStalls(fsync);
}

/** The latencies that were measured or written: those of the disk without assumed stalls. */
export function knownFsync({ fsync }: Pick<DiskScenario, 'fsync'>): DistributionSpec {
  return hasAssumedStalls(fsync) ? splitStalls(fsync).body : fsync;
}
