/**
 * Models the DaemonSet controller. It creates one pod per eligible node, with a node affinity that
 * makes the scheduler bind it there.
 *
 * Follows kubernetes/pkg/controller/daemon/{daemon_controller.go,update.go}. The cost of a sync is
 * its scan of all nodes.
 *
 * Not modelled: ControllerRevisions (one write per template).
 */

import {
  controllerOf,
  type DaemonSet,
  isBeingDeleted,
  LABEL_REVISION,
  type Node,
  ownedBy,
  type Pod,
  withLabel,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { ConsistencyStore } from '../consistency-store.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  getCall,
  INDEX_OWNER,
  perform,
  send,
  statusCall,
  withStatus,
} from '../environment.ts';
import { ownerScanNs } from '../scan-costs.ts';
import { adopt, orphansOf } from './adoption.ts';
import { boundSpec, daemonSpec, nodeFit } from './daemonset-nodes.ts';
import { DaemonNodes } from './daemonset-pods.ts';
import { allowsSurge, type DaemonChanges, excessPods, rollingUpdate } from './daemonset-update.ts';
import { Expectations } from './expectations.ts';
import { createPods, deletePods, podOf } from './pod-control.ts';
import { awaitsAvailable } from './pod-ranking.ts';

/** BurstReplicas of one sync; StatusUpdateRetries. */
const BURST = 250;
const STATUS_RETRIES = 1;
/** Back-off before replacing a failed pod (`failedPodsBackoff`). */
const FAILED_FIRST_NS = 1e9;
const FAILED_MAX_NS = 900e9;
/** `syncNodeUpdate`: a NoSchedule taint causes no sync, so the status still counts the node. */
const SYNCS_ON_NEED_SINCE = 33;

