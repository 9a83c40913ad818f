/**
 * The Kubernetes part of a validated scenario: plain data, units resolved, defaults of the version
 * filled in. `Scenario.kubernetes` is null where a scenario has etcd alone.
 */

import type { DistributionSpec } from '../../engine/dist/index.ts';
import type {
  ClaimTemplate,
  Encoding,
  IntOrFraction,
  Labels,
  PersistentVolume,
  PersistentVolumeClaim,
  PodSpec,
  ResourceName,
  StorageClass,
  Subresource,
  User,
  Verb,
} from '../objects/index.ts';
import type { CalibrationScenario } from './calibration.ts';
import type { NodeGroupScenario } from './nodes.ts';

export type * from './nodes.ts';

/** A value of the scenario file, defaults filled in. */
export type WrittenValue =
  | string
  | number
  | boolean
  | null
  | readonly WrittenValue[]
  | { readonly [key: string]: WrittenValue | undefined };

export interface KubernetesScenario {
  /** Absent: kubeadm. */
  readonly distribution?: 'k3s' | 'rke2';
  /** The factor by which nodes, objects and load were multiplied; absent: 1. */
  readonly grow?: number;
  /** It has more nodes than were written or observed, but no more pods or load. */
  readonly hasNodesWithoutLoad?: boolean;
  readonly calibration?: CalibrationScenario;
  /** Minor version, '1.28' to '1.37'; selects defaults and mechanisms. */
  readonly version: string;
  /** Of members on hosts of the control plane. */
  readonly etcdProbes: ProbesScenario;
  readonly apiServer: ApiServerScenario;
  readonly scheduler: SchedulerScenario;
  readonly controllerManager: ControllerManagerScenario;
  /** null on bare metal. */
  readonly cloud: CloudScenario | null;
  /** What makes and attaches volumes on bare metal: as fast as a cloud does by default. */
  readonly storageArray: CloudApiScenario;
  readonly autoscaler: AutoscalerScenario | null;
  readonly nodeGroups: readonly NodeGroupScenario[];
  /** Equal nodes whose heartbeats are one call that stands for each; absent: 1. */
  readonly heartbeatCohort?: number;
  /** What exists at the start, and runs where the cluster's own rules put it. */
  readonly objects: readonly ObjectSetScenario[];
  /** In turn, or as if half of all pods ever placed in turn had been deleted at random. */
  readonly initialPlacement: 'even' | 'afterChurn';
  readonly load: readonly LoadScenario[];
  /** Agents that list and watch, scrapes, TLS, DNS: see each. */
  readonly agents: readonly AgentScenario[];
  /** Flags that were given, are known and have no effect here. */
  readonly flagsWithoutEffect: readonly string[];
  /** The section of the file that all of this follows from: no model reads it. */
  readonly written: Readonly<Record<string, WrittenValue>>;
}

/** A process of the control plane: on a host of `Scenario.hosts`, under a supervisor. */
export interface ComponentScenario {
  /** 'kube-apiserver/0'. */
  readonly name: string;
  readonly host: string;
  readonly cpuWeight: number;
  readonly cpuQuotaCores: number;
  /** cgroup memory.max; Infinity = that of the host. */
  readonly memoryLimitBytes: number;
  readonly supervisor: 'kubelet' | 'systemd';
  /** Of its static pod; systemd has none. */
  readonly probes: ProbesScenario;
}

export interface ProbesScenario {
  readonly startup: ProbeScenario | null;
  readonly liveness: ProbeScenario | null;
  readonly readiness: ProbeScenario | null;
  /** etcd: the startup probe needs no quorum. */
  readonly serializableStartup?: boolean;
}

export interface ProbeScenario {
  readonly initialDelayNs: number;
  readonly periodNs: number;
  readonly timeoutNs: number;
  readonly failureThreshold: number;
}

/** Feature gates of kube-apiserver that models know; others have no effect here. */
export type ApiServerGate =
  | 'APIResponseCompression'
  | 'SizeBasedListCostEstimate'
  | 'WatchCacheInitializationPostStartHook';

