/** Resolves `kubernetes.calibration` for the size of the simulated cluster. */

import type { CalibrationScenario, ComponentCalibration } from '../../../spec/scenario/index.ts';
import type { CalibrationValue } from '../fields/calibration.ts';

export function calibrationOf(value: CalibrationValue, nodes: number): CalibrationScenario {
  const growth = Math.max(1, nodes / Math.max(1, value.nodes));
  const of = (given: CalibrationValue['etcd']): ComponentCalibration => ({
    cpuFactor: given.cpuFactor,
    extraBytes: given.extraMemory,
    simulatedExtraBytes: Math.round(
      given.extraMemory + Math.max(0, given.extraMemory - given.fixedMemory) * (growth - 1),
    ),
    ...(given.cpu === undefined ? {} : { observedCores: given.cpu }),
    ...(given.memory === undefined ? {} : { observedBytes: given.memory }),
  });
  return {
    nodes: value.nodes,
    components: {
      'kube-apiserver': of(value.kubeAPIServer),
      etcd: of(value.etcd),
      'kube-controller-manager': of(value.kubeControllerManager),
      'kube-scheduler': of(value.kubeScheduler),
    },
  };
}
