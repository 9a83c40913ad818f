/** Chooses the nodes to drain, so that each workload has a pod on one of them. */

import type { Labels } from '../../../../spec/objects/index.ts';
import { textList } from '../../../import/kubernetes/resource-rules.ts';
import { at, type JsonMap, textsOf } from '../../../import/text/json.ts';
import { lastWorker } from '../cluster/cluster.ts';
import { podsOf } from '../cluster/sets.ts';
import { START } from './exercise.ts';

/** They are drained at once, so more would test the spare room and not the workloads. */
const NODES_MAX = 3;

export class DrainedNodes {
  readonly #scenario: JsonMap;
  readonly #names = new Set<string>();

  constructor(scenario: JsonMap) {
    this.#scenario = scenario;
  }

  get faults(): JsonMap[] {
    return [...this.#names].map((node) => ({
      name: `drain-${node}`,
      at: START,
      drain: `node/${node}`,
    }));
  }

  /** Returns the workload with a pod on a drained node, unless that would need too many nodes. */
  under(set: JsonMap): JsonMap {
    const placed = textList(set.nodes).slice(0, podsOf(set, 0)).filter(Boolean);
    if (placed.some((node) => this.#names.has(node))) return set;
    const node = placed[0] ?? lastWorker(this.#scenario, nodeSelectorOf(set));
    if (this.#names.size < NODES_MAX) this.#names.add(node);
    return placed.length === 0 && this.#names.has(node) ? { ...set, nodes: [node] } : set;
  }
}

function nodeSelectorOf({ template }: JsonMap): Labels {
  return textsOf(at(template, 'spec', 'nodeSelector') ?? at(template, 'nodeSelector'));
}
