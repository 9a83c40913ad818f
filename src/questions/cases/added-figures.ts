/** Measures the figures of `show` on a scenario as it is written. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { addedFigures } from '../../analyze/figures/added-figures.ts';
import type { Study } from '../../assess/study.ts';
import type { AddedFigures } from '../../output/diagnosis/added-figures.ts';

export async function measureAdded(
  scenario: Scenario,
  where: string,
  study: Study,
): Promise<AddedFigures[]> {
  if (scenario.show === undefined) return [];
  const [runs] = await study.simulate([scenario], 'the figures of --show');
  return [{ where, added: addedFigures(scenario, runs) }];
}
