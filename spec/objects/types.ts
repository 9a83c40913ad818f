/**
 * API objects. Every version is immutable. A write creates a new version that shares the unchanged
 * parts; for example, all pods of a template share one spec.
 *
 * Field names follow kubernetes/api, and units are ns, bytes and millicores. Fields that no
 * modelled component reads are omitted, but count in `bytes`.
 */
import type { ResourceName } from './resources.ts';

export type Labels = Readonly<Record<string, string>>;

export interface OwnerReference {
  readonly resource: ResourceName;
  /** `meta.path` of the owner. */
  readonly path: string;
  readonly uid: number;
  readonly controller: boolean;
  readonly blockOwnerDeletion: boolean;
}

export interface ObjectMeta {
  /** Unique among all objects of a run, >= 1; `Uids.next()` gives it. */
  readonly uid: number;
  readonly name: string;
  /** '' for cluster-scoped resources. */
  readonly namespace: string;
  /** `namespace/name`, or the name alone: the key below its resource. */
  readonly path: string;
  readonly labels: Labels;
  readonly owners: readonly OwnerReference[];
  readonly finalizers: readonly string[];
  /** Simulated time of creation. */
  readonly createdNs: number;
  /** When `deletionTimestamp` was set; NaN where the object is not being deleted. */
  readonly deletedNs: number;
  /** NaN where it is not being deleted. */
  readonly deletionGraceNs: number;
  /** Raised by every change of the spec. */
  readonly generation: number;
}

/** Any object; `kind` by `resource`. */
export interface KubeObject {
  readonly resource: ResourceName;
  readonly meta: ObjectMeta;
  /** Bytes in etcd and on the wire (in the resource's encoding). */
  readonly bytes: number;
  /** etcd revision that wrote this version; 0 until it is stored. Set once, by the storage. */
  resourceVersion: number;
}

// --- Pods ------------------------------------------------------------

/** Amounts of resources; `extended` by name ('nvidia.com/gpu'). */
export interface ResourceList {
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly ephemeralBytes: number;
  readonly extended: Readonly<Record<string, number>>;
}

export interface ContainerImage {
  readonly name: string;
  /** Compressed sizes of its layers; shared ones carry the same id. */
  readonly layers: readonly { readonly id: string; readonly bytes: number }[];
}

export interface Probe {
  readonly periodNs: number;
  readonly timeoutNs: number;
  readonly initialDelayNs: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
}

/** What a container does; wavetank's own, as a manifest cannot say it. */
export interface ContainerBehaviour {
  /** From start of the process until its readiness probe would succeed. */
  readonly readyAfterNs: number;
  /** Ends by itself after so long; Infinity = serves for ever. */
  readonly runsForNs: number;
  /** Exit code when it ends by itself; other than 0 is a failure. */
  readonly exitCode: number;
  /** From SIGTERM to exit. */
  readonly stopsAfterNs: number;
  readonly cpuUseMilli: number;
  readonly memoryUseBytes: number;
}

export interface Container {
  readonly name: string;
  readonly image: ContainerImage;
  readonly imagePullPolicy: 'Always' | 'IfNotPresent' | 'Never';
  readonly requests: ResourceList;
  readonly limits: ResourceList | null;
  readonly readinessProbe: Probe | null;
  readonly livenessProbe: Probe | null;
  readonly startupProbe: Probe | null;
  readonly hostPorts: readonly HostPort[];
  readonly behaviour: ContainerBehaviour;
  /** Of a sidecar (KEP-753) alone: how many `initContainers` of its pod end before it starts. */
  readonly sidecarAfter?: number;
}

export interface Toleration {
  /** '' = every key. */
  readonly key: string;
  readonly operator: 'Equal' | 'Exists';
  readonly value: string;
  /** '' = every effect. */
  readonly effect: '' | TaintEffect;
  /** NoExecute: evicted after so long; Infinity = never. */
  readonly tolerationNs: number;
}

export type TaintEffect = 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';

export interface Taint {
  readonly key: string;
  readonly value: string;
  readonly effect: TaintEffect;
  /** When it was added; for NoExecute. */
  readonly addedNs: number;
}

