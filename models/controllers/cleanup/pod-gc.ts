/**
 * Models the pod garbage collector. Every 20 s it deletes terminated pods above a threshold, pods
 * of deleted nodes, and terminating pods that were never scheduled.
 *
 * Follows kubernetes/pkg/controller/podgc/gc_controller.go.
 *
 * Not modelled: pods of nodes with the out-of-service taint.
 */

import {
  type ApiCall,
  isBeingDeleted,
  isTerminal,
  type Pod,
  withPodStatus,
} from '../../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../../client-go/index.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  deleteCall,
  errorOf,
  getCall,
  INDEX_NODE,
  patchCall,
  perform,
  type Steps,
  send,
  sendAll,
} from '../environment.ts';
import { listerNs } from '../scan-costs.ts';

/** Scan period (`gcCheckPeriod`), and how long a node must be missing (`quarantineTime`). */
const PERIOD_NS = 20e9;
const QUARANTINE_NS = 40e9;
const STATUS_PATCH_BYTES = 400;

export class PodGarbageCollector implements Controller {
  readonly name = 'podgc';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #nodes: Informer<'nodes'>;
  /** Delays the check of missing nodes that pods still refer to. */
  readonly #quarantine: WorkQueue;
  readonly #missing = new Set<string>();
  readonly #ripe = new Set<string>();

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    this.#client = env.client('pod-garbage-collector');
    this.#nodes = env.informer('nodes');
    this.#quarantine = env.queue({
      name: 'orphaned_pods_nodes',
      workers: 1,
      syncNs: 0,
      sync: (node) => this.#ripen(node),
    });
    env.every('podgc', PERIOD_NS, () => this.#collect());
  }

  // biome-ignore lint/correctness/useYield: a sync without a call.
  *#ripen(node: string): ControllerSync {
    this.#ripe.add(node);
    return '';
  }

  *#collect(): Steps {
    yield this.#env.work(listerNs(this.#env, this.#env.pods.size + 1));
    const terminated: Pod[] = [];
    const orphans: Pod[] = [];
    const unscheduled: Pod[] = [];
    const { pods } = this.#env;
    const unknown = new Set<string>();
    for (const name of pods.indexKeys(INDEX_NODE)) {
      if (this.#nodes.get(name) === undefined) unknown.add(name);
    }
    for (const pod of pods.values()) {
      if (isTerminal(pod)) terminated.push(pod);
      if (pod.nodeName === '') {
        if (isBeingDeleted(pod)) unscheduled.push(pod);
      } else if (unknown.has(pod.nodeName)) orphans.push(pod);
    }
    yield* this.#collectTerminated(terminated);
    yield* this.#collectOrphans(orphans);
    for (const pod of unscheduled) yield* this.#failAndDelete(pod);
  }

  /** Deletes terminated pods above the threshold: evicted first, then oldest (`gcTerminated`). */
  *#collectTerminated(terminated: Pod[]): Steps {
    const excess = terminated.length - this.#env.scenario.terminatedPodGcThreshold;
    if (excess <= 0 || this.#env.scenario.terminatedPodGcThreshold <= 0) return;
    const evicted = (pod: Pod) => (pod.status.reason === 'Evicted' ? 0 : 1);
    terminated.sort(
      (a, b) =>
        evicted(a) - evicted(b) || a.meta.createdNs - b.meta.createdNs || a.meta.uid - b.meta.uid,
    );
    yield* sendAll(this.#client, terminated.slice(0, excess).map(goneCall));
  }

  /** Deletes the pods of nodes missing for 40 s, once a GET confirms it (`gcOrphaned`). */
  *#collectOrphans(orphans: readonly Pod[]): Steps {
    const named = new Set(orphans.map((pod) => pod.nodeName));
    for (const name of named) {
      if (this.#missing.has(name)) continue;
      this.#missing.add(name);
      this.#quarantine.addAfter(name, QUARANTINE_NS);
    }
    for (const name of [...this.#missing]) {
      if (named.has(name) && !this.#ripe.has(name)) continue;
      this.#missing.delete(name);
      this.#ripe.delete(name);
      if (!named.has(name)) continue;
      const found = yield* send(this.#client, getCall('nodes', name));
      if (errorOf(found) !== 'NotFound') continue;
      for (const pod of orphans) if (pod.nodeName === name) yield* this.#failAndDelete(pod);
    }
  }

  /** Marks a pod as Failed, then force-deletes it (`markFailedAndDeletePod`). */
  *#failAndDelete(pod: Pod): Steps {
    if (!isTerminal(pod)) {
      const fail = (current: Pod) =>
        withPodStatus(current, { phase: 'Failed', ready: false, reason: 'DeletionByPodGC' });
      const failed = patchCall(pod, STATUS_PATCH_BYTES, fail, 'status');
      const error = yield* perform(this.#client, { ...failed, uid: pod.meta.uid });
      if (error !== '' && error !== 'NotFound') return;
    }
    yield* perform(this.#client, goneCall(pod));
  }
}

function goneCall(pod: Pod): ApiCall {
  return { ...deleteCall(pod), uid: pod.meta.uid, graceNs: 0 };
}
