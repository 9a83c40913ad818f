/** Tracks whether each watch of a load is open or still waiting for a connection. */
import {
  HealthTrack,
  LOST_SHARE_MAX,
  type Metrics,
  WORK_DEADLINE_NS,
} from '../../../engine/metrics/index.ts';
import type { Reflector, ReflectorState } from '../../client-go/index.ts';
import { LIST_NS_MAX } from './open-calls.ts';

function statesOf(watches: readonly Reflector[]): ReflectorState[] {
  return watches.flatMap((reflector) => [...reflector.states()]);
}

/** Whether a reflector without a watch is still within the time for a list. */
function isListing(gap: NonNullable<Reflector['gap']>, nowNs: number): boolean {
  return !gap.hasFailed && nowNs - gap.sinceNs < LIST_NS_MAX;
}

/** A load's watches are ill while some have been without a connection for too long. */
function recordHealth({ health }: Metrics, load: string, watches: readonly Reflector[]): void {
  const track = new HealthTrack('requests', load);
  health.onRow((nowNs) => {
    let [value, wanted, sinceNs] = [0, 0, nowNs];
    for (const { gap = null, members } of statesOf(watches)) {
      wanted += members;
      if (gap === null || isListing(gap, nowNs) || nowNs - gap.sinceNs <= WORK_DEADLINE_NS) {
        value += members;
      } else sinceNs = Math.min(sinceNs, gap.sinceNs);
    }
    const ill = value === 0 ? 'outage' : 'degraded';
    const state = value < (1 - LOST_SHARE_MAX) * wanted ? ill : 'healthy';
    const fromNs = track.state === 'healthy' ? sinceNs : nowNs;
    track.set(fromNs, { state, value, wanted, reason: 'noWatch' });
  });
  health.add((window) => track.record(window));
}

export function accountForWatches(
  metrics: Metrics,
  load: string,
  resource: string,
  watches: readonly Reflector[],
): void {
  const name = 'wavetank_load_request_duration_seconds';
  const { open } = metrics.work({
    labels: { kind: 'watches', load },
    deadlineNs: WORK_DEADLINE_NS,
    series: [{ name, labels: { load, verb: 'watch', resource }, countsAll: true }],
  });
  recordHealth(metrics, load, watches);
  metrics.onOpenWork((nowNs) => {
    for (const { gap = null, hasSynced, members } of statesOf(watches)) {
      if (gap === null) {
        if (hasSynced) open.add('served', '', 0, members);
        continue;
      }
      const waitedNs = nowNs - gap.sinceNs;
      const cause = hasSynced ? 'disconnected' : 'not synced';
      open.add(isListing(gap, nowNs) ? 'excused' : 'waiting', cause, waitedNs, members);
    }
  });
}
