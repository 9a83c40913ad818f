/** Simulates the settings of a comparison with the same seeds, and compares each with the first. */

import { isAntitheticSeed } from '../../../engine/core/index.ts';
import { withCompactionTried } from '../../cases/conditions/compaction.ts';
import type { AskedSide } from '../../cases/sides.ts';
import { decidedSides, isStored, simulatedSet } from '../../cases/sides.ts';
import type { ResultPoint, ResultSet } from '../../cases/store/result-set.ts';
import type { AskedCase } from '../../cases/study/asked-case.ts';
import { withSettings } from '../../cases/study/asked-case.ts';
import { spentByOthers } from '../../cases/study/other-cases.ts';
import { autoSteps, seedSteps, withEnoughSeeds } from '../../cases/study/seeds.ts';
import { pointOf } from '../../explain/reruns/outcome.ts';
import type { ScenarioPoint } from '../../judge/figures/measured.ts';
import { isCheap } from '../../run/budgets.ts';
import type { Study } from '../../run/study.ts';
import { MODEL_REVISION, VERSION } from '../../run/version.ts';
import { withSeeds } from '../../scenario/derived/counts.ts';
import { benchmarkOf } from '../../scenario/derived/open-ended.ts';
import { SKEW_NAME } from '../../scenario/short-names/faults.ts';
import { hostNeedOf } from './host-need.ts';
import type { MetricOptions } from './metrics.ts';
import { hasVerdicts, knowsWhatMoved, PAIRS, PAIRS_MAX, pairsForVerdict } from './pairs.ts';
import type { PointOptions } from './point.ts';
import type { Compared, ComparisonFindings } from './result.ts';
import { joinedFindings } from './result.ts';
import { compareSets } from './sets.ts';
import type { SideOptions } from './side.ts';

export interface ComparedSets {
  readonly sets: readonly ResultSet[];
  readonly findings: ComparisonFindings;
}

interface Attempt extends ComparedSets {
  /** One for each side after the first. */
  readonly parts: readonly Compared[];
}

export interface CompareOptions
  extends MetricOptions,
    Pick<PointOptions, 'limits'>,
    Pick<SideOptions, 'thresholds'> {
  /** A selected metric needs its interval, and so every seed. */
  readonly metric?: readonly string[];
  /** Present if the user has set the number of seeds. */
  readonly seeds?: number;
}

function hasSkew({ scenario }: ScenarioPoint): boolean {
  return scenario.faults.some(({ name }) => name.startsWith(SKEW_NAME));
}

