/** Turns the object sets and node groups of a resolved scenario into Kubernetes manifests. */
import type { Node } from 'kubernetes-types/core/v1.js';
import { copyName, copyNamespace, resourceOf } from '../../../models/workload/objects.ts';
import {
  type IntOrFraction,
  LABEL_COPY,
  LABEL_QUEUE,
  type Labels,
  nodeLabels,
  type PodAffinityTerm,
  pluralAndGroup,
  type ResourceInfo,
  type ResourceList,
  type ResourceName,
  resourceInfo,
} from '../../../spec/objects/index.ts';
import type {
  NodeGroupScenario,
  ObjectSetScenario,
  PodTemplateScenario,
} from '../../../spec/scenario/index.ts';
import { nodeName } from '../../../src/scenario/kubernetes/grow-nodes.ts';
import { type PodScript, SCRIPT } from '../processes/scripted-pods.ts';

export interface Manifest {
  readonly collection: string;
  readonly name: string;
  readonly body: object;
}

/** Longer than any run of the rig, and short enough for a timer. */
const FOREVER_MS = 1e9;
/** The metadata and managed fields of a ConfigMap or Secret, in protobuf. */
const METADATA_BYTES = 200;
/** Those of a custom resource, in JSON. */
const CUSTOM_METADATA_BYTES = 500;
/** Every other group is in v1. */
const VERSIONS: Readonly<Record<string, string>> = {
  'jobset.x-k8s.io': 'v1alpha2',
  'kueue.x-k8s.io': 'v1beta2',
};

function apiVersionOf(resource: ResourceName): string {
  const group = pluralAndGroup(resource)[1] || resourceInfo(resource).group;
  return group === '' ? 'v1' : `${group}/${VERSIONS[group] ?? 'v1'}`;
}

export function typeOf(resource: ResourceName, kind: string): object {
  return { apiVersion: apiVersionOf(resource), kind };
}

export function collectionOf(resource: ResourceName, namespace = ''): string {
  const version = apiVersionOf(resource);
  const scope =
    resourceInfo(resource).namespaced && namespace !== '' ? `/namespaces/${namespace}` : '';
  return `/${version === 'v1' ? 'api' : 'apis'}/${version}${scope}/${pluralAndGroup(resource)[0]}`;
}

const finite = (value: number): number | undefined => (value < Infinity ? value : undefined);
const amount = ({ kind, value }: IntOrFraction): number | string =>
  kind === 'number' ? value : `${Math.round(value * 100)}%`;

function quantities({ cpuMilli, memoryBytes, extended }: ResourceList): Record<string, string> {
  const others = Object.entries(extended).map(([name, count]) => [name, `${count}`]);
  return { cpu: `${cpuMilli}m`, memory: `${memoryBytes}`, ...Object.fromEntries(others) };
}

