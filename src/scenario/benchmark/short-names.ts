/** With a benchmark, `-s NAME=VALUE` sets one of its variables, and `-s nodes=N` the node count. */

import { scenarioGroup } from '../fields/scenario.ts';
import type { MapNode } from '../syntax/document.ts';
import { childOf } from '../syntax/nodes.ts';

export const NODES_NAME = /^[Nn]odes$/;

export function isShortName(path: string): boolean {
  return /^\w+$/.test(path) && !Object.hasOwn(scenarioGroup.fields, path);
}

/** `nodes` is the count of the largest node group. Any other path is returned unchanged. */
export function fullPath(root: MapNode, path: string): string {
  if (!isShortName(path)) return path;
  const [loads, groups] = ['load', 'nodeGroups'].map((key) => {
    const list = childOf(childOf(root, 'kubernetes'), key);
    return list?.kind === 'list' ? list.items : [];
  });
  const index = loads.findIndex((load) => childOf(load, 'benchmark') !== undefined);
  if (index < 0) return path;
  if (!NODES_NAME.test(path)) return `kubernetes.load[${index}].benchmark.variables.${path}`;
  const counts = groups.map((group) => {
    const count = childOf(group, 'count');
    return (count?.kind === 'scalar' && Number(count.text)) || 0;
  });
  return `kubernetes.nodeGroups[${Math.max(0, counts.indexOf(Math.max(...counts)))}].count`;
}

/** Whether `NAME=VALUE` sets a variable of the benchmark, and no field of the scenario. */
export function setsVariable(assignment: string): boolean {
  const [path] = assignment.split('=');
  return isShortName(path) && !NODES_NAME.test(path);
}
