/** Resolves the `target` of a load to an object set. */

interface NamedSet {
  readonly name: string;
  readonly namespace: string;
  /** null: it has no pods. */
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
