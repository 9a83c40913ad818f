/** Fields that record what an import skipped, assumed or saw only in part. */
import { COMPONENTS, GAP_KINDS } from '../../../spec/scenario/index.ts';
import * as field from '../schema/field.ts';

const objectGroup = {
  name: 'gapObject',
  description: 'A Kubernetes object.',
  fields: {
    kind: field.string({ description: 'Its kind.', default: '', example: 'ClusterQueue' }),
    namespace: field.string({ description: 'Its namespace.', default: '', example: 'shop' }),
    name: field.string({ description: 'Its name.', default: '', example: 'team' }),
  },
};

const fields = {
  kind: field.choice(GAP_KINDS, {
    description:
      'The kind of gap. `trouble`: the real cluster had a fault, which the first line of a run mentions.',
    default: 'other',
  }),
  text: field.string({
    description: 'One sentence: what was skipped, assumed or seen only in part.',
    required: true,
    example: 'Secrets could not be listed.',
  }),
  object: field.optionalGroup(() => objectGroup, { description: 'The object that has the gap.' }),
  field: field.string({ description: 'The field that was left out.', example: 'spec.cohortName' }),
  bias: field.choice(['optimistic', 'pessimistic', 'unknown'], {
    description: 'How results err. `optimistic`: the real cluster does worse.',
    defaultNote: 'unknown',
    example: 'optimistic',
  }),
  affects: field.list(field.choice(COMPONENTS, { description: 'A component.' }), {
    description: 'The components whose CPU and memory use may be too low because of the gap.',
    default: `[${COMPONENTS.join(', ')}]`,
    example: '[kube-apiserver, etcd]',
  }),
};

const description = 'Something that an import skipped, assumed or saw only in part.';

const gapGroup = { name: 'gap', description, fields };
const gap = field.group(() => gapGroup, { description });

export const gaps = field.list(gap, {
  description:
    'What `wavetank import` skipped, assumed or saw only in part. Every answer repeats the ' +
    'gaps, and plans keep the wide margin for the components that they affect. Delete a gap ' +
    'after you have filled it.',
});

export const etcdGaps = field.list(gap, {
  description: 'The same as `kubernetes.gaps`, for an import of etcd alone.',
});
