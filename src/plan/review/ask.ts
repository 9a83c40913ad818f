/** Runs `wavetank review`: the drills, one fault at a time, and the load with one host down. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Scenario, ThresholdScenario } from '../../../spec/scenario/index.ts';
import { withCompactionTried } from '../../cases/conditions/compaction.ts';
import { type AskedCase, changedCase } from '../../cases/study/asked-case.ts';
import { answered, decidingCase } from '../../cases/study/deciding-case.ts';
import { passedIfFarBelow } from '../../cases/study/few-samples.ts';
import { lacksLimits } from '../../cases/study/implied-slos.ts';
import { judgeOnce } from '../../cases/study/judge.ts';
import type { PointSummary } from '../../explain/causes/diagnosis.ts';
import { type Assessed, fails, regraded, resultOfRuns } from '../../explain/reruns/outcome.ts';
import { questionOf } from '../../judge/cluster/subjects.ts';
import { timerRules } from '../../judge/cluster/timers.ts';
import { faultCost, lostSeconds, type ReviewedService } from '../../judge/figures/fault-cost.ts';
import { storeGrowth } from '../../judge/figures/store-of-run.ts';
import { type Headroom, headroomOf } from '../../judge/verdicts/headroom.ts';
import { verdictOf } from '../../judge/verdicts/objections.ts';
import { leadingCase } from '../../report/cases/case.ts';
import type { Study } from '../../run/study.ts';
import { wholeRun } from '../../scenario/derived/open-ended.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import { scaleLoad } from '../demand/scale-load.ts';
import { designCases, drillCases, reviewVerdict } from './cases.ts';
import { type DrillChoices, reviewDrills } from './drills.ts';
import { type ReviewFault, reviewFaults } from './faults.ts';
import { designNotes, drillNotes } from './notes.ts';
import type {
  CostedFault,
  FewerMachines,
  LoadStep,
  ReviewedDrill,
  ReviewFindings,
  ReviewResult,
} from './result.ts';
import { tryShocks } from './shocks.ts';

/**
 * Long enough for automatic recovery: a client detects a dead connection after 45 s
 * (golang.org/x/net/http2 ping), and the liveness probe restarts an API server without etcd after
 * 80 s (kubeadm).
 */
const CLUSTER_FAULT_S = 120;
const AFTER_S = 15;
const WARMUP_MAX_S = 10;
/** Time for etcd to elect a leader and serve the waiting requests. */
const ELECTED_S = 5;
const LOAD_FACTORS = [1, 2, 4];

const CLUSTER_SERVICES: readonly ReviewedService[] = [
  { name: 'API calls', metric: 'rest_client_requests_total', countsFailures: true, isApi: true },
  { name: 'new pods', metric: 'wavetank_pods_started_total', countsFailures: false },
];
const ETCD_SERVICES: readonly ReviewedService[] = [
  { name: 'requests', metric: 'wavetank_client_requests', countsFailures: true },
];

export interface ReviewOptions extends Omit<DrillChoices, 'read'> {
  /** Time to repair a failure, ns. */
  readonly recoveryTimeNs: number;
  readonly scope?: 'drills' | 'all';
  /** Called before the rest of the review, which takes longer. */
  readonly onDrills?: (drills: readonly ReviewedDrill[]) => void;
  /** The command that repeats one run. */
  readonly commandFor?: (set: readonly string[], seed?: string) => string;
}

type Choices = ReviewOptions & DrillChoices;

async function faultsAndDrills(
  scenario: Scenario,
  options: Choices,
  study: Study,
): Promise<ReviewFindings> {
  const repeatable = <T extends Pick<ReviewedDrill, 'set' | 'seed'>>(run: T): T => ({
    ...run,
    repeat: run.set && options.commandFor?.(run.set, run.seed),
  });
  const drills = (await reviewDrills(scenario, options, study)).map(repeatable);
  if (options.scope === 'drills') return { drills, hasOnlyDrills: true };
  options.onDrills?.(drills);
  const { faults, store } = await faultsOf(scenario, options, study);
  const fewer = await withoutOne(scenario, options, study);
  return {
    drills,
    hasOnlyDrills: false,
    mendedSeconds: options.recoveryTimeNs / NS_PER_S,
    faults: faults.map(repeatable),
    fewer: fewer && repeatable(fewer),
    store,
    timers: timerRules(scenario),
    recoveries: (await tryShocks(scenario, options.read, study)).map(repeatable),
  };
}

