/** Buffered writes delay etcd only through the limits of a disk. */
import type { Host } from '../../../models/machine/index.ts';
import type { RunWarning } from '../result.ts';
import { listWarning } from './list-warning.ts';

export function writebackWarnings(hosts: ReadonlyMap<string, Host>): RunWarning[] {
  const unlimited = [...hosts.values()]
    .flatMap((host) => host.bufferedDisks)
    .filter(({ options }) => Math.min(options.iops, options.bandwidthBytesPerSecond) === Infinity);
  return listWarning(
    'unlimited-disk',
    "A neighbour's writes delay nothing, because these disks have no limits",
    unlimited.map(({ name }) => name),
    "A real disk is slower. Set the disk's `bandwidth` or `volume`.",
  );
}
