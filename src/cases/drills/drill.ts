/** Sets up a drill, and simulates its cases until it is clear whether the cluster survives. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { Diagnosis } from '../../explain/causes/diagnosis.ts';
import type { CaseResult } from '../../explain/causes/other-cases.ts';
import { resultOfRuns } from '../../explain/reruns/outcome.ts';
import { steadyWritesPerSecond } from '../../judge/cluster/store-contents.ts';
import {
  type DrillCase,
  lostCanaryLeases,
  lostLeases,
  risksLeases,
  worstCase,
} from '../../judge/drills/client-impact.ts';
import { casesOf, type Drill, RECOVERY_SECONDS_MAX } from '../../judge/drills/drills.ts';
import { failoverHarm, judgeFailover, recoveryThresholds } from '../../judge/drills/failover.ts';
import { RECOVERY_WINDOW_NS } from '../../judge/runs/recovery/types.ts';
import { verdictOf } from '../../judge/verdicts/objections.ts';
import { exceedsFailover, impactOf } from '../../judge/verdicts/outcome.ts';
import { EVENTS } from '../../run/budgets.ts';
import type { RunResult } from '../../run/result.ts';
import type { ReadScenario, Study } from '../../run/study.ts';
import { hasProbe, PROBE_SHARE } from '../../scenario/kubernetes/pod-probe.ts';
import { withTimes } from '../conditions/longer-run.ts';
import { withoutFaultWindows } from '../study/implied-slos.ts';
import { judgeRuns } from '../study/judge.ts';

// Keeps the canaries' load off a small cluster that limits its probes. They write in a copy of each
// run, with the same seed. Only their own records are taken from that copy.

/** A user and a pod write once per second, and a leader renews its lease every 2 s. */
const WRITES_PER_SECOND_AND_SERVER = 2.5;

function needsCopy(scenario: Scenario): boolean {
  if (!scenario.kubernetes?.canaries || !hasProbe(scenario)) return false;
  const servers = scenario.kubernetes.apiServer.replicas.length;
  return servers * WRITES_PER_SECOND_AND_SERVER > PROBE_SHARE * steadyWritesPerSecond(scenario)!;
}

function withoutCanaries(scenario: Scenario): Scenario {
  const { canaries: _, ...kubernetes } = scenario.kubernetes!;
  return { ...scenario, kubernetes };
}

/** Like `study.simulate`, but the canaries add at most `PROBE_SHARE` to the writes of a run. */
export async function simulateUndisturbed(
  study: Study,
  scenarios: readonly Scenario[],
  label: string,
): Promise<RunResult[][]> {
  const copied = scenarios.filter(needsCopy);
  const own = scenarios.map((one) => (copied.includes(one) ? withoutCanaries(one) : one));
  const all = await study.simulate([...own, ...copied], label);
  return scenarios.map((scenario, i) => {
    if (!copied.includes(scenario)) return all[i];
    const copies = all[own.length + copied.indexOf(scenario)];
    return all[i].map((run, n) => ({
      ...run,
      canaries: { ...copies[n].canaries!, leasesLostInCopy: lostCanaryLeases(copies[n]) },
    }));
  });
}

const DRILL_AT_S = 5;
const WINDOW_S = RECOVERY_WINDOW_NS / NS_PER_S;
/** The checks must hold for this long at the end of the run. */
const SETTLED_S = 30;

/** The length of a run in which all is quiet this long after the drill starts. */
export function drillSeconds(quietS: number): number {
  return DRILL_AT_S + WINDOW_S * Math.ceil((quietS + SETTLED_S) / WINDOW_S);
}

const SEEDS_MAX = 5;
/** The canaries write about seven times per second, so writes of this length hardly overlap. */
const QUICK_WRITE_S = 0.03;

export interface DrillOptions {
  readonly read: ReadScenario;
  /** False if the thresholds fail without a drill. Then only the API calls must recover. */
  readonly judgesThresholds: boolean;
  /** The time that clients are expected to need to list again. */
  readonly relistS?: number;
  /** A remedy is judged by one seed. Its hang counts as harm, whether or not a lease is lost. */
  readonly hasOneSeed?: boolean;
  readonly label: string;
}

export interface DrillRun extends DrillCase {
  readonly scenario: Scenario;
  readonly run: RunResult;
  /** What `run` finds in it without thresholds, and any harm that outlasts the drill. */
  readonly result: CaseResult;
  /** Why the cluster did not survive. */
  readonly diagnosis?: Diagnosis;
}

type Attempt = Omit<DrillRun, 'outcome' | 'verdict' | 'result'>;

/** The fields that a drill sets. Without retries, the pods of a failed request stay missing. */
export function drillFields({ kind, fault }: Pick<Drill, 'kind' | 'fault'>, horizonS: number) {
  return {
    horizon: `${horizonS}s`,
    warmup: `${DRILL_AT_S}s`,
    faults: [{ name: kind, at: `${DRILL_AT_S}s`, ...fault }],
    kubernetes: { canaries: true, retryLoads: true },
  };
}