/** `skew` adds clients that test the clock. All sides get them, or their load is its effect. */
function withSameClients(sides: readonly AskedSide[]): readonly AskedSide[] {
  if (!sides.some((side) => !isStored(side) && side.points.some(hasSkew))) return sides;
  const withClients = (one: AskedCase): AskedCase =>
    hasSkew(one) ? one : withSettings(one, ['skew=0s']);
  return sides.map((side) =>
    isStored(side) ? side : { ...side, points: side.points.map(withClients) },
  );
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

/** Adds the case without burst credits to each side that is a single scenario. */
async function withCreditsSpent(
  { sets, findings }: ComparedSets,
  study: Study,
): Promise<ComparedSets> {
  const scenarios = sets.map(({ points }) => points[0].scenario);
  const cases = [...findings.cases];
  for (const { name, points } of sets.filter((set) => set.points.length === 1)) {
    const [{ scenario, runs, assessment }] = points;
    const point = { ...pointOf(scenario, runs), assessment };
    const spent = await spentByOthers({ scenario, runs, point }, scenarios, study);
    const i = cases.findIndex(({ setting }) => setting === name);
    if (spent.length > 0) cases[i] = { ...cases[i], cases: [...spent, ...(cases[i].cases ?? [])] };
  }
  return { sets, findings: { ...findings, cases } };
}

/** Whether this version can add runs to a set. */
function isRepeatable({ points, version, modelRevision, incomplete }: ResultSet): boolean {
  const isCurrent = version === VERSION && modelRevision === MODEL_REVISION;
  // Results do not store the secret values that a benchmark may need to run again.
  return isCurrent && !incomplete && !points.some((one) => benchmarkOf(one.scenario)?.lacksValues);
}

function isPlainBenchmark({ scenario, runs }: ResultPoint): boolean {
  return benchmarkOf(scenario) !== null && !runs.some(({ seed }) => isAntitheticSeed(seed));
}

async function withRuns(set: ResultSet, seeds: number, study: Study): Promise<ResultSet> {
  if (set.points.every(({ runs }) => runs.length >= seeds)) return set;
  const scenarios = set.points.map(({ scenario }) => withSeeds(scenario, seeds));
  const runs = await study.simulate(scenarios, set.name);
  const points = set.points.map((one, i) => ({ ...one, scenario: scenarios[i], runs: runs[i] }));
  return { ...set, points };
}

/** A benchmark has one seed by default. A gate adds more, also to stored results. */
async function withBenchmarkPairs(
  first: Attempt,
  judged: (sets: readonly ResultSet[]) => Promise<Attempt>,
  isStoredChange: boolean,
  study: Study,
): Promise<Attempt> {
  const canGrow = (set: ResultSet): boolean =>
    isRepeatable(set) && set.points.length > 0 && set.points.every(isPlainBenchmark);
  if (!first.sets.every(canGrow)) return first;
  const runs = first.sets.flatMap(({ points }) => points.map((one) => one.runs));
  const ofSize = runs.flat().every(isCheap) ? PAIRS.smallBenchmark : PAIRS.largeBenchmark;
  const needed = isStoredChange ? { ...ofSize, pass: 1 } : ofSize;
  const fewest = Math.min(...runs.map(({ length }) => length));
  const attempt = async (seeds: number): Promise<Attempt> => {
    if (seeds === fewest) return first;
    const sets: ResultSet[] = [];
    for (const set of first.sets) sets.push(await withRuns(set, seeds, study));
    return judged(sets);
  };
  return withEnoughSeeds(
    seedSteps(fewest, PAIRS_MAX),
    attempt,
    ({ findings }, seeds) => seeds >= pairsForVerdict(findings.checks, needed),
  );
}

/** `onOpen` gets each result that needs more seeds. */
export async function compareSettings(
  asked: readonly AskedSide[],
  given: CompareOptions,
  study: Study,
  onOpen?: (found: ComparisonFindings) => void,
): Promise<ComparedSets> {
  const { limits, metric = [], seeds: fixed } = given;
  const settings = await decidedSides(withSameClients(asked), study);
  const scenarios = settings.flatMap(({ points }) => points.map(({ scenario }) => scenario));
  const isSimulated = !asked.some(isStored);
  const judged = async (sets: readonly ResultSet[]): Promise<Attempt> => {
    const parts: Compared[] = [];
    for (const [i, setting] of settings.entries()) {
      if (i === 0) continue;
      const other = isStored(setting) ? sets[i] : await withConditionsTried(sets[i], study);
      const triesLeaders = !isStored(setting) && isRepeatable(sets[0]);
      const options = { ...given, isSimulated, triesLeaders, asked: scenarios };
      parts.push(await compareSets(sets[0], other, options, study));
    }
    return { sets, parts, findings: joinedFindings(sets, parts) };
  };
  const attempt = async (seeds: number): Promise<Attempt> => {
    const sets: ResultSet[] = [];
    for (const setting of settings) sets.push(await simulatedSet(setting, study, seeds));
    return judged(sets);
  };
  const compared = await withEnoughSeeds(
    isSimulated && !limits && metric.length === 0 ? autoSteps(scenarios) : [Infinity],
    attempt,
    ({ sets, parts, findings }) => {
      const isDecided =
        parts.every((one) => knowsWhatMoved(sets, one)) && sets.slice(1).every(hasVerdicts);
      if (!isDecided) onOpen?.(findings);
      return isDecided;
    },
  );
  if (limits && fixed === undefined)
    return withBenchmarkPairs(compared, judged, isStored(asked[1]), study);
  if (limits || !isSimulated) return compared;
  const { sets, findings } = await withCreditsSpent(compared, study);
  return { sets, findings: { ...findings, hostNeed: hostNeedOf(sets) } };
}
