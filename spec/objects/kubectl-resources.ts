/** Resolves the names that kubectl accepts for resources. */
import { isCrdName } from './custom-kinds.ts';
import {
  type Covers,
  declarationOf,
  type ResourceName,
  type ResourceWith,
  resourceNames,
} from './kinds.ts';

/** `kubectl get all`: category "all" of the built-in resources. */
const IN_ALL = [
  'pods',
  'replicationcontrollers',
  'services',
  'daemonsets',
  'deployments',
  'replicasets',
  'statefulsets',
  'horizontalpodautoscalers',
  'cronjobs',
  'jobs',
] as const;
IN_ALL satisfies Covers<ResourceWith<'workload'>, (typeof IN_ALL)[number]>;
const ALL: readonly ResourceName[] = IN_ALL;

/** An optional version and a built-in API group. Other groups may reuse a name such as `nodes`. */
const BUILT_IN = /^(v\d\w*\.?)?(apps|batch|autoscaling|policy|(?!metrics)[a-z.]+\.k8s\.io)?$/;

/** Resolves 'po', 'pod', 'pods', 'Pod', 'pods.v1.' or a CRD's name; null if it is not modelled. */
export function resourceOf(word: string): ResourceName | null {
  const [name, ...group] = word.toLowerCase().split('.');
  if (!BUILT_IN.test(group.join('.'))) {
    return isCrdName(word) && !word.endsWith('metrics.k8s.io') ? word : null;
  }
  for (const resource of resourceNames) {
    const { kind, short } = declarationOf(resource);
    if (name === resource || name === short || name === kind.toLowerCase()) return resource;
  }
  return null;
}

/** Resolves 'pods,svc' or 'all'; null if any of the resources is not modelled. */
export function resourcesOf(word: string): readonly ResourceName[] | null {
  if (word === 'all') return ALL;
  const found = word.split(',').map(resourceOf);
  return found.every((resource) => resource !== null) ? found : null;
}
