/** Resolves what is assumed of a disk beyond its measured percentiles: slow runs and stalls. */
import { type DistributionSpec, splitStalls } from '../../../engine/dist/index.ts';
import type { DiskScenario } from '../../../spec/scenario/index.ts';
import { ASSUMED_STALL } from '../hardware/assumed-stall.ts';
import type { DiskProfile } from '../schema/value-types.ts';

export type AssumedTail = 'none' | 'runs' | 'runs-and-stalls';

/** The forms that percentiles are written in. A printed scenario has them inside a mixture. */
function isOfPercentiles(fsync: DistributionSpec): boolean {
  const { kind } = splitStalls(fsync).body;
  return kind === 'lognormal' || kind === 'histogram';
}

/** A measured lognormal has only two figures. A histogram or a series has its own tail. */
export function defaultTail(
  { fsync, fsyncKind }: Pick<DiskScenario, 'fsync' | 'fsyncKind'>,
  profile: DiskProfile | null = null,
): AssumedTail {
  const isMeasured = fsyncKind === 'response' || profile?.stallsAssumed === true;
  return isMeasured && fsync.kind === 'lognormal' ? 'runs-and-stalls' : 'none';
}

/** Stalls take 0.2 % of the time, and hold one WAL fsync each, so they hardly move the p99. */
export function withTail(
  fsync: DistributionSpec,
  tail: AssumedTail,
): Pick<DiskScenario, 'fsync' | 'hasSlowRuns'> {
  if (tail === 'none' || !isOfPercentiles(fsync)) return { fsync };
  if (tail === 'runs' || splitStalls(fsync).stall) return { fsync, hasSlowRuns: true };
  return { fsync: { kind: 'mixture', body: fsync, stall: ASSUMED_STALL }, hasSlowRuns: true };
}
