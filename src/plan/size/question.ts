/** What `size` simulates: the scenario on given hosts, and its two small forms. */

import { morePodSlots } from '../../../spec/limits/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import {
  impliedSlos,
  withDecidableStartup,
  withoutFaultWindows,
} from '../../cases/study/implied-slos.ts';
import { checkThresholds } from '../../cases/study/judge.ts';
import { clusterOf } from '../../explain/demand/lookups.ts';
import { GIB } from '../../explain/demand/margin.ts';
import { hasObservedHosts } from '../../explain/notes/gap-notes.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import type { ManagedProvider } from '../../judge/cluster/providers/managed.ts';
import type { ReadScenario } from '../../run/study.ts';
import { podsOfNodes } from '../../scenario/kubernetes/application-pods.ts';
import { GROW_PATH, growthTo, resizing } from '../../scenario/kubernetes/grow.ts';
import { hasProduction } from '../../scenario/kubernetes/grow-nodes.ts';
import { writtenLoadIndex } from '../../scenario/kubernetes/written.ts';
import type { PlannerOptions } from '../confirm.ts';
import type { PriceList } from '../cost/price-list.ts';
import {
  diskSettings,
  forPlanning,
  LARGE_HOST,
  SHRUNK_NODES,
  type SmallRuns,
  shrunkRuns,
  withPodDensity,
} from '../demand/estimate.ts';
import { type ImpliedContents, impliedContents, withContents } from '../demand/implied-contents.ts';
import { atProvider, providerFlags, providerOf, refuseOtherClouds } from '../providers/provider.ts';
import { refusal } from '../refusal.ts';
import { givenHosts, setsHosts } from './given-hosts.ts';
import { HOST_SIZES, type HostChoices, type HostPlan, namedRates } from './hosts.ts';

const HOST = String.raw`(kubernetes\.controlPlane|hosts[.[].*)`;
const COMPONENT = '(controlPlane|kubeAPIServer|kubeScheduler|kubeControllerManager)';

/** The fields that `size` plans, and the short names that fix them. The first is the usual one. */
const PLANNED: readonly (readonly [fields: RegExp, names: readonly string[]])[] = [
  [new RegExp(String.raw`^${HOST}\.cores=`), ['cores', 'instance']],
  [new RegExp(String.raw`^${HOST}\.memory=`), ['memory', 'instance']],
  [/^etcd\.(disk|walDisk|backendDisk|overrides)\b/, ['disk']],
];
const OF_HOST_COUNT = new RegExp(String.raw`^(etcd\.members|kubernetes\.${COMPONENT}\.replicas)=`);
const OF_FAULTS = /^((lose|down|stall|skew)=|(faults|randomFaults)\b(?!=\[\]))/;

/** What the user can do in place of a setting that the plan replaces; undefined if it is used. */
export function insteadOf(
  setting: string,
  all: readonly string[] = [],
  managed?: ManagedProvider,
): string | undefined {
  if (OF_FAULTS.test(setting))
    return 'A plan has its own failovers. `wavetank run` simulates other faults.';
  const [, names] = PLANNED.find(([fields]) => fields.test(setting)) ?? [];
  if (managed !== undefined && (names || setsHosts(setting)))
    return 'The provider chooses the hosts. For your own hosts, use --provider none.';
  if (OF_HOST_COUNT.test(setting)) return 'To fix the number of hosts, use --hosts.';
  const isFixed = names?.some((name) => all.some((one) => one.startsWith(`${name}=`)));
  return names && !isFixed ? `To fix that part of the hosts, use -s ${names[0]}=.` : undefined;
}

function refuseReplacedSettings(set: readonly string[], managed?: ManagedProvider): void {
  for (const setting of set) {
    const hint = insteadOf(setting, set, managed);
    if (hint !== undefined) throw refusal(`size would not use ${setting.split('=')[0]}`, hint);
  }
}

