/** Judges stored results and scenarios with their own load. */
import { isAntitheticSeed } from '../../../engine/core/index.ts';
import { type CheckReport, checkResults, type GateOptions } from '../../gate/index.ts';
import { MODEL_REVISION, VERSION } from '../../run/index.ts';
import { benchmarkOf, expandExperiment, type ThresholdScenario } from '../../scenario/index.ts';
import { type ResultSet, summarizeSet } from '../../study/index.ts';
import type { TakesBenchmarks } from '../benchmark/flags.ts';
import { Benchmarks } from '../benchmark/scenario.ts';
import { quoteCommand } from '../errors.ts';
import type { Io } from '../io.ts';
import { loadScenario, printProblems } from '../load.ts';
import { readResults } from '../workbench/result-set.ts';
import { InvalidScenario } from '../workbench/study.ts';
import type { Side } from './sides.ts';
import type { GateSimulation } from './simulation.ts';

export interface WrittenFlags
  extends TakesBenchmarks,
    Pick<GateOptions, 'maxChange' | 'tolerances'> {
  readonly thresholds?: string;
  readonly seeds?: number;
  readonly rerun: boolean;
}

async function resultsOf(
  side: Side,
  { seeds, benchmarks }: WrittenFlags,
  simulation: GateSimulation,
  io: Io,
): Promise<ResultSet> {
  if (side.kind !== 'scenario') return readResults(side.name, io);
  const { scenario, experiment, problems } = simulation.parse(side.text, side.name, [side]);
  printProblems(problems, io);
  if (problems.length > 0) throw new InvalidScenario();
  const written = experiment
    ? expandExperiment(experiment)
    : scenario
      ? [{ axes: {}, scenario }]
      : [];
  const scenarios = written.map((point) => ({
    ...point.scenario,
    replications: seeds ?? point.scenario.replications,
  }));
  const runs = await simulation.simulate(scenarios, side.name);
  const points = written.map(({ axes }, i) => ({ axes, scenario: scenarios[i], runs: runs[i] }));
  const command = quoteCommand([
    'run',
    side.name,
    ...(side.variables ? (benchmarks?.words ?? []) : []),
  ]);
  return { name: side.name, points, version: VERSION, modelRevision: MODEL_REVISION, command };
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
  const set = await resultsOf(head, flags, simulation, io);
  const earlier = typeof base === 'object' ? await resultsOf(base, flags, simulation, io) : base;
  const isSet = typeof earlier === 'object';
  const baseline = isSet ? await comparable(earlier, set, flags, simulation, io) : earlier;
  if (head.kind === 'scenario') {
    await simulation.write(
      set.points,
      typeof baseline === 'object' ? baseline.points : [],
      set.command,
    );
  }
  return {
    ...checkResults(set, { ...flags, thresholds, baseline }),
    ...(set.points.length > 0 && { summary: summarizeSet(set, thresholds) }),
  };
}
