/**
 * Counts each owner's pods as the informer reports changes, so that a sync of a ReplicaSet with
 * thousands of pods does not iterate over them. The simulated CPU time of that iteration is still
 * charged (scan-costs.ts).
 */
import { controllerOf, type Pod } from '../../../spec/objects/index.ts';
import { type ControllerEnvironment, INDEX_OWNER } from '../environment.ts';
import { isTerminating } from './job-pods.ts';
import { isActive } from './pod-ranking.ts';

export interface OwnerPodCounts {
  all: number;
  active: number;
  /** Active and ready. */
  ready: number;
  terminating: number;
}

export class OwnedPodCounts {
  readonly #pods: ControllerEnvironment['pods'];
  /** Counts by owner UID, tracked from the first call of `of`. */
  readonly #counts = new Map<number, OwnerPodCounts>();

  constructor(pods: ControllerEnvironment['pods']) {
    this.#pods = pods;
  }

  /** Returns a copy of an owner's pod counts, so that later events do not change it. */
  of(ownerUid: number): OwnerPodCounts {
    let counts = this.#counts.get(ownerUid);
    const key = String(ownerUid);
    // A delete event carries the pod's last state, not the cached one, so deletes cause a recount.
    if (counts?.all !== this.#pods.countOf(INDEX_OWNER, key)) {
      counts = { all: 0, active: 0, ready: 0, terminating: 0 };
      for (const pod of this.#pods.byIndex(INDEX_OWNER, key)) add(counts, pod, 1);
      this.#counts.set(ownerUid, counts);
    }
    return { ...counts };
  }

  /** Call for every add (`old` is null) and every update. */
  update(pod: Pod, old: Pod | null): void {
    if (old !== null) this.#add(old, -1);
    this.#add(pod, 1);
  }

  forget(ownerUid: number): void {
    this.#counts.delete(ownerUid);
  }

  #add(pod: Pod, step: number): void {
    const owner = controllerOf(pod);
    const counts = owner === null ? undefined : this.#counts.get(owner.uid);
    if (counts !== undefined) add(counts, pod, step);
  }
}

function add(counts: OwnerPodCounts, pod: Pod, step: number): void {
  counts.all += step;
  if (isActive(pod)) {
    counts.active += step;
    if (pod.status.ready) counts.ready += step;
  } else if (isTerminating(pod)) counts.terminating += step;
}
