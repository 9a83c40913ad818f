/** API objects beside pods and nodes: workloads, services, storage, policy. */
import type { ResourceName } from './kinds.ts';
import type {
  KubeObject,
  LabelSelector,
  Labels,
  Lease,
  Node,
  NodeSelectorTerm,
  Pod,
  PodSpec,
  ResourceList,
} from './types.ts';

export interface PodTemplate {
  readonly labels: Labels;
  readonly spec: PodSpec;
  readonly bytes: number;
  /** `pod-template-hash`. Equal templates have equal hashes. */
  readonly hash: string;
}

/** An absolute number, or a fraction of the replicas. */
export type IntOrFraction =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'fraction'; readonly value: number };

export interface Deployment extends KubeObject {
  readonly resource: 'deployments';
  readonly spec: {
    readonly replicas: number;
    readonly selector: LabelSelector;
    readonly template: PodTemplate;
    readonly strategy: 'RollingUpdate' | 'Recreate';
    readonly maxSurge: IntOrFraction;
    readonly maxUnavailable: IntOrFraction;
    readonly minReadyNs: number;
    readonly progressDeadlineNs: number;
    readonly revisionHistoryLimit: number;
    readonly paused: boolean;
  };
  readonly status: {
    readonly observedGeneration: number;
    readonly replicas: number;
    readonly updatedReplicas: number;
    readonly readyReplicas: number;
    readonly availableReplicas: number;
    /** Number of terminating pods. Default 0. */
    readonly terminatingReplicas?: number;
    /** The controller's wall time at the last progress of a rollout; absent outside a rollout. */
    readonly progressedNs?: number;
    /** The condition Progressing has the reason ProgressDeadlineExceeded. Default false. */
    readonly isPastDeadline?: boolean;
  };
}

export interface ReplicaSet extends KubeObject {
  readonly resource: 'replicasets' | 'replicationcontrollers';
  readonly spec: {
    readonly replicas: number;
    readonly selector: LabelSelector;
    readonly template: PodTemplate;
    readonly minReadyNs: number;
  };
  readonly status: {
    readonly observedGeneration: number;
    readonly replicas: number;
    readonly readyReplicas: number;
    readonly availableReplicas: number;
    /** Number of terminating pods. Default 0. */
    readonly terminatingReplicas?: number;
  };
  /** The deployment controller's annotations; absent if no Deployment owns the ReplicaSet. */
  readonly rollout?: {
    /** deployment.kubernetes.io/revision. */
    readonly revision: number;
    /** deployment.kubernetes.io/desired-replicas. */
    readonly desiredReplicas: number;
    /** deployment.kubernetes.io/max-replicas. */
    readonly maxReplicas: number;
  };
}

export interface StatefulSet extends KubeObject {
  readonly resource: 'statefulsets';
  readonly spec: {
    readonly replicas: number;
    readonly selector: LabelSelector;
    readonly template: PodTemplate;
    readonly podManagementPolicy: 'OrderedReady' | 'Parallel';
    readonly strategy: 'RollingUpdate' | 'OnDelete';
    readonly partition: number;
    readonly minReadyNs: number;
    readonly volumeClaimTemplates: readonly ClaimTemplate[];
  };
  readonly status: {
    readonly observedGeneration: number;
    readonly replicas: number;
    readonly readyReplicas: number;
    /** This count and the next two default to 0. */
    readonly availableReplicas?: number;
    /** Non-terminating pods at the current revision, and at the update revision. */
    readonly currentReplicas?: number;
    readonly updatedReplicas?: number;
    /** Template of `currentRevision`, the last one that all pods had; null if there is none yet. */
    readonly current: PodTemplate | null;
    readonly updateHash: string;
  };
}

export interface ClaimTemplate {
  readonly name: string;
  readonly storageClass: string;
  readonly bytes: number;
}

export interface DaemonSet extends KubeObject {
  readonly resource: 'daemonsets';
  readonly spec: {
    readonly selector: LabelSelector;
    readonly template: PodTemplate;
    readonly strategy: 'RollingUpdate' | 'OnDelete';
    /** If above 0, `maxUnavailable` is ignored. */
    readonly maxSurge: IntOrFraction;
    readonly maxUnavailable: IntOrFraction;
    readonly minReadyNs: number;
  };
  readonly status: {
    readonly observedGeneration: number;
    readonly desired: number;
    readonly current: number;
    readonly ready: number;
    /** This count and the next default to 0. */
    readonly available?: number;
    readonly updated?: number;
  };
}

