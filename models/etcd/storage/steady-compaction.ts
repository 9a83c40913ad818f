/**
 * Derives the compaction of one interval from steady write rates, without simulating the interval.
 *
 * Revisions lie in the file by age. If S(a) is the share of revisions that are still live at age a,
 * a compaction keeps S(a) of those of that age. It finds S(a - interval), which the previous
 * compaction kept.
 */
import { exp } from '../../../engine/core/index.ts';
import type { Stretch } from './compaction-batches.ts';
import { elementBytes } from './pages.ts';
import { KEY_BYTES } from './past-writes.ts';

export interface RevisionFlow {
  readonly perSecond: number;
  /** The default is that of a Kubernetes object. */
  readonly keyBytes?: number;
  readonly valueBytes: number;
  /** The mean time until a revision is superseded; may be 0 or Infinity. */
  readonly liveSeconds: number;
  /** True if keys are overwritten at random. Otherwise every revision lives equally long. */
  readonly isRandom: boolean;
}

/** Survival changes fastest among the newest revisions, so the slices widen with age. */
const FIRST_SLICE_SHARE = 1 / 32;
const SLICE_GROWTH = 1.5;

/** The number of live revisions that are younger than `age` seconds. */
function liveUpTo({ perSecond, liveSeconds, isRandom }: RevisionFlow, age: number): number {
  const decays = isRandom && age > 0 && liveSeconds > 0 && liveSeconds < Infinity;
  if (!decays) return perSecond * Math.min(age, liveSeconds);
  return perSecond * liveSeconds * (1 - exp(-age / liveSeconds));
}

/**
 * The stretches that lose revisions, newest first. A real compaction comes to the newest last. They
 * cost the most, so this order puts them into a short run. The flows began `ageSeconds` ago.
 */
export function steadyStretches(
  flows: readonly RevisionFlow[],
  intervalSeconds: number,
  ageSeconds: number,
): Stretch[] {
  const edges = new Set([0, intervalSeconds, ageSeconds]);
  for (let age = FIRST_SLICE_SHARE * intervalSeconds; age < ageSeconds; age *= SLICE_GROWTH)
    edges.add(age);
  for (const { liveSeconds, isRandom } of flows)
    if (!isRandom) edges.add(liveSeconds).add(liveSeconds + intervalSeconds);
  const ages = [...edges].filter((age) => age <= ageSeconds).sort((a, b) => a - b);
  return ages.slice(1).flatMap((to, i) => {
    const stretch = { revisions: 0, kept: 0, bytes: 0, keptBytes: 0 };
    for (const flow of flows) {
      const live = (ago: number): number =>
        liveUpTo(flow, to - ago) - liveUpTo(flow, ages[i] - ago);
      const bytes = elementBytes(flow.keyBytes ?? KEY_BYTES, flow.valueBytes);
      stretch.revisions += live(intervalSeconds);
      stretch.bytes += live(intervalSeconds) * bytes;
      stretch.kept += live(0);
      stretch.keptBytes += live(0) * bytes;
    }
    return stretch.revisions - stretch.kept >= 0.5 ? stretch : [];
  });
}
