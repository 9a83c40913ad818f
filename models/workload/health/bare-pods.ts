/** Treats the pods that belong to no built-in workload as one workload, for their health. */
import { isBeingDeleted, isTerminal, type Pod } from '../../../spec/objects/index.ts';
import type { PodOwner } from './pod-health.ts';

export class BarePods implements PodOwner {
  readonly name = 'standalone pods';
  readonly namespace = '';
  readonly isRolling = false;
  readonly isBatch = false;
  readonly isGone = false;
  wanted = 0;
  ready = 0;

  count(pod: Pod, sign: 1 | -1): void {
    if (isBeingDeleted(pod) || isTerminal(pod)) return;
    this.wanted += sign;
    if (pod.status.ready) this.ready += sign;
  }

  owesOverduePods(): boolean {
    return false;
  }
}
