/** `wavetank advise`: tries common changes to a scenario and ranks them by effect. */

import type { Command } from 'commander';
import { adviceAnswer } from '../../cases/advise/answer.ts';
import { type AdviceOptions, askAdvice } from '../../cases/advise/ask.ts';
import { adviceJson } from '../../cases/advise/result.ts';
import { writeStudyFiles } from '../../cases/store/study-files.ts';
import { STUDY_DEFAULTS } from '../../cases/study/defaults.ts';
import { remedyText } from '../../explain/remedies/remedy-text.ts';
import { clusterLine } from '../../report/cluster-description.ts';
import type { CommandLine } from '../arguments/command-line.ts';
import { type TakesBenchmarks, withClusters } from '../flags/benchmarks.ts';
import {
  detailsOption,
  examples,
  type Finish,
  formatOption,
  integerBetween,
  SEEDS_MAX,
  seedText,
  setOption,
  withExecutor,
} from '../flags/options.ts';
import { loadCluster, onlyCase } from '../inputs/one-scenario.ts';
import { studyIn } from '../running/study.ts';
import type { CommandIo } from '../terminal/io.ts';
import type { CommandOutcome } from '../terminal/reply.ts';

export interface AdviseCommandOptions extends TakesBenchmarks {
  readonly set: readonly string[];
  readonly seeds?: number;
  readonly seed?: string;
  /** Number of samples of the model constants; 0 turns sampling off. */
  readonly uncertainty: number;
  /** The user gave `--uncertainty`. */
  readonly samplesAlways: boolean;
  readonly out: string;
  readonly jobs?: number;
  readonly executor?: string;
}

/** Returns the `compare` command that reproduces the effect of one change. */
function comparing(
  typed: CommandLine,
  set: readonly string[],
  seeds: number,
  options: AdviseCommandOptions,
): string {
  const before = [...typed.operands, ...options.set].join('@');
  const after = [before, ...set].join('@');
  return typed.sameCluster('compare', []).as('compare', [before, after]).with({ seeds }).text;
}

function adviseCommand(
  file: string,
  options: AdviseCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  return studyIn(options, io, async (study) => {
    const { set, seed, seeds, uncertainty, samplesAlways, benchmarks } = options;
    const replications = seeds ?? STUDY_DEFAULTS.adviceSeeds;
    const loaded = loadCluster(file, { set, seed, replications, benchmarks }, io);
    const asked = onlyCase('advise', file, loaded);
    const typed = io.typed();
    const choices: AdviceOptions = {
      seeds,
      uncertainty,
      samplesAlways,
      command: typed.repeated(set).text,
      comparing: (more, count) => comparing(typed, more, count, options),
      onRemedy: ({ remedies, result }) =>
        io.err(
          `In one run, this is ${result.outcome}: ${remedyText(remedies)} Other changes follow.\n`,
        ),
    };
    const advice = await askAdvice(asked, choices, study);
    const json = adviceJson(advice);
    writeStudyFiles(options.out, [{ name: 'advice.json', text: json }]);
    const answer = adviceAnswer(advice, clusterLine([asked.scenario], set));
    return { answers: [answer], json: () => json };
  });
}

const SAMPLES_MAX = 1000;

export function define(command: Command, io: CommandIo, finish: Finish): void {
  withClusters(command)
    .description(
      'If the scenario misses, first tries its causes and remedies, as `run --try` does. Then ' +
        'tries common changes one at a time and ranks them by their effect, with confidence ' +
        'intervals. The changes are: a faster or slower disk, two more or fewer etcd members, ' +
        'other timeouts, a separate etcd for events, one more API server, and higher QPS ' +
        'limits.',
    )
    .argument('<file>', 'scenario, or the bundled cluster bare, light, typical or heavy')
    .addOption(setOption())
    // At least two seeds are needed for a confidence interval.
    .option(
      '--seeds <n>',
      'number of seeds per change (default: 1, and 3 or 5 for those that may help)',
      integerBetween(2, SEEDS_MAX),
    )
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option(
      '--uncertainty <n>',
      'samples of the model constants, for every change that helps; without this flag, only ' +
        'the best change is sampled, if it gains less than a factor of 2',
      integerBetween(0, SAMPLES_MAX),
      STUDY_DEFAULTS.uncertainty,
    )
    .addOption(detailsOption())
    .addOption(formatOption())
    .option('--out <dir>', 'directory for advice.json and the runs', 'results/advise');
  withExecutor(command)
    .addHelpText(
      'after',
      examples([
        ['advise my.yaml', 'rank the changes'],
        ['advise my.yaml -s horizon=20s --uncertainty 0', 'faster, without sampling constants'],
      ]),
    )
    .action(async (file: string, options) => {
      const samplesAlways = command.getOptionValueSource('uncertainty') === 'cli';
      await finish(adviseCommand(file, { ...options, samplesAlways }, io));
    });
}
