/** Judges the scenario of the what-if view, as `wavetank run` does. */

import type { Study } from '../src/assess/study.ts';
import { profilesByName } from '../src/import/profiles/named.ts';
import { parseScenario, renderProblem } from '../src/index.ts';
import { type RunCase, runCase } from '../src/questions/cases/ask.ts';

export function judgeText(text: string, study: Study): Promise<RunCase> {
  const parse = (overrides: readonly string[]) =>
    parseScenario(text, { file: 'what-if.yaml', profiles: profilesByName, overrides });
  const { scenario, problems } = parse([]);
  if (scenario === null || problems.length > 0)
    throw new Error(problems.map((problem) => renderProblem(problem)).join('\n'));
  return runCase(
    { scenario, read: (set, fixed = []) => parse([...fixed, ...set]).scenario },
    study,
  );
}
