/** Measures how fast the scheduler binds pods while they wait for it, and what limits that. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { podStages } from '../../../spec/objects/index.ts';
import type { PodReport, RunResult } from '../../run/result.ts';
import { figureValues } from '../runs/figure-values.ts';
import { selectSegments } from '../runs/labels.ts';
import { boundNs } from '../runs/pods.ts';

const QUEUED = podStages.indexOf('queued');
const POPPED = podStages.indexOf('popped');
const SCHEDULED = podStages.indexOf('scheduled');
/** A scheduler that keeps up with a burst is idle for moments. They do not end the backlog. */
const IDLE_NS_MAX = NS_PER_S / 10;
/** Fewer pods show the latency of a binding, not a rate. */
export const BACKLOG_PODS_MIN = 20;

/** Pods that wait less on average are bound as fast as they arrive. */
const KEPT_UP_NS = NS_PER_S / 10;
/** From this share of the rate limit on, it sets the rate, however briefly calls wait for it. */
const AT_LIMIT = 0.9;
const THROTTLING = 'rest_client_rate_limiter_duration_seconds{component="kube-scheduler"}';

/** `cycles`: the scheduler places one pod at a time. `bindings`: those calls are slow. */
export type SchedulerLimit = 'arrivals' | 'cycles' | 'rate-limit' | 'bindings';

interface Wait {
  readonly scheduledNs: number;
  readonly fromNs: number;
  readonly toNs: number;
}

/** Before its last attempt, a pod that was tried again waited for a node, not for the scheduler. */
function waitOf(pod: PodReport): Wait | null {
  const fromNs = pod.stagesNs[pod.attempts > 1 ? POPPED : QUEUED];
  const toNs = boundNs(pod);
  if (fromNs === null || toNs === null) return null;
  return { fromNs, scheduledNs: pod.stagesNs[SCHEDULED] ?? toNs, toNs };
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

function backlogOf({ timeline, metrics }: RunResult): readonly Wait[] | null {
  const measured = selectSegments(metrics.segments);
  const waits = (timeline?.pods ?? []).map(waitOf).filter((one) => one !== null);
  const backlog = largestBacklog(waits.filter(({ toNs }) => toNs > measured.fromNs));
  return backlog.length < BACKLOG_PODS_MIN ? null : backlog;
}

/**
 * What sets the rate in the largest backlog; null without one. Of queues in a row, that is the last
 * one in which pods wait.
 */
export function schedulerLimit(run: RunResult, qps = Infinity): SchedulerLimit | null {
  const backlog = backlogOf(run);
  if (backlog === null) return null;
  const meanNs = (from: keyof Wait, to: keyof Wait): number =>
    backlog.reduce((sum, wait) => sum + wait[to] - wait[from], 0) / backlog.length;
  const bindingNs = meanNs('scheduledNs', 'toNs');
  const throttledNs = (figureValues(THROTTLING, 'max', [run]).values[0] ?? 0) * NS_PER_S;
  if (throttledNs > 0 && (bindingRate(run) ?? 0) >= AT_LIMIT * qps) return 'rate-limit';
  if (bindingNs < KEPT_UP_NS)
    return meanNs('fromNs', 'scheduledNs') < KEPT_UP_NS ? 'arrivals' : 'cycles';
  return throttledNs > bindingNs ? 'rate-limit' : 'bindings';
}

/**
 * Pods bound per second in the largest backlog; null without one. A rate limit lets its burst
 * through at first, so the rate of the second half counts if it is lower.
 */
export function bindingRate(run: RunResult): number | null {
  const backlog = backlogOf(run);
  if (backlog === null) return null;
  const startNs = Math.max(backlog[0].fromNs, selectSegments(run.metrics.segments).fromNs);
  const endNs = backlog.reduce((last, { toNs }) => Math.max(last, toNs), 0);
  const late = backlog.filter(({ toNs }) => toNs > (startNs + endNs) / 2);
  return (Math.min(backlog.length, 2 * late.length) * NS_PER_S) / (endNs - startNs);
}

/** Whether the burst allowance let the scheduler bind faster than its rate limit. */
export function bindsInBurst(run: RunResult, qps = Infinity): boolean {
  return AT_LIMIT * (bindingRate(run) ?? 0) > qps;
}
