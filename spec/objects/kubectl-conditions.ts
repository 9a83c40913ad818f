/** The conditions of `kubectl wait --for` that the model's objects can answer. */
import type { Deployment, Job, KubeObject, Node, Pod } from './index.ts';
import type { ByResource, ResourceName } from './kinds.ts';
import { isDeploymentAvailable } from './rollout-status.ts';

/** `object` is null if it does not exist. */
export type WaitCondition = (object: KubeObject | null) => boolean;

type Conditions = Readonly<Record<string, (object: KubeObject) => boolean>>;

/** The names are in lower case, because kubectl ignores their case. */
const CONDITIONS: Readonly<Partial<Record<ResourceName, Conditions>>> = {
  pods: {
    ready: (pod) => (pod as Pod).status.ready,
    containersready: (pod) => (pod as Pod).status.ready,
    podscheduled: (pod) => (pod as Pod).nodeName !== '',
  },
  nodes: { ready: (node) => (node as Node).status.conditions.ready === 'True' },
  deployments: { available: (object) => isDeploymentAvailable(object as Deployment) },
  jobs: {
    complete: (job) => (job as Job).status.finished === 'Complete',
    failed: (job) => (job as Job).status.finished === 'Failed',
  },
};

const REPLICAS = ['replicas', 'readyReplicas', 'availableReplicas'];
/** The fields of `status` that the model keeps under their real names. */
const STATUS_FIELDS: ByResource<'declarable' | 'replicated', readonly string[]> = {
  pods: ['phase'],
  persistentvolumeclaims: ['phase'],
  namespaces: ['phase'],
  deployments: [...REPLICAS, 'updatedReplicas'],
  statefulsets: [...REPLICAS, 'updatedReplicas'],
  replicasets: REPLICAS,
  jobs: ['active', 'ready', 'succeeded', 'failed'],
};

/** Claims and namespaces keep their phase at the top level. */
function statusOf(object: KubeObject): Readonly<Record<string, unknown>> {
  return { ...('status' in object ? (object.status as object) : object) };
}

/** Returns the condition, or the reason why it is not modelled. */
export function waitConditionOf(text: string, resource: ResourceName): WaitCondition | string {
  if (text.toLowerCase() === 'delete') return (object) => object === null;
  if (text.toLowerCase() === 'create') return (object) => object !== null;
  const conditions = CONDITIONS[resource] ?? {};
  const [, name, wanted = 'true'] =
    /^condition=(\w+)(?:=(true|false))?$/.exec(text.toLowerCase()) ?? [];
  if (Object.hasOwn(conditions, name)) {
    return (object) => object !== null && String(conditions[name](object)) === wanted;
  }
  const fields = STATUS_FIELDS[resource] ?? [];
  const [, field, value] = /^jsonpath=\{?\.status\.(\w+)\}?=(.+)$/.exec(text) ?? [];
  if (fields.includes(field)) {
    return (object) => object !== null && String(statusOf(object)[field]) === value;
  }
  const known = [
    'create',
    'delete',
    ...Object.keys(conditions).map((one) => `condition=${one}`),
    ...fields.map((one) => `jsonpath={.status.${one}}=VALUE`),
  ];
  return `kubectl wait on ${resource} is modelled with --for=${known.join(', ')}`;
}
