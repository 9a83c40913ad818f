/** Keeps a claim while a pod uses it (kubernetes pkg/controller/volume/pvcprotection). */
import type { KubeObject, Pod } from './types.ts';

export const PVC_FINALIZER = 'kubernetes.io/pvc-protection';

/** Only a pod that has a node counts. `pods` may include those of other namespaces. */
export function isClaimInUse(
  { meta: { namespace, name } }: KubeObject,
  pods: Iterable<Pod>,
): boolean {
  for (const { meta, nodeName, spec } of pods) {
    if (nodeName === '' || meta.namespace !== namespace) continue;
    if (spec.volumes.some((one) => one.kind === 'persistentVolumeClaim' && one.claimName === name))
      return true;
  }
  return false;
}
