/** `wavetank merge`: merges sweep shards into the directory that one process would have written. */

import type { Command } from 'commander';
import { UserError } from '../../host/index.ts';
import { encodeRun, type RunResult } from '../../run/index.ts';
import { claimResults } from '../earlier-results.ts';
import { EXIT } from '../exit-codes.ts';
import type { ExtraOutputs } from '../export-kinds.ts';
import { withExtras } from '../extra-outputs.ts';
import type { Io } from '../io.ts';
import { plansOf } from '../load.ts';
import {
  detailsOption,
  examples,
  type Finish,
  fileNames,
  placesOf,
  withPlaces,
} from '../options.ts';
import { Progress } from '../progress.ts';
import type { Outcome } from '../reply.ts';
import { defaultFolder } from '../results.ts';
import { DirectoryStore } from '../workbench/run-store.ts';
import {
  assignShards,
  keysOf,
  readShardFile,
  runsHash,
  type ShardFile,
  shardCommand,
} from '../workbench/shards.ts';
import { loadSweep, sweepCommandLine } from '../workbench/sweep-plan.ts';
import { finishSweep } from '../workbench/sweep-results.ts';
import { checkFileNames } from './run.ts';

export interface MergeCommandOptions extends ExtraOutputs {
  readonly out?: string;
  readonly files?: readonly string[];
}

/** Checks that all shards belong to the same sweep, and returns the first shard's file. */
function readShards(folders: readonly string[]): ShardFile {
  const [first, ...others] = folders.map(readShardFile);
  const stranger = others.findIndex(({ runs }) => runs !== first.runs);
  if (stranger < 0) return first;
  const other = others[stranger];
  throw new UserError({
    code: 'WT8053',
    message: `'${folders[0]}' and '${folders[1 + stranger]}' are shards of different sweeps`,
    path: folders[1 + stranger],
    hint:
      'Their scenario, input files, axes or seeds differ:\n    ' +
      `${shardCommand(first, first.shard)}\n    ${shardCommand(other, other.shard)}`,
  });
}

/** Loads a run from the shards; null if none has it. Throws unless all copies are identical. */
function agreedRun(key: string, stores: readonly DirectoryStore[]): RunResult | null {
  let found: { readonly result: RunResult; readonly store: DirectoryStore } | null = null;
  for (const store of stores) {
    const result = store.load(key);
    if (result === null) continue;
    if (found === null) found = { result, store };
    else if (encodeRun(result) !== encodeRun(found.result)) {
      throw new UserError({
        code: 'WT8054',
        message:
          `the same run has two different results: '${found.store.pathOf(key)}' and ` +
          `'${store.pathOf(key)}'`,
        path: store.pathOf(key),
        hint:
          'One machine computed a wrong result. Delete its file, run `wavetank run --verify` ' +
          'there, and merge again.',
      });
    }
  }
  return found?.result ?? null;
}

function tellHoles(missing: readonly string[], keys: readonly string[], first: ShardFile): never {
  const { count } = first.shard;
  const dealt = assignShards(keys, count);
  const parts = [...new Set(missing.map((key) => dealt.get(key) ?? 0))].sort((a, b) => a - b);
  const commands = parts.map((index) => `    ${shardCommand(first, { index, count })}`);
  throw new UserError({
    code: 'WT8055',
    message:
      `${missing.length} of ${keys.length} runs are missing, from shard ${parts.join(', ')} ` +
      `of ${count}`,
    path: '',
    hint: `Pass every shard's directory, or run the missing shards:\n${commands.join('\n')}`,
  });
}

async function mergeCommand(
  folders: readonly string[],
  options: MergeCommandOptions,
  io: Io,
): Promise<Outcome> {
  checkFileNames(options.files ?? []);
  const first = readShards(folders);
  const loaded = loadSweep(first.file, first.plan, io, first.source);
  if (loaded === null) return EXIT.invalidScenario;
  const keys = keysOf(plansOf(loaded));
  if (runsHash(keys) !== first.runs)
    throw new Error(`${folders[0]}: its runs differ from those that it lists`);
  const folder = options.out ?? defaultFolder(`${loaded.name}-sweep`);
  const unlock = await claimResults(folder, 'sweep', options);
  const progress = new Progress(io, 'merge');
  try {
    const store = new DirectoryStore(folder);
    const stores = folders.map((name) => new DirectoryStore(name));
    const distinct = [...new Set(keys)];
    const missing: string[] = [];
    for (const [i, key] of distinct.entries()) {
      progress.update(i / distinct.length, `${i}/${distinct.length} runs`);
      const result = agreedRun(key, stores);
      if (result === null) missing.push(key);
      else store.save(result);
    }
    progress.stop();
    if (missing.length > 0) tellHoles(missing, distinct, first);
    const command = sweepCommandLine(first.file, first.plan);
    const given = { loaded, folder, store, command, interrupted: false };
    const wallMs = progress.elapsedMs();
    const { summary, replyTo } = finishSweep({ ...given, files: options.files, wallMs }, io);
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
