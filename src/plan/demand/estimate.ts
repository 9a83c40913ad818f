/**
 * Gets a cluster's demand: a scale model from two small runs, or one run at full size. The small
 * runs use the same hosts, disk and limits whatever the file says, so `size` and `capacity` get the
 * same model. Those of the built-in profiles are shipped in profile-models.json.
 */

import { hashText, NS_PER_MS, NS_PER_S } from '../../../engine/core/index.ts';
import { memberRttNs } from '../../../models/network/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { withTimes } from '../../cases/conditions/longer-run.ts';
import { judgeRuns } from '../../cases/study/judge.ts';
import { withCronBurst } from '../../explain/demand/cron-bursts.ts';
import { type ClusterDemand, demandOf } from '../../explain/demand/demand.ts';
import { clusterOf, podLoads, withEarlyEnds } from '../../explain/demand/lookups.ts';
import { GIB } from '../../explain/demand/margin.ts';
import type { Replica } from '../../explain/demand/peak.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import { isLatencyLimit } from '../../judge/runs/expectation.ts';
import { bottlenecksOf, SATURATED } from '../../judge/verdicts/headroom.ts';
import { missingPods } from '../../judge/verdicts/point-verdict.ts';
import type { ReadScenario, Study } from '../../run/study.ts';
import { MODEL_REVISION } from '../../run/version.ts';
import { canonicalScenario } from '../../scenario/derived/canonical.ts';
import { podCount } from '../../scenario/derived/counts.ts';
import { hasProduction } from '../../scenario/kubernetes/grow-nodes.ts';
import { readProduction } from '../../scenario/kubernetes/profile-use.ts';
import { withoutCompaction } from '../../scenario/resolve/compaction.ts';
import { PODS, perNodeOf } from '../../scenario/short-names/running-pods.ts';
import { demandOfChanged } from './changed-demand.ts';
import { type Decline, WORKLOADS_MIN, whyPodsStay, whyWorkloadsDiffer } from './declines.ts';
import { constantsIn } from './prices.ts';
import type { ScaleModel } from './scale-model.ts';

export const SHRUNK_NODES = [20, 100] as const;
/** Rollouts and short Jobs reach their steady rate in this time. */
const WARMUP_S = 20;
/** The runs last whole periods of leases and scrapes, until this much has been replaced. */
const PODS_WANTED = 20;
const PERIOD_S = 30;
const PERIODS_MAX = 4;
/** A load that replaces this many pods per period outweighs rare work, so one period will do. */
const BUSY_PODS = 200;
/** The model needs only means, and thousands of fine time series are costly to record and store. */
const SERIES_INTERVAL_NS = 10 * NS_PER_S;
const QPS = 5000;
/** A host that is large enough to show the demand of any cluster that can be simulated. */
export const LARGE_HOST = { cores: 96, memoryGiB: 1536 } as const;
/** More than can pile up in any cluster. */
const MEMORY_BYTES = 1e6 * GIB;
const SMALL_RUN_CORES = 16;

/** The settings that put etcd on one disk of this profile. */
export function diskSettings(profile: string): string[] {
  // Stalls of a profile are assumed, and a single one would decide a run of minutes.
  const disk = `etcd.disk={ fsync: { profile: ${profile} }, assumedStalls: false }`;
  return [disk, 'etcd.walDisk=null', 'etcd.backendDisk=null'];
}

/** Defaults the uptime to a week, unless a calibration already includes the cluster's history. */
export function impliedUptime({ kubernetes }: Scenario): string[] {
  const lacksHistory = kubernetes && (kubernetes.uptimeNs ?? kubernetes.calibration) === undefined;
  return lacksHistory ? ['kubernetes.uptime=168h'] : [];
}

/** Adds the implied uptime and the burst of CronJobs. */
export function forPlanning(read: ReadScenario): ReadScenario {
  const written = read([]);
  if (written.kubernetes === null) return read;
  return (more) => withCronBurst(read([...impliedUptime(written), ...more]));
}

