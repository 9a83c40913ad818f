/** Finds the clock errors of a scenario, which decide whether its credentials have dates. */
import type { Scenario } from '../../../spec/scenario/index.ts';

/** The sizes of the errors that hosts and faults declare, in ns or ppm. A fault's may be 0. */
export function clockErrors({ hosts, faults }: Scenario): number[] {
  const ofHosts = hosts.flatMap(({ clock }) =>
    [clock.offsetNs, clock.stepNs, clock.driftPpm, clock.amplitudeNs].filter((x) => x !== 0),
  );
  const ofFaults = faults.flatMap(({ action }) => {
    if (action.kind === 'clockStep') return action.byNs;
    if (action.kind === 'clockDrift') return action.ppm;
    return action.kind === 'ntp' ? action.offsetNs : [];
  });
  return [...ofHosts, ...ofFaults];
}

/** Dates matter only if a wall clock can be wrong. Without Kubernetes, only TLS has credentials. */
export function hasDatedCredentials(scenario: Scenario): boolean {
  const hasCredentials = scenario.kubernetes !== null || scenario.etcd.tls === true;
  return hasCredentials && clockErrors(scenario).length > 0;
}
