/** `wavetank size`: the smallest control-plane hosts that pass with one host down. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { ReadScenario } from '../../assess/study.ts';
import { UserError } from '../../host/user-error.ts';
import { type AddedFigures, withAddedFigures } from '../../output/diagnosis/added-figures.ts';
import { causeBars } from '../../questions/plan/pictures/cause-bars.ts';
import { growthPictures } from '../../questions/plan/pictures/growth.ts';
import { useBars } from '../../questions/plan/pictures/use-bars.ts';
import { sizesAnswer, sizesJson, worstVerdict } from '../../questions/plan/size/answer.ts';
import { findSize } from '../../questions/plan/size/evidence.ts';
import { nodesFor, type PodCount, withPods } from '../../questions/plan/size/pod-count.ts';
import { PROFILES, type Profile, profileSettings } from '../../questions/plan/size/profiles.ts';
import { grownTo } from '../../questions/plan/size/question.ts';
import { type SizeFindings, sizeFile } from '../../questions/plan/size/text/details.ts';
import { failsAsWritten } from '../../questions/plan/size/text/failure.ts';
import { sizeEstimateLine } from '../../questions/plan/size/text/screen.ts';
import { initTemplate } from '../../scenario/help/template.ts';
import { writeAnswerFiles } from '../../store/answer-files.ts';
import { type ExtraOutputs, STUDY_KINDS } from '../../store/exports/export-kinds.ts';
import { runsInsteadOfSize, setsHosts } from '../corrected-flags.ts';
import { withExtras } from '../extra-outputs.ts';
import type { CommandIo } from '../io.ts';
import {
  examples,
  type Finish,
  integerBetween,
  NODES_MAX,
  placesOf,
  withExecutor,
  withPlaces,
} from '../options.ts';
import type { CommandOutcome } from '../reply.ts';
import {
  estimatePrinter,
  PLAN_EXITS,
  type PlanFlags,
  planOptions,
  withPlanFlags,
} from '../workbench/plan-flags.ts';
import { scenarioReader, studyIn, type WorkbenchOptions } from '../workbench/study.ts';

export interface SizeCommandOptions extends WorkbenchOptions, PlanFlags, ExtraOutputs {
  /** Total node counts to grow to. Without a file, they apply to a production profile. */
  readonly nodes?: readonly number[];
  readonly pods?: PodCount;
  readonly profile?: Profile;
  readonly hosts?: string;
}

/** One reader for each cluster size. */
function readersOf(
  file: string | undefined,
  options: SizeCommandOptions,
  io: CommandIo,
): ReadScenario[] {
  const { nodes, pods, profile, set } = options;
  const filled = (read: ReadScenario) => (pods ? withPods(pods, read, file === undefined) : read);
  if (file !== undefined) {
    const own = profile === undefined ? [] : [`kubernetes.production.profile=${profile}`];
    const read = scenarioReader('size', file, { ...options, set: [...own, ...set] }, io);
    return (nodes?.map((count) => grownTo(count, read)) ?? [read]).map(filled);
  }
  const source = { text: initTemplate('capacity'), files: {} };
  const ofProfile = (count: number): ReadScenario => {
    const input = { ...options, source, set: [...profileSettings(count, profile), ...set] };
    return scenarioReader('size', 'the capacity template', input, io);
  };
  if (nodes !== undefined) return nodes.map(ofProfile).map(filled);
  return pods ? [ofProfile(nodesFor(pods.count, ofProfile(SAMPLE_NODES)))] : [];
}

/** A plan would replace these settings in silence. */
function refuseGivenHosts(set: readonly string[], io: CommandIo): void {
  const given = set.find(setsHosts);
  if (given === undefined) return;
  const runs = runsInsteadOfSize(io.typed()).map(({ text }) => `\n    ${text}`);
  const toCheck = `To check these:${runs.join('')}`;
  throw new UserError({
    code: 'WT8041',
    message: `size chooses the hosts and their disks, so it does not take ${given}`,
    path: '',
    hint: `${/^(hosts|sites)=/.test(given) ? 'Use --hosts for their number. ' : ''}${toCheck}`,
  });
}

function addedToPlan({ added, isEstimate, cluster }: SizeFindings): AddedFigures {
  const source = isEstimate ? 'by the estimate' : 'in the run of the plan';
  return { added, where: cluster ? `${source} for ${cluster.nodes} nodes` : source };
}

