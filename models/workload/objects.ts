/** Builds the n-th object of an object set, as a user would apply it. */

import { assert } from '../../engine/core/index.ts';
import {
  type CronJob,
  DEFAULT_HISTORY,
  type Deployment,
  type HorizontalPodAutoscaler,
  JOB_SET,
  type Job,
  type JobSet,
  type KindWithout,
  type KubeObject,
  LABEL_COPY,
  LABEL_NAME,
  LABEL_POD_GROUP,
  LABEL_QUEUE,
  type LabelSelector,
  type Labels,
  metaOf,
  type Namespace,
  NEW_JOB_STATUS,
  NO_RESOURCES,
  type ObjectMeta,
  type OpaqueObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type PodTemplate,
  pathOf,
  pendingPod,
  type ReplicaSet,
  type ResourceInfo,
  type ResourceName,
  type ResourceQuota,
  resourceInfo,
  resourceInfos,
  type Service,
  type StatefulSet,
  type StorageClass,
  sameNamedMeta,
  selectorOf,
  type Uids,
  unusedQuota,
  withLabel,
  withMeta,
} from '../../spec/objects/index.ts';
import type { ObjectSetScenario, PodTemplateScenario } from '../../spec/scenario/index.ts';

const S = 1e9;
/** apps/v1 defaults (kubernetes/pkg/apis/apps/v1/defaults.go). */
const PROGRESS_DEADLINE_NS = 600 * S;
const NO_DATA: OpaqueObject['data'] = Object.freeze({});
const QUARTER = { kind: 'fraction', value: 0.25 } as const;

export function copyName(set: Pick<ObjectSetScenario, 'name' | 'copies'>, copy: number): string {
  return set.copies === 1 ? set.name : `${set.name}-${copy}`;
}

export function copyNamespace(set: ObjectSetScenario, copy: number): string {
  return set.namespaces === 1 ? set.namespace : `${set.namespace}-${copy % set.namespaces}`;
}

/** Returns the API resource for an object set's kind. */
export function resourceOf(set: Pick<ObjectSetScenario, 'kind' | 'custom'>): ResourceInfo {
  if (set.custom !== undefined) {
    const { resource, kind, namespaced } = set.custom;
    return { ...resourceInfo(resource), kind, namespaced };
  }
  const info = resourceInfos.find(({ kind }) => kind === set.kind);
  assert(info !== undefined, `no resource of kind ${set.kind}`);
  return info;
}

export function copyPath(set: ObjectSetScenario, copy: number): string {
  const namespace = resourceOf(set).namespaced ? copyNamespace(set, copy) : '';
  return pathOf(namespace, copyName(set, copy));
}

function copyLabels(set: ObjectSetScenario, name: string): Labels {
  const { copies, queue, template, kind } = set;
  let labels = copies === 1 ? set.labels : withLabel(set.labels, LABEL_COPY, name);
  if (queue !== undefined) labels = withLabel(labels, LABEL_QUEUE, queue);
  if (template?.spec.gangSize === undefined) return labels;
  // The copies of a set of bare pods are one gang.
  return withLabel(labels, LABEL_POD_GROUP, kind === 'Pod' ? set.name : name);
}

function copySelector(set: ObjectSetScenario, name: string): LabelSelector {
  if (Object.keys(set.selector).length > 0) return selectorOf(set.selector);
  if (set.copies === 1) return selectorOf(set.labels);
  return { requirements: [{ key: LABEL_COPY, operator: 'In', values: [name] }] };
}

export function podTemplate(
  template: PodTemplateScenario,
  labels: Labels,
  hash: string,
): PodTemplate {
  return { labels, spec: template.spec, bytes: template.bytes, hash };
}

type DeploymentParts = Pick<Deployment['spec'], 'replicas' | 'selector' | 'template'> &
  Partial<Deployment['spec']>;

