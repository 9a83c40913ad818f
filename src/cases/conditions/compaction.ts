/** Repeats a miss without the run's compaction, to show whether that is its cause. */

import type { Diagnosis, PointSummary } from '../../explain/causes/diagnosis.ts';
import { type ConditionResult, NO_DIFFERENCE } from '../../explain/causes/diagnosis.ts';
import type { OtherCase } from '../../explain/causes/other-cases.ts';
import type { Summary } from '../../explain/notes/notes.ts';
import { type Assessed, pointOf, resultLike } from '../../explain/reruns/outcome.ts';
import { compactionMayHarm } from '../../judge/verdicts/compaction.ts';
import { decidingObjection, isMiss, verdictOf } from '../../judge/verdicts/objections.ts';
import { announcing, type Study } from '../../run/study.ts';
import { withoutCompaction } from '../../scenario/resolve/compaction.ts';
import { rerunWith } from './condition.ts';

const IS_THE_CAUSE: ConditionResult = {
  label: 'Compaction',
  when: 'during each compaction',
  set: ['etcd.compactionAt=never'],
  ...NO_DIFFERENCE,
  state: 'is the cause',
};
/** Reruns do not run in parallel, so the other points of a large sweep are not explained. */
const RERUN_POINTS_MAX = 24;

/** A fault has killed the last replica of a component, which fails without a compaction too. */
function isDownByFault({ faults }: Assessed['scenario'], { diagnosis }: PointSummary): boolean {
  const kills = faults.filter(({ action }) => action.kind === 'kill');
  return diagnosis.health.some(
    ({ kind, outage }) =>
      kind === 'processes' && kills.some(({ atNs }) => atNs === outage?.sinceNs),
  );
}

function mayBeTheCause({ scenario, runs, point }: Assessed): boolean {
  return (
    !isDownByFault(scenario, point) &&
    scenario.etcd.compactionAtNs !== undefined &&
    isMiss(verdictOf(point) ?? 'pass') &&
    decidingObjection(point)?.verdict !== 'inconclusive' &&
    compactionMayHarm(scenario, runs[0], point)
  );
}

/** The subject's diagnosis, which names the compaction if the run passes without it. */
export async function withCompactionTried(subject: Assessed, study: Study): Promise<Diagnosis> {
  const diagnosis = subject.point.diagnosis;
  if (!mayBeTheCause(subject)) return diagnosis;
  const without = withoutCompaction(subject.scenario);
  const after = await rerunWith(without, subject, 'without a compaction', study);
  if (after?.point.diagnosis.verdict !== 'pass') return diagnosis;
  const result = resultLike([subject.scenario], without, [after.run], after.point);
  const cases: OtherCase[] = [{ kind: 'compaction', set: IS_THE_CAUSE.set, result }];
  return { ...diagnosis, conditions: [IS_THE_CAUSE], cases };
}

/** Tries that for points that are simulated already. `runsOf` may load the runs. */
export async function explainPoints(
  summary: Summary,
  runsOf: (point: number) => Pick<Assessed, 'scenario' | 'runs'>,
  study: Study,
): Promise<Summary> {
  let rerunPoints = 0;
  const firstFailure = summary.points.find(({ diagnosis }) => diagnosis.verdict === 'fail');
  const points: PointSummary[] = [];
  for (const given of summary.points) {
    const isLaterFailure = given.diagnosis.verdict === 'fail' && given !== firstFailure;
    if (isLaterFailure || rerunPoints >= RERUN_POINTS_MAX) {
      points.push(given);
      continue;
    }
    const { scenario, runs } = runsOf(given.point);
    // A sweep drops the metrics of its summaries.
    const point = given.metrics.length > 0 ? given : pointOf(scenario, runs);
    const counting = announcing(study, () => rerunPoints++);
    const { conditions, cases } = await withCompactionTried({ scenario, runs, point }, counting);
    points.push(
      conditions ? { ...given, diagnosis: { ...given.diagnosis, conditions, cases } } : given,
    );
  }
  return { ...summary, points };
}
