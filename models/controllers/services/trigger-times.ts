/**
 * Tracks the time of the change that a slice's next version reflects. Network programming latency
 * is measured from this time.
 *
 * Follows kubernetes/staging/src/k8s.io/endpointslice/trigger_time_tracker.go: it is the earliest
 * readiness transition that is newer than the last one known for its pod.
 */
import type { Pod } from '../../../spec/objects/index.ts';

/** Forgets the pods that are gone. */
function transitionsOf(pods: Iterable<Pod>): Map<number, number> {
  const timed = [...pods].filter(({ status }) => !Number.isNaN(status.readySinceNs));
  return new Map(timed.map(({ meta, status }) => [meta.uid, status.readySinceNs]));
}

export class TriggerTimes {
  /** Last known transition of each pod, by service. Null: all up to time 0 are known. */
  readonly #known = new Map<string, Map<number, number> | null>();

  /** Time of the earliest change since the last call for this service; undefined if unknown. */
  next(
    service: string,
    members: ReadonlyMap<unknown, Pod>,
    serviceCreatedNs: number,
  ): number | undefined {
    const before = this.#known.get(service);
    const known = before ?? new Map<number, number>();
    let count = 0;
    let earliestNs = before === undefined ? serviceCreatedNs : Number.POSITIVE_INFINITY;
    for (const pod of members.values()) {
      const { uid } = pod.meta;
      const changedNs = pod.status.readySinceNs;
      if (Number.isNaN(changedNs)) continue;
      count++;
      const knownNs = before === null ? 0 : (known.get(uid) ?? Number.NEGATIVE_INFINITY);
      if (before === null || changedNs !== knownNs) known.set(uid, changedNs);
      if (before !== undefined && changedNs > knownNs) earliestNs = Math.min(earliestNs, changedNs);
    }
    this.#known.set(service, known.size > 2 * count ? transitionsOf(members.values()) : known);
    return earliestNs === Number.POSITIVE_INFINITY ? undefined : earliestNs;
  }

  /** Marks a service as synced before the run began. */
  settle(service: string): void {
    this.#known.set(service, null);
  }

  has(service: string): boolean {
    return this.#known.has(service);
  }

  forget(service: string): void {
    this.#known.delete(service);
  }
}
