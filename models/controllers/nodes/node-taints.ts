/**
 * Defines the taints for node conditions, and the API calls that change them.
 *
 * Follows kubernetes/pkg/controller/util/node/controller_utils.go (SwapNodeControllerTaint),
 * kubernetes/pkg/controller/controller_utils.go (AddOrUpdateTaintOnNode, RemoveTaintOffNode) and
 * doNoScheduleTaintingPass of nodelifecycle.
 */

import type { Node, NodeConditions, Taint, TaintEffect } from '../../../spec/objects/index.ts';
import type { ApiClient } from '../../client-go/index.ts';
import { type ConflictBackoff, retryOnConflict } from '../conflict-retry.ts';
import {
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  getCall,
  patchCall,
  perform,
  send,
} from '../environment.ts';

export const TAINT_NOT_READY = 'node.kubernetes.io/not-ready';
export const TAINT_UNREACHABLE = 'node.kubernetes.io/unreachable';
const TAINT_MEMORY = 'node.kubernetes.io/memory-pressure';
const TAINT_DISK = 'node.kubernetes.io/disk-pressure';
const TAINT_PID = 'node.kubernetes.io/pid-pressure';
const TAINT_NETWORK = 'node.kubernetes.io/network-unavailable';
const TAINT_UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';
const CONTROLLED: ReadonlySet<string> = new Set([
  TAINT_NOT_READY,
  TAINT_UNREACHABLE,
  TAINT_MEMORY,
  TAINT_DISK,
  TAINT_PID,
  TAINT_NETWORK,
  TAINT_UNSCHEDULABLE,
]);
/** A strategic merge patch of a node's taints. */
const TAINT_PATCH_BYTES = 300;
/** Retries of a taint patch after a conflict (`UpdateTaintBackoff`). */
const TAINT_BACKOFF: ConflictBackoff = { tries: 5, sleepNs: 100e6, jitter: 1 };

export function hasTaint(node: Node, key: string, effect: TaintEffect): boolean {
  for (const taint of node.spec.taints)
    if (taint.key === key && taint.effect === effect) return true;
  return false;
}

/** NoSchedule taints that conditions and spec.unschedulable ask for. */
function scheduleTaints(node: Node): string[] {
  const keys: string[] = [];
  const { conditions } = node.status;
  const rows: readonly [keyof NodeConditions, string][] = [
    ['memoryPressure', TAINT_MEMORY],
    ['diskPressure', TAINT_DISK],
    ['networkUnavailable', TAINT_NETWORK],
    ['pidPressure', TAINT_PID],
  ];
  if (conditions.ready === 'False') keys.push(TAINT_NOT_READY);
  else if (conditions.ready === 'Unknown') keys.push(TAINT_UNREACHABLE);
  for (const [condition, key] of rows) if (conditions[condition] === 'True') keys.push(key);
  if (node.spec.unschedulable) keys.push(TAINT_UNSCHEDULABLE);
  return keys;
}

export interface TaintChange {
  readonly add: readonly string[];
  readonly remove: readonly string[];
}

/** Returns the needed changes to a node's NoSchedule taints, or null if none. */
export function scheduleTaintChange(node: Node): TaintChange | null {
  const wanted = scheduleTaints(node);
  if (wanted.length === 0 && node.spec.taints.length === 0) return null;
  const add = wanted.filter((key) => !hasTaint(node, key, 'NoSchedule'));
  const remove = node.spec.taints
    .filter((t) => t.effect === 'NoSchedule' && CONTROLLED.has(t.key) && !wanted.includes(t.key))
    .map((taint) => taint.key);
  return add.length === 0 && remove.length === 0 ? null : { add, remove };
}

/**
 * Taints are added by a GET from the watch cache and a PATCH, and removed likewise: two calls each.
 * Returns the first error.
 */
export function* swapTaints(
  { sim, jitter }: Pick<ControllerEnvironment, 'sim' | 'jitter'>,
  client: ApiClient,
  node: Node,
  change: TaintChange,
  effect: TaintEffect,
): ControllerSync {
  const { nowNs } = sim;
  const patch = (edit: TaintEdit) =>
    retryOnConflict(TAINT_BACKOFF, jitter, (isFirst) => patchTaints(client, node, edit, isFirst));
  if (change.add.length > 0) {
    const error = yield* patch((taints) => {
      const kept = taints.filter((t) => t.effect !== effect || !change.add.includes(t.key));
      const added = change.add.map((key): Taint => ({ key, value: '', effect, addedNs: nowNs }));
      return [...kept, ...added];
    });
    if (error !== '') return error;
  }
  if (change.remove.length === 0) return '';
  return yield* patch((taints) => {
    const kept = taints.filter((t) => t.effect !== effect || !change.remove.includes(t.key));
    return kept.length === taints.length ? null : kept;
  });
}

/** Returns the new taints, or null if nothing changes. */
type TaintEdit = (taints: readonly Taint[]) => readonly Taint[] | null;

/** One GET and conditional PATCH (`PatchNodeTaints`). The first GET uses the watch cache. */
function* patchTaints(
  client: ApiClient,
  node: Node,
  edit: TaintEdit,
  isFirst: boolean,
): ControllerSync {
  const get = getCall('nodes', node.meta.path);
  const result = yield* send(client, isFirst ? { ...get, consistency: 'any' } : get);
  if (errorOf(result) !== '') return errorOf(result);
  const read = result.object as Node;
  const taints = edit(read.spec.taints);
  if (taints === null) return '';
  const call = patchCall(read, TAINT_PATCH_BYTES, (current) => ({
    ...current,
    resourceVersion: 0,
    spec: { ...current.spec, taints },
  }));
  return yield* perform(client, { ...call, resourceVersion: read.resourceVersion });
}
