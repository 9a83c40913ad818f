/**
 * Approximates call times with a bounded number of constant-rate intervals.
 *
 * The cumulative call count is fitted with line segments. The segment with the largest error is
 * split at its worst point (Douglas and Peucker 1973), so bursts and pauses emerge first and noise
 * last.
 */
import type { RateInterval } from '../../../spec/scenario/index.ts';

const STRETCHES_MAX = 256;
/** Calls within this time of an evenly spaced schedule count as evenly spaced. */
const NEAR_NS = 50e6;

interface Piece {
  /** Indices of the segment's first and last call. */
  readonly first: number;
  readonly last: number;
  /** Largest deviation from even spacing, in calls. 0 if all calls are within NEAR_NS. */
  readonly off: number;
  /** Index of the call that starts the second part if this segment is split. */
  readonly cut: number;
}

/** `timesNs` must be sorted and not empty. */
export function rateIntervalsOf(timesNs: readonly number[]): RateInterval[] {
  const pieces = [pieceOf(timesNs, 0, timesNs.length - 1)];
  while (pieces.length < STRETCHES_MAX) {
    const worst = pieces.reduce((a, b) => (b.off > a.off ? b : a));
    if (worst.off === 0) break;
    const { first, last, cut } = worst;
    const parts = [pieceOf(timesNs, first, cut - 1), pieceOf(timesNs, cut, last)];
    pieces.splice(pieces.indexOf(worst), 1, ...parts);
  }
  return pieces.map(({ first, last, off }) => {
    const calls = last - first + 1;
    return { firstNs: timesNs[first], lastNs: timesNs[last], calls, beats: off === 0 ? calls : 0 };
  });
}

function pieceOf(timesNs: readonly number[], first: number, last: number): Piece {
  const gapNs = (timesNs[last] - timesNs[first]) / (last - first);
  let farthestNs = NEAR_NS;
  let cut = -1;
  for (let i = first + 1; i < last; i++) {
    const lateNs = timesNs[i] - timesNs[first] - (i - first) * gapNs;
    if (Math.abs(lateNs) <= farthestNs) continue;
    farthestNs = Math.abs(lateNs);
    // Split at the pause, which is before a late call or after an early call.
    cut = lateNs > 0 ? i : i + 1;
  }
  return { first, last, off: cut < 0 ? 0 : farthestNs / gapNs, cut };
}
