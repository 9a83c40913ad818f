/** Fixes the number of runs of a scenario. */
import type { Scenario } from '../../../spec/scenario/index.ts';

/** A number also ends `replications: auto`. Without one, the scenario stays as it is. */
export function withSeeds(scenario: Scenario, replications: number | undefined): Scenario {
  const { addsSeeds: _, ...fixed } = scenario;
  return replications === undefined ? scenario : { ...fixed, replications };
}
