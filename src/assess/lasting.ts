/** Extends a run with `horizon: auto` until its verdict is known. */

import { NS_PER_S, sumAll } from '../../engine/core/index.ts';
import { stepName } from '../../spec/objects/index.ts';
import type { Scenario } from '../../spec/scenario/index.ts';
import { type WorkSummary, workLeft } from '../analyze/runs/work.ts';
import { BURST_MARGIN, unreachedOf } from '../analyze/verdicts/doubts.ts';
import { verdictOf } from '../analyze/verdicts/objections.ts';
import { isStationary } from '../analyze/verdicts/point-verdict.ts';
import { isMiss } from '../analyze/verdicts/verdict-order.ts';
import { withSeeds } from '../scenario/derived/seeds.ts';
import { AUTO_HORIZON_NS, withinAutoLimits } from '../scenario/resolve/horizon.ts';
import { type AskedCase, withHorizon } from './asked-case.ts';
import { EVENTS, eventsOf } from './budgets.ts';
import { longerRun, mayFailLater } from './conditions/longer-run.ts';
import { RECOVERY_WAIT_S } from './faults/recovery.ts';
import { type Assessed, pointOf } from './outcome.ts';
import { workOfCases } from './outlook.ts';
import { autoSteps, hasEnoughSeeds, withAutoSeeds, withEnoughSeeds } from './seeds.ts';
import type { Study } from './study.ts';

const GROWTH = { min: 1.5, max: 8 } as const;
/** An open threshold gets a minute. If more time must decide it, it gets the SLOs' five minutes. */
const OPEN_S = { any: 60, growth: 3, max: 305 } as const;

/** A fault that repeats can leave something open at every length. */
const ROUNDS_MAX = 4;
/** A backlog of pods shrinks if a longer run leaves less than this share of it. */
const SHRINKING = 0.95;

function burstNames({ kubernetes }: Scenario): string[] {
  const loads = kubernetes?.load ?? [];
  return loads.filter(({ kind }) => ['create', 'scale', 'rollout'].includes(kind)).map(stepName);
}

/** Credentials and clocks can stay wrong for hours, whatever the cluster does. */
function hasEndingFaults({ faults }: Scenario): boolean {
  const ending = faults.filter(
    ({ forNs, action }) => forNs < Infinity && action.kind !== 'clockStep',
  );
  return faults.length > 0 && ending.length === faults.length;
}

function mayNeedLonger(scenario: Scenario): boolean {
  const hasEnd = burstNames(scenario).length > 0 || hasEndingFaults(scenario);
  return scenario.isHorizonAuto === true && hasEnd;
}

interface BurstProgress {
  readonly done: number;
  readonly left: number;
}

/** Pods that fit on no node count as neither. */
function progressOf({ point }: Assessed, counts: (work: WorkSummary) => boolean): BurstProgress {
  const all = (point.work ?? []).filter(counts);
  return {
    done: sumAll(all.map(({ succeeded }) => succeeded)),
    left: sumAll(all.map(workLeft)),
  };
}

/**
 * The progress of unfinished bursts; undefined if a longer run would not finish them. The pods of
 * a controller belong to no load, and churn adds to them. So they count only while fewer are left.
 */
function burstProgress(latest: Assessed, earlier?: Assessed): BurstProgress | undefined {
  const names = burstNames(latest.scenario);
  const isOwn = ({ load }: WorkSummary): boolean => names.includes(load);
  const isPods = ({ kind, load }: WorkSummary): boolean => kind === 'pods' && load === '';
  const own = progressOf(latest, isOwn);
  if (own.left === 0) return undefined;
  if (earlier === undefined || own.done > progressOf(earlier, isOwn).done) return own;
  const pods = progressOf(latest, isPods);
  return pods.left < SHRINKING * progressOf(earlier, isPods).left ? pods : undefined;
}

function secondsForWork(given: Scenario, latest: Assessed, earlier?: Assessed): number {
  const seconds = latest.scenario.horizonNs / NS_PER_S;
  const progress = burstProgress(latest, earlier);
  if (progress !== undefined) {
    const { done, left } = progress;
    const growth = done === 0 ? GROWTH.min : (BURST_MARGIN * (done + left)) / done;
    return seconds * Math.max(GROWTH.min, Math.min(GROWTH.max, growth));
  }
  // A sparse load that has sent nothing since its last failure is not waiting for a recovery.
  const isIll = latest.point.diagnosis.health.some((one) => !one.recovered && !one.isSilent);
  if (!isIll || !hasEndingFaults(given)) return seconds;
  const ends = Object.values(RECOVERY_WAIT_S).map((waitS) => given.horizonNs / NS_PER_S + waitS);
  return ends.find((end) => end > seconds) ?? seconds;
}

