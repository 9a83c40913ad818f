/**
 * Declares each object kind once. Other code selects kinds by trait. Where each kind needs code of
 * its own, a table or a switch is typed by the trait, so the compiler reports a missing kind.
 *
 * Names follow kubernetes/api. The sizes of Pod, Node, Lease and EndpointSlice are from KEP-589,
 * KEP-752 and kubernetes#138327. The others are estimates.
 */
import type { ControllerName } from './controller-names.ts';
import { type CustomResourceName, pluralAndGroup } from './custom-kinds.ts';

export type KindTrait =
  | 'clusterScoped'
  /** Encoded as JSON instead of protobuf. */
  | 'json'
  /** Its content is a few long strings. */
  | 'text'
  /** A scenario can list it under `kubernetes.objects`. */
  | 'declarable'
  /** Controllers or the scheduler act on its content, which `ObjectTypes` describes. */
  | 'actedOn'
  /** It stands for a machine or a disk, so only the model's own components create it. */
  | 'backed'
  /** A larger cluster has no more of them. */
  | 'fixedCount'
  /** Its spec is immutable, or holds what a controller has written. */
  | 'fixedSpec'
  /** Its controller creates pods from a template. */
  | 'workload'
  /** It keeps `spec.replicas` pods, and can be scaled. */
  | 'replicated'
  /** Its pods are replaced when its template changes. */
  | 'rolling'
  /** A pod has a fixed name or node, so its successor waits until it is gone. */
  | 'fixedSlots'
  /** Its pods run to completion. */
  | 'batch'
  /** The scheduler spreads its pods by default (plugins/helper/spread.go `DefaultSelector`). */
  | 'spreads'
  /** A benchmark can wait until its status is ready. */
  | 'awaited';

export interface KindDeclaration {
  readonly kind: string;
  /** Absent for the core group. */
  readonly group?: string;
  /** kubectl's short name. */
  readonly short?: string;
  /** The stored size of a typical object. It applies to objects without a size of their own. */
  readonly bytes: number;
  /** The field that the watch cache indexes. */
  readonly index?: 'spec.nodeName' | 'metadata.name';
  readonly traits: readonly KindTrait[];
}

/** A kind that is acted on names its controller. Null: only other components act on it. */
type Controlled =
  | { readonly controller: ControllerName }
  | { readonly controller: null; readonly traits: readonly Exclude<KindTrait, 'workload'>[] }
  | { readonly traits: readonly Exclude<KindTrait, 'actedOn' | 'workload'>[] };

const RBAC = 'rbac.authorization.k8s.io';

