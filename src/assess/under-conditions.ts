/** Repeats the runs of a point under a condition, and records what that changes. */
import { type ConditionResult, NO_DIFFERENCE } from '../analyze/causes/conditions.ts';
import type { Diagnosis, PointSummary } from '../analyze/causes/diagnosis.ts';
import type { Summary } from '../analyze/notes/notes.ts';
import { planRuns } from '../run/plan.ts';
import type { RunResult } from '../run/result.ts';
import { EVENTS } from './budgets.ts';
import { COMPACTION } from './conditions/compaction.ts';
import type { RunCondition, RunVariant } from './conditions/condition.ts';
import { KUBERNETES_SLOS } from './conditions/kubernetes-slos.ts';
import { effectOf } from './differences.ts';
import { type Assessed, pointOf } from './outcome.ts';
import { hasEnoughSeeds, seedSteps, withEnoughSeeds } from './seeds.ts';
import { announcing, rerun, type Study } from './study.ts';

/** They explain a verdict, and leave it as it is. */
const EXPLANATIONS: readonly RunCondition[] = [COMPACTION, KUBERNETES_SLOS];
/** A collapse has more events than a recovery, because of its retries. */
const EVENTS_TIMES = 5;
/** A condition can bring a scenario near a limit, where it needs as many seeds as `auto` has. */
const SEEDS_NEAR_LIMIT = 5;
/** Reruns do not run in parallel, so the other points of a large sweep are not explained. */
const RERUN_POINTS_MAX = 24;

/** Null if a run did not finish. */
function runsUnder(
  variant: RunVariant,
  { needsOneRun }: RunCondition,
  before: Assessed,
  study: Study,
): Promise<Assessed | null> {
  const scenario = variant.apply(before.scenario);
  const eventsMax = Math.max(EVENTS.cluster, EVENTS_TIMES * before.runs[0].eventCount);
  // Unless the scenario itself is decided, another seed can fail without the condition too.
  const further = hasEnoughSeeds(before)
    ? planRuns([{ ...scenario, replications: SEEDS_NEAR_LIMIT }])
    : [];
  const replications = [...before.runs, ...further.slice(before.runs.length)];
  const label = variant.isRelief ? `${variant.label}, left out` : variant.when;
  const runs: RunResult[] = [];
  const attempt = async (seeds: number): Promise<Assessed | null> => {
    for (const of of replications.slice(runs.length, seeds)) {
      const run = await rerun(study, { scenario, of, label, eventsMax });
      if (run === null) return null;
      runs.push(run);
    }
    return { scenario, runs, point: pointOf(scenario, runs) };
  };
  const steps = needsOneRun || variant.isRelief ? [1] : seedSteps(1, replications.length);
  return withEnoughSeeds(steps, attempt, (after) => after === null || hasEnoughSeeds(after));
}

interface TriedVariant {
  readonly result: ConditionResult;
  readonly after: Assessed | null;
}

async function tryVariant(
  subject: Assessed,
  condition: RunCondition,
  variant: RunVariant,
  study: Study,
): Promise<TriedVariant> {
  const { apply: _, axes: __, isRelief, ...wording } = variant;
  const withoutRuns = (state: ConditionResult['state']): TriedVariant => ({
    result: { ...wording, ...NO_DIFFERENCE, state },
    after: null,
  });
  if (!condition.mayMatter(subject, variant)) return withoutRuns('needless');
  if (condition.isAffordable?.(subject) === false)
    return withoutRuns(isRelief ? 'needless' : 'not tried');
  const after = await runsUnder(variant, condition, subject, study);
  if (isRelief)
    return withoutRuns(after?.point.diagnosis?.verdict === 'pass' ? 'is the cause' : 'needless');
  if (after === null) return withoutRuns('unfinished');
  return { result: { ...wording, ...effectOf(subject, after, condition) }, after };
}

/** The subject's diagnosis, with what one condition does. */
export async function underCondition(
  subject: Assessed,
  condition: RunCondition,
  study: Study,
): Promise<Diagnosis> {
  let diagnosis = subject.point.diagnosis;
  for (const variant of condition.variantsOf(subject.scenario)) {
    const { result, after } = await tryVariant(subject, condition, variant, study);
    if (condition.record) diagnosis = { ...diagnosis, ...condition.record(result, subject, after) };
    else if (result.state !== 'needless')
      diagnosis = { ...diagnosis, conditions: [...(diagnosis.conditions ?? []), result] };
  }
  return diagnosis;
}

export async function underConditions(subject: Assessed, study: Study): Promise<Diagnosis> {
  let { point } = subject;
  for (const condition of EXPLANATIONS)
    point = { ...point, diagnosis: await underCondition({ ...subject, point }, condition, study) };
  return point.diagnosis;
}

/** Adds the explanations to points that are simulated already. `runsOf` may load the runs. */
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
    const { conditions } = await underConditions({ scenario, runs, point }, counting);
    points.push(conditions ? { ...given, diagnosis: { ...given.diagnosis, conditions } } : given);
  }
  return { ...summary, points };
}