export interface ApiServerScenario {
  readonly replicas: readonly (ComponentScenario & {
    /** Members of etcd that it talks to, in the order of --etcd-servers. */
    readonly etcdMembers: readonly string[];
  })[];
  /** How clients reach it. 'none': one replica, or each component its own host's. */
  readonly loadBalancer: 'none' | 'loadBalancer' | 'clientList';
  readonly loadBalancerHealthIntervalNs: number;
  readonly loadBalancerHealthThreshold: number;
  /** Events in an etcd of their own (--etcd-servers-overrides). */
  readonly eventsEtcd: boolean;
  readonly priorityAndFairness: boolean;
  readonly maxRequestsInFlight: number;
  readonly maxMutatingRequestsInFlight: number;
  readonly requestTimeoutNs: number;
  readonly minRequestTimeoutNs: number;
  readonly shutdownDelayNs: number;
  /** At shutdown it listens, and answers 429, until nothing is under way. */
  readonly shutdownSendsRetryAfter: boolean;
  /** At shutdown watches are ended within this time; 0 = they are not. */
  readonly shutdownWatchGraceNs: number;
  readonly goawayChance: number;
  /** /livez passes for so long whatever is unfinished of the start. */
  readonly livezGraceNs: number;
  /** Longest that the start waits for watch caches. */
  readonly storageInitializationTimeoutNs: number;
  readonly watchCache: boolean;
  readonly eventTtlNs: number;
  /** 0 = off. */
  readonly etcdCompactionIntervalNs: number;
  readonly encryption: 'none' | 'aescbc' | 'aesgcm' | 'secretbox' | 'kmsv1' | 'kmsv2';
  readonly audit: 'off' | 'log-blocking' | 'log-batch' | 'webhook-batch';
  readonly tls: boolean;
  readonly webhooks: readonly WebhookScenario[];
  readonly priorityLevels: readonly PriorityLevelScenario[];
  readonly flowSchemas: readonly FlowSchemaScenario[];
  readonly admissionPlugins: readonly string[];
  /** --feature-gates, where they are given; else the version decides. */
  readonly featureGates: Readonly<Partial<Record<ApiServerGate, boolean>>>;
  /** GOGC and GOMEMLIMIT; absent at Go's defaults. */
  readonly gc?: { readonly percent: number; readonly limitBytes: number };
  /** Sums over all installed CRDs; absent where there are none. */
  readonly crds?: Readonly<Record<'count' | 'versions' | 'schemaBytes' | 'schemaFields', number>>;
}

export interface WebhookScenario {
  readonly name: string;
  readonly kind: 'mutating' | 'validating' | 'conversion';
  readonly resources: readonly (ResourceName | '*')[];
  readonly verbs: readonly ('create' | 'update' | 'delete' | '*')[];
  readonly latency: DistributionSpec;
  readonly timeoutNs: number;
  readonly failurePolicy: 'Fail' | 'Ignore';
  readonly reinvocation: boolean;
}

