/** Notes on disks that are slow, that were measured under load, or whose stalls are assumed. */

import { quantile } from '../../../engine/dist/index.ts';
import type { DiskScenario } from '../../../spec/scenario/index.ts';
import { hasAssumedStalls } from '../../scenario/hardware/assumed-stall.ts';
import {
  isSlowWithoutStalls,
  WAL_FSYNC_P99_NS,
  WITHOUT_STALLS,
} from '../../scenario/reader/profile.ts';
import { memberDisks } from '../../scenario/resolve/disks.ts';
import { latencyBasisOf } from '../../scenario/resolve/latency-basis.ts';
import type { DiskProfile } from '../../scenario/schema/value-types.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import { compactionIsThrottled } from '../verdicts/compaction.ts';
import type { FoundNote, NotedPoint } from './note.ts';
import { short } from './run-notes.ts';

const inMs = (ns: number): string => `${Number((ns / 1e6).toPrecision(3))} ms`;

/** A measured disk has a note of its own on stalls. */
function slowHint(disk: DiskScenario): string {
  return disk.fsyncKind !== 'response' && isSlowWithoutStalls(disk)
    ? 'A real disk that is so slow also stalls. This one does not, so it causes fewer elections.'
    : 'The guidance is for any cluster; this answer is for the simulated load.';
}

/** A screen has room for one note, so this one also says how the measurement was read. */
export function slowDisks({ scenario, profiles }: NotedPoint): FoundNote[] {
  return memberDisks(scenario, 'walDisk').flatMap((disk) => {
    const { fsync, fsyncKind, profile } = disk;
    const body = fsync.kind === 'mixture' ? fsync.body : fsync;
    // A constant is a what-if, and no disk that somebody has.
    const isReal = fsyncKind === 'response' || body.kind !== 'constant';
    const p99Ns = quantile(body, 0.99);
    const isSlow = isReal && p99Ns > WAL_FSYNC_P99_NS;
    const { cautions = [] } = profiles.find(({ name }) => name === profile) ?? {};
    // A stored scenario has the numbers of its disk, and no notes on their file.
    const isNoted = cautions.every((one) =>
      scenario.fieldNotes?.some(({ text }) => text.includes(one)),
    );
    if (!isSlow && isNoted) return [];
    const above = `its fsync p99 of ${inMs(p99Ns)} is above etcd's guidance of 10 ms`;
    const facts = [...(isSlow ? [above] : []), ...cautions].join('; ');
    return {
      message: `etcd's disk${profile === '' ? '' : ` (${profile})`}: ${facts}.`,
      hint: isSlow ? slowHint(disk) : '',
      weight: p99Ns,
    };
  });
}

const FSYNC_METRIC = 'etcd_disk_wal_fsync_duration_seconds';
/** Counts fsyncs that would have queued on a disk whose profile already includes queueing. */
const CONTENDED_METRIC = 'wavetank_disk_beyond_observed_total';

/** Every disk, with its profile and its name in a note. */
function namedDisks({ scenario, profiles }: NotedPoint) {
  return scenario.hosts
    .flatMap((host) => host.disks)
    .map((disk) => {
      // A profile's name has a suffix if it was scaled or its stalls were removed.
      const profile = profiles.find(
        ({ name }) => disk.profile === name || disk.profile.startsWith(`${name}, `),
      );
      const own = disk.name === 'disk' ? 'The disk' : `disk ${disk.name}`;
      return { disk, profile, name: disk.profile === '' ? own : `profile ${disk.profile}` };
    });
}

export function loadedDisks(at: NotedPoint): FoundNote[] {
  const fsyncs = fsyncsPerSecond(at.summary);
  const contended = countOf(at.summary, CONTENDED_METRIC);
  const waits = contended > 0 ? `; ${contended} syncs would have queued` : '';
  return namedDisks(at).flatMap(({ disk, profile, name }) => {
    const observed = profile?.observedFsyncsPerSecond ?? null;
    const beyond = observed === null || fsyncs > observed || contended > 0;
    if (disk.fsyncKind !== 'response' || !beyond) return [];
    const load =
      observed === null
        ? 'the load during the measurement is unknown'
        : `it was measured at ${short(observed)} fsyncs per second and this run reaches ${short(fsyncs)}`;
    return {
      subject: name,
      message: `${name} was measured under load and includes queueing: ${load}${waits}.`,
      hint: 'At higher load, real latencies are higher. Measure the idle disk with fio and use that profile.',
      weight: fsyncs,
    };
  });
}

export function assumedStalls(at: NotedPoint): FoundNote[] {
  return namedDisks(at).flatMap(({ disk, profile, name }) => {
    const assumed = assumptionsOf(disk, profile);
    if (assumed === null) return [];
    return { subject: name, message: `${name}: ${assumed.text}.`, hint: assumed.hint, weight: 1 };
  });
}

function assumptionsOf(
  disk: DiskScenario,
  profile: DiskProfile | undefined,
): { text: string; hint: string } | null {
  const calibrate = 'Calibrate from a latency log (fio --write_lat_log)';
  if (disk.hasSlowRuns) {
    const stalls = hasAssumedStalls(disk.fsync)
      ? ', and rare stalls of about 200 ms are added'
      : '';
    return {
      text: `beyond its percentiles, the slowest 1 % of fsyncs are assumed to come in runs${stalls}`,
      hint: `${calibrate}, or set assumedTail: none.`,
    };
  }
  if (!profile?.stallsAssumed || disk.profile.endsWith(WITHOUT_STALLS)) return null;
  const basis = latencyBasisOf(disk);
  const latency = basis === undefined ? '' : `its fsync latency is a ${basis}; `;
  return {
    text: `${latency}stall duration and frequency are assumed, because the measurement has no time series`,
    hint: `${calibrate}, or set assumedStalls: false.`,
  };
}

/** Returns the fsync rate of the busiest etcd member, averaged over replications. */
function fsyncsPerSecond(summary: PointSummary): number {
  let largest = 0;
  for (const metric of summary.metrics) {
    if (metric.name !== FSYNC_METRIC) continue;
    largest = Math.max(largest, metric.estimates.rate?.mean ?? 0);
  }
  return largest;
}

/** Sum over replications and label sets. */
function countOf(summary: PointSummary, name: string): number {
  let count = 0;
  for (const metric of summary.metrics) {
    const estimate = metric.estimates.count;
    if (metric.name === name && estimate) count += Math.round(estimate.mean * estimate.n);
  }
  return count;
}

/** A run may underestimate a compaction that the disk makes slow. */
export function slowCompaction({ summary, scenario, runs: [run] }: NotedPoint): FoundNote[] {
  const load = run?.diskLoad;
  if (load === undefined || scenario.kubernetes === null) return [];
  if (!compactionIsThrottled(scenario, run, summary)) return [];
  const message =
    "The compaction reaches the disk's limits. Real stalls then vary: one in six was far longer than simulated.";
  return [{ bias: 'optimistic', message, weight: load.compaction.operations }];
}
