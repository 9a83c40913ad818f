/** Injects disk faults, into a member's own disks or into all disks of a host. */
import type { DiskAction } from '../../spec/scenario/index.ts';
import type { Disk } from '../machine/index.ts';
import { type FaultHandlers, undoAll } from './handler.ts';
import { resolveTargets } from './targets.ts';
import type { FaultWorld } from './world.ts';

/** Later than any horizon, and still an integer. */
const NEVER_NS = 2 ** 53;

export const diskFaults: FaultHandlers<DiskAction['kind']> = {
  stallDisk: ({ target, part }, world, forNs) => {
    for (const disk of disksOf(target, world, part)) {
      disk.stall(Math.min(world.ctx.sim.nowNs + forNs, NEVER_NS));
    }
    return () => {};
  },

  slowDisk: ({ target, part, fsync, factor }, world) => {
    const { holds } = world;
    const slow = (disk: Disk) =>
      fsync === null
        ? holds.set(
            `slow/${disk.name}`,
            () => disk.slow(factor),
            () => disk.slow(1),
          )
        : holds.set(
            `fsync/${disk.name}`,
            () => disk.setFsync(fsync),
            () => disk.setFsync(disk.options.fsync),
          );
    return undoAll(disksOf(target, world, part).map(slow));
  },

  fullDisk: ({ target, part }, world) => {
    const fill = (disk: Disk) =>
      world.holds.hold(
        `full/${disk.name}`,
        () => disk.full(true),
        () => disk.full(false),
      );
    return undoAll(disksOf(target, world, part).map(fill));
  },
};

function disksOf(target: string, world: FaultWorld, part = 1): Disk[] {
  const disks = resolveTargets(target, world, part).flatMap((t) => {
    if (t.kind === 'member') return [t.member.walDisk, t.member.backendDisk];
    return t.kind === 'host' ? t.host.disks : [];
  });
  return [...new Set(disks)];
}
