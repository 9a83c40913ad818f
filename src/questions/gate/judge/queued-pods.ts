/** Tells pods that wait for their turn from pods that fit on no node. */
import { NS_PER_S } from '../../../../engine/core/index.ts';
import { boundNs } from '../../../analyze/runs/pods.ts';
import type { RunResult, WorkloadResult } from '../../../run/result.ts';
import type { Exercise } from '../exercises/exercise.ts';
import { outcomesOf, podOwners, unplacedPods } from './run-objects.ts';

/** The pods that are Pending at the end, unless their workload has just placed another pod. */
export function stuckPods({ workloads }: Exercise, run: RunResult): number {
  const turnsNs = new Map<WorkloadResult | undefined, number>(
    workloads.flatMap(({ set, turnSeconds }) =>
      outcomesOf(set, run).map((one) => [one, turnSeconds * NS_PER_S]),
    ),
  );
  const ownerOf = podOwners(run);
  const moving = new Set<WorkloadResult | undefined>();
  for (const pod of run.timeline?.pods ?? []) {
    const owner = ownerOf(pod);
    const agoNs = run.simulatedNs - (boundNs(pod) ?? -Infinity);
    if (agoNs < (turnsNs.get(owner) ?? 0)) moving.add(owner);
  }
  return unplacedPods(run).filter((pod) => !moving.has(ownerOf(pod))).length;
}
