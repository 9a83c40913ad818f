/**
 * Converts the selectors of disruption budgets. A scenario selects only by labels, so
 * `matchExpressions` become labels that select the same pods in the dump, if such labels exist.
 */

import { type Labels, matches, selectorOf } from '../../../spec/objects/index.ts';
import {
  requirementsOf,
  SELECTS_NOTHING,
  type SelectorManifest,
} from '../kubernetes/manifests/label-selector.ts';
import type { OtherObject } from '../kubernetes/other-objects.ts';
import type { ImportTally } from '../kubernetes/tally.ts';
import type { ImportedWorkload } from '../kubernetes/workloads.ts';
import type { WorkloadIndex } from './workload-index.ts';

export function withLabelsAsSelectors(
  others: readonly OtherObject[],
  index: WorkloadIndex,
  tally: ImportTally,
): readonly OtherObject[] {
  return others.flatMap((other) => {
    if (other.kind !== 'PodDisruptionBudget') return [other];
    const { name, namespace, reading, fields } = other;
    const having = (labels: Labels): ImportedWorkload[] => [...index.having(namespace, labels)];
    const selector = labelsFor(other.selector ?? {}, having);
    // In a scenario, an empty selector would select the workload with the budget's name.
    const isAnother =
      selector !== null &&
      Object.keys(selector).length === 0 &&
      having({}).some((root) => root.name === name);
    if (selector !== null && !isAnother) return [{ ...other, fields: { selector, ...fields } }];
    const reason = 'a budget whose pods cannot be distinguished by labels';
    tally.reject(reading, reason);
    return [];
  });
}

/** Returns matchLabels that select the same pods as the selector, or null if none do. */
function labelsFor(
  { matchLabels, matchExpressions }: SelectorManifest,
  having: (labels: Labels) => ImportedWorkload[],
): Labels | null {
  const wanted = { ...matchLabels };
  const requirements = requirementsOf({ matchExpressions });
  const others = requirements.filter(({ key, operator, values }) => {
    const isLabel =
      operator === 'In' && values.length === 1 && (wanted[key] ?? values[0]) === values[0];
    if (isLabel) wanted[key] = values[0];
    return !isLabel;
  });
  if (others.length === 0 && Object.keys(wanted).length > 0) return wanted;
  const all = { requirements: [...selectorOf(wanted).requirements, ...others] };
  const covered = having(wanted)
    .map(({ labels }) => labels)
    .filter((labels) => matches(all, labels));
  if (covered.length === 0) return SELECTS_NOTHING;
  const common = Object.fromEntries(
    Object.entries(covered[0]).filter(([key, value]) =>
      covered.every((labels) => labels[key] === value),
    ),
  );
  return having(common).length === covered.length ? common : null;
}