/** The same as assignments, which also remove the scenario's own faults and thresholds. */
export function drillSettings(drill: Drill, horizonS: number, own: Scenario): string[] {
  const { horizon, warmup, faults, kubernetes } = drillFields(drill, horizonS);
  const fields = Object.entries(faults[0]).map(
    ([key, value]) =>
      `${key}: ${/^[a-z][\w/-]*$|^\d+s$/.test(value) ? value : JSON.stringify(value)}`,
  );
  return [
    `horizon=${horizon}`,
    `warmup=${warmup}`,
    `faults=[{ ${fields.join(', ')} }]`,
    ...(own.randomFaults?.length ? ['randomFaults=[]'] : []),
    ...Object.entries(kubernetes).map(([name, value]) => `kubernetes.${name}=${value}`),
    'thresholds=[]',
    'slos=[]',
  ];
}

/** A load that starts late is valid only with the scenario's own length. */
export function validDrillSettings(drill: Drill, horizonS: number, own: Scenario): string[] {
  return drillSettings(drill, Math.max(horizonS, Math.ceil(own.horizonNs / NS_PER_S)), own);
}

/** A leader that thaws works on until its renew deadline. No setting prevents that. */
function withThawExpected(result: CaseResult, { scenario, run }: Attempt): CaseResult {
  const { objections = [] } = result;
  const expectedHarm = objections.find(({ kind }) => kind === 'two-leaders');
  if (expectedHarm?.verdict !== 'fail') return result;
  const impact = impactOf(scenario, [run]);
  const others = objections.filter((one) => one !== expectedHarm);
  if (exceedsFailover(impact)) others.push({ verdict: 'fail', kind: 'beyond-failover', impact });
  return { ...result, objections: others, expectedHarm };
}

function graded(attempt: Attempt): DrillRun {
  const { scenario, run, failover } = attempt;
  const harm = failoverHarm(failover);
  const own = resultOfRuns({ ...scenario, thresholds: [] }, [run], harm && [harm]);
  const result = attempt.drill.kind === 'freeze' ? withThawExpected(own, attempt) : own;
  const diagnosis = harm && judgeRuns(scenario, [run]).summary.diagnosis;
  const verdict = verdictOf(result) ?? 'pass';
  return { ...attempt, outcome: result.outcome, verdict, result, ...(diagnosis && { diagnosis }) };
}

/** A run ends soon after the expected recovery, and is repeated in full if that was too early. */
async function runCase(
  drill: Drill,
  seed: string | undefined,
  { read, judgesThresholds, relistS = 0, label }: DrillOptions,
  study: Study,
): Promise<DrillRun> {
  const own = read([]);
  const { thresholds } = withoutFaultWindows(own);
  // Work on the nodes of a lost zone never ends, whatever the control plane does.
  const judgesWork = judgesThresholds && drill.kind !== 'zone';
  const longestS = drill.lastsSeconds + RECOVERY_SECONDS_MAX;
  const attempt = async (quietS: number): Promise<Attempt> => {
    const horizonS = drillSeconds(quietS);
    const whole = read(validDrillSettings(drill, horizonS, own));
    const timed = withTimes(whole, whole.warmupNs, horizonS * NS_PER_S);
    const scenario = {
      ...timed,
      thresholds: recoveryThresholds({ ...timed, thresholds }, judgesWork),
      seed: seed ?? timed.seed,
      replications: 1,
      seriesIntervalNs: RECOVERY_WINDOW_NS,
    };
    const judged = ([[run]]: RunResult[][]): Attempt => {
      const failover = judgeFailover(drill, scenario, run, SETTLED_S * NS_PER_S);
      return { drill, seed, scenario, run, failover };
    };
    const loaded = judged(await study.simulate([scenario], label));
    const { outcome, clients } = loaded.failover;
    const isRepeated = outcome === 'slow' && quietS < longestS;
    // A cluster that serves the canaries quickly, and recovers, needs no run without their load.
    const isUnburdened = outcome === 'recovered' && clients.writeSeconds.after < QUICK_WRITE_S;
    if (isRepeated || isUnburdened) return loaded;
    return judged(await simulateUndisturbed(study, [scenario], label));
  };
  // The length of a roll includes the start of each server, during which its clients list again.
  const quietS = drill.quietSeconds + (drill.kind === 'roll' ? 0 : relistS);
  let last = await attempt(Math.min(quietS, longestS));
  if (last.failover.outcome === 'slow') last = await attempt(longestS);
  return graded(last);
}

/** A large cluster gets one more seed, and a small one up to four. */
function furtherSeeds({ scenario, run, failover }: DrillRun): string[] {
  if (!risksLeases(failover.clients)) return [];
  const length = Math.max(1, Math.min(SEEDS_MAX - 1, Math.floor(EVENTS.doubt / run.eventCount)));
  return Array.from({ length }, (_, i) => `${scenario.seed}-${i + 2}`);
}

/** The leases of a crashed host are lost in every seed. */
function losesLeasesByHang({ run }: DrillRun): boolean {
  return lostLeases(run) > 0;
}

/** Returns the drill's worst case. Stops at the first run that the cluster does not survive. */
export async function runDrill(
  drill: Drill,
  options: DrillOptions,
  study: Study,
): Promise<DrillRun> {
  const runs: DrillRun[] = [];
  const survives = async (one: Drill, seed?: string): Promise<boolean> => {
    runs.push(await runCase(one, seed, options, study));
    return runs.at(-1)!.failover.outcome === 'recovered';
  };
  for (const one of casesOf(drill, options.read([]))) {
    if (!(await survives(one))) break;
    for (const seed of furtherSeeds(runs.at(-1)!)) {
      if (options.hasOneSeed || runs.some(losesLeasesByHang)) break;
      if (!(await survives(one, seed))) return worstCase(runs);
    }
  }
  return worstCase(runs);
}
