/** The sides of a comparison or a gate: stored results, or cases that get the same seeds. */

import type { Study } from '../run/study.ts';
import { MODEL_REVISION, VERSION } from '../run/version.ts';
import { asRun } from '../scenario/derived/open-ended.ts';
import type { AskedCases } from './read.ts';
import type { ResultSet } from './store/result-set.ts';
import type { AskedCase } from './study/asked-case.ts';
import { changedCase, withHorizon } from './study/asked-case.ts';
import type { DecidedCase } from './study/deciding-case.ts';
import { decidingCase } from './study/deciding-case.ts';
import { KUBERNETES_SLOS } from './study/implied-slos.ts';
import { withAutoSeeds } from './study/seeds.ts';

export interface CaseSide extends Pick<AskedCases, 'name' | 'points'> {
  /** The command that runs these cases. */
  readonly command?: string;
}

export type AskedSide = ResultSet | CaseSide;

export function isStored(side: AskedSide): side is ResultSet {
  return 'modelRevision' in side;
}

/** Finds the cases that decide. They compare only with one length and the same limits. */
export async function decidedSides(
  sides: readonly AskedSide[],
  study: Study,
): Promise<AskedSide[]> {
  const decided = new Map<AskedCase, DecidedCase>();
  const cases = sides.flatMap((side) => (isStored(side) ? [] : side.points));
  for (const one of cases) decided.set(one, await decidingCase(one, study));
  const all = [...decided.values()];
  const lengthNs = ({ found }: DecidedCase): number =>
    found.scenario.isHorizonAuto ? asRun(found.scenario, found.runs).horizonNs : 0;
  const horizonNs = all.reduce((most, one) => Math.max(most, lengthNs(one)), 0);
  const needsSlos = all.some(({ asked }) => asked.assessment?.decidedBy === 'slos');
  const aligned = (one: DecidedCase): AskedCase => {
    const judged = needsSlos ? changedCase(one.asked, KUBERNETES_SLOS.apply) : one.asked;
    return lengthNs(one) < horizonNs ? withHorizon(judged, horizonNs) : judged;
  };
  return sides.map((side) =>
    isStored(side)
      ? side
      : { ...side, points: side.points.map((one) => aligned(decided.get(one)!)) },
  );
}

/** `seeds` limits those of `replications: auto`. */
export async function simulatedSet(
  side: AskedSide,
  study: Study,
  seeds = Infinity,
): Promise<ResultSet> {
  if (isStored(side)) return side;
  const { name, command = '' } = side;
  const scenarios = side.points.map(({ scenario }) => withAutoSeeds(scenario, seeds));
  const runs = await study.simulate(scenarios, name);
  const points = side.points.map(({ axes = {}, assessment }, i) => ({
    axes,
    assessment,
    scenario: scenarios[i],
    runs: runs[i],
  }));
  return { name, points, version: VERSION, modelRevision: MODEL_REVISION, command };
}
