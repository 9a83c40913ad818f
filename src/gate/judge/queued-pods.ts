/** Tells pods that wait for their turn from pods that fit on no node. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { boundNs, filterReason } from '../../analyze/index.ts';
import type { PodReport, RunResult } from '../../run/index.ts';
import type { Exercise } from '../exercises/exercise.ts';

/** The pods that are Pending at the end, unless their workload has just placed another pod. */
export function stuckPods({ workloads }: Exercise, { timeline, simulatedNs }: RunResult): number {
  // The name of a pod starts with that of its workload, which can start with that of another.
  const longestFirst = [...workloads].sort((a, b) => b.path.length - a.path.length);
  const ownerOf = (pod: PodReport) =>
    longestFirst.find(({ path }) => pod.path.startsWith(`${path}-`));
  const pods = timeline?.pods ?? [];
  const moving = new Set(
    pods.flatMap((pod) => {
      const owner = ownerOf(pod);
      const agoNs = simulatedNs - (boundNs(pod) ?? -Infinity);
      return owner && agoNs < owner.turnSeconds * NS_PER_S ? [owner.key] : [];
    }),
  );
  return pods
    .filter((pod) => pod.nodeName === '' && pod.deletedNs === null && filterReason(pod) !== '')
    .filter((pod) => !moving.has(ownerOf(pod)?.key ?? '')).length;
}
