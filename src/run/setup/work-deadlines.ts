/** Extends the deadlines of offered work to the latency limits that a scenario sets for it. */
import {
  type MetricsResult,
  parseSelector,
  type WorkIdentity,
} from '../../../engine/metrics/index.ts';
import type { ThresholdScenario } from '../../../spec/scenario/index.ts';
import { parseExpectation } from '../../scenario/syntax/expression.ts';

export function workDeadlines(
  thresholds: readonly ThresholdScenario[],
): (work: WorkIdentity) => number {
  const limits = thresholds.flatMap(({ metric, expect }) => {
    const parsed = parseExpectation(expect);
    if (!('value' in parsed)) return [];
    const { unit, operator, value } = parsed.value;
    return unit === 'ns' && operator.startsWith('<') ? [{ metric, value }] : [];
  });
  return ({ series, deadlineNs }) => {
    const own = limits.filter(({ metric }) => series.some(parseSelector(metric).matches));
    return Math.max(deadlineNs, ...own.map((l) => l.value));
  };
}

export function withWorkDeadlines(
  metrics: MetricsResult,
  thresholds: readonly ThresholdScenario[],
): MetricsResult {
  const deadlineOf = workDeadlines(thresholds);
  const work = metrics.work.map((account) => ({ ...account, deadlineNs: deadlineOf(account) }));
  return { ...metrics, work };
}
