/** Tracks the nodes that stopped accepting pods during the run. */
import type { Node, PodSpec } from '../../../spec/objects/index.ts';

function isUsable({ spec, status }: Node): boolean {
  const hasCondition = spec.taints.some(({ key }) => key.startsWith('node.kubernetes.io/'));
  return status.conditions.ready === 'True' && !spec.unschedulable && !hasCondition;
}

/** Whether the cluster autoscaler is removing the node. */
export function isRetired({ spec }: Node): boolean {
  return spec.taints.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler');
}

export class LostNodes {
  /** The last usable version of each node. */
  readonly #nodes = new Map<string, Node>();

  changed(before: Node | null, after: Node | null): void {
    if (before === null) return;
    const { name } = before.meta;
    if (after !== null && (isRetired(after) || isUsable(after))) this.#nodes.delete(name);
    else if (after !== null && isUsable(before)) this.#nodes.set(name, before);
  }

  has(name: string): boolean {
    return this.#nodes.has(name);
  }

  /** Whether a lost node has the size and the labels for such a pod. Affinity is not checked. */
  couldRun({ requests, nodeSelector }: PodSpec): boolean {
    for (const { meta, status } of this.#nodes.values()) {
      const { cpuMilli, memoryBytes, extended } = status.allocatable;
      if (
        requests.cpuMilli <= cpuMilli &&
        requests.memoryBytes <= memoryBytes &&
        Object.entries(requests.extended).every(([name, n]) => n <= (extended[name] ?? 0)) &&
        Object.entries(nodeSelector).every(([label, value]) => meta.labels[label] === value)
      ) {
        return true;
      }
    }
    return false;
  }
}
