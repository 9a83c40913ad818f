/** Tries the remedy of a scenario's diagnosis, and then ranks it among common changes. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { Diagnosis, TriedRemedy } from '../../explain/causes/diagnosis.ts';
import { remedyName } from '../../explain/remedies/remedy-text.ts';
import { explain } from '../../explain/reruns/explain.ts';
import { pointOf } from '../../explain/reruns/outcome.ts';
import { questionOf } from '../../judge/cluster/subjects.ts';
import type { Study } from '../../run/study.ts';
import { withSeeds } from '../../scenario/derived/counts.ts';
import { profilesByName } from '../../scenario/disks/named.ts';
import type { ReadCase } from '../read.ts';
import type { AskedCase } from '../study/asked-case.ts';
import { decidingCase } from '../study/deciding-case.ts';
import type { AdviceCandidate, AdviceEffort } from './ranking.ts';
import { adviseOn } from './ranking.ts';
import type { Advice } from './result.ts';
import type { WhatIf } from './what-ifs.ts';
import { standardWhatIfs } from './what-ifs.ts';

export interface AdviceOptions extends AdviceEffort {
  readonly command?: string;
  /** The command that compares the scenario with these settings. */
  readonly comparing?: (set: readonly string[], seeds: number) => string;
  /** The ranking takes many more runs than the remedy. */
  readonly onRemedy?: (remedy: TriedRemedy) => void;
}

/** Explains a case with one replication, without a budget of events. */
export async function diagnosisOf({ scenario, read }: AskedCase, study: Study): Promise<Diagnosis> {
  const [runs] = await study.simulate([scenario], scenario.name);
  return explain({ scenario, runs, point: pointOf(scenario, runs), read }, study, Infinity);
}

/** The remedy that was tried, then the standard changes. */
function changesOf(scenario: Scenario, { trial }: Diagnosis): WhatIf[] {
  const standard = standardWhatIfs(scenario, profilesByName);
  if (!trial?.remedy) return standard;
  const set = trial.remedy.remedies.flatMap((remedy) => remedy.set);
  return [{ name: remedyName(trial.remedy.remedies), set, but: '', lessSafe: false }, ...standard];
}

/** Every change is tried in the case that decides the first replication. */
export async function askAdvice(
  given: ReadCase,
  { command = '', comparing, onRemedy, ...effort }: AdviceOptions,
  study: Study,
): Promise<Advice> {
  const { name } = given.scenario;
  const { asked } = await decidingCase({ ...given, scenario: withSeeds(given.scenario, 1) }, study);
  const diagnosis = await diagnosisOf(asked, study);
  if (diagnosis.trial?.remedy) onRemedy?.(diagnosis.trial.remedy);
  const { scenario } = asked;
  const possible: AdviceCandidate[] = [];
  const impossible: Advice['impossible'][number][] = [];
  for (const change of changesOf(scenario, diagnosis)) {
    const changed = asked.read(change.set);
    if (changed !== null) possible.push({ change, scenario: changed });
    else impossible.push({ name: change.name, reason: given.problemsWith(change.set)[0].message });
  }
  const ranked = await adviseOn(scenario, possible, effort, study);
  const repeats = Object.fromEntries(
    comparing
      ? possible.map(({ change }) => [change.name, comparing(change.set, ranked.seeds)])
      : [],
  );
  return {
    name,
    command,
    question: questionOf([scenario]),
    diagnosis,
    ...ranked,
    impossible,
    repeats,
  };
}
