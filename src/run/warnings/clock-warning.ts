/** Explains why a wrong wall clock leaves latency and elections unchanged. */
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunWarning } from '../result.ts';

export function clockWarnings({ etcd, hosts, faults, kubernetes }: Scenario): RunWarning[] {
  const hasOffset = hosts.some(({ clock }) => clock.offsetNs !== 0);
  const hasStep =
    hosts.some(({ clock }) => clock.stepNs !== 0) ||
    faults.some(({ action }) => action.kind === 'clockStep');
  if (etcd.timers === 'wall' || !(hasOffset || hasStep)) return [];
  const message =
    `A clock ${hasOffset ? 'offset' : 'step'} does not change latency or elections, because ` +
    'timeouts and leases use the monotonic clock.';
  const credentials = kubernetes === null ? 'certificates' : 'certificates and tokens';
  const hint = `It can make ${credentials} invalid. Drift and pauses do affect timers.`;
  return [{ code: 'clock-offset', message, hint }];
}