export class DaemonSetController implements Controller {
  readonly name = 'daemonset';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #sets: Informer<'daemonsets'>;
  readonly #nodes: Informer<'nodes'>;
  readonly #queue: WorkQueue;
  readonly #expectations = new Expectations();
  /** By the DaemonSet's UID, from its first sync on. */
  readonly #nodesOf = new Map<number, DaemonNodes>();
  /** Back-off for failed pods, by DaemonSet and node. */
  readonly #failures = new Map<string, { readonly atNs: number; readonly waitNs: number }>();

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    const writes = new ConsistencyStore(env, this.name, 'daemonsets');
    this.#client = writes.client;
    this.#recorder = env.recorder(this.#client);
    this.#sets = env.informer('daemonsets');
    this.#nodes = env.informer('nodes');
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 2),
      syncNs: cost(env, 'controllers.syncNs'),
      scanCostNs: (key) => ownerScanNs(env, 'daemonset', this.#sets.get(key), this.#nodes.size),
      sync: (key) => writes.ifSeen(key, this.#sync(key)),
    });
    const enqueue = (set: DaemonSet) => this.#queue.add(set.meta.path);
    this.#sets.addHandlers({
      onAdd: enqueue,
      onUpdate: enqueue,
      onDelete: (set) => {
        this.#nodesOf.delete(set.meta.uid);
        this.#expectations.forget(set.meta.path);
        this.#queue.add(set.meta.path);
      },
    });
    this.#nodes.addHandlers({
      onAdd: (node) => this.#onNode(node, null),
      onUpdate: (node, old) => {
        // Status updates cannot change which pods a node needs (`shouldIgnoreNodeUpdate`).
        const same = node.meta.labels === old.meta.labels && node.spec === old.spec;
        if (!same) this.#onNode(node, old);
      },
      onDelete: (node) => this.#onNode(node, null),
    });
    env.pods.addHandlers({
      onAdd: (pod) => this.#onPod(pod, 'add'),
      onUpdate: (pod, old) => {
        if (old.meta.owners !== pod.meta.owners)
          this.#nodesOf.get(controllerOf(old)?.uid ?? 0)?.update(old, true);
        this.#onPod(pod, 'update');
      },
      onDelete: (pod) => this.#onPod(pod, 'delete'),
    });
  }

  #onPod(pod: Pod, what: 'add' | 'update' | 'delete'): void {
    const owner = controllerOf(pod);
    if (owner === null || owner.resource !== 'daemonsets') return;
    this.#nodesOf.get(owner.uid)?.update(pod, what === 'delete');
    if (this.#sets.get(owner.path)?.meta.uid !== owner.uid) return;
    if (what === 'add') this.#expectations.creationObserved(owner.path);
    else if (what === 'delete' || isBeingDeleted(pod))
      this.#expectations.deletionObserved(owner.path, pod.meta.uid);
    this.#queue.add(owner.path);
  }

  #onNode(node: Node, old: Node | null): void {
    for (const nodes of this.#nodesOf.values()) nodes.isStale = true;
    for (const set of this.#sets.values()) {
      const spec = daemonSpec(set.spec.template.spec);
      const now = nodeFit(spec, node);
      const before = old === null ? null : nodeFit(spec, old);
      const same =
        before === null
          ? !now.shouldRun
          : before.shouldRun === now.shouldRun && before.shouldContinue === now.shouldContinue;
      const onlyBlocksNewPods = before?.shouldRun === true && !now.shouldRun && now.shouldContinue;
      if (onlyBlocksNewPods && this.#env.minor >= SYNCS_ON_NEED_SINCE) continue;
      if (!same) this.#queue.add(set.meta.path);
    }
  }

  *#sync(key: string): ControllerSync {
    const set = this.#sets.get(key);
    if (set === undefined) {
      this.#expectations.forget(key);
      return '';
    }
    if (isBeingDeleted(set)) return '';
    const orphans = orphansOf(set, this.#env.pods);
    if (orphans.length > 0) return yield* adopt(this.#client, set, orphans);
    const nodes = this.#nodesFor(set);
    const plan = this.#plan(set, nodes);
    if (plan.create.length === 0) this.#env.observer.fulfilled(set.meta.uid);
    const { minReadyNs } = set.spec;
    const own = this.#env.pods.byIndex(INDEX_OWNER, String(set.meta.uid));
    if (awaitsAvailable(own, minReadyNs, this.#env.clock.wallNs()))
      this.#queue.addAfter(key, minReadyNs);
    const mayAct = this.#expectations.satisfied(key, this.#env.sim.nowNs);
    let error = '';
    if (mayAct && plan.create.length + plan.remove.length > 0) {
      error = yield* this.#act(key, set, plan);
    }
    // The status is written from the current cache even if pod calls failed (`syncDaemonSet`).
    const written = yield* this.#writeStatus(set, statusOf(set, nodes, this.#env.clock.wallNs()));
    return error || written;
  }

  /** Plans which pods to create and delete (`manage`, `rollingUpdate`). */
  #plan(set: DaemonSet, nodes: DaemonNodes): DaemonChanges {
    const plan: DaemonChanges = { create: [], remove: [] };
    for (const node of nodes.all) {
      if (node.isSettled) continue;
      if (node.exists) this.#nodePlan(set, node.name, node, node.pods, plan);
      // PodGC deletes a missing node's bound pods (`getUnscheduledPodsWithoutNode`).
      else
        plan.remove.push(...node.pods.filter((pod) => pod.nodeName === '' && !isBeingDeleted(pod)));
    }
    // The rolling update advances only when no other creates or deletes are needed.
    const isSettled = plan.create.length + plan.remove.length === 0;
    const { clock, minor } = this.#env;
    return isSettled ? rollingUpdate(set, nodes, clock.wallNs(), minor) : plan;
  }

  /** Plans the creates and deletes of one node (`podsShouldBeOnNode`). */
  #nodePlan(
    set: DaemonSet,
    name: string,
    fit: { readonly shouldRun: boolean; readonly shouldContinue: boolean },
    pods: readonly Pod[],
    plan: DaemonChanges,
  ): void {
    if (!fit.shouldContinue) {
      for (const pod of pods) if (!isBeingDeleted(pod)) plan.remove.push(pod);
      return;
    }
    if (pods.length === 0) {
      if (fit.shouldRun) plan.create.push(name);
      return;
    }
    const key = set.meta.path;
    const running: Pod[] = [];
    for (const pod of pods) {
      if (isBeingDeleted(pod)) continue;
      if (pod.status.phase === 'Failed') {
        if (this.#mayReplace(`${key}/${name}`, key)) plan.remove.push(pod);
      } else if (pod.status.phase === 'Succeeded') plan.remove.push(pod);
      else running.push(pod);
    }
    // With maxSurge, the new pod does not wait for the old one to terminate.
    if (running.length === 0 && fit.shouldRun && allowsSurge(set)) plan.create.push(name);
    plan.remove.push(...excessPods(set, running, this.#env.clock.wallNs()));
  }

  /** A failed pod is replaced after 1 s, 2 s, ... 15 min. */
  #mayReplace(slot: string, key: string): boolean {
    const { nowNs } = this.#env.sim;
    const last = this.#failures.get(slot);
    const fresh = last === undefined || nowNs - last.atNs > 2 * FAILED_MAX_NS;
    if (!fresh && nowNs < last.atNs + last.waitNs) {
      this.#queue.addAfter(key, last.atNs + last.waitNs - nowNs);
      return false;
    }
    const waitNs = fresh ? FAILED_FIRST_NS : Math.min(FAILED_MAX_NS, last.waitNs * 2);
    this.#failures.set(slot, { atNs: nowNs, waitNs });
    return true;
  }

  #nodesFor(set: DaemonSet): DaemonNodes {
    const { uid } = set.meta;
    const known = this.#nodesOf.get(uid);
    if (known?.set.spec === set.spec && !known.isStale) return known;
    const pods = this.#env.pods.byIndex(INDEX_OWNER, String(uid));
    const nodes = new DaemonNodes(set, this.#nodes.values(), pods);
    this.#nodesOf.set(uid, nodes);
    return nodes;
  }

  /** Creates and deletes the planned pods (`syncNodes`). */
  *#act(key: string, set: DaemonSet, plan: DaemonChanges): ControllerSync {
    const { sim } = this.#env;
    const create = plan.create.slice(0, BURST);
    const remove = plan.remove.slice(0, BURST);
    const removed = remove.map((pod) => pod.meta.uid);
    this.#expectations.expect(key, create.length, removed, sim.nowNs);
    const pods = create.map(daemonPods(this.#env, set));
    const outcome = yield* createPods(this.#client, this.#recorder, set, pods);
    for (let i = outcome.created; i < pods.length; i++) this.#expectations.creationObserved(key);
    const error = yield* deletePods(this.#client, this.#recorder, set, remove, (pod) =>
      this.#expectations.deletionObserved(key, pod.meta.uid),
    );
    return outcome.error || error;
  }

  /** Writes the status if it changed, with one retry (`storeDaemonSetStatus`). */
  *#writeStatus(set: DaemonSet, status: DaemonSet['status']): ControllerSync {
    const old = set.status;
    const same =
      old.observedGeneration === status.observedGeneration &&
      old.desired === status.desired &&
      old.current === status.current &&
      old.ready === status.ready &&
      (old.available ?? 0) === status.available &&
      (old.updated ?? 0) === status.updated;
    if (same) return '';
    let current = set;
    for (let i = 0; ; i++) {
      const error = yield* perform(this.#client, statusCall(withStatus(current, status), current));
      if (error === '' || i >= STATUS_RETRIES) return error;
      const latest = yield* send(this.#client, getCall('daemonsets', set.meta.path));
      if (errorOf(latest) !== '') return errorOf(latest);
      current = latest.object as DaemonSet;
    }
  }
}

/** Computes the status (`updateDaemonSetStatus`). `current` includes misscheduled pods. */
function statusOf(set: DaemonSet, nodes: DaemonNodes, nowNs: number): DaemonSet['status'] {
  let current = 0;
  let ready = 0;
  let available = 0;
  let updated = 0;
  for (const { exists, shouldRun, eldest } of nodes.all) {
    if (eldest === null || !exists) continue;
    current++;
    if (!shouldRun) continue;
    if (eldest.isReady) ready++;
    if (eldest.isAvailable(set.spec.minReadyNs, nowNs)) available++;
    if (eldest.isUpdated) updated++;
  }
  const observedGeneration = set.meta.generation;
  return { observedGeneration, desired: nodes.desired, current, ready, available, updated };
}

/** Returns a function that builds the DaemonSet's pod for a node. The pods share their parts. */
export function daemonPods(
  env: Pick<ControllerEnvironment, 'uids' | 'sim'>,
  set: DaemonSet,
): (nodeName: string) => Pod {
  const { template } = set.spec;
  const spec = daemonSpec(template.spec);
  const labels = withLabel(template.labels, LABEL_REVISION, template.hash);
  const owners = [ownedBy(set)];
  return (node) =>
    podOf(env.uids, env.sim.nowNs, set, template, { labels, owners, spec: boundSpec(spec, node) });
}