/** A batch/v1 Job. */
export interface Job extends KubeObject {
  readonly resource: 'jobs';
  readonly spec: {
    readonly parallelism: number;
    readonly completions: number;
    readonly indexed: boolean;
    readonly backoffLimit: number;
    readonly activeDeadlineNs: number;
    readonly ttlAfterFinishedNs: number;
    /** A suspended Job has no pods. Default false. */
    readonly suspend?: boolean;
    readonly template: PodTemplate;
  };
  readonly status: {
    readonly active: number;
    readonly succeeded: number;
    readonly failed: number;
    readonly ready: number;
    /** Number of terminating pods. Default 0. */
    readonly terminating?: number;
    readonly finished: '' | 'Complete' | 'Failed';
    readonly finishedNs: number;
    /** startTime, set by the Job's first sync. The active deadline counts from it. */
    readonly startNs?: number;
    /** The condition Suspended. Default false. */
    readonly isSuspended?: boolean;
    /** Reason of the FailureTarget condition: the Job has failed and its pods are terminating. */
    readonly failing?: 'BackoffLimitExceeded' | 'DeadlineExceeded';
    /** UIDs of finished pods that are not counted yet (`uncountedTerminatedPods`). */
    readonly uncounted?: {
      readonly succeeded: readonly number[];
      readonly failed: readonly number[];
    };
    /** Indexed jobs: indexes that have succeeded, in the order in which they did. */
    readonly completedIndexes?: readonly number[];
  };
}

export interface CronJob extends KubeObject {
  readonly resource: 'cronjobs';
  readonly spec: {
    /** The schedule, as a period and a phase instead of a cron expression. */
    readonly everyNs: number;
    readonly phaseNs: number;
    readonly concurrencyPolicy: 'Allow' | 'Forbid' | 'Replace';
    readonly suspend: boolean;
    readonly job: Job['spec'];
    readonly successfulJobsHistoryLimit: number;
    readonly failedJobsHistoryLimit: number;
  };
  readonly status: { readonly lastScheduleNs: number; readonly active: number };
}

export interface HorizontalPodAutoscaler extends KubeObject {
  readonly resource: 'horizontalpodautoscalers';
  readonly spec: {
    readonly target: { readonly resource: ResourceName; readonly path: string };
    readonly minReplicas: number;
    readonly maxReplicas: number;
    /** Target usage as a fraction of the requested CPU. */
    readonly targetCpuUtilization: number;
    /** Simulation only: total CPU demand shared by ready pods. Overrides their configured usage. */
    readonly cpuDemandMilli?: number;
  };
  readonly status: {
    readonly currentReplicas: number;
    readonly desiredReplicas: number;
    /** Sample time of `currentMetrics`; absent if there are no metrics or usage is 0. */
    readonly sampledNs?: number;
  };
}

export interface PodDisruptionBudget extends KubeObject {
  readonly resource: 'poddisruptionbudgets';
  readonly spec: {
    readonly selector: LabelSelector;
    readonly minAvailable: IntOrFraction | null;
    readonly maxUnavailable: IntOrFraction | null;
  };
  readonly status: {
    readonly disruptionsAllowed: number;
    readonly currentHealthy: number;
    readonly desiredHealthy: number;
    readonly expectedPods: number;
    readonly disruptedPods: Readonly<Record<string, number>>;
  };
}

// --- Services, storage, policy ------------------------------------------------------------------

export interface Service extends KubeObject {
  readonly resource: 'services';
  readonly spec: {
    readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalName';
    /** null if the service has no selector, so its endpoints are managed externally. */
    readonly selector: LabelSelector | null;
    readonly ports: number;
    readonly headless: boolean;
  };
  readonly status: { readonly loadBalancerReady: boolean };
}

export interface EndpointSlice extends KubeObject {
  readonly resource: 'endpointslices';
  /** `meta.path` of the service. */
  readonly service: string;
  readonly endpoints: readonly Endpoint[];
  /**
   * Annotation endpoints.kubernetes.io/last-change-trigger-time: the time of the first change that
   * this version reflects; absent if unknown.
   */
  readonly triggerNs?: number;
}

export interface Endpoint {
  readonly podUid: number;
  readonly nodeName: string;
  readonly ready: boolean;
  /** True if the pod is ready, even while it is terminating. */
  readonly serving: boolean;
  readonly terminating: boolean;
}

export interface PersistentVolumeClaim extends KubeObject {
  readonly resource: 'persistentvolumeclaims';
  readonly spec: {
    readonly storageClass: string;
    readonly bytes: number;
    readonly volumeName: string;
    readonly accessMode: 'ReadWriteOnce' | 'ReadOnlyMany' | 'ReadWriteMany' | 'ReadWriteOncePod';
  };
  /** Annotation `volume.kubernetes.io/selected-node`. */
  readonly selectedNode: string;
  /** Annotation `volume.kubernetes.io/storage-provisioner`: the PV controller asks for a volume. */
  readonly provisioner?: string;
  readonly phase: 'Pending' | 'Bound' | 'Lost';
}

