/**
 * Models pods whose node reboots with its clock behind. The kubelet takes the sandbox or container
 * with the latest wall-clock creation time for the current one (kuberuntime/helpers.go). If the
 * dead one looks newer than its replacement, the kubelet replaces it again, and the runtime refuses
 * because that attempt's name is taken (kubernetes#127948, #90298).
 *
 * Not modelled: the brief run of the first replacement; garbage collection, which can free the name
 * once the clock is right; a container that restarts without a reboot (kubernetes#134153).
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import { minorVersion } from '../../../spec/objects/index.ts';
import type { PoolLinks } from '../pool-links.ts';
import type { PodWorker } from './pod-worker.ts';

/** kubernetes#130551 orders sandboxes by their attempt. Containers are still ordered by time. */
const SANDBOX_BY_ATTEMPT_SINCE = 35;

type RuntimeObject = 'sandbox' | 'container';

export class CreationOrder {
  /** The node of each pod that has met a taken name, by the pod's UID. */
  readonly blocked = new Map<number, string>();
  readonly #sim: ModelContext['sim'];
  readonly #links: PoolLinks;
  /** The first object of a pod that this kubelet version orders by time. */
  readonly #orderedByTime: RuntimeObject;
  /** Wall-clock creation times by pod UID, where the pod's start time does not give them. */
  readonly #createdNs = new Map<number, number>();
  /** Pods that had started when their machine went down, and have not started again. */
  readonly #dead = new Set<number>();

  constructor(sim: ModelContext['sim'], links: PoolLinks) {
    this.#sim = sim;
    this.#links = links;
    const isOld = minorVersion(links.version) < SANDBOX_BY_ATTEMPT_SINCE;
    this.#orderedByTime = isOld ? 'sandbox' : 'container';
  }

  /** Called when a kubelet finds the dead containers of a pod. Initial pods count from time 0. */
  foundDead({ pod: { meta, status } }: PodWorker): void {
    this.#dead.add(meta.uid);
    if (this.#createdNs.has(meta.uid)) return;
    this.#createdNs.set(meta.uid, Math.max(0, status.startNs) || 0);
  }

  /** Records that the runtime creates the object. Returns false if its name is taken. */
  create(object: RuntimeObject, { member, pod }: PodWorker): boolean {
    if (object !== this.#orderedByTime) return true;
    const { uid } = pod.meta;
    const errorNs = this.#links.clockErrorNs(member);
    const wallNs = this.#sim.nowNs + errorNs;
    const replacesDead = this.#dead.delete(uid);
    if (replacesDead && wallNs < this.#createdNs.get(uid)!) this.blocked.set(uid, pod.nodeName);
    if (replacesDead || errorNs !== 0) this.#createdNs.set(uid, wallNs);
    return !this.blocked.has(uid);
  }

  /** Called when the pod is deleted. */
  forget(uid: number): void {
    this.#createdNs.delete(uid);
    this.#dead.delete(uid);
  }
}
