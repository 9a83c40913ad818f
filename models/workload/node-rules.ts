/** Checks a pod's requirements on the node itself: whether it tolerates the node's taints. */
import { type Node, type PodSpec, tolerates } from '../../spec/objects/index.ts';

export function toleratesNode(spec: PodSpec, node: Node): boolean {
  return node.spec.taints.every(
    (taint) =>
      taint.effect === 'PreferNoSchedule' || spec.tolerations.some((t) => tolerates(t, taint)),
  );
}
