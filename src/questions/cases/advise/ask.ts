/** Explains the first replication of a scenario for `advise`, without a budget of events. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import type { Diagnosis } from '../../../analyze/causes/diagnosis.ts';
import type { RemedyTrial } from '../../../analyze/causes/remedy-order.ts';
import { type Check, harmsAmong, judgeSides } from '../../../analyze/verdicts/judge-sides.ts';
import type { AskedCase } from '../../../assess/asked-case.ts';
import { changeLimits } from '../../../assess/change-limits.ts';
import { decidingCase } from '../../../assess/deciding-case.ts';
import { pointOf } from '../../../assess/outcome.ts';
import type { Study } from '../../../assess/study.ts';
import { explain } from '../../../assess/trial/explain.ts';
import { withSeeds } from '../../../scenario/derived/seeds.ts';
import type { ParseResult } from '../../../scenario/parse-scenario.ts';

export interface AdvisedCase {
  readonly scenario: Scenario;
  read(set: readonly string[]): ParseResult;
}

/** The case that decides the first replication. Every change is then tried in that case. */
export async function advisedCase(
  given: Scenario,
  parse: (set: readonly string[], fixed?: readonly string[]) => ParseResult,
  study: Study,
): Promise<AdvisedCase> {
  const read: AskedCase['read'] = (set, fixed) => parse(set, fixed).scenario;
  const { asked } = await decidingCase({ scenario: withSeeds(given, 1), read }, study);
  return {
    scenario: { ...asked.scenario, replications: given.replications },
    read: (set) => {
      const scenario = asked.read(set);
      return scenario ? { scenario, experiment: null, problems: [] } : parse(set);
    },
  };
}

export async function explainFirstRun(
  scenario: Scenario,
  parse: (set: readonly string[]) => ParseResult,
  study: Study,
): Promise<Diagnosis> {
  const single = withSeeds(scenario, 1);
  const [runs] = await study.simulate([single], scenario.name);
  const first = { scenario: single, runs, point: pointOf(single, runs) };
  return explain({ ...first, read: (set) => parse(set).scenario }, study, Infinity);
}

/** The released form of the remedy that helped; null if none did. */
export function remedyTrialOf(before: Diagnosis): RemedyTrial | null {
  const tried = before.trial?.remedy;
  return tried ? { before, remedies: tried.remedies, after: tried.after } : null;
}

/** What the remedy makes worse in the first replication. `explainFirstRun` has made both runs. */
export async function remedyHarms(
  scenario: Scenario,
  remedy: RemedyTrial | null,
  parse: (set: readonly string[]) => ParseResult,
  study: Study,
): Promise<Check[]> {
  const changed = remedy && parse(remedy.remedies.flatMap(({ set }) => set)).scenario;
  if (changed === null) return [];
  const scenarios = [scenario, changed].map((one) => ({ ...one, replications: 1 }));
  const runs = await study.simulate(scenarios, 'with a remedy');
  const [before, after] = scenarios.map((one, i) => ({ scenario: one, runs: runs[i] }));
  return harmsAmong(judgeSides(before, after, changeLimits()));
}
