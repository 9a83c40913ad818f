/** What a pod adds to the use of a ResourceQuota (pkg/quota/v1/evaluator/core/pods.go). */
import { addResources, NO_RESOURCES } from './build.ts';
import type { PodSpec, ResourceList } from './types.ts';
import type { ResourceQuota } from './workload-types.ts';

/** The sum over the containers, or the limit of an init container if that is larger. */
function limitsOf({ containers, initContainers }: PodSpec): ResourceList {
  const peak = (resource: 'cpuMilli' | 'memoryBytes'): number =>
    Math.max(
      containers.reduce((sum, { limits }) => sum + (limits?.[resource] ?? 0), 0),
      ...initContainers.map(({ limits }) => limits?.[resource] ?? 0),
    );
  return { ...NO_RESOURCES, cpuMilli: peak('cpuMilli'), memoryBytes: peak('memoryBytes') };
}

/** Limits are added up only for a quota that counts them. */
export function usedWith(used: ResourceQuota['used'], spec: PodSpec): ResourceQuota['used'] {
  const pods = used.pods + 1;
  const requests = addResources(used.requests, spec.requests);
  if (used.limits === undefined) return { ...used, pods, requests };
  return { ...used, pods, requests, limits: addResources(used.limits, limitsOf(spec)) };
}

export function unusedQuota(hardLimits: ResourceQuota['hardLimits']): ResourceQuota['used'] {
  return { pods: 0, requests: NO_RESOURCES, ...(hardLimits && { limits: NO_RESOURCES }) };
}