/** A total of `pods=` is for the cluster as it is asked. At other sizes, its nodes are as full. */
export function withPodDensity(read: ReadScenario): ReadScenario {
  const scenario = read([]);
  const nodes = nodeCount(scenario);
  if (nodes === 0 || !scenario.asked?.set.includes(PODS.name)) return read;
  const density = `${PODS.name}=${perNodeOf(podCount(clusterOf(scenario)), nodes)}/node`;
  return (more) => read([density, ...more]);
}

/**
 * Removes what would stop a run before it shows the demand: etcd's quota and container limits. The
 * demand is that between compactions, because a plan computes what a compaction needs.
 */
export function withoutQuotas(given: Scenario): Scenario {
  const scenario = withoutCompaction(given);
  const { etcd, kubernetes } = scenario;
  const free = <T extends Replica>(replicas: readonly T[]): T[] =>
    replicas.map((one) => ({ ...one, cpuQuotaCores: Infinity, memoryLimitBytes: Infinity }));
  const part = <T extends { readonly replicas: readonly Replica[] }>(given: T): T => ({
    ...given,
    replicas: free(given.replicas),
  });
  return {
    ...scenario,
    etcd: { ...etcd, quotaBackendBytes: MEMORY_BYTES, members: free(etcd.members) },
    kubernetes: kubernetes && {
      ...kubernetes,
      apiServer: part(kubernetes.apiServer),
      scheduler: part(kubernetes.scheduler),
      controllerManager: part(kubernetes.controllerManager),
    },
  };
}

/** Also removes small hosts and rate limits. */
export function withoutLimits(given: Scenario, cores: number = LARGE_HOST.cores): Scenario {
  const scenario = withoutQuotas(given);
  const { scheduler, controllerManager, ...rest } = clusterOf(scenario);
  const rate = { qps: QPS, burst: QPS };
  return {
    ...scenario,
    hosts: scenario.hosts.map((host) => ({ ...host, cores, memoryBytes: MEMORY_BYTES })),
    kubernetes: {
      ...rest,
      scheduler: { ...scheduler, ...rate },
      controllerManager: { ...controllerManager, ...rate },
    },
  };
}

/** Evenly spaced arrivals keep the noise of few requests out of the model. */
function smallRun(form: Scenario): Scenario {
  const scenario = withoutLimits(form, SMALL_RUN_CORES);
  // A plan adds the observed memory to the demand, so a profile keeps its shipped model.
  const { observedMemory: _, ...kubernetes } = clusterOf(scenario);
  const load = kubernetes.load.map((one) =>
    'arrivals' in one ? { ...one, arrivals: 'constant' as const } : one,
  );
  const judged = { thresholds: scenario.thresholds.filter(isLatencyLimit), replications: 1 };
  const seriesIntervalNs = Math.max(scenario.seriesIntervalNs, SERIES_INTERVAL_NS);
  return { ...scenario, ...judged, seriesIntervalNs, kubernetes: { ...kubernetes, load } };
}

/** The smaller and the larger form of a cluster, as they are simulated. */
export function shrunkRuns(forms: readonly Scenario[]): Scenario[] {
  const { workload, kubernetes } = forms[1];
  const loads = kubernetes?.load ?? [];
  const pods = podLoads(forms[1]);
  // A load of less than a tenth of the largest adds little noise.
  const seconds = pods.flatMap(({ rate, replicas }) =>
    pods.some((other) => other.rate > 10 * rate)
      ? []
      : Math.max(PODS_WANTED, WORKLOADS_MIN * replicas) / rate,
  );
  const isBusy = pods.some(({ rate }) => rate * PERIOD_S >= BUSY_PODS);
  const leastS = (isBusy ? 1 : 2) * PERIOD_S;
  const periods = Math.min(PERIODS_MAX, Math.ceil(Math.max(leastS, ...seconds) / PERIOD_S));
  const starts = [...workload, ...loads].map(({ startNs }) => startNs);
  const warmupNs = Math.max(0, ...starts) + WARMUP_S * NS_PER_S;
  const horizonNs = warmupNs + periods * PERIOD_S * NS_PER_S;
  return forms.map((form) =>
    smallRun(withCronBurst(withEarlyEnds(withTimes(form, warmupNs, horizonNs)))),
  );
}

