/**
 * Models DynamicResources: devices that pods request through ResourceClaims. Pods are gated until
 * their claims exist. A node must have enough free devices of each class. Claims are allocated and
 * reserved before the pod is bound (`binder.ts`).
 *
 * Devices of a class are identical, so a node has a count and its pods take part of it. The real
 * allocator's cost per node is charged.
 *
 * Not modelled: selectors on device attributes, partitions, claims shared between pods, devices
 * that several nodes can reach.
 *
 * Source: kubernetes/pkg/scheduler/framework/plugins/dynamicresources.
 */
import type { Pod } from '../../../spec/objects/index.ts';
import type { NodeTable } from '../cache/node-table.ts';
import type { PodRequest } from '../cache/pod-entry.ts';
import { F_DEVICES, FEASIBLE, resolvable, unresolvable } from '../framework/verdict.ts';

/** PreEnqueue check: whether the pod's ResourceClaims have yet to be created. */
export function waitsForClaims({ spec, status }: Pod): boolean {
  return (spec.deviceClaims?.length ?? 0) > 0 && status.hasClaims !== true;
}

export function devicesVerdict(request: PodRequest, table: NodeTable, row: number): number {
  for (const { index, amount } of request.devices) {
    const { allocatable, used } = table.extended[index];
    if (amount > allocatable[row]) return unresolvable(F_DEVICES);
    if (amount > allocatable[row] - used[row]) return resolvable(F_DEVICES);
  }
  return FEASIBLE;
}
