/** Resolves `kubernetes.calibration` for the size of the simulated cluster. */

import type {
  CalibrationScenario,
  ComponentCalibration,
  KubernetesScenario,
  ObservedMemory,
} from '../../../spec/scenario/index.ts';
import { totalNodes } from '../derived/counts.ts';
import type { CalibrationValue } from '../fields/calibration.ts';
import type { KubernetesValue } from '../fields/kubernetes.ts';
import type { ProductionValue } from '../fields/production.ts';
import { operatorBytes } from './production-operators.ts';
import { objectBytesPerNode, scaleOf } from './production-scale.ts';

// Fits the API server's memory to `production.observed.apiServerMemory`. The profile's own memory
// is estimated from its fields. tests/plan/observed-memory.test.ts compares that with simulations.

/** Resident bytes, fitted to the causes in runs of the four profiles. */
const RESIDENT = { idle: 310e6, crd: 15.2e6, watch: 93e3, perObjectByte: 7.6 } as const;
/** The observed cluster is assumed to spread its watches over this many API servers. */
const SERVERS = 3;
/** Beside those for pods and their mounts. */
const WATCHES = { node: 7, daemonSet: 3 } as const;

export function watchesPerNode({ podsPerNode, mounts, daemonSets }: ProductionValue): number {
  return WATCHES.node + WATCHES.daemonSet * daemonSets + podsPerNode * (1 + 2 * mounts);
}

function profileBytesAt(production: ProductionValue, nodes: number): number {
  const objectBytes =
    operatorBytes(production, scaleOf(production, nodes).moreReleases) +
    nodes * objectBytesPerNode(production);
  return Math.round(
    RESIDENT.idle +
      RESIDENT.crd * production.crds +
      RESIDENT.perObjectByte * objectBytes +
      (RESIDENT.watch * nodes * watchesPerNode(production)) / SERVERS,
  );
}

/** A calibration has the real memory already. */
export function observedMemoryOf({
  production,
  calibration,
}: KubernetesValue): Pick<KubernetesScenario, 'observedMemory'> {
  const { nodes = 0, apiServerMemory: bytes } = production?.observed ?? {};
  if (!production?.enabled || bytes === undefined || calibration !== undefined) return {};
  const profileBytes = profileBytesAt(production, nodes);
  const profileBytesPerNode = Math.round(
    (profileBytesAt(production, 2 * nodes) - profileBytes) / nodes,
  );
  return { observedMemory: { nodes, bytes, profileBytes, profileBytesPerNode } };
}

/** The profile's memory at a node count. */
export function profileMemoryAt(observed: ObservedMemory, nodes: number): number {
  return observed.profileBytes + observed.profileBytesPerNode * (nodes - observed.nodes);
}

/**
 * What an API server has beyond the profile. One figure cannot tell whether the difference stays
 * fixed or keeps its share, so the larger of the two counts.
 */
export function observedExtraBytes(observed: ObservedMemory, nodes: number): number {
  const difference = observed.bytes - observed.profileBytes;
  const growth = profileMemoryAt(observed, nodes) / observed.profileBytes;
  return Math.round(Math.max(difference, difference * growth));
}

/** The unexplained memory at a node count. What is not fixed grows with the cluster. */
export function extraBytesAt(
  { extraBytes, fixedBytes = 0 }: Pick<ComponentCalibration, 'extraBytes' | 'fixedBytes'>,
  nodes: number,
  observedNodes: number,
): number {
  const growth = Math.max(1, nodes / Math.max(1, observedNodes));
  return Math.round(extraBytes + Math.max(0, extraBytes - fixedBytes) * (growth - 1));
}

/** Whether the calibration scales the CPU time of a component to a real cluster's. */
export function fitsCpu(value: CalibrationValue | undefined): boolean {
  if (value === undefined) return false;
  const { kubeAPIServer, etcd, kubeControllerManager, kubeScheduler } = value;
  return [kubeAPIServer, etcd, kubeControllerManager, kubeScheduler].some(
    ({ cpu, cpuFactor }) => cpu !== undefined || cpuFactor !== 1,
  );
}

export function calibrationOf(value: CalibrationValue, nodes: number): CalibrationScenario {
  const of = (
    given: CalibrationValue['etcd'] & { readonly idleFactor?: number },
  ): ComponentCalibration => ({
    cpuFactor: given.cpuFactor,
    ...(given.idleFactor === undefined ? {} : { idleFactor: given.idleFactor }),
    extraBytes: given.extraMemory,
    fixedBytes: given.fixedMemory,
    simulatedExtraBytes: extraBytesAt(
      { extraBytes: given.extraMemory, fixedBytes: given.fixedMemory },
      nodes,
      value.nodes,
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

/** The corrections that a run applies: the calibration, or else that of the observed memory. */
export function correctionsOf(kubernetes: KubernetesScenario): CalibrationScenario | undefined {
  const { calibration, observedMemory, nodeGroups } = kubernetes;
  if (observedMemory === undefined) return calibration;
  const nodes = totalNodes(nodeGroups);
  const extraBytes = observedExtraBytes(observedMemory, nodes);
  const none = { cpuFactor: 1, extraBytes: 0, simulatedExtraBytes: 0 };
  return {
    nodes,
    components: {
      'kube-apiserver': { cpuFactor: 1, extraBytes, simulatedExtraBytes: extraBytes },
      etcd: none,
      'kube-controller-manager': none,
      'kube-scheduler': none,
    },
  };
}