/** Identifies everything that the runs depend on. */
export function modelKey(runs: readonly Scenario[]): string {
  return hashText(JSON.stringify([MODEL_REVISION, runs[0].seed, ...runs.map(canonicalScenario)]));
}

export function modelOf(scenario: Scenario, [small, large]: readonly ClusterDemand[]): ScaleModel {
  return { scenario, constants: constantsIn(scenario), small, large };
}

/** The small runs of a cluster, with further settings. */
export type SmallRuns = (set?: readonly string[]) => readonly Scenario[];

/** Takes back the figures by which `demandOfChanged` can carry a profile's model over. */
const AS_SHIPPED = [
  'kubernetes.production.podsPerNode',
  'kubernetes.production.observed',
  'kubernetes.controlPlane.distribution',
  'kubernetes.controlPlane.platform',
  'kubernetes.controlPlane.controlPlaneHardwareSpeed',
  'network.peerRtt',
].map((path) => `${path}=null`);
/** A longer round trip can miss a threshold, which only the small runs show. */
const SHIPPED_RTT_NS_MAX = 50 * NS_PER_MS;

/** Only the small runs show which of the observed requests grow with the nodes. */
function canCarryOver(scenario: Scenario): boolean {
  if (!hasProduction(scenario.kubernetes) || memberRttNs(scenario) > SHIPPED_RTT_NS_MAX)
    return false;
  return readProduction(clusterOf(scenario).written.production).observed?.requests === undefined;
}

async function shippedDemands(
  runs: readonly Scenario[],
): Promise<readonly ClusterDemand[] | undefined> {
  const { default: all } = await import('./profile-models.json', { with: { type: 'json' } });
  return (all as Record<string, readonly ClusterDemand[]>)[modelKey(runs)];
}

/** The model of a built-in profile, also with a cluster's own figures. It needs no run. */
export async function shippedModel(runsWith: SmallRuns): Promise<ScaleModel | undefined> {
  const runs = runsWith();
  const same = await shippedDemands(runs);
  if (same !== undefined) return modelOf(runs[0], same);
  const [, scenario] = runs;
  if (!canCarryOver(scenario)) return undefined;
  const hasPods = scenario.asked?.set.includes(PODS.name);
  const plain = runsWith([...(hasPods ? [`${PODS.name}=null`] : []), ...AS_SHIPPED]);
  const changed = (await shippedDemands(plain))?.map((demand) =>
    demandOfChanged(demand, { scenario: plain[1] }, { scenario }),
  );
  return changed && modelOf(runs[0], changed);
}

/** Returns the model, or the reason why there is none for the `full` cluster. */
export async function scaleModelOf(
  runsWith: SmallRuns,
  full: Scenario,
  study: Study,
): Promise<ScaleModel | Decline> {
  const shipped = await shippedModel(runsWith);
  if (shipped !== undefined) return shipped;
  const runs = runsWith();
  const decline = whyPodsStay(full, runs[0]) ?? whyWorkloadsDiffer(full, runs[1]);
  return decline ?? simulatedModel(runs, study);
}

export async function simulatedModel(
  runs: readonly Scenario[],
  study: Study,
): Promise<ScaleModel | Decline> {
  if (nodeCount(runs[0]) >= nodeCount(runs[1])) return { reason: 'fixed nodes' };
  const demands: ClusterDemand[] = [];
  // One after the other: a second thread would spend more on compiling than it saves.
  for (const scenario of runs) {
    const nodes = nodeCount(scenario);
    const judged = judgeRuns(
      scenario,
      (await study.simulate([scenario], `estimate, ${nodes} nodes`))[0],
    );
    const { summary, verdict } = judged;
    const isFull = bottlenecksOf(summary, scenario).some(
      ({ kind, used }) => kind === 'cpu' && used > SATURATED,
    );
    if (isFull || (verdict === 'fail' && missingPods(summary) > 0))
      return { reason: 'overloaded', nodes };
    const isSlow = summary.thresholds.some(
      ({ unit, verdict }) => unit === 's' && verdict === 'fail',
    );
    if (isSlow && scenario === runs[1]) return { reason: 'latency', nodes };
    demands.push(demandOf(judged));
  }
  return { ...modelOf(runs[0], demands), largeRun: runs[1] };
}
