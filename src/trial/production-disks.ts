/**
 * Tests whether an answer depends on a disk without stalls and limits. A p50 and a p99 say nothing
 * about the few long fsyncs that cause elections, and the default disk has no bandwidth limit.
 */
import { assert, NS_PER_S } from '../../engine/core/index.ts';
import {
  type DiskDoubt,
  etcdDisks,
  figureValues,
  fsyncRate,
  hasFaults,
  headroomOf,
  hourlyStallNs,
  isMiss,
  mayStall,
  type PointSummary,
  toleratedStallSeconds,
  withProductionDisks,
} from '../analyze/index.ts';
import { profilesByName } from '../import/index.ts';
import type { RunResult } from '../run/index.ts';
import { isHealthThreshold, maintenanceSteps, type Scenario } from '../scenario/index.ts';
import { type Outcome, outcomeOf, type Rerun, secondOutcome } from './reruns.ts';

/** Of the published histograms, this one has by far the most fsyncs of an SSD. */
const MEASURED = 'production-vm-a';
/** A rerun is unlikely to meet a stall that is less probable. */
const STALL_CHANCE = 0.5;
/** A lower mean use of a limit leaves room for its peaks. */
const LIMIT_USE_MIN = 0.5;
const BULK_FAULTS: readonly string[] = ['defrag', 'snapshotSave', 'compact', 'fillQuota'];
const DURATIONS = {
  defragmentation: 'etcd_disk_backend_defrag_duration_seconds',
  'longest step': 'wavetank_step_duration_seconds',
} as const;
/** A duration is another answer from this factor and this difference on. */
const LONGER = { factor: 1.5, seconds: 0.25 } as const;

/** A constant fsync is a deliberate what-if, unless it is the limit that a search reports. */
export function onProductionDisks(
  scenario: Scenario,
  run: RunResult,
  includesConstants = false,
): Scenario | null {
  const { fsync } = profilesByName[MEASURED];
  assert(fsync.kind === 'histogram', `${MEASURED} is a histogram`);
  const kinds = ['lognormal' as const, ...(includesConstants ? ['constant' as const] : [])];
  return withProductionDisks(scenario, fsync, fsyncRate(scenario, run), kinds);
}

/** The longest stall of an hour, if it can start an election. A short run rarely meets it. */
export function electionStallSeconds(onDisks: Scenario, run: RunResult): number | undefined {
  const { members, electionTimeoutNs } = onDisks.etcd;
  const stallNs = hourlyStallNs(onDisks, fsyncRate(onDisks, run));
  return members.length > 1 && stallNs > electionTimeoutNs ? stallNs / NS_PER_S : undefined;
}

export function addsLimits(given: Scenario, onDisks: Scenario): boolean {
  const before = etcdDisks(given);
  return etcdDisks(onDisks).some(({ iops }, i) => iops !== before[i].iops);
}

/** Whether a rerun can end differently. */
export function dependsOnDisks({ scenario, run, point }: Outcome, onDisks: Scenario): boolean {
  const { thresholds, faults, etcd } = scenario;
  if (thresholds.some(({ metric }) => metric.startsWith('etcd_disk_'))) return true;
  if (mayStall(onDisks, run, toleratedStallSeconds(scenario), STALL_CHANCE)) return true;
  if (!addsLimits(scenario, onDisks)) return false;
  const { operations = 0 } = run.diskLoad?.compaction ?? {};
  const iops = Math.min(...etcdDisks(onDisks).map((disk) => disk.iops));
  return (
    (etcd.compactionAtNs !== undefined && operations / iops > toleratedStallSeconds(scenario)) ||
    maintenanceSteps(scenario).size > 0 ||
    faults.some(({ action }) => BULK_FAULTS.includes(action.kind)) ||
    headroomOf(point, onDisks).some(
      ({ kind, used }) => (kind === 'iops' || kind === 'bandwidth') && used > LIMIT_USE_MIN,
    )
  );
}

function longerDurations(before: Outcome, after: Outcome): DiskDoubt['durations'] {
  return Object.entries(DURATIONS).flatMap(([name, metric]) => {
    const [from, to] = [before, after].map(
      ({ run }) => figureValues(metric, 'max', [run]).values[0] ?? Number.NaN,
    );
    const isLonger = to > Math.max(from * LONGER.factor, from + LONGER.seconds);
    return isLonger ? { name, before: from, after: to } : [];
  });
}

type Differences = Pick<DiskDoubt, 'thresholds' | 'health' | 'elections' | 'durations'>;

/** Any change of timing can turn the outcome of a fault, so one more election then says nothing. */
function differences(before: Outcome, after: Outcome): Differences {
  const thresholds = after.point.thresholds.filter((one, i) => {
    const isDecided = one.verdict !== 'inconclusive' && !isHealthThreshold(one);
    return isDecided && isMiss(one.verdict) !== isMiss(before.point.thresholds[i].verdict);
  });
  const [illBefore, illAfter] = [before, after].map(
    ({ point }) => point.diagnosis?.health.filter(({ state }) => state !== 'healthy') ?? [],
  );
  const health = illAfter.filter(({ kind }) => !illBefore.some((one) => one.kind === kind));
  const [from, to] = [before, after].map(({ point }) => point.leaderChanges);
  const elections = to > from + (hasFaults(before.scenario) ? 1 : 0) && { before: from, after: to };
  return {
    thresholds,
    health,
    durations: longerDurations(before, after),
    ...(elections && { elections }),
  };
}

/** Repeats the first run of a point on production disks; undefined if the answer is the same. */
export async function diskDoubt(
  scenario: Scenario,
  [run]: readonly RunResult[],
  rerun: Rerun,
  summary?: PointSummary,
): Promise<DiskDoubt | undefined> {
  const onDisks = onProductionDisks(scenario, run);
  if (onDisks === null) return undefined;
  // A sweep drops the metrics of its summaries.
  const before = summary?.metrics.length
    ? { scenario, run, point: summary }
    : outcomeOf(scenario, run);
  const isNeeded = dependsOnDisks(before, onDisks);
  const after = isNeeded ? await secondOutcome(onDisks, run, 'on production disks', rerun) : null;
  const found = differences(before, after ?? before);
  const stallSeconds = electionStallSeconds(onDisks, run);
  const isUnfinished = isNeeded && after === null;
  const count = found.thresholds.length + found.health.length + found.durations.length;
  if (count === 0 && !found.elections && !stallSeconds && !isUnfinished) return undefined;
  return {
    ...found,
    hasLimits: addsLimits(scenario, onDisks),
    ...(stallSeconds && { stallSeconds }),
    ...(isUnfinished && { isUnfinished }),
  };
}
