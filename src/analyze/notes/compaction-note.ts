/** Notes a compaction that the disk makes slow: a run lacks it, or may underestimate it. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { compactionPeriodNs } from '../../../models/etcd/index.ts';
import type { RunResult } from '../../run/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { diskFrom, diskRates, memberDisks, toleratedStallSeconds } from '../planning/disk-use.ts';
import type { Finding } from './note.ts';

/** etcd logs "apply request took too long" from here on. */
const SLOW_SECONDS = 0.1;

function hasCompaction(scenario: Scenario): boolean {
  const { etcd, kubernetes, faults, warmupNs, horizonNs } = scenario;
  const times = faults.flatMap(({ action, atNs }) => (action.kind === 'compact' ? atNs : []));
  if ([...times, etcd.compactionAtNs ?? -1].some((ns) => ns >= warmupNs && ns < horizonNs))
    return true;
  const compacts =
    kubernetes?.apiServer.etcdCompactionIntervalNs || etcd.autoCompactionMode !== 'off';
  // Without uptime, the first rounds find less than an interval of history.
  const rounds = kubernetes?.uptimeNs ? 1 : kubernetes ? 3 : 2;
  return Boolean(compacts) && horizonNs > rounds * compactionPeriodNs(scenario);
}

export function compactionFindings(
  point: number,
  scenario: Scenario,
  [run]: readonly RunResult[],
): Finding[] {
  const load = run?.diskLoad;
  const isIncluded = hasCompaction(scenario);
  if (load === undefined || (isIncluded && scenario.kubernetes === null)) return [];
  const stall = Math.min(SLOW_SECONDS, toleratedStallSeconds(scenario));
  const { operations, bytes } = load.compaction;
  const isThrottled = memberDisks(scenario, 'backendDisk').some((disk) => {
    const peak = diskRates(load, diskFrom(disk).fsyncSeconds, scenario, stall);
    const iops = operations > disk.iopsBurst ? disk.iops : disk.iopsPeak;
    const bandwidth =
      bytes > disk.bandwidthBurstBytes
        ? disk.bandwidthBytesPerSecond
        : disk.bandwidthPeakBytesPerSecond;
    const exceeds = (total: number, needed: number, limit = Infinity): boolean =>
      needed > limit && total > stall * limit;
    return exceeds(operations, peak.iops, iops) || exceeds(bytes, peak.bytesPerSecond, bandwidth);
  });
  if (!isThrottled) return [];
  const about = { subject: '', point, weight: operations };
  if (isIncluded) {
    const message =
      "The compaction reaches the disk's limits. Real stalls then vary: one in six was far longer than simulated.";
    return [{ ...about, code: 'slow-compaction', bias: 'optimistic', message, hint: '' }];
  }
  const atSeconds = Math.max(1, Math.ceil(scenario.warmupNs / NS_PER_S));
  return [
    {
      ...about,
      code: 'no-compaction',
      message: `The run contains no compaction. On this disk, each one can delay writes by over ${Number((1e3 * stall).toPrecision(3))} ms.`,
      hint: `Include one with -s etcd.compactionAt=${atSeconds}s.`,
    },
  ];
}
