/**
 * Tells the model that the rig cannot keep an fsync delay constant. With exactly equal fsyncs, the
 * Raft loops of busy members stay in step, and each message just misses the next sync. The smallest
 * variation lets them drift apart, which saves up to one sync per round trip.
 */
import type { DistributionSpec } from '../../../engine/dist/index.ts';
import type { DiskScenario, Scenario } from '../../../spec/scenario/index.ts';

/** Measured in hold.c: from a commit's first sync to its second, minus the delay; 693 commits. */
const OVERSHOOT_NS: DistributionSpec = { kind: 'lognormal', p50: 0.2e6, p99: 4e6 };
/** The overshoot was measured on slow disks only. */
const SLOW_NS = 10e6;

function onRig(disk: DiskScenario): DiskScenario {
  if (disk.fsync.kind !== 'constant' || disk.fsync.value < SLOW_NS) return disk;
  return { ...disk, fsync: { kind: 'shifted', by: disk.fsync.value, of: OVERSHOOT_NS } };
}

export function withOvershoot(scenario: Scenario): Scenario {
  const hosts = scenario.hosts.map((host) => ({ ...host, disks: host.disks.map(onRig) }));
  return { ...scenario, hosts };
}
