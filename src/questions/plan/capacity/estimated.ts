/** Builds the released `CapacityAnswer` from the planner's result. */

import { NS_PER_S } from '../../../../engine/core/index.ts';
import { quantile, splitStalls } from '../../../../engine/dist/index.ts';
import { memberDisks } from '../../../scenario/resolve/disks.ts';
import { valueText } from '../../../scenario/syntax/range.ts';
import { MANAGED_NOTE, when } from '../cautions.ts';
import { isDecline } from '../demand/declines.ts';
import { demandOf } from '../demand/demand.ts';
import { ESTIMATE_ERROR } from '../demand/error.ts';
import { growthAfter } from '../demand/scale-load.ts';
import { peakOn } from '../limits/growth.ts';
import { asHeadroom, configuredLimits, holds } from '../limits/limits.ts';
import { planFields } from '../released/capacity-plan.ts';
import { storeFields } from '../released/capacity-store.ts';
import { declineText } from '../text/declined.ts';
import type { CapacityResult, EstimatedCapacity, SearchedCapacity } from './ask.ts';
import type { CapacityEstimate } from './estimate.ts';
import { peakIn } from './plan.ts';
import { growsCluster, type Question } from './question.ts';
import type { CapacityAnswer } from './result.ts';
import { described, notesAt } from './searched.ts';
import type { CapacityStudy } from './study.ts';

const TIER_ASSUMED = 'This is the smallest tier that holds the cluster today. --tier names yours.';
const THROTTLED =
  'A component throttled by --kube-api-qps can fall behind well below the estimated limit.';

/** '' below the range. */
function textIn({ range }: Question, value: number | null): string {
  return value === null || value < range.low ? '' : valueText(range, Math.min(range.high, value));
}

function estimateField(
  question: Question,
  { limit, growth }: CapacityEstimate,
): NonNullable<CapacityAnswer['estimate']> {
  return {
    value: textIn(question, limit),
    fromNodes: [growth.model.small.nodes, growth.model.large.nodes],
  };
}

function estimatedAnswer(
  question: Question,
  { estimate, isTierAssumed }: EstimatedCapacity,
): CapacityAnswer {
  const { path, range, also, scenarioAt } = question;
  const { limit, unthrottled, growth } = estimate;
  const { supply } = growth;
  const text = (value: number | null): string => textIn(question, value);
  const value = Math.max(range.low, Math.min(range.high, limit));
  const [good, bad] = [limit < range.low ? null : value, value < range.high ? value : null];
  const demand = estimate.demandAt(value);
  const limits = growth.limitsAt(demand.nodes);
  const headroom = asHeadroom(limits, 'demand');
  const nearest = [...limits].sort((a, b) => b.required / b.value - a.required / a.value);
  const firsts = nearest.filter(
    (one) => one.kind === 'published' || nearest.find(({ kind }) => kind === one.kind) === one,
  );
  const failing = firsts.filter(({ kind }) => kind !== 'disk');
  const [bottleneck, next = ''] = failing.map(({ kind, name }) => `${name} (${kind})`);
  const interval = supply.managed ? undefined : estimate.intervalAround({ good, bad });
  const sampled = interval?.limits.map((one) => one.good ?? -1) ?? [];
  const [low, high] = [Math.min, Math.max].map((end) =>
    text(sampled.length ? end(...sampled) : null),
  );
  const ends = { good: text(good), bad: text(bad), low, high, samples: sampled.length };
  const peak = peakOn(demand, supply);
  const settings = supply.managed ? [] : configuredLimits(demand, peak, supply.scenario);
  const scenario = scenarioAt(value);
  const notes = notesAt(
    question,
    scenario,
    when(unthrottled < value && !supply.managed, THROTTLED),
    { headroom },
  );
  const assumed = when(isTierAssumed, TIER_ASSUMED);
  return {
    row: { also, path, ...ends, bottleneck, next, decidedBy: '' },
    verdict: good === null ? 'bad' : 'good',
    descending: false,
    undecided: 0,
    ends: [],
    missingPods: 0,
    margins: [],
    decidedBy: null,
    headroom,
    causes: peak.causes,
    forecast: peak.forecast,
    isEstimate: true,
    bottlenecks: failing.flatMap((one) => asHeadroom([one], 'demand')),
    cluster: { nodes: demand.nodes, pods: demand.pods, grow: scenario.kubernetes?.grow ?? 1 },
    thenGrownBy: growthAfter(path, scenario),
    samplesWithout: sampled.filter((one) => one < 0).length,
    estimate: estimateField(question, estimate),
    limits: settings.filter((one) => !holds(one)),
    throttledAbove: unthrottled < value ? valueText(range, unthrottled) : undefined,
    warnings: [...notes.warnings, ...assumed],
    cautions: [...notes.cautions, ...assumed, ...when(supply.managed, MANAGED_NOTE)],
  };
}

