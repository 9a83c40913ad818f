/**
 * `kubernetes.production`: the contents of a typical cluster, appended to those of the file.
 * docs/models/add-ons.md has the source of each figure.
 */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { LABEL_AGENT } from '../../../spec/objects/index.ts';
import type { AddOnStorage } from '../../../spec/scenario/index.ts';
import { type KubernetesValue, kubernetesGroup } from '../fields/kubernetes.ts';
import type { AgentPreset } from '../fields/kubernetes-agents.ts';
import type { ProductionValue } from '../fields/production.ts';
import type { Checker } from '../reader/checker.ts';
import { PROFILE_APPS, restOf } from './application-pods.ts';
import { agentPreset, readDefaults } from './presets.ts';
import {
  CRD,
  JOBS_NAME,
  type ProfileScale,
  READS_PER_DAEMON_POD,
  REPLICAS,
  REPORT_BYTES,
  REPORTS_AGENT,
  ROLLOUTS_NAME,
} from './production-facts.ts';
import { operatorAgents, operatorObjects } from './production-operators.ts';
import { addOnStorageOf, scaleOf } from './production-scale.ts';

const DEPLOYMENTS_PER_NAMESPACE = 5;
/** Secrets per Deployment, mounted or not, and as many ConfigMaps. */
const CONFIGS_MIN = 2;
/** Jobs are short, so that a short run sees their completion and deletion too. */
const JOB = { kind: 'Job', replicas: 1, lifetime: '15s' };
const JOB_RUNS_FOR = '5s';
/** Bounds of the generated fields. An oversized cluster is reported by limits.ts instead. */
const COPIES_MAX = 10_000_000;
const NAMESPACES_MAX = 100_000;
const RATE_MAX = 100_000;
const RATE_MIN = 0.0001;

export function profileAddOns(production: ProductionValue | undefined): readonly AgentPreset[] {
  return production?.enabled && production.agents ? production.addOns : [];
}

function applicationPods({ podsPerNode }: ProductionValue, nodes: number): number {
  return Math.round(nodes * podsPerNode);
}

function deploymentCount(production: ProductionValue, nodes: number): number {
  return Math.ceil(applicationPods(production, nodes) / REPLICAS);
}

/** The requests are small, so that the pods leave room on any node. */
function podOf({ podSize }: ProductionValue): object {
  return { cpu: '10m', memory: '32MiB', size: podSize };
}

function objectsOf(production: ProductionValue, nodes: number): object[] {
  const { daemonSets, mounts, reports, workloadSize: size } = production;
  const deployments = deploymentCount(production, nodes);
  const namespaces = Math.min(NAMESPACES_MAX, Math.ceil(deployments / DEPLOYMENTS_PER_NAMESPACE));
  const set = (copies: number, kind: string, name: string, more: object) => ({
    kind,
    name,
    copies: Math.min(COPIES_MAX, copies),
    namespace: 'production',
    namespaces,
    ...more,
  });
  const each = (count: number, kind: string, name: string, more: object) =>
    set(count * deployments, kind, `production-${name}`, more);
  const template = podOf(production);
  const mounting = { ...template, secrets: mounts, configMaps: mounts };
  const workloads = (name: string, copies: number, replicas: number) =>
    set(copies, 'Deployment', name, { replicas, service: 'ClusterIP', size, template: mounting });
  // These are the names that the pods mount.
  const configs = (name: string, copies: number) =>
    Array.from({ length: Math.max(CONFIGS_MIN, mounts) }, (_, i) => [
      set(copies, 'Secret', `${name}-secret-${i}`, { size: production.configSize }),
      set(copies, 'ConfigMap', `${name}-config-${i}`, { size: production.configSize }),
    ]).flat();
  const pods = applicationPods(production, nodes);
  const replicas = Math.min(REPLICAS, pods);
  const whole = Math.floor(pods / replicas);
  const rest = restOf(PROFILE_APPS);
  const endpoint = { size: production.customResourceSize, labels: { [LABEL_AGENT]: 'cilium' } };
  const report = { size: REPORT_BYTES, labels: { [LABEL_AGENT]: REPORTS_AGENT } };
  const apps = [
    workloads(PROFILE_APPS, whole, replicas),
    each(5, 'ReplicaSet', 'history', { replicas: 0, size }),
    ...configs(PROFILE_APPS, whole),
    ...(whole < deployments ? [workloads(rest, 1, pods % REPLICAS), ...configs(rest, 1)] : []),
    each(1, 'Secret', 'helm-release', { size: production.helmReleaseSize }),
    set(pods, 'CustomResource', 'production-endpoint', endpoint),
    ...(reports === 0 ? [] : [each(reports, 'CustomResource', 'report', report)]),
  ];
  const daemons = { kind: 'DaemonSet', name: 'production-daemon', namespace: 'kube-system' };
  return [
    ...(daemonSets === 0 ? [] : [{ ...daemons, copies: daemonSets, size, template }]),
    ...(deployments === 0 ? [] : apps),
  ];
}