export interface SelectorRequirement {
  readonly key: string;
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist' | 'Gt' | 'Lt';
  readonly values: readonly string[];
}

/** All requirements hold; one without requirements matches everything. */
export interface LabelSelector {
  readonly requirements: readonly SelectorRequirement[];
  /** In a template: further ones, whose value is a label that each pod gets when it is made. */
  readonly labelKeys?: readonly Omit<SelectorRequirement, 'values'>[];
}

/** Requirements on labels, and on fields (`metadata.name`). */
export interface NodeSelectorTerm {
  readonly matchExpressions: readonly SelectorRequirement[];
  readonly matchFields: readonly SelectorRequirement[];
}

export interface PodAffinityTerm {
  /** null matches nothing. */
  readonly labelSelector: LabelSelector | null;
  readonly topologyKey: string;
  /** Empty: the namespace of the pod, unless a selector is given. */
  readonly namespaces: readonly string[];
  readonly namespaceSelector: LabelSelector | null;
}

export interface Affinity {
  /** Terms are alternatives; null = none required. */
  readonly nodeRequired: readonly NodeSelectorTerm[] | null;
  readonly nodePreferred: readonly { readonly weight: number; readonly term: NodeSelectorTerm }[];
  readonly podRequired: readonly PodAffinityTerm[];
  readonly podPreferred: readonly { readonly weight: number; readonly term: PodAffinityTerm }[];
  readonly antiRequired: readonly PodAffinityTerm[];
  readonly antiPreferred: readonly { readonly weight: number; readonly term: PodAffinityTerm }[];
}

export interface TopologySpreadConstraint {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly whenUnsatisfiable: 'DoNotSchedule' | 'ScheduleAnyway';
  readonly labelSelector: LabelSelector;
  readonly minDomains: number;
  readonly nodeAffinityPolicy: 'Honor' | 'Ignore';
  readonly nodeTaintsPolicy: 'Honor' | 'Ignore';
}

export type PodVolume =
  | {
      readonly kind: 'persistentVolumeClaim';
      readonly claimName: string;
      readonly readOnly: boolean;
    }
  | { readonly kind: 'configMap' | 'secret'; readonly name: string }
  | { readonly kind: 'emptyDir' | 'hostPath' | 'projected' };

/** Shared by all pods of one template: never copied, compared by identity. */
export interface PodSpec {
  readonly schedulerName: string;
  readonly priority: number;
  readonly preemptionPolicy: 'PreemptLowerPriority' | 'Never';
  /** Sum of the containers, or the largest init container where that is more, plus overhead. */
  readonly requests: ResourceList;
  /**
   * The same with `SCORED_DEFAULTS`, while the pod is scored and once it is on a node. Absent: a
   * container's 0 means that it requests nothing.
   */
  readonly scored?: { readonly incoming: ResourceList; readonly placed: ResourceList };
  /** Sidecars too, first and in the order in which they start. */
  readonly containers: readonly Container[];
  readonly initContainers: readonly Container[];
  readonly nodeSelector: Labels;
  readonly affinity: Affinity | null;
  readonly tolerations: readonly Toleration[];
  readonly topologySpread: readonly TopologySpreadConstraint[];
  readonly volumes: readonly PodVolume[];
  readonly schedulingGates: readonly string[];
  readonly terminationGraceNs: number;
  readonly restartPolicy: 'Always' | 'OnFailure' | 'Never';
  readonly hostNetwork: boolean;
  /** Whose token it mounts; '' where it mounts none. */
  readonly serviceAccount: string;
  /**
   * Names among the extended `requests` that are classes of devices: each is asked for by a
   * ResourceClaim of the pod (resourceClaimTemplateName) and not of a device plugin.
   */
  readonly deviceClaims?: readonly string[];
  /** Annotation cluster-autoscaler.kubernetes.io/safe-to-evict of its pods; absent = not set. */
  readonly safeToEvict?: boolean;
}

export interface HostPort {
  readonly protocol: string;
  readonly port: number;
  /** Absent: all addresses of the node. */
  readonly hostIP?: string;
}

export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed';

