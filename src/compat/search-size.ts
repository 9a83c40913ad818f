/**
 * The released `searchSize`, for callers that simulate each size themselves. Their results have no
 * diagnosis, so after a failure it tries cores, a faster disk and more hosts in turn.
 */

import type { Sizing } from '../questions/plan/capacity/result.ts';
import { MODEL_ERROR } from '../questions/plan/limits/margin.ts';
import {
  HOST_SIZES,
  type HostSize,
  hostUse,
  type SizeResult,
} from '../questions/plan/size/hosts.ts';

export interface SizeTrial {
  readonly size: HostSize;
  readonly length: 'probe' | 'full';
}

const LARGEST = { cores: 96, memoryGiB: 768 };

/** The smallest size, not below `least`, that holds a result with the model error and headroom. */
function holding(result: SizeResult, size: HostSize, ceiling: number, least: HostSize): HostSize {
  const { cpu, memory } = hostUse(result, size);
  const cores = (cpu * size.cores * MODEL_ERROR.cpu) / ceiling;
  const gib = (memory * size.memoryGiB - result.reservedGiB) * MODEL_ERROR.memory;
  const atLeast = (field: keyof typeof LARGEST, needed: number): number =>
    Math.min(
      LARGEST[field],
      ...HOST_SIZES[field].filter((x) => x >= Math.max(needed, least[field])),
    );
  const memoryGiB = atLeast('memoryGiB', (gib + result.reservedGiB) / ceiling);
  return { ...size, cores: atLeast('cores', cores), memoryGiB };
}

/** `headroom`: the share of CPU, memory and disk that must stay free, 0..1. */
export function* searchSize(
  headroom: number,
  hostCounts: readonly number[] = HOST_SIZES.hosts,
): Generator<SizeTrial, Sizing, SizeResult> {
  const ceiling = 1 - headroom;
  const probes = hostCounts.flatMap((hosts) =>
    HOST_SIZES.disks.map((disk) => ({ hosts, disk, ...LARGEST })),
  );
  for (const largest of probes) {
    const probe = yield { size: largest, length: 'probe' };
    if (probe.verdict === 'bad' || hostUse(probe, largest).disk * MODEL_ERROR.disk > ceiling)
      continue;
    let size = holding(probe, largest, ceiling, { ...largest, cores: 0, memoryGiB: 0 });
    for (;;) {
      const result = yield { size, length: 'full' };
      const field = result.outOfMemory ? 'memoryGiB' : 'cores';
      const least = result.verdict === 'bad' ? { ...size, [field]: size[field] + 1 } : size;
      const next = holding(result, size, ceiling, least);
      if (next.cores !== size.cores || next.memoryGiB !== size.memoryGiB) size = next;
      else if (result.verdict === 'bad') break;
      else return { verdict: result.verdict, size };
    }
  }
  return { verdict: 'bad', size: probes[probes.length - 1] };
}
