/** Tracks whether the informers of an agent have synced. An agent does nothing until they have. */
import {
  HealthTrack,
  type InformerCounts,
  LOST_SHARE_MAX,
  type Metrics,
  WORK_DEADLINE_NS,
  type WorkAccount,
} from '../../engine/metrics/index.ts';
import type { Reflector, ReflectorState } from '../client-go/index.ts';
import { LIST_NS_MAX } from '../workload/index.ts';

/** An informer that lost its watch may back off for a minute, and then list. */
const RESYNC_NS_MAX = 60e9 + LIST_NS_MAX;

function isRetrying({ gap, hasSynced, lists }: ReflectorState): boolean {
  return gap?.hasFailed === true || (!hasSynced && lists > 1);
}

function isLate({ gap, hasSynced }: ReflectorState, nowNs: number): boolean {
  return nowNs - (gap?.sinceNs ?? nowNs) > (hasSynced ? RESYNC_NS_MAX : LIST_NS_MAX);
}

function recordHealth({ health }: Metrics, agent: string, all: () => readonly Reflector[]): void {
  const track = new HealthTrack('requests', agent);
  const informers: InformerCounts[] = [];
  health.onRow((atNs) => {
    let [wanted, waiting, retrying, late, sinceNs] = [0, 0, 0, 0, atNs];
    for (const reflector of all()) {
      for (const state of reflector.states()) {
        const { gap, members } = state;
        wanted += members;
        if (!gap) continue;
        waiting += members;
        if (isRetrying(state)) retrying += members;
        if (!isLate(state, atNs)) continue;
        late += members;
        sinceNs = Math.min(sinceNs, gap.sinceNs);
      }
    }
    informers.push({ atNs, waiting, retrying });
    const state = late > LOST_SHARE_MAX * wanted ? 'degraded' : 'healthy';
    const fromNs = track.state === 'healthy' ? sinceNs : atNs;
    track.set(fromNs, { state, value: wanted - late, wanted, reason: 'notSynced' });
  });
  health.add((window) => {
    const record = track.record(window);
    return record.state === 'healthy' ? [] : { ...record, informers };
  });
}

/** `all` returns the informers that run now. The account exists once some have had to wait. */
export function accountForInformers(
  metrics: Metrics,
  agent: string,
  all: () => readonly Reflector[],
): void {
  let account: WorkAccount | undefined;
  recordHealth(metrics, agent, all);
  metrics.onOpenWork((nowNs) => {
    const states = all().flatMap((reflector) => [...reflector.states()]);
    if (states.some((one) => one.gap && (!one.hasSynced || isLate(one, nowNs)))) {
      const labels = { kind: 'informers', load: agent };
      account ??= metrics.work({ labels, deadlineNs: WORK_DEADLINE_NS, series: [] });
    }
    if (account === undefined) return;
    for (const state of states) {
      const { gap, hasSynced, members } = state;
      const isDue = isLate(state, nowNs) || (!hasSynced && isRetrying(state));
      if (gap)
        account.open.add(isDue ? 'waiting' : 'excused', 'not synced', nowNs - gap.sinceNs, members);
      else if (hasSynced) account.open.add('served', '', 0, members);
    }
  });
}
