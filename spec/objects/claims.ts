/** ResourceClaims that are made for pods (Dynamic Resource Allocation). */
import { metaOf, ownedBy, pathOf, type Uids } from './build.ts';
import type { Pod } from './types.ts';
import type { ResourceClaim } from './workload-types.ts';

const CLAIM_BYTES = 1500;
/** The finalizer that is held while devices are allocated (pkg/apis/resource). */
export const CLAIM_FINALIZER = 'resource.kubernetes.io/delete-protection';

/** Returns the path of a pod's ResourceClaim. In Kubernetes the name has a random suffix. */
export function claimPathOf({ meta }: Pod, deviceClass: string): string {
  return pathOf(meta.namespace, claimName(meta.name, deviceClass));
}

function claimName(pod: string, deviceClass: string): string {
  return `${pod}-${deviceClass.replace(/[^a-z0-9]+/g, '-')}`;
}

/** Creates a ResourceClaim from a pod's template, allocated on `nodeName` or still pending. */
export function claimOf(
  uids: Uids,
  nowNs: number,
  pod: Pod,
  deviceClass: string,
  nodeName = '',
): ResourceClaim {
  return {
    resource: 'resourceclaims',
    meta: metaOf(uids, nowNs, {
      name: claimName(pod.meta.name, deviceClass),
      namespace: pod.meta.namespace,
      owners: [ownedBy(pod)],
      finalizers: nodeName === '' ? [] : [CLAIM_FINALIZER],
    }),
    bytes: CLAIM_BYTES,
    resourceVersion: 0,
    spec: { deviceClass, count: pod.spec.requests.extended[deviceClass] ?? 0 },
    nodeName,
  };
}
