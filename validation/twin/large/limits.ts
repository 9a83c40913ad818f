/** The fields and values of a large scenario that the rig can reproduce. */
import { spawnSync } from 'node:child_process';
import { quantile } from '../../../engine/dist/index.ts';
import type {
  FaultScenario,
  KubernetesScenario,
  ObjectSetScenario,
  Scenario,
} from '../../../spec/scenario/index.ts';
import { ENVIRONMENT } from '../etcd/programs.ts';
import { clusterRefusals, fieldsUnder } from '../etcd/settings.ts';
import { setsOf } from '../kubernetes/initial-state.ts';
import { versionRefusals } from '../kubernetes/limits.ts';
import { isSendable } from '../processes/clients.ts';
import { STORED_BYTES } from './objects.ts';
import { SIZE_TOLERANCE } from './seed.ts';
import { isClockFault } from './simulate.ts';
import { availableBytes } from './usage.ts';

/** Up to this many nodes, the other rigs run a scenario in real time, and with more features. */
export const SMALL_NODES_MAX = 100;
const NODES_MAX = 5000;
/** All programs are on loopback. */
const RTT_NS_MAX = 100_000;
/** All pods of a set's first Deployment run on one node. */
const REPLICAS_MAX = 100;

const OBJECT = `kind name namespace copies replicas size service template.size template.cpu
  template.memory template.spreadOver template.antiAffinity`;
const SECTIONS = {
  controlPlane: 'replicas topology cores cpuSpeed memory supervisor',
  kubeAPIServer: 'cpuWeight extraArgs.* healthCheck healthInterval healthThreshold',
  kubeControllerManager: 'extraArgs.*',
  kubeScheduler: 'extraArgs.* config.clientConnection.*',
  nodeGroups: 'name count zones cpu memory objectSize',
  objects: OBJECT,
  load: 'name start client.count',
  'load.create': OBJECT,
  'load.requests': 'verb resource rate size',
};

export const FIELDS: readonly string[] = [
  'kubernetes.version',
  ...Object.entries(SECTIONS).flatMap(([path, names]) => fieldsUnder(`kubernetes.${path}`, names)),
  ...fieldsUnder('etcd', 'version members firstLeader tls extraArgs.* disk.fsync.*'),
  ...fieldsUnder('network', 'peerRtt clientRtt bandwidth'),
  ...fieldsUnder('faults', 'name at for kill clockStep by clockDrift rate'),
];

const PROCESS = /^(etcd\/leader|(etcd|control-plane|kube-[a-z-]+)\/\d+)$/;

export const nodesOf = ({ nodeGroups }: KubernetesScenario): number =>
  nodeGroups.reduce((sum, { count }) => sum + count, 0);

/** Whether a fault steps or drifts the clock of a control-plane host. */
export const hasHostClockFault = ({ faults }: Scenario): boolean =>
  faults.some(
    (one) => isClockFault(one) && 'target' in one.action && PROCESS.test(one.action.target),
  );

/** The peak of all processes after a restart, from runs of 1,000 to 5,000 nodes. */
export function neededBytes(kubernetes: KubernetesScenario): number {
  const pods = setsOf(kubernetes)
    .filter(({ template }) => template !== null)
    .reduce((sum, { copies, replicas }) => sum + copies * replicas, 0);
  return (
    2.6e6 * nodesOf(kubernetes) + kubernetes.apiServer.replicas.length * (0.8e9 + 130e3 * pods)
  );
}

const isNear = (bytes: number, stored: number): boolean =>
  Math.abs(bytes / stored - 1) <= SIZE_TOLERANCE;

