/** Default values of objects (kubernetes/pkg/apis core/v1 and batch/v1 defaults.go). */
import { NO_RESOURCES, PENDING } from './build.ts';
import { Meta } from './meta.ts';
import type {
  Affinity,
  ContainerBehaviour,
  NodeConditions,
  ObjectMeta,
  Pod,
  PodSpec,
} from './types.ts';
import type { Job } from './workload-types.ts';

const TERMINATION_GRACE_NS = 30e9;

/** A pod with one container. */
export const PLAIN_POD_SPEC: PodSpec = {
  schedulerName: 'default-scheduler',
  priority: 0,
  preemptionPolicy: 'PreemptLowerPriority',
  requests: NO_RESOURCES,
  containers: [],
  initContainers: [],
  nodeSelector: {},
  affinity: null,
  tolerations: [],
  topologySpread: [],
  volumes: [],
  schedulingGates: [],
  terminationGraceNs: TERMINATION_GRACE_NS,
  restartPolicy: 'Always',
  hostNetwork: false,
  serviceAccount: 'default',
};

export const NO_AFFINITY: Affinity = {
  nodeRequired: null,
  nodePreferred: [],
  podRequired: [],
  podPreferred: [],
  antiRequired: [],
  antiPreferred: [],
};

/** A container that is ready and stops immediately, never exits by itself and uses no resources. */
export const IDLE_BEHAVIOUR: ContainerBehaviour = {
  readyAfterNs: 0,
  runsForNs: Number.POSITIVE_INFINITY,
  exitCode: 0,
  stopsAfterNs: 0,
  cpuUseMilli: 0,
  memoryUseBytes: 0,
};

export const HEALTHY: NodeConditions = {
  ready: 'True',
  memoryPressure: 'False',
  diskPressure: 'False',
  pidPressure: 'False',
  networkUnavailable: 'False',
};

/** The status of a Job that has just been created. */
export const NEW_JOB_STATUS: Job['status'] = {
  active: 0,
  succeeded: 0,
  failed: 0,
  ready: 0,
  finished: '',
  finishedNs: Number.NaN,
};

/** Returns a new pod that is not yet bound or stored. */
export function pendingPod(
  given: ObjectMeta,
  { spec, bytes }: { readonly spec: PodSpec; readonly bytes: number },
): Pod {
  const added = spec.finalizers?.map(({ name }) => name);
  const meta = added ? new Meta(given, { finalizers: [...given.finalizers, ...added] }) : given;
  const status = PENDING;
  return { resource: 'pods', meta, bytes, resourceVersion: 0, spec, nodeName: '', status };
}

/** Requests assumed in scoring for a container that has none (scheduler/util/pod_resources.go). */
export const SCORED_DEFAULTS = { cpuMilli: 100, memoryBytes: 200 * 1024 * 1024 } as const;

/** `revisionHistoryLimit` of a Deployment, and `successfulJobsHistoryLimit` of a CronJob. */
export const DEFAULT_HISTORY = { revisions: 10, jobs: 3 } as const;

/** The API server creates these itself. */
export const SYSTEM_NAMESPACES: readonly string[] = [
  'default',
  'kube-system',
  'kube-public',
  'kube-node-lease',
];
