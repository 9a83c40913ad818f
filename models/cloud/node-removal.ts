/**
 * Removes nodes: taints a node to keep new pods off, evicts its pods, then returns the machine to
 * the cloud. If a step fails, the node stays and the taint is removed.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler: core/scaledown/actuation/actuator.go, drain.go,
 * group_deletion_scheduler.go, core/scaledown/budgets/budgets.go. The cloud's node lifecycle
 * controller deletes the Node object when it finds the machine gone.
 *
 * Not modelled: batched deletions, eviction priorities (`drain-priority-config`), the annotation
 * `delay-deletion`, events. The taint is one patch, not a read and an update.
 */
import type { Waitable } from '../../engine/core/index.ts';
import type { Counter } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { ApiCall, KubeObject, Node, Pod } from '../../spec/objects/index.ts';
import type { AutoscalerScenario } from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type ComponentProcess,
  isSuccess,
  type PendingCall,
} from '../client-go/index.ts';
import type { Cloud } from './cloud.ts';
import { type DrainRules, isOfDaemonSet, podsToMove } from './drainability.ts';
import type { UnneededNode } from './unneeded-nodes.ts';

/** utils/taints ToBeDeletedTaint. */
const TAINT = 'ToBeDeletedByClusterAutoscaler';
/** --node-delete-delay-after-taint: gives schedulers time to see the taint. */
const AFTER_TAINT_NS = 5e9;
/** --max-pod-eviction-time; drain.go DefaultEvictionRetryTime, DefaultPodEvictionHeadroom. */
const EVICTION_MAX_NS = 120e9;
const EVICTION_RETRY_NS = 10e9;
const HEADROOM_NS = 30e9;
/** Polling interval while waiting for evicted pods to disappear (`DrainNodeWithPods`). */
const POLL_NS = 5e9;
const TAINT_BYTES = 300;
const EVICTION_BYTES = 200;

type Steps<T = void> = Generator<number | Waitable, T, void>;

/** The state of a node removal. 'gone': the instance is deleted, but the Node still exists. */
type Removal = 'empty' | 'draining' | 'gone';

export interface NodeRemovalLinks {
  readonly client: ApiClient;
  readonly process: ComponentProcess;
  readonly cloud: Cloud;
  podsOn(node: string): Iterable<Pod>;
  rules(): DrainRules;
  /** Called after the node's instance is deleted. */
  release(node: string): void;
}

export class NodeRemovals {
  readonly #ctx: ModelContext;
  readonly #scenario: AutoscalerScenario;
  readonly #links: NodeRemovalLinks;
  readonly #removals = new Map<string, Removal>();
  readonly #evicted: Counter;

  constructor(ctx: ModelContext, scenario: AutoscalerScenario, links: NodeRemovalLinks) {
    this.#ctx = ctx;
    this.#scenario = scenario;
    this.#links = links;
    this.#evicted = ctx.metrics.counter('cluster_autoscaler_evicted_pods_total');
  }

  of(node: string): Removal | undefined {
    return this.#removals.get(node);
  }

