/** The conditions, and what each command does with them. The manual's table comes from here. */
import { groupsBy } from '../../engine/core/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { COMPACTION } from './conditions/compaction.ts';
import type { RunCondition, RunVariant } from './conditions/condition.ts';
import { KUBERNETES_SLOS } from './conditions/kubernetes-slos.ts';
import { LEADER } from './conditions/leader.ts';
import { LONGER_RUN } from './conditions/longer-run.ts';
import { SLOWER_CPUS } from './conditions/slower-cpus.ts';

/** `experiment` is an experiment file of several points, in `run` or `sweep`. */
export const ASKERS = [
  'run',
  'sweep',
  'compare',
  'gate',
  'review',
  'capacity',
  'size',
  'advise',
  'experiment',
] as const;
export type Asker = (typeof ASKERS)[number];

/** A condition that warns changes the first line of an answer, but not its exit code. */
export type ConditionRole = 'decides' | 'warns' | 'not tried';

interface Policy {
  readonly condition: RunCondition;
  readonly decides: readonly Asker[];
  readonly notTried: readonly Asker[];
}

/** A condition warns in every command that its row does not name. */
export const POLICIES: readonly Policy[] = [
  { condition: COMPACTION, decides: [], notTried: ['advise', 'experiment'] },
  {
    condition: LEADER,
    decides: ['capacity', 'size', 'compare', 'gate'],
    notTried: ['advise', 'experiment'],
  },
  { condition: LONGER_RUN, decides: ['capacity'], notTried: ['advise', 'experiment'] },
  { condition: KUBERNETES_SLOS, decides: ['capacity', 'size'], notTried: ['advise', 'experiment'] },
  { condition: SLOWER_CPUS, decides: [], notTried: ['advise', 'experiment'] },
];

export function roleOf({ decides, notTried }: Policy, asker: Asker): ConditionRole {
  if (decides.includes(asker)) return 'decides';
  return notTried.includes(asker) ? 'not tried' : 'warns';
}

export function conditionsThat(role: ConditionRole, asker: Asker): RunCondition[] {
  return POLICIES.filter((one) => roleOf(one, asker) === role).map((one) => one.condition);
}

/** The variants that decide an answer in this way, for any of the scenarios. */
export function decidingVariants(
  way: 'within' | 'beside',
  asker: Asker,
  ...scenarios: Scenario[]
): RunVariant[] {
  const variants = conditionsThat('decides', asker)
    .filter((condition) => condition.way === way)
    .flatMap((condition) => scenarios.flatMap((scenario) => condition.variantsOf(scenario)))
    .filter(({ isRelief }) => !isRelief);
  return groupsBy(variants, ({ when }) => when).map(([first]) => first);
}
