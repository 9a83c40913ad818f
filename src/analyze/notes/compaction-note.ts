/** Notes a compaction that the disk makes slow, because a run may underestimate it. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import { compactionIsThrottled } from '../verdicts/compaction.ts';
import type { Finding } from './note.ts';

export function compactionFindings(
  summary: PointSummary,
  scenario: Scenario,
  [run]: readonly RunResult[],
): Finding[] {
  const load = run?.diskLoad;
  if (load === undefined) return [];
  const about = { subject: '', point: summary.point, weight: load.compaction.operations };
  if (!compactionIsThrottled(scenario, run, summary) || scenario.kubernetes === null) return [];
  const message =
    "The compaction reaches the disk's limits. Real stalls then vary: one in six was far longer than simulated.";
  return [{ ...about, code: 'slow-compaction', bias: 'optimistic', message, hint: '' }];
}
