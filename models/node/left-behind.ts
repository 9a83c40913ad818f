/**
 * Pods that go on while their kubelet is away. The next one finds them in the runtime, by the first
 * list of its watch: those that the API has it goes on with, or ends where they are being deleted;
 * the others it kills in its housekeeping (pkg/kubelet/kubelet_pods.go `HandlePodCleanups`).
 */
import type { Pod } from '../objects/index.ts';
import { changedStatus } from '../objects/index.ts';
import { endsByItself, type PodWorker } from './pod-worker.ts';
import type { PodWorkers } from './pod-workers.ts';

/** Grace of pods that nobody knows. */
export const ORPHAN_GRACE_NS = 1e9;

export class LeftBehind {
  readonly #pods = new Map<number, Map<number, Pod>>();

  keep(member: number, pod: Pod): void {
    const known = this.#pods.get(member);
    if (known === undefined) this.#pods.set(member, new Map([[pod.meta.uid, pod]]));
    else known.set(pod.meta.uid, pod);
  }

  /** By uid; from now on they are known, or gone with their machine. */
  take(member: number): ReadonlyMap<number, Pod> {
    const pods = this.#pods.get(member) ?? new Map<number, Pod>();
    this.#pods.delete(member);
    return pods;
  }
}

/** Takes up a pod whose containers are there. One that has not served is probed again. */
export function resume(
  pods: PodWorkers,
  worker: PodWorker,
  hasServed: boolean,
  nowNs: number,
): void {
  const { member, pod } = worker;
  const { links, metrics } = pods;
  worker.state = 'running';
  worker.hasSandbox = true;
  worker.admitted = true;
  worker.measured = true;
  worker.beganNs = Math.max(0, pod.status.startNs) || 0;
  links.usage.admit(member, pod.spec.requests);
  for (const { behaviour } of pod.spec.containers) {
    links.usage.use(member, behaviour.memoryUseBytes);
  }
  links.pleg.containers(member, pod.spec.containers.length);
  links.volumes.resume(worker);
  worker.counted = true;
  metrics.running(1);
  if (!hasServed) {
    for (const run of pods.runsOf(worker)) run.seenNs = Number.NaN;
    links.pleg.changed(member, worker.slot);
    return;
  }
  // While its kubelet was away the node controller may have called it not ready.
  if (!pod.status.ready) {
    worker.status = changedStatus(pod.status, { ready: true, readySinceNs: nowNs });
    links.status.disagrees(worker);
  }
  metrics.serves(worker, true);
  if (pod.spec.containers.some(endsByItself)) pods.runsOf(worker);
}
