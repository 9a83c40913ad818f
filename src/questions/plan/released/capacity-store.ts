/** The fields of a `CapacityAnswer` that describe what piles up and what recurs. */

import type { CapacityResult } from '../capacity/ask.ts';
import type { Question } from '../capacity/question.ts';
import type { CapacityAnswer } from '../capacity/result.ts';
import { cronJobsOf } from '../demand/cron-bursts.ts';
import { isDecline } from '../demand/declines.ts';
import { demandOf } from '../demand/demand.ts';
import { storeOn } from '../limits/store.ts';

export function storeFields(
  { range, scenarioAt }: Question,
  result: CapacityResult,
): Pick<CapacityAnswer, 'store' | 'cronJobs'> {
  const { plan, estimate } = result;
  const planned =
    plan.kind === 'none' ? range.low : (plan.value ?? (plan.descending ? range.high : range.low));
  const value = Math.max(range.low, Math.min(range.high, planned));
  const scenario = scenarioAt(value);
  const cronJobs = cronJobsOf(scenario);
  if (!isDecline(estimate)) {
    const { tier, ...supply } = estimate.growth.supply;
    // If no tier holds the cluster, the largest was assumed. The forecast then chooses its own.
    const isOpen = result.kind === 'estimate' && result.isTierAssumed && estimate.limit < range.low;
    const on = { ...supply, scenario, tier: isOpen ? undefined : tier };
    return { cronJobs, store: storeOn(estimate.demandAt(value), on) };
  }
  if (result.kind !== 'searched') return { cronJobs };
  const [[at, nearest]] = [...result.searched.judged].sort(
    ([a], [b]) => Math.abs(a - value) - Math.abs(b - value),
  );
  const demand = { ...demandOf(nearest), ...(at !== value && { databaseBytes: 0 }) };
  return { cronJobs, store: storeOn(demand, { ...result.supply, scenario }) };
}
