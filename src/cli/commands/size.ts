/** `wavetank size`: the smallest control-plane hosts that pass with one host down. */

import { basename, parse } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { writeAnswerFiles } from '../../cases/store/answer-files.ts';
import { type ExtraOutputs, STUDY_KINDS } from '../../cases/store/exports/export-kinds.ts';
import { clusterOf } from '../../explain/demand/lookups.ts';
import { readTextFile } from '../../host/files.ts';
import { counted } from '../../host/format.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import { exitStatusOf } from '../../judge/verdicts/thresholds.ts';
import { readPrices } from '../../plan/cost/price-file.ts';
import { growthPictures } from '../../plan/pictures/growth.ts';
import { schedulePictures } from '../../plan/pictures/schedule.ts';
import { refusal } from '../../plan/refusal.ts';
import { sizePictures, sizesAnswer } from '../../plan/size/answer.ts';
import { findSize } from '../../plan/size/ask.ts';
import { setsHosts } from '../../plan/size/given-hosts.ts';
import { joinedSizes, type SizeResult, verdictAsWritten } from '../../plan/size/result.ts';
import { type GrowingCluster, planSteps } from '../../plan/size/steps.ts';
import { sizeFile } from '../../plan/size/table.ts';
import { sizeEstimateLine } from '../../plan/size/text/screen.ts';
import { beforeFullRuns } from '../../plan/text/declined.ts';
import { jsonText } from '../../report/manifest.ts';
import { NODES_MAX } from '../../run/budgets.ts';
import type { ReadScenario } from '../../run/study.ts';
import { podCount } from '../../scenario/derived/counts.ts';
import { initTemplate } from '../../scenario/help/template.ts';
import {
  PROFILES,
  type Profile,
  profileSettings,
} from '../../scenario/kubernetes/bundled-profiles.ts';
import { podCountIn } from '../../scenario/short-names/running-pods.ts';
import { ifReadable } from '../../scenario/short-names/short-name.ts';
import { isBundledCluster } from '../files/benchmarks.ts';
import { parseFile } from '../files/parse-file.ts';
import {
  examples,
  type Finish,
  integerBetween,
  placesOf,
  withExecutor,
  withPlaces,
} from '../flags/options.ts';
import { type PlanFlags, planOptions, withPlanFlags } from '../flags/plans.ts';
import { scenarioReader } from '../inputs/one-scenario.ts';
import { withExtras } from '../replies/cases.ts';
import { studyIn, type WorkbenchOptions } from '../running/study.ts';
import type { CommandIo } from '../terminal/io.ts';
import type { CommandOutcome } from '../terminal/reply.ts';

export interface SizeCommandOptions extends WorkbenchOptions, PlanFlags, ExtraOutputs {
  /** Total node counts to grow to. Without a file, they apply to a production profile. */
  readonly nodes?: readonly number[];
  readonly profile?: Profile;
  /** As `pods=` takes it. */
  readonly pods?: string;
  readonly hosts?: string;
  /** A CSV file. */
  readonly prices?: string;
  /** A list has the factor of one month, for all clusters or for each. */
  readonly grow?: number | readonly number[];
  readonly months?: number;
  readonly from?: string;
}

/** The size at which a profile's pods per node are counted. */
const SAMPLE_NODES = 100;
const OF_LINK = /^(rtt|loss|network\.peer\w+)[.=]/;

/** The user's settings. Those that stand for a flag are left to the flag. */
function settingsOf({ set, hosts, pods }: SizeCommandOptions): string[] {
  // A value for each host needs their number, and so does a link between them.
  const needsHosts = set.some((one) => (setsHosts(one) && one.includes('/')) || OF_LINK.test(one));
  return [
    ...(hosts && needsHosts ? [`hosts=${hosts}`] : []),
    ...(pods === undefined ? [] : [`pods=${pods}`]),
    ...set.filter((one) => !NAME_OF_FLAG.test(one)),
  ];
}

/** The node count at which the profile has the total of `pods=`; undefined without such a total. */
function nodesOfPods(
  set: readonly string[],
  sample: (set: string[]) => Scenario,
): number | undefined {
  const isOfPods = (setting: string): boolean => setting.startsWith('pods=');
  const text = set.findLast(isOfPods)?.slice('pods='.length);
  if (text === undefined) return undefined;
  const total = ifReadable(() => podCountIn(text));
  // Reading the cluster reports a wrong value.
  if (total === undefined) return SAMPLE_NODES;
  if (total.isPerNode) return undefined;
  const pods = podCount(clusterOf(sample(set.filter((one) => !isOfPods(one)))));
  return Math.max(1, Math.ceil((total.count * SAMPLE_NODES) / Math.max(1, pods)));
}

