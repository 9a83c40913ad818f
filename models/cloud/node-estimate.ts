/**
 * How many nodes of a group pods would need that fit nowhere: first fit over its template.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler/estimator/binpacking_estimator.go.
 * Left out: affinity between pods and spreading, on nodes that are not there yet.
 */
import type { NodeGroupScenario } from '../../src/scenario/types.ts';
import {
  type DaemonSet,
  nodeLabels,
  type Pod,
  type PodSpec,
  type ResourceList,
  selectsNode,
  tolerates,
} from '../objects/index.ts';

/** A node that is not there yet. */
export interface NodeTemplate {
  readonly group: NodeGroupScenario;
  /** Pods of DaemonSets that it will have. */
  readonly daemons: readonly PodSpec[];
}

/** What is left of a node. */
interface Room {
  cpuMilli: number;
  memoryBytes: number;
  pods: number;
  readonly extended: Map<string, number>;
}

/** As simulator/node_info_utils.go makes it of the cloud's template and all DaemonSets. */
export function templateOf(group: NodeGroupScenario, sets: Iterable<DaemonSet>): NodeTemplate {
  const specs = [...sets].map(({ spec }) => spec.template.spec);
  return { group, daemons: specs.filter((spec) => isAdmitted(spec, group)) };
}

export function mayRun(spec: PodSpec, template: NodeTemplate): boolean {
  return isAdmitted(spec, template.group) && take(roomOf(template), spec.requests);
}

/** By labels, in one of its zones, and by taints. */
function isAdmitted(spec: PodSpec, group: NodeGroupScenario): boolean {
  const name = `template-node-for-${group.name}`;
  const isSelected = (zone: string) =>
    selectsNode(spec, { name, labels: nodeLabels(group.labels, name, zone) });
  return (
    group.zones.some(isSelected) &&
    group.taints.every(
      (taint) =>
        taint.effect === 'PreferNoSchedule' || spec.tolerations.some((t) => tolerates(t, taint)),
    )
  );
}

function roomOf({ group: { allocatable, kubelet }, daemons }: NodeTemplate): Room {
  const room = {
    cpuMilli: allocatable.cpuMilli,
    memoryBytes: allocatable.memoryBytes,
    pods: kubelet.maxPods,
    extended: new Map(Object.entries(allocatable.extended)),
  };
  for (const { requests } of daemons) take(room, requests);
  return room;
}

function take(room: Room, requests: ResourceList): boolean {
  if (room.pods < 1 || room.cpuMilli < requests.cpuMilli) return false;
  if (room.memoryBytes < requests.memoryBytes) return false;
  for (const [name, amount] of Object.entries(requests.extended)) {
    if ((room.extended.get(name) ?? 0) < amount) return false;
  }
  room.pods--;
  room.cpuMilli -= requests.cpuMilli;
  room.memoryBytes -= requests.memoryBytes;
  for (const [name, amount] of Object.entries(requests.extended)) {
    room.extended.set(name, (room.extended.get(name) ?? 0) - amount);
  }
  return true;
}

/** First fit, the largest first. */
export function nodesFor(pods: readonly Pod[], template: NodeTemplate): number {
  const bySize = [...pods].sort(
    (a, b) => b.spec.requests.cpuMilli - a.spec.requests.cpuMilli || a.meta.uid - b.meta.uid,
  );
  const rooms: Room[] = [];
  let first = 0;
  for (const { spec } of bySize) {
    let at = first;
    while (at < rooms.length && !take(rooms[at], spec.requests)) at++;
    if (at === rooms.length) {
      const room = roomOf(template);
      take(room, spec.requests);
      rooms.push(room);
    }
    while (first < rooms.length && rooms[first].pods === 0) first++;
  }
  return rooms.length;
}
