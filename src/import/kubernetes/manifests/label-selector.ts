/** Reads label selectors. */
import type { LabelSelector } from 'kubernetes-types/meta/v1.js';
import { type SelectorRequirement, selectorOf } from '../../../../spec/objects/index.ts';
import type { Read, TableFor } from '../../reader/rules.ts';
import { choice, text, texts } from '../../reader/values.ts';

export const LABEL_SELECTOR = {
  matchLabels: texts,
  matchExpressions: [
    { key: text, operator: choice('In', 'NotIn', 'Exists', 'DoesNotExist'), values: [text] },
  ],
} satisfies TableFor<LabelSelector>;

export type SelectorManifest = Read<typeof LABEL_SELECTOR>;

export function requirementsOf({
  matchLabels = {},
  matchExpressions = [],
}: SelectorManifest = {}): SelectorRequirement[] {
  return [
    ...selectorOf(matchLabels).requirements,
    ...matchExpressions.map(({ key = '', operator = 'In', values = [] }) => ({
      key,
      operator,
      values,
    })),
  ];
}

/** A label that no pod has. It makes a Service without a selector match no pods. */
export const SELECTS_NOTHING_LABEL = 'wavetank/none';
export const SELECTS_NOTHING = { [SELECTS_NOTHING_LABEL]: 'none' };
