/**
 * Adds a soft taint to unneeded nodes, which the scheduler avoids if it can, and removes it when
 * they are needed again. Each scan updates a few nodes, sequentially.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler: core/scaledown/actuation/softtaint.go, and
 * static_autoscaler.go as of 1.33, which also does this during a cool-down.
 *
 * Not modelled: rereading the node and retrying after a conflict; the model retries in the next
 * scan.
 */
import type { Simulation, Waitable } from '../../engine/core/index.ts';
import type { Node } from '../../spec/objects/index.ts';
import type { ApiClient } from '../client-go/index.ts';

/** utils/taints DeletionCandidateTaint. */
const TAINT = 'DeletionCandidateOfClusterAutoscaler';
/** --max-bulk-soft-taint-count, --max-bulk-soft-taint-time. */
const NODES_MAX = 10;
const DURATION_MAX_NS = 3e9;

/** Untaints nodes that are needed again, then taints unneeded ones (`UpdateSoftDeletionTaints`). */
export function* updateSoftTaints(
  sim: Simulation,
  client: ApiClient,
  nodes: Iterable<Node>,
  o: { isUnneeded(name: string): boolean; isRemoved(name: string): boolean },
): Generator<Waitable, void, void> {
  const needed: Node[] = [];
  const unneeded: Node[] = [];
  for (const node of nodes) {
    const { name } = node.meta;
    const isTainted = hasTaint(node);
    if (isTainted === o.isUnneeded(name) || o.isRemoved(name)) continue;
    (isTainted ? needed : unneeded).push(node);
  }
  const untilNs = sim.nowNs + DURATION_MAX_NS;
  for (const node of [...needed, ...unneeded].slice(0, NODES_MAX)) {
    if (sim.nowNs >= untilNs) return;
    const { meta, resourceVersion } = node;
    const object = toggled(node, sim.nowNs);
    yield client.start({
      verb: 'update',
      resource: 'nodes',
      path: meta.path,
      object,
      resourceVersion,
    });
  }
}

function hasTaint({ spec }: Node): boolean {
  return spec.taints.some(({ key }) => key === TAINT);
}

function toggled(node: Node, nowNs: number): Node {
  const taints = node.spec.taints.filter(({ key }) => key !== TAINT);
  if (!hasTaint(node)) {
    taints.push({ key: TAINT, value: '', effect: 'PreferNoSchedule', addedNs: nowNs });
  }
  return { ...node, resourceVersion: 0, spec: { ...node.spec, taints } };
}