function rateOf(perSecond: number): string {
  return `${Math.min(RATE_MAX, Math.max(RATE_MIN, perSecond)).toFixed(6)}/s`;
}

function loadOf(
  production: ProductionValue,
  nodes: number,
  { writeFactor }: ProfileScale,
): object[] {
  if (deploymentCount(production, nodes) === 0) return [];
  const { podsPerNode, podLifetime, jobShare, listsPerNode } = production;
  const pods = (writeFactor * nodes * podsPerNode) / (podLifetime / NS_PER_S);
  const rollouts = { pods: rateOf(pods * (1 - jobShare)), only: PROFILE_APPS };
  const template = { ...podOf(production), runsFor: JOB_RUNS_FOR };
  const churn = { ...JOB, pods: rateOf(pods * jobShare), template };
  const lists = (listsPerNode === 0 ? [] : ['pods', 'secrets']).map((resource) => ({
    name: `production-list-${resource}`,
    requests: {
      verb: 'list',
      resource,
      scope: 'namespace',
      prefix: 'production',
      encoding: 'json',
      rate: rateOf((nodes * listsPerNode) / 2),
    },
  }));
  return [
    ...(pods < RATE_MIN ? [] : [{ name: ROLLOUTS_NAME, rollouts }]),
    ...(pods * jobShare < RATE_MIN ? [] : [{ name: JOBS_NAME, churn }]),
    ...lists,
  ];
}

/** One agent on each node sends the reads of all its DaemonSets. */
function nodeAgents(
  { agents, daemonSets }: ProductionValue,
  { readFactor }: ProfileScale,
): object[] {
  if (!agents || daemonSets === 0) return [];
  const calls = [
    {
      verb: 'get',
      resource: 'nodes',
      rate: rateOf(readFactor * daemonSets * READS_PER_DAEMON_POD),
    },
  ];
  return [{ name: 'node-agents', kind: 'daemon', calls }];
}

function reportAgents({ reports }: ProductionValue): object[] {
  const user = `system:serviceaccount:${REPORTS_AGENT}:${REPORTS_AGENT}`;
  const agent = {
    name: REPORTS_AGENT,
    kind: 'deployment',
    user,
    lists: ['customresources'],
    crds: 2,
  };
  return reports === 0 ? [] : [agent];
}

function crdsOf({ crds }: ProductionValue): object[] {
  const withTwo = Math.round(crds * CRD.versions) - crds;
  const schema = { schemaSize: CRD.schemaBytes, schemaFields: CRD.schemaFields };
  return [crds - withTwo, withTwo]
    .map((count, i) => ({ name: 'production', count, versions: i + 1, ...schema }))
    .filter(({ count }) => count > 0);
}

export function withProduction(
  value: KubernetesValue,
  nodes: number,
  checker: Checker,
): KubernetesValue {
  const { production } = value;
  if (production === undefined || !production.enabled) return value;
  const apps = Math.min(COPIES_MAX / 2, deploymentCount(production, nodes));
  const scale = scaleOf(production, nodes);
  const contents = {
    objects: [...objectsOf(production, nodes), ...operatorObjects(production, apps, scale)],
    agents: [
      ...operatorAgents(production, apps, scale),
      ...nodeAgents(production, scale),
      ...reportAgents(production),
    ],
    load: loadOf(production, nodes, scale),
    crds: crdsOf(production),
  };
  const added = readDefaults(kubernetesGroup, contents, 'kubernetes.production', checker);
  const presets = profileAddOns(production).map((preset) => agentPreset(preset, checker));
  const isAmong = (all: readonly { name?: string }[], agent: { name?: string }): boolean =>
    all.some(({ name }) => name === agent.name);
  // An add-on has its own lease, so it replaces the profile's lease holder of that name.
  const ofProfile = added.agents.filter((agent) => !isAmong(presets, agent));
  const agents = [...presets, ...ofProfile].filter((agent) => !isAmong(value.agents, agent));
  return {
    ...value,
    objects: [...value.objects, ...added.objects],
    load: [...value.load, ...added.load],
    crds: [...value.crds, ...added.crds],
    agents: [...value.agents, ...agents],
  };
}

export function profileOperatorsOf({ production }: KubernetesValue): { profileOperators?: number } {
  return production?.enabled && production.operators > 0
    ? { profileOperators: production.operators }
    : {};
}

/** A calibrated scenario has the real database already. */
export function productionStorage(
  { production, calibration }: KubernetesValue,
  nodes: number,
  uptimeNs?: number,
): { addOnStorage?: AddOnStorage } {
  if (production?.enabled !== true || calibration !== undefined) return {};
  return addOnStorageOf(production, scaleOf(production, nodes), uptimeNs);
}
