/** Simulates and judges one point of a capacity or sizing study, as briefly as it allows. */
import {
  type CapacityVerdict,
  hasFaults,
  isMiss,
  isOverloaded,
  isStationary,
  lacksSamples,
  oomKilled,
  type PointSummary,
  pointVerdict,
  probeHorizonNs,
  withRequiredWork,
} from '../analyze/index.ts';
import { UserError } from '../host/user-error.ts';
import type { RunResult } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { pointOf } from './reruns.ts';
import type { Study } from './study.ts';

const GROWTH = 2;
/** A run that lacks samples grows to at most this many times its measured time. */
const LONGER_MAX = 8;
const LASTING_TIMES = 5;
const SEEDS_MIN = 3;
/** A run of more events takes seconds, and has enough samples for an interval of its own. */
const CHEAP_EVENTS = 500_000;
/** With `replications: auto`, a search starts with one seed from this many events on. */
const AUTO_EVENTS = 50_000;
/** By default, a scenario stays undecided once its runs have this many events. */
const EVENTS_MAX = 40e6;
/** API servers account for their memory once per second. */
const START_WARMUP_NS = 1e9;
const START_NS = 5e9;

/** `start`: the first seconds; `probe`: a short run after the warm-up; `full`: the scenario. */
export type RunLength = 'start' | 'probe' | 'full';

export interface Judged {
  readonly verdict: CapacityVerdict;
  readonly summary: PointSummary;
  /** The scenario with the horizon and replications that were actually run. */
  readonly scenario: Scenario;
  /** The first replication. */
  readonly run: RunResult;
  /** The first process that ran out of memory, or ''. */
  readonly oomKilled: string;
  /** No longer run is needed: this one had full length, or a process ran out of memory. */
  readonly final: boolean;
}

export interface SearchOptions {
  readonly study: Study;
  /** Initial replications of a full run. The default depends on the cost of a run. */
  readonly seeds?: number;
  /** Maximum replications for an inconclusive value. */
  readonly seedsMax: number;
  /** An inconclusive scenario gets no more runs once they have this many events. */
  readonly eventsMax?: number;
}

export function judgeRuns(scenario: Scenario, runs: readonly RunResult[]): Judged {
  const summary = withRequiredWork(pointOf(scenario, runs), scenario, runs);
  const killed = oomKilled(scenario, runs);
  const verdict = killed === '' ? pointVerdict(summary) : 'bad';
  return { verdict, summary, scenario, run: runs[0], oomKilled: killed, final: true };
}

export async function judgeOnce(scenario: Scenario, label: string, study: Study): Promise<Judged> {
  const [runs] = await study.simulate([scenario], label);
  return judgeRuns(scenario, runs);
}

export function isCheap({ summary }: Pick<Judged, 'summary'>): boolean {
  return summary.runs[0].eventCount <= CHEAP_EVENTS;
}

export function eventsOf({ runs }: PointSummary): number {
  return runs.reduce((sum, { eventCount }) => sum + eventCount, 0);
}

/** Changes the warm-up and horizon of a fault-free scenario, and its threshold windows to match. */
export function withTimes(scenario: Scenario, warmupNs: number, horizonNs: number): Scenario {
  const window = { text: 'all', fromNs: warmupNs, toNs: horizonNs };
  const thresholds = scenario.thresholds.map((threshold) => ({ ...threshold, window }));
  const lasting = <T extends { readonly stopNs: number }>(load: T): T =>
    load.stopNs < scenario.horizonNs
      ? load
      : { ...load, stopNs: load.stopNs === Infinity ? Infinity : horizonNs };
  const workload = scenario.workload.map(lasting);
  const cluster = scenario.kubernetes;
  const kubernetes = cluster && { ...cluster, load: cluster.load.map(lasting) };
  return { ...scenario, warmupNs, horizonNs, thresholds, workload, kubernetes };
}

/** The replications of a plain bisection. */
export function usualSeeds(scenario: Scenario, { seeds, seedsMax }: SearchOptions): number {
  return (
    seeds ?? Math.min(seedsMax, Math.max(SEEDS_MIN, scenario.addsSeeds ? 1 : scenario.replications))
  );
}

