/**
 * Models the cluster autoscaler's health check. With too many unready nodes it neither adds nor
 * removes any, because the network or the control plane is the more likely cause.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler/clusterstate/clusterstate.go (IsClusterHealthy,
 * IsNodeGroupHealthy, updateReadinessStats).
 */
import { LABEL_ZONE, type Node } from '../../spec/objects/index.ts';

/** --ok-total-unready-count. */
const OK_UNREADY = 3;
/** --max-total-unready-percentage, as a fraction. */
const UNREADY_PART_MAX = 0.45;
/** MaxNodeStartupTime: a node that is younger may still be starting. */
const STARTUP_NS = 900e9;

/** Whether few enough nodes are unready. `isGone` identifies nodes whose instance is deleted. */
export function isClusterHealthy(
  nodes: Iterable<Node>,
  nowNs: number,
  isGone: (name: string) => boolean,
): boolean {
  let count = 0;
  let unready = 0;
  for (const node of nodes) {
    count++;
    if (isReady(node) || isGone(node.meta.name)) continue;
    // Nodes that exist at the start of the run count as old.
    const { createdNs } = node.meta;
    if (createdNs === 0 || createdNs + STARTUP_NS <= nowNs) unready++;
  }
  return areFew(unready, count);
}

/** Whether few enough of a group's nodes in one zone are unready, ignoring upcoming nodes. */
export function isZoneHealthy(
  nodes: readonly Node[],
  zone: string,
  isUpcoming: (name: string) => boolean,
): boolean {
  const there = nodes.filter(({ meta }) => (meta.labels[LABEL_ZONE] ?? '') === zone);
  const unready = there.filter((node) => !isReady(node) && !isUpcoming(node.meta.name));
  return areFew(unready.length, there.length);
}

function areFew(unready: number, count: number): boolean {
  return unready <= OK_UNREADY || unready <= UNREADY_PART_MAX * count;
}

/** The autoscaler's definition of a ready node (utils/kubernetes/ready.go). */
function isReady({ status }: Node): boolean {
  const { ready, networkUnavailable } = status.conditions;
  return ready === 'True' && networkUnavailable !== 'True';
}
