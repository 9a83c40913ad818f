/** Reads from a workload's status whether its pods are rolled out and available. */
import type { Deployment, IntOrFraction, KubeObject, ObjectOf } from './index.ts';
import type { ResourceWith, ResourceWithout } from './kinds.ts';

/** Resolves a number or a percentage of `total` (`intstr.GetScaledValueFromIntOrPercent`). */
export function scaled(value: IntOrFraction, total: number, roundUp: boolean): number {
  if (value.kind === 'number') return value.value;
  // Percentages are integers in the API: 0.07 * 100 must not become 7.000000000000001.
  const percent = Math.round(value.value * 100);
  return roundUp ? Math.ceil((percent * total) / 100) : Math.floor((percent * total) / 100);
}

export interface Fenceposts {
  readonly maxSurge: number;
  readonly maxUnavailable: number;
}

/** Resolves maxSurge and maxUnavailable to pod counts (`ResolveFenceposts`, `MaxUnavailable`). */
export function fenceposts(spec: Deployment['spec']): Fenceposts {
  const maxSurge = scaled(spec.maxSurge, spec.replicas, true);
  let maxUnavailable = scaled(spec.maxUnavailable, spec.replicas, false);
  // Rounding can make both 0, which would stall the rollout.
  if (maxSurge === 0 && maxUnavailable === 0) maxUnavailable = 1;
  return { maxSurge, maxUnavailable: Math.min(maxUnavailable, spec.replicas) };
}

/** Whether `kubectl rollout status` would succeed. A ReplicaSet needs all its pods available. */
export function isRolloutComplete(object: KubeObject): boolean {
  const workload = object as ObjectOf<ResourceWith<'replicated'> | ResourceWith<'rolling'>>;
  if (workload.status.observedGeneration < Math.max(1, workload.meta.generation)) return false;
  if (workload.resource === 'daemonsets') {
    const { desired, updated = 0, available = 0 } = workload.status;
    return available >= desired && (workload.spec.strategy === 'OnDelete' || updated >= desired);
  }
  const { replicas } = workload.spec;
  if (workload.resource === 'statefulsets') {
    const { spec, status } = workload;
    const toUpdate = spec.strategy === 'OnDelete' ? 0 : replicas - spec.partition;
    return status.readyReplicas >= replicas && (status.updatedReplicas ?? 0) >= toUpdate;
  }
  workload.resource satisfies ResourceWithout<'rolling'> | 'deployments';
  const { status } = workload;
  const updated = 'updatedReplicas' in status ? status.updatedReplicas : replicas;
  return [status.replicas, updated, status.availableReplicas].every((count) => count === replicas);
}

/** The Deployment's condition Available. */
export function isDeploymentAvailable({ spec, status }: Deployment): boolean {
  const spared = spec.strategy === 'Recreate' ? 0 : fenceposts(spec).maxUnavailable;
  return status.observedGeneration > 0 && status.availableReplicas >= spec.replicas - spared;
}