export interface SizeOptions extends PlannerOptions {
  /** The number of hosts. By default it is three, or five if three are not enough. */
  readonly hosts?: number;
  /** The scenario is a built-in profile, so its settings are not the user's. */
  readonly isProfile?: boolean;
  /** They replace the list prices. */
  readonly prices?: PriceList;
}

export interface SizeQuestion extends HostChoices {
  readonly read: ReadScenario;
  /** The scenario as written, with the thresholds that apply. */
  readonly goal: Scenario;
  readonly managed?: ManagedProvider;
  readonly prices?: PriceList;
  readonly contents?: ImpliedContents;
  /** Whether the user chose the quota, rate limits and container limits. */
  readonly ownsSettings: boolean;
}

const GROW_MIN = 0.0001;
/** A file's own loads stay at full size in the small runs if they replace no more pods. */
const OWN_PODS_PER_SECOND_MAX = 5;

export function grownTo(nodes: number, read: ReadScenario): ReadScenario {
  const today = read([]).kubernetes && read([`${GROW_PATH}=1`]);
  const setting = today && resizing(today, nodes);
  if (setting !== null) return (set) => read([setting, ...set]);
  throw refusal(
    `--nodes: the scenario cannot grow to ${nodes} nodes`,
    'It needs worker nodes in kubernetes.nodeGroups, and --nodes includes its control-plane nodes.',
  );
}

/** The thresholds over the whole run; a cluster without any must meet the Kubernetes SLOs. */
function goalOf(read: ReadScenario): Scenario {
  const written = withoutFaultWindows(read([]));
  const implied = impliedSlos(written);
  const goal =
    implied.length > 0 ? withDecidableStartup(withoutFaultWindows(read(implied))) : written;
  checkThresholds(goal, 'size');
  return goal;
}

export function sizeQuestion(written: ReadScenario, options: SizeOptions): SizeQuestion {
  const contents = impliedContents(written([]));
  const read = forPlanning(withPodDensity(withContents(written, contents)));
  const goal = goalOf(read);
  const { kubernetes, etcd } = goal;
  const provider = providerOf(goal, options.provider);
  refuseOtherClouds(options.set ?? [], provider);
  refuseReplacedSettings(options.set ?? [], provider.managed);
  // Only an observed cluster keeps a single host. In other files, one replica is just the default.
  const isSingle =
    hasObservedHosts(goal) &&
    kubernetes?.apiServer.replicas.length === 1 &&
    etcd.members.length === 1;
  const given = givenHosts(options.set ?? [], goal);
  const { hosts = given?.hosts ?? (isSingle ? 1 : undefined), headroom } = options;
  const ownsSettings = !options.isProfile && provider.managed === undefined;
  const podSlots = (kubernetes && morePodSlots(kubernetes, podsOfNodes(goal))) ?? undefined;
  const flags = [...providerFlags(goal, provider.managed), ...(podSlots?.set ?? [])];
  const readThere: ReadScenario = (set) => atProvider(read([...flags, ...set]), provider.managed);
  return {
    read: readThere,
    goal: flags.length > 0 ? goalOf(readThere) : atProvider(goal, provider.managed),
    headroom,
    contents,
    podSlots,
    prices: options.prices,
    ownsSettings,
    ...provider,
    given,
    hostCounts: hosts ? [hosts] : HOST_SIZES.hosts,
  };
}

/** Hosts that are large enough to show the demand. */
export function largeHosts({ hostCounts: [hosts] }: SizeQuestion): Pick<HostPlan, 'size'> {
  return { size: { hosts, ...LARGE_HOST, disk: 'gp3' } };
}

/**
 * By default the cluster is built without the host that is down. The quorum stays the same: two
 * of three members need both, and four of five need three. A single host stays up.
 */
