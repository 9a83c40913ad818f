/** What a review found in one drill. */
import type { Remedy } from '../../../spec/limits/index.ts';
import type { Omission } from '../../../spec/scenario/index.ts';
import type { Diagnosis } from '../../analyze/causes/diagnosis.ts';
import type { Drill } from '../../analyze/drills/drills.ts';
import type { Failover } from '../../analyze/drills/failover.ts';
import type { CanaryResults } from '../../run/result.ts';

/** A drill that was not run has only `drill`, which says why. */
export interface ReviewedDrill {
  /** Its worst case, which `set`, `seed`, `timeline` and `diagnosis` belong to. */
  readonly drill: Drill;
  /** Absent for the scenario's own seed. */
  readonly seed?: string;
  readonly failover?: Failover;
  /** The assignments that repeat its run, and the command with them. */
  readonly set?: readonly string[];
  readonly repeat?: string;
  readonly timeline?: CanaryResults & { readonly seconds: number };
  /** What the run rests on, and the scenario does not give. */
  readonly assumes?: readonly ('no reboot' | 'balancer' | 'memory')[];
  /** What the run met and the models leave out, if that can make it too mild. */
  readonly omissions?: readonly Omission[];
  /** Why the cluster did not survive. */
  readonly diagnosis?: Diagnosis;
  /** What to change. Without `remedied`, that was not tried. */
  readonly remedies?: readonly Remedy[];
  readonly remedied?: Failover;
  readonly unhelpful?: readonly Remedy[];
}