/** Builds a Deployment, with the API defaults for omitted spec fields. */
export function newDeployment(
  meta: Deployment['meta'],
  bytes: number,
  spec: DeploymentParts,
): Deployment {
  return {
    resource: 'deployments',
    meta,
    bytes,
    resourceVersion: 0,
    spec: {
      replicas: spec.replicas,
      selector: spec.selector,
      template: spec.template,
      strategy: spec.strategy ?? 'RollingUpdate',
      maxSurge: spec.maxSurge ?? QUARTER,
      maxUnavailable: spec.maxUnavailable ?? QUARTER,
      minReadyNs: spec.minReadyNs ?? 0,
      progressDeadlineNs: spec.progressDeadlineNs ?? PROGRESS_DEADLINE_NS,
      revisionHistoryLimit: spec.revisionHistoryLimit ?? DEFAULT_HISTORY.revisions,
      paused: spec.paused ?? false,
    },
    status: {
      observedGeneration: 0,
      replicas: 0,
      updatedReplicas: 0,
      readyReplicas: 0,
      availableReplicas: 0,
    },
  };
}

/** A Job whose pods all run in parallel, with the defaults of batch/v1. */
export function newJob(meta: Job['meta'], bytes: number, pods: number, template: PodTemplate): Job {
  const spec = {
    parallelism: pods,
    completions: pods,
    indexed: false,
    backoffLimit: 6,
    activeDeadlineNs: Infinity,
    ttlAfterFinishedNs: Infinity,
    template,
  };
  return { resource: 'jobs', meta, bytes, resourceVersion: 0, spec, status: NEW_JOB_STATUS };
}

export function activeNamespace(meta: Namespace['meta'], bytes: number): Namespace {
  const labels = withLabel(meta.labels, LABEL_NAME, meta.name);
  const namespace: Namespace = {
    resource: 'namespaces',
    meta,
    bytes,
    resourceVersion: 0,
    phase: 'Active',
  };
  return withMeta(namespace, { labels, finalizers: ['kubernetes'] });
}

/** Whether each copy of the workload has a Service of the same name. */
export function hasOwnService(set: ObjectSetScenario): boolean {
  return set.service !== null && set.template !== null;
}

/** Objects of one copy, in the order in which `kubectl apply` sends them. */
export function objectsOf(
  set: ObjectSetScenario,
  copy: number,
  uids: Uids,
  nowNs: number,
  namespace = copyNamespace(set, copy),
): KubeObject[] {
  const maker = new CopyMaker(set, copy, uids, nowNs, namespace);
  const object = maker.make();
  if (hasOwnService(set)) return [object, maker.service(sameNamedMeta(uids, nowNs, object.meta))];
  const hasVolume = set.kind === 'PersistentVolumeClaim' && set.volume !== null;
  return hasVolume ? [maker.volume(object), object] : [object];
}

class CopyMaker {
  readonly #set: ObjectSetScenario;
  readonly #copy: number;
  readonly #uids: Uids;
  readonly #nowNs: number;
  readonly #name: string;
  readonly #namespace: string;
  readonly #labels: Labels;
  #knownSelector: LabelSelector | null = null;

  constructor(set: ObjectSetScenario, copy: number, uids: Uids, nowNs: number, namespace: string) {
    this.#set = set;
    this.#copy = copy;
    this.#uids = uids;
    this.#nowNs = nowNs;
    this.#name = copyName(set, copy);
    this.#namespace = namespace;
    this.#labels = copyLabels(set, this.#name);
  }

