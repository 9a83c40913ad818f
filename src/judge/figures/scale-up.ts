/** Follows the pods of a scenario's bursts and scale-ups: when all run, and what limits them. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { type PodStage, podStages } from '../../../spec/objects/index.ts';
import type { LoadScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { PodReport, RunResult } from '../../run/result.ts';
import { burstsOf } from '../cluster/subjects.ts';
import { hasForbiddenPods } from '../runs/pods.ts';
import { BACKLOG_PODS_MIN, type SchedulerLimit, schedulerLimit } from './binding-rate.ts';

/** `controller-qps`: the rate limit of the controller that creates the pods. */
export type ScaleUpLimit = SchedulerLimit | 'controller-qps' | 'nodes';

export interface ScaleUp {
  /** `cut-short`: pods still started when the run ended. `stuck`: they had stopped starting. */
  readonly state: 'done' | 'cut-short' | 'stuck';
  readonly wanted: number;
  readonly running: number;
  /** Pods for which the scheduler found no node. */
  readonly unschedulable: number;
  /** From the first request until the last pod ran, or else until the run ended. */
  readonly seconds: number;
  /** The pods that began to run per second, without an initial burst; null with too few pods. */
  readonly perSecond: number | null;
  readonly limit: ScaleUpLimit | null;
  /** The loads of these pods. Set only if the run has a fault and creates more other pods. */
  readonly loads?: readonly string[];
}

/** Pods are stuck if none has reached a further stage for this long. */
const STUCK_NS = 15 * NS_PER_S;
/** A stage limits the pods if the last of them spends this share of the time in it. */
const LIMITING_SHARE = 0.25;
/** The kubelet's polls make the starts of equal pods differ by up to this time. */
const START_SPREAD_NS = 2 * NS_PER_S;
/** The controller also spends a part of its rate limit on the status of the workload. */
const NEAR_QPS = 0.7;

function stageNs({ stagesNs }: PodReport, stage: PodStage): number | null {
  return stagesNs[podStages.indexOf(stage)];
}

function timesOf(pods: readonly PodReport[], stage: PodStage): number[] {
  const index = podStages.indexOf(stage);
  const times = pods.map(({ stagesNs }) => stagesNs[index]).filter((atNs) => atNs !== null);
  return times.sort((a, b) => a - b);
}

/** The later half leaves out what a rate limit lets through at once. */
function rateOf(timesNs: readonly number[]): number | null {
  if (timesNs.length < BACKLOG_PODS_MIN) return null;
  const late = timesNs.slice(timesNs.length >> 1);
  const lengthNs = late[late.length - 1] - late[0];
  return lengthNs > 0 ? ((late.length - 1) * NS_PER_S) / lengthNs : null;
}

function setNameOf(load: LoadScenario, all: readonly LoadScenario[]): string {
  if (load.kind === 'create') return load.set.name;
  if (load.kind !== 'scale') return load.name;
  const creator = all.find(({ kind, name }) => kind === 'create' && name === load.target);
  return creator ? setNameOf(creator, all) : load.target;
}

/** The names of a set's copies and of their pods begin with the name of the set. */
function belongsTo(sets: readonly string[], { path }: { readonly path: string }): boolean {
  const name = path.slice(path.indexOf('/') + 1);
  return sets.some((set) => name === set || name.startsWith(`${set}-`));
}

/** The pods that the loads ask for, as far as the scenario alone tells. */
function declaredPods(loads: readonly LoadScenario[]): number {
  let pods = 0;
  for (const load of loads) {
    if (load.kind !== 'create') continue;
    const { kind, copies, replicas } = load.set;
    pods += copies * (kind === 'Deployment' || kind === 'StatefulSet' ? replicas : 1);
  }
  return pods;
}

function nodeTimeNs(pod: PodReport): number {
  return (stageNs(pod, 'observed') ?? Infinity) - (stageNs(pod, 'bound') ?? 0);
}

