/** Tells whether a node group can run a pod at all. */
import { nodeLabels, type PodSpec, selectsNode, tolerates } from '../objects/index.ts';
import type { NodeGroupScenario } from './nodes.ts';

/** `name` is that of the node. By default, it is one that no pod selects by name. */
export function fitsEmptyNode(
  spec: PodSpec,
  group: NodeGroupScenario,
  name: string = group.name,
): boolean {
  const { labels, zones, taints, allocatable } = group;
  const { cpuMilli, memoryBytes, extended } = spec.requests;
  const isSelected = (zone: string): boolean =>
    selectsNode(spec, { labels: nodeLabels(labels, name, zone), name });
  return (
    (zones.length > 0 ? zones : ['']).some(isSelected) &&
    taints.every(
      (taint) =>
        taint.effect === 'PreferNoSchedule' ||
        spec.tolerations.some((one) => tolerates(one, taint)),
    ) &&
    cpuMilli <= allocatable.cpuMilli &&
    memoryBytes <= allocatable.memoryBytes &&
    Object.entries(extended).every(([key, amount]) => amount <= (allocatable.extended[key] ?? 0))
  );
}
