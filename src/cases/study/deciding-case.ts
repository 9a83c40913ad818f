/**
 * Finds the case whose runs answer for a scenario: long enough, without the credits that its load
 * spends, in a slow period of its disk, and with its worst leader. Every command and the library
 * report that case.
 */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { type Assessed, pointOf } from '../../explain/reruns/outcome.ts';
import { summarize } from '../../explain/summary.ts';
import { figureValues } from '../../judge/runs/figure-values.ts';
import { REQUEST_METRIC } from '../../judge/runs/labels.ts';
import { isMiss, verdictOf } from '../../judge/verdicts/objections.ts';
import { isStationary } from '../../judge/verdicts/point-verdict.ts';
import { EVENTS, eventsOf } from '../../run/budgets.ts';
import type { Study } from '../../run/study.ts';
import { withSeeds } from '../../scenario/derived/counts.ts';
import { withinAutoLimits } from '../../scenario/resolve/horizon.ts';
import type { SpentCredits } from '../conditions/condition.ts';
import { longerRun, mayFailLater, recoveryOnSlowerCpus } from '../conditions/longer-run.ts';
import { type AskedCase, changedCase, withHorizon } from './asked-case.ts';
import { autoSteps, hasEnoughSeeds, withAutoSeeds, withEnoughSeeds } from './seeds.ts';
import { type CaseJudge, rankOf, worstCase } from './worst-case.ts';

// Raises the horizon of a scenario with `horizon: auto`, if all its seeds leave a threshold open. A
// single run cannot tell that. It continues by itself for its steps and its recovery.

/** An open threshold gets a minute. If more time must decide it, it gets the SLOs' five minutes. */
const OPEN_S = { any: 60, growth: 3, max: 305 } as const;
const ROUNDS_MAX = 4;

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

/** 0 if the runs fail, which is known however they go on, or if longer ones exceed the budget. */
function horizonToKnowNs(latest: Assessed): number {
  const { point, runs } = latest;
  const horizonNs = withinAutoLimits(secondsForThresholds(latest));
  const lastedNs = Math.min(...runs.map(({ simulatedNs }) => simulatedNs));
  const isAffordable = (eventsOf(runs) * horizonNs) / lastedNs <= EVENTS.inquiry;
  return verdictOf(point) !== 'fail' && horizonNs > lastedNs && isAffordable ? horizonNs : 0;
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
    found = await withItsSeeds(asked.scenario, study);
  }
  return { asked, found };
}

export interface DecidedCase extends LastingCase {
  /** Present if the runs used burst credits at first. */
  readonly credits?: SpentCredits;
}

/** As etcd's own clients see it, and as the API servers do. */
const LATENCIES = [REQUEST_METRIC, 'etcd_request_duration_seconds'];
/** A smaller difference between two leaders is noise. */
const WORSE_FACTOR = 1.1;

function illNsOf({ point }: Assessed): number {
  return point.diagnosis.health.reduce((sum, { durationNs }) => sum + durationNs, 0);
}

function latencyOf({ runs }: Assessed): number {
  const means = LATENCIES.map((metric) => figureValues(metric, 'mean', [runs[0]]).values[0] ?? 0);
  return Math.max(...means);
}

/** By the verdict, then by the time in ill health, then by etcd's latency. */
function isWorse(one: Assessed, other: Assessed): boolean {
  if (rankOf(one) !== rankOf(other)) return rankOf(one) < rankOf(other);
  for (const sizeOf of [illNsOf, latencyOf]) {
    const [a, b] = [sizeOf(one), sizeOf(other)];
    if (Math.max(a, b) > WORSE_FACTOR * Math.min(a, b)) return a > b;
  }
  return false;
}

/** Without `explains`, a case that fails gets no run that could only add a fact. */
export async function decidingCase(
  given: AskedCase,
  study: Study,
  explains = true,
): Promise<DecidedCase> {
  const judge: CaseJudge<LastingCase> = {
    under: ({ asked }, { apply }) => lastingCase(changedCase(asked, apply), study),
    found: ({ found }) => found,
    isWorse: (one, other) => isWorse(one.found, other.found),
    isFinal: () => false,
  };
  const { worst, assessment, credits } = await worstCase(
    await lastingCase(given, study),
    judge,
    study,
  );
  const isSettled = !explains && verdictOf(worst.found.point) === 'fail';
  const onSlowerCpus = isSettled ? undefined : await recoveryOnSlowerCpus(worst.found, study);
  const all = { ...given.assessment, ...assessment, ...(onSlowerCpus && { onSlowerCpus }) };
  const asked = Object.keys(all).length === 0 ? worst.asked : { ...worst.asked, assessment: all };
  return { asked, found: worst.found, credits };
}

/** Unlike a trial, the point also has the doubts that its runs leave open. */
export function answered({ asked: { assessment }, found }: DecidedCase): Assessed {
  const { scenario, runs } = found;
  return { ...found, point: summarize(runs, [{ scenario, assessment }]).points[0] };
}
