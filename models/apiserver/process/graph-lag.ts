/**
 * Models how far the Node authorizer's graph is behind the watch cache. The server's own informer
 * gets all pod events on one stream, whereas a kubelet gets only those of its node. So while the
 * cores are busy, a kubelet can ask for a new pod's token before the graph has the pod.
 * It then gets 403: "no relationship found between node and this object".
 *
 * The CPU time of these events is part of the measured write costs, so only their wait is modelled.
 *
 * Source: validation/twin/large/README.md.
 */
import type { ApiCall, Pod, User } from '../../../spec/objects/index.ts';
import { QUEUED_BATCH_EVENTS } from '../cacher/watcher.ts';
import { namespaceOf } from '../flow-control/bootstrap.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';

/** A job without work would not queue. */
const WORK_NS = 1000;

const keyOf = (user: string, namespace: string): string => `${user}/${namespace}`;
const keyOfPod = ({ nodeName, meta }: Pod): string =>
  keyOf(`system:node:${nodeName}`, meta.namespace);

export class GraphLag {
  readonly #tasks: CpuTasks;
  readonly #trips: number;
  /** Events that wait to be sent: the pod if the event binds it, otherwise null. */
  #unsent: (Pod | null)[] = [];
  #isSending = false;
  /** The paths of the bound pods that the graph lacks, by node and namespace. */
  readonly #unknown = new Map<string, Set<string>>();

  constructor(tasks: CpuTasks, trips: number) {
    this.#tasks = tasks;
    this.#trips = trips;
  }

  get isBehind(): boolean {
    return this.#unknown.size > 0;
  }

  reset(): void {
    this.#unsent = [];
    this.#isSending = false;
    this.#unknown.clear();
  }

  /** `bound` is the pod if the event gives it its node. */
  onPodEvent(bound: Pod | null, isBusy: boolean): void {
    if (!isBusy && !this.#isSending) return;
    this.#unsent.push(bound);
    if (bound !== null) {
      const key = keyOfPod(bound);
      this.#unknown.set(key, (this.#unknown.get(key) ?? new Set<string>()).add(bound.meta.path));
    }
    if (!this.#isSending) this.#send();
  }

  /** Whether the graph lacks the pod that a node asks for, or a pod that may need the object. */
  lacks({ name }: User, call: ApiCall): boolean {
    const paths = this.#unknown.get(keyOf(name, namespaceOf(call)));
    return paths !== undefined && (call.resource !== 'pods' || paths.has(call.path ?? ''));
  }

  /** The informer reads one batch while the next is sent. */
  #send(): void {
    const batch = this.#unsent.splice(0, QUEUED_BATCH_EVENTS);
    this.#isSending = batch.length > 0;
    if (!this.#isSending) return;
    this.#tasks.chain(WORK_NS, this.#trips, () => {
      this.#send();
      this.#tasks.chain(WORK_NS, this.#trips, () => {
        for (const pod of batch) if (pod !== null) this.#add(pod);
      });
    });
  }

  #add(pod: Pod): void {
    const key = keyOfPod(pod);
    const paths = this.#unknown.get(key);
    if (paths?.delete(pod.meta.path) && paths.size === 0) this.#unknown.delete(key);
  }
}
