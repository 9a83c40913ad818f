/** Converts the probes of static pods to model input. */

import type { ProbeScenario, ProbesScenario } from '../../../spec/scenario/index.ts';
import type { ProbeValue } from '../fields/probes.ts';

const S = 1e9;

export interface ProbeValues {
  readonly startupProbe: ProbeValue;
  readonly livenessProbe: ProbeValue;
  readonly readinessProbe?: ProbeValue;
}

export function probesOf(
  { startupProbe, livenessProbe, readinessProbe }: ProbeValues,
  supervisor: 'kubelet' | 'systemd',
): ProbesScenario {
  if (supervisor === 'systemd') return { startup: null, liveness: null, readiness: null };
  return {
    startup: probeOf(startupProbe),
    liveness: probeOf(livenessProbe),
    readiness: readinessProbe === undefined ? null : probeOf(readinessProbe),
  };
}

function probeOf(value: ProbeValue): ProbeScenario | null {
  if (!value.enabled) return null;
  return {
    initialDelayNs: value.initialDelaySeconds * S,
    periodNs: value.periodSeconds * S,
    timeoutNs: value.timeoutSeconds * S,
    failureThreshold: value.failureThreshold,
  };
}
