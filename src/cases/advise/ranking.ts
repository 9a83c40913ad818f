/** Compares each change with the unchanged scenario. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { resultOfRuns } from '../../explain/reruns/outcome.ts';
import type { ConstantValues, DecidingConstant } from '../../judge/statistics/constant-samples.ts';
import type { Goal } from '../../judge/verdicts/goal-changes.ts';
import { judgeSides } from '../../judge/verdicts/judge-sides.ts';
import { BASELINE } from '../../report/cases/summary-cases.ts';
import type { RunResult } from '../../run/result.ts';
import type { Study } from '../../run/study.ts';
import { withSeeds } from '../../scenario/derived/counts.ts';
import { changeLimits } from '../study/change-limits.ts';
import { constantSamples, decidingConstant, runUnderConstants } from '../study/constants.ts';
import { STUDY_DEFAULTS } from '../study/defaults.ts';
import { LARGE_CHANGE, seedSteps, withEnoughSeeds } from '../study/seeds.ts';
import {
  agrees,
  bestOf,
  contenders,
  type Effect,
  effectOn,
  type GoalAdvice,
  goalsOf,
  hasClearBest,
  rankEffects,
  relativeChange,
} from './effects.ts';
import type { Advice } from './result.ts';
import type { WhatIf } from './what-ifs.ts';

export interface AdviceCandidate {
  readonly change: WhatIf;
  readonly scenario: Scenario;
}

export interface AdviceEffort {
  /** Seeds for every change. By default they are added until the best change is clear. */
  readonly seeds?: number;
  /** Number of samples of the model constants. */
  readonly uncertainty: number;
  /** Samples every change that helps. By default, only the best is, and only if it gains little. */
  readonly samplesAlways?: boolean;
}

/** Runs of the scenario as it is, and with each change, at every sample of the constants. */
interface Sampled {
  readonly samples: readonly ConstantValues[];
  readonly before: readonly RunResult[];
  readonly after: ReadonlyMap<WhatIf, readonly RunResult[]>;
}

async function sampleRuns(
  scenario: Scenario,
  candidates: readonly AdviceCandidate[],
  count: number,
  study: Study,
): Promise<Sampled> {
  const scenarios = [scenario, ...candidates.map((candidate) => candidate.scenario)];
  const samples = candidates.length === 0 ? [] : constantSamples(scenarios, count);
  const runs = await runUnderConstants(scenarios, samples, 'sampling model constants', study);
  const ofScenario = (i: number) => runs.map((sample) => sample[i]);
  const after = candidates.map(({ change }, i) => [change, ofScenario(i + 1)] as const);
  return { samples, before: ofScenario(0), after: new Map(after) };
}

type Side = readonly [name: string, scenario: Scenario, runs: readonly RunResult[]];

interface Ranked {
  readonly seeds: number;
  readonly advice: readonly GoalAdvice[];
  readonly sides: readonly Side[];
}

/** Ranks the changes for each goal, from this many seeds. `settled` changes keep theirs. */
async function rankedWith(
  seeds: number,
  given: Scenario,
  candidates: readonly AdviceCandidate[],
  settled: ReadonlyMap<AdviceCandidate, number>,
  study: Study,
): Promise<Ranked> {
  const scenario = withSeeds(given, seeds);
  const changed = candidates.map((one) => withSeeds(one.scenario, settled.get(one) ?? seeds));
  const [before, ...after] = await study.simulate([scenario, ...changed], 'changes');
  const goals = goalsOf(scenario, before);
  const byCandidate = candidates.map(({ change }, i) => {
    const runs = before.slice(0, after[i].length);
    const side = { scenario: changed[i], runs: after[i] };
    const all = judgeSides({ scenario, runs }, side, changeLimits(), { goals });
    return all.flatMap((one) => (one.kind === 'goal' ? effectOn(one, change, all) : []));
  });
  const advice = goals.map((goal, i) => ({
    goal,
    effects: rankEffects(
      goal,
      byCandidate.flatMap((effects) => effects[i] ?? []),
    ),
  }));
  const sides = candidates.map(({ change }, i): Side => [change.name, changed[i], after[i]]);
  return { seeds, advice, sides: [[BASELINE, scenario, before], ...sides] };
}