/** Runs at full length. While inconclusive, extends a run that lacks samples, or adds seeds. */
async function judgeFully(
  scenario: Scenario,
  label: string,
  options: SearchOptions,
): Promise<Judged> {
  const { study, seeds, seedsMax, eventsMax = EVENTS_MAX } = options;
  const { warmupNs } = scenario;
  let judged = await judgeOnce({ ...scenario, replications: seeds ?? 1 }, label, study);
  const isPlain = judged.oomKilled !== '' || isOverloaded(judged.summary);
  // A plan stays a margin away from the limit, and a seed moves the limit of a large run by less.
  const isLarge = scenario.addsSeeds && judged.run.eventCount > AUTO_EVENTS;
  const isNoisy = (isCheap(judged) && !isLarge) || hasFaults(scenario);
  if (seeds === undefined && !isPlain && isNoisy) {
    const replications = Math.min(SEEDS_MIN, seedsMax);
    judged = await judgeOnce({ ...scenario, replications }, label, study);
  }
  const longestNs = isStationary(scenario) ? (scenario.horizonNs - warmupNs) * LONGER_MAX : 0;
  while (judged.verdict === 'undecided' && eventsOf(judged.summary) <= eventsMax) {
    const { replications, horizonNs } = judged.scenario;
    const longerNs = (horizonNs - warmupNs) * GROWTH;
    let next = { ...judged.scenario, replications: Math.min(seedsMax, replications * GROWTH) };
    const open = judged.summary.thresholds.filter(({ verdict }) => isMiss(verdict));
    if (lacksSamples(judged.summary) && longerNs <= longestNs) {
      next = withTimes(judged.scenario, warmupNs, warmupNs + longerNs);
    } else if (replications >= seedsMax || open.every(({ verdict }) => verdict === 'no-data'))
      break;
    judged = await judgeOnce(next, label, study);
  }
  return judged;
}

/**
 * Repeats a steady run at five times its length; null if that is not cheap. A short run can live on
 * a client's burst, and misses rare events.
 */
export async function judgeLonger({ scenario, run }: Judged, study: Study): Promise<Judged | null> {
  if (!isStationary(scenario) || LASTING_TIMES * run.eventCount > CHEAP_EVENTS) return null;
  const longer = withTimes(scenario, scenario.warmupNs, LASTING_TIMES * scenario.horizonNs);
  return judgeOnce({ ...longer, replications: 1 }, 'confirm, longer run', study);
}

/** A run can pass although its load fills etcd within the uptime. A plan cannot. */
function withStoreJudged(judged: Judged): Judged {
  const isFull = judged.scenario.kubernetes !== null && judged.summary.store?.full?.isPiledUp;
  return isFull ? { ...judged, verdict: 'bad' } : judged;
}

/** The scenario at the given length; at full length where a short run would not represent it. */
export async function judgeTrial(
  scenario: Scenario,
  length: RunLength,
  label: string,
  options: SearchOptions,
): Promise<Judged> {
  const probeNs = probeHorizonNs(scenario);
  if (length === 'full' || probeNs === null)
    return withStoreJudged(await judgeFully(scenario, label, options));
  const isStart = length === 'start' && probeNs > START_NS;
  const warmupNs = isStart ? Math.min(START_WARMUP_NS, scenario.warmupNs) : scenario.warmupNs;
  const horizonNs = isStart ? START_NS : probeNs;
  const short = { ...withTimes(scenario, warmupNs, horizonNs), replications: 1 };
  const judged = await judgeOnce(short, `${label} (probe)`, options.study);
  // The full run begins with the same events, so it would have the same OOM kill.
  return withStoreJudged({ ...judged, final: judged.oomKilled !== '' });
}

export function checkThresholds(scenario: Scenario, command = 'capacity'): void {
  if (scenario.thresholds.length > 0) return;
  throw new UserError({
    code: 'WT8040',
    message: `${command} needs thresholds: they define which results are acceptable`,
    path: '',
    hint: 'Add thresholds: or slos: to the scenario.',
  });
}

/** A short run with one seed, to measure what a scenario uses. */
export function measureOnce(scenario: Scenario, options: SearchOptions): Promise<Judged> {
  const once = { ...options, seeds: 1, seedsMax: 1, eventsMax: 0 };
  return judgeTrial(scenario, 'probe', 'measure', once);
}
