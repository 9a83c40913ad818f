/** `wavetank capacity`: the limit of a parameter, its interval and its bottleneck. */

import { type Command, Option } from 'commander';
import { writeAnswerFiles } from '../../cases/store/answer-files.ts';
import { type ExtraOutputs, STUDY_KINDS } from '../../cases/store/exports/export-kinds.ts';
import { STUDY_DEFAULTS } from '../../cases/study/defaults.ts';
import { shownOptions } from '../../import/benchmark/redaction/shown-settings.ts';
import { exitStatusOf } from '../../judge/verdicts/thresholds.ts';
import {
  capacityAnswer,
  capacityEstimateLine,
  capacityPictures,
} from '../../plan/capacity/answer.ts';
import { askCapacity, resultsOfTried, type Tried } from '../../plan/capacity/ask.ts';
import {
  type CapacityQuery,
  capacityQuestions,
  endsOfRange,
  growthRange,
} from '../../plan/capacity/question.ts';
import { capacityFile } from '../../plan/capacity/table.ts';
import { beforeFullRuns } from '../../plan/text/declined.ts';
import { clusterLine } from '../../report/cluster-description.ts';
import { csvText } from '../../report/csv-files.ts';
import { jsonText } from '../../report/manifest.ts';
import { refuseOtherGrowth } from '../files/parse-text.ts';
import { type TakesBenchmarks, withBenchmarks } from '../flags/benchmarks.ts';
import {
  ALL_FORMATS,
  examples,
  type Finish,
  integerBetween,
  percentOf,
  placesOf,
  withExecutor,
  withPlaces,
} from '../flags/options.ts';
import { bracketPrinter, type PlanFlags, planOptions, withPlanFlags } from '../flags/plans.ts';
import { scenarioReader } from '../inputs/one-scenario.ts';
import { withExtras } from '../replies/cases.ts';
import { studyIn, type WorkbenchOptions } from '../running/study.ts';
import type { CommandIo } from '../terminal/io.ts';
import type { CommandOutcome } from '../terminal/reply.ts';

export interface CapacityCommandOptions
  extends TakesBenchmarks,
    Omit<CapacityQuery, 'vary'>,
    WorkbenchOptions,
    ExtraOutputs,
    PlanFlags {
  readonly vary?: string;
  readonly tier?: string;
  readonly details?: boolean;
}

function capacityCommand(
  file: string,
  options: CapacityCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  return studyIn(options, io, async (study) => {
    const read = scenarioReader('capacity', file, options, io);
    const vary = options.vary ?? growthRange(read);
    if (options.benchmarks?.nodes !== undefined && read([]).kubernetes?.grow !== undefined)
      refuseOtherGrowth([vary, options.varyAlso ?? '']);
    const questions = capacityQuestions({ ...options, vary }, read);
    const ends = questions.flatMap(endsOfRange);
    const tried: Tried[] = [];
    const result = await askCapacity(questions, {
      ...planOptions(options, study),
      tier: options.tier,
      details: options.details,
      onNarrowed: bracketPrinter(io),
      onEstimate: (one) => io.err(beforeFullRuns(one, capacityEstimateLine)),
      onTried: (point) => tried.push(point),
    });
    const [csv, pictures] = [capacityFile(result.answers), capacityPictures(result)];
    const files = writeAnswerFiles(options.out, csv, pictures);
    const command = io.typed().repeated(shownOptions(options, [{ scenario: ends[0] }]).set).text;
    const answer = capacityAnswer(result, { command, files }, clusterLine(ends, options.set));
    const reply = {
      code: exitStatusOf([result.verdict]),
      answers: [answer],
      json: () => jsonText({ ...result, command }),
      csv: () => csvText(csv),
    };
    return withExtras(reply, options, async ({ exportStudy }) => {
      const set = await resultsOfTried(tried, command, study);
      return exportStudy({ answer, pictures, tables: [csv] }, set, options, io);
    });
  });
}

const CAPACITY_FOLDER = 'results/capacity';

export function define(command: Command, io: CommandIo, finish: Finish): void {
  withBenchmarks(command)
    .description(
      'Finds the largest value of a parameter at which every threshold passes, and the bottleneck. ' +
        'An estimate or short probes predict the limit; full runs confirm it.',
    )
    .argument('<file>', 'a bundled cluster or a scenario; etcd alone needs thresholds')
    .option('--vary <range>', 'path=lo..hi, or path=log(lo,hi) (default: grow the whole cluster)')
    .option(
      '--vary-also <values>',
      'repeat the search for each value of a second parameter: path=a,b,c',
    )
    .option(
      '--recovers-from <fault>',
      "also find the limit of recovery from a fault: its name, or 'pause: etcd/all, for: 10s'",
    )
    .option('--scale-workload', 'scale pods, churn and requests with a varied node count (default)')
    .option('--no-scale-workload', 'keep them as written, so that added nodes are empty')
    .addOption(
      new Option('--search <method>', 'predict from resource demands, or bisect with full runs')
        .choices(['predict', 'bisect'])
        .default('predict'),
    )
    .option(
      '--tier <name>',
      "a managed provider's tier (default: the smallest that holds the cluster)",
    )
    .option(
      '--tolerance <percent>',
      'largest gap between passing and failing value (default: 25 for a disk or a link, else 5)',
      percentOf,
    )
    .option(
      '--uncertainty <n>',
      'samples of the model constants; 0 turns sampling off',
      integerBetween(0, 1000),
      STUDY_DEFAULTS.uncertainty,
    );
  withExecutor(withPlaces(withPlanFlags(command, ALL_FORMATS), CAPACITY_FOLDER, STUDY_KINDS))
    .addHelpText(
      'after',
      examples([
        ['capacity my.yaml', 'how far the cluster can grow'],
        ['capacity typical --nodes 50 --vary disk=1ms..500ms', 'a bundled cluster'],
        ['capacity my.yaml --provider gke', 'when it reaches each limit of GKE'],
        ['capacity my.yaml --vary workload.writers.rate=100/s..20000/s', 'puts per second'],
        ['capacity my.yaml --vary nodes=100..5000', 'nodes'],
        ['capacity my.yaml --vary PATH=1..9 --vary-also PATH=a,b,c', 'two parameters'],
      ]),
    )
    .action((file: string, options) => {
      const samplesAlways = command.getOptionValueSource('uncertainty') === 'cli';
      const all: CapacityCommandOptions = placesOf(options, CAPACITY_FOLDER);
      return finish(capacityCommand(file, { ...all, samplesAlways }, io));
    });
}
