/** A condition is something that a real cluster meets, and that a scenario's runs may lack. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { ConditionResult, ConditionWording } from '../../analyze/causes/conditions.ts';
import type { Diagnosis } from '../../analyze/causes/diagnosis.ts';
import type { Axes } from '../../analyze/figures/measured.ts';
import type { Assessed } from '../outcome.ts';

/** One form of a condition, such as one other leader. */
export interface RunVariant extends ConditionWording {
  /** It removes a condition that the scenario has, to show whether that causes a miss. */
  readonly isRelief?: boolean;
  /** How the rows of a gate name this case. */
  readonly axes?: Axes;
  apply(scenario: Scenario): Scenario;
}

/** A condition that is tried after the runs, if it may matter. */
export interface RunCondition {
  /** One run tells. Otherwise it gets as many seeds as it needs. */
  readonly needsOneRun?: true;
  /** Empty if it does not apply. */
  variantsOf(scenario: Scenario): RunVariant[];
  /** Whether a run could end differently. */
  mayMatter(subject: Assessed, variant: RunVariant): boolean;
  /** If false, it is named as not tried. */
  isAffordable?(subject: Assessed): boolean;
  /** For a result that has its own JSON key. `after` is null if no run finished. */
  record?(result: ConditionResult, before: Assessed, after: Assessed | null): Partial<Diagnosis>;
}
