/**
 * Which nodes pods would need that fit nowhere: nodes are made up from the template of a group,
 * one whenever the scheduler's filters find no room for a pod and would on that one.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler/estimator/binpacking_estimator.go and
 * simulator/node_info_utils.go. A group over several zones is one in each, and these are kept
 * equal (--balance-similar-node-groups).
 * Left out: of the pods of DaemonSets on a new node, all but their requests.
 */
import {
  type DaemonSet,
  type Node,
  type Pod,
  type PodSpec,
  selectsNode,
  tolerates,
} from '../objects/index.ts';
import type { SchedulingSimulation } from '../scheduler/index.ts';

/** Machines of a group that may still be ordered in a zone. */
export interface Spare {
  readonly zone: string;
  readonly count: number;
}

/** What is left of a new node for other pods. */
export function besideDaemons(node: Node, sets: Iterable<DaemonSet>): Node {
  const { status } = node;
  const extended = { ...status.allocatable.extended };
  const allocatable = { ...status.allocatable, extended };
  let { maxPods } = status;
  for (const set of sets) {
    const { spec } = set.spec.template;
    if (!isAdmitted(spec, node)) continue;
    maxPods--;
    allocatable.cpuMilli -= spec.requests.cpuMilli;
    allocatable.memoryBytes -= spec.requests.memoryBytes;
    for (const name in extended) extended[name] -= spec.requests.extended[name] ?? 0;
  }
  return { ...node, status: { ...status, allocatable, maxPods } };
}

function isAdmitted(spec: PodSpec, node: Node): boolean {
  return (
    selectsNode(spec, node.meta) &&
    node.spec.taints.every(
      (taint) =>
        taint.effect === 'PreferNoSchedule' || spec.tolerations.some((t) => tolerates(t, taint)),
    )
  );
}

/** The zone of each node that is needed, of `most` at most; they stay in the simulation. */
export function zonesFor(
  pods: readonly Pod[],
  simulation: SchedulingSimulation,
  o: { spare: readonly Spare[]; most: number; template(zone: string, nth: number): Node },
): string[] {
  const zones: string[] = [];
  const left = o.spare.map((one) => ({ ...one }));
  const refused = new Set<PodSpec>();
  for (const pod of pods) {
    if (zones.length >= o.most) break;
    if (refused.has(pod.spec) || (zones.length > 0 && simulation.fit(pod))) continue;
    left.sort((a, b) => b.count - a.count);
    const taken = left.find(({ zone, count }) => {
      if (count === 0) return false;
      simulation.addNode(o.template(zone, zones.length));
      const fits = simulation.fit(pod);
      if (!fits) simulation.takeBack(1);
      return fits;
    });
    if (taken === undefined) refused.add(pod.spec);
    else {
      taken.count--;
      zones.push(taken.zone);
    }
  }
  return zones;
}
