/**
 * Tracks when the node lifecycle controller last observed a heartbeat from each node. Pure.
 *
 * Follows tryUpdateNodeHealth of
 * kubernetes/pkg/controller/nodelifecycle/node_lifecycle_controller.go. Timestamps in leases and
 * conditions are compared with their previous values, never with a clock. So a constant
 * offset is harmless, and a restart resets all timers. But a renewal counts only if it is later
 * than the saved one. After a node's clock steps back, none counts until it posts a status.
 */
import type { ConditionStatus, Node, NodeConditions } from '../../../spec/objects/index.ts';

/** Heartbeat state of one node. */
export interface Health {
  /** When the last heartbeat was observed, by the controller's clock. */
  probeNs: number;
  /** The lease's renewTime at the last check. */
  renewNs: number;
  /** The node's conditions at the last check; null before the first. */
  conditions: NodeConditions | null;
  /** Another object than this one means that a status was posted, which drops the saved lease. */
  status: Node['status'] | null;
}

export interface HealthVerdict {
  /** The Ready condition in the Node object. */
  readonly observed: ConditionStatus;
  /** The Ready condition that the controller has determined. */
  readonly current: ConditionStatus;
  /** No heartbeat was observed within the grace period. */
  readonly isOverdue: boolean;
  /** Conditions to write; null if unchanged. */
  readonly conditions: NodeConditions | null;
}

/** The usual result, shared to avoid allocations. */
const HEALTHY: HealthVerdict = Object.freeze({
  observed: 'True',
  current: 'True',
  isOverdue: false,
  conditions: null,
});

export function newHealth(): Health {
  return { probeNs: Number.NaN, renewNs: Number.NEGATIVE_INFINITY, conditions: null, status: null };
}

/**
 * Checks the health of a node whose lease was renewed at `renewNs` (-Infinity if it has no lease).
 * The startup grace period applies until the node first posts a status.
 */
export function checkNodeHealth(
  health: Health,
  node: Node,
  renewNs: number,
  nowNs: number,
  grace: Grace,
): HealthVerdict {
  const { conditions } = node.status;
  const observed = conditions.ready;
  const neverReported = observed === 'Unknown' && !isReported(node);
  // Changed conditions count as a heartbeat, like lastHeartbeatTime or lastTransitionTime.
  if (health.conditions === null) health.probeNs = neverReported ? node.meta.createdNs : nowNs;
  else if (!sameConditions(conditions, health.conditions)) health.probeNs = nowNs;
  if (node.status !== health.status) health.renewNs = Math.min(health.renewNs, renewNs);
  recordRenewal(health, renewNs, nowNs);
  health.conditions = conditions;
  health.status = node.status;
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

/** Counts a lease renewal since the last check as a heartbeat. */
export function recordRenewal(health: Health, renewNs: number, nowNs: number): void {
  if (renewNs <= health.renewNs) return;
  health.probeNs = nowNs;
  health.renewNs = renewNs;
}

export interface Grace {
  readonly monitorNs: number;
  readonly startupNs: number;
}

/** Whether the kubelet has posted a status, which sets the node's capacity. */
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
