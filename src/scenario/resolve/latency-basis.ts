/** Marks the built-in disk profiles whose fsync latency does not rest on enough measurements. */
import type { DiskScenario } from '../../../spec/scenario/index.ts';
import { hasAssumedStalls } from '../hardware/assumed-stall.ts';
import { WITHOUT_STALLS } from '../reader/profile.ts';

export type LatencyBasis = 'guess' | 'lower bound';

const BASES: ReadonlyMap<string, LatencyBasis> = new Map([
  ['local-ssd', 'guess'],
  ['io2', 'guess'],
  ['pd-ssd', 'guess'],
  ['pd-balanced', 'guess'],
  ['hyperdisk-balanced', 'guess'],
  ['azure-premium-v2', 'guess'],
  ['sd-card', 'guess'],
  ['azure-premium', 'lower bound'],
]);

/** Undefined for a measured disk, also if the user gave it the name of a built-in one. */
export function latencyBasisOf({
  profile,
  fsync,
}: Pick<DiskScenario, 'profile' | 'fsync'>): LatencyBasis | undefined {
  const isBuiltIn = hasAssumedStalls(fsync) || profile.endsWith(WITHOUT_STALLS);
  // The name of a changed profile has a suffix after a comma.
  return isBuiltIn ? BASES.get(profile.split(',')[0]) : undefined;
}
