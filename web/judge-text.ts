/** Judges the scenario of the what-if view, as `wavetank run --no-try` does. */

import type { Study } from '../src/assess/study.ts';
import { profilesByName } from '../src/import/profiles/named.ts';
import { askCases } from '../src/questions/cases/ask.ts';
import { casesOf } from '../src/questions/cases/read.ts';
import type { CasesResult } from '../src/questions/cases/result.ts';
import { parseScenario } from '../src/scenario/parse-scenario.ts';
import { renderProblem } from '../src/scenario/syntax/problem.ts';

export function judgeText(text: string, study: Study): Promise<CasesResult> {
  const options = { file: 'what-if.yaml', profiles: profilesByName };
  const parsed = parseScenario(text, options);
  const asked = casesOf(parsed, text, options);
  if (asked === null || asked.experiment !== null)
    throw new Error(parsed.problems.map((problem) => renderProblem(problem)).join('\n'));
  return askCases(asked, { try: false }, study);
}
