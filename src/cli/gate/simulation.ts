/** Simulates for a gate. Runs stay in memory, and those that --out asks for are written. */

import { join } from 'node:path';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { summarize } from '../../analyze/summary.ts';
import type { RerunPlan } from '../../assess/study.ts';
import { tuneCompiler } from '../../executor/compiler-flags.ts';
import { memoryStore } from '../../executor/stored.ts';
import { profilesByName } from '../../import/profiles/named.ts';
import type { JsonMap } from '../../import/text/json.ts';
import type { ChangeStudy } from '../../questions/gate/judge/comparisons.ts';
import { knownConstants } from '../../run/constants.ts';
import type { RunResult } from '../../run/result.ts';
import { MODEL_REVISION, VERSION } from '../../run/version.ts';
import { isShortName } from '../../scenario/benchmark/short-names.ts';
import { initialObjects } from '../../scenario/derived/counts.ts';
import { expandExperiment } from '../../scenario/experiments/experiment.ts';
import type { ParseOptions } from '../../scenario/experiments/parse-options.ts';
import { initTemplate } from '../../scenario/help/template.ts';
import { parseScenario, parseScenarioData } from '../../scenario/parse-scenario.ts';
import { namesClusterSetting } from '../../scenario/settings/asked.ts';
import { topLevelValues } from '../../scenario/syntax/flow-style.ts';
import type { Problem } from '../../scenario/syntax/problem.ts';
import { inItsLayer, readerOfLayers, recording } from '../../sources/files/scenario-file.ts';
import { claimResults, writeResults } from '../../store/result-directory.ts';
import { MINIMAL_FILES, outputFiles } from '../../store/result-files.ts';
import type { ResultSet } from '../../store/result-set.ts';
import { storeAnswer } from '../../store/stored-answer.ts';
import { InvalidScenario } from '../errors.ts';
import type { Io } from '../io.ts';
import { type Loaded, printProblems } from '../load.ts';
import { Runner } from '../runner.ts';
import type { ScenarioSide } from './sides.ts';

export interface SimulationFlags {
  readonly set: readonly string[];
  readonly seed?: string;
  readonly jobs?: number;
  readonly executor?: string;
  readonly out?: string;
}

const OF_THE_RUN = /^(horizon|warmup|thresholds|slos|faults|randomFaults|kubernetes\.load)\b/;
const MERGED = 'the manifests and the scenario below them';

/** A gate asks for few runs at a time. In so small a cluster, a thread's warm-up outlasts them. */
const isSmall = (scenario: Scenario): boolean =>
  scenario.horizonNs <= 120e9 && scenario.kubernetes !== null && initialObjects(scenario) < 5000;

/** A second thread would build the cluster and optimize the simulator again, for one short run. */
const isSingle = ({ kubernetes, horizonNs, replications }: Scenario): boolean =>
  kubernetes !== null && horizonNs <= 50e9 && replications === 1;

/** A few short runs of a small cluster end before optimized code has paid off. */
const isBrief = (scenario: Scenario): boolean => isSmall(scenario) && scenario.horizonNs <= 46e9;
const BRIEF_RUNS_MAX = 4;

export class GateSimulation implements ChangeStudy {
  /** The files that the scenarios reference. */
  readonly files: Record<string, string> = {};
  sources: readonly ScenarioSide[] = [];
  readonly #flags: SimulationFlags;
  readonly #io: Io;
  readonly #startMs: number;
  readonly #runKeys = new Set<string>();
  readonly #read = new Map<string, Scenario>();
  /** Ctrl-C is caught only from the first run on, so that it can end a wait for standard input. */
  #runner: Runner | undefined;
  #unlock: (() => void) | undefined;

  constructor(flags: SimulationFlags, io: Io) {
    this.#flags = flags;
    this.#io = io;
    this.#startMs = io.nowMs();
    tuneCompiler('brief');
  }

