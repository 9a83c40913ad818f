/**
 * Implements the filters that read a pod's spec and one node (NodeUnschedulable, NodeName,
 * TaintToleration, NodeAffinity, NodePorts, NodeResourcesFit), and the raw taint and node affinity
 * scores.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/{nodeunschedulable,tainttoleration,
 * nodeaffinity,nodeports,noderesources}.
 */
import type { Node, PodSpec, Taint, Toleration } from '../../../spec/objects/index.ts';
import { selectsNode, termMatches, tolerates } from '../../../spec/objects/index.ts';
import type { NodeTable } from '../cache/node-table.ts';
import { type PodRequest, portsConflict } from '../cache/pod-entry.ts';
import type { PodClass } from '../framework/pod-class.ts';
import {
  F_AFFINITY,
  F_FIT,
  F_PORTS,
  F_TAINT,
  F_UNSCHEDULABLE,
  FEASIBLE,
  FIT_CPU,
  FIT_EPHEMERAL,
  FIT_EXTENDED_BIT,
  FIT_EXTENDED_MAX,
  FIT_MEMORY,
  FIT_PODS,
  type Reasons,
  resolvable,
  unresolvable,
} from '../framework/verdict.ts';

const UNSCHEDULABLE_TAINT: Taint = {
  key: 'node.kubernetes.io/unschedulable',
  value: '',
  effect: 'NoSchedule',
  addedNs: 0,
};

function toleratesAny(tolerations: readonly Toleration[], taint: Taint): boolean {
  for (const toleration of tolerations) if (tolerates(toleration, taint)) return true;
  return false;
}

/** Runs the filters that do not depend on the node's pods. `enabled` is a plugin bitmask. */
export function staticVerdict(c: PodClass, node: Node, enabled: number, reasons: Reasons): number {
  if (
    node.spec.unschedulable &&
    (enabled & (1 << F_UNSCHEDULABLE)) !== 0 &&
    !toleratesAny(c.tolerations, UNSCHEDULABLE_TAINT)
  ) {
    return unresolvable(F_UNSCHEDULABLE);
  }
  // NodeName: a pod that names its node never comes to a scheduler.
  if ((enabled & (1 << F_TAINT)) !== 0) {
    const taint = untolerated(node.spec.taints, c.tolerations);
    if (taint !== null) return reasons.taintVerdict(taint);
  }
  if (c.hasNodeSelector && (enabled & (1 << F_AFFINITY)) !== 0) {
    if (!selectsNode(c.spec, node.meta)) return unresolvable(F_AFFINITY);
  }
  return FEASIBLE;
}

/** The first taint that keeps the pod away; null = none. */
export function untolerated(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
): Taint | null {
  for (const taint of taints) {
    if (taint.effect === 'PreferNoSchedule') continue;
    if (!toleratesAny(tolerations, taint)) return taint;
  }
  return null;
}

export function preferredAffinity(spec: PodSpec, node: Node): number {
  let sum = 0;
  for (const { weight, term } of spec.affinity?.nodePreferred ?? []) {
    if (weight !== 0 && termMatches(term, node.meta.labels, node.meta.name)) sum += weight;
  }
  return sum;
}

/** PreferNoSchedule taints that the pod does not tolerate. */
export function intolerablePreferred(c: PodClass, node: Node): number {
  let count = 0;
  for (const taint of node.spec.taints) {
    if (taint.effect === 'PreferNoSchedule' && !toleratesAny(c.tolerations, taint)) count++;
  }
  return count;
}

/** Filters that depend on the pods of the node. */
export function dynamicVerdict(c: PodClass, table: NodeTable, row: number, on: number): number {
  const { request } = c;
  if (request.ports.length > 0 && (on & (1 << F_PORTS)) !== 0) {
    for (const entry of table.pods[row]) {
      if (portsConflict(request.ports, entry.request.ports)) return resolvable(F_PORTS);
    }
  }
  return (on & (1 << F_FIT)) !== 0 ? fit(request, table, row) : FEASIBLE;
}

/**
 * Reports every insufficient resource (noderesources/fit.go `fitsRequest`). A request above the
 * node's allocatable amount cannot be resolved by preemption.
 */
function fit(request: PodRequest, table: NodeTable, row: number): number {
  let lacks = 0;
  let hopeless = false;
  if (table.podCount[row] + 1 > table.allocPods[row]) lacks |= FIT_PODS;
  const { cpu, memory, ephemeral } = request;
  if (cpu > 0 && cpu > table.allocCpu[row] - table.usedCpu[row]) {
    lacks |= FIT_CPU;
    hopeless ||= cpu > table.allocCpu[row];
  }
  if (memory > 0 && memory > table.allocMemory[row] - table.usedMemory[row]) {
    lacks |= FIT_MEMORY;
    hopeless ||= memory > table.allocMemory[row];
  }
  if (ephemeral > 0 && ephemeral > table.allocEphemeral[row] - table.usedEphemeral[row]) {
    lacks |= FIT_EPHEMERAL;
    hopeless ||= ephemeral > table.allocEphemeral[row];
  }
  for (const { index, amount } of request.extended) {
    const column = table.extended[index];
    if (amount > column.allocatable[row] - column.used[row]) {
      lacks |= 1 << (Math.min(index, FIT_EXTENDED_MAX) + FIT_EXTENDED_BIT);
      hopeless ||= amount > column.allocatable[row];
    }
  }
  if (lacks === 0) return FEASIBLE;
  return hopeless ? unresolvable(F_FIT, lacks) : resolvable(F_FIT, lacks);
}
