/** Custom resources that an operator acts on, and those of JobSet and Kueue. */
import type { CustomKind } from './custom-kinds.ts';
import type { KubeObject, ResourceList } from './types.ts';
import type { Job } from './workload-types.ts';

export interface OperatedStatus {
  readonly observedGeneration: number;
  /** Ready: the operator has done all that the spec asks for. A JobSet is then complete. */
  readonly state: 'Progressing' | 'Ready' | 'Failed';
  /** Stands for the rest of the status. It is written again when this text changes. */
  readonly summary: string;
}

export interface OperatedObject extends KubeObject {
  /** Absent before the first reconcile. */
  readonly status?: OperatedStatus;
}

export const JOB_SET = {
  resource: 'jobsets.jobset.x-k8s.io',
  kind: 'JobSet',
  namespaced: true,
} as const satisfies CustomKind;

export interface JobSet extends OperatedObject {
  readonly spec: {
    readonly jobs: number;
    readonly job: Job['spec'];
    readonly maxRestarts: number;
    readonly suspend: boolean;
  };
  /** `status.restarts`. */
  readonly restarts: number;
}

/** False for the objects that a `requests` load creates, which have no spec. */
export function isJobSet(object: KubeObject | null | undefined): object is JobSet {
  return object?.resource === JOB_SET.resource && 'spec' in object;
}

/** On the Jobs and pods of a JobSet. */
export const LABEL_JOB_SET = 'jobset.sigs.k8s.io/jobset-name';
export const LABEL_ATTEMPT = 'jobset.sigs.k8s.io/restart-attempt';
/** Kueue's webhook suspends a Job or JobSet with this label. */
export const LABEL_QUEUE = 'kueue.x-k8s.io/queue-name';
/** Stands for a pod's `spec.schedulingGroup`: the name of its PodGroup. */
export const LABEL_POD_GROUP = 'wavetank/pod-group';

export const KUEUE_KINDS = {
  workload: { resource: 'workloads.kueue.x-k8s.io', kind: 'Workload', namespaced: true },
  clusterQueue: {
    resource: 'clusterqueues.kueue.x-k8s.io',
    kind: 'ClusterQueue',
    namespaced: false,
  },
  localQueue: { resource: 'localqueues.kueue.x-k8s.io', kind: 'LocalQueue', namespaced: true },
} as const satisfies Record<string, CustomKind>;

/** Kueue's record of one Job or JobSet. */
export interface QueuedWorkload extends KubeObject {
  readonly queue: string;
  readonly priority: number;
  readonly pods: number;
  /** Those of one pod. */
  readonly requests: ResourceList;
  /** '' until the first attempt to admit it. */
  readonly admission: '' | 'Pending' | 'Admitted' | 'Finished';
  /** The condition PodsReady; absent until it is first written. */
  readonly podsReady?: boolean;
  /** Pods whose quota is free again. */
  readonly reclaimable: number;
}
