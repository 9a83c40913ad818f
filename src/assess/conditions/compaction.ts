/** Repeats a miss without the run's compaction, to show whether that is its cause. */
import { compactionMayHarm } from '../../analyze/verdicts/compaction.ts';
import { decidingObjection, verdictOf } from '../../analyze/verdicts/objections.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { withoutCompaction } from '../../scenario/resolve/compaction.ts';
import type { RunCondition, RunVariant } from './condition.ts';

const LEFT_OUT: RunVariant = {
  label: 'Compaction',
  when: 'during each compaction',
  set: ['etcd.compactionAt=never'],
  isRelief: true,
  apply: withoutCompaction,
};

export const COMPACTION: RunCondition = {
  variantsOf: ({ etcd }) => (etcd.compactionAtNs === undefined ? [] : [LEFT_OUT]),
  mayMatter: ({ scenario, runs, point }) =>
    isMiss(verdictOf(point) ?? 'pass') &&
    decidingObjection(point)?.verdict !== 'inconclusive' &&
    compactionMayHarm(scenario, runs[0], point),
};
