/**
 * Lists how kube-scheduler differs between versions (kubernetes/pkg/features/kube_features.go).
 * SchedulerAsyncAPICalls is off, as in all of them (1.35.1 reverted it, kubernetes#135904), so a
 * failed pod's status is patched within its cycle.
 */
import { minorVersion } from '../../spec/objects/index.ts';

export interface SchedulerFeatures {
  /** SchedulerQueueingHints. */
  readonly hints: boolean;
  /** SchedulerAsyncPreemption. */
  readonly asyncPreemption: boolean;
  /** A victim that is going already gets neither condition nor DELETE (kubernetes#134927). */
  readonly skipsDeletedVictims: boolean;
  /** SchedulerPopFromBackoffQ. */
  readonly popFromBackoff: boolean;
  /** A nomination that ends is an event, as the deletion of a pod from its node is. */
  readonly wakesAfterNomination: boolean;
  /** NodeResourcesBalancedAllocation scores what a pod does to the balance, not the balance. */
  readonly balanceByChange: boolean;
  /** NodeVolumeLimits counts VolumeAttachments (nodevolumelimits/csi.go)... */
  readonly countsAttachments: boolean;
  /** ...and finds those of a node by an index; without it each node costs a list of them all. */
  readonly indexesAttachments: boolean;
  /** The snapshot follows claims in use by their changes (kubernetes#139238). */
  readonly followsClaims: boolean;
  /** A pod that is deleted while it is assumed is forgotten then, not when its binding fails. */
  readonly forgetsDeleted: boolean;
  /** NominatedNodeNameForExpectation. */
  readonly nominatesBeforeBinding: boolean;
}

export function featuresOf(version: string): SchedulerFeatures {
  const minor = minorVersion(version);
  return {
    hints: minor >= 32,
    asyncPreemption: minor >= 33,
    skipsDeletedVictims: minor >= 35,
    popFromBackoff: minor >= 33,
    wakesAfterNomination: minor >= 33,
    balanceByChange: minor >= 36,
    countsAttachments: minor >= 32,
    indexesAttachments: minor >= 36,
    followsClaims: minor >= 37,
    forgetsDeleted: minor >= 35,
    nominatesBeforeBinding: minor >= 35,
  };
}
