/**
 * Finds the case whose runs answer for a scenario: long enough, without the credits that its load
 * spends, and with its worst leader. Every command and the library report that case.
 */
import type { Assessment } from '../analyze/figures/measured.ts';
import { figureValues } from '../analyze/runs/figure-values.ts';
import { REQUEST_METRIC } from '../analyze/runs/outcome.ts';
import { verdictOf } from '../analyze/verdicts/objections.ts';
import { VERDICT_ORDER } from '../analyze/verdicts/verdict-order.ts';
import { type AskedCase, changedCase, withHorizon } from './asked-case.ts';
import { type SpentCredits, spentCredits } from './conditions/credits.ts';
import { FIRST_LEADER, leaderVariants } from './conditions/leader.ts';
import { SLOWER_CPUS } from './conditions/slower-cpus.ts';
import { type LastingCase, lastingCase, withTimeForWork } from './lasting.ts';
import type { Assessed } from './outcome.ts';
import type { Study } from './study.ts';
import { underCondition } from './under-conditions.ts';

export interface DecidedCase extends LastingCase {
  /** Present if the runs used burst credits at first. */
  readonly credits?: SpentCredits;
}

/** As etcd's own clients see it, and as the API servers do. */
const LATENCIES = [REQUEST_METRIC, 'etcd_request_duration_seconds'];
/** A smaller difference between two leaders is noise. */
const WORSE_FACTOR = 1.1;

/** Lower is worse. Nothing judges a point without a verdict, so it counts as a pass. */
function rankOf({ point }: Assessed): number {
  const verdict = verdictOf(point);
  return VERDICT_ORDER.indexOf(verdict === null || verdict === 'untested' ? 'pass' : verdict);
}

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

function noted(next: LastingCase, assessment: Assessment): LastingCase {
  const all = { ...next.asked.assessment, ...assessment };
  return { ...next, asked: { ...next.asked, assessment: all } };
}

/** Records the condition if it turns the verdict. */
function turnedBy(
  condition: Assessment['decidedBy'],
  before: LastingCase,
  after: LastingCase,
): LastingCase {
  return rankOf(after.found) < rankOf(before.found)
    ? noted(after, { decidedBy: condition })
    : after;
}

async function lasting(asked: AskedCase, study: Study): Promise<LastingCase> {
  return lastingCase(await withTimeForWork(asked, study), study);
}

async function withCreditsSpent(
  given: LastingCase,
  spent: SpentCredits,
  study: Study,
): Promise<LastingCase> {
  const next =
    spent.names.length === 0 ? given : await lasting(changedCase(given.asked, spent.apply), study);
  return noted(turnedBy('credits', given, next), { spentCredits: spent.names });
}

async function withWorstLeader(given: LastingCase, study: Study): Promise<LastingCase> {
  const variants = leaderVariants(given.asked.scenario);
  if (variants.length === 0) return given;
  let worst = noted(given, { leader: FIRST_LEADER });
  for (const { leader, apply } of variants) {
    const other = await lasting(changedCase(given.asked, apply), study);
    if (isWorse(other.found, worst.found)) worst = noted(other, { leader });
  }
  return turnedBy('leader', given, worst);
}

async function withSlowerCpusTried(given: LastingCase, study: Study): Promise<LastingCase> {
  const { recovery } = await underCondition(given.found, SLOWER_CPUS, study);
  return recovery?.onSlowerCpus ? noted(given, { onSlowerCpus: recovery.onSlowerCpus }) : given;
}

/** The case must have had `withTimeForWork`. */
export async function decidingCaseOf(asked: AskedCase, study: Study): Promise<DecidedCase> {
  const own = await lastingCase(asked, study);
  const credits = await spentCredits(own.found, study);
  const sustained = credits ? await withCreditsSpent(own, credits, study) : own;
  const worst = await withWorstLeader(sustained, study);
  return { ...(await withSlowerCpusTried(worst, study)), credits };
}

export async function decidingCase(asked: AskedCase, study: Study): Promise<DecidedCase> {
  return decidingCaseOf(await withTimeForWork(asked, study), study);
}

/** Decides the sides of a comparison. Rates and counts compare only between runs of one length. */
export async function decidingSides(
  sides: readonly (readonly AskedCase[])[],
  study: Study,
): Promise<AskedCase[][]> {
  const decided: AskedCase[][] = [];
  for (const side of sides) {
    const own: AskedCase[] = [];
    for (const asked of side) own.push((await decidingCase(asked, study)).asked);
    decided.push(own);
  }
  const lengths = decided
    .flat()
    .map(({ scenario }) => (scenario.isHorizonAuto ? scenario.horizonNs : 0));
  const horizonNs = lengths.reduce((a, b) => Math.max(a, b), 0);
  return decided.map((side) => side.map((asked) => withHorizon(asked, horizonNs)));
}
