/** Finds the workloads that a selector matches, without a look at each workload of the cluster. */
import type { Labels } from '../../../spec/objects/index.ts';
import type { ImportedWorkload } from '../kubernetes/workloads.ts';

export class WorkloadIndex {
  /** By namespace, and by namespace and label. */
  readonly #lists = new Map<string, ImportedWorkload[]>();

  constructor(roots: readonly ImportedWorkload[]) {
    for (const root of roots) {
      for (const key of keysOf(root.namespace, root.labels)) {
        if (this.#lists.get(key)?.push(root) === undefined) this.#lists.set(key, [root]);
      }
    }
  }

  /** The workloads of a namespace whose pods have all the labels. */
  *having(namespace: string, labels: Labels): Generator<ImportedWorkload> {
    const fewest = keysOf(namespace, labels)
      .map((key) => this.#lists.get(key) ?? [])
      .reduce((a, b) => (b.length < a.length ? b : a));
    const wanted = Object.entries(labels);
    for (const root of fewest) {
      if (wanted.every(([key, value]) => root.labels[key] === value)) yield root;
    }
  }
}

function keysOf(namespace: string, labels: Labels): string[] {
  const pairs = Object.entries(labels).map(([key, value]) => `${namespace} ${key}=${value}`);
  return [namespace, ...pairs];
}