/** A review asks about faults, so a percentile that is far below its limit needs no proof. */
async function withoutDrill(subject: Assessed, study: Study): Promise<PointSummary> {
  const point = { ...subject.point, thresholds: subject.point.thresholds.map(passedIfFarBelow) };
  const diagnosis = await withCompactionTried(subject, study);
  return {
    ...regraded(point, subject.scenario, subject.runs),
    diagnosis: { ...diagnosis, verdict: verdictOf(point) },
    metrics: [],
  };
}

export async function review(
  given: AskedCase,
  options: ReviewOptions,
  study: Study,
): Promise<ReviewResult> {
  const own = given.scenario.availability ? undefined : await decidingCase(given, study);
  const subject = own && answered(own);
  const asWritten = subject && (await withoutDrill(subject, study));
  // A drill has its own length, and chooses the leader itself.
  const { scenario, read } = own?.credits ? changedCase(given, own.credits.apply) : given;
  const judgesThresholds = subject !== undefined && !fails(subject);
  const found = await faultsAndDrills(scenario, { ...options, read, judgesThresholds }, study);
  const findings = { asWritten, ...found };
  const cases = [...drillCases(findings), ...(found.hasOnlyDrills ? [] : designCases(found))];
  return {
    kind: 'wavetank/review/v1',
    name: given.scenario.name,
    verdict: reviewVerdict(cases),
    outcome: leadingCase(cases).result.outcome,
    question: questionOf([given.scenario]),
    ...findings,
    notes: [
      ...drillNotes(found.drills),
      ...(found.hasOnlyDrills ? [] : designNotes(found, scenario)),
    ],
  };
}

/**
 * The end of a fault is extrapolated to the recovery time, so the requests that an election lost
 * must have timed out well before it. An election takes up to two election timeouts, and etcd's
 * request timeout is 5 s plus two more.
 */
function etcdFaultSeconds({ etcd }: Scenario): number {
  const settledS = 5 + (4 * etcd.electionTimeoutNs) / NS_PER_S;
  return 10 * Math.ceil((2 * settledS) / 10);
}

/** Settings for a run with one fault, or for the baseline run if `fault` is null. */
function settings(scenario: Scenario, fault: ReviewFault | null) {
  const lasts = scenario.kubernetes === null ? etcdFaultSeconds(scenario) : CLUSTER_FAULT_S;
  const warmup = Math.ceil(Math.min(WARMUP_MAX_S, scenario.warmupNs / NS_PER_S));
  const at = warmup + 1;
  const until = fault?.once ? '' : `, for: ${lasts}s`;
  const faults = fault === null ? '' : `{ name: review, at: ${at}s, ${fault.fault}${until} }`;
  const horizon = at + lasts + AFTER_S;
  const whole = { fromNs: at * NS_PER_S, toNs: horizon * NS_PER_S };
  const time = fault?.once ? whole : { ...whole, toNs: (at + lasts) * NS_PER_S };
  const set = [
    `horizon=${horizon}s`,
    `warmup=${warmup}s`,
    `faults=[${faults}]`,
    'thresholds=[]',
    'slos=[]',
  ];
  return { set, time };
}

