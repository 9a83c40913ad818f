/** Finds the anomalous part of a time range and how much each symptom changed in it. */
import { log } from '../../engine/core/index.ts';
import type { Timeline, Track } from './timeline.ts';

/** s from the start of a timeline. */
export interface Incident {
  readonly from: number;
  readonly to: number;
}

/** What changed, as the logarithm of a ratio to the time before. */
export interface Change {
  readonly key: string;
  readonly track: Track;
  readonly before: number;
  readonly during: number;
  readonly after: number;
  /** NaN where the symptom cannot be told. */
  readonly logDuring: number;
  readonly logAfter: number;
  /** What may be chance. */
  readonly noise: number;
}

/** A step stands out where a symptom is this many times as much, or as little, as usual. */
const FACTOR = 2;
/** Steps that were as usual and still lie inside an incident. */
const GAP_STEPS = 3;
/** Replications of the same scenario differ by so much. */
const NOISE = 0.2;
/** 55 times; more says no more. */
const LOG_MAX = 4;
/** Below these a mean, s, a rate, 1/s, and a level are as good as zero. */
const FLOORS = { mean: 2e-4, rate: 0.2, rare: 0.02, level: 2 } as const;

export function findIncident(timeline: Timeline): Incident | null {
  const { seconds, stepSeconds, tracks } = timeline;
  const steps = Math.round(seconds / stepSeconds);
  const scores = new Float64Array(steps);
  for (const track of tracks.values()) {
    const values = Array.from({ length: steps }, (_, i) =>
      track.value(i * stepSeconds, (i + 1) * stepSeconds),
    );
    const known = values.filter((value) => !Number.isNaN(value)).sort((a, b) => a - b);
    if (known.length < 5) continue;
    const usual = known[Math.floor(known.length / 2)];
    values.forEach((value, i) => {
      const count = track.count(i * stepSeconds, (i + 1) * stepSeconds);
      const off = Math.abs(ratioLog(track, value, usual)) - chance(count);
      if (off > log(FACTOR)) scores[i] += off;
    });
  }
  let best: { from: number; to: number; score: number } | null = null;
  let current: { from: number; to: number; score: number } | null = null;
  for (let i = 0; i < steps; i++) {
    if (scores[i] === 0) continue;
    if (current === null || i - current.to > GAP_STEPS) current = { from: i, to: i, score: 0 };
    current.to = i;
    current.score += scores[i];
    if (best === null || current.score > best.score) best = current;
  }
  if (best === null) return null;
  return { from: best.from * stepSeconds, to: (best.to + 1) * stepSeconds };
}

/** How each symptom differs from the time before, while an incident lasts and as long after it. */
export function changesOf(timeline: Timeline, { from, to }: Incident): Map<string, Change> {
  const end = Math.min(timeline.seconds, to + Math.max(to - from, 2 * timeline.stepSeconds));
  const changes = new Map<string, Change>();
  for (const [key, track] of timeline.tracks) {
    const before = track.value(0, from);
    const during = track.value(from, to);
    const after = end > to ? track.value(to, end) : Number.NaN;
    const noise = NOISE + chance(track.count(0, from)) + chance(track.count(from, to));
    changes.set(key, {
      key,
      track,
      before,
      during,
      after,
      logDuring: ratioLog(track, during, before),
      logAfter: ratioLog(track, after, before),
      noise,
    });
  }
  return changes;
}

function ratioLog({ kind }: Track, value: number, usual: number): number {
  if (Number.isNaN(value) || Number.isNaN(usual)) return Number.NaN;
  const floor = FLOORS[kind];
  const ratio = log((value + floor) / (usual + floor));
  return Math.min(LOG_MAX, Math.max(-LOG_MAX, ratio));
}

/** Standard error of the logarithm of a count. */
function chance(count: number): number {
  return count > 0 ? 1 / Math.sqrt(count) : 1;
}

/** What of the changes of a cluster a run does not have, and the other way round. */
export function misfit(
  observed: ReadonlyMap<string, Change>,
  simulated: ReadonlyMap<string, Change>,
): number {
  let sum = 0;
  for (const [key, change] of observed) {
    const other = simulated.get(key);
    if (other === undefined) continue;
    for (const [a, b] of [
      [change.logDuring, other.logDuring],
      [change.logAfter, other.logAfter],
    ]) {
      // A mean of nothing: no fsync came to an end, on either side.
      if (Number.isNaN(a) && Number.isNaN(b)) continue;
      const off = Number.isNaN(a) || Number.isNaN(b) ? 1 : Math.abs(a - b);
      sum += Math.max(0, off - change.noise);
    }
  }
  return sum;
}
