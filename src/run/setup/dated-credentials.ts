/** Decides whether the certificates and tokens of a run have dates. */
import type { Scenario } from '../../../spec/scenario/index.ts';

const CLOCK_FAULTS: readonly string[] = ['clockStep', 'clockDrift', 'ntp'];

/** Dates matter only if a wall clock can be wrong. Without Kubernetes, only TLS has credentials. */
export function hasDatedCredentials({ hosts, faults, etcd, kubernetes }: Scenario): boolean {
  if (kubernetes === null && etcd.tls !== true) return false;
  return (
    faults.some(({ action }) => CLOCK_FAULTS.includes(action.kind)) ||
    hosts.some(({ clock }) =>
      [clock.offsetNs, clock.stepNs, clock.driftPpm, clock.amplitudeNs].some((x) => x !== 0),
    )
  );
}