/** By resource. Caches and informers start in this order, so it affects simulated results. */
const KINDS = {
  pods: {
    kind: 'Pod',
    short: 'po',
    bytes: 5000,
    index: 'spec.nodeName',
    controller: null,
    traits: ['declarable', 'actedOn', 'fixedSpec', 'awaited'],
  },
  nodes: {
    kind: 'Node',
    short: 'no',
    bytes: 15_000,
    index: 'metadata.name',
    controller: 'node-lifecycle-controller',
    traits: ['clusterScoped', 'actedOn', 'backed'],
  },
  leases: {
    kind: 'Lease',
    group: 'coordination.k8s.io',
    bytes: 300,
    index: 'metadata.name',
    traits: ['declarable'],
  },
  events: { kind: 'Event', short: 'ev', bytes: 1000, traits: [] },
  namespaces: {
    kind: 'Namespace',
    short: 'ns',
    bytes: 600,
    controller: 'namespace-controller',
    traits: ['clusterScoped', 'declarable', 'actedOn'],
  },
  serviceaccounts: { kind: 'ServiceAccount', short: 'sa', bytes: 500, traits: ['declarable'] },
  configmaps: {
    kind: 'ConfigMap',
    short: 'cm',
    bytes: 2000,
    index: 'metadata.name',
    traits: ['text', 'declarable'],
  },
  secrets: { kind: 'Secret', bytes: 3000, index: 'metadata.name', traits: ['text', 'declarable'] },
  services: {
    kind: 'Service',
    short: 'svc',
    bytes: 1500,
    controller: 'endpoints-controller',
    traits: ['declarable', 'actedOn'],
  },
  endpoints: { kind: 'Endpoints', short: 'ep', bytes: 1000, traits: [] },
  endpointslices: {
    kind: 'EndpointSlice',
    group: 'discovery.k8s.io',
    bytes: 1000,
    controller: 'endpointslice-controller',
    traits: ['actedOn'],
  },
  deployments: {
    kind: 'Deployment',
    group: 'apps',
    short: 'deploy',
    bytes: 3000,
    controller: 'deployment-controller',
    traits: ['declarable', 'actedOn', 'workload', 'replicated', 'rolling', 'awaited'],
  },
  replicasets: {
    kind: 'ReplicaSet',
    group: 'apps',
    short: 'rs',
    bytes: 2500,
    controller: 'replicaset-controller',
    traits: ['declarable', 'actedOn', 'workload', 'replicated', 'spreads', 'awaited'],
  },
  replicationcontrollers: {
    kind: 'ReplicationController',
    short: 'rc',
    bytes: 2500,
    controller: 'replicationcontroller-controller',
    traits: ['actedOn', 'workload', 'replicated', 'spreads'],
  },
  statefulsets: {
    kind: 'StatefulSet',
    group: 'apps',
    short: 'sts',
    bytes: 3000,
    controller: 'statefulset-controller',
    traits: [
      'declarable',
      'actedOn',
      'workload',
      'replicated',
      'rolling',
      'fixedSlots',
      'spreads',
      'awaited',
    ],
  },
  daemonsets: {
    kind: 'DaemonSet',
    group: 'apps',
    short: 'ds',
    bytes: 3000,
    controller: 'daemonset-controller',
    traits: ['declarable', 'actedOn', 'fixedCount', 'workload', 'rolling', 'fixedSlots', 'awaited'],
  },
  jobs: {
    kind: 'Job',
    group: 'batch',
    bytes: 2500,
    controller: 'job-controller',
    traits: ['declarable', 'actedOn', 'workload', 'batch', 'awaited'],
  },
  cronjobs: {
    kind: 'CronJob',
    group: 'batch',
    short: 'cj',
    bytes: 2500,
    controller: 'cronjob-controller',
    traits: ['declarable', 'actedOn', 'workload', 'batch'],
  },
  horizontalpodautoscalers: {
    kind: 'HorizontalPodAutoscaler',
    group: 'autoscaling',
    short: 'hpa',
    bytes: 2000,
    controller: 'horizontal-pod-autoscaler-controller',
    traits: ['declarable', 'actedOn'],
  },
  poddisruptionbudgets: {
    kind: 'PodDisruptionBudget',
    group: 'policy',
    short: 'pdb',
    bytes: 1000,
    controller: 'disruption-controller',
    traits: ['declarable', 'actedOn'],
  },
  priorityclasses: {
    kind: 'PriorityClass',
    group: 'scheduling.k8s.io',
    short: 'pc',
    bytes: 400,
    traits: ['clusterScoped', 'declarable', 'fixedCount'],
  },
  resourcequotas: {
    kind: 'ResourceQuota',
    short: 'quota',
    bytes: 1000,
    controller: 'resourcequota-controller',
    traits: ['declarable', 'actedOn'],
  },
  limitranges: { kind: 'LimitRange', short: 'limits', bytes: 600, traits: ['declarable'] },
  persistentvolumes: {
    kind: 'PersistentVolume',
    short: 'pv',
    bytes: 2000,
    controller: 'persistentvolume-binder-controller',
    traits: ['clusterScoped', 'declarable', 'actedOn', 'fixedSpec'],
  },
  persistentvolumeclaims: {
    kind: 'PersistentVolumeClaim',
    short: 'pvc',
    bytes: 1500,
    controller: 'persistentvolume-binder-controller',
    traits: ['declarable', 'actedOn', 'fixedSpec', 'awaited'],
  },
  storageclasses: {
    kind: 'StorageClass',
    group: 'storage.k8s.io',
    short: 'sc',
    bytes: 600,
    controller: 'persistentvolume-binder-controller',
    traits: ['clusterScoped', 'declarable', 'actedOn', 'fixedCount'],
  },
  volumeattachments: {
    kind: 'VolumeAttachment',
    group: 'storage.k8s.io',
    bytes: 1000,
    controller: 'persistentvolume-attach-detach-controller',
    traits: ['clusterScoped', 'actedOn', 'backed'],
  },
  csinodes: { kind: 'CSINode', group: 'storage.k8s.io', bytes: 600, traits: ['clusterScoped'] },
  csidrivers: { kind: 'CSIDriver', group: 'storage.k8s.io', bytes: 500, traits: ['clusterScoped'] },
  runtimeclasses: {
    kind: 'RuntimeClass',
    group: 'node.k8s.io',
    bytes: 400,
    traits: ['clusterScoped'],
  },
  networkpolicies: {
    kind: 'NetworkPolicy',
    group: 'networking.k8s.io',
    short: 'netpol',
    bytes: 1000,
    traits: ['declarable'],
  },
  ingresses: {
    kind: 'Ingress',
    group: 'networking.k8s.io',
    short: 'ing',
    bytes: 1500,
    traits: ['declarable'],
  },
  certificatesigningrequests: {
    kind: 'CertificateSigningRequest',
    group: 'certificates.k8s.io',
    short: 'csr',
    bytes: 3000,
    traits: ['clusterScoped'],
  },
  resourceclaims: {
    kind: 'ResourceClaim',
    group: 'resource.k8s.io',
    bytes: 1500,
    controller: 'resourceclaim-controller',
    traits: ['actedOn'],
  },
  roles: { kind: 'Role', group: RBAC, bytes: 800, traits: ['declarable'] },
  rolebindings: { kind: 'RoleBinding', group: RBAC, bytes: 600, traits: ['declarable'] },
  clusterroles: {
    kind: 'ClusterRole',
    group: RBAC,
    bytes: 1500,
    traits: ['clusterScoped', 'declarable', 'fixedCount'],
  },
  clusterrolebindings: {
    kind: 'ClusterRoleBinding',
    group: RBAC,
    bytes: 600,
    traits: ['clusterScoped', 'declarable', 'fixedCount'],
  },
  customresources: {
    kind: 'CustomResource',
    group: 'example.com',
    bytes: 2000,
    traits: ['json', 'declarable'],
  },
  customresourcedefinitions: {
    kind: 'CustomResourceDefinition',
    group: 'apiextensions.k8s.io',
    bytes: 22_000,
    traits: ['clusterScoped', 'json', 'declarable', 'fixedCount', 'awaited'],
  },
} as const satisfies Record<string, KindDeclaration & Controlled>;

