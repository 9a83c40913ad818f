/**
 * Defines the stalls assumed for a disk whose stalls were not measured.
 *
 * Source (estimate): in production histograms of etcd, one fsync in 1,000 to 10,000 exceeds 50 ms.
 * Those have a median of 100 to 220 ms and a p99 of about 1 s (etcd#7312, #9544, #12405; the
 * reporters had problems, so healthy disks stall less). At the 50 fsyncs per second of a small
 * Kubernetes cluster, one in 10,000 is 0.005 per second. Their correlation is a guess.
 */
import type { StallSpec } from '../../engine/dist/index.ts';

/** Returns the assumed stall model. 95 % of stalls last 52 to 773 ms; 0.1 % exceed 1.7 s. */
export function assumedStall(startPerSecond: number): StallSpec {
  return {
    startPerSecond,
    length: { kind: 'lognormal', p50: 200e6, p99: 1000e6 },
    correlation: 0.3,
  };
}

export const ASSUMED_STALL: StallSpec = assumedStall(0.005);
