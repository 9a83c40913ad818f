/** What scheduler, controllers and drivers agree on about persistent volumes. */
import type { PersistentVolumeClaim } from './workload-types.ts';

/** Provisioner of a class whose volumes somebody has to bring, as local disks. */
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** Several nodes may use it at once. */
export function isShared({ spec }: PersistentVolumeClaim): boolean {
  return spec.accessMode === 'ReadWriteMany' || spec.accessMode === 'ReadOnlyMany';
}
