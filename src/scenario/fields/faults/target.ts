/** Defines the field of a fault type that has a single target. */
import * as field from '../../schema/field.ts';

export const verb = (description: string, example = 'etcd/leader') =>
  field.string({ description: `${description}.`, example, names: 'target' });
