/** Resolves the `target` of a load to an object set. */

interface NamedSet {
  readonly name: string;
  readonly namespace: string;
  /** The pod template; null for objects without pods. */
  readonly template: object | null;
}

/**
 * Indexes object sets by `NAME` and `NAMESPACE/NAME`. Services and budgets often share their
 * workload's name; the workload then wins. Among several workloads, the last one wins.
 */
export function setsByTarget<T extends NamedSet>(sets: readonly T[]): Map<string, T> {
  const found = new Map<string, T>();
  for (const set of [...sets, ...sets.filter(({ template }) => template !== null)]) {
    found.set(set.name, set).set(`${set.namespace}/${set.name}`, set);
  }
  return found;
}

/** Whether an object set has Deployments whose rollout can finish. */
export function isRestartable(set: {
  readonly kind: string;
  readonly copies: number;
  readonly replicas: number;
  readonly pending: number;
  readonly paused: boolean;
}): boolean {
  return (
    set.kind === 'Deployment' && set.copies * set.replicas > 0 && set.pending === 0 && !set.paused
  );
}
