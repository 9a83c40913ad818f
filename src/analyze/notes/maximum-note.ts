/** Notes a limit on a maximum that passes narrowly, because a longer run has a larger maximum. */
import { isHealthThreshold, type Scenario } from '../../scenario/index.ts';
import { isStationary } from '../planning/point-verdict.ts';
import type { PointSummary } from '../summary.ts';
import { isUpper } from '../verdicts/expectation.ts';
import type { Finding } from './note.ts';

/** With an exponential tail, the maximum of n samples grows like ln n. */
const NARROW_SHARE = 0.5;

/** Without a steady load, a fault or a single step decides the maximum. */
export function maximumFindings(
  { point, thresholds }: PointSummary,
  scenario: Scenario,
): Finding[] {
  if (!isStationary(scenario)) return [];
  return thresholds.flatMap((threshold) => {
    const { verdict, statistic, operator, unit, value, limit, metric, samples = 0 } = threshold;
    const isLatency = unit === 's' && isUpper(operator) && !isHealthThreshold(threshold);
    const share = (value ?? 0) / limit;
    if (verdict !== 'pass' || statistic !== 'max' || !isLatency || share < NARROW_SHARE) return [];
    return {
      code: 'rising-maximum',
      subject: '',
      message:
        `The slowest of ${samples} samples of ${metric} is at ${Math.round(100 * share)} % of ` +
        'its limit. A maximum grows with the length of the run.',
      hint: 'Raise `horizon`, or limit a percentile.',
      point,
      weight: share,
    };
  });
}
