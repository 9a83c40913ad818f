/**
 * `kubernetes.production`: the contents of a typical cluster, appended to those of the file.
 * docs/models/add-ons.md has the source of each figure.
 */
import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Checker } from '../checker.ts';
import { type KubernetesValue, kubernetesGroup } from '../fields/kubernetes.ts';
import type { ProductionValue } from '../fields/production.ts';
import { agentPreset, readDefaults } from './presets.ts';

const REPLICAS = 5;
const DEPLOYMENTS_PER_NAMESPACE = 5;
/** Pods of the churn live this long, so that a short run sees their deletion too. */
const CHURN_LIFETIME = '10s';
/** The largest values of the fields; the limits of the whole cluster report what is beyond. */
const COPIES_MAX = 10_000_000;
const NAMESPACES_MAX = 100_000;
const CHURN_MIN = 0.0001;
const AGENTS = [
  'cilium',
  'coredns',
  'prometheus',
  'kube-state-metrics',
  'argocd',
  'cert-manager',
] as const;

function objectsOf({ podsPerNode, daemonSets }: ProductionValue, nodes: number): object[] {
  const deployments = Math.round((nodes * podsPerNode) / REPLICAS);
  const namespaces = Math.min(NAMESPACES_MAX, Math.ceil(deployments / DEPLOYMENTS_PER_NAMESPACE));
  const each = (count: number, kind: string, name: string, more: object) => ({
    kind,
    name: `production-${name}`,
    copies: Math.min(COPIES_MAX, count * deployments),
    namespace: 'production',
    namespaces,
    ...more,
  });
  // The requests are small, so that the pods leave room on any node.
  const template = { cpu: '10m', memory: '32MiB' };
  const mounts = { ...template, secrets: 1, configMaps: 1 };
  const apps = [
    each(1, 'Deployment', 'app', { replicas: REPLICAS, service: 'ClusterIP', template: mounts }),
    each(5, 'ReplicaSet', 'history', { replicas: 0 }),
    each(2, 'Secret', 'secret', { size: '2.5KB' }),
    each(1, 'Secret', 'helm-release', { size: '50KB' }),
    each(2, 'ConfigMap', 'config', { size: '2.5KB' }),
    each(REPLICAS, 'CustomResource', 'endpoint', { size: '2KB' }),
  ];
  const daemons = { kind: 'DaemonSet', name: 'production-daemon', namespace: 'kube-system' };
  return [
    ...(daemonSets === 0 ? [] : [{ ...daemons, copies: daemonSets, template }]),
    ...(deployments === 0 ? [] : apps),
  ];
}

function loadOf({ podsPerNode, podLifetime }: ProductionValue, nodes: number): object[] {
  const perSecond = (nodes * podsPerNode) / (podLifetime / NS_PER_S);
  if (perSecond < CHURN_MIN) return [];
  const churn = { pods: `${perSecond.toFixed(4)}/s`, replicas: REPLICAS, lifetime: CHURN_LIFETIME };
  return [{ name: 'production-churn', churn }];
}

export function withProduction(
  value: KubernetesValue,
  nodes: number,
  checker: Checker,
): KubernetesValue {
  const { production } = value;
  if (production === undefined || !production.enabled) return value;
  const contents = {
    objects: objectsOf(production, nodes),
    load: loadOf(production, nodes),
    crds: [{ name: 'production', count: production.crds, versions: 2 }],
  };
  const added = readDefaults(kubernetesGroup, contents, 'kubernetes.production', checker);
  const agents = (production.agents ? AGENTS : [])
    .filter((preset) => !value.agents.some(({ name }) => name === preset))
    .map((preset) => agentPreset(preset, checker));
  return {
    ...value,
    objects: [...value.objects, ...added.objects],
    load: [...value.load, ...added.load],
    crds: production.crds === 0 ? value.crds : [...value.crds, ...added.crds],
    agents: [...value.agents, ...agents],
  };
}