export interface PersistentVolume extends KubeObject {
  readonly resource: 'persistentvolumes';
  readonly spec: {
    readonly storageClass: string;
    readonly bytes: number;
    /** `meta.path` of the claim; '' none. */
    readonly claim: string;
    readonly nodeAffinity: readonly NodeSelectorTerm[] | null;
    /** CSI driver; '' = in-tree or local. */
    readonly driver: string;
  };
  readonly phase: 'Available' | 'Bound' | 'Released';
}

export interface StorageClass extends KubeObject {
  readonly resource: 'storageclasses';
  readonly provisioner: string;
  readonly bindingMode: 'Immediate' | 'WaitForFirstConsumer';
}

/** Devices of one class for one pod. */
export interface ResourceClaim extends KubeObject {
  readonly resource: 'resourceclaims';
  readonly spec: { readonly deviceClass: string; readonly count: number };
  /** The node whose devices are allocated to the claim; '' = none yet. */
  readonly nodeName: string;
}

export interface VolumeAttachment extends KubeObject {
  readonly resource: 'volumeattachments';
  readonly spec: { readonly nodeName: string; readonly volumeName: string };
  readonly attached: boolean;
  /** `attachError` or `detachError`. It stays set while the driver retries. */
  readonly failed?: 'attach' | 'detach';
}

/** A Kubernetes Event object. */
export interface EventRecord extends KubeObject {
  readonly resource: 'events';
  readonly reason: string;
  /** Path of the object that it is about. */
  readonly regarding: string;
  readonly count: number;
}

export interface Namespace extends KubeObject {
  readonly resource: 'namespaces';
  readonly phase: 'Active' | 'Terminating';
  /** The deletion status in the namespace's conditions; absent before the first pass. */
  readonly conditions?: string;
}

export interface ResourceQuota extends KubeObject {
  readonly resource: 'resourcequotas';
  readonly hardPods: number;
  readonly hardRequests: ResourceList | null;
  /** Absent, like `used.limits`, if the quota does not count the limits of containers. */
  readonly hardLimits?: ResourceList;
  /** `count/RESOURCE`: the most objects. Absent, like `used.objects`, if it counts none. */
  readonly hardObjects?: Readonly<Record<string, number>>;
  readonly used: {
    readonly pods: number;
    readonly requests: ResourceList;
    readonly limits?: ResourceList;
    readonly objects?: Readonly<Record<string, number>>;
  };
}

/** The size of a CRD. Bytes and fields are sums over its versions. */
export interface CrdSchema {
  readonly versions: number;
  readonly schemaBytes: number;
  readonly schemaFields: number;
}

export interface CustomResourceDefinition extends KubeObject {
  readonly resource: 'customresourcedefinitions';
  /** Absent: one version, whose schema fills the object. */
  readonly schema?: CrdSchema;
  /** The latest condition that became true; absent in a new CRD. */
  readonly condition?: 'NamesAccepted' | 'Established' | 'Terminating';
}

/** An object modelled only by its size: ConfigMaps, Secrets, ServiceAccounts, CRs and so on. */
export interface OpaqueObject extends KubeObject {
  readonly data: Readonly<Record<string, string>>;
  /** A ConfigMap or Secret that cannot change, so kubelets do not watch it. */
  readonly isImmutable?: true;
}

export interface ObjectTypes {
  pods: Pod;
  nodes: Node;
  leases: Lease;
  events: EventRecord;
  namespaces: Namespace;
  services: Service;
  endpointslices: EndpointSlice;
  deployments: Deployment;
  replicasets: ReplicaSet;
  replicationcontrollers: ReplicaSet;
  statefulsets: StatefulSet;
  daemonsets: DaemonSet;
  jobs: Job;
  cronjobs: CronJob;
  horizontalpodautoscalers: HorizontalPodAutoscaler;
  poddisruptionbudgets: PodDisruptionBudget;
  persistentvolumes: PersistentVolume;
  persistentvolumeclaims: PersistentVolumeClaim;
  storageclasses: StorageClass;
  volumeattachments: VolumeAttachment;
  resourcequotas: ResourceQuota;
  resourceclaims: ResourceClaim;
  customresourcedefinitions: CustomResourceDefinition;
}
export type ObjectOf<R extends ResourceName> = R extends keyof ObjectTypes
  ? ObjectTypes[R]
  : OpaqueObject;
