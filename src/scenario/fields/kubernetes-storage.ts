/** Fields of object sets that are about storage: claims, volumes and their classes. */
import * as field from '../field.ts';

export const storageFields = {
  storageClass: field.string({
    description: 'PersistentVolume, PersistentVolumeClaim: its class.',
    default: 'standard',
  }),
  storage: field.bytes({
    description: 'PersistentVolume, PersistentVolumeClaim: what it holds, or asks for.',
    default: '10GiB',
    min: '1',
  }),
  accessMode: field.choice(['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'], {
    description: 'PersistentVolumeClaim: who may use it at the same time.',
    default: 'ReadWriteOnce',
  }),
  volumeNodeAffinity: field.any({
    description:
      'PersistentVolume: nodes that can use it, as nodeSelectorTerms in the syntax of ' +
      'Kubernetes, or `anywhere`. PersistentVolumeClaim: it comes with such a volume.',
    example: '[{ matchExpressions: [{ key: rack, operator: In, values: [r1] }] }]',
  }),
  provisioner: field.string({
    description:
      'StorageClass: the CSI driver that makes and attaches its volumes; ' +
      'kubernetes.io/no-provisioner: they are there, or not, and need no attaching.',
    default: 'csi.cloud',
  }),
  volumeBindingMode: field.choice(['WaitForFirstConsumer', 'Immediate'], {
    description: 'StorageClass: whether claims wait for the node of their first pod.',
    default: 'WaitForFirstConsumer',
  }),
};
