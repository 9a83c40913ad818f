/** The fields of a WorkloadPriorityClass of Kueue. */

import { inert } from '../../reader/rules.ts';
import { integer } from '../../reader/values.ts';
import { ANY_OBJECT } from './metadata.ts';

export const WORKLOAD_PRIORITY_CLASS = { ...ANY_OBJECT, value: integer, description: inert };
