/** Defines the commands that assess a whole design: `advise` and `review`. */
import { type Command, Option } from 'commander';
import { STUDY_DEFAULTS } from '../study/defaults.ts';
import type { Io } from './io.ts';
import {
  detailsOption,
  durationNs,
  examples,
  type Finish,
  formatOption,
  integerBetween,
  SEEDS_MAX,
  seedText,
  setOption,
  withExecutor,
} from './options.ts';

const SAMPLES_MAX = 1000;

function addAdvise(program: Command, io: Io, finish: Finish): void {
  const command = program
    .command('advise')
    .summary('Rank configuration changes by how much they improve the SLOs')
    .description(
      'If the scenario misses, first tries the remedy that its diagnosis names. Then ' +
        'tries common changes one at a time and ranks them by their effect, with confidence ' +
        'intervals. The changes are: a faster or slower disk, two more or fewer etcd members, ' +
        'other timeouts, a separate etcd for events, one more API server, and higher QPS ' +
        'limits.',
    )
    .argument('<file>', 'scenario')
    .addOption(setOption())
    // At least two seeds are needed for a confidence interval.
    .option(
      '--seeds <n>',
      'number of seeds per change',
      integerBetween(2, SEEDS_MAX),
      STUDY_DEFAULTS.adviceSeeds,
    )
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option(
      '--uncertainty <n>',
      'samples of the model constants; 0 turns sampling off',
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
      const { adviseCommand } = await import('./commands/advise.ts');
      await finish(adviseCommand(file, options, io));
    });
}

function addReview(program: Command, io: Io, finish: Finish): void {
  const recoveryTime = (flag: string): Option => {
    const option = new Option(`${flag} <duration>`, 'time until a lasting failure is repaired');
    option.attributeName = () => 'recoveryTimeNs';
    return option.argParser(durationNs).default(STUDY_DEFAULTS.recoveryTimeNs, '30m');
  };
  const command = program
    .command('review')
    .summary("Find a design's single points of failure and worst faults")
    .description(
      'Simulates common faults one at a time. Reports single points of failure, capacity ' +
        'with one host down, the time until the etcd quota is full, inconsistent timeouts, and ' +
        'the faults with the most downtime.',
    )
    .argument('<file>', 'scenario')
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .addOption(recoveryTime('--recovery-time'))
    .addOption(recoveryTime('--mended').hideHelp())
    .addOption(detailsOption())
    .addOption(formatOption())
    .option('--out <dir>', 'directory for review.json and the runs', 'results/review');
  withExecutor(command)
    .addHelpText(
      'after',
      examples([
        ['review my.yaml', 'review a design'],
        ['review my.yaml --recovery-time 2h -o markdown', 'slow repairs, as Markdown'],
      ]),
    )
    .action(async (file: string, options) => {
      const { reviewCommand } = await import('./commands/review.ts');
      await finish(reviewCommand(file, options, io));
    });
}

export function addAdvice(program: Command, io: Io, finish: Finish): void {
  addReview(program, io, finish);
  addAdvise(program, io, finish);
}