function searchedAnswer(question: Question, result: SearchedCapacity): CapacityAnswer {
  const { searched, interval, estimate, supply, ignoredProvider } = result;
  const { good, bad } = searched.capacity;
  const ran = described(question, searched, interval);
  const ignored = when(
    ignoredProvider,
    `The scenario's hosts were used: ${ignoredProvider}'s limits apply only to growth.`,
  );
  const at = searched.judged.get(good ?? bad ?? Number.NaN);
  const settings = at && configuredLimits(demandOf(at), peakIn(at, supply), at.scenario);
  const found = {
    ...ran,
    limits: settings?.filter((one) => !holds(one)),
    cautions: [...ignored, ...ran.cautions],
    warnings: [...ignored, ...ran.warnings],
  };
  if (isDecline(estimate))
    return { ...found, declined: growsCluster(question) ? declineText(estimate) : undefined };
  const error = Math.abs(Math.min(question.range.high, estimate.limit) / (good ?? Number.NaN) - 1);
  const agrees = error <= question.tolerance + ESTIMATE_ERROR.memory;
  return { ...found, estimate: { ...estimateField(question, estimate), agrees } };
}

function fitAtStart(
  { range }: Question,
  { plan }: CapacityResult,
  { verdict, lowered, row }: CapacityAnswer,
): CapacityAnswer['fit'] {
  if (verdict === 'bad') return 'exceeds';
  if (plan.kind === 'none') return undefined;
  const { value, descending, estimate } = plan;
  if (value !== null && (descending ? value <= range.high : value >= range.low)) return 'fits';
  // A failed run is more than a lack of headroom, and a range without a failure shows no limit.
  return lowered || (value !== null && !estimate && row.bad === '') ? undefined : 'tight';
}

function fsyncOf({ range, scenarioAt }: Question, result: CapacityResult): CapacityAnswer['fsync'] {
  const { good, bad } = result.kind === 'searched' ? result.searched.capacity : {};
  const planned = result.plan.kind === 'none' ? null : result.plan.value;
  const value = Math.max(range.low, planned ?? good ?? bad ?? range.low);
  const [{ fsync }] = memberDisks(scenarioAt(value), 'walDisk');
  const { body } = splitStalls(fsync);
  const [medianSeconds, p99Seconds] = [0.5, 0.99].map((rank) => quantile(body, rank) / NS_PER_S);
  return { p99Seconds, medianSeconds };
}

export function releasedCapacity(
  question: Question,
  { result, ladder, conditions, recovery }: CapacityStudy,
): CapacityAnswer {
  const found =
    result.kind === 'estimate'
      ? estimatedAnswer(question, result)
      : searchedAnswer(question, result);
  const whole = { ...found, ...planFields(question, result.plan) };
  return {
    ...whole,
    ...storeFields(question, result),
    fit: fitAtStart(question, result, whole),
    ...(question.contents && { contents: question.contents }),
    ...(question.isFsyncP99 && { fsync: fsyncOf(question, result) }),
    ...(ladder && { ladder }),
    ...(conditions && { conditions }),
    ...(recovery && { recovery }),
    ...(recovery?.good === '' && { verdict: 'bad' }),
  };
}
