/** Measures how fast the scheduler binds pods while they wait for it. */
import { NS_PER_S } from '../../engine/core/index.ts';
import { podStages } from '../../spec/objects/index.ts';
import type { PodReport, RunResult } from '../run/index.ts';
import { boundNs } from './pods.ts';
import { selectSegments } from './verdicts/window.ts';

const QUEUED = podStages.indexOf('queued');
const POPPED = podStages.indexOf('popped');
/** A scheduler that keeps up with a burst is idle for moments. They do not end the backlog. */
const IDLE_NS_MAX = NS_PER_S / 10;
/** Fewer pods show the latency of a binding, not a rate. */
export const BACKLOG_PODS_MIN = 20;

interface Wait {
  readonly fromNs: number;
  readonly toNs: number;
}

/** Before its last attempt, a pod that was tried again waited for a node, not for the scheduler. */
function waitOf(pod: PodReport): Wait[] {
  const fromNs = pod.stagesNs[pod.attempts > 1 ? POPPED : QUEUED];
  const toNs = boundNs(pod);
  return fromNs === null || toNs === null ? [] : [{ fromNs, toNs }];
}

/** The largest group of waits that has no pause, ordered by their start. */
function largestBacklog(waits: readonly Wait[]): readonly Wait[] {
  let largest: Wait[] = [];
  let current: Wait[] = [];
  let endNs = -Infinity;
  for (const wait of [...waits].sort((a, b) => a.fromNs - b.fromNs)) {
    if (wait.fromNs > endNs + IDLE_NS_MAX) current = [];
    current.push(wait);
    endNs = Math.max(endNs, wait.toNs);
    if (current.length > largest.length) largest = current;
  }
  return largest;
}

/**
 * Pods bound per second in the largest backlog; null without one. A rate limit lets its burst
 * through at first, so the rate of the second half counts if it is lower.
 */
export function bindingRate({ timeline, metrics }: RunResult): number | null {
  const measured = selectSegments(metrics.segments);
  const waits = (timeline?.pods ?? []).flatMap(waitOf);
  const backlog = largestBacklog(waits.filter(({ toNs }) => toNs > measured.fromNs));
  if (backlog.length < BACKLOG_PODS_MIN) return null;
  const startNs = Math.max(backlog[0].fromNs, measured.fromNs);
  const endNs = backlog.reduce((last, { toNs }) => Math.max(last, toNs), 0);
  const late = backlog.filter(({ toNs }) => toNs > (startNs + endNs) / 2);
  return (Math.min(backlog.length, 2 * late.length) * NS_PER_S) / (endNs - startNs);
}