/** Of stages in a row, the last one in which the last pod waits long sets the rate. */
function limitOf(
  pods: readonly PodReport[],
  startNs: number,
  run: RunResult,
  { kubernetes }: Scenario,
): ScaleUpLimit | null {
  const endNs = timesOf(pods, 'observed').at(-1);
  const last = pods.find((pod) => stageNs(pod, 'observed') === endNs);
  if (endNs === undefined || last === undefined || kubernetes === null) return null;
  const boundNs = stageNs(last, 'bound') ?? endNs;
  const createdNs = stageNs(last, 'created') ?? boundNs;
  const longNs = LIMITING_SHARE * (endNs - startNs);
  // The time that every pod needs on its node is no queue, unless it is most of the total.
  const quickestNs = pods.reduce((least, pod) => Math.min(least, nodeTimeNs(pod)), Infinity);
  const queuesOnNodes = endNs - boundNs - quickestNs >= Math.max(longNs, START_SPREAD_NS);
  if (queuesOnNodes || endNs - boundNs > boundNs - startNs) return 'nodes';
  if (boundNs - createdNs >= longNs) return schedulerLimit(run, kubernetes.scheduler.qps);
  const hasController = kubernetes.load.some(
    (load) => load.kind === 'scale' || (load.kind === 'create' && load.set.kind !== 'Pod'),
  );
  const qpsShare = (rateOf(timesOf(pods, 'created')) ?? 0) / kubernetes.controllerManager.qps;
  const isAtQps = qpsShare >= NEAR_QPS && qpsShare <= 1 / NEAR_QPS;
  return hasController && isAtQps ? 'controller-qps' : 'arrivals';
}

/** Null if the scenario has no load that adds pods at once. */
export function scaleUpOf(run: RunResult, scenario: Scenario): ScaleUp | null {
  const { timeline, objects, simulatedNs } = run;
  const loads = burstsOf(scenario).filter(({ startNs }) => startNs < simulatedNs);
  if (timeline === null || loads.length === 0) return null;
  const sets = loads.map((load) => setNameOf(load, scenario.kubernetes?.load ?? []));
  const own = timeline.pods.filter((pod) => belongsTo(sets, pod));
  const askedNs = Math.min(...loads.map(({ startNs }) => startNs));
  const pods = own.filter((pod) => (stageNs(pod, 'created') ?? 0) >= askedNs);
  const startNs = timesOf(pods, 'requested')[0] ?? askedNs;
  const runningNs = timesOf(pods, 'observed');
  const open = pods.filter((pod) => stageNs(pod, 'observed') === null && pod.deletedNs === null);
  const uncreated = (objects?.workloads ?? [])
    .filter((workload) => belongsTo(sets, workload))
    .reduce((sum, { wanted, ready, unready }) => sum + Math.max(0, wanted - ready - unready), 0);
  const declared = declaredPods(loads);
  // The report of a large run drops the oldest pods that have started.
  const dropped = timeline.counts.created - timeline.pods.length;
  const unseen = Math.max(0, declared - pods.length - dropped);
  const missing = open.length + Math.max(unseen, Math.min(uncreated, timeline.counts.notCreated));
  const running = Math.max(runningNs.length, dropped > 0 ? declared - missing : 0);
  if (running + missing === 0) return null;
  const progressNs = (['created', 'bound', 'observed'] as const).map(
    (stage) => timesOf(pods, stage).at(-1) ?? startNs,
  );
  const unschedulable = open.filter(({ last }) => last?.nodeName === '').length;
  const couldStart = hasForbiddenPods(run) ? open.length : missing;
  const isStuck = unschedulable === couldStart || simulatedNs - Math.max(...progressNs) > STUCK_NS;
  const endNs = missing === 0 ? runningNs[runningNs.length - 1] : simulatedNs;
  const seconds = (endNs - startNs) / NS_PER_S;
  const lateRate = rateOf(runningNs);
  const isMinority =
    scenario.faults.length > 0 && timeline.counts.created > 2 * (running + missing);
  return {
    state: missing === 0 ? 'done' : isStuck ? 'stuck' : 'cut-short',
    wanted: running + missing,
    running,
    unschedulable,
    seconds,
    // Pods that were held up start together, faster than the cluster can sustain.
    perSecond: lateRate === null ? null : Math.min(lateRate, running / seconds),
    limit: limitOf(pods, startNs, run, scenario),
    ...(isMinority && { loads: loads.map(({ name }) => name) }),
  };
}
