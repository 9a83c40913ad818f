/** Runs a study with one directory for its runs, one Ctrl-C handler and one exit path. */
import { createExecutor, type SweepExecutor } from '../../executor/index.ts';
import { UserError } from '../../host/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import type { ReadScenario, Study } from '../../study/index.ts';
import { checkExports } from '../check-exports.ts';
import { lockDirectory } from '../directory-lock.ts';
import type { ExecuteOptions } from '../execute.ts';
import { EXIT } from '../exit-codes.ts';
import type { ExtraOutputs } from '../export-kinds.ts';
import type { Io } from '../io.ts';
import { type Loaded, type LoadOptions, loadScenario } from '../load.ts';
import { warnOfOtherLeaders } from '../other-leaders.ts';
import type { CommandOutcome } from '../reply.ts';
import { simulatePoints } from './result-set.ts';
import { DirectoryStore } from './run-store.ts';

export class Interrupted extends Error {}
/** Thrown after a scenario's errors have been printed. */
export class InvalidScenario extends Error {}

export interface CommandStudy extends Study, Omit<ExecuteOptions, 'label'> {
  readonly signal: AbortSignal;
}

export interface WorkbenchOptions {
  /** Directory for the output files and the stored runs. */
  readonly out: string;
  readonly jobs?: number;
  readonly executor?: string;
}

/** Runs a study and returns its reply, or an exit code if it is interrupted or invalid. */
export async function studyIn(
  { out, jobs, executor, exports }: WorkbenchOptions & ExtraOutputs,
  io: Io,
  body: (study: CommandStudy) => Promise<CommandOutcome>,
): Promise<CommandOutcome> {
  await checkExports(out, exports);
  const unlock = lockDirectory(out);
  const interrupts = io.interrupts(() => undefined);
  const { signal } = interrupts;
  let shared: SweepExecutor | null = null;
  try {
    shared = await createExecutor({ jobs, executor });
    const execute = { shared, store: new DirectoryStore(out) };
    const simulate: Study['simulate'] = async (scenarios, label) => {
      const runs = await simulatePoints(scenarios, { ...execute, label }, signal, io);
      if (runs === null) throw new Interrupted();
      return runs;
    };
    return await body({ ...execute, signal, simulate });
  } catch (error) {
    if (error instanceof InvalidScenario) return EXIT.invalidScenario;
    if (!(error instanceof Interrupted)) throw error;
    io.err('wavetank: interrupted; finished runs are kept; repeat the command to resume\n');
    return EXIT.interrupted;
  } finally {
    await shared?.close?.();
    interrupts.dispose();
    unlock();
  }
}

/** Loads a single scenario. Throws if the file is invalid or is an experiment. */
export function loadOne(command: string, file: string, options: LoadOptions, io: Io): Scenario {
  const loaded = loadScenario(file, options, io);
  if (loaded === null) throw new InvalidScenario();
  return onlyScenario(command, file, loaded);
}

/** Refuses an experiment. */
export function onlyScenario(command: string, file: string, loaded: Loaded): Scenario {
  if (loaded.experiment === null) return loaded.points[0].scenario;
  const message = `'${file}' is an experiment, but ${command} needs a scenario`;
  throw new UserError({
    code: 'WT8042',
    message,
    path: file,
    hint: 'Copy its `base` section into a scenario file.',
  });
}

/** Reads a file with the command's `-s` and `--seed`, and with further settings. */
export function scenarioReader(
  command: string,
  file: string,
  {
    set,
    seed,
    source: given,
    benchmarks,
  }: Pick<LoadOptions, 'benchmarks' | 'set' | 'seed' | 'source'>,
  io: Io,
): ReadScenario {
  // The text is read once, because standard input cannot be read again.
  const source = loadScenario(file, { set, seed, source: given, benchmarks }, io);
  if (source === null) throw new InvalidScenario();
  warnOfOtherLeaders(source.points[0].scenario, io);
  return (more) =>
    more.length === 0 && source.experiment === null
      ? source.points[0].scenario
      : loadOne(command, file, { set: [...set, ...more], seed, source, benchmarks }, io);
}
