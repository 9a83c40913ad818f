/** The runs behind `wavetank size`: the scenario on hosts of a given size, with one host down. */

import { NS_PER_S } from '../../engine/core/index.ts';
import {
  atTopOfForecast,
  bottlenecksOf,
  cautionsOf,
  clusterSize,
  forecastOf,
  type HostSize,
  hasFaults,
  headroomOf,
  hostUse,
  missingPods,
  OS_GIB,
  type SizeResult,
  searchSize,
} from '../analyze/index.ts';
import type { SizeFindings, SizeRow } from '../output/index.ts';
import type { Scenario } from '../scenario/index.ts';
import type { ReadScenario } from './study.ts';
import { checkThresholds, type Judged, judgeTrial, type SearchOptions } from './trials.ts';

const GIB = 1024 * 1024 * 1024;

/** The thresholds over the whole run; a cluster without any must meet the Kubernetes SLOs. */
function goalOf(read: ReadScenario): Scenario {
  const whole = (scenario: Scenario): Scenario => ({
    ...scenario,
    thresholds: scenario.thresholds.filter(({ window }) => !window.text.includes('(')),
  });
  const written = whole(read([]));
  const implied = written.thresholds.length === 0 && written.kubernetes !== null;
  const goal = implied ? whole(read(['slos=[sig-scalability]'])) : written;
  checkThresholds(goal, 'size');
  return goal;
}

/**
 * The cluster is built without the host that is down. The quorum stays the same: two of three
 * members need both, and four of five need three. A single host stays up.
 */
function scenarioOn(size: HostSize, goal: Scenario, read: ReadScenario): Scenario {
  const up = Math.max(1, size.hosts - 1);
  const replicated = ['controlPlane', 'kubeAPIServer', 'kubeScheduler', 'kubeControllerManager'];
  const cluster = [
    ...replicated.map((part) => `kubernetes.${part}.replicas=${up}`),
    `kubernetes.controlPlane.cores=${size.cores}`,
    `kubernetes.controlPlane.memory=${size.memoryGiB}GiB`,
  ];
  const scenario = read([
    ...['faults=[]', 'randomFaults=[]', 'thresholds=[]', 'slos=[]', 'etcd.overrides={}'],
    ...[`etcd.members=${up}`, `etcd.disk={ fsync: { profile: ${size.disk} } }`],
    // An import describes the observed disk as a WAL disk and a backend disk.
    ...(goal.kubernetes?.calibration ? ['etcd.walDisk=null', 'etcd.backendDisk=null'] : []),
    // Stalls of a profile are assumed, and a single one would decide a run of minutes.
    'etcd.disk.assumedStalls=false',
    ...(goal.kubernetes === null ? [] : cluster),
  ]);
  const members = new Set(scenario.etcd.members.map(({ host }) => host));
  const sized = { cores: size.cores, memoryBytes: size.memoryGiB * GIB };
  const hosts = scenario.hosts.map((host) =>
    members.has(host.name) ? { ...host, ...sized } : host,
  );
  return { ...scenario, hosts, thresholds: goal.thresholds };
}

function resultOf({ verdict, summary, scenario, oomKilled }: Judged): SizeResult {
  const { etcd, kubernetes } = scenario;
  const hosts = [...etcd.members, ...(kubernetes?.apiServer.replicas ?? [])].map(
    ({ host }) => host,
  );
  const all = atTopOfForecast(headroomOf(summary, scenario), forecastOf(summary, scenario));
  const headroom = all.filter(({ name }) =>
    hosts.some((host) => `${name}/`.startsWith(`${host}/`)),
  );
  // etcd maps its database file into memory.
  const fileBytes =
    (all.find(({ kind }) => kind === 'etcd size')?.used ?? 0) * etcd.quotaBackendBytes;
  const reservedGiB = OS_GIB + fileBytes / GIB;
  return { verdict, headroom, outOfMemory: oomKilled !== '', reservedGiB };
}

export async function findSize(
  read: ReadScenario,
  headroom: number,
  options: SearchOptions,
): Promise<Omit<SizeFindings, 'command'>> {
  const goal = goalOf(read);
  const tried: { row: Omit<SizeRow, 'chosen'>; judged: Judged }[] = [];
  // A real cluster with one host is sized as it is. Elsewhere, one replica may be just the default.
  const isSingle =
    goal.kubernetes?.calibration !== undefined &&
    goal.kubernetes.apiServer.replicas.length === 1 &&
    goal.etcd.members.length === 1;
  const search = searchSize(headroom, isSingle ? [1] : undefined);
  let next = search.next();
  while (!next.done) {
    const { size, length } = next.value;
    const label = `${size.hosts} host${size.hosts === 1 ? '' : 's'}, ${size.cores} cores, ${size.memoryGiB} GiB, ${size.disk}`;
    const judged = await judgeTrial(scenarioOn(size, goal, read), length, label, options);
    const result = resultOf(judged);
    const row = { size, run: length, verdict: judged.verdict, use: hostUse(result, size) };
    tried.push({ row, judged });
    next = search.next(result);
  }
  const { verdict, size } = next.value;
  const last = tried.filter(({ row }) => row.size === size).at(-1) ?? tried[tried.length - 1];
  const { summary, scenario } = last.judged;
  return {
    name: goal.name,
    verdict,
    size,
    headroom,
    use: last.row.use,
    cluster: clusterSize(scenario),
    forecast: forecastOf(summary, scenario),
    causes: summary.causes,
    fullest: bottlenecksOf(summary, scenario)[0] ?? null,
    missed: summary.thresholds.filter((threshold) => threshold.verdict !== 'pass'),
    missingPods: missingPods(summary),
    seeds: scenario.replications,
    seconds: scenario.horizonNs / NS_PER_S,
    cautions: [
      ...cautionsOf(scenario),
      ...(scenario.etcd.members.some(({ walDisk, backendDisk }) => walDisk !== backendDisk)
        ? ["The scenario's own `walDisk` or `backendDisk` was kept, whatever disk the size names."]
        : []),
      `Memory includes ${OS_GIB} GiB for the OS, plus the etcd database file.`,
      isSingle
        ? 'One host has no failover. To size three, add -s kubernetes.controlPlane.replicas=3.'
        : 'The failover itself and disk stalls are not simulated; `wavetank review` covers both.',
      ...(hasFaults(goal)
        ? ["The scenario's faults and the thresholds on them are left out."]
        : []),
    ],
    rows: tried.map((one) => ({ ...one.row, chosen: verdict === 'good' && one === last })),
  };
}