export function scenarioOn(
  { size, settings = [], order, disk, given }: Pick<HostPlan, 'size'> & Partial<HostPlan>,
  { goal, read, given: fixed }: SizeQuestion,
  set: readonly string[] = [],
  up: number = Math.max(1, size.hosts - 1),
): Scenario {
  // The runs that only measure the demand have no `given`, and keep their fast disk.
  const own = given && fixed?.disk;
  const replicated = ['controlPlane', 'kubeAPIServer', 'kubeScheduler', 'kubeControllerManager'];
  const cluster = [
    ...replicated.map((part) => `kubernetes.${part}.replicas=${up}`),
    `kubernetes.controlPlane.cores=${size.cores}`,
    `kubernetes.controlPlane.memory=${size.memoryGiB}GiB`,
  ];
  const { iops, bytesPerSecond = 0 } = namedRates({ order, disk }) ?? {};
  const scenario = read([
    ...['faults=[]', 'randomFaults=[]', 'thresholds=[]', 'slos=[]', 'etcd.overrides={}'],
    ...[`etcd.members=${up}`, ...diskSettings(own ? 'gp3' : size.disk)],
    ...(iops
      ? [`etcd.disk.iops=${iops}/s`, `etcd.disk.bandwidth=${Math.ceil(bytesPerSecond)}B/s`]
      : []),
    ...(goal.kubernetes === null ? [] : cluster),
    ...settings.flatMap((remedy) => remedy.set),
    ...set,
  ]);
  const members = new Set(scenario.etcd.members.map(({ host }) => host));
  const sized = { cores: size.cores, memoryBytes: size.memoryGiB * GIB };
  const hosts = scenario.hosts.map((host) => {
    const disks = host.disks.map((one) => (own ? { ...own, name: one.name } : one));
    return members.has(host.name) ? { ...host, ...sized, disks } : host;
  });
  return { ...scenario, hosts, thresholds: goal.thresholds };
}

/** Whether `production` makes up the cluster, so that fewer nodes are a smaller form of it. */
function followsNodes({ kubernetes }: Scenario): boolean {
  if (kubernetes === null || !hasProduction(kubernetes) || kubernetes.grow) return false;
  const { written, nodeGroups, load } = kubernetes;
  const objects = Object(written.objects).length ?? 0;
  const isLight = load
    .filter(({ name }) => writtenLoadIndex(kubernetes, name) !== undefined)
    .every((one) => one.kind === 'churn' && one.podsPerSecond <= OWN_PODS_PER_SECOND_MAX);
  return objects === 0 && isLight && nodeGroups.length === 1 && nodeGroups[0].names.length === 0;
}

/** The cluster at two node counts, with all hosts up. A small cluster is its own smaller form. */
export function smallForms(
  question: SizeQuestion,
  sizes: readonly number[] = SHRUNK_NODES,
  set: readonly string[] = [],
): Scenario[] {
  const { goal } = question;
  const hosts = largeHosts(question);
  const formOf = (setting: string): Scenario =>
    scenarioOn(hosts, question, [setting, ...set], hosts.size.hosts);
  if (followsNodes(goal))
    return sizes.map((count) => formOf(`kubernetes.nodeGroups[0].count=${count}`));
  const [nodes, { grow = 1 }] = [nodeCount(goal), clusterOf(goal)];
  const counts = nodes < sizes[0] ? [nodes, 3 * nodes] : sizes;
  const today = grow === 1 ? goal : question.read([`${GROW_PATH}=1`]);
  return counts.map((count) => formOf(`${GROW_PATH}=${shrinkFactor(today, count)}`));
}

export function smallRunsOf(question: SizeQuestion): SmallRuns {
  return (set) => shrunkRuns(smallForms(question, SHRUNK_NODES, set));
}

/** The `kubernetes.grow` that gives a cluster about this many nodes. */
export function shrinkFactor(today: Scenario, nodes: number): number {
  return Math.max(GROW_MIN, growthTo(clusterOf(today), nodes) ?? nodes / nodeCount(today));
}