/** Over or beside those of the bootstrap configuration. */
export interface PriorityLevelScenario {
  readonly name: string;
  readonly shares: number;
  readonly lendablePercent: number;
  readonly borrowingLimitPercent: number;
  readonly limitResponse: 'Queue' | 'Reject';
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

export interface FlowSchemaScenario {
  readonly name: string;
  readonly priorityLevel: string;
  readonly precedence: number;
  readonly distinguisher: 'user' | 'namespace' | 'none';
  readonly users: readonly string[];
  readonly groups: readonly string[];
  readonly verbs: readonly (Verb | '*')[];
  readonly resources: readonly (ResourceName | '*')[];
}

export interface LeaderElectionScenario {
  readonly enabled: boolean;
  readonly leaseDurationNs: number;
  readonly renewDeadlineNs: number;
  readonly retryPeriodNs: number;
  readonly releaseOnExit: boolean;
}

export interface SchedulerScenario {
  readonly replicas: readonly ComponentScenario[];
  readonly leaderElection: LeaderElectionScenario;
  readonly qps: number;
  readonly burst: number;
  /** 0 = adaptive. */
  readonly percentageOfNodesToScore: number;
  readonly parallelism: number;
  readonly podInitialBackoffNs: number;
  readonly podMaxBackoffNs: number;
  readonly profiles: readonly SchedulerProfileScenario[];
}

export interface SchedulerProfileScenario {
  readonly schedulerName: string;
  /** Weights of score plugins that differ from the defaults. */
  readonly weights: Readonly<Record<string, number>>;
  readonly disabled: readonly string[];
  readonly scoringStrategy: 'LeastAllocated' | 'MostAllocated';
  readonly defaultSpread: boolean;
}

export interface ControllerManagerScenario {
  readonly replicas: readonly ComponentScenario[];
  readonly leaderElection: LeaderElectionScenario;
  readonly qps: number;
  readonly burst: number;
  /** Workers by controller ('deployment', 'replicaset', ...); those of the version where absent. */
  readonly concurrentSyncs: Readonly<Record<string, number>>;
  readonly disabledControllers: readonly string[];
  readonly nodeMonitorPeriodNs: number;
  readonly nodeMonitorGracePeriodNs: number;
  readonly nodeStartupGracePeriodNs: number;
  readonly nodeEvictionRate: number;
  readonly secondaryNodeEvictionRate: number;
  readonly largeClusterSizeThreshold: number;
  readonly unhealthyZoneThreshold: number;
  readonly terminatedPodGcThreshold: number;
  readonly endpointUpdatesBatchPeriodNs: number;
  readonly maxEndpointsPerSlice: number;
  readonly hpaSyncPeriodNs: number;
  readonly hpaTolerance: number;
  readonly hpaDownscaleStabilizationNs: number;
}

export interface CloudScenario extends CloudApiScenario {
  readonly replicas: readonly ComponentScenario[];
  readonly leaderElection: LeaderElectionScenario;
  readonly qps: number;
  readonly burst: number;
  readonly routes: boolean;
  readonly routeReconcilePeriodNs: number;
  readonly nodeSyncPeriodNs: number;
  readonly concurrentServiceSyncs: number;
}

export interface CloudApiScenario {
  /** Per call type. */
  readonly apiQps: number;
  readonly apiBurst: number;
  readonly describeLatency: DistributionSpec;
  readonly routeLatency: DistributionSpec;
  readonly loadBalancerLatency: DistributionSpec;
  readonly loadBalancerHostsLatency: DistributionSpec;
  readonly instanceBoot: DistributionSpec;
  readonly volumeProvision: DistributionSpec;
  readonly volumeAttach: DistributionSpec;
  readonly volumeAttachQps: number;
}

export interface AutoscalerScenario {
  readonly scanIntervalNs: number;
  /** Node groups that it may grow, by name, with their limits. */
  readonly groups: readonly {
    readonly group: string;
    readonly min: number;
    readonly max: number;
  }[];
  readonly scaleDownUnneededNs: number;
  /** Requested over allocatable, below which a node may be unneeded. */
  readonly scaleDownUtilization: number;
  readonly scaleDownDelayAfterAddNs: number;
  readonly maxGracefulTerminationNs: number;
  /** Nodes that are removed side by side, and of these how many that have to be drained. */
  readonly maxScaleDownParallelism: number;
  readonly maxDrainParallelism: number;
  /** Nodes with such pods stay. */
  readonly skipSystemPods: boolean;
  readonly skipLocalStorage: boolean;
}

/** Objects of the cluster: `copies` of one that differ in name. */
export interface ObjectSetScenario {
  readonly kind:
    | 'Deployment'
    | 'ReplicaSet'
    | 'StatefulSet'
    | 'DaemonSet'
    | 'Job'
    | 'CronJob'
    | 'Pod'
    | 'Service'
    | 'ConfigMap'
    | 'Secret'
    | 'CustomResource'
    | 'Namespace'
    | 'PodDisruptionBudget'
    | 'HorizontalPodAutoscaler'
    | 'PersistentVolumeClaim'
    | 'PersistentVolume'
    | 'StorageClass'
    | 'PriorityClass'
    | 'ResourceQuota'
    | 'LimitRange'
    | 'NetworkPolicy'
    | 'Ingress'
    | 'Role'
    | 'RoleBinding'
    | 'ClusterRole'
    | 'ClusterRoleBinding';
  readonly name: string;
  readonly copies: number;
  /** `namespaces` of them, in turn: 'load-0', ...; a single one keeps its name. */
  readonly namespace: string;
  readonly namespaces: number;
  readonly replicas: number;
  readonly template: PodTemplateScenario | null;
  readonly labels: Labels;
  readonly bytes: number;
  /** Labels that a Service, PodDisruptionBudget or ReplicaSet selects by. */
  readonly selector: Labels;
  /** A service in front of each copy of a workload; a Service's own type. */
  readonly service: {
    readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer';
    readonly headless: boolean;
  } | null;
  readonly strategy: 'RollingUpdate' | 'Recreate' | 'OnDelete';
  readonly maxSurge: IntOrFraction;
  readonly maxUnavailable: IntOrFraction;
  readonly minAvailable: IntOrFraction | null;
  readonly podManagementPolicy: 'OrderedReady' | 'Parallel';
  readonly claims: readonly ClaimTemplate[];
  /** Of a claim, a volume or a class. */
  readonly storage: Omit<PersistentVolumeClaim['spec'], 'volumeName'> &
    Pick<StorageClass, 'provisioner' | 'bindingMode'>;
  /** Where a volume is, or the one that a claim comes with; null: nothing is said. */
  readonly volume: Pick<PersistentVolume['spec'], 'nodeAffinity'> | null;
  /** Of a quota; Infinity: no limit. */
  readonly hard: { readonly pods: number; readonly cpuMilli: number; readonly memoryBytes: number };
  readonly completions: number;
  readonly parallelism: number;
  readonly everyNs: number;
  readonly concurrencyPolicy: 'Allow' | 'Forbid' | 'Replace';
  readonly minReadyNs: number;
  readonly paused: boolean;
  readonly progressDeadlineNs: number;
  readonly partition: number;
  readonly indexed: boolean;
  readonly backoffLimit: number;
  /** Of a Job, both; Infinity: never. */
  readonly activeDeadlineNs: number;
  readonly ttlAfterFinishedNs: number;
  readonly suspend: boolean;
  readonly hpa: {
    /** Copy by copy of the autoscaler, those of this set are scaled. */
    readonly target: Pick<ObjectSetScenario, 'kind' | 'name' | 'copies'>;
    readonly minReplicas: number;
    readonly maxReplicas: number;
    readonly targetCpuUtilization: number;
    /** Null: pods use what their containers say. */
    readonly cpuDemandMilli: number | null;
  } | null;
  /** Pods run on these nodes (imported); in the order of the pods. Empty = placed at the start. */
  readonly nodes: readonly string[];
  /** So many pods have no node at the start, so many claims no volume: the last ones. */
  readonly pending: number;
}

export interface PodTemplateScenario {
  readonly labels: Labels;
  readonly spec: PodSpec;
  readonly bytes: number;
  /** Its images are on every node already. */
  readonly imagePresent: boolean;
}

/** What happens to the cluster from outside, as it runs. */
export type LoadScenario = {
  readonly name: string;
  /** The label `load` of its metrics, where it shares them with others. */
  readonly measuredAs?: string;
  readonly startNs: number;
  readonly stopNs: number;
  /** Who does it. */
  readonly user: User;
  readonly qps: number;
  readonly burst: number;
} & (
  | {
      /** Creates object sets: `kubectl apply`, a load test. */
      readonly kind: 'create';
      readonly set: ObjectSetScenario;
      /** Objects (not pods) a second; Infinity = as fast as the client may. */
      readonly ratePerSecond: number;
    }
  | {
      /** Pods come and go: deployments of `replicas` pods are created, and deleted later. */
      readonly kind: 'churn';
      /** Jobs instead of Deployments. */
      readonly asJobs?: boolean;
      readonly template: PodTemplateScenario;
      readonly podsPerSecond: number;
      readonly replicas: number;
      readonly lifetimeNs: number;
      readonly namespaces: number;
      readonly arrivals: 'poisson' | 'constant';
    }
  | {
      /** Restarts the initial Deployments, one after the other. */
      readonly kind: 'rollouts';
      /** Name of an object set. Absent: all of them. */
      readonly only?: string;
      readonly podsPerSecond: number;
    }
  | {
      readonly kind: 'watches';
      readonly resource: ResourceName;
      readonly count: number;
      readonly perNode: number;
      /** They receive no events. */
      readonly idle: boolean;
    }
  | {
      readonly kind: 'scale' | 'rollout' | 'delete';
      /** Name of an object set or of a create load. */
      readonly target: string;
      readonly replicas: number;
      /** Each workload draws its own number from replicas to this. */
      readonly replicasMax: number;
      /** rollout: what its pods are from then on; null = as before, in a new revision. */
      readonly template: PodTemplateScenario | null;
      /** Each workload somewhere in this time, drawn; 0 = all at once. */
      readonly overNs: number;
    }
  | {
      /** Calls of the API as such: open loop by rate, or closed loop by clients. */
      readonly kind: 'requests';
      readonly verb: Verb;
      readonly resource: ResourceName;
      readonly subresource: Subresource;
      readonly scope: 'resource' | 'namespace' | 'cluster';
      readonly consistency: 'any' | 'consistent';
      readonly limit: number;
      readonly selects: number;
      readonly encoding: Encoding;
      readonly ratePerSecond: number;
      readonly clients: number;
      readonly arrivals: 'poisson' | 'constant';
      readonly bytes: number;
      /** Of a trace: its calls come in these, one behind the other; the rate is their mean. */
      readonly stretches?: readonly Stretch[];
    }
  | {
      /** A command of an operator, as a macro of its requests: 'get pods -A', 'drain node-3'. */
      readonly kind: 'kubectl';
      readonly command: readonly string[];
      readonly everyNs: number;
    }
  | {
      /** Arrivals from a trace. */
      readonly kind: 'replay';
      readonly pods: readonly TracePod[];
    }
);

/** So many calls between two times, which count from the start of their load. */
export interface Stretch {
  readonly firstNs: number;
  readonly lastNs: number;
  /** One at least. */
  readonly calls: number;
  /** They share so many moments, evenly spaced from first to last; 0: they come at random. */
  readonly beats: number;
}

export interface TracePod {
  readonly atNs: number;
  readonly name: string;
  readonly namespace: string;
  readonly template: PodTemplateScenario;
  /** Runs so long once started; Infinity = to the end. */
  readonly runsForNs: number;
}

/** What lists, watches and scrapes beside the control plane. */
export interface AgentScenario {
  readonly name: string;
  readonly kind: 'daemon' | 'deployment';
  /** daemon: one on every node; deployment: so many. */
  readonly count: number;
  readonly lists: readonly ResourceName[];
  readonly watches: boolean;
  /** Lists again every so often; 0 = once. */
  readonly relistNs: number;
  readonly consistency: 'any' | 'consistent';
  readonly ownNodeOnly: boolean;
  /** Reads /metrics of every API server so often; 0 = never. */
  readonly scrapeNs: number;
  /** From hearing of a Ready pod to its NetworkPolicies in force; Infinity = it enforces none. */
  readonly enforceNs: number;
  /** Services of type LoadBalancer get their address from it. */
  readonly assignsAddresses: boolean;
  readonly user: User;
  /** It also watches the pods of its own node. */
  readonly ownPods?: boolean;
  /** Absent: protobuf. */
  readonly encoding?: 'json';
  readonly metadataOnly?: readonly ResourceName[];
  /** Objects per page of a relist. Absent: no paging. */
  readonly pageSize?: number;
  /** It has `count` watches of CRDs, and does not see the custom resources of `otherAgents`. */
  readonly crds?: { readonly count: number; readonly otherAgents: readonly string[] };
  readonly writes?: readonly AgentWriteScenario[];
  /** Absent: it never exits, and its memory is not reported. */
  readonly process?: AgentProcessScenario;
}

export interface AgentWriteScenario {
  readonly resource: ResourceName;
  readonly bytes: number;
  /** Of each active replica. */
  readonly ratePerSecond: number;
  /** Writes for each pod that is created or deleted. */
  readonly perPod: number;
}

export interface AgentProcessScenario {
  readonly idleBytes: number;
  readonly memoryLimitBytes: number;
  readonly election: LeaderElectionScenario | null;
  /** Infinity: never. */
  readonly restartAtNs: number;
}