  /** With a benchmark, any short name can be one of its variables. */
  #isOfTheRun(setting: string): boolean {
    const [path] = setting.split('=');
    const hasBenchmark = this.sources.some(({ variables }) => variables !== undefined);
    return (
      OF_THE_RUN.test(setting) ||
      (isShortName(path) && (hasBenchmark || !namesClusterSetting(path)))
    );
  }

  /** Whether a field has an effect depends on the change. No cluster has a model of such a flag. */
  refuseUnmodelledFlags(): void {
    const options = { file: '', profiles: profilesByName, refusesIdleSettings: true };
    const problems = this.#flags.set
      .flatMap(
        (one) => parseScenario(initTemplate('capacity'), { ...options, overrides: [one] }).problems,
      )
      .filter(({ code, path }) => code === 'WT1503' && path.includes('.extraArgs.'));
    if (problems.length === 0) return;
    printProblems(problems, this.#io);
    throw new InvalidScenario();
  }

  get setsOwnRun(): boolean {
    return this.#flags.set.some((one) => this.#isOfTheRun(one));
  }

  get setsCluster(): boolean {
    return this.#flags.set.some((one) => !this.#isOfTheRun(one) && !one.startsWith('show='));
  }

  get storesRuns(): boolean {
    return this.#flags.out !== undefined;
  }

  parse(
    text: string,
    file: string,
    sources = this.sources,
    overrides = this.#flags.set,
  ): ReturnType<typeof parseScenario> {
    return parseScenario(text, this.#parseOptions(file, sources, overrides));
  }

  /** One point of a scenario or an experiment, with further settings; null if that is invalid. */
  parsePoint(side: ScenarioSide, index: number, more: readonly string[]): Scenario | null {
    const { text, name } = side;
    const options = this.#parseOptions(name, [side], this.#flags.set);
    if (!topLevelValues(text, 'kind').includes('Experiment'))
      return parseScenario(text, { ...options, overrides: [...this.#flags.set, ...more] }).scenario;
    const { experiment } = parseScenario(text, { ...options, atPoint: { index, overrides: more } });
    return experiment && expandExperiment(experiment)[index].scenario;
  }

  #parseOptions(
    file: string,
    sources: readonly ScenarioSide[],
    overrides: readonly string[],
  ): ParseOptions {
    const reader = recording(readerOfLayers(sources), this.files);
    const variables = sources.findLast((source) => source.variables)?.variables;
    const { seed } = this.#flags;
    const known = { profiles: profilesByName, constants: knownConstants() };
    return { file, reader, variables, overrides, seed, ...known, printed: true };
  }

  read(value: JsonMap, isOwnRun = true): Scenario {
    const key = JSON.stringify([value, isOwnRun]);
    const known = this.#read.get(key);
    if (known !== undefined) return known;
    const set = this.#flags.set.filter((one) => isOwnRun || !this.#isOfTheRun(one));
    const { scenario } = parseScenarioData(value, this.#parseOptions(MERGED, this.sources, set));
    if (scenario === null) {
      // Only a text gives the problems their excerpts.
      const { problems } = this.parse(JSON.stringify(value, null, 1), MERGED, this.sources, set);
      printProblems(
        problems.map((problem) => this.#inItsFile(problem)),
        this.#io,
      );
      throw new InvalidScenario();
    }
    this.#read.set(key, scenario);
    return scenario;
  }

  /** The same problem with its position in the user's file, if one of them has it. */
  #inItsFile(problem: Problem): Problem {
    if (problem.file !== MERGED) return problem;
    const own = this.sources.flatMap(({ name, text }) => this.parse(text, name).problems);
    return inItsLayer(problem, own);
  }

  async simulate(
    scenarios: readonly Scenario[],
    label: string,
    antithetic = false,
  ): Promise<RunResult[][]> {
    const { jobs, executor, out } = this.#flags;
    if (out !== undefined)
      this.#unlock ??= await claimResults(out, 'run', { files: MINIMAL_FILES });
    const isShort =
      executor === undefined && scenarios.every((one) => isSmall(one) || isSingle(one));
    const options = { jobs: jobs ?? (isShort ? 1 : undefined), executor, store: memoryStore() };
    this.#runner ??= new Runner({ ...options, tunesCompiler: true }, this.#io);
    tuneCompiler(
      this.#runKeys.size < BRIEF_RUNS_MAX && scenarios.every(isBrief) ? 'brief' : 'usual',
    );
    const runs = await this.#runner.simulate(scenarios, label, antithetic);
    for (const { key } of runs.flat()) this.#runKeys.add(key);
    return runs;
  }

  async rerun(plan: RerunPlan): Promise<RunResult | null> {
    return this.#runner?.rerun(plan) ?? null;
  }

  /** Writes the proposed side to --out, and the baseline below it. */
  async write(points: ResultSet['points'], baseline: ResultSet['points'], command: string) {
    const { out } = this.#flags;
    if (out === undefined) return;
    const executor = this.#runner?.executorName ?? '';
    const executed = { executor, wallMs: this.#io.nowMs() - this.#startMs };
    for (const [folder, own] of [
      [out, points],
      [join(out, 'baseline'), baseline],
    ] as const) {
      if (own.length === 0) continue;
      const results = own.flatMap(({ runs }, point) => runs.map((run) => ({ ...run, point })));
      const summary = summarize(results, own, {
        version: VERSION,
        modelRevision: MODEL_REVISION,
        command,
      });
      const loaded: Pick<Loaded, 'points' | 'files'> = { points: own, files: this.files };
      const files = outputFiles(
        { summary, results, points: own },
        loaded,
        executed,
        MINIMAL_FILES,
        false,
      );
      writeResults(folder, files, results);
      storeAnswer(folder, summary);
    }
  }

  async close(): Promise<void> {
    await this.#runner?.close();
    this.#unlock?.();
    tuneCompiler();
  }
}
