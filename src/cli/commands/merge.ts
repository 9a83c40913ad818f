/** `wavetank merge`: merges sweep shards into the directory that one process would have written. */

import type { Command } from 'commander';
import { Interrupted } from '../../host/interrupted.ts';
import { withDecidingCases, withEnoughTime } from '../../questions/cases/simulate.ts';
import type { ExtraOutputs } from '../../store/exports/export-kinds.ts';
import { mergeRuns, originText, readShards, storedKeys } from '../../store/merge-shards.ts';
import { claimResults } from '../../store/result-directory.ts';
import { defaultFolder } from '../../store/result-files.ts';
import { type DirectoryStore, isSameOrigin, THIS_VERSION } from '../../store/run-store.ts';
import { keysOf, runsHash } from '../../store/shards.ts';
import { storeAnswer } from '../../store/stored-answer.ts';
import { EXIT } from '../exit-codes.ts';
import { withExtras } from '../extra-outputs.ts';
import type { Io } from '../io.ts';
import { type Loaded, plansOf } from '../load.ts';
import {
  detailsOption,
  examples,
  type Finish,
  fileNames,
  placesOf,
  withPlaces,
} from '../options.ts';
import { ProgressDisplay } from '../progress.ts';
import type { CommandOutcome } from '../reply.ts';
import { withRunner } from '../runner.ts';
import { loadSweep, shardCommand, sweepCommandLine } from '../workbench/sweep-plan.ts';
import { finishSweep } from '../workbench/sweep-results.ts';
import { checkFileNames } from './run.ts';

export interface MergeCommandOptions extends ExtraOutputs {
  readonly out?: string;
  readonly files?: readonly string[];
}

/** Shards run the scenario as it is written. This makes the runs that its verdict needs besides. */
function decided(loaded: Loaded, store: DirectoryStore, io: Io): Promise<Loaded> {
  return withRunner(
    { store, antithetic: loaded.antithetic, writesFirst: true },
    io,
    async (runner) => {
      const cases = await withDecidingCases(await withEnoughTime(loaded, runner), runner, true);
      if (cases === null) throw new Interrupted();
      const ran = await runner.execute(plansOf(cases), {
        label: loaded.name,
        onResult: () => undefined,
      });
      if (ran.interrupted) throw new Interrupted();
      return cases;
    },
  );
}

async function mergeCommand(
  folders: readonly string[],
  options: MergeCommandOptions,
  io: Io,
): Promise<CommandOutcome> {
  checkFileNames(options.files ?? []);
  const shards = readShards(folders, shardCommand);
  const [first] = shards;
  const loaded = loadSweep(first.file, first.plan, io, first);
  if (loaded === null) return EXIT.invalidScenario;
  const keys = storedKeys(plansOf(loaded), shards);
  const folder = options.out ?? defaultFolder(`${loaded.name}-sweep`);
  const unlock = await claimResults(folder, 'sweep', options);
  const progress = new ProgressDisplay(io, 'merge');
  try {
    const store = mergeRuns(plansOf(loaded), keys, shards, folder, (done, all) =>
      progress.update(done / all, `${done}/${all} runs`),
    );
    progress.stop();
    if (!isSameOrigin(first, THIS_VERSION)) {
      io.err(`wavetank: these are results of ${originText(first)}, which simulated the shards\n`);
    }
    const command = sweepCommandLine(first.file, first.plan).text;
    // Runs of another version, or of a benchmark with redacted values, cannot be continued.
    const canSimulate = runsHash(keysOf(plansOf(loaded))) === runsHash(keys);
    const cases = canSimulate ? { loaded: await decided(loaded, store, io) } : { loaded, keys };
    const given = { ...cases, folder, store, command, interrupted: false };
    const wallMs = progress.elapsedMs();
    const { summary, replyTo } = finishSweep({ ...given, files: options.files, wallMs }, io);
    storeAnswer(folder, summary);
    const reply = replyTo(summary);
    return await withExtras(reply, options, ({ exportRuns }) => exportRuns(folder, options, io));
  } finally {
    progress.stop();
    unlock();
  }
}

export function define(command: Command, io: Io, finish: Finish): void {
  command
    .description(
      'Joins the directories written by `wavetank sweep --shard i/n`. The result equals that of ' +
        'an unsharded sweep.',
    )
    .argument('<dir...>', 'result directory of each shard')
    .option('--files <names>', 'CSV files to write, as for sweep', fileNames)
    .addOption(detailsOption());
  withPlaces(command, 'results/<name>-sweep')
    .addHelpText('after', examples([['merge results/my-sweep-*-of-4', 'join four shards']]))
    .action((folders: string[], options) => finish(mergeCommand(folders, placesOf(options), io)));
}
