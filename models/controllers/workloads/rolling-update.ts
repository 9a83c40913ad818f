/**
 * Computes how many replicas a Deployment's ReplicaSets may have. Pure.
 *
 * Follows kubernetes/pkg/controller/deployment/util/deployment_util.go and
 * kubernetes/pkg/controller/deployment/{rolling.go,sync.go}.
 */
import { type Deployment, fenceposts, type ReplicaSet } from '../../../spec/objects/index.ts';

export function sumReplicas(sets: readonly ReplicaSet[]): number {
  let sum = 0;
  for (const set of sets) sum += set.spec.replicas;
  return sum;
}

export function sumAvailable(sets: readonly ReplicaSet[]): number {
  let sum = 0;
  for (const set of sets) sum += set.status.availableReplicas;
  return sum;
}

/** The replica count that the new ReplicaSet may have now (`NewRSNewReplicas`). */
export function newSetReplicas(
  spec: Deployment['spec'],
  all: readonly ReplicaSet[],
  current: number,
): number {
  if (spec.strategy === 'Recreate') return spec.replicas;
  const maxTotal = spec.replicas + fenceposts(spec).maxSurge;
  const total = sumReplicas(all);
  if (total >= maxTotal) return current;
  return current + Math.min(maxTotal - total, spec.replicas - current);
}

/** The new size of one old ReplicaSet, identified by its index. */
export interface ScaleStep {
  readonly index: number;
  readonly replicas: number;
}

/**
 * reconcileOldReplicaSets: first unhealthy replicas go, then as many healthy ones as
 * maxUnavailable allows. `old` is sorted by creation.
 */
export function scaleDownOld(
  spec: Deployment['spec'],
  old: readonly ReplicaSet[],
  fresh: ReplicaSet | null,
): ScaleStep[] {
  const replicas = old.map((set) => set.spec.replicas);
  const oldTotal = sumReplicas(old);
  if (oldTotal === 0) return [];
  const minAvailable = spec.replicas - fenceposts(spec).maxUnavailable;
  const freshReplicas = fresh?.spec.replicas ?? 0;
  const freshAvailable = fresh?.status.availableReplicas ?? 0;
  const budget = oldTotal + freshReplicas - minAvailable - (freshReplicas - freshAvailable);
  if (budget <= 0) return [];
  let unhealthy = 0;
  for (let i = 0; i < old.length && unhealthy < budget; i++) {
    const excess = replicas[i] - old[i].status.availableReplicas;
    if (replicas[i] === 0 || excess <= 0) continue;
    const count = Math.min(budget - unhealthy, excess);
    replicas[i] -= count;
    unhealthy += count;
  }
  let healthy = sumAvailable(old) + freshAvailable - minAvailable;
  for (let i = 0; i < old.length && healthy > 0; i++) {
    const count = Math.min(replicas[i], healthy);
    replicas[i] -= count;
    healthy -= count;
  }
  const steps: ScaleStep[] = [];
  for (let i = 0; i < old.length; i++) {
    if (replicas[i] !== old[i].spec.replicas) steps.push({ index: i, replicas: replicas[i] });
  }
  return steps;
}

/**
 * Spreads a scaling change during a rollout over the active ReplicaSets, in proportion to their
 * sizes (`GetReplicaSetProportion`). The first of `active`, the largest, gets the remainder.
 * `annotatedMax` holds their max-replicas annotations.
 */
export function proportionalSizes(
  spec: Deployment['spec'],
  active: readonly ReplicaSet[],
  annotatedMax: readonly number[],
): number[] {
  const total = sumReplicas(active);
  const allowed = spec.replicas > 0 ? spec.replicas + fenceposts(spec).maxSurge : 0;
  const toAdd = allowed - total;
  const sizes = active.map((set) => set.spec.replicas);
  let added = 0;
  for (let i = 0; i < active.length; i++) {
    const room = toAdd - added;
    if (toAdd === 0 || room === 0 || sizes[i] === 0) continue;
    // `getReplicaSetFraction`: the ReplicaSet's proportional new size minus its current size.
    const before = annotatedMax[i] > 0 ? annotatedMax[i] : total;
    const fraction =
      spec.replicas === 0 ? -sizes[i] : Math.round((sizes[i] * allowed) / before) - sizes[i];
    const step = toAdd > 0 ? Math.min(fraction, room) : Math.max(fraction, room);
    sizes[i] += step;
    added += step;
  }
  if (sizes.length > 0) sizes[0] = Math.max(0, sizes[0] + (toAdd - added));
  return sizes;
}

/** DeploymentComplete, on the status that was just computed. */
export function isComplete(deployment: Deployment, status: Deployment['status']): boolean {
  const { replicas } = deployment.spec;
  return (
    status.updatedReplicas === replicas &&
    status.replicas === replicas &&
    status.availableReplicas === replicas &&
    status.observedGeneration >= deployment.meta.generation
  );
}

export function terminatingOf(status: (Deployment | ReplicaSet)['status']): number {
  return status.terminatingReplicas ?? 0;
}

/** Whether the status reports all replicas as available. Such an initial object needs no sync. */
export function isSettled({ meta, spec, status }: Deployment | ReplicaSet): boolean {
  return (
    status.observedGeneration === meta.generation &&
    status.replicas === spec.replicas &&
    status.availableReplicas === spec.replicas
  );
}
