/** Names what limits a capacity. The screen, the JSON output and capacity.csv all use it. */

import type { LimitCause } from '../../../analyze/causes/cause.ts';
import { type LimitKind, WINDOW_LIMITS } from '../../../analyze/causes/limits/limits.ts';
import type { Headroom, HeadroomKind } from '../../../analyze/verdicts/headroom.ts';
import type { CapacityAnswer, CapacityRow } from './result.ts';

/** The limits whose use is measured, under their released names. */
const RESOURCES: Partial<Record<LimitKind, HeadroomKind>> = {
  cpu: 'cpu',
  'cpu-quota': 'cpu',
  'host-memory': 'memory',
  'memory-limit': 'memory',
  fsync: 'disk',
  'disk-iops': 'iops',
  'disk-bandwidth': 'bandwidth',
  'go-runtime': 'runtime',
  'priority-level': 'seats',
  'max-in-flight': 'seats',
  'rate-limit': 'qps',
  'etcd-quota': 'etcd size',
};
const NETWORK: readonly LimitKind[] = [
  'peer-latency',
  'client-latency',
  'packet-loss',
  ...WINDOW_LIMITS,
];

/** The first limit in the diagnosis of the first failing value. An OOM kill needs no diagnosis. */
export function limitingCause({
  diagnosis,
  oomKilled,
}: Pick<CapacityAnswer, 'diagnosis' | 'oomKilled'>): LimitCause | undefined {
  return oomKilled ? undefined : diagnosis?.causes.find((cause) => 'path' in cause);
}

export function isUseOf(cause: LimitCause | undefined, resource: Headroom | undefined): boolean {
  return cause !== undefined && resource !== undefined && RESOURCES[cause.kind] === resource.kind;
}

/** Puts the cause before the fullest resources, which may have nothing to do with the failure. */
export function rankedLimits(
  cause: LimitCause | undefined,
  fullest: readonly Headroom[],
): Pick<CapacityRow, 'bottleneck' | 'next'> & { readonly bottlenecks: readonly Headroom[] } {
  const own = fullest.filter((one) => isUseOf(cause, one));
  const bottlenecks = [...new Set([...own, ...fullest])];
  const unmeasured = cause === undefined || own.length > 0 ? [] : [cause];
  const [bottleneck = '', next = ''] = [
    ...unmeasured.map(({ kind, name }) => ({
      kind,
      name: name || (NETWORK.includes(kind) ? 'network' : 'cluster'),
    })),
    ...bottlenecks,
  ].map(({ kind, name }) => `${name} (${kind})`);
  return { bottleneck, next, bottlenecks };
}
