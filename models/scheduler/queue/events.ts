/**
 * Defines the cluster events that may make a pod schedulable, and the plugins' queueing hints.
 *
 * Without hints (before 1.32, except the first 1.28 releases), any event registered by a plugin
 * that rejected the pod requeues it. With hints, the plugin examines what changed.
 *
 * Sources: kubernetes/pkg/scheduler/framework/types.go, eventhandlers.go, `EventsToRegister` and
 * `isSchedulableAfter*` of the plugins, KEP-4247.
 */
import {
  type Labels,
  matches,
  type Node,
  type Pod,
  type PodAffinityTerm,
  selectsNode,
} from '../../../spec/objects/index.ts';
import { hasPodTerms } from '../cache/pod-groups.ts';
import {
  F_AFFINITY,
  F_DEVICES,
  F_FIT,
  F_NAME,
  F_OWN,
  F_POD_AFFINITY,
  F_PORTS,
  F_SPREAD,
  F_TAINT,
  F_UNSCHEDULABLE,
  F_VOLUME_BINDING,
  F_VOLUME_LIMITS,
  F_VOLUME_RESTRICTIONS,
  F_VOLUME_ZONE,
  FILTERS,
} from '../framework/verdict.ts';
import { termMatchesPod } from '../plugins/inter-pod-affinity.ts';
import { untolerated } from '../plugins/node-filters.ts';

export const NODE_ADD = 1;
export const NODE_DELETE = 2;
export const NODE_ALLOCATABLE = 4;
export const NODE_LABEL = 8;
export const NODE_TAINT = 16;
/** Events of pods that are assigned to a node. */
export const POD_ADD = 32;
export const POD_UPDATE = 64;
export const POD_DELETE = 128;
/** A change to a PVC, PV, StorageClass or VolumeAttachment. */
export const STORAGE = 256;
/** The periodic flush of unschedulable pods, which matches every plugin. */
export const FLUSH = 512;

export interface ClusterEvent {
  /** Bitmask of event kinds. A Node update can set several. */
  readonly kinds: number;
  readonly node: Node | null;
  /** The previous version of an updated Node. */
  readonly oldNode?: Node;
  readonly pod: Pod | null;
  /** Pods with a higher priority are not requeued. */
  readonly priorityMax?: number;
}

const NODE_CHANGE = NODE_ADD | NODE_LABEL | NODE_TAINT;

/** Per filter plugin, the events that can make a rejected pod schedulable. */
const registered: readonly number[] = (() => {
  const table = new Array<number>(FILTERS).fill(0);
  table[F_UNSCHEDULABLE] = NODE_ADD | NODE_TAINT;
  table[F_NAME] = NODE_ADD;
  table[F_TAINT] = NODE_ADD | NODE_TAINT;
  table[F_AFFINITY] = NODE_ADD | NODE_LABEL;
  table[F_PORTS] = NODE_ADD | POD_DELETE;
  table[F_FIT] = NODE_ADD | NODE_ALLOCATABLE | POD_DELETE;
  table[F_VOLUME_RESTRICTIONS] = POD_DELETE | STORAGE;
  table[F_VOLUME_LIMITS] = POD_DELETE | STORAGE;
  table[F_VOLUME_BINDING] = NODE_ADD | NODE_LABEL | STORAGE;
  table[F_VOLUME_ZONE] = NODE_ADD | NODE_LABEL | STORAGE;
  const pods = POD_ADD | POD_UPDATE | POD_DELETE;
  table[F_SPREAD] = NODE_CHANGE | NODE_DELETE | pods;
  table[F_POD_AFFINITY] = NODE_ADD | NODE_LABEL | pods;
  table[F_DEVICES] = NODE_ADD | NODE_ALLOCATABLE | POD_DELETE;
  // Custom plugins register no events, so every event requeues their pods.
  table[F_OWN] = NODE_CHANGE | NODE_DELETE | NODE_ALLOCATABLE | pods | STORAGE;
  return table;
})();

export interface HintContext {
  /** The version has queueing hints and they are on. */
  readonly hints: boolean;
  /** A plugin that waits for new nodes, but not for taints, takes any taint change for one. */
  readonly requeuesOnTaints: boolean;
  namespaceLabels(namespace: string): Labels | undefined;
  /** Whether the node has free host ports and resources for the pod. */
  hasRoom(pod: Pod, node: Node): boolean;
}

/** Whether the event may make a pod schedulable. `rejectors` is a bitmask of plugins. */
export function mayHelp(
  context: HintContext,
  pod: Pod,
  rejectors: number,
  event: ClusterEvent,
): boolean {
  if ((event.kinds & FLUSH) !== 0 || rejectors === 0) return true;
  const isTaintChange = context.requeuesOnTaints && (event.kinds & NODE_TAINT) !== 0;
  for (let plugin = 1; plugin < FILTERS; plugin++) {
    if ((rejectors & (1 << plugin)) === 0) continue;
    const isImplied = isTaintChange && (registered[plugin] & (NODE_ADD | NODE_TAINT)) === NODE_ADD;
    if (!isImplied && (registered[plugin] & event.kinds) === 0) continue;
    if (!context.hints) return withoutHints(context, pod, event);
    if (isImplied || hint(context, plugin, pod, event)) return true;
  }
  return false;
}

