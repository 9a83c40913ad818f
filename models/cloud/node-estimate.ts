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

export interface Estimate {
  /** Of each node that is needed. */
  readonly zones: readonly string[];
  /** Those that would have room then. */
  readonly pods: readonly Pod[];
}

/** With `most` nodes at most; the simulation is left as it was. */
export function estimate(
  pending: readonly Pod[],
  simulation: SchedulingSimulation,
  o: { spare: readonly Spare[]; most: number; template(zone: string, nth: number): Node },
): Estimate {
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

/** expander/waste/waste.go: the part of the CPU that nobody asks for, plus that of the memory. */
export function wasteOf({ pods, zones }: Estimate, { status: { capacity } }: Node): number {
  const unused = (name: 'cpuMilli' | 'memoryBytes') =>
    1 -
    pods.reduce((sum, { spec }) => sum + spec.requests[name], 0) / zones.length / capacity[name];
  return unused('cpuMilli') + unused('memoryBytes');
}