  make(): KubeObject {
    const set = this.#set;
    switch (set.kind) {
      case 'Deployment':
        return this.#deployment();
      case 'ReplicaSet':
        return this.#replicaSet();
      case 'StatefulSet':
        return this.#statefulSet();
      case 'DaemonSet':
        return this.#daemonSet();
      case 'Job':
        return this.#job();
      case 'CronJob':
        return this.#cronJob();
      case 'Pod':
        return this.#pod();
      case 'Service':
        return this.service(this.#meta('services'));
      case 'Namespace':
        return activeNamespace(this.#meta('namespaces'), set.bytes);
      case 'ResourceQuota':
        return this.#quota();
      case 'PersistentVolume':
        return this.volume(null);
      case 'PodDisruptionBudget':
        return this.#budget();
      case 'HorizontalPodAutoscaler':
        return this.#autoscaler();
      case 'PersistentVolumeClaim':
        return this.#claim();
      case 'StorageClass':
        return {
          ...this.#base('storageclasses'),
          provisioner: set.storage.provisioner,
          bindingMode: set.storage.bindingMode,
        } as StorageClass;
      default:
        set.kind satisfies KindWithout<'actedOn'>;
        return this.#opaque();
    }
  }

  service(meta: ObjectMeta): Service {
    const type = this.#set.service?.type ?? 'ClusterIP';
    return {
      resource: 'services',
      meta,
      bytes: 1500,
      resourceVersion: 0,
      spec: {
        type,
        selector: this.#selector(),
        ports: 1,
        headless: this.#set.service?.headless ?? false,
      },
      status: { loadBalancerReady: false },
    };
  }

  /** Builds a PersistentVolume, reserved for `claim` unless that is null. */
  volume(claim: KubeObject | null): PersistentVolume {
    const { storage, volume } = this.#set;
    const base = this.#base('persistentvolumes');
    return {
      ...base,
      meta:
        claim === null
          ? base.meta
          : metaOf(this.#uids, this.#nowNs, { name: `pvc-${claim.meta.uid}` }),
      spec: {
        storageClass: storage.storageClass,
        bytes: storage.bytes,
        claim: claim?.meta.path ?? '',
        nodeAffinity: volume?.nodeAffinity ?? null,
        driver: '',
      },
      phase: 'Available',
    };
  }

  #meta(resource: ResourceName): ObjectMeta {
    return metaOf(this.#uids, this.#nowNs, {
      name: this.#name,
      namespace: (this.#set.custom ?? resourceInfo(resource)).namespaced ? this.#namespace : '',
      labels: this.#labels,
    });
  }

  /** The most numerous kinds do not use this, because a spread is slow. */
  #base<R extends ResourceName>(resource: R) {
    return { resource, meta: this.#meta(resource), bytes: this.#set.bytes, resourceVersion: 0 };
  }

  #opaque(): OpaqueObject {
    const resource = resourceOf(this.#set).name;
    const { bytes } = this.#set;
    return {
      resource,
      meta: this.#meta(resource),
      bytes,
      resourceVersion: 0,
      data: NO_DATA,
      ...(this.#set.isImmutable && { isImmutable: true }),
    } as OpaqueObject;
  }

  #selector(): LabelSelector {
    this.#knownSelector ??= copySelector(this.#set, this.#name);
    return this.#knownSelector;
  }

  #template(): PodTemplate {
    const { template } = this.#set;
    if (template === null) throw new Error(`${this.#set.kind} ${this.#set.name} has no template`);
    return podTemplate(template, this.#labels, template.hash ?? 'v1');
  }

  #deployment(): Deployment {
    const { replicas, strategy, maxSurge, maxUnavailable, bytes } = this.#set;
    const { minReadyNs, paused, progressDeadlineNs, revisionHistoryLimit } = this.#set;
    return newDeployment(this.#meta('deployments'), bytes, {
      replicas,
      selector: this.#selector(),
      template: this.#template(),
      strategy: strategy === 'Recreate' ? strategy : 'RollingUpdate',
      maxSurge,
      maxUnavailable,
      minReadyNs,
      paused,
      revisionHistoryLimit,
      progressDeadlineNs,
    });
  }

