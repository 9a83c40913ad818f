/** Simulates a cluster's worst ordinary day: a host crash, and a rolling restart of API servers. */
import { NS_PER_S } from '../../engine/core/index.ts';
import {
  type Diagnosis,
  type Failover,
  judgeFailover,
  RECOVERY_WINDOW_NS,
  recoveryThresholds,
} from '../analyze/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { judgeRuns, type ReadScenario, type Study, withTimes } from '../trial/index.ts';
import { withoutCronBurst } from './demand/cron-bursts.ts';
import { DETECTION_SECONDS, type HostLoad, RECOVERY_SECONDS_MAX, replicasOf } from './peak.ts';

/** Whether a host crash and a rolling restart are simulated. `auto` does if it is in doubt. */
export type FailoverMode = 'auto' | 'simulate' | 'estimate';

const FAULT_S = 5;
/** Time to restart one API server: 30 s of termination grace period, plus its start-up. */
const RESTART_S = 40;
/** The SLOs must hold for this long at the end of the run. */
const SETTLED_S = 30;

/** The first API server's host, if the rest of the control plane can work without it. */
function hostToCrash(scenario: Scenario): string | null {
  const [{ host }] = replicasOf(scenario, 'kube-apiserver');
  const left = (replicas: readonly { host: string }[]): number =>
    replicas.filter((one) => one.host !== host).length;
  const components = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'] as const;
  const hasQuorum = 2 * left(scenario.etcd.members) > scenario.etcd.members.length;
  return hasQuorum && components.every((one) => left(replicasOf(scenario, one)) > 0) ? host : null;
}

/** Without retries, the pods of one failed request would be missing for good. */
function withRetries(scenario: Scenario): Scenario {
  const { kubernetes } = scenario;
  if (kubernetes === null) return scenario;
  const load = kubernetes.load.map((one) => ({ ...one, retries: true }));
  return { ...scenario, kubernetes: { ...kubernetes, load } };
}

/**
 * Stops at the first fault that the cluster does not survive, and diagnoses it. A run ends soon
 * after the `expectedSeconds` of recovery, and is repeated at full length if that was too early.
 */
export async function simulateFailovers(
  read: ReadScenario,
  expectedSeconds: number,
  study: Study,
): Promise<{ failovers: Failover[]; diagnosis?: Diagnosis }> {
  const steady = withRetries(withoutCronBurst(read([])));
  const host = hostToCrash(steady);
  const restartS = RESTART_S * replicasOf(steady, 'kube-apiserver').length;
  const faults = [
    {
      name: 'rolling restart',
      fault: 'restart: kube-apiserver/all, rolling: true',
      lastsS: restartS,
      quietS: restartS,
    },
    ...(host === null
      ? []
      : [
          {
            name: 'host crash',
            fault: `kill: ${JSON.stringify(host)}`,
            lastsS: 0,
            quietS: DETECTION_SECONDS + SETTLED_S,
          },
        ]),
  ];
  const relistS = Math.min(RECOVERY_SECONDS_MAX, expectedSeconds) - DETECTION_SECONDS;
  const failovers: Failover[] = [];
  for (const { name, fault, lastsS, quietS } of faults) {
    const attempt = async (seconds: number) => {
      const { faults } = read([`faults=[{ at: 0s, ${fault} }]`]);
      const atNs = FAULT_S * NS_PER_S;
      const horizonNs =
        atNs +
        RECOVERY_WINDOW_NS * Math.round(((seconds + SETTLED_S) * NS_PER_S) / RECOVERY_WINDOW_NS);
      const timed = withTimes(steady, atNs, horizonNs);
      const scenario = {
        ...timed,
        faults: faults.map((one) => ({ ...one, atNs })),
        thresholds: recoveryThresholds(timed),
        replications: 1,
        seriesIntervalNs: RECOVERY_WINDOW_NS,
      };
      const [[run]] = await study.simulate([scenario], `confirm, ${name}`);
      return { scenario, run, failover: judgeFailover(name, scenario, run, SETTLED_S * NS_PER_S) };
    };
    let last = await attempt(Math.min(quietS + relistS, lastsS + RECOVERY_SECONDS_MAX));
    if (last.failover.outcome === 'slow') last = await attempt(lastsS + RECOVERY_SECONDS_MAX);
    failovers.push(last.failover);
    if (last.failover.outcome !== 'recovered')
      return { failovers, diagnosis: judgeRuns(last.scenario, [last.run]).summary.diagnosis };
  }
  return { failovers };
}

export function withSimulatedPeak(peak: HostLoad, failovers: readonly Failover[] = []): HostLoad {
  const simulated = failovers.map(({ peakBytes }) => peakBytes + peak.mappedBytes);
  return { ...peak, bytes: Math.max(peak.bytes, ...simulated) };
}
