/** `wavetank calibrate --from-prometheus`: builds a complete scenario from a cluster's metrics. */
import { ClusterDraft, type Observation, profilesByName } from '../../import/index.ts';
import { ownWork } from '../../observed/index.ts';
import { knownConstants, planRuns, type RunResult } from '../../run/index.ts';
import { parseScenario, type Scenario } from '../../scenario/index.ts';
import { quoteCommand } from '../errors.ts';
import { execute } from '../execute.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { printNotes } from '../notes.ts';
import { refuseOtherFiles, writeWithBackup } from '../replaceable.ts';
import { loadObservation, type SourceOptions, sourceWords } from './load.ts';

export interface ClusterCommandOptions extends SourceOptions {
  readonly out?: string;
  readonly name?: string;
}

/** Long enough for leases, which are renewed every ten seconds. */
const OWN_WORK = ['horizon=50s'];
/** Long enough for the mean of a read and of a write. */
const UNDER_LOAD = ['warmup=5s', 'horizon=15s'];

export async function calibrateCluster(
  sources: readonly string[],
  options: ClusterCommandOptions,
  io: Io,
): Promise<number> {
  const path = options.out ?? `${options.name ?? 'cluster'}.yaml`;
  if (path !== '-') refuseOtherFiles(path, 'Scenario');
  const observation = await loadObservation(sources, options, io);
  if (observation === null) return EXIT.invalidScenario;
  const named = path === '-' ? '' : path.replace(/^.*[\\/]|\.ya?ml$/g, '');
  const name = options.name ?? (named || 'cluster');
  const interrupts = io.interrupts(() => undefined);
  let text: string | null;
  try {
    text = await scenarioText(observation, name, interrupts.signal, io);
  } finally {
    interrupts.dispose();
  }
  if (interrupts.signal.aborted) return EXIT.interrupted;
  if (text === null) return EXIT.invalidScenario;
  if (path === '-') {
    io.out(text);
    return EXIT.good;
  }
  writeWithBackup(path, text, io);
  io.out(`Wrote ${path}, with a comment on each value. Next: ${quoteCommand(['run', path])}\n`);
  const against = quoteCommand(['compare-cluster', path, ...sourceWords(sources, options)]);
  io.out(`To check its accuracy: ${against}\n`);
  return EXIT.good;
}

/** Null where nothing can be made of the metrics; why was printed. */
export async function scenarioText(
  observation: Observation,
  name: string,
  signal: AbortSignal,
  io: Io,
): Promise<string | null> {
  const draft = new ClusterDraft(observation, { name });
  const failed = draft.notes.some(({ level }) => level === 'error');
  if (draft.needsRun && !failed) {
    const alone = await simulated(draft.text(), OWN_WORK, 'measuring idle load', signal, io);
    if (alone === null) return null;
    draft.complete(ownWork(alone));
    for (let left = draft.fits; draft.fits > 0 && left >= 0; left--) {
      const run = await simulated(
        draft.text(),
        UNDER_LOAD,
        'fitting the etcd database size',
        signal,
        io,
      );
      if (run === null) return null;
      if (left > 0) draft.adjust(ownWork(run));
      else draft.judge(ownWork(run));
    }
  }
  printNotes(draft.notes, io);
  return failed ? null : draft.text();
}

export function readScenario(text: string, overrides: readonly string[] = []): Scenario {
  const { scenario, problems } = parseScenario(text, {
    file: 'the calibrated scenario',
    profiles: profilesByName,
    constants: knownConstants(),
    overrides,
    replications: 1,
  });
  if (scenario !== null) return scenario;
  throw new Error(`a scenario of our own is invalid: ${problems[0].path} ${problems[0].message}`);
}

async function simulated(
  text: string,
  times: readonly string[],
  label: string,
  signal: AbortSignal,
  io: Io,
): Promise<RunResult | null> {
  const plans = planRuns([readScenario(text, times)]);
  const { results, interrupted } = await execute(plans, { label }, signal, io);
  return interrupted ? null : results[0];
}
