/** Chooses the smallest hosts that hold a peak: generic sizes, or a cloud's instance types. */

import type { DiskScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { Remedy } from '../../explain/causes/cause.ts';
import type { ClusterDemand } from '../../explain/demand/demand.ts';
import { hasBursts } from '../../explain/demand/lookups.ts';
import {
  GIB,
  type MarginSummary,
  MODEL_ERROR,
  marginSummary,
  OS_GIB,
} from '../../explain/demand/margin.ts';
import { type Load, type Peak, peakOf } from '../../explain/demand/peak.ts';
import { type DiskRates, diskFrom, type PlannedDisk } from '../../judge/figures/disk-use.ts';
import { profilesByName } from '../../scenario/disks/named.ts';
import { diskNeed, diskShare } from '../limits/disk.ts';
import { type RuntimeLimit, runtimeLimits } from '../limits/growth.ts';
import {
  type ConfiguredLimit,
  configuredLimits,
  diskLimit,
  type Fit,
  fitOf,
  holds,
  type PlanLimit,
  worseFit,
} from '../limits/limits.ts';
import {
  type CloudProvider,
  type DiskNeed,
  type DiskOffer,
  diskOffer,
  instancesOf,
  VOLUME_TYPES,
} from '../providers/orderable.ts';
import { type GivenHosts, type HostPart, withoutParts } from './given-hosts.ts';

export interface HostSize {
  /** Hosts, and etcd members, including the one that is down. */
  readonly hosts: number;
  readonly cores: number;
  readonly memoryGiB: number;
  /** Name of a disk profile; '' for a given disk that has none. */
  readonly disk: string;
}

export const HOST_SIZES = {
  /** Three is the smallest etcd cluster that survives the loss of a member. */
  hosts: [3, 5],
  cores: [2, 4, 8, 16, 32, 48, 64, 96, 128, 192],
  memoryGiB: [2, 4, 8, 16, 32, 64, 128, 192, 256, 384, 512, 768, 1024, 1536],
  /** Slowest first. All meet etcd's guidance of a p99 WAL fsync below 10 ms. */
  disks: ['azure-premium', 'gp3', 'local-ssd', 'nvme-plp'],
};
/** The disk holds the database, its copy during a defragmentation, a snapshot, and the WAL. */
const DATABASE_COPIES = 3;
const WAL_GIB = 2;
/** The latencies that a plan can require. The second is that of the slowest cloud volume. */
const LATENCY_CLASSES = ['azure-premium', 'gp3', 'hyperdisk-balanced', 'local-ssd', 'nvme-plp'];
const MIB = 1024 * 1024;
/** etcd reads its whole database after a reboot, and writes it in a defragmentation. */
const MIB_PER_SECOND_MIN = 50;
/** A mean write rate understates a burst. It gets the IOPS of the disk it was measured on. */
const BURST_IOPS = 3000;
/** In the clouds' lists, one vCPU costs about as much as this memory. */
const GIB_PER_CORE_PRICE = 8;
/** Five etcd members need more disks and writes, so their hosts must be this much cheaper. */
const MORE_HOSTS_PRICE_MAX = 0.8;
/** For smaller hosts, the other number of hosts is not worth a line. */
const ALTERNATIVE_CORES_MIN = 32;

/** The least that a revised plan must have. */
export interface Least extends HostSize {
  readonly rates?: DiskRates;
}

export interface HostChoices {
  readonly hostCounts: readonly number[];
  /** The share of CPU, memory and disk that must stay free in steady state. */
  readonly headroom: number;
  readonly cloud?: CloudProvider;
  readonly given?: GivenHosts;
  /** The change that gives full nodes room for a rollout. The demand is that with it. */
  readonly podSlots?: Remedy;
}

/** Utilization of the busiest host. Memory includes the operating system. */
export interface HostUse {
  readonly cpu: number;
  readonly memory: number;
  readonly disk: number;
}

/** An offer that a slightly different need would lead to. */
export interface NearOffer {
  readonly size: HostSize;
  readonly instance?: string;
  /** The resource that decides, and the factor on its safe need at which the order changes. */
  readonly by: keyof Load;
  readonly factor: number;
}

export interface HostPlan
  extends MarginSummary,
    Pick<
      Peak,
      | 'steady'
      | 'peak'
      | 'likely'
      | 'withMargin'
      | 'needed'
      | 'requests'
      | 'isRecoveryBound'
      | 'causes'
      | 'forecast'
    > {
  readonly size: HostSize;
  /** `exceeds`: even the largest hosts, which `size` then names, are too small. */
  readonly fit: Fit;
  /** Go's runtime in each API server, if it lacks the margin. Larger hosts do not lift it. */
  readonly runtime?: RuntimeLimit;
  /** With `runtime`: the fit of the cores and the memory alone. */
  readonly hostFit?: Fit;
  /** The smallest hosts that hold the likely need. No run confirms them. */
  readonly likelyOffer?: { readonly size: HostSize; readonly instance?: string };
  /** The next orders. Absent for given hosts, and at the ends of the offers. */
  readonly cheaper?: NearOffer;
  readonly dearer?: NearOffer;
  /** Another number of hosts that also fits, by the same demand. No run confirms it. */
  readonly alternative?: HostSize & { readonly instance?: string };
  /** Present if the user has fixed a part of the hosts. */
  readonly given?: Pick<GivenHosts, 'set' | 'instance'> & {
    readonly disk?: PlannedDisk;
    /** The fixed parts that lack their margin, and the plan without those. */
    readonly lacks: readonly HostPart[];
    readonly instead?: { readonly size: HostSize; readonly instance?: string };
  };
  /** etcd's file, and the quota with the plan's settings. */
  readonly database: { readonly bytes: number; readonly quotaBytes: number };
  /** With one host down. */
  readonly use: HostUse;
  /** After a host crash; on a single host, after a restart of the API server. */
  readonly recoverySeconds: number;
  /** The settings that the demand reaches. */
  readonly limits: readonly ConfiguredLimit[];
  /** Every change that the plan assumes: the remedies of `limits`, and those of failed runs. */
  readonly settings: readonly Remedy[];
  /** What etcd's disk must offer, with margin and headroom. */
  readonly disk: DiskNeed & Pick<PlannedDisk, 'fsyncP99Seconds'>;
  readonly order?: {
    readonly provider: CloudProvider;
    readonly instance: string;
    readonly volume?: DiskOffer;
    /** In place of `volume`: the limit that the disk exceeds. */
    readonly exceeds?: string;
  };
}

/** It has no limits of IOPS and bandwidth. */
function diskOfProfile(profile: string): PlannedDisk {
  const { fsync } = profilesByName[profile];
  return diskFrom({ fsync, iops: Infinity, bandwidthBytesPerSecond: Infinity });
}

/** The profiles among which a plan can choose, slowest first. A cloud has one volume type. */
export function diskProfiles({ cloud, given }: Pick<HostChoices, 'cloud' | 'given'>): string[] {
  return cloud === undefined && given?.disk === undefined ? LATENCY_CLASSES : [];
}

type OfferedDisk = PlannedDisk & { readonly profile: string };
type Offer = Pick<HostSize, 'cores' | 'memoryGiB'> & Pick<HostPlan, 'order'>;

/** Fewest cores first, and then least memory. */
function offersOf({ cloud: provider, given }: HostChoices, need: DiskNeed): Offer[] {
  const all = given?.cores ? [given.cores] : HOST_SIZES.cores;
  const memories = given?.memoryGiB ? [given.memoryGiB] : HOST_SIZES.memoryGiB;
  const instances = (provider ? instancesOf(provider) : []).filter(
    ({ name, cores, memoryGiB }) =>
      name === (given?.instance ?? name) &&
      cores === (given?.cores ?? cores) &&
      memoryGiB === (given?.memoryGiB ?? memoryGiB),
  );
  if (provider === undefined || instances.length === 0)
    return all.flatMap((cores) => memories.map((memoryGiB) => ({ cores, memoryGiB })));
  return instances
    .map((instance) => {
      const { cores, memoryGiB, name } = instance;
      const offer = diskOffer(provider, need, instance);
      const disk = 'exceeds' in offer ? { exceeds: offer.exceeds } : { volume: offer };
      return { cores, memoryGiB, order: { provider, instance: name, ...(!given?.disk && disk) } };
    })
    .sort((a, b) => a.cores - b.cores || a.memoryGiB - b.memoryGiB);
}

/** The rates of the disk that a plan names. */
export function namedRates({
  disk,
  order,
}: Partial<Pick<HostPlan, 'disk' | 'order'>>): DiskRates | undefined {
  const { volume } = order ?? {};
  return volume ? { iops: volume.iops, bytesPerSecond: volume.mibPerSecond * MIB } : disk;
}

/** The rates to order for a simulated need, rounded up. */
function ratesWithMargin(
  need: DiskRates,
  scenario: Scenario,
  headroom: number,
  least?: DiskRates,
): DiskRates {
  const factor = MODEL_ERROR.disk / (1 - headroom);
  const iopsMin = Math.max(least?.iops ?? 0, hasBursts(scenario) ? BURST_IOPS : 0);
  const bytesPerSecond = Math.max(need.bytesPerSecond * factor, least?.bytesPerSecond ?? 0);
  return {
    iops: 100 * Math.ceil(Math.max(need.iops * factor + 1, iopsMin) / 100),
    bytesPerSecond: MIB * Math.max(MIB_PER_SECOND_MIN, Math.ceil(bytesPerSecond / MIB)),
  };
}

/** A disk that is too small for the quota holds today's database, so it only lacks headroom. */
function givenDiskFit({ capacityBytes }: DiskScenario, limit: PlanLimit, need: DiskNeed): Fit {
  return worseFit(fitOf([limit]), capacityBytes < need.sizeGiB * GIB ? 'tight' : 'fits');
}

/** A need in the units of a price. */
export function weightOf({ cores, bytes }: Load): number {
  return cores + bytes / GIB / GIB_PER_CORE_PRICE;
}

const loadOf = ({ cores, memoryGiB }: Offer): Load => ({ cores, bytes: memoryGiB * GIB });

/** The first offer that has the need of each resource, or as much of it as the last offer. */
function nearestTo(need: Load, offers: readonly Offer[]): Offer | undefined {
  const largest = offers.at(-1);
  if (largest === undefined) return undefined;
  const cores = Math.min(need.cores, largest.cores);
  const memoryGiB = Math.min(need.bytes / GIB, largest.memoryGiB);
  return offers.find((one) => one.cores >= cores && one.memoryGiB >= memoryGiB);
}

/** `offers` are in the order in which a plan takes them. */
function nearOffers(
  offers: readonly Offer[],
  size: HostSize,
  needed: Load,
): Pick<HostPlan, 'cheaper' | 'dearer'> {
  const roomOf = (offer: Offer): Pick<NearOffer, 'by' | 'factor'> => {
    const [cores, bytes] = [offer.cores / needed.cores, loadOf(offer).bytes / needed.bytes];
    return cores < bytes ? { by: 'cores', factor: cores } : { by: 'bytes', factor: bytes };
  };
  const near = (offer: Offer, limited: Offer): NearOffer => ({
    size: { ...size, cores: offer.cores, memoryGiB: offer.memoryGiB },
    instance: offer.order?.instance,
    ...roomOf(limited),
  });
  const [cheaper] = offers
    .filter((one) => weightOf(loadOf(one)) < weightOf(loadOf(size)) && roomOf(one).factor < 1)
    .sort((a, b) => roomOf(b).factor - roomOf(a).factor);
  const dearer = offers.find((one) => roomOf(one).factor > roomOf(size).factor);
  return { cheaper: cheaper && near(cheaper, cheaper), dearer: dearer && near(dearer, size) };
}

/** The requirement on the disk is the same with and without a cloud. */
function planFor(
  hosts: number,
  demand: ClusterDemand,
  scenario: Scenario,
  choices: HostChoices & { readonly disks: readonly OfferedDisk[] },
  least?: Least,
): HostPlan {
  const { headroom, cloud, given, disks } = choices;
  const found = peakOf(demand, scenario, hosts, headroom);
  const { steady, peak, likely, needed, isRecoveryBound, causes, forecast } = found;
  const limits = configuredLimits(demand, found, scenario).filter((limit) => !holds(limit));
  const on =
    disks.find((one) => holds(diskLimit(demand, scenario, headroom, one))) ??
    disks[disks.length - 1];
  const quotaBytes =
    limits.find(({ kind }) => kind === 'etcd size')?.needed ?? scenario.etcd.quotaBackendBytes;
  const disk = {
    fsyncP99Seconds: on.fsyncP99Seconds,
    ...ratesWithMargin(diskNeed(demand, on, scenario), scenario, headroom, least?.rates),
    sizeGiB: Math.ceil((DATABASE_COPIES * quotaBytes) / GIB) + WAL_GIB,
  };
  const offers = offersOf(choices, disk);
  const holding = (load: Load): Offer[] =>
    offers.filter(
      ({ cores, memoryGiB, order }) =>
        cores >= Math.max(load.cores, least?.cores ?? 0) &&
        memoryGiB >= Math.max(load.bytes / GIB, least?.memoryGiB ?? 0) &&
        order?.exceeds === undefined,
    );
  const open = {
    cores: given?.cores ? 0 : needed.cores,
    bytes: given?.memoryGiB ? 0 : needed.bytes,
  };
  // Hosts that a plan chooses must hold the likely need, even if they lack the margin.
  const bare = holding({
    cores: given?.cores ? peak.cores : Math.max(peak.cores, likely.cores),
    bytes: peak.bytes + OS_GIB * GIB,
  });
  const chosen = holding(open).at(0) ?? nearestTo(open, bare) ?? offers[offers.length - 1];
  const smallest = offers.find(
    (one) =>
      one.cores >= likely.cores && one.memoryGiB * GIB >= likely.bytes && !one.order?.exceeds,
  );
  const { cores, memoryGiB, order } = chosen;
  const profile = given?.disk?.profile ?? (cloud ? VOLUME_TYPES[cloud].profile : on.profile);
  const named = given?.disk
    ? diskFrom(given.disk)
    : { ...(cloud ? diskOfProfile(profile) : on), ...namedRates({ disk, order }) };
  const diskFit = given?.disk
    ? givenDiskFit(given.disk, diskLimit(demand, scenario, headroom, named), disk)
    : 'fits';
  const lacking = {
    cores: given?.cores && cores < needed.cores,
    memory: given?.memoryGiB && memoryGiB < needed.bytes / GIB,
    disk: diskFit !== 'fits',
  };
  const ofRuntime = runtimeLimits(demand, scenario, { servers: hosts, cores, headroom });
  const hostFit = worseFit(
    diskFit,
    holding(needed).includes(chosen) ? 'fits' : bare.includes(chosen) ? 'tight' : 'exceeds',
  );
  const fit = worseFit(hostFit, fitOf(ofRuntime));
  const runtime = ofRuntime.find((limit) => !holds(limit));
  const size = { hosts, cores, memoryGiB, disk: profile };
  const isFree = fit === 'fits' && !given?.cores && !given?.memoryGiB;
  return {
    size,
    fit,
    ...(isFree && nearOffers(holding({ cores: 0, bytes: 0 }), size, needed)),
    ...(runtime && { runtime, hostFit }),
    ...(given && {
      given: {
        set: given.set,
        instance: given.instance,
        disk: given.disk && named,
        lacks: (['cores', 'memory', 'disk'] as const).filter((part) => lacking[part]),
      },
    }),
    use: {
      cpu: steady.cores / cores,
      memory: (steady.bytes / GIB + OS_GIB) / memoryGiB,
      disk: diskShare(demand, named, scenario),
    },
    likely,
    likelyOffer: smallest && {
      size: { hosts, cores: smallest.cores, memoryGiB: smallest.memoryGiB, disk: profile },
      instance: smallest.order?.instance,
    },
    withMargin: found.withMargin,
    requests: found.requests,
    database: { bytes: demand.databaseBytes, quotaBytes },
    recoverySeconds: found.recoverySeconds(cores),
    settings: [choices.podSlots, ...limits.map(({ remedy }) => remedy)].flatMap((one) => one ?? []),
    needed,
    steady,
    peak,
    isRecoveryBound,
    limits,
    disk,
    order,
    causes,
    forecast,
    ...marginSummary(scenario, demand),
  };
}

function priceOf({ size }: HostPlan): number {
  return size.hosts * weightOf(loadOf(size));
}

/** Weighs a few large hosts against more and smaller ones. Both fit. */
function cheaperOf(few: HostPlan, many: HostPlan): HostPlan {
  const isCheaper = priceOf(many) <= MORE_HOSTS_PRICE_MAX * priceOf(few);
  const [chosen, { size, order }] = isCheaper ? [many, few] : [few, many];
  const isChoice = few.size.cores >= ALTERNATIVE_CORES_MIN && many.size.cores < few.size.cores;
  return isChoice ? { ...chosen, alternative: { ...size, instance: order?.instance } } : few;
}

/** No part of the size is smaller than in `least`. */
export function planHosts(
  demand: ClusterDemand,
  scenario: Scenario,
  choices: HostChoices,
  least?: Least,
): HostPlan {
  const disks = LATENCY_CLASSES.slice(
    Math.max(0, diskProfiles(choices).indexOf(least?.disk ?? '')),
  ).map((profile) => ({
    ...diskOfProfile(profile),
    profile,
  }));
  const plans = choices.hostCounts
    .filter((hosts) => hosts >= (least?.hosts ?? 0))
    .map((hosts) => planFor(hosts, demand, scenario, { ...choices, disks }, least));
  const [few, many] = plans.filter(({ fit }) => fit === 'fits');
  if (few !== undefined) return many ? cheaperOf(few, many) : few;
  const chosen = plans.find(({ fit }) => fit === 'tight') ?? plans[0];
  if (!chosen?.given?.lacks.length) return plans[plans.length - 1];
  if (choices.given?.isBurstable) return chosen;
  const given = choices.given && withoutParts(choices.given, chosen.given.lacks);
  const { size, order, fit } = planHosts(demand, scenario, { ...choices, given });
  const instead = fit === 'exceeds' ? undefined : { size, instance: order?.instance };
  return { ...chosen, given: { ...chosen.given, instead } };
}