/** The end of a reaction, a burst allowance, failing probes or a recovery. */
function secondsForEvents({ scenario, runs, point }: Assessed): number {
  const reachable = unreachedOf(scenario, runs, point.diagnosis.recovery)
    .map(({ horizonNs = 0 }) => horizonNs)
    .filter((horizonNs) => horizonNs <= AUTO_HORIZON_NS.max);
  return Math.max(0, ...reachable) / NS_PER_S;
}

function secondsForThresholds({ scenario, point }: Assessed): number {
  const open = point.thresholds.filter(({ verdict }) => isMiss(verdict));
  if (open.length === 0) return 0;
  const needsTime =
    isStationary(scenario) &&
    open.some(
      ({ verdict, reason }) =>
        verdict === 'overloaded' || reason === 'few-samples' || reason === 'growing',
    );
  const grown = Math.min(OPEN_S.max, (OPEN_S.growth * scenario.horizonNs) / NS_PER_S);
  return needsTime ? grown : OPEN_S.any;
}

/** The horizon of a run that lasts this long; 0 if its events would exceed the budget. */
function affordableNs({ scenario, runs }: Assessed, seconds: number, eventsMax: number): number {
  const horizonNs = withinAutoLimits(seconds);
  return (eventsOf(runs) * horizonNs) / scenario.horizonNs <= eventsMax ? horizonNs : 0;
}

/** A failure is known, however the run goes on. */
function horizonToKnowNs(latest: Assessed): number {
  if (verdictOf(latest.point) === 'fail') return 0;
  return Math.max(
    affordableNs(latest, secondsForEvents(latest), EVENTS.search),
    affordableNs(latest, secondsForThresholds(latest), EVENTS.inquiry),
  );
}

async function simulated(scenario: Scenario, study: Study): Promise<Assessed> {
  const [runs] = await study.simulate([scenario], scenario.name);
  return { scenario, runs, point: pointOf(scenario, runs) };
}

function withItsSeeds(given: Scenario, study: Study): Promise<Assessed> {
  const attempt = (seeds: number): Promise<Assessed> =>
    simulated(withAutoSeeds(given, seeds), study);
  return withEnoughSeeds(autoSteps([given]), attempt, hasEnoughSeeds);
}

/** Gives bursts and faults the time that a first run shows them to need. It spends one seed. */
export async function withTimeForWork(given: AskedCase, study: Study): Promise<AskedCase> {
  let asked = given;
  let earlier: Assessed | undefined;
  while (mayNeedLonger(asked.scenario)) {
    const latest = await simulated(withSeeds(asked.scenario, 1), study);
    const longer = withHorizon(
      asked,
      withinAutoLimits(secondsForWork(given.scenario, latest, earlier)),
    );
    if (longer === asked) break;
    asked = longer;
    earlier = latest;
  }
  return asked;
}

/** The case at several times its length, if it passes only because it is short. */
async function refutedByTime(asked: AskedCase, found: Assessed, study: Study): Promise<AskedCase> {
  const variant = longerRun(found);
  if (variant === undefined || !mayFailLater(found)) return asked;
  const longer = withHorizon(asked, variant.apply(found.scenario).horizonNs);
  if (longer === asked) return asked;
  const verdict = verdictOf((await simulated(withSeeds(longer.scenario, 1), study)).point);
  // One run can be inconclusive only because the others are missing.
  return verdict === 'fail' || verdict === 'overloaded' ? longer : asked;
}

export interface LastingCase {
  readonly asked: AskedCase;
  readonly found: Assessed;
}

/** Simulates the case with its seeds, for as long as its verdict needs. */
export async function lastingCase(given: AskedCase, study: Study): Promise<LastingCase> {
  let asked = given;
  let found = await withItsSeeds(asked.scenario, study);
  let isLongerTried = false;
  for (let round = 0; round < ROUNDS_MAX && asked.scenario.isHorizonAuto; round++) {
    let longer = withHorizon(asked, horizonToKnowNs(found));
    if (longer === asked && !isLongerTried) {
      isLongerTried = true;
      longer = await refutedByTime(asked, found, study);
    }
    if (longer === asked) break;
    asked = longer;
    study.expect?.(workOfCases([asked.scenario]));
    found = await withItsSeeds(asked.scenario, study);
  }
  return { asked, found };
}
