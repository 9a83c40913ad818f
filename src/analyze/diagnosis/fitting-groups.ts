/** Finds the node groups in which more nodes would give waiting pods a place. */
import { nodeLabels, type PodSpec, selectsNode, tolerates } from '../../../spec/objects/index.ts';
import type { NodeGroupScenario } from '../../../spec/scenario/index.ts';
import type { PodReport } from '../../run/index.ts';
import type { WaitTracer } from './wait-tracer.ts';

function fitsEmptyNode(spec: PodSpec, group: NodeGroupScenario): boolean {
  const { labels, zones, taints, allocatable, name } = group;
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

/** The names of the groups; undefined if the scenario does not have the spec of every pod. */
export function fittingGroups(
  { owners, scenario }: WaitTracer,
  pods: readonly PodReport[],
): string[] | undefined {
  const found = new Set(pods.map(({ path }) => owners.of(path)));
  if (found.size === 0 || found.has(undefined)) return undefined;
  const specs = [...found].flatMap((owner) => owner!.specs);
  return scenario
    .kubernetes!.nodeGroups.filter((group) => specs.some((spec) => fitsEmptyNode(spec, group)))
    .map(({ name }) => name);
}
