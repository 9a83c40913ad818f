/**
 * Builds the objects derived from a steady-state cluster's pods: EndpointSlices and Endpoints, the
 * statuses of budgets, quotas and autoscalers, and each namespace's default objects.
 */
import type {
  Deployment,
  EndpointSlice,
  HorizontalPodAutoscaler,
  KubeObject,
  LabelSelector,
  Pod,
  PodDisruptionBudget,
  ResourceQuota,
  Service,
} from '../../../spec/objects/index.ts';
import { LabelIndex } from '../label-index.ts';
import { usageOf } from '../resource-quota.ts';
import { publishedObject } from '../serviceaccount.ts';
import { contentsOf, endpointsBytes, endpointsOf } from '../services/endpoints.ts';
import { endpointOf, sliceOf } from '../services/endpointslice.ts';
import { budgetStatus } from '../workloads/disruption.ts';
import type { SettleOptions } from './settled.ts';

const SYSTEM_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];

interface SettledPods {
  /** Running pods by namespace. */
  readonly podsIn: ReadonlyMap<string, readonly Pod[]>;
  readonly pending: readonly Pod[];
}

export function settledPolicies(
  given: readonly KubeObject[],
  { podsIn, pending }: SettledPods,
  o: SettleOptions,
): KubeObject[] {
  const objects: KubeObject[] = [];
  const deployments = new Map<string, Deployment>();
  const namespaces = new Set(o.namespaces ?? SYSTEM_NAMESPACES);
  for (const object of given) {
    const { meta, resource } = object;
    if (o.namespaces === undefined && meta.namespace !== '') namespaces.add(meta.namespace);
    if (resource === 'deployments') deployments.set(meta.path, object as Deployment);
  }
  const indexes = new Map<string, LabelIndex>();
  const selected = ({ meta }: Service | PodDisruptionBudget, selector: LabelSelector) => {
    const pods = podsIn.get(meta.namespace) ?? [];
    const index = indexes.get(meta.namespace) ?? new LabelIndex(() => pods);
    indexes.set(meta.namespace, index);
    return index.select(selector);
  };
  // The casts are safe, because `resource` determines an object's type.
  for (const object of given) {
    if (object.resource === 'services') {
      const service = object as Service;
      const { selector } = service.spec;
      const pods = selector === null ? null : selected(service, selector);
      objects.push(...settledService(service, pods, o));
    } else if (object.resource === 'poddisruptionbudgets') {
      const budget = object as PodDisruptionBudget;
      objects.push(settledBudget(budget, selected(budget, budget.spec.selector)));
    } else if (object.resource === 'resourcequotas') {
      objects.push(settledQuota(object as ResourceQuota, { podsIn, pending }));
    } else if (object.resource === 'horizontalpodautoscalers') {
      objects.push(settledScaler(object as HorizontalPodAutoscaler, deployments));
    }
  }
  for (const namespace of namespaces) {
    objects.push(publishedObject(o.uids, 0, 'serviceaccounts', namespace));
    objects.push(publishedObject(o.uids, 0, 'configmaps', namespace));
  }
  return objects;
}

/** Returns the service, its slices and its Endpoints. `pods` is null if it has no selector. */
function settledService(
  given: Service,
  pods: readonly Pod[] | null,
  o: SettleOptions,
): KubeObject[] {
  const loadBalancerReady = given.spec.type === 'LoadBalancer';
  const service: Service = { ...given, status: { loadBalancerReady } };
  const objects: KubeObject[] = [service];
  if (pods === null || given.spec.type === 'ExternalName') return objects;
  const endpoints = pods.map(endpointOf).filter((endpoint) => endpoint !== null);
  const step = o.maxEndpointsPerSlice;
  for (let i = 0; i < Math.max(1, endpoints.length); i += step) {
    const slice: EndpointSlice = sliceOf(o.uids, 0, service, endpoints.slice(i, i + step));
    objects.push(slice);
  }
  if (o.endpoints ?? true) {
    const { size, data } = contentsOf(pods);
    objects.push(endpointsOf(o.uids, 0, service, endpointsBytes(size), data));
  }
  return objects;
}

/** Computes a budget's status, taking the running pods as the expected pods. */
function settledBudget(budget: PodDisruptionBudget, pods: readonly Pod[]): PodDisruptionBudget {
  const byOwner = new Map<number, number>();
  const ownerOf = (pod: Pod) => pod.meta.owners[0]?.uid ?? -1;
  for (const pod of pods) byOwner.set(ownerOf(pod), (byOwner.get(ownerOf(pod)) ?? 0) + 1);
  const scaleOf = (pod: Pod) => ({
    uid: ownerOf(pod),
    replicas: byOwner.get(ownerOf(pod)) ?? 0,
  });
  const status = budgetStatus(budget, pods, scaleOf, 0);
  return { ...budget, status };
}

function settledQuota(quota: ResourceQuota, { podsIn, pending }: SettledPods): ResourceQuota {
  const { namespace } = quota.meta;
  const waiting = pending.filter(({ meta }) => meta.namespace === namespace);
  const pods = [...(podsIn.get(namespace) ?? []), ...waiting];
  return { ...quota, used: usageOf(quota, pods, 0) };
}

function settledScaler(
  scaler: HorizontalPodAutoscaler,
  deployments: ReadonlyMap<string, Deployment>,
): HorizontalPodAutoscaler {
  const replicas = deployments.get(scaler.spec.target.path)?.spec.replicas;
  if (replicas === undefined) return scaler;
  return { ...scaler, status: { currentReplicas: replicas, desiredReplicas: replicas } };
}
