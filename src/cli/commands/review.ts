/** `wavetank review`: writes a one-page design review of a scenario. */

import { type Command, Option } from 'commander';
import { reviewAnswer, reviewJson } from '../../output/index.ts';
import { STUDY_DEFAULTS } from '../../study/defaults.ts';
import { type ReadWith, review } from '../../study/index.ts';
import { quoteCommand } from '../errors.ts';
import type { Io } from '../io.ts';
import { parseFile } from '../load.ts';
import {
  detailsOption,
  durationNs,
  examples,
  type Finish,
  formatOption,
  seedText,
  setOption,
  withExecutor,
} from '../options.ts';
import { warnOfOtherLeaders } from '../other-leaders.ts';
import type { CommandOutcome } from '../reply.ts';
import { writeStudyFiles } from '../study-files.ts';
import { loadOne, studyIn, type WorkbenchOptions } from '../workbench/study.ts';

export interface ReviewCommandOptions extends WorkbenchOptions {
  readonly set: readonly string[];
  readonly seed?: string;
  /** Time until a lasting failure is repaired, in ns. */
  readonly recoveryTimeNs: number;
}

/** Keeps only the last `path=value` setting of each path. */
function lastOfEach(set: readonly string[]): string[] {
  const pathOf = (text: string) => text.slice(0, text.indexOf('='));
  return set.filter((text, i) => !set.slice(i + 1).some((later) => pathOf(later) === pathOf(text)));
}

function reviewCommand(
  file: string,
  options: ReviewCommandOptions,
  io: Io,
): Promise<CommandOutcome> {
  return studyIn(options, io, async (study) => {
    const seed = options.seed === undefined ? [] : ['--seed', options.seed];
    const settings = (set: readonly string[]) =>
      lastOfEach([...options.set, ...set]).flatMap((text) => ['-s', text]);
    const read: ReadWith = (set) =>
      parseFile(file, { set: [...options.set, ...set], seed: options.seed }).scenario;
    const scenario = loadOne('review', file, { set: options.set, seed: options.seed }, io);
    warnOfOtherLeaders(scenario, io);
    const {
      faults,
      fewer,
      recoveries = [],
      ...rest
    } = await review(scenario, { recoveryTimeNs: options.recoveryTimeNs, read }, study);
    const repeat = (set: readonly string[]) =>
      quoteCommand(['run', file, ...settings(set), ...seed, '--replications', '1']);
    const recovery = ['--recovery-time', `${options.recoveryTimeNs / 1e9}s`];
    const findings = {
      name: scenario.name,
      command: quoteCommand(['review', file, ...settings([]), ...seed, ...recovery]),
      mendedSeconds: options.recoveryTimeNs / 1e9,
      faults: faults.map((fault) => ({ ...fault, repeat: repeat(fault.set) })),
      fewer: fewer === null ? null : { ...fewer, repeat: repeat(fewer.set) },
      recoveries: recoveries.map((one) => ({ ...one, repeat: repeat(one.set) })),
      ...rest,
    };
    const json = reviewJson(findings);
    writeStudyFiles(options.out, [{ name: 'review.json', text: json }]);
    return { answers: [reviewAnswer(findings)], json: () => json };
  });
}

export function define(command: Command, io: Io, finish: Finish): void {
  const recoveryTime = (flag: string): Option => {
    const option = new Option(`${flag} <duration>`, 'time until a lasting failure is repaired');
    option.attributeName = () => 'recoveryTimeNs';
    return option.argParser(durationNs).default(STUDY_DEFAULTS.recoveryTimeNs, '30m');
  };
  command
    .description(
      'Simulates common faults one at a time. Reports single points of failure, capacity ' +
        'with one host down, the time until the etcd quota is full, inconsistent timeouts, ' +
        'the faults with the most downtime, and the recovery from a stall and from a herd.',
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
    .action((file: string, options) => finish(reviewCommand(file, options, io)));
}