export interface PodStatus {
  readonly phase: PodPhase;
  /** Condition PodScheduled: '' unknown yet, 'True', or the reason why not. */
  readonly scheduled: '' | 'True' | 'Unschedulable' | 'SchedulingGated';
  /** The message of that condition, as a hash; 0 none, or one that is like no other. */
  readonly scheduledMessage: number;
  readonly ready: boolean;
  /** lastTransitionTime of the condition Ready, either way; NaN while it has never been ready. */
  readonly readySinceNs: number;
  readonly hasIP: boolean;
  /** When the kubelet accepted it; NaN before. */
  readonly startNs: number;
  readonly nominatedNodeName: string;
  /** Condition DisruptionTarget with the reason PreemptionByScheduler. */
  readonly isPreempted: boolean;
  readonly restarts: number;
  /** 'CrashLoopBackOff', 'ImagePullBackOff', 'Evicted', 'NodeLost', ...; '' none. */
  readonly reason: string;
  /** `resourceClaimStatuses`: all its ResourceClaims have been made. */
  readonly hasClaims: boolean;
}

export interface Pod extends KubeObject {
  readonly resource: 'pods';
  readonly spec: PodSpec;
  /** `spec.nodeName`; '' = not bound. */
  readonly nodeName: string;
  readonly status: PodStatus;
}

// --- Nodes ------------------------------------------------------------

export type ConditionStatus = 'True' | 'False' | 'Unknown';

export interface NodeConditions {
  readonly ready: ConditionStatus;
  readonly memoryPressure: ConditionStatus;
  readonly diskPressure: ConditionStatus;
  readonly pidPressure: ConditionStatus;
  readonly networkUnavailable: ConditionStatus;
}

export interface Node extends KubeObject {
  readonly resource: 'nodes';
  readonly spec: {
    readonly unschedulable: boolean;
    readonly taints: readonly Taint[];
    /** '' until the IPAM controller gave one. */
    readonly podCIDR: string;
    readonly providerID: string;
  };
  readonly status: {
    readonly capacity: ResourceList;
    readonly allocatable: ResourceList;
    readonly maxPods: number;
    readonly conditions: NodeConditions;
    /** Image name to bytes on disk; at most 50 are listed. */
    readonly images: Readonly<Record<string, number>>;
    readonly volumesAttached: readonly string[];
    /** `volumesInUse`, by the paths of their claims: what its kubelet has not unmounted. */
    readonly claimsInUse?: readonly string[];
    /** What its CSINode says: the most volumes that it attaches, by driver. */
    readonly volumeLimits?: Readonly<Record<string, number>>;
  };
  /** Annotation node.alpha.kubernetes.io/ttl, s: how old kubelets' Secrets may be. */
  readonly ttlS?: number;
}

/** Well-known labels (kubernetes/api core/v1 well_known_labels.go). */
/** Every namespace has its name as a label. */
export const LABEL_NAME = 'kubernetes.io/metadata.name';
export const LABEL_HOSTNAME = 'kubernetes.io/hostname';
export const LABEL_ZONE = 'topology.kubernetes.io/zone';
export const LABEL_REGION = 'topology.kubernetes.io/region';
/** Of the EndpointSlices of a headless service. */
export const LABEL_HEADLESS = 'service.kubernetes.io/headless';
/** Of pods of StatefulSets and DaemonSets: the template that they were made of. */
export const LABEL_REVISION = 'controller-revision-hash';

/** Namespace of node leases. */
export const LEASE_NAMESPACE = 'kube-node-lease';

export interface Lease extends KubeObject {
  readonly resource: 'leases';
  readonly holder: string;
  readonly durationNs: number;
  /** The holder's wall clock. Observers must not compare it with theirs. */
  readonly renewNs: number;
  readonly transitions: number;
  /** Of a node that may renew together with others; absent: it never does. */
  readonly cohort?: LeaseCohort;
}

/** Nodes whose leases are renewed by one call, which counts for each of them. */
export interface LeaseCohort {
  /** Path of the lease that is renewed in place of all. */
  readonly leader: string;
  /** Nodes besides its own that this version of the leader's lease renews. */
  readonly renews: ReadonlySet<string>;
}
