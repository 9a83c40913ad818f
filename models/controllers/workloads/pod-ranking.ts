/**
 * Ranks pods for deletion: ActivePodsWithRanks and isPodReady of
 * kubernetes/pkg/controller/controller_utils.go. Pure.
 *
 * Pods with the least progress go first (unassigned, pending, not ready), then those with the most
 * siblings on their node, then the youngest, with ages rounded to powers of two
 * (LogarithmicScaleDown).
 *
 * Not modelled: the annotation pod-deletion-cost.
 */
import { isBeingDeleted, isTerminal, type Pod } from '../../../spec/objects/index.ts';

const PHASE_RANK: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

/** Whether a pod is neither terminal nor being deleted (`IsPodActive`). */
export function isActive(pod: Pod): boolean {
  return !isTerminal(pod) && !isBeingDeleted(pod);
}

/** `lastTransitionTime` of the Ready condition, as the node's clock wrote it. */
function readyStampNs({ status }: Pod): number {
  return status.readySinceNs + (status.clockErrorNs ?? 0);
}

/**
 * Whether a pod has been ready for `minReadyNs`, or since before the run (`IsPodAvailable`).
 * `nowNs` is the controller's wall time, which is compared with the node's (kubernetes#29229).
 */
export function isAvailable(pod: Pod, minReadyNs: number, nowNs: number): boolean {
  if (!pod.status.ready) return false;
  if (minReadyNs === 0 || pod.status.readySinceNs === 0) return true;
  return readyStampNs(pod) + minReadyNs <= nowNs;
}

/** Time until the next ready pod is available, or Infinity (`FindMinNextPodAvailabilityCheck`). */
export function nextAvailableInNs(pods: Iterable<Pod>, minReadyNs: number, nowNs: number): number {
  let leftNs = Infinity;
  for (const pod of pods) {
    if (!pod.status.ready || isAvailable(pod, minReadyNs, nowNs)) continue;
    leftNs = Math.min(leftNs, readyStampNs(pod) + minReadyNs - nowNs);
  }
  return leftNs;
}

/** Whether any pod is ready but not yet available. No watch event marks that transition. */
export function awaitsAvailable(pods: Iterable<Pod>, minReadyNs: number, nowNs: number): boolean {
  return minReadyNs > 0 && nextAvailableInNs(pods, minReadyNs, nowNs) < Infinity;
}

/**
 * Returns the `count` pods to delete first. `related` has the pods of all ReplicaSets of the same
 * owner. Nodes with more of them lose pods first (`getPodsRankedByRelatedPodsOnSameNode`).
 */
export function podsToDelete(
  pods: readonly Pod[],
  related: Iterable<Pod>,
  count: number,
  nowNs: number,
): Pod[] {
  if (count >= pods.length) return [...pods];
  const onNode = new Map<string, number>();
  for (const pod of related) {
    if (isActive(pod)) onNode.set(pod.nodeName, (onNode.get(pod.nodeName) ?? 0) + 1);
  }
  const rank = (pod: Pod) => onNode.get(pod.nodeName) ?? 0;
  return [...pods].sort((a, b) => comparePods(a, b, rank(a), rank(b), nowNs)).slice(0, count);
}

/** Negative: `a` is deleted before `b`. */
function comparePods(a: Pod, b: Pod, rankA: number, rankB: number, nowNs: number): number {
  if ((a.nodeName === '') !== (b.nodeName === '')) return a.nodeName === '' ? -1 : 1;
  const phase = (PHASE_RANK[a.status.phase] ?? 0) - (PHASE_RANK[b.status.phase] ?? 0);
  if (phase !== 0) return phase;
  if (a.status.ready !== b.status.ready) return a.status.ready ? 1 : -1;
  if (rankA !== rankB) return rankB - rankA;
  if (a.status.ready && readyStampNs(a) !== readyStampNs(b)) {
    const bucket = ageBucket(nowNs - readyStampNs(a)) - ageBucket(nowNs - readyStampNs(b));
    return bucket !== 0 ? bucket : a.meta.uid - b.meta.uid;
  }
  if (a.status.restarts !== b.status.restarts) return b.status.restarts - a.status.restarts;
  if (a.meta.createdNs !== b.meta.createdNs) {
    const bucket = ageBucket(nowNs - a.meta.createdNs) - ageBucket(nowNs - b.meta.createdNs);
    return bucket !== 0 ? bucket : a.meta.uid - b.meta.uid;
  }
  return a.meta.uid - b.meta.uid;
}

/** floor(log2(age in ns)), or -1 if the age is not positive (`logarithmicRankDiff`). */
function ageBucket(ageNs: number): number {
  if (!(ageNs > 0)) return -1;
  let bucket = 0;
  for (let rest = ageNs; rest >= 2; rest /= 2) bucket++;
  return bucket;
}
