/** `wavetank review`: runs the drills, and reviews the design of a scenario. */

import { type Command, Option } from 'commander';
import { writeStudyFiles } from '../../cases/store/study-files.ts';
import { STUDY_DEFAULTS } from '../../cases/study/defaults.ts';
import { ROLL_STRATEGIES, type RollStrategy } from '../../judge/drills/drills.ts';
import { exitStatusOf } from '../../judge/verdicts/thresholds.ts';
import { reviewAnswer, reviewPage } from '../../plan/review/answer.ts';
import { review } from '../../plan/review/ask.ts';
import { drillCases } from '../../plan/review/cases.ts';
import type { ReviewedDrill } from '../../plan/review/result.ts';
import { caseLines } from '../../report/cases/report.ts';
import { clusterLine } from '../../report/cluster-description.ts';
import { jsonText } from '../../report/manifest.ts';
import { NODES_MAX } from '../../run/budgets.ts';
import { type TakesBenchmarks, withClusters } from '../flags/benchmarks.ts';
import {
  detailsOption,
  durationNs,
  examples,
  type Finish,
  formatOption,
  integerBetween,
  seedText,
  setOption,
  withExecutor,
} from '../flags/options.ts';
import { loadCluster, onlyCase } from '../inputs/one-scenario.ts';
import { studyIn, type WorkbenchOptions } from '../running/study.ts';
import type { CommandIo } from '../terminal/io.ts';
import type { CommandOutcome } from '../terminal/reply.ts';

export interface ReviewCommandOptions extends WorkbenchOptions, TakesBenchmarks {
  readonly set: readonly string[];
  readonly seed?: string;
  /** Time until a lasting failure is repaired, in ns. */
  readonly recoveryTimeNs: number;
  readonly scope?: 'drills' | 'all';
  readonly roll?: RollStrategy;
  readonly try?: boolean;
}

const REPORT = 'review.html';

/** Keeps only the last `path=value` setting of each path. */
function lastOfEach(set: readonly string[]): string[] {
  const pathOf = (text: string) => text.slice(0, text.indexOf('='));
  return set.filter((text, i) => !set.slice(i + 1).some((later) => pathOf(later) === pathOf(text)));
}

function reviewCommand(
  file: string,
  options: ReviewCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  return studyIn(options, io, async (study) => {
    const { set, seed, recoveryTimeNs, roll, benchmarks, out } = options;
    const isBundled = benchmarks?.bundledText(file) !== undefined;
    const source = loadCluster(file, { set, seed, benchmarks }, io);
    const { scenario, read } = onlyCase('review', file, source);
    const { scope = isBundled ? 'drills' : 'all' } = options;
    const onDrills = (drills: readonly ReviewedDrill[]): void => {
      const cases = drillCases({ drills, hasOnlyDrills: true });
      if (drills.length > 0) io.err(`${caseLines(cases).verdict.text}. Other faults follow.\n`);
    };
    const commandFor = (more: readonly string[], own = seed): string =>
      io
        .typed()
        .sameCluster('run', lastOfEach([...set, ...more]))
        .with({ seed: own, seeds: 1 }).text;
    const choices = { recoveryTimeNs, roll, scope, tries: options.try, onDrills, commandFor };
    const readUnchanged = source.baseline?.()?.read;
    const result = await review({ scenario, read }, { ...choices, readUnchanged }, study);
    const reruns = { try: options.try, 'no-try': options.try === false };
    const command = io.typed().repeated(set).with(reruns).text;
    const json = jsonText({ ...result, command });
    const context = { command, cluster: clusterLine([scenario], set) };
    writeStudyFiles(out, [
      { name: 'review.json', text: json },
      { name: REPORT, text: reviewPage(result, context) },
    ]);
    const answer = reviewAnswer(result, { ...context, report: `${out}/${REPORT}` });
    return { code: exitStatusOf([result.verdict]), answers: [answer], json: () => json };
  });
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  const recoveryTime = new Option(
    '--recovery-time <duration>',
    'time until a lasting failure is repaired',
  );
  recoveryTime.attributeName = () => 'recoveryTimeNs';
  command
    .description(
      'Shows what clients feel in four drills: a roll of the hosts, a crashed host, a frozen ' +
        'host and a lost zone. Also reports single points of failure, capacity ' +
        'with one host down, the time until the etcd quota is full, inconsistent timeouts, ' +
        'the faults with the most downtime, and the recovery from a stall and from a herd.',
    )
    .argument('<file>', 'scenario, or the bundled cluster bare, light, typical or heavy')
    .option('--nodes <n>', 'number of nodes', integerBetween(1, NODES_MAX))
    .addOption(
      new Option(
        '--scope <part>',
        'by default all for a file, drills for a bundled cluster',
      ).choices(['drills', 'all']),
    )
    .addOption(
      new Option('--roll <strategy>', 'how hosts are rolled; by default controlPlane.roll').choices(
        ROLL_STRATEGIES,
      ),
    )
    .option('--try', 'try remedies for the drills, however long that takes')
    .option('--no-try', 'do not try remedies')
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .addOption(recoveryTime.argParser(durationNs).default(STUDY_DEFAULTS.recoveryTimeNs, '30m'))
    .addOption(detailsOption())
    .addOption(formatOption())
    .option('--out <dir>', 'directory for review.json, review.html and the runs', 'results/review');
  withExecutor(withClusters(command))
    .addHelpText(
      'after',
      examples([
        ['review my.yaml', 'review a design'],
        ['review light --nodes 10', 'is an upgrade, or the loss of a host, safe?'],
        ['review my.yaml --recovery-time 2h -o markdown', 'slow repairs, as Markdown'],
      ]),
    )
    .action((file: string, options) => finish(reviewCommand(file, options, io)));
}
