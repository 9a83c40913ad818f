/**
 * Tracks when the node lifecycle controller last observed a heartbeat from each node. Pure.
 *
 * Follows tryUpdateNodeHealth of
 * kubernetes/pkg/controller/nodelifecycle/node_lifecycle_controller.go. Timestamps in leases and
 * conditions are compared with their previous values, never with a clock. So clock skew is
 * harmless, and a restart resets all timers.
 */
import type { ConditionStatus, Node, NodeConditions } from '../../spec/objects/index.ts';

/** What is known of one node. */
export interface Health {
  /** Last sign of life, by our clock. */
  probeNs: number;
  /** renewTime of the lease, as it was at the last look. */
  renewNs: number;
  /** As they were at the last look; null before the first. */
  conditions: NodeConditions | null;
}

export interface HealthVerdict {
  /** Ready as it is in the object. */
  readonly observed: ConditionStatus;
  /** Ready as we see it now. */
  readonly current: ConditionStatus;
  /** No sign of life for longer than its grace. */
  readonly isOverdue: boolean;
  /** To be written; null where nothing changes. */
  readonly conditions: NodeConditions | null;
}

/** What most looks find. */
const HEALTHY: HealthVerdict = Object.freeze({
  observed: 'True',
  current: 'True',
  isOverdue: false,
  conditions: null,
});

export function newHealth(): Health {
  return { probeNs: Number.NaN, renewNs: Number.NEGATIVE_INFINITY, conditions: null };
}

/**
 * One look at a node, whose lease was last renewed at `renewNs` (-Infinity: it has none); the
 * start-up grace holds while it has never posted a status.
 */
export function lookAt(
  health: Health,
  node: Node,
  renewNs: number,
  nowNs: number,
  grace: Grace,
): HealthVerdict {
  const { conditions } = node.status;
  const observed = conditions.ready;
  const neverReported = observed === 'Unknown' && !isReported(node);
  // lastHeartbeatTime or lastTransitionTime moved: a kubelet's write carries other conditions.
  if (health.conditions === null) health.probeNs = neverReported ? node.meta.createdNs : nowNs;
  else if (!sameConditions(conditions, health.conditions)) health.probeNs = nowNs;
  seeRenewal(health, renewNs, nowNs);
  health.conditions = conditions;
  const graceNs = neverReported ? grace.startupNs : grace.monitorNs;
  if (nowNs <= health.probeNs + graceNs) {
    if (observed === 'True') return HEALTHY;
    return { observed, current: observed, isOverdue: false, conditions: null };
  }
  const changed: NodeConditions = {
    ...conditions,
    ready: 'Unknown',
    memoryPressure: 'Unknown',
    diskPressure: 'Unknown',
    pidPressure: 'Unknown',
  };
  const isNews = observed !== 'Unknown' || neverReported;
  return { observed, current: 'Unknown', isOverdue: true, conditions: isNews ? changed : null };
}

/** A renewal since the last look is a sign of life. */
export function seeRenewal(health: Health, renewNs: number, nowNs: number): void {
  if (renewNs <= health.renewNs) return;
  health.probeNs = nowNs;
  health.renewNs = renewNs;
}

export interface Grace {
  readonly monitorNs: number;
  readonly startupNs: number;
}

/** A kubelet has written a status: it knows what it has. */
function isReported(node: Node): boolean {
  return node.status.capacity.cpuMilli > 0;
}

function sameConditions(a: NodeConditions, b: NodeConditions): boolean {
  if (a === b) return true;
  return (
    a.ready === b.ready &&
    a.memoryPressure === b.memoryPressure &&
    a.diskPressure === b.diskPressure &&
    a.pidPressure === b.pidPressure &&
    a.networkUnavailable === b.networkUnavailable
  );
}
