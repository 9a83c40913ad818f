/** Fields of object sets that tell their controllers when to go on, to wait and to give up. */
import * as field from '../field.ts';

/** The API has them as int32. */
const INT32 = { min: '0', max: '2147483647' } as const;

export const controllerFields = {
  minReadySeconds: field.integer({
    description: 'A new pod counts as available, and a rollout goes on, when it is ready so long.',
    default: '0',
    ...INT32,
  }),
  paused: field.boolean({
    description: 'Deployment: it is scaled, but not rolled out; a new one gets no pods.',
    default: 'false',
  }),
  progressDeadlineSeconds: field.integer({
    description:
      'Deployment: a rollout that has made no progress for so long when the run ends is the ' +
      'warning `stuck-rollout`. As in a cluster, nothing is rolled back.',
    default: '600',
    ...INT32,
    min: '1',
  }),
  partition: field.integer({
    description: 'StatefulSet: pods with a lower ordinal keep their template in a rollout.',
    default: '0',
    ...INT32,
  }),
  completionMode: field.choice(['NonIndexed', 'Indexed'], {
    description: 'Job: whether any pods must succeed, or one for each index.',
    default: 'NonIndexed',
  }),
  backoffLimit: field.integer({
    description: 'Job: pods that may fail before it does.',
    default: '6',
    ...INT32,
  }),
  activeDeadlineSeconds: field.integer({
    description: 'Job: so long after its creation it fails, and its pods are deleted.',
    defaultNote: 'never',
    example: '600',
    ...INT32,
  }),
  ttlSecondsAfterFinished: field.integer({
    description: 'Job: so long after its end it is deleted, with its pods.',
    defaultNote: 'never',
    example: '100',
    ...INT32,
  }),
  suspend: field.boolean({ description: 'CronJob: it makes no jobs.', default: 'false' }),
};
