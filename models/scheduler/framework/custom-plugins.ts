/**
 * Defines the filter and score plugins that a library user adds to a scenario's kube-scheduler
 * (out-of-tree plugins of the scheduling framework, kubernetes/pkg/scheduler/framework). A filter
 * runs after all built-in filters, on the nodes that pass them. A score plugin sees a cycle's
 * feasible nodes and adds to the built-in scores.
 *
 * Not modelled: extension points other than Filter and Score; NormalizeScore (a plugin normalizes
 * its own scores); event registration (a plugin's rejected pods are retried after every event).
 */
import { assert } from '../../../engine/core/index.ts';
import type { Node, Pod } from '../../../spec/objects/index.ts';
import { MAX_NODE_SCORE } from '../plugins/resource-scores.ts';

/** A plugin of your own that filters or scores nodes. */
export interface SchedulerPlugin {
  /** Unique plugin name. It is part of the key that identifies the results. */
  readonly name: string;
  /** Scheduler profile that runs the plugin. Default: all profiles. */
  readonly schedulerName?: string;
  /** Default: 1. */
  readonly weight?: number;
  /** CPU time per call, in ns. Default: the same as a built-in plugin. */
  readonly nodeNs?: number;
  /**
   * Scores a node from 0 to 100; higher is better. `node` and `podsOnNode` are the scheduler's
   * view, including assumed pods. The score must depend only on the arguments and the plugin's own
   * state.
   */
  score?(pod: Pod, node: Node, podsOnNode: number): number;
  /**
   * Returns why the node cannot take the pod, or '' if it can. When preemption is evaluated,
   * `podsOnNode` excludes the victims. Like `score`, it must depend only on the arguments and the
   * plugin's own state.
   */
  filter?(pod: Pod, node: Node, podsOnNode: number): string;
}

/** Adds the weighted scores of one plugin to `total`. */
export function addScores(
  plugin: SchedulerPlugin,
  pod: Pod,
  nodes: readonly { readonly node: Node; readonly pods: number }[],
  total: Float64Array,
): void {
  const weight = plugin.weight ?? 1;
  if (plugin.score === undefined) return;
  for (const [i, { node, pods }] of nodes.entries()) {
    const score = plugin.score(pod, node, pods);
    const isScore = score >= 0 && score <= MAX_NODE_SCORE;
    assert(isScore, `scores of ${plugin.name} must be from 0 to ${MAX_NODE_SCORE}`);
    total[i] += weight * Math.floor(score);
  }
}