  #replicaSet(): ReplicaSet {
    return {
      resource: 'replicasets',
      meta: this.#meta('replicasets'),
      bytes: this.#set.bytes,
      resourceVersion: 0,
      spec: {
        replicas: this.#set.replicas,
        selector: this.#selector(),
        template: this.#template(),
        minReadyNs: this.#set.minReadyNs,
      },
      status: { observedGeneration: 0, replicas: 0, readyReplicas: 0, availableReplicas: 0 },
    };
  }

  #statefulSet(): StatefulSet {
    const set = this.#set;
    return {
      ...this.#base('statefulsets'),
      spec: {
        replicas: set.replicas,
        selector: this.#selector(),
        template: this.#template(),
        podManagementPolicy: set.podManagementPolicy,
        strategy: set.strategy === 'OnDelete' ? set.strategy : 'RollingUpdate',
        partition: set.partition,
        minReadyNs: set.minReadyNs,
        volumeClaimTemplates: set.claims,
      },
      status: {
        observedGeneration: 0,
        replicas: 0,
        readyReplicas: 0,
        current: null,
        updateHash: '',
      },
    };
  }

  #daemonSet(): KubeObject {
    return {
      ...this.#base('daemonsets'),
      spec: {
        selector: this.#selector(),
        template: this.#template(),
        strategy: this.#set.strategy,
        maxSurge: this.#set.maxSurge,
        maxUnavailable: this.#set.maxUnavailable,
        minReadyNs: this.#set.minReadyNs,
      },
      status: { observedGeneration: 0, desired: 0, current: 0, ready: 0 },
    } as KubeObject;
  }

  #jobSpec(): Job['spec'] {
    return {
      parallelism: this.#set.parallelism,
      completions: this.#set.completions,
      indexed: this.#set.indexed,
      backoffLimit: this.#set.backoffLimit,
      activeDeadlineNs: this.#set.activeDeadlineNs,
      ttlAfterFinishedNs: this.#set.ttlAfterFinishedNs,
      template: this.#template(),
    };
  }

  /** Kueue's webhook suspends what names a queue. */
  #job(): Job | JobSet {
    const { jobSet, queue } = this.#set;
    const suspend = this.#set.suspend || queue !== undefined;
    const job = this.#jobSpec();
    if (jobSet !== undefined)
      return { ...this.#base(JOB_SET.resource), spec: { ...jobSet, job, suspend }, restarts: 0 };
    const spec = suspend ? { ...job, suspend } : job;
    return { ...this.#base('jobs'), spec, status: NEW_JOB_STATUS };
  }

  #cronJob(): CronJob {
    const { due, copies } = this.#set;
    const { spreadNs = 0 } = due ?? this.#set;
    return {
      ...this.#base('cronjobs'),
      spec: {
        everyNs: this.#set.everyNs,
        phaseNs: (due?.phaseNs ?? 0) + Math.floor((spreadNs * this.#copy) / copies),
        concurrencyPolicy: this.#set.concurrencyPolicy,
        suspend: this.#set.suspend,
        job: this.#jobSpec(),
        successfulJobsHistoryLimit: this.#set.successfulJobsHistoryLimit ?? DEFAULT_HISTORY.jobs,
        failedJobsHistoryLimit: 1,
      },
      status: { lastScheduleNs: Number.NaN, active: 0 },
    };
  }

  #pod(): Pod {
    const template = this.#template();
    return pendingPod(this.#meta('pods'), template);
  }

  #budget(): PodDisruptionBudget {
    const { minAvailable, maxUnavailable } = this.#set;
    return {
      ...this.#base('poddisruptionbudgets'),
      spec: {
        selector: this.#selector(),
        minAvailable,
        maxUnavailable: minAvailable === null ? maxUnavailable : null,
      },
      status: {
        disruptionsAllowed: 0,
        currentHealthy: 0,
        desiredHealthy: 0,
        expectedPods: 0,
        disruptedPods: {},
      },
    };
  }

  #autoscaler(): HorizontalPodAutoscaler {
    const { hpa } = this.#set;
    if (hpa === null) throw new Error(`HorizontalPodAutoscaler ${this.#set.name} has no target`);
    return {
      ...this.#base('horizontalpodautoscalers'),
      spec: {
        target: {
          resource: resourceOf(hpa.target).name,
          path: pathOf(copyNamespace(this.#set, this.#copy), copyName(hpa.target, this.#copy)),
        },
        minReplicas: hpa.minReplicas,
        maxReplicas: hpa.maxReplicas,
        targetCpuUtilization: hpa.targetCpuUtilization,
        cpuDemandMilli: hpa.cpuDemandMilli ?? undefined,
      },
      status: { currentReplicas: 0, desiredReplicas: 0 },
    };
  }

  #quota(): ResourceQuota {
    const { pods, limits, objects, ...requests } = this.#set.hard;
    const hardLimits = limits && { ...NO_RESOURCES, ...limits };
    return {
      ...this.#base('resourcequotas'),
      hardPods: pods,
      hardRequests: { ...NO_RESOURCES, ...requests, ephemeralBytes: Infinity },
      ...(hardLimits && { hardLimits }),
      ...(objects && { hardObjects: objects }),
      used: unusedQuota(hardLimits),
    };
  }

  #claim(): PersistentVolumeClaim {
    const { storageClass, bytes, accessMode } = this.#set.storage;
    return {
      ...this.#base('persistentvolumeclaims'),
      spec: { storageClass, bytes, volumeName: '', accessMode },
      selectedNode: '',
      phase: 'Pending',
    };
  }
}
