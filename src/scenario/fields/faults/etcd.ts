/** Fields of etcd maintenance operations. */
import * as field from '../../schema/field.ts';
import { verb } from './target.ts';

export const etcdVerbs = {
  fillQuota: field.ratio({
    description:
      'Fill the store with other keys of 10KB, up to this fraction of the backend quota.',
    min: '0',
    max: '2',
    example: '100%',
  }),
  compact: field.integer({
    description: 'Compact, like `etcdctl compact`, and keep this many revisions.',
    min: '0',
    example: '1000',
  }),
  defrag: verb('Defragment, like `etcdctl defrag`', 'etcd/0'),
  disarm: field.boolean({
    description: 'Clear the NOSPACE alarm, like `etcdctl alarm disarm`.',
    example: 'true',
  }),
  snapshotSave: verb('Save a snapshot, like `etcdctl snapshot save`', 'etcd/0'),
  moveLeader: field.string({
    description: 'Transfer leadership to this member, like `etcdctl move-leader`.',
    example: 'etcd/1',
  }),
  addMember: field.string({
    description: 'Add and start a member with this name, like `etcdctl member add`.',
    example: 'etcd/3',
  }),
  promoteMember: field.string({
    description: 'Promote a learner to a voter, like `etcdctl member promote`.',
    example: 'etcd/3',
  }),
  removeMember: field.string({
    description: 'Remove a member, like `etcdctl member remove`.',
    example: 'etcd/2',
  }),
};

export const etcdOptions = {
  superseded: field.boolean({
    description:
      'Fill with old revisions, such as those of a frequently updated ConfigMap. Compaction ' +
      'frees them.',
    default: 'false',
    only: ['fillQuota'],
  }),
  learner: field.boolean({
    description: 'Add it as a learner first.',
    default: 'false',
    flag: 'etcdctl member add --learner',
    only: ['addMember', 'replaceMember'],
  }),
};