/** A cluster as it is given, and at other node counts. */
type Cluster = Pick<GrowingCluster, 'read' | 'readAt'> & { readonly file?: string };

function clustersOfProfile(options: SizeCommandOptions, io: CommandIo): Cluster[] {
  const source = { text: initTemplate('capacity'), files: {} };
  const readerAt = (nodes: number, own: readonly string[]): ReadScenario => {
    const set = [...profileSettings(nodes, options.profile), ...own];
    return scenarioReader('size', 'the capacity template', { ...options, source, set }, io);
  };
  const set = settingsOf(options);
  const nodes = options.nodes ?? nodesOfPods(set, (own) => readerAt(SAMPLE_NODES, own)([]));
  const readAt = (count: number): ReadScenario => readerAt(count, set);
  if (nodes !== undefined) return [nodes].flat().map((count) => ({ read: readAt(count), readAt }));
  throw refusal(
    'size needs a scenario file or --nodes',
    'Use `wavetank size --nodes 200` or `wavetank size my.yaml --grow 3`.',
  );
}

function clustersOfFile(file: string, options: SizeCommandOptions, io: CommandIo): Cluster[] {
  const { nodes = [undefined], profile } = options;
  const first = profile ? [`kubernetes.production.profile=${profile}`] : [];
  const set = [...first, ...settingsOf(options)];
  const isResized = options.nodes !== undefined || Array.isArray(options.grow);
  // Standard input can be read only once.
  const { text, files } = isResized ? parseFile(file, { set }) : {};
  const source = text !== undefined && files ? { text, files } : undefined;
  const readAt = (resizeTo?: number): ReadScenario =>
    scenarioReader('size', file, { ...options, source, set, resizeTo }, io);
  return nodes.map((count) => ({ read: readAt(count), readAt, file }));
}

/** Undefined unless the plan is one over time. */
function growingOf(
  clusters: readonly Cluster[],
  { grow, months, from }: SizeCommandOptions,
): GrowingCluster[] | undefined {
  const example = 'Use `--grow 6%/month --months 18 --from 2027-01`.';
  if (!Array.isArray(grow)) {
    if ((months ?? from) === undefined) return undefined;
    throw refusal('--months and --from need a rate of growth', example);
  }
  if (months === undefined) throw refusal('a rate of growth needs --months', example);
  if (grow.length > 1 && grow.length !== clusters.length)
    throw refusal(
      `--grow has ${grow.length} rates for ${counted(clusters.length, 'cluster')}`,
      'Give one rate for all, or one for each.',
    );
  const hasFiles = new Set(clusters.map(({ file }) => file)).size === clusters.length;
  return clusters.map(({ file, ...cluster }, i) => ({
    ...cluster,
    name: file && hasFiles ? parse(file).name : counted(nodeCount(cluster.read([])), 'node'),
    monthlyFactor: grow[i] ?? grow[0],
    months,
    from,
  }));
}

/** `size` has flags for these names, which can also take a list. */
const NAME_OF_FLAG = /^(nodes|hosts|profile)=(\w.*)$/s;

/** Treats `-s hosts=1` as `--hosts 1`. The settings stay, for the command that repeats the plan. */
function readNamesAsFlags(command: Command): void {
  for (const setting of command.opts<{ set: string[] }>().set) {
    const [, name, value] = NAME_OF_FLAG.exec(setting) ?? [];
    const option = command.options.find((one) => one.name() === name);
    try {
      if (option?.parseArg) command.setOptionValue(name, option.parseArg(value, undefined));
    } catch (error) {
      if (!(error instanceof InvalidArgumentError)) throw error;
      command.error(`error: -s ${setting} is invalid. ${error.message}`);
    }
  }
}

