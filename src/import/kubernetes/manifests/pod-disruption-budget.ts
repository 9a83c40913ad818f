/** Reads a PodDisruptionBudget. */

import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.js';
import { type TableFor, unread } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { countOrPercent } from '../../reader/values.ts';
import { LABEL_SELECTOR, SELECTS_NOTHING } from './label-selector.ts';
import { ANY_OBJECT } from './metadata.ts';
import type { ObjectContent } from './readers.ts';

const BUDGET = {
  ...ANY_OBJECT,
  spec: {
    selector: LABEL_SELECTOR,
    minAvailable: countOrPercent,
    maxUnavailable: countOrPercent,
    unhealthyPodEvictionPolicy: unread('IfHealthyBudget'),
  },
} satisfies TableFor<PodDisruptionBudget>;

export function readBudget(source: ObjectSource): ObjectContent {
  const reading = source.read(BUDGET);
  const { selector = { matchLabels: SELECTS_NOTHING }, ...fields } = reading.value.spec ?? {};
  return { reading, fields, selector };
}