async function faultsOf(scenario: Scenario, { read, recoveryTimeNs }: Choices, study: Study) {
  const services = scenario.kubernetes === null ? ETCD_SERVICES : CLUSTER_SERVICES;
  const usual = read(settings(scenario, null).set);
  const planned = reviewFaults(scenario).flatMap((fault) => {
    const { set, time } = settings(scenario, fault);
    const changed = read(set);
    return changed === null ? [] : [{ fault, set, time, scenario: changed }];
  });
  if (usual === null) return { faults: [], store: null };
  const scenarios = [usual, ...planned.map((plan) => plan.scenario)];
  const runs = await study.simulate(
    scenarios.map((one) => ({ ...one, replications: 1 })),
    'faults',
  );
  const [[before], ...after] = runs;
  const faults = planned.flatMap(({ fault, set, time, scenario }, i): CostedFault[] => {
    const costs = services.flatMap((service) => {
      const cost = faultCost(before, after[i][0], service, time);
      return cost === null ? [] : [{ cost, lostSeconds: lostSeconds(cost, time, recoveryTimeNs) }];
    });
    if (costs.length === 0) return [];
    const worst = costs.reduce((a, b) => (b.lostSeconds > a.lostSeconds ? b : a));
    const result = resultOfRuns(
      fault.single ? scenario : { ...scenario, expectsFailure: true },
      after[i],
    );
    return [{ fault, set, result, ...worst }];
  });
  faults.sort((a, b) => b.lostSeconds - a.lostSeconds);
  return { faults, store: storeGrowth(usual, before) };
}

/**
 * Settings for one host down. Three etcd members with one down need both others for every write,
 * like a two-member cluster, so Kubernetes is built smaller and needs no failover. An etcd-only
 * scenario permanently loses its first leader during warm-up.
 */
function fewerSettings(scenario: Scenario): { what: string; set: string[] } | null {
  const { kubernetes, etcd, warmupNs, horizonNs } = scenario;
  const members = etcd.members.length;
  if (kubernetes === null) {
    const warmup = Math.ceil(Math.max(ELECTED_S, warmupNs / NS_PER_S));
    const set = [
      'faults=[{ name: lost, at: 1ms, kill: etcd/leader }]',
      `warmup=${warmup}s`,
      `horizon=${warmup + Math.ceil((horizonNs - warmupNs) / NS_PER_S)}s`,
    ];
    return members < 3 ? null : { what: `${members - 1} of ${members} members`, set };
  }
  const hosts = new Set(kubernetes.apiServer.replicas.map(({ host }) => host));
  const machines = hosts.size;
  if (machines < 2) return null;
  const stacked = etcd.members.some(({ host }) => hosts.has(host));
  const set = [
    'faults=[]',
    ...(stacked && members > 1 ? [`etcd.members=${members - 1}`] : []),
    `kubernetes.controlPlane.replicas=${machines - 1}`,
    `kubernetes.kubeAPIServer.replicas=${machines - 1}`,
  ];
  return { what: `${machines - 1} of ${machines} hosts`, set };
}

async function withoutOne(
  scenario: Scenario,
  { read }: Choices,
  study: Study,
): Promise<FewerMachines | null> {
  const fewer = fewerSettings(scenario);
  const slos = scenario.kubernetes === null ? [] : ['slos=[sig-scalability]'];
  const set = ['thresholds=[]', ...slos, ...(fewer?.set ?? [])];
  const smaller = fewer === null ? null : read(set);
  if (fewer === null || smaller === null) return null;
  const window = wholeRun(smaller);
  // The host that is down would fail any threshold on health.
  const given = scenario.thresholds.flatMap((one) =>
    isHealthThreshold(one) ? [] : { ...one, window },
  );
  const answered: ThresholdScenario = {
    metric: 'wavetank_client_requests',
    expect: 'availability > 99%',
    window,
  };
  const implied = smaller.thresholds.length > 0 ? smaller.thresholds : [answered];
  const judged = {
    ...smaller,
    thresholds: lacksLimits(scenario) ? [...implied, ...given] : given,
    replications: 1,
  };
  const steps: LoadStep[] = [];
  let headroom: readonly Headroom[] = [];
  for (const factor of LOAD_FACTORS) {
    const loaded = scaleLoad(judged, factor);
    const label = `one host down, ${factor} times the load`;
    const { verdict, summary, runs } = await judgeOnce(loaded, label, study);
    if (factor === 1) headroom = headroomOf(summary, loaded);
    const holds = verdict !== 'fail';
    const own = resultOfRuns(loaded, runs);
    const thresholds = own.thresholds.map(passedIfFarBelow);
    const result = regraded({ ...own, thresholds }, loaded, runs);
    steps.push({ factor, holds, result, diagnosis: holds ? undefined : summary.diagnosis });
    if (!holds) break;
  }
  return { set, what: fewer.what, steps, headroom };
}
