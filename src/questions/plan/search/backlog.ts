/** How far a backlog of pods is from failing a run. */
import { WORK_DEADLINE_NS } from '../../../../engine/metrics/index.ts';
import type { Scenario } from '../../../../spec/scenario/index.ts';
import { offeredWork } from '../../../analyze/runs/work.ts';
import type { PointResults } from '../../../analyze/verdicts/point-results.ts';
import { BURST_PODS, MISSING_PODS_MAX, podWork } from '../../../analyze/verdicts/point-verdict.ts';

/**
 * The pods that wait to be created, less those that may wait, as a share of the offered pods. It
 * crosses 0 near the load at which a backlog fails a run. Undefined without a backlog.
 */
export function excessBacklog(
  summary: PointResults,
  { warmupNs, horizonNs }: Scenario,
): number | undefined {
  const [pods, waiting] = [podWork(summary), summary.pods?.notCreated];
  if (pods === undefined || !waiting) return undefined;
  const offered = offeredWork(pods);
  const notYetDue = WORK_DEADLINE_NS / (horizonNs - warmupNs);
  return waiting / offered - Math.min(notYetDue, Math.max(MISSING_PODS_MAX, BURST_PODS / offered));
}
