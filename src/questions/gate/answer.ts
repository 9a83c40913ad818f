/** The answer of `gate`, on the screen and as JSON. */

import type { Answer } from '../../output/answer.ts';
import { withAddedFigures } from '../../output/diagnosis/added-figures.ts';
import { jsonText } from '../../output/json.ts';
import type { GateResult } from './result.ts';
import { casesOf } from './text/cases.ts';
import { changeAnswer } from './text/change.ts';
import { writtenAnswer } from './text/written.ts';
import { gateStatus } from './verdict.ts';

export function checkAnswer(result: GateResult): Answer {
  const answer = 'clusters' in result ? changeAnswer(result) : writtenAnswer(result);
  return withAddedFigures(answer, result.added ?? []);
}

const NO_CHANGE = { clusters: [], unjudged: [], unread: [], assumptions: [], cautions: [] };

/** The result, with the checks as `--details` lists them in place of the runs behind them. */
export function gateJson(result: GateResult): string {
  const { name, added } = result;
  const change =
    'clusters' in result
      ? { ...result, clusters: result.clusters.map(({ compared: _, ...cluster }) => cluster) }
      : { name, ...NO_CHANGE, added };
  return jsonText({
    kind: 'wavetank/gate/v1',
    exitCode: gateStatus(result),
    answer: checkAnswer(result).verdict.text,
    ...change,
    checks: casesOf(result),
  });
}
