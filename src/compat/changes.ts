/** Adapts released calls that have no scenarios, and so cannot use `judgeSides`. */

import { type Effect, effectOn } from '../analyze/advice/effects.ts';
import type { WhatIf } from '../analyze/advice/what-ifs.ts';
import { type Goal, goalChange } from '../analyze/verdicts/goal-changes.ts';
import { metricChanges } from '../analyze/verdicts/metric-changes.ts';
import { workChanges } from '../analyze/verdicts/work-changes.ts';
import type { Answer } from '../output/answer.ts';
import { comparisonAnswer } from '../output/compare/comparison-answer.ts';
import type {
  ChangeRow,
  ComparisonFindings,
  ComparisonOptions,
} from '../output/compare/comparison-details.ts';
import type { RunResult } from '../run/result.ts';
import { STUDY_DEFAULTS } from '../study/defaults.ts';

const { maxChange } = STUDY_DEFAULTS;
const TRENDS = { slower: 'worse', faster: 'better', same: 'same' } as const;

export function effectOf(
  goal: Goal,
  change: WhatIf,
  before: readonly RunResult[],
  after: readonly RunResult[],
): Effect {
  const pairs = before.slice(0, after.length).map((run, i) => ({ before: run, after: after[i] }));
  return effectOn(goalChange(goal, pairs, maxChange), change, workChanges(pairs, maxChange));
}

/** Findings of earlier versions have their changes in three lists. */
function changesOf({ steps = [], diagnosis = [], metrics }: ComparisonFindings): ChangeRow[] {
  const tolerance = { relative: maxChange / 100, absolute: 0 };
  const step = { kind: 'step', tolerance, isRequired: false, isCertain: true } as const;
  const moved = diagnosis.flatMap(({ against, axes, changes }) =>
    changes.map((one): ChangeRow => {
      const isSpare = one.kind === 'health' && one.measure === 'spare';
      const isUp = one.after > one.before;
      return {
        trend: isUp === isSpare ? 'better' : 'worse',
        isCertain: true,
        ...one,
        against,
        axes,
      };
    }),
  );
  return [
    ...steps.map((one) => ({ ...step, trend: TRENDS[one.direction], ...one })),
    ...moved,
    ...metricChanges(metrics, maxChange),
  ].filter(({ trend }) => trend !== 'same');
}

export function anyComparisonAnswer(found: ComparisonFindings, options: ComparisonOptions): Answer {
  return comparisonAnswer({ ...found, changes: found.changes ?? changesOf(found) }, options);
}
