/** Drains a node that runs a pod of each changed PodDisruptionBudget. */

import { kindIs } from '../../../spec/objects/index.ts';
import { at, type JsonMap, keyOf, textList, textOf, textsOf } from '../../import/index.ts';
import { firstWorker } from '../cluster/cluster.ts';
import { itemsAt, setKey } from '../cluster/merge.ts';
import { replacementSeconds } from './pace.ts';

export interface BudgetDrain {
  /** The keys of the budget and of a workload that it protects. */
  readonly budget: string;
  readonly workload: string;
  readonly node: string;
  /** About how long it takes if the node has a few of the pods, and they go one at a time. */
  readonly seconds: number;
}

const PODS_ON_NODE = 3;

function protects(budget: JsonMap, set: JsonMap): boolean {
  const labels = textsOf(at(set, 'template', 'labels'));
  return (
    kindIs(textOf(set.kind, 'Deployment'), 'replicated') &&
    textOf(set.namespace, 'default') === textOf(budget.namespace, 'default') &&
    Object.entries(textsOf(budget.selector)).every(([key, value]) => labels[key] === value)
  );
}

/** A workload in `rolling` is left out, because its rollout would share the budget. */
export function drainsOf(
  before: JsonMap,
  after: JsonMap,
  rolling: readonly string[],
): BudgetDrain[] {
  const known = new Set(itemsAt(before, 'objects').map(keyOf));
  const sets = itemsAt(after, 'objects');
  const first = firstWorker(after);
  return sets
    .filter((set) => set.kind === 'PodDisruptionBudget' && !known.has(keyOf(set)))
    .flatMap((budget) => {
      const set = sets.find((one) => protects(budget, one) && !rolling.includes(setKey(one)));
      if (set === undefined) return [];
      return {
        budget: setKey(budget),
        workload: setKey(set),
        node: textList(set.nodes)[0] || first,
        seconds: PODS_ON_NODE * replacementSeconds(set),
      };
    });
}

/** The objects with a pod of each workload on its node, and the faults that drain those. */
export function draining(
  objects: readonly JsonMap[],
  drains: readonly BudgetDrain[],
  start: string,
) {
  const placed = objects.map((set) => {
    const drain = drains.find(({ workload }) => workload === setKey(set));
    return drain && set.nodes === undefined ? { ...set, nodes: [drain.node] } : set;
  });
  const nodes = new Set(drains.map(({ node }) => node));
  const faults = [...nodes].map((node) => ({
    name: `drain-${node}`,
    at: start,
    drain: `node/${node}`,
  }));
  return { objects: placed, faults };
}
