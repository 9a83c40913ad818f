/** Judges stored results and scenarios with their own load. */

import { isAntitheticSeed } from '../../../engine/core/index.ts';
import type { ThresholdScenario } from '../../../spec/scenario/index.ts';
import { explainPoints } from '../../assess/conditions/compaction.ts';
import { shownOptions } from '../../benchmarks/redaction/shown-settings.ts';
import { type AskedSide, decidedSides, simulatedSet } from '../../questions/cases/sides.ts';
import { addedOfSides } from '../../questions/gate/added-figures.ts';
import type { CheckReport } from '../../questions/gate/answer/ci.ts';
import {
  checkResults,
  failuresUnderConditions,
  type GateOptions,
} from '../../questions/gate/judge/baseline.ts';
import { MODEL_REVISION } from '../../run/version.ts';
import { benchmarkOf } from '../../scenario/derived/benchmark.ts';
import { withSeeds } from '../../scenario/derived/seeds.ts';
import { InvalidScenario } from '../../scenario/syntax/invalid-scenario.ts';
import { Benchmarks } from '../../sources/benchmark/compose.ts';
import type { Side } from '../../sources/gate/sides.ts';
import { readResults } from '../../store/read-results.ts';
import { type ResultSet, summarizeSet } from '../../store/result-set.ts';
import type { TakesBenchmarks } from '../benchmark/flags.ts';
import { CommandLine } from '../command-line.ts';
import type { Io } from '../io.ts';
import { loadScenario } from '../load.ts';
import type { GateSimulation, SimulationFlags } from './simulation.ts';

export interface WrittenFlags
  extends TakesBenchmarks,
    SimulationFlags,
    Pick<GateOptions, 'maxChange' | 'tolerances'> {
  readonly thresholds?: string;
  readonly seeds?: number;
  readonly show?: string;
  readonly rerun: boolean;
}

function readSide(side: Side, flags: WrittenFlags, simulation: GateSimulation, io: Io): AskedSide {
  if (side.kind !== 'scenario') return readResults(side.name, io);
  const { seeds, seed, benchmarks } = flags;
  const points = simulation
    .casesIn(side)
    .map((one) => ({ ...one, scenario: withSeeds(one.scenario, seeds) }));
  const command = CommandLine.of('run', [side.name], {
    ...(side.variables && benchmarks?.clusterFlags),
    set: shownOptions(flags, points).set,
    seed,
    seeds,
  }).text;
  return { name: side.name, points, command };
}

/** The baseline as this model simulates it, or the reason why it cannot be compared. */
async function comparable(
  baseline: ResultSet,
  set: ResultSet,
  { rerun }: WrittenFlags,
  simulation: GateSimulation,
  io: Io,
): Promise<ResultSet | string> {
  if (baseline.modelRevision === set.modelRevision && baseline.version === set.version) {
    return baseline;
  }
  if (!rerun || set.modelRevision !== MODEL_REVISION) {
    io.err(
      `wavetank: the baseline is from version ${baseline.version}, model revision ` +
        `${baseline.modelRevision}; the results are from ${set.version}, ${set.modelRevision}. ` +
        'A difference may come from the model, not from your change.\n  hint: --rerun ' +
        'simulates the baseline again with this version\n',
    );
    return 'the baseline is not comparable';
  }
  const scenarios = baseline.points.map((point) => point.scenario);
  if (scenarios.some((one) => benchmarkOf(one)?.lacksValues))
    return "the baseline's results do not store a value that its benchmark needs";
  const antithetic = baseline.points.some(({ runs }) =>
    runs.some(({ seed }) => isAntitheticSeed(seed)),
  );
  const runs = await simulation.simulate(scenarios, `${baseline.name} again`, antithetic);
  return { ...baseline, points: baseline.points.map((point, i) => ({ ...point, runs: runs[i] })) };
}

function thresholdsOf(file: string | undefined, io: Io): readonly ThresholdScenario[] | undefined {
  if (file === undefined) return undefined;
  const loaded = loadScenario(file, { set: [], benchmarks: new Benchmarks() }, io);
  if (loaded === null) throw new InvalidScenario();
  return loaded.points[0].scenario.thresholds;
}

/** `base` is a text if the baseline is missing. */
export async function judgeAsWritten(
  head: Side,
  base: Side | string | undefined,
  flags: WrittenFlags,
  simulation: GateSimulation,
  io: Io,
): Promise<CheckReport> {
  const thresholds = thresholdsOf(flags.thresholds, io);
  const sides = typeof base === 'object' ? [head, base] : [head];
  const read = sides.map((side) => readSide(side, flags, simulation, io));
  const sets: ResultSet[] = [];
  for (const side of await decidedSides(read, simulation))
    sets.push(await simulatedSet(side, simulation));
  const [set, other] = sets;
  const earlier = typeof base === 'object' ? other : base;
  const isSet = typeof earlier === 'object';
  const baseline = isSet ? await comparable(earlier, set, flags, simulation, io) : earlier;
  const options = { ...flags, thresholds, baseline };
  const before = typeof baseline === 'object' ? baseline.points : [];
  const added = addedOfSides(flags.show, before, set.points);
  const report = { ...checkResults(set, options), added };
  if (set.points.length === 0) return report;
  const summary = summarizeSet(set, thresholds);
  // Stored results are judged without a run, with the conditions that they were stored with.
  if (head.kind !== 'scenario') return { ...report, summary };
  await simulation.write(set.points, before, set.command);
  const runsOf = (point: number) => {
    const { scenario, runs } = set.points[point];
    return { runs, scenario: { ...scenario, thresholds: thresholds ?? scenario.thresholds } };
  };
  return {
    ...report,
    changes: [...report.changes, ...(await failuresUnderConditions(set, options, simulation))],
    summary: await explainPoints(summary, runsOf, simulation),
  };
}
