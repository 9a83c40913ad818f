/**
 * Estimates the nodes that unschedulable pods need. It adds a node from a group's template whenever
 * the scheduler's filters reject a pod everywhere but would accept it on that node.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler/estimator/binpacking_estimator.go and
 * simulator/node_info_utils.go. A multi-zone group counts as one group per zone, and these are kept
 * balanced (--balance-similar-node-groups).
 *
 * Not modelled: DaemonSet pods on a new node, apart from their requests.
 */
import {
  type DaemonSet,
  type Node,
  type Pod,
  type PodSpec,
  selectsNode,
  tolerates,
} from '../../spec/objects/index.ts';
import type { SchedulingSimulation } from '../scheduler/index.ts';

/** The number of instances that a node group can still add in one zone. */
export interface SpareInstances {
  readonly zone: string;
  readonly count: number;
}

/** Subtracts the requests of matching DaemonSet pods from a template node's allocatable. */
export function withoutDaemonRequests(node: Node, sets: Iterable<DaemonSet>): Node {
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

export interface NodeEstimate {
  /** The zone of each new node. */
  readonly zones: readonly string[];
  /** The pending pods that would fit after the scale-up. */
  readonly pods: readonly Pod[];
}

/** Bin-packs pending pods onto at most `most` new nodes. Leaves the simulation unchanged. */
export function estimate(
  pending: readonly Pod[],
  simulation: SchedulingSimulation,
  o: { spare: readonly SpareInstances[]; most: number; template(zone: string, nth: number): Node },
): NodeEstimate {
  const zones: string[] = [];
  const left = o.spare.map((one) => ({ ...one }));
  const fitsOnNew = (pod: Pod) => {
    if (zones.length >= o.most) return false;
    left.sort((a, b) => b.count - a.count);
    const taken = left.find(({ zone, count }) => {
      if (count === 0) return false;
      simulation.addNode(o.template(zone, zones.length));
      const fits = simulation.fit(pod);
      if (!fits) simulation.takeBack(1);
      return fits;
    });
    if (taken === undefined) return false;
    taken.count--;
    zones.push(taken.zone);
    return true;
  };
  const refused = new Set<PodSpec>();
  const pods: Pod[] = [];
  for (const pod of pending) {
    if (refused.has(pod.spec)) continue;
    if ((zones.length > 0 && simulation.fit(pod)) || fitsOnNew(pod)) pods.push(pod);
    else refused.add(pod.spec);
  }
  simulation.takeBack(zones.length + pods.length);
  return { zones, pods };
}

/** Returns the unrequested fractions of the new nodes' CPU and memory, summed (waste.go). */
export function wasteOf({ pods, zones }: NodeEstimate, { status: { capacity } }: Node): number {
  const unused = (name: 'cpuMilli' | 'memoryBytes') =>
    1 -
    pods.reduce((sum, { spec }) => sum + spec.requests[name], 0) / zones.length / capacity[name];
  return unused('cpuMilli') + unused('memoryBytes');
}