function sizeCommand(
  file: string | undefined,
  options: SizeCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  if (file === undefined && options.nodes === undefined && options.pods?.isPerNode !== false) {
    throw new UserError({
      code: 'WT8041',
      message: 'size needs a scenario file or --nodes',
      path: '',
      hint: 'Use `wavetank size --nodes 200` or `wavetank size my.yaml --grow 3`.',
    });
  }
  refuseGivenHosts(options.set, io);
  return studyIn(options, io, async (study) => {
    const command = io.typed().repeated(options.set).text;
    const plan = {
      ...planOptions(options, study),
      hosts: Number(options.hosts) || undefined,
      isProfile: file === undefined,
    };
    const all: SizeFindings[] = [];
    for (const read of readersOf(file, options, io)) {
      const found = await findSize(read, plan, estimatePrinter(sizeEstimateLine, io));
      all.push({ ...found, command });
    }
    const csv = sizeFile({ rows: all.flatMap(({ rows }) => rows) });
    const growth = growthPictures(all);
    const files = writeAnswerFiles(options.out, csv, growth);
    const answer = withAddedFigures(sizesAnswer(all, files), all.map(addedToPlan));
    const code = PLAN_EXITS[all.some(failsAsWritten) ? 'bad' : worstVerdict(all)];
    const reply = { code, answers: [answer], json: () => sizesJson(all) };
    return withExtras(reply, options, ({ exportStudy }) => {
      const pictures = [...useBars(all), ...growth, ...causeBars(all[all.length - 1].causes)];
      return exportStudy({ answer, pictures, tables: [csv] }, null, options, io);
    });
  });
}

const SIZE_FOLDER = 'results/size';
const PODS_MAX = 1_500_000;
/** The size at which a profile's pods per node are counted. */
const SAMPLE_NODES = 100;

function podsOf(text: string): PodCount {
  const count = text.replace(/\/node$/, '');
  return { count: integerBetween(1, PODS_MAX)(count), isPerNode: count !== text };
}

function nodeCounts(text: string): number[] {
  if (/(^|,)\s*\d{1,3},0\d\d(,|$)/.test(text))
    throw new InvalidArgumentError('A comma separates node counts. Write 5000, not 5,000.');
  return [...new Set(text.split(',').map((one) => integerBetween(1, NODES_MAX)(one.trim())))];
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  command
    .description(
      'Finds the smallest control-plane hosts that meet the thresholds with one host down and ' +
        'survive a failover, and the settings that they need. For a managed control plane, it ' +
        'finds the smallest tier. An estimate comes first, and a full run confirms it.',
    )
    .argument('[file]', 'scenario; without thresholds, the sig-scalability SLOs apply')
    .option(
      '--nodes <n>',
      'total nodes to grow the cluster to, or a list such as 50,250,1000; needs no file',
      nodeCounts,
    )
    .option(
      '--pods <n>',
      'total pods, or pods per node such as 60/node; includes DaemonSets',
      podsOf,
    )
    .addOption(
      new Option(
        '--profile <name>',
        'production profile (default without a file: typical)',
      ).choices(PROFILES),
    )
    .addOption(
      new Option('--hosts <n>', 'number of hosts (default: 3, or 1 if an import saw one)').choices([
        '1',
        '3',
        '5',
      ]),
    );
  withExecutor(withPlaces(withPlanFlags(command), SIZE_FOLDER, STUDY_KINDS))
    .addHelpText(
      'after',
      examples([
        ['size --nodes 200', 'hosts for a typical production cluster'],
        ['size --nodes 50,250,1000 --provider aws --estimate', 'instance types, at once'],
        ['size --nodes 2000 --provider eks', 'the smallest tier of EKS'],
        ['size --nodes 200 --pods 12000', 'hosts for fuller nodes'],
        ['size my.yaml', 'hosts for the cluster as written'],
        ['size my.yaml --grow 3 --headroom 50%', 'hosts for three times the cluster'],
      ]),
    )
    .action(async (file: string | undefined, options) => {
      // Scripts for 0.1.0 expect their results in ./report after `--out report`.
      const [{ kind = SIZE_FOLDER, path = '' } = {}] = options.out?.exports ?? [];
      await finish(sizeCommand(file, placesOf(options, path === '' ? kind : SIZE_FOLDER), io));
    });
}