/** The changes whose verdict the model's constants must confirm. */
function changesToSample(advice: readonly GoalAdvice[], samplesAlways = false): WhatIf[] {
  const isSmall = ({ paired }: Effect): boolean => {
    const means = [paired?.before.mean ?? 0, paired?.after.mean ?? 0];
    return Math.max(...means) < LARGE_CHANGE * Math.min(...means);
  };
  return advice
    .flatMap(({ effects }) =>
      samplesAlways ? effects : [bestOf(effects) ?? []].flat().filter(isSmall),
    )
    .filter(({ verdict }) => verdict === 'better')
    .map(({ change }) => change);
}

/** Measures each change's effect on the thresholds. */
export async function adviseOn(
  scenario: Scenario,
  candidates: readonly AdviceCandidate[],
  effort: AdviceEffort,
  study: Study,
): Promise<Pick<Advice, 'goals' | 'seeds' | 'samples' | 'results'>> {
  // Three seeds cannot prove a gain that the first lacks, so such a change keeps one seed.
  const settled = new Map<AdviceCandidate, number>();
  const attempt = async (seeds: number): Promise<Ranked> => {
    const ranked = await rankedWith(seeds, scenario, candidates, settled, study);
    const open = contenders(ranked.advice);
    for (const one of candidates)
      if (!settled.has(one) && !open.includes(one.change)) settled.set(one, seeds);
    return ranked;
  };
  const { seeds, advice, sides } = await withEnoughSeeds(
    effort.seeds ? [effort.seeds] : seedSteps(1, STUDY_DEFAULTS.adviceSeeds),
    attempt,
    (found) => hasClearBest(found.advice),
  );
  const toSample = changesToSample(advice, effort.samplesAlways);
  const helpful = candidates.filter(({ change }) => toSample.includes(change));
  const sampled = await sampleRuns(scenario, helpful, effort.uncertainty, study);
  const judged: GoalAdvice[] = [];
  for (const { goal, effects } of advice) {
    const seen = effects.map((effect) => underConstants(goal, effect, sampled));
    // Finding the deciding constant takes about 15 runs, so do it only for the best change.
    const first = bestOf(seen);
    const decidedBy =
      first?.verdict === 'inconclusive'
        ? await decide(goal, first, { scenario, candidates, sampled, study })
        : null;
    judged.push({ goal, effects: seen.map((e) => (e === first ? { ...e, decidedBy } : e)) });
  }
  const results = Object.fromEntries(
    sides.map(([name, own, runs]) => [name, resultOfRuns(own, runs)]),
  );
  return { seeds, samples: sampled.samples.length, goals: judged, results };
}

/** Adds the effect's range over the sampled constants; inconclusive if any sample disagrees. */
function underConstants(goal: Goal, effect: Effect, { before, after }: Sampled): Effect {
  const runs = after.get(effect.change);
  if (runs === undefined || runs.length === 0 || effect.verdict !== 'better') return effect;
  const changes = runs.flatMap((run, i) => relativeChange(goal, before[i], run) ?? []);
  const holds = runs.every((run, i) => agrees(goal, before[i], run));
  return { ...effect, underConstants: changes, verdict: holds ? 'better' : 'inconclusive' };
}

interface Deciding {
  readonly scenario: Scenario;
  readonly candidates: readonly AdviceCandidate[];
  readonly sampled: Sampled;
  readonly study: Study;
}

async function decide(
  goal: Goal,
  { change }: Effect,
  { scenario, candidates, sampled, study }: Deciding,
): Promise<DecidingConstant | null> {
  const after = sampled.after.get(change) ?? [];
  const contrary = after.findIndex((run, i) => !agrees(goal, sampled.before[i], run));
  const changed = candidates.find((candidate) => candidate.change === change);
  if (contrary < 0 || changed === undefined) return null;
  const holds = ([a, b]: readonly RunResult[]) => agrees(goal, a, b);
  const pair = [scenario, changed.scenario];
  return decidingConstant(pair, sampled.samples[contrary], holds, study);
}