function sizeCommand(
  given: readonly string[],
  options: SizeCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  const { prices: priceFile } = options;
  const prices =
    priceFile === undefined
      ? undefined
      : readPrices(readTextFile(priceFile, PRICE_FILE), basename(priceFile));
  return studyIn(options, io, async (study) => {
    const command = io.typed().repeated(options.set).text;
    const plan = {
      ...planOptions(options, study),
      hosts: Number(options.hosts) || undefined,
      isProfile: given.length === 0,
      prices,
    };
    const all: SizeResult[] = [];
    const clusters = plan.isProfile
      ? clustersOfProfile(options, io)
      : given.flatMap((file) => clustersOfFile(file, options, io));
    const growing = growingOf(clusters, options);
    const find = (read: ReadScenario): Promise<SizeResult> =>
      findSize(read, plan, (one) => io.err(beforeFullRuns(one, sizeEstimateLine)));
    if (growing) for (const one of growing) all.push(...(await planSteps(one, plan, find)));
    else for (const { read } of clusters) all.push(await find(read));
    const csv = sizeFile(all);
    const files = writeAnswerFiles(
      options.out,
      csv,
      growing ? schedulePictures(all) : growthPictures(all),
    );
    const answer = sizesAnswer(all, { command, files }, options.set);
    const json = () => jsonText({ ...joinedSizes(all), command });
    const reply = { code: exitStatusOf([verdictAsWritten(all)]), answers: [answer], json };
    return withExtras(reply, options, ({ exportStudy }) =>
      exportStudy({ answer, pictures: sizePictures(all), tables: [csv] }, null, options, io),
    );
  });
}

const MONTHS_MAX = 120;
const SIZE_FOLDER = 'results/size';
const PRICE_FILE = { bytesMax: 1024 * 1024, what: 'price list' };

function nodeCounts(text: string): number[] {
  if (/(^|,)\s*\d{1,3},0\d\d(,|$)/.test(text))
    throw new InvalidArgumentError('A comma separates node counts. Write 5000, not 5,000.');
  return [...new Set(text.split(',').map((one) => integerBetween(1, NODES_MAX)(one.trim())))];
}

function monthOf(text: string): string {
  if (/^\d{4}-(0[1-9]|1[0-2])$/.test(text)) return text;
  throw new InvalidArgumentError('Expected a month such as 2027-01.');
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  command
    .description(
      'Finds the smallest control-plane hosts that meet the thresholds with one host down and ' +
        'survive a failover, and the settings that they need. For a managed control plane, it ' +
        'finds the smallest tier. An estimate comes first, and a full run confirms it.',
    )
    .argument(
      '[file...]',
      'one scenario for each cluster; without thresholds, the sig-scalability SLOs apply',
    )
    .option(
      '--nodes <n>',
      'total nodes to grow the cluster to, or a list such as 50,250,1000; needs no file',
      nodeCounts,
    )
    .option('--pods <n>', 'all pods, with those of DaemonSets, or 60/node; short for -s pods=')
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
    )
    .option(
      '--months <n>',
      'with a rate of growth: the period to plan',
      integerBetween(1, MONTHS_MAX),
    )
    .option(
      '--from <month>',
      'its first month, such as 2027-01 (default: months are counted)',
      monthOf,
    )
    .option('--prices <file>', 'your own prices as CSV: item, monthly or hourly, currency');
  withExecutor(withPlaces(withPlanFlags(command), SIZE_FOLDER, STUDY_KINDS))
    .addHelpText(
      'after',
      examples([
        ['size --nodes 200', 'hosts for a typical production cluster'],
        ['size --nodes 50,250,1000 --provider aws --estimate', 'instance types, at once'],
        ['size --nodes 300 --provider aws --out report', 'a plan with its cost, to print'],
        ['size --nodes 300 -s today=40 -s apiserverMemory=2100Mi', 'with a figure of yours'],
        ['size --nodes 2000 --provider eks', 'the smallest tier of EKS'],
        ['size --nodes 200 --pods 12000', 'hosts for fuller nodes'],
        ['size my.yaml', 'hosts for the cluster as written'],
        ['size --nodes 200 --grow 6%/month --months 18 --estimate', 'when to resize'],
        ['size my.yaml --grow 3 --headroom 50%', 'hosts for three times the cluster'],
      ]),
    )
    .hook('preAction', readNamesAsFlags)
    .action(async (files: string[], options) => {
      // `size typical` is `size --profile typical`, as other commands take it.
      const [file] = files;
      const isProfile = files.length === 1 && isBundledCluster(file);
      const all: SizeCommandOptions = placesOf(
        { ...(isProfile && { profile: file }), ...options },
        SIZE_FOLDER,
      );
      await finish(sizeCommand(isProfile ? [] : files, all, io));
    });
}