  get draining(): string[] {
    return [...this.#removals].flatMap(([name, removal]) => (removal === 'draining' ? name : []));
  }

  /** Completes a removal when the Node object is deleted. */
  forget(node: string): void {
    if (this.#removals.get(node) !== 'gone') return;
    this.#removals.delete(node);
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodeRemoved', node, '');
  }

  /** Abandons unfinished removals when the process exits. Their taints remain. */
  abandon(): void {
    for (const [name, removal] of this.#removals) {
      if (removal !== 'gone') this.#removals.delete(name);
    }
  }

  /** Removes taints left from before a restart (static_autoscaler.go `cleanUpIfRequired`). */
  cleanUp(nodes: Iterable<Node>): void {
    for (const node of nodes) {
      const { meta, spec } = node;
      if (this.#removals.has(meta.name) || !spec.taints.some(({ key }) => key === TAINT)) continue;
      this.#removals.set(meta.name, 'empty');
      this.#links.process.spawn(this.#rollBack(node));
    }
  }

  /** Taints the nodes and starts removing them. Rolls back and returns false if a taint fails. */
  *start(chosen: readonly UnneededNode[]): Steps<boolean> {
    for (const { isEmpty, node } of chosen) {
      this.#removals.set(node.meta.name, isEmpty ? 'empty' : 'draining');
    }
    const pending = chosen.map(({ node }) => this.#links.client.start(this.#taint(node, true)));
    for (const call of pending) yield call;
    const failed = !pending.every(hasSucceeded);
    for (const unneeded of chosen) {
      const steps = failed ? this.#rollBack(unneeded.node) : this.#remove(unneeded);
      this.#links.process.spawn(steps);
    }
    return !failed;
  }

  /** Limits the nodes to the scale-down and drain parallelism (budgets.go `CropNodes`). */
  crop(nodes: readonly UnneededNode[]): UnneededNode[] {
    const { maxDrainParallelism, maxScaleDownParallelism } = this.#scenario;
    const draining = this.draining.length;
    let left = maxScaleDownParallelism;
    for (const removal of this.#removals.values()) if (removal !== 'gone') left--;
    const empty = nodes.filter(({ isEmpty }) => isEmpty).slice(0, Math.max(0, left));
    const drains = Math.min(left - empty.length, maxDrainParallelism - draining);
    const full = nodes.filter(({ isEmpty }) => !isEmpty).slice(0, Math.max(0, drains));
    return [...empty, ...full];
  }

  *#remove({ isEmpty, node }: UnneededNode): Steps {
    const { name } = node.meta;
    const { cloud, podsOn, release, rules } = this.#links;
    yield AFTER_TAINT_NS;
    const pods = podsToMove(podsOn(name), rules(), this.#ctx.sim.nowNs);
    const mayGo = typeof pods !== 'string' && (!isEmpty || pods.length === 0);
    if (
      !mayGo ||
      !(isEmpty || (yield* this.#drain(name, pods))) ||
      (yield* cloud.call('deleteInstance')) !== ''
    ) {
      yield* this.#rollBack(node);
      return;
    }
    this.#removals.set(name, 'gone');
    const isReady = node.status.conditions.ready === 'True';
    const reason = !isReady ? 'unready' : isEmpty ? 'empty' : 'underutilized';
    this.#ctx.metrics.counter('cluster_autoscaler_scaled_down_nodes_total', { reason }).add();
    this.#ctx.metrics.event(this.#ctx.sim.nowNs, 'nodeScaledDown', name, reason);
    release(name);
  }

  /** Evicts pods and returns whether they ended in time. Does not wait for DaemonSet pods. */
  *#drain(node: string, pods: readonly Pod[]): Steps<boolean> {
    for (const pod of this.#links.podsOn(node)) {
      if (isOfDaemonSet(pod)) this.#links.client.call(this.#eviction(pod), () => {});
    }
    if (!(yield* this.#evict(pods))) return false;
    const { nowNs } = this.#ctx.sim;
    const untilNs = nowNs + this.#scenario.maxGracefulTerminationNs + HEADROOM_NS;
    while (this.#ctx.sim.nowNs < untilNs) {
      if (yield* this.#areGone(pods, node)) return true;
      yield POLL_NS;
    }
    return false;
  }

  /** Evicts pods in parallel, retrying rejected evictions for up to `EVICTION_MAX_NS`. */
  *#evict(pods: readonly Pod[]): Steps<boolean> {
    const untilNs = this.#ctx.sim.nowNs + EVICTION_MAX_NS;
    let waiting = pods;
    for (;;) {
      const pending = waiting.map((pod) => this.#links.client.start(this.#eviction(pod)));
      const refused: Pod[] = [];
      for (const [i, call] of pending.entries()) {
        yield call;
        if (hasSucceeded(call) || call.result?.code === 404) this.#evicted.add();
        else refused.push(waiting[i]);
      }
      if (refused.length === 0) return true;
      yield EVICTION_RETRY_NS;
      if (this.#ctx.sim.nowNs >= untilNs) return false;
      waiting = refused;
    }
  }

  *#areGone(pods: readonly Pod[], node: string): Steps<boolean> {
    for (const { meta } of pods) {
      const call = this.#links.client.start({ verb: 'get', resource: 'pods', path: meta.path });
      yield call;
      const { code, object } = call.result ?? { code: 0, object: null };
      // A StatefulSet pod is recreated on another node with the same name.
      const isElsewhere = code === 200 && (object as Pod).nodeName !== node;
      if (code !== 404 && !isElsewhere) return false;
    }
    return true;
  }

  /** Removes the taint (`CleanToBeDeleted`). Unlike the real autoscaler, retries on errors. */
  *#rollBack(node: Node): Steps {
    for (;;) {
      const call = this.#links.client.start(this.#taint(node, false));
      yield call;
      if (hasSucceeded(call) || call.result?.code === 404) break;
      yield this.#scenario.scanIntervalNs;
    }
    this.#removals.delete(node.meta.name);
  }

  #eviction({ meta, spec }: Pod): ApiCall {
    return {
      verb: 'create',
      resource: 'pods',
      subresource: 'eviction',
      path: meta.path,
      uid: meta.uid,
      aboutUid: meta.uid,
      bodyBytes: EVICTION_BYTES,
      graceNs: Math.min(spec.terminationGraceNs, this.#scenario.maxGracefulTerminationNs),
    };
  }

  #taint({ meta }: Node, isSet: boolean): ApiCall {
    const { nowNs } = this.#ctx.sim;
    const taint = { key: TAINT, value: '', effect: 'NoSchedule', addedNs: nowNs } as const;
    return {
      verb: 'patch',
      resource: 'nodes',
      path: meta.path,
      bodyBytes: TAINT_BYTES,
      mutate: (current: KubeObject) => {
        const node = current as Node; // The path names a Node.
        const others = node.spec.taints.filter(({ key }) => key !== TAINT);
        if (!isSet && others.length === node.spec.taints.length) return node;
        const taints = isSet ? [...others, taint] : others;
        return { ...node, resourceVersion: 0, spec: { ...node.spec, taints } } as Node;
      },
    };
  }
}

function hasSucceeded({ result }: PendingCall): boolean {
  return result !== null && isSuccess(result);
}
