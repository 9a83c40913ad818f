/** Decides how long a pod may wait for room on a node before that is ill health. */
import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import type { PodSpec } from '../../../spec/objects/index.ts';
import {
  fitsEmptyNode,
  type KubernetesScenario,
  type NodeGroupScenario,
} from '../../../spec/scenario/index.ts';

/** The cluster autoscaler's --max-node-provision-time. */
const PROVISION_NS = 900e9;

function canRun(spec: PodSpec, group: NodeGroupScenario): boolean {
  for (let i = 0; i < Math.max(1, group.count); i++) {
    if (fitsEmptyNode(spec, group, group.names[i] ?? `${group.name}-${i}`)) return true;
  }
  return false;
}

export class RoomDeadlines {
  readonly #kubernetes: KubernetesScenario;
  readonly #known = new WeakMap<PodSpec, number>();

  constructor(kubernetes: KubernetesScenario) {
    this.#kubernetes = kubernetes;
  }

  allowedNs(spec: PodSpec): number {
    const allowedNs = this.#known.get(spec) ?? this.#decide(spec);
    this.#known.set(spec, allowedNs);
    return allowedNs;
  }

  #decide(spec: PodSpec): number {
    const { nodeGroups, autoscaler } = this.#kubernetes;
    const isBatch = spec.restartPolicy !== 'Always';
    if (!isBatch && autoscaler === null) return WORK_DEADLINE_NS;
    const groups = nodeGroups.filter(
      ({ name, count }) => count > 0 || autoscaler?.groups.some(({ group }) => group === name),
    );
    // Waiting is no use to a pod that even an empty node could not run.
    if (!groups.some((group) => canRun(spec, group))) return WORK_DEADLINE_NS;
    return isBatch ? Infinity : PROVISION_NS;
  }
}
