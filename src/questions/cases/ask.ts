/** Asks for the verdict and the figures of each case. A command stores them between these steps. */

import type { Study } from '../../assess/study.ts';
import type { ExplainOptions } from './explain.ts';
import { explained } from './explain.ts';
import type { AskedCases } from './read.ts';
import type { CasesResult } from './result.ts';
import { resultOf } from './result.ts';
import type { CaseOptions } from './simulate.ts';
import { simulateCases } from './simulate.ts';

export async function askCases(
  asked: AskedCases,
  options: CaseOptions & ExplainOptions,
  study: Study,
): Promise<CasesResult> {
  return explained(resultOf(await simulateCases(asked, options, study)), options, study);
}
