/** Loads scenarios from a file and the files that it references, and reports every error. */

import type { Scenario } from '../../spec/scenario/index.ts';
import { readTextFile, SCENARIO_BYTES_MAX } from '../host/files.ts';
import { noteLongRead } from '../host/messages.ts';
import { findPackageRoot } from '../host/package-root.ts';
import { UserError } from '../host/user-error.ts';
import { detect, unusable } from '../import/formats/detect.ts';
import { isPasted } from '../import/formats/pasted-file.ts';
import { profilesByName } from '../import/profiles/named.ts';
import { type AskedCases, casesOf, type ReadCase } from '../questions/cases/read.ts';
import { knownConstants } from '../run/constants.ts';
import { toolOf } from '../scenario/benchmark/tools.ts';
import { isOpenEnded } from '../scenario/derived/open-ended.ts';
import { withSeeds } from '../scenario/derived/seeds.ts';
import type { ParseOptions } from '../scenario/experiments/parse-options.ts';
import type { SweepOptions } from '../scenario/experiments/sweep-file.ts';
import { type ParseResult, parseScenario } from '../scenario/parse-scenario.ts';
import { inItsLayer, recording } from '../scenario/reader/layers.ts';
import type { Problem } from '../scenario/syntax/problem.ts';
import type { Benchmarks, Composed } from '../sources/benchmark/compose.ts';
import { benchmarkError } from '../sources/benchmark/error.ts';
import { findScenario } from '../sources/bundled.ts';
import { readerBeside } from '../sources/files/scenario-file.ts';
import { profilesOf, storedReader } from '../store/stored-scenario.ts';
import { CommandLine, type Correction } from './command-line.ts';
import {
  correctedSettings,
  correctedToSweep,
  type SettingsCheck,
  sweepCheck,
} from './corrected-settings.ts';
import { printProblems } from './errors.ts';
import type { Io } from './io.ts';
import { growthFor, refuseOtherGrowth, withGrowth } from './node-count.ts';

export interface LoadOptions {
  /** Field overrides as `path=value`, applied in order. */
  readonly set: readonly string[];
  readonly seed?: string;
  readonly replications?: number;
  readonly antithetic?: boolean;
  readonly quick?: boolean;
  /** Sweep axes from the command line. They turn the scenario into an experiment. */
  readonly sweep?: SweepOptions;
  /** Previously read file contents, possibly from another machine, to use instead of the disk. */
  readonly source?: LoadedSource;
  /** Absent for a command that cannot run a benchmark. */
  readonly benchmarks?: Benchmarks;
  readonly listsSettings?: boolean;
  readonly hasRun?: boolean;
  readonly hasFormerDefaults?: boolean;
  /** True by default, unless `source` is given. */
  readonly refusesIdleSettings?: boolean;
}

/** The text of a scenario and of every file that it references, enough to parse it again. */
export interface LoadedSource {
  readonly text: string;
  readonly files: Readonly<Record<string, string>>;
  /** The scenario that was built, if the text is a benchmark's configuration. */
  readonly composed?: Composed;
  /** The factor by which --nodes scales a user's scenario. */
  readonly growth?: number;
}

export interface Loaded extends LoadedSource, AskedCases<ReadCase> {}

export interface ParsedFile extends ParseResult, LoadedSource {
  /** Null if the file is invalid. */
  cases(): AskedCases<ReadCase> | null;
}

/** `name` is a path, or the name of a bundled cluster, experiment or example. */
export function parseFile(name: string, options: LoadOptions): ParsedFile {
  const { source, benchmarks } = options;
  const known = source?.text ?? benchmarks?.bundledText(name);
  const file = known === undefined ? findScenario(name, findPackageRoot()) : name;
  const text = known ?? readTextFile(file, { bytesMax: SCENARIO_BYTES_MAX, what: 'scenario' });
  const own = { name: file, text, reader: readerBeside(file) };
  const isConfiguration = toolOf(text) !== null;
  if (!isConfiguration) benchmarks?.refuseFlags(name);
  const composed = isConfiguration
    ? (source?.composed ?? benchmarks?.compose(own) ?? refuseBenchmark(name))
    : undefined;
  const files = { ...source?.files };
  if (composed?.problems.length)
    return {
      scenario: null,
      experiment: null,
      problems: composed.problems,
      text,
      files,
      cases: () => null,
    };
  const fromDisk = recording((composed ?? own).reader, files);
  const reader = storedReader(files, fromDisk);
  const parse: ParseOptions = {
    file: file === '-' ? 'standard input' : file,
    reader,
    variables: composed?.variables,
    profiles: profilesByName,
    overrides: options.set,
    seed: options.seed,
    replications: options.replications,
    quick: options.quick,
    sweep: options.sweep,
    listsSettings: options.listsSettings,
    hasFormerDefaults: options.hasFormerDefaults,
    // A command reads a source again with its own settings, which can leave others idle.
    refusesIdleSettings: options.refusesIdleSettings ?? source === undefined,
    hasRun: options.hasRun && options.set.length === 0,
    constants: knownConstants(),
  };
  const nodes = known === undefined && !isConfiguration ? benchmarks?.nodes : undefined;
  if (nodes !== undefined) refuseOtherGrowth([...options.set, ...(options.sweep?.axes ?? [])]);
  const growth = nodes === undefined ? source?.growth : growthFor(nodes, text, parse);
  const [whole, grown] = [composed?.text ?? text, withGrowth(parse, growth)];
  const parsed = parseScenario(whole, grown);
  if (benchmarks === undefined && parsed.scenario && isOpenEnded(parsed.scenario))
    refuseBenchmark(name);
  const problems = composed
    ? inTheirLayers(parsed.problems, composed, parse)
    : pointToImport(parsed.problems, text, name);
  const cases = (): AskedCases<ReadCase> | null => casesOf(parsed, whole, grown);
  return { ...parsed, problems, text, files, composed, growth, cases };
}

