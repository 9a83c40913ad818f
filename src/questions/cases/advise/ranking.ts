/** Compares each change with the unchanged scenario. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import {
  agrees,
  bestOf,
  type Effect,
  effectOn,
  type GoalAdvice,
  goalsOf,
  rankEffects,
  relativeChange,
} from '../../../analyze/advice/effects.ts';
import type { WhatIf } from '../../../analyze/advice/what-ifs.ts';
import type {
  ConstantValues,
  DecidingConstant,
} from '../../../analyze/statistics/constant-samples.ts';
import type { Goal } from '../../../analyze/verdicts/goal-changes.ts';
import { judgeSides } from '../../../analyze/verdicts/judge-sides.ts';
import { changeLimits } from '../../../assess/change-limits.ts';
import { constantSamples, decidingConstant, runUnderConstants } from '../../../assess/constants.ts';
import type { Study } from '../../../assess/study.ts';
import type { RunResult } from '../../../run/result.ts';

export interface AdviceCandidate {
  readonly change: WhatIf;
  readonly scenario: Scenario;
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

/** Measures each change's effect on the thresholds. `uncertainty`: samples of model constants. */
export async function adviseOn(
  scenario: Scenario,
  candidates: readonly AdviceCandidate[],
  uncertainty: number,
  study: Study,
): Promise<GoalAdvice[]> {
  const scenarios = [scenario, ...candidates.map((candidate) => candidate.scenario)];
  const [before, ...after] = await study.simulate(scenarios, 'changes');
  const goals = goalsOf(scenario, before);
  const byCandidate = candidates.map((candidate, i) => {
    const changed = { scenario: candidate.scenario, runs: after[i] };
    const all = judgeSides({ scenario, runs: before }, changed, changeLimits(), { goals });
    return all.flatMap((one) => (one.kind === 'goal' ? effectOn(one, candidate.change, all) : []));
  });
  const advice = goals.map((goal, i) => ({
    goal,
    effects: byCandidate.flatMap((effects) => effects[i] ?? []),
  }));
  const helps = (change: WhatIf) =>
    advice.some(({ effects }) =>
      effects.some((effect) => effect.change === change && effect.verdict === 'better'),
    );
  const helpful = candidates.filter(({ change }) => helps(change));
  const sampled = await sampleRuns(scenario, helpful, uncertainty, study);
  const judged: GoalAdvice[] = [];
  for (const { goal, effects } of advice) {
    const seen = rankEffects(
      goal,
      effects.map((effect) => underConstants(goal, effect, sampled)),
    );
    // Finding the deciding constant takes about 15 runs, so do it only for the best change.
    const first = bestOf(seen);
    const decidedBy =
      first?.verdict === 'undecided'
        ? await decide(goal, first, { scenario, candidates, sampled, study })
        : null;
    judged.push({ goal, effects: seen.map((e) => (e === first ? { ...e, decidedBy } : e)) });
  }
  return judged;
}

/** Adds the effect's range over the sampled constants; undecided if any sample disagrees. */
function underConstants(goal: Goal, effect: Effect, { before, after }: Sampled): Effect {
  const runs = after.get(effect.change);
  if (runs === undefined || runs.length === 0 || effect.verdict !== 'better') return effect;
  const changes = runs.flatMap((run, i) => relativeChange(goal, before[i], run) ?? []);
  const holds = runs.every((run, i) => agrees(goal, before[i], run));
  return { ...effect, underConstants: changes, verdict: holds ? 'better' : 'undecided' };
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
