/**
 * Models pods that keep running while their kubelet is down. The next kubelet finds them in the
 * runtime and compares them with its watch's first list. It resumes those that the API has, or
 * stops them if they are terminating. It kills the others during housekeeping
 * (pkg/kubelet/kubelet_pods.go `HandlePodCleanups`). The runtime knows which containers have exited
 * and how often; back-offs were in the kubelet's memory and are lost.
 *
 * Not modelled: container exits while the kubelet is down (they happen when it returns). A pod that
 * it rejects has its volumes set up, and is reported only after it has been stopped.
 */
import type { Container, Pod } from '../../../spec/objects/index.ts';
import { changedStatus, isBeingDeleted, mountsClaims } from '../../../spec/objects/index.ts';
import { type ContainerRun, endsByItself, markAdopted, type PodWorker } from './pod-worker.ts';
import type { PodWorkers } from './pod-workers.ts';

/** Grace period for orphaned pods, which no longer exist in the API. */
export const ORPHAN_GRACE_NS = 1e9;

/** Pod state that survives a kubelet restart in the container runtime. */
export type SurvivingPod = Readonly<Pick<PodWorker, 'pod' | 'serves' | 'runs' | 'restartsBefore'>>;

export class SurvivingPods {
  readonly #pods = new Map<number, Map<number, SurvivingPod>>();

  keep({ member, pod, state, serves, runs, restartsBefore }: PodWorker): void {
    if (!serves && state !== 'running') return;
    const found = runs?.map((run) => ({ ...run, backoff: null, pullBackoff: null })) ?? null;
    const known = this.#pods.get(member) ?? new Map<number, SurvivingPod>();
    known.set(pod.meta.uid, { pod, serves, runs: found, restartsBefore });
    this.#pods.set(member, known);
  }

  /** Removes and returns a node's pods by uid, after a kubelet restart or a machine crash. */
  take(member: number): ReadonlyMap<number, SurvivingPod> {
    const pods = this.#pods.get(member) ?? new Map<number, SurvivingPod>();
    this.#pods.delete(member);
    return pods;
  }
}

/** Adopts a pod whose containers exist. After a kubelet restart, they are probed again. */
export function resume(
  pods: PodWorkers,
  worker: PodWorker,
  left: SurvivingPod | undefined,
  nowNs: number,
): void {
  const { member, pod } = worker;
  const { links, metrics } = pods;
  markAdopted(worker);
  const running = left?.runs ? takeOver(pods, worker, left.runs) : pod.spec.containers;
  if (left !== undefined) worker.restartsBefore = left.restartsBefore;
  occupy(pods, member, pod, running);
  if (nowNs === 0) links.volumes.resume(worker);
  else {
    // A restarted kubelet sets up volumes again and compares the pod status with the API's.
    links.volumes.remount(worker);
    links.status.update(worker);
  }
  metrics.running(1);
  const hasServed = left?.serves ?? pod.status.ready;
  if (!hasServed || worker.runs !== null) {
    for (const run of pods.runsOf(worker)) run.seenNs = Number.NaN;
    links.pleg.changed(member, worker.slot);
  }
  if (!hasServed) return;
  // The node controller may have marked the pod not ready while the kubelet was down.
  if (!pod.status.ready) {
    const clockErrorNs = links.clockErrorNs(member);
    worker.status = changedStatus(pod.status, { ready: true, readySinceNs: nowNs, clockErrorNs });
    links.status.disagrees(worker);
  }
  metrics.serves(worker, true);
  if (pod.spec.containers.some(endsByItself)) pods.runsOf(worker);
  if (nowNs > 0) pods.firstProbes.begin(worker);
}

/** Whether an initial pod has no timers, and so needs no worker until something happens to it. */
export function isIdle({ spec, status }: Pod): boolean {
  return status.ready && !mountsClaims(spec) && !spec.containers.some(endsByItself);
}

/** Like `resume` and `readmit`, for an idle pod at time 0. */
export function resumeIdle(pods: PodWorkers, member: number, pod: Pod): void {
  const { links, table } = pods;
  const watches = links.volumes.resumeWatches(member, pod);
  table.addIdle({ member, serial: pods.nextSerial(), pod, watches });
  occupy(pods, member, pod, pod.spec.containers);
  pods.metrics.servesAlready(pod);
  if (links.evictionVerdict(member, pod) !== '') pods.evict(table.find(member, pod.meta.uid)!);
}

function occupy(
  { links }: PodWorkers,
  member: number,
  pod: Pod,
  running: readonly Container[],
): void {
  links.usage.admit(member, pod.spec.requests);
  for (const { behaviour } of running) links.usage.use(member, behaviour.memoryUseBytes);
  links.memoryChanged(member);
  links.pleg.containers(member, running.length);
}

/**
 * A restarted kubelet readmits running pods after its first eviction check (kubelet.go
 * `HandlePodAdditions`). It kills a rejected pod like an orphan.
 */
export function readmit(pods: PodWorkers, worker: PodWorker): void {
  const { member, pod } = worker;
  if (!isBeingDeleted(pod) && pods.links.evictionVerdict(member, pod) !== '') pods.evict(worker);
}

/** Adopts the containers in `runs` and returns those that are running. */
function takeOver(pods: PodWorkers, worker: PodWorker, runs: ContainerRun[]): Container[] {
  worker.runs = runs;
  const running = runs.filter(({ state }) => state === 'running');
  for (const run of running) pods.goesOn(worker, run);
  return running.map(({ container }) => container);
}
