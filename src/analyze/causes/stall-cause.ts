/** The cause of too many elections per day. They are estimated, so no simulated wait shows it. */
import { etcdLimits } from '../../../models/etcd/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import { ELECTIONS_METRIC } from '../../stalls/estimate.ts';
import type { ThresholdResult } from '../verdicts/thresholds.ts';
import type { StallsCause } from './cause.ts';

export function stallsCause(
  { metric }: ThresholdResult,
  [{ stalls }]: readonly RunResult[],
  scenario: Scenario,
): StallsCause[] {
  if (stalls === undefined || !metric.startsWith(ELECTIONS_METRIC)) return [];
  const [remedy] = etcdLimits['election-timeout'].others({
    scenario,
    names: [],
    factor: 2,
    size: Number.NaN,
  });
  return [{ kind: 'stalls', name: '', timeoutSeconds: stalls.timeoutSeconds, remedy }];
}
