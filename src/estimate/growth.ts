/** Follows a scale model along the node count, on given hosts. */
import { type Headroom, OS_GIB } from '../analyze/index.ts';
import type { Scenario } from '../scenario/index.ts';
import type { ClusterDemand } from './demand.ts';
import { busiest, GIB, peakDemand, placeDemand, replicasOf } from './host-demand.ts';
import { type ConfiguredLimit, configuredLimits } from './limits.ts';
import { RECOVERY_SECONDS_MAX, recoverySeconds } from './recovery.ts';
import { demandAt, type ScaleModel } from './scale-model.ts';

export interface GrowthCurve {
  /** Utilization of the busiest host, without the margin. Memory includes the operating system. */
  readonly points: readonly {
    readonly nodes: number;
    readonly cpu: number;
    readonly memory: number;
    readonly peakCpu: number;
    readonly peakMemory: number;
  }[];
  /** Node counts to mark, such as the limit. */
  readonly marks: readonly {
    readonly label: string;
    readonly nodes: number;
    readonly isLimit?: boolean;
  }[];
}

const POINTS = 24;
/** The curve continues this far beyond its last mark. */
const BEYOND = 1.15;
const NODES_MAX = 1_000_000;
const KINDS: Readonly<Record<ConfiguredLimit['setting'], Headroom['kind']>> = {
  '--quota-backend-bytes': 'etcd size',
  '--kube-api-qps': 'qps',
  memoryLimit: 'memory',
  cpuQuota: 'cpu',
};

function sizeOf(scenario: Scenario, host: string): { cores: number; memoryBytes: number } {
  return scenario.hosts.find(({ name }) => name === host) ?? scenario.hosts[0];
}

function useOf(
  scenario: Scenario,
  name: string,
  load: { cores: number; bytes: number },
): Headroom[] {
  const { cores, memoryBytes } = sizeOf(scenario, name);
  return [
    { kind: 'cpu', name, used: load.cores / cores, atMost: false },
    { kind: 'memory', name, used: load.bytes / memoryBytes, atMost: false },
  ];
}

/** The use of the scenario's hosts at the peak, with the margin and the operating system. */
export function peakHeadroom(demand: ClusterDemand, scenario: Scenario): Headroom[] {
  return peakDemand(demand, scenario).hosts.flatMap(({ host, withMargin }) =>
    useOf(scenario, host, withMargin),
  );
}

/** The estimate of `headroomOf` with all hosts up, fullest first. */
export function estimatedHeadroom(demand: ClusterDemand, scenario: Scenario): Headroom[] {
  const servers = replicasOf(scenario, 'kube-apiserver').length;
  const hosts = placeDemand(demand, scenario, servers).hosts.flatMap(
    ({ host, cores, bytes, mappedBytes }) =>
      useOf(scenario, host, { cores, bytes: bytes - mappedBytes }),
  );
  const limits = configuredLimits(demand, scenario).map(
    ({ component, setting, value, required }) => ({
      kind: KINDS[setting],
      name: setting === '--quota-backend-bytes' ? 'backend quota' : component,
      used: required / value,
      atMost: false,
    }),
  );
  return [...hosts, ...limits].sort((a, b) => b.used - a.used);
}

export function ownRecoverySeconds(demand: ClusterDemand, scenario: Scenario): number {
  const servers = replicasOf(scenario, 'kube-apiserver');
  const cores = Math.min(...servers.map(({ host }) => sizeOf(scenario, host).cores));
  return recoverySeconds(demand, scenario, { hosts: servers.length, cores });
}

/** Whether the scenario's hosts hold the peak with the margin, and recover from a crash in time. */
export function holdsPeak(demand: ClusterDemand, scenario: Scenario): boolean {
  return (
    peakHeadroom(demand, scenario).every(({ used }) => used <= 1) &&
    ownRecoverySeconds(demand, scenario) <= RECOVERY_SECONDS_MAX
  );
}

/** The largest node count at which `passes` is true; 0 if there is none. */
export function largestNodes(
  model: ScaleModel,
  passes: (demand: ClusterDemand) => boolean,
): number {
  let [good, bad] = [0, NODES_MAX + 1];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (passes(demandAt(model, middle))) good = middle;
    else bad = middle;
  }
  return good;
}

/** `servers` of these hosts are up. */
export function growthCurve(
  model: ScaleModel,
  {
    servers,
    cores,
    memoryBytes,
  }: { readonly servers: number; readonly cores: number; readonly memoryBytes: number },
  marks: GrowthCurve['marks'],
): GrowthCurve {
  const end = BEYOND * Math.max(1, ...marks.map(({ nodes }) => nodes));
  const counts = Array.from({ length: POINTS + 1 }, (_, i) =>
    Math.max(1, Math.ceil((end * i) / POINTS)),
  );
  const points = [...new Set(counts)].map((nodes) => {
    const demand = demandAt(model, nodes);
    const steady = busiest(placeDemand(demand, model.scenario, servers));
    const peak = busiest(peakDemand(demand, model.scenario));
    const [memory, peakMemory] = [steady, peak].map(
      ({ bytes }) => (bytes + OS_GIB * GIB) / memoryBytes,
    );
    return { nodes, cpu: steady.cores / cores, memory, peakCpu: peak.cores / cores, peakMemory };
  });
  return { points, marks };
}
