/**
 * Carries the demand of a profile over to one with other pods, rates, sizes or distances. Each
 * cause changes in the ratio of the figure that drives it, so no run is needed.
 */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { crdCost } from '../../../models/apiserver/index.ts';
import { memberRttNs } from '../../../models/network/index.ts';
import type { ControlPlaneComponent, Scenario } from '../../../spec/scenario/index.ts';
import type { Counted } from '../../explain/demand/counts.ts';
import { byComponent, type ClusterDemand, type DemandCause } from '../../explain/demand/demand.ts';
import { clusterOf } from '../../explain/demand/lookups.ts';
import { totalOf } from '../../judge/runs/component-causes.ts';
import { constantValues } from '../../run/constants.ts';
import type { ProductionValue } from '../../scenario/fields/production.ts';
import {
  type ProfileUse,
  profileUse,
  readProduction,
} from '../../scenario/kubernetes/profile-use.ts';
import { constantsIn, scaledWakeUps } from './prices.ts';

/** A cluster with a profile. `production` replaces the fields that it was written with. */
export interface ProfileCluster {
  readonly scenario: Scenario;
  readonly production?: ProductionValue;
}

interface Drivers extends ProfileUse {
  /** The requests, weighted by their CPU time in the API server. */
  readonly work: number;
  /** By Little's law: the rate of calls times the time that each is held. */
  readonly seats: number;
  readonly workers: number;
  /** The CPU time of an API server's start. */
  readonly start: number;
}

/** Undefined for a cause that stays as it is. */
type Driver = keyof Drivers | undefined;

/** A write takes the CPU time of this many reads, mostly for its managed fields. */
const READS_PER_WRITE = 3;
/** The mean time for which a call holds each, besides one round trip between etcd's members. */
const HELD_SECONDS = { seat: 0.0035, worker: 0.009 } as const;

function driversOf({ scenario, production }: ProfileCluster, nodes: number): Drivers {
  const cluster = clusterOf(scenario);
  const use = profileUse(cluster, nodes, production);
  const constants = constantValues(scenario);
  const crdShare = use.crds / readProduction(cluster.written.production).crds || 0;
  const rttSeconds = memberRttNs(scenario) / NS_PER_S;
  return {
    ...use,
    work: use.requests + (READS_PER_WRITE - 1) * (use.writes + use.applies),
    seats: use.requests * (HELD_SECONDS.seat + rttSeconds),
    workers: use.podStarts * (HELD_SECONDS.worker + rttSeconds),
    start:
      constants.get('apiserver.startCpuNs') +
      crdShare * crdCost(constants, cluster.apiServer, 'StartNs') +
      constants.get('storage.decodeByteNs') * (use.objectBytes + use.helmBytes),
  };
}

const OF_REQUESTS = ['requests', 'lists', 'cache reads', 'etcd calls'];
/** Scrapes and probes of the API server. */
const MONITORS = /^(prometheus|kube-probe) get$/;
const OF_COUNTS: Readonly<Partial<Record<string, Driver>>> = {
  'custom kind': 'objectBytes',
  workers: 'workers',
  seats: 'seats',
  start: 'start',
  herd: 'watches',
  'pod rate': 'podStarts',
  endpoints: 'appPods',
} satisfies Partial<Record<Counted, Driver>>;
const OF_SERVER_MEMORY: Readonly<Partial<Record<string, Driver>>> = {
  CRDs: 'crds',
  watches: 'watches',
  'event history': 'podStarts',
};

function objectDriver({ detail }: DemandCause): Driver {
  return detail === 'secrets' ? 'helmBytes' : 'objectBytes';
}

