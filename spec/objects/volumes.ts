/** Persistent volume rules that the scheduler, controllers and drivers share. */
import { pathOf } from './build.ts';
import type { Pod } from './types.ts';
import type { PersistentVolumeClaim } from './workload-types.ts';

/** Provisioner of a class whose volumes are provisioned statically, such as local disks. */
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** True if a pod mounts anything besides Secrets, ConfigMaps, the downward API and emptyDir. */
export function hasState({ volumes }: Pod['spec']): boolean {
  return volumes.some(({ kind }) => kind === 'persistentVolumeClaim' || kind === 'hostPath');
}

export function mountsClaims({ volumes }: Pod['spec']): boolean {
  return volumes.some(({ kind }) => kind === 'persistentVolumeClaim');
}

/** True if several nodes may use the claim at once. */
export function isShared({ spec }: PersistentVolumeClaim): boolean {
  return spec.accessMode === 'ReadWriteMany' || spec.accessMode === 'ReadOnlyMany';
}

/** Returns the paths of the PersistentVolumeClaims that a pod mounts. */
export function claimPaths({ meta, spec }: Pod): string[] {
  const paths: string[] = [];
  for (const volume of spec.volumes) {
    if (volume.kind === 'persistentVolumeClaim')
      paths.push(pathOf(meta.namespace, volume.claimName));
  }
  return paths;
}

/**
 * Returns a VolumeAttachment name. Kubernetes uses 'csi-' and a hash of driver, volume and node.
 */
export function attachmentName(o: { readonly volume: string; readonly nodeName: string }): string {
  return `csi-${o.volume}-${o.nodeName}`;
}
