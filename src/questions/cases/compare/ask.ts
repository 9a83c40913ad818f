/** Simulates the settings of a comparison with the same seeds, and compares each with the first. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import type { ScenarioPoint } from '../../../analyze/figures/measured.ts';
import type { Change } from '../../../analyze/verdicts/judge-sides.ts';
import type { AskedCase } from '../../../assess/asked-case.ts';
import { withCompactionTried } from '../../../assess/conditions/compaction.ts';
import { decidingSides } from '../../../assess/deciding-case.ts';
import { pointOf } from '../../../assess/outcome.ts';
import {
  autoSteps,
  dependsOnChance,
  hasEnoughSeeds,
  withAutoSeeds,
  withEnoughSeeds,
} from '../../../assess/seeds.ts';
import type { Study } from '../../../assess/study.ts';
import { MODEL_REVISION, VERSION } from '../../../run/version.ts';
import type { ResultPoint, ResultSet } from '../../../store/result-set.ts';
import { type Compared, type CompareOptions, compareSets } from './sets.ts';

/** Stored results, or scenarios to simulate. */
type Setting = ResultSet | { readonly name: string; readonly points: readonly AskedCase[] };

interface ComparedSets {
  readonly sets: readonly ResultSet[];
  readonly compared: readonly Compared[];
}

/** One pair of runs decides a change by this factor. */
const FACTOR = 2;

function isLarge(change: Change): boolean {
  if (change.kind !== 'asked' && change.kind !== 'figure') return false;
  const values =
    change.kind === 'asked'
      ? [change.before.value, change.after.value]
      : [change.before ?? 0, change.after ?? 0];
  // A single stall can multiply a tail, and a single event a count.
  const isRobust =
    change.kind === 'asked'
      ? change.unit !== '1' &&
        change.name !== 'write_p99' &&
        change.subject !== 'disruption' &&
        change.unit !== 'ratio'
      : change.statistic === 'p50';
  return isRobust && Math.max(...values) >= FACTOR * Math.min(...values);
}

/** Whether a clock step has any effect follows from its size, and not from the seed. */
function withoutClockSteps(scenario: Scenario): Scenario {
  return {
    ...scenario,
    faults: scenario.faults.filter(({ action }) => action.kind !== 'clockStep'),
  };
}

function hasSameEvents([first, ...others]: readonly ResultSet[]): boolean {
  const digestsOf = ({ points }: ResultSet): string =>
    points.flatMap(({ runs }) => runs.map(({ digest }) => digest)).join();
  return others.every((set) => digestsOf(set) === digestsOf(first));
}

/** "No change" is certain early only if no event differs. A gate always gets every seed. */
function hasEnoughPairs(sets: readonly ResultSet[], compared: Compared): boolean {
  const { gates, changes = [], figures = [] } = compared;
  const points = sets.flatMap((set) => set.points);
  if (gates.length > 0) return false;
  const isIdle = hasSameEvents(sets) && [...figures, ...changes].every((one) => one.isCertain);
  if (isIdle && !points.some(({ scenario }) => dependsOnChance(withoutClockSteps(scenario))))
    return true;
  if (points.some(({ scenario }) => dependsOnChance(scenario))) return false;
  const moved = [...figures, ...changes].filter((one) => one.isCertain && one.trend !== 'same');
  const isAlone = points.some(({ runs }) => runs.length === 1);
  if (moved.some((one) => one.trend === 'worse' && (isLarge(one) || !isAlone))) return true;
  // "Better" must not hide a failure that `run` finds with more seeds.
  return (
    moved.some(isLarge) &&
    points.every((one) => hasEnoughSeeds({ ...one, point: pointOf(one.scenario, one.runs) }))
  );
}

/** Whether more seeds cannot change the verdict of any point, as `run` requires. */
function hasVerdicts({ points }: ResultSet): boolean {
  return points.every(
    (one) =>
      one.scenario.thresholds.length === 0 ||
      hasEnoughSeeds({ ...one, point: pointOf(one.scenario, one.runs) }),
  );
}

function isStored(setting: Setting): setting is ResultSet {
  return 'modelRevision' in setting;
}

export async function simulatedSet(
  { name, points: given }: { readonly name: string; readonly points: readonly ScenarioPoint[] },
  study: Study,
  seeds = Infinity,
): Promise<ResultSet> {
  const scenarios = given.map(({ scenario }) => withAutoSeeds(scenario, seeds));
  const runs = await study.simulate(scenarios, name);
  const points = given.map(({ axes = {}, assessment }, i) => ({
    axes,
    assessment,
    scenario: scenarios[i],
    runs: runs[i],
  }));
  return { name, points, version: VERSION, modelRevision: MODEL_REVISION, command: '' };
}

async function withConditionsTried(set: ResultSet, study: Study): Promise<ResultSet> {
  const points: ResultPoint[] = [];
  for (const one of set.points) {
    const subject = { ...one, point: pointOf(one.scenario, one.runs) };
    const diagnosis = await withCompactionTried(subject, study);
    points.push({ ...one, tried: { diagnosis, keys: one.runs.map(({ key }) => key) } });
  }
  return { ...set, points };
}

/** `onOpen` gets each result that needs more seeds. A selected `metric` needs its interval. */
export async function compareSettings(
  asked: readonly Setting[],
  given: CompareOptions & { readonly metric?: readonly string[] },
  study: Study,
  onOpen?: (found: ComparedSets) => void,
): Promise<ComparedSets> {
  const options = { ...given, isSimulated: !asked.some(isStored) };
  const decided = await decidingSides(
    asked.map((one) => (isStored(one) ? [] : one.points)),
    study,
  );
  const settings = asked.map(
    (one, i): Setting => (isStored(one) ? one : { ...one, points: decided[i] }),
  );
  const attempt = async (seeds: number): Promise<ComparedSets> => {
    const sets: ResultSet[] = [];
    const compared: Compared[] = [];
    for (const [i, setting] of settings.entries()) {
      sets.push(isStored(setting) ? setting : await simulatedSet(setting, study, seeds));
      if (i === 0) continue;
      const other = isStored(setting) ? setting : await withConditionsTried(sets[i], study);
      compared.push(await compareSets(sets[0], other, options, study));
    }
    return { sets, compared };
  };
  const scenarios = settings.flatMap(({ points }) => points.map(({ scenario }) => scenario));
  return withEnoughSeeds(
    options.isSimulated && !options.metric?.length ? autoSteps(scenarios) : [Infinity],
    attempt,
    (found) => {
      const isDecided =
        found.compared.every((one) => hasEnoughPairs(found.sets, one)) &&
        found.sets.slice(1).every(hasVerdicts);
      if (!isDecided) onOpen?.(found);
      return isDecided;
    },
  );
}