/** eventhandlers.go `preCheckForNode`: before hints, a node must at least admit the pod. */
function withoutHints(context: HintContext, pod: Pod, event: ClusterEvent): boolean {
  const { node } = event;
  if (node === null) return true;
  return admits(pod, node) && context.hasRoom(pod, node);
}

function admits(pod: Pod, node: Node): boolean {
  return (
    selectsNode(pod.spec, node.meta) &&
    untolerated(node.spec.taints, pod.spec.tolerations) === null &&
    !node.spec.unschedulable
  );
}

function fitsEmpty(pod: Pod, node: Node): boolean {
  const { allocatable } = node.status;
  const { requests } = pod.spec;
  return (
    requests.cpuMilli <= allocatable.cpuMilli &&
    requests.memoryBytes <= allocatable.memoryBytes &&
    requests.ephemeralBytes <= allocatable.ephemeralBytes &&
    Object.keys(requests.extended).every(
      (name) => requests.extended[name] <= (allocatable.extended[name] ?? 0),
    )
  );
}

/** noderesources/fit.go `haveAnyRequestedResourcesIncreased`. */
function hasGrown(pod: Pod, old: Node, node: Node): boolean {
  const before = old.status.allocatable;
  const after = node.status.allocatable;
  const { requests } = pod.spec;
  return (
    node.status.maxPods > old.status.maxPods ||
    (requests.cpuMilli > 0 && after.cpuMilli > before.cpuMilli) ||
    (requests.memoryBytes > 0 && after.memoryBytes > before.memoryBytes) ||
    (requests.ephemeralBytes > 0 && after.ephemeralBytes > before.ephemeralBytes) ||
    Object.keys(requests.extended).some(
      (name) => (after.extended[name] ?? 0) > (before.extended[name] ?? 0),
    )
  );
}

/** `isSchedulableAfterNodeChange`: the node passes the filter, and did not before. */
function beginsToPass({ node, oldNode }: ClusterEvent, passes: (node: Node) => boolean): boolean {
  return node !== null && passes(node) && (oldNode === undefined || !passes(oldNode));
}

function hint(context: HintContext, plugin: number, pod: Pod, event: ClusterEvent): boolean {
  const { node, oldNode, pod: other } = event;
  switch (plugin) {
    case F_UNSCHEDULABLE:
      return beginsToPass(event, ({ spec }) => !spec.unschedulable);
    case F_TAINT:
      return beginsToPass(event, (n) => untolerated(n.spec.taints, pod.spec.tolerations) === null);
    case F_AFFINITY:
      return beginsToPass(event, ({ meta }) => selectsNode(pod.spec, meta));
    case F_PORTS:
      return node !== null || (other !== null && sharesPort(pod, other));
    case F_FIT:
      if (node === null) return true;
      return fitsEmpty(pod, node) && (oldNode === undefined || hasGrown(pod, oldNode, node));
    case F_SPREAD:
      return other === null || spreadTouches(pod, other);
    case F_POD_AFFINITY:
      return other === null || affinityTouches(context, pod, other);
    default:
      return true;
  }
}

function sharesPort(pod: Pod, other: Pod): boolean {
  for (const { hostPorts } of pod.spec.containers) {
    for (const { port, protocol } of hostPorts) {
      for (const c of other.spec.containers) {
        if (c.hostPorts.some((p) => p.port === port && p.protocol === protocol)) return true;
      }
    }
  }
  return false;
}

function spreadTouches(pod: Pod, other: Pod): boolean {
  if (pod.meta.namespace !== other.meta.namespace) return false;
  const hard = pod.spec.topologySpread.filter((c) => c.whenUnsatisfiable === 'DoNotSchedule');
  return hard.some((c) => matches(c.labelSelector, other.meta.labels));
}

function affinityTouches(context: HintContext, pod: Pod, other: Pod): boolean {
  const reaches = (terms: readonly PodAffinityTerm[], owner: Pod, target: Pod): boolean => {
    const { labels, namespace } = target.meta;
    const ofNamespace = context.namespaceLabels(namespace) ?? {};
    return terms.some((term) =>
      termMatchesPod(term, owner.meta.namespace, namespace, labels, ofNamespace),
    );
  };
  const { affinity } = pod.spec;
  if (affinity !== null && hasPodTerms(affinity)) {
    if (reaches(affinity.podRequired, pod, other)) return true;
    if (reaches(affinity.antiRequired, pod, other)) return true;
  }
  return other.spec.affinity !== null && reaches(other.spec.affinity.antiRequired, other, pod);
}