function setRefusals(set: ObjectSetScenario, isInitial: boolean): string[] {
  const { kind, name, template, bytes, replicas, service } = set;
  if (kind === 'ConfigMap' && isInitial) return [];
  if (kind !== 'Deployment') return [`${name}: a large cluster on the rig has no ${kind}`];
  const { deployment, pod } = STORED_BYTES;
  const found: string[] = [];
  if (!isNear(bytes, deployment) || !isNear(template!.bytes, pod))
    found.push(`the rig's objects have size: ${deployment} and template.size: ${pod}`);
  if (isInitial && (replicas < 1 || replicas > REPLICAS_MAX))
    found.push(`needs 1 to ${REPLICAS_MAX} replicas. Use more copies`);
  if (service !== null && (service.headless || service.type !== 'ClusterIP'))
    found.push('needs service: ClusterIP, or none');
  return found.map((reason) => `${name}: ${reason}`);
}

function faultRefusals(fault: FaultScenario, kubernetes: KubernetesScenario): string[] {
  const { name, action, forNs } = fault;
  const target = 'target' in action ? action.target : '';
  if (action.kind === 'kill' && !(/^kube-apiserver\/\d+$/.test(target) && forNs < Infinity))
    return [`${name}: the rig kills one API server by its number, and needs \`for\``];
  if (!PROCESS.test(target)) return [`${name}: cannot target ${target}. Name one host or replica`];
  const isShared =
    kubernetes.apiServer.replicas.length > 1 && nodesOf(kubernetes) > SMALL_NODES_MAX;
  return isClockFault(fault) && isShared
    ? [`${name}: several hosts with their own clocks can have at most ${SMALL_NODES_MAX} nodes`]
    : [];
}

/** The refusals that do not depend on the machine. */
export function scenarioRefusals(scenario: Scenario): string[] {
  const { etcd, network, faults } = scenario;
  const kubernetes = scenario.kubernetes!;
  const { nodeGroups, objects, load, apiServer } = kubernetes;
  const found = [
    ...setsOf(kubernetes).flatMap((set) => setRefusals(set, objects.includes(set))),
    ...faults.flatMap((fault) => faultRefusals(fault, kubernetes)),
    ...load
      .filter((one) => one.kind !== 'create' && !isSendable(one, kubernetes))
      .map(({ name }) => `${name}: needs a rate, client.count, and ConfigMaps as its resource`),
  ];
  if (nodeGroups.length !== 1 || nodesOf(kubernetes) > NODES_MAX)
    found.push(`nodeGroups: the rig needs one group of at most ${NODES_MAX} nodes`);
  else if (!isNear(nodeGroups[0].objectBytes, STORED_BYTES.node))
    found.push(`nodeGroups: the rig's nodes have objectSize: ${STORED_BYTES.node}`);
  if (load.filter(({ kind }) => kind === 'create').length > 1)
    found.push('load: the rig times only one create');
  if (faults.filter(({ action }) => action.kind === 'kill').length > 1)
    found.push('faults: the rig times only one kill');
  if (apiServer.replicas[0].supervisor !== 'systemd')
    found.push('controlPlane.supervisor: the rig has no probes. Set it to systemd');
  if (etcd.tls) found.push('etcd.tls: set it to false');
  if ([network.peerRtt, network.clientRtt].some((rtt) => quantile(rtt, 0.5) > RTT_NS_MAX))
    found.push('network: the rig runs on loopback. Set peerRtt and clientRtt to 50us');
  return found;
}

export function refusals(scenario: Scenario): string[] {
  const kubernetes = scenario.kubernetes!;
  const programs = ['go', 'cc', ...(kubernetes.apiServer.replicas.length > 1 ? ['haproxy'] : [])];
  const missing = programs.filter((name) => spawnSync(name, { env: ENVIRONMENT }).error);
  const found = [
    ...missing.map((name) => `${name} is not installed`),
    ...versionRefusals(kubernetes.version),
    ...clusterRefusals(scenario),
    ...scenarioRefusals(scenario),
  ];
  if (process.arch !== 'x64') found.push('the private clock needs x86-64');
  const [needed, available] = [neededBytes(kubernetes), availableBytes()].map((one) => one / 1e9);
  if (needed > available) {
    found.push(
      `the run needs about ${needed.toFixed(1)} GB of memory, but ${available.toFixed(1)} GB ` +
        'are available. Use fewer nodes, pods or API servers',
    );
  }
  return found;
}
