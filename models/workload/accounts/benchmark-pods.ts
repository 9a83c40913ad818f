/** Follows the pods in a benchmark's namespaces, to tell a queue that moves from a standstill. */
import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import { isBeingDeleted, type Pod } from '../../../spec/objects/index.ts';
import { designedNs } from './pod-starts.ts';

/** How long a pod can stay as it is, and then still change by itself. */
function quietNs(pod: Pod): number {
  if (isBeingDeleted(pod)) return pod.spec.terminationGraceNs;
  if (!pod.status.ready) return designedNs(pod.spec);
  const times = pod.spec.containers.map(({ behaviour }) => behaviour.runsForNs);
  return Math.max(0, ...times.filter((ns) => ns < Infinity));
}

export class BenchmarkPods {
  readonly namespaces = new Set<string>();
  /** The time of the last change. It is in the future while a pod is due to change by itself. */
  activeUntilNs = 0;
  #startedNs = -Infinity;

  changed(before: Pod | null, after: Pod | null, nowNs: number): void {
    const pod = after ?? before;
    if (this.namespaces.size === 0 || pod === null || !this.namespaces.has(pod.meta.namespace))
      return;
    if (before?.status.ready === after?.status.ready && !isBeingDeleted(pod)) return;
    if (after?.status.ready && !before?.status.ready) this.#startedNs = nowNs;
    this.activeUntilNs = Math.max(this.activeUntilNs, nowNs + (after ? quietNs(after) : 0));
  }

  /** Whether late pods of this namespace wait in a queue that moves. Bare pods have ''. */
  areStarting(namespace: string, nowNs: number): boolean {
    const isOwn = namespace === '' || this.namespaces.has(namespace);
    return isOwn && nowNs - this.#startedNs <= WORK_DEADLINE_NS;
  }
}