export function nodeOf(group: NodeGroupScenario, index: number): Node {
  const name = nodeName(group, index);
  const pods = `${group.kubelet.maxPods}`;
  return {
    metadata: {
      name,
      labels: nodeLabels(group.labels, name, group.zones[index % group.zones.length] ?? ''),
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: { taints: group.taints.map(({ key, value, effect }) => ({ key, value, effect })) },
    status: {
      capacity: { ...quantities(group.capacity), pods },
      allocatable: { ...quantities(group.allocatable), pods },
    },
  };
}

/** Every field is present, so that a merge patch with it replaces the previous template. */
export function templateOf({ spec, labels }: PodTemplateScenario, more: Labels = {}) {
  const [{ behaviour, readinessProbe, requests, image }] = spec.containers;
  const script: PodScript = {
    readyAfterMs: readinessProbe === null ? 0 : Math.min(behaviour.readyAfterNs / 1e6, FOREVER_MS),
    runsForMs: Math.min(behaviour.runsForNs / 1e6, FOREVER_MS),
    stopsAfterMs: Math.min(behaviour.stopsAfterNs / 1e6, FOREVER_MS),
    fails: behaviour.exitCode !== 0,
  };
  const labelSelector = { matchLabels: labels };
  const required = (terms: readonly PodAffinityTerm[]): object => ({
    requiredDuringSchedulingIgnoredDuringExecution: terms.map(({ topologyKey }) => ({
      topologyKey,
      labelSelector,
    })),
  });
  const resources = { requests: quantities(requests), limits: requests.extended };
  return {
    metadata: {
      labels: { ...labels, ...more },
      annotations: { [SCRIPT]: JSON.stringify(script) },
      finalizers: spec.finalizers?.map(({ name }) => name) ?? null,
    },
    spec: {
      containers: [{ name: 'main', image: image.name, resources }],
      restartPolicy: spec.restartPolicy,
      schedulerName: spec.schedulerName,
      priorityClassName: `priority-${spec.priority}`,
      terminationGracePeriodSeconds: spec.terminationGraceNs / 1e9,
      nodeSelector: Object.keys(spec.nodeSelector).length > 0 ? spec.nodeSelector : null,
      tolerations: spec.tolerations.map(({ tolerationNs, ...rest }) => ({
        ...rest,
        tolerationSeconds: finite(tolerationNs / 1e9),
      })),
      topologySpreadConstraints: spec.topologySpread.map((one) => ({ ...one, labelSelector })),
      affinity: spec.affinity && {
        podAffinity: required(spec.affinity.podRequired),
        podAntiAffinity: required(spec.affinity.antiRequired),
      },
    },
  };
}

function claimOf(storageClassName: string, storage: number, mode = 'ReadWriteOnce'): object {
  return { storageClassName, accessModes: [mode], resources: { requests: { storage } } };
}

function serviceOf({ service }: ObjectSetScenario, selector: Labels): object {
  const clusterIP = service?.headless ? 'None' : undefined;
  return { spec: { type: service?.type, clusterIP, selector, ports: [{ port: 80 }] } };
}

export const paddingOf = (bytes: number): number => Math.max(1, bytes - METADATA_BYTES);

export function dataOf(
  resource: ResourceName,
  bytes: number,
  value = 'x'.repeat(paddingOf(bytes)),
): object {
  const field = resource === 'secrets' ? 'stringData' : 'data';
  return { [field]: { value } };
}

function jobSetSpec(
  { jobs, maxRestarts }: NonNullable<ObjectSetScenario['jobSet']>,
  spec: object,
): object {
  const replicatedJobs = [{ name: 'workers', replicas: jobs, template: { spec } }];
  return { replicatedJobs, failurePolicy: { maxRestarts } };
}

function workloadSpec(set: ObjectSetScenario, template: object, matchLabels: Labels): object {
  const common = { template, selector: { matchLabels }, minReadySeconds: set.minReadyNs / 1e9 };
  const strategy = (rollingUpdate: object): object =>
    set.strategy === 'RollingUpdate' ? { rollingUpdate } : { type: set.strategy };
  const surge = { maxSurge: amount(set.maxSurge), maxUnavailable: amount(set.maxUnavailable) };
  const job = {
    template,
    parallelism: set.parallelism,
    completions: set.completions,
    completionMode: set.indexed ? 'Indexed' : 'NonIndexed',
    backoffLimit: set.backoffLimit,
    activeDeadlineSeconds: finite(set.activeDeadlineNs / 1e9),
    ttlSecondsAfterFinished: finite(set.ttlAfterFinishedNs / 1e9),
  };
  switch (set.kind) {
    case 'Job':
      return { suspend: set.suspend, ...(set.jobSet ? jobSetSpec(set.jobSet, job) : job) };
    case 'CronJob':
      return {
        schedule: '* * * * *',
        jobTemplate: { spec: job },
        suspend: set.suspend,
        concurrencyPolicy: set.concurrencyPolicy,
        successfulJobsHistoryLimit: set.successfulJobsHistoryLimit,
      };
    case 'DaemonSet':
      return { ...common, updateStrategy: strategy(surge) };
    case 'StatefulSet':
      return {
        ...common,
        replicas: set.replicas,
        podManagementPolicy: set.podManagementPolicy,
        updateStrategy: strategy({ partition: set.partition }),
        volumeClaimTemplates: set.claims.map(({ name, storageClass, bytes }) => ({
          metadata: { name },
          spec: claimOf(storageClass, bytes),
        })),
      };
    case 'Deployment':
      return {
        ...common,
        replicas: set.replicas,
        strategy: strategy(surge),
        paused: set.paused,
        progressDeadlineSeconds: set.progressDeadlineNs / 1e9,
        revisionHistoryLimit: set.revisionHistoryLimit,
      };
    default:
      return { ...common, replicas: set.replicas };
  }
}

/** The fields beside `metadata`; null for a kind that the rig cannot create. */
export function contentOf(set: ObjectSetScenario, labels: Labels): { metadata?: object } | null {
  const selector = Object.keys(set.selector).length > 0 ? set.selector : labels;
  const { storage, hard, minAvailable } = set;
  const template = set.template && templateOf(set.template, labels);
  const budget = minAvailable
    ? { minAvailable: amount(minAvailable) }
    : { maxUnavailable: amount(set.maxUnavailable) };
  const quota = {
    pods: finite(hard.pods),
    cpu: finite(hard.cpuMilli / 1000),
    memory: finite(hard.memoryBytes),
  };
  const contents: Partial<Record<ObjectSetScenario['kind'], object | null>> = {
    Pod: template,
    Service: serviceOf(set, selector),
    PodDisruptionBudget: { spec: { selector: { matchLabels: selector }, ...budget } },
    ResourceQuota: { spec: { hard: quota } },
    StorageClass: { provisioner: storage.provisioner, volumeBindingMode: storage.bindingMode },
    PersistentVolumeClaim: {
      spec: claimOf(storage.storageClass, storage.bytes, storage.accessMode),
    },
    ConfigMap: dataOf('configmaps', set.bytes),
    Secret: dataOf('secrets', set.bytes),
    CustomResource: set.custom && {
      spec: { value: 'x'.repeat(Math.max(1, set.bytes - CUSTOM_METADATA_BYTES)) },
    },
    Namespace: {},
    ServiceAccount: {},
    Lease: {},
    Role: {},
    NetworkPolicy: {},
  };
  const workload: object | null = template && { spec: workloadSpec(set, template, selector) };
  return contents[set.kind] ?? workload;
}

/** One copy of a set: the object, and its Service if it has one. */
export function manifestsOf(set: ObjectSetScenario, copy: number): Manifest[] {
  const name = copyName(set, copy);
  const labels = set.copies === 1 ? set.labels : { ...set.labels, [LABEL_COPY]: name };
  const queue = set.queue && { [LABEL_QUEUE]: set.queue };
  const manifest = (
    { name: resource, kind }: ResourceInfo,
    content: { metadata?: object } | null,
  ): Manifest => ({
    collection: collectionOf(resource, copyNamespace(set, copy)),
    name,
    body: {
      ...typeOf(resource, kind),
      ...content,
      metadata: { ...content?.metadata, name, labels: { ...labels, ...queue } },
    },
  });
  const object = manifest(resourceOf(set), contentOf(set, labels));
  if (set.service === null || set.template === null) return [object];
  return [object, manifest(resourceInfo('services'), serviceOf(set, labels))];
}
