/** Defines the figures of an overload case, in the same way for a real and a simulated run. */
import { mean, sum } from 'simple-statistics';
import type { OverloadCase } from './cases.ts';

/** Each array has one entry per second, for the calls that ended in it. */
export interface Observed {
  readonly calls: readonly number[];
  readonly successes: readonly number[];
  readonly slowestS: readonly number[];
  /** Complete lists of pods. */
  readonly lists: readonly number[];
  /** The admin's slowest write that succeeded. */
  readonly adminS: number;
  readonly dials: number;
  readonly rejections: number;
  readonly memoryBytes: number;
  readonly isLeaseLost: boolean;
  readonly oomKills: number;
}

/** A time is Infinity if the event had not happened by the end. */
export type Figures = Readonly<Record<string, number>>;

/** A cluster has recovered if it is healthy for at least this long at the end. */
const HEALTHY_S = 3;

/** Healthy means that writes succeed, and none takes over 1 s. */
function recoveryS(
  { trigger, end }: OverloadCase,
  { calls, successes, slowestS }: Observed,
): number {
  const lastIll = calls.findLastIndex((count, s) => successes[s] < 0.99 * count || slowestS[s] > 1);
  const isBack = lastIll < end - HEALTHY_S && sum(successes.slice(-HEALTHY_S)) > 0;
  return isBack ? Math.max(0, lastIll + 1 - trigger[1]) : Infinity;
}

function syncedS(
  { informers, trigger: [from] }: OverloadCase,
  { lists }: Observed,
  share: number,
): number {
  const wanted = share * (informers?.count ?? 0);
  const second = lists.findIndex((_, s) => s >= from && sum(lists.slice(from, s + 1)) >= wanted);
  return second < 0 ? Infinity : second + 1 - from;
}

export function figuresOf(one: OverloadCase, seen: Observed): Figures {
  const [from, to] = one.trigger;
  const stressed = one.fault === undefined ? from : to;
  return {
    recovery_s: recoveryS(one, seen),
    lease_lost: Number(seen.isLeaseLost),
    oom_kills: seen.oomKills,
    memory_gb: seen.memoryBytes / 1e9,
    admin_s: seen.adminS,
    rejections: seen.rejections,
    dials: seen.dials,
    goodput: mean(seen.successes.slice(stressed, stressed + 20)),
    final_goodput: mean(seen.successes.slice(-20)),
    failed_share: 1 - sum(seen.successes.slice(from)) / sum(seen.calls.slice(from)),
    half_synced_s: syncedS(one, seen, 0.5),
    all_synced_s: syncedS(one, seen, 1),
  };
}

/** A cluster is back if its writes are healthy, and all informers that had to list have done so. */
export function outcomeOf({ informers, fault }: OverloadCase, figures: Figures): string {
  const mustList = informers !== undefined && fault !== 'pause etcd';
  const isBack = figures.recovery_s + (mustList ? figures.all_synced_s : 0) < Infinity;
  const parts = [isBack ? 'back' : 'not back', figures.lease_lost ? 'lease lost' : 'lease kept'];
  return [...parts, ...(figures.oom_kills > 0 ? ['OOM'] : [])].join(', ');
}
