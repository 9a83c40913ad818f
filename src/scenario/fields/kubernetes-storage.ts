/** Fields of object sets that are about storage: claims, volumes and their classes. */

import * as field from '../schema/field.ts';
import { VOLUMES } from './kind-groups.ts';

export const storageFields = {
  storageClass: field.string({
    description: 'PersistentVolume, PersistentVolumeClaim: its class.',
    default: 'standard',
    kinds: VOLUMES,
  }),
  storage: field.bytes({
    description: 'PersistentVolume: capacity. PersistentVolumeClaim: requested size.',
    default: '10GiB',
    min: '1',
    kinds: VOLUMES,
  }),
  accessMode: field.choice(['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'], {
    description: 'PersistentVolumeClaim: access mode.',
    default: 'ReadWriteOnce',
    kinds: ['PersistentVolumeClaim'],
  }),
  volumeNodeAffinity: field.any({
    description:
      'PersistentVolume: nodes that can use it, as Kubernetes nodeSelectorTerms or ' +
      '`anywhere`. PersistentVolumeClaim: also creates such a volume.',
    example: '[{ matchExpressions: [{ key: rack, operator: In, values: [r1] }] }]',
    kinds: VOLUMES,
  }),
  provisioner: field.string({
    description:
      'StorageClass: the CSI driver that creates and attaches volumes. ' +
      'kubernetes.io/no-provisioner: static volumes that need no attach.',
    default: 'csi.cloud',
    kinds: ['StorageClass'],
  }),
  volumeBindingMode: field.choice(['WaitForFirstConsumer', 'Immediate'], {
    description: 'StorageClass: whether binding waits until the first pod is scheduled.',
    default: 'WaitForFirstConsumer',
    kinds: ['StorageClass'],
  }),
};
