/** Runs the drills on a plan. */

import type { Scenario } from '../../spec/scenario/index.ts';
import { runDrill } from '../cases/drills/drill.ts';
import type { CaseResult } from '../explain/causes/other-cases.ts';
import { withoutCronBurst } from '../explain/demand/cron-bursts.ts';
import type { HostLoad } from '../explain/demand/peak.ts';
import { clusterSize } from '../judge/cluster/node-count.ts';
import {
  DETECTION_SECONDS,
  type Drill,
  drillsOf,
  needsRun,
  RECOVERY_SECONDS_MAX,
} from '../judge/drills/drills.ts';
import type { Failover } from '../judge/drills/failover.ts';
import type { ReadScenario } from '../run/study.ts';
import type { ConfirmationResult, PlannerOptions } from './confirm.ts';

/** Whether the drills are simulated. `auto` simulates those that can change a small plan. */
export type FailoverMode = 'auto' | 'simulate' | 'estimate';

/** `outcome` is how the drill ended, and `result.outcome` is its grade. */
export type SimulatedDrill = Failover & {
  readonly result: CaseResult;
  /** Set if it is a shipped run of this many nodes, the most that a plan puts on the same hosts. */
  readonly nodes?: number;
};

/** Above these sizes, `auto` estimates the recovery, because runs take minutes. */
const NODES_MAX = 500;
const PODS_MAX = 15_000;

export function isSmallEnough({ nodes = 0, pods = 0 }: { nodes?: number; pods?: number }): boolean {
  return nodes <= NODES_MAX && pods <= PODS_MAX;
}

function simulatesFailover(scenario: Scenario, failover: FailoverMode = 'auto'): boolean {
  return failover === 'auto' ? isSmallEnough(clusterSize(scenario) ?? {}) : failover === 'simulate';
}

/** A frozen host, and a zone with one host, leave the survivors no more load than a crash. */
function canChangePlan({ kind, hosts }: Drill): boolean {
  return kind === 'roll' || kind === 'crash' || hosts.length > 1;
}

function simulatedDrills(scenario: Scenario, mode?: FailoverMode): Drill[] {
  return drillsOf(scenario).filter(
    (drill) => needsRun(drill) && (mode === 'simulate' || canChangePlan(drill)),
  );
}

/** Stops at the first drill that the cluster does not survive. `whole` has all its hosts up. */
export async function failoverOutcome(
  whole: ReadScenario,
  expectedSeconds: number,
  { study, failover: mode }: PlannerOptions,
): Promise<ConfirmationResult> {
  const steady = whole([]);
  if (!simulatesFailover(steady, mode)) return { verdict: 'pass' };
  const drills = simulatedDrills(steady, mode);
  const read: ReadScenario = (set) => withoutCronBurst(whole(set));
  const relistS = Math.min(RECOVERY_SECONDS_MAX, expectedSeconds) - DETECTION_SECONDS;
  const failovers: SimulatedDrill[] = [];
  for (const drill of drills) {
    const options = { read, judgesThresholds: true, relistS, label: `confirm, ${drill.name}` };
    const { failover, result, diagnosis } = await runDrill(drill, options, study);
    failovers.push({ ...failover, result });
    if (diagnosis !== undefined) return { verdict: 'fail', failovers, diagnosis };
  }
  return { verdict: 'pass', failovers };
}

export function withSimulatedPeak(
  peak: HostLoad,
  failovers: readonly Pick<SimulatedDrill, 'nodes' | 'peakBytes'>[] = [],
): HostLoad {
  const own = failovers.filter(({ nodes }) => nodes === undefined);
  const simulated = own.map(({ peakBytes }) => peakBytes + peak.mappedBytes);
  return { ...peak, bytes: Math.max(peak.bytes, ...simulated) };
}
