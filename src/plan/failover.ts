/** Runs the drills on a plan. */
import { NS_PER_S } from '../../engine/core/index.ts';
import {
  DETECTION_SECONDS,
  type Diagnosis,
  type Drill,
  drillsOf,
  type Failover,
  needsRun,
  RECOVERY_SECONDS_MAX,
} from '../analyze/index.ts';
import type { Scenario } from '../scenario/index.ts';
import {
  DRILL_AT_S,
  drillFaults,
  judgeRuns,
  type ReadScenario,
  runDrill,
  type Study,
  withTimes,
} from '../trial/index.ts';
import { withoutCronBurst } from './demand/cron-bursts.ts';
import type { HostLoad } from './peak.ts';

/** Whether the drills are simulated. `auto` simulates those that can change the plan. */
export type FailoverMode = 'auto' | 'simulate' | 'estimate';

/** The SLOs must hold for this long at the end of the run. */
const SETTLED_S = 30;

/** A frozen host, and a zone with one host, leave the survivors no more load than a crash. */
function canChangePlan({ kind, hosts }: Drill): boolean {
  return kind === 'roll' || kind === 'crash' || hosts.length > 1;
}

/** Adds canaries. Without retries, the pods of one failed request would be missing for good. */
function withClients(scenario: Scenario): Scenario {
  const { kubernetes } = scenario;
  if (kubernetes === null) return scenario;
  const load = kubernetes.load.map((one) => ({ ...one, retries: true }));
  return { ...scenario, kubernetes: { ...kubernetes, load, canaries: true } };
}

/** Stops at the first drill that the cluster does not survive, and diagnoses it. */
export async function simulateFailovers(
  read: ReadScenario,
  expectedSeconds: number,
  study: Study,
  mode: FailoverMode = 'auto',
): Promise<{ failovers: Failover[]; diagnosis?: Diagnosis }> {
  const steady = withClients(withoutCronBurst(read([])));
  const drills = drillsOf(steady).filter(
    (drill) => needsRun(drill) && (mode === 'simulate' || canChangePlan(drill)),
  );
  const atNs = DRILL_AT_S * NS_PER_S;
  const failovers: Failover[] = [];
  for (const drill of drills) {
    const faults = read([drillFaults(drill, 0)]).faults.map((one) => ({ ...one, atNs }));
    const options = {
      lasting: (horizonS: number): Scenario => ({
        ...withTimes(steady, atNs, horizonS * NS_PER_S),
        faults,
      }),
      // Work on the nodes of a lost zone never ends, whatever the control plane's size.
      judgesWork: drill.kind !== 'zone',
      settledS: SETTLED_S,
      relistS: Math.min(RECOVERY_SECONDS_MAX, expectedSeconds) - DETECTION_SECONDS,
      label: `confirm, ${drill.name}`,
    };
    const { scenario, run, failover } = await runDrill(drill, options, study);
    failovers.push(failover);
    if (failover.outcome !== 'recovered')
      return { failovers, diagnosis: judgeRuns(scenario, [run]).summary.diagnosis };
  }
  return { failovers };
}

export function withSimulatedPeak(peak: HostLoad, failovers: readonly Failover[] = []): HostLoad {
  const simulated = failovers.map(({ peakBytes }) => peakBytes + peak.mappedBytes);
  return { ...peak, bytes: Math.max(peak.bytes, ...simulated) };
}
