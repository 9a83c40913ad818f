/** Chooses how many nodes share one simulated heartbeat or call (docs/models/fidelity.md). */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { mean } from '../../../engine/dist/index.ts';
import type { ComponentScenario, FaultScenario, Scenario } from '../../../spec/scenario/index.ts';
import { totalNodesWithJoining } from '../derived/counts.ts';
import { isOpenEnded } from '../derived/open-ended.ts';

/** Above this node count, cohorts are the default. Their size is nodes / 5,000, from 15 to 50. */
const ALWAYS_ABOVE_NODES = 10_000;
const NODES_PER_MEMBER = 5000;
const SIZE_MIN = 15;
const SIZE_MAX = 50;
/** Minimum number of cohorts with `fidelity: auto`, so that histograms get enough samples. */
const AUTO_COHORTS_MIN = 300;
const AUTO_FROM_NODES = 3000;
/** A benchmark runs until its work is done, so its calls are many even if its nodes are few. */
const BENCHMARK_FROM_NODES = 100;
/** A cohort's heartbeats run as one CPU task. With fewer cores, other requests queue behind it. */
const AUTO_CORES_MIN = 8;
/** Limits size times nodes per core: requests wait behind cohorts more often on a busier host. */
const SIZE_TIMES_LOAD_MAX = 12_500;
/** The failures of this many single nodes leave the others in their cohorts. */
const NODE_FAULTS_MAX = 10;
/** The kubelet's default interval between lease renewals. */
const RENEWAL_SECONDS = 10;
/** It shares no factor with the 2 to 6 calls of a pod, so each of them is simulated in turn. */
const CALL_GROUP_SIZE = 13;

/** The cores of each etcd member or API server, less on a slow CPU. */
function coresOf(
  processes: readonly Pick<ComponentScenario, 'host' | 'cpuQuotaCores'>[],
  { hosts }: Scenario,
): number[] {
  return processes.map(({ host, cpuQuotaCores }) => {
    const { cores = 0, cpuSpeed = 1 } = hosts.find(({ name }) => name === host) ?? {};
    return Math.min(cores, cpuQuotaCores) * Math.min(1, cpuSpeed);
  });
}

function hasSpareCores(scenario: Scenario): boolean {
  const { etcd, kubernetes } = scenario;
  const processes = [...etcd.members, ...(kubernetes?.apiServer.replicas ?? [])];
  return coresOf(processes, scenario).every((cores) => cores >= AUTO_CORES_MIN);
}

/** On slower disks etcd commits heartbeats in batches, which cost less CPU than cohorts do. */
function disksKeepUp({ etcd, hosts }: Scenario, renewalsPerSecond: number): boolean {
  return etcd.members.every(({ host, walDisk }) => {
    const disk = hosts
      .find(({ name }) => name === host)
      ?.disks.find(({ name }) => name === walDisk);
    if (disk === undefined) return false;
    return renewalsPerSecond * mean(disk.fsync) <= NS_PER_S && 2 * renewalsPerSecond <= disk.iops;
  });
}

/**
 * Total rate of the `requests` loads; Infinity for a closed loop, whose rate is unknown. If it
 * exceeds the heartbeat rate, cohorts save little run time.
 */
function requestsPerSecond({ kubernetes }: Scenario): number {
  let sum = 0;
  for (const load of kubernetes?.load ?? []) {
    if (load.kind === 'requests') sum += load.clients > 0 ? Infinity : load.ratePerSecond;
  }
  return sum;
}

/** A node that fails leaves its cohort, and the control plane stays healthy. */
function hitsOneNode({ action }: FaultScenario): boolean {
  return action.kind === 'kill' && action.target.startsWith('node/');
}

/** Whether heartbeats can be grouped: a healthy control plane with room, and few other requests. */
function mayUseCohorts(scenario: Scenario, nodes: number): boolean {
  const { fidelity, faults, randomFaults } = scenario;
  if (fidelity === 'exact' || randomFaults !== undefined) return false;
  if (faults.length > NODE_FAULTS_MAX || !faults.every(hitsOneNode)) return false;
  const renewalsPerSecond = nodes / RENEWAL_SECONDS;
  return (
    hasSpareCores(scenario) &&
    disksKeepUp(scenario, renewalsPerSecond) &&
    requestsPerSecond(scenario) <= renewalsPerSecond
  );
}

function defaultSize(scenario: Scenario, nodes: number): number {
  if (nodes > ALWAYS_ABOVE_NODES) {
    return Math.min(Math.max(Math.ceil(nodes / NODES_PER_MEMBER), SIZE_MIN), SIZE_MAX);
  }
  if (nodes < AUTO_FROM_NODES || !mayUseCohorts(scenario, nodes)) return 1;
  const cores = coresOf(scenario.kubernetes!.apiServer.replicas, scenario);
  const load = nodes / cores.reduce((sum, one) => sum + one, 0);
  return Math.floor(Math.min(nodes / AUTO_COHORTS_MIN, SIZE_TIMES_LOAD_MAX / load, SIZE_MIN));
}

/** Sets `kubernetes.heartbeatCohort`. It stays absent if each node sends its own heartbeats. */
export function withHeartbeatCohort(scenario: Scenario, asked: number | undefined): Scenario {
  const { kubernetes } = scenario;
  if (kubernetes === null) return scenario;
  const nodes = totalNodesWithJoining(kubernetes.nodeGroups);
  const size = asked ?? defaultSize(scenario, nodes);
  return size > 1
    ? { ...scenario, kubernetes: { ...kubernetes, heartbeatCohort: size } }
    : scenario;
}

/** Whether routine calls and work on spare cores are aggregated too. */
export function isAggregated(scenario: Scenario): boolean {
  const { kubernetes } = scenario;
  if (kubernetes === null) return false;
  const nodes = totalNodesWithJoining(kubernetes.nodeGroups);
  const isLarge =
    nodes < AUTO_FROM_NODES
      ? nodes >= BENCHMARK_FROM_NODES && isOpenEnded(scenario)
      : kubernetes.heartbeatCohort !== undefined;
  return isLarge && mayUseCohorts(scenario, Math.max(nodes, AUTO_FROM_NODES));
}

/** Most Events, token requests or kubelets' reads of a pod that one simulated call stands for. */
export function callGroupSize(scenario: Scenario): number {
  return isAggregated(scenario) ? CALL_GROUP_SIZE : 1;
}