type Kinds = typeof KINDS;
/** A resource that every cluster has. */
export type BuiltInResource = keyof Kinds;
export type ResourceName = BuiltInResource | CustomResourceName;
export type KindName = Kinds[BuiltInResource]['kind'];

/** The resources that have every trait of the union `T`. */
export type ResourceWith<T extends KindTrait> = {
  [R in BuiltInResource]: [T] extends [Kinds[R]['traits'][number]] ? R : never;
}[BuiltInResource];
export type KindWith<T extends KindTrait> = Kinds[ResourceWith<T>]['kind'];

/** For the default of a switch that needs a case for each kind with the traits. */
export type ResourceWithout<T extends KindTrait> = Exclude<ResourceName, ResourceWith<T>>;
export type KindWithout<T extends KindTrait> = Exclude<KindName, KindWith<T>>;

/** A table that can have any resource, and must have those with the traits. */
export type ByResource<T extends KindTrait, Value> = Readonly<
  Partial<Record<ResourceName, Value>> & Record<ResourceWith<T>, Value>
>;

/** For `list satisfies Covers<...>`: the compiler names each needed kind that the list lacks. */
export type Covers<Needed extends string, Listed> = Record<Exclude<Needed, Listed>, never>;

// `Object.keys` forgets the type of the keys.
export const resourceNames = Object.keys(KINDS) as readonly BuiltInResource[];

export function declarationOf(resource: ResourceName): KindDeclaration {
  if (!resource.includes('.')) return KINDS[resource as BuiltInResource];
  return { ...KINDS.customresources, group: pluralAndGroup(resource)[1] };
}

/** The resources with all of these traits. Keep the result if you need it on a hot path. */
export function resourcesWith<T extends KindTrait>(...traits: T[]): ResourceWith<T>[] {
  return resourceNames.filter((name): name is ResourceWith<T> =>
    traits.every((trait) => declarationOf(name).traits.includes(trait)),
  );
}

export function kindsWith<T extends KindTrait>(...traits: T[]): KindWith<T>[] {
  // The compiler cannot follow the traits through the lookup.
  return resourcesWith(...traits).map((name) => KINDS[name].kind as KindWith<T>);
}

const TRAITS: ReadonlyMap<string, readonly KindTrait[]> = new Map(
  resourceNames.map((name) => [KINDS[name].kind, KINDS[name].traits]),
);

/** False for an unknown kind, so `kind` can come from a manifest. */
export function kindIs<T extends KindTrait>(kind: string, trait: T): kind is KindWith<T> {
  return TRAITS.get(kind)?.includes(trait) ?? false;
}

/** False for an unknown resource, which a custom component can name as an owner. */
export function resourceIs<T extends KindTrait>(
  resource: ResourceName,
  trait: T,
): resource is ResourceWith<T> {
  return declarationOf(resource)?.traits.includes(trait) ?? false;
}