function refuseBenchmark(file: string): never {
  throw benchmarkError(
    `'${file}' runs a benchmark, and this command needs a load of a fixed length`,
    'These commands take a benchmark: run, validate, compare, sweep, capacity, gate and import.',
  );
}

function inTheirLayers(
  problems: readonly Problem[],
  { layers }: Composed,
  options: ParseOptions,
): Problem[] {
  if (problems.length === 0) return [];
  const own = layers
    .slice(0, -1)
    .flatMap(
      ({ name, text }) =>
        parseScenario(text, { ...options, file: name, overrides: [], sweep: undefined }).problems,
    );
  return problems.map((one) => (one.file === options.file ? inItsLayer(one, own) : one));
}

/** For a file of another known kind, replaces all errors with the command that reads it. */
function pointToImport(
  problems: readonly Problem[],
  text: string,
  file: string,
): readonly Problem[] {
  if (problems.length === 0 || /wavetank\/v\d|kind"?:\s*"?(Scenario|Experiment)\b/.test(text)) {
    return problems;
  }
  const [kind] = detect(text);
  const isManifest = /\bapiVersion"?:\s*["']?([\w.-]+\/)?v\d/.test(text);
  if (!isManifest && !isPasted([kind])) return problems;
  const known = unusable(isManifest ? 'manifest' : kind, file);
  const message = `${known.message}, not a scenario`;
  const convert = `convert it: ${CommandLine.of('import', [file], { out: 'cluster.yaml' }).text}`;
  const hint = isManifest ? convert : known.hint;
  return [{ ...problems[0], code: 'WT1016', message, hint, nearest: '', expected: '', found: '' }];
}

function checkEvenReplications(points: Loaded['points'], file: string): void {
  const odd = points.find(({ scenario }) => scenario.replications % 2 === 1);
  if (odd === undefined) return;
  const { replications } = odd.scenario;
  throw new UserError({
    code: 'WT8043',
    message: `--antithetic needs an even number of replications, but '${file}' has ${replications}`,
    path: file,
    hint: `Use an even number, for example ${Math.max(10, replications + 1)}.`,
  });
}

/** Loads a scenario or experiment. Prints the errors and returns null if it is invalid. */
export function loadScenario(file: string, options: LoadOptions, io: Io): Loaded | null {
  const loaded = readLoaded(file, options, io);
  if (loaded === null || !options.antithetic) return loaded;
  // Pairs need a fixed, even number of runs.
  const points = loaded.points.map((point) => {
    const { addsSeeds, replications } = point.scenario;
    const even = addsSeeds && 2 * Math.ceil(replications / 2);
    return { ...point, scenario: withSeeds(point.scenario, even) };
  });
  checkEvenReplications(points, file);
  return { ...loaded, points, antithetic: true };
}

function readLoaded(file: string, options: LoadOptions, io: Io): Loaded | null {
  noteLongRead(file, io);
  const { scenario: _, experiment: __, problems, cases, ...source } = parseFile(file, options);
  if (source.composed) io.err(options.benchmarks?.takeAssumptions() ?? '');
  const alone = { ...options, source, set: [], sweep: undefined, listsSettings: true };
  const givenSettings = (): Scenario['changedSettings'] =>
    parseFile(file, alone).scenario?.changedSettings;
  const asked = cases();
  if (asked !== null)
    return { ...asked, ...source, givenSettings, profiles: profilesOf(source.files) };
  printProblems(problems, io);
  io.err(`${file}: ${problems.length} error${problems.length === 1 ? '' : 's'}, nothing was run\n`);
  // A benchmark's variables can be credentials.
  if (!source.composed)
    io.suggest?.((typed) =>
      corrected(file, { ...options, source, refusesIdleSettings: true }, typed),
    );
  return null;
}

function corrected(file: string, options: LoadOptions, typed: CommandLine): Correction[] {
  const { set, sweep } = options;
  const asRun: SettingsCheck = (other) =>
    parseFile(file, { ...options, set: other, sweep: undefined });
  const asSweep = sweepCheck(
    (axes) => parseFile(file, { ...options, set: [], sweep: { ...sweep, axes } }),
    asRun,
  );
  if (sweep !== undefined) return correctedSettings(typed, sweep.axes, asSweep);
  return [
    ...correctedSettings(typed, set, asRun),
    ...(typed.command === 'run' ? correctedToSweep(typed, set, asSweep) : []),
  ];
}