function cpuDriver({ cause, detail }: DemandCause, component: ControlPlaneComponent): Driver {
  if (cause === 'baseline' || cause === 'backend' || MONITORS.test(detail)) return undefined;
  if (cause === 'watches') return 'watches';
  // A linearizable read passes etcd's Raft loop too.
  if (component === 'etcd')
    return ['apply', 'event delivery'].includes(cause) ? 'writes' : 'requests';
  if (component !== 'kube-apiserver' || cause === 'event delivery') return 'podStarts';
  return OF_REQUESTS.includes(cause) ? 'work' : 'writes';
}

function memoryDriver(one: DemandCause, component: ControlPlaneComponent): Driver {
  if (one.cause === 'baseline') return undefined;
  // The largest response is a page of Secrets.
  if (one.cause === 'lists') return 'helmBytes';
  if (one.cause === 'objects') return objectDriver(one);
  if (component === 'etcd') return 'fileBytes';
  return component === 'kube-apiserver' ? OF_SERVER_MEMORY[one.cause] : 'objectBytes';
}

/** The API server's garbage follows the objects in its caches. */
function withObjects(before: readonly DemandCause[], after: readonly DemandCause[]): DemandCause[] {
  const [from, to] = [before, after].map((all) =>
    totalOf(all.filter(({ cause }) => cause === 'objects')),
  );
  return after.map((one) =>
    one.cause === 'GC headroom' ? { ...one, amount: (one.amount * to) / from } : one,
  );
}

/** `demand` is that of `from` at some node count. The result is that of `to` at the same count. */
export function demandOfChanged(
  demand: ClusterDemand,
  from: ProfileCluster,
  to: ProfileCluster,
): ClusterDemand {
  const [before, after] = [from, to].map((one) => driversOf(one, demand.nodes));
  const ratio = (driver: Driver): number =>
    driver === undefined || before[driver] === 0 ? 1 : after[driver] / before[driver];
  const scaled = (causes: readonly DemandCause[], driverOf: (one: DemandCause) => Driver) =>
    causes.map((one) => ({ ...one, amount: one.amount * ratio(driverOf(one)) }));
  const constants = constantsIn(to.scenario);
  const cpuOf = (component: ControlPlaneComponent): DemandCause[] => {
    const { cpu } = demand.components[component];
    const own = cpu.filter(({ cause }) => cause !== 'wake-ups');
    const changed = own.map((one) => {
      const factor = ratio(cpuDriver(one, component));
      return { ...one, amount: one.amount * factor, count: one.count * factor };
    });
    const process = { component, scenario: to.scenario, constants };
    const wakeUps = cpu.filter(({ cause }) => cause === 'wake-ups');
    return [...changed, ...wakeUps.map((one) => scaledWakeUps(one, own, changed, process))];
  };
  const { operations, bytes } = demand.disk.compaction;
  const [writes, podStarts] = [ratio('writes'), ratio('podStarts')];
  // Most pages that a compaction frees are those of deleted pods and their workloads.
  const freed = (writes + podStarts) / 2;
  return {
    ...demand,
    pods: Math.round(demand.pods + after.appPods - before.appPods),
    components: byComponent((component) => {
      const { memory, rateLimits } = demand.components[component];
      const changed = scaled(memory, (one) => memoryDriver(one, component));
      return {
        cpu: cpuOf(component),
        memory: component === 'kube-apiserver' ? withObjects(memory, changed) : changed,
        rateLimits: scaled(rateLimits, () => 'podStarts'),
      };
    }),
    relists: scaled(demand.relists, (one) => (one.detail === 'secrets' ? 'helmBytes' : 'appPods')),
    relistMemory: demand.relistMemory && scaled(demand.relistMemory, objectDriver),
    counts: scaled(demand.counts, (one) =>
      one.cause === 'stored' ? objectDriver(one) : OF_COUNTS[one.cause],
    ),
    databaseBytes: demand.databaseBytes * ratio('fileBytes'),
    writesPerSecond: demand.writesPerSecond * writes,
    disk: { ...demand.disk, compaction: { operations: operations * freed, bytes: bytes * freed } },
  };
}
