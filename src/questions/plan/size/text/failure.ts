/** Why `wavetank size` has no confirmed plan, and what to try. */

import { resourceText, thresholdText } from '../../../../output/answer-lines.ts';
import { tryText } from '../../../../output/diagnosis/cause-text.ts';
import { failoverText } from '../../../../output/drills/impact-text.ts';
import { formatCount } from '../../../../output/format.ts';
import { fullClause } from '../../../../output/store-text.ts';
import { isExceeded } from '../../limits/limits.ts';
import type { ManagedPlan } from '../../limits/managed.ts';
import { GIB, OS_GIB } from '../../limits/margin.ts';
import { declineText } from '../../text/declined.ts';
import {
  amountText,
  amountTexts,
  diagnosisText,
  firstRemedy,
  numberText,
  providerName,
} from '../../text/plan-text.ts';
import { runtimeAdvice, runtimeText } from '../../text/runtime.ts';
import { failsAsWritten, type SizeResult } from '../result.ts';

/** The limit of the largest offer that the cluster exceeds. */
function exceededText({ size, plan }: SizeResult): string {
  const { peak, order, isRecoveryBound, runtime } = plan;
  const largest = order
    ? `the largest instance in our table, ${order.instance},`
    : 'the largest size';
  const needs = [
    [peak.cores, size.cores, `vCPUs${isRecoveryBound ? ' to recover from a crash in time' : ''}`],
    [peak.bytes / GIB + OS_GIB, size.memoryGiB, 'GiB'],
  ] as const;
  const exceeded = needs.find(([need, most]) => need > most);
  if (exceeded === undefined && runtime && isExceeded(runtime)) return runtimeText(runtime, size);
  if (exceeded === undefined) return `etcd's disk needs more than ${order?.exceeds}.`;
  const [need, most, unit] = exceeded;
  return `each of ${size.hosts} hosts needs ${numberText(need)} ${unit}, and ${largest} has ${numberText(most)}.`;
}

function exceededTier({ limits: [limit], provider }: ManagedPlan): string {
  const [used, needed, value] = amountTexts(limit);
  const margin = used === needed ? '' : ` (${needed} with margin)`;
  const condition = limit.condition ? ` (${limit.condition})` : '';
  return `${limit.name}: the cluster has ${used}${margin}, and ${providerName(provider)} allows ${value}${condition}.`;
}

export function failureLines(answer: SizeResult): string[] {
  const settings = answer.exceeded.map((limit) => {
    const [value, required] = [limit.value, limit.required].map((one) => amountText(one, limit));
    const { remedy, component, setting } = limit;
    const name = remedy?.real?.[0].place === 'config' ? remedy.setting : `${component} ${setting}`;
    return `${name} is ${value}, and the cluster needs ${required}.`;
  });
  return [...(failsAsWritten(answer) ? settings : []), ...planFailures(answer)];
}

/** What failed, with the diagnosis first. */
function planFailures(answer: SizeResult): string[] {
  const { verdict, managed, plan, declined } = answer;
  if (verdict === 'good') return [];
  if (answer.store?.full?.isPiledUp) return [`${fullClause(answer.store)}.`];
  if (managed?.fit === 'exceeds') return [exceededTier(managed)];
  if (answer.isEstimate && verdict === 'undecided')
    return [
      `the cluster is too large to simulate${declined ? `, and ${declineText(declined)}` : ''}.`,
    ];
  if (plan.fit === 'exceeds') return [exceededText(answer)];
  if (answer.isEstimate) return [];
  const { failovers, missed, missingPods, fullest } = answer;
  const cause = diagnosisText(answer.diagnosis);
  const lines = [
    ...(cause === '' ? [] : [cause]),
    ...failovers.filter(({ outcome }) => outcome !== 'recovered').map(failoverText),
    ...missed.slice(0, 2).map(thresholdText),
    ...(missingPods > 0
      ? [`${formatCount(missingPods)} pods are not created or not scheduled.`]
      : []),
  ];
  const isOpen = cause === '' && fullest !== null && (verdict === 'bad' || lines.length === 0);
  return isOpen ? [...lines, `The fullest resource: ${resourceText(fullest)}.`] : lines;
}

export function tryLines(answer: SizeResult): string[] {
  const { verdict, managed, plan, isEstimate } = answer;
  if (verdict === 'good') return [];
  if (managed?.fit === 'exceeds') return [`${managed.limits[0].reduce}. ${managed.beyond}`];
  if (isEstimate && verdict === 'undecided') return [];
  if (plan.fit === 'exceeds')
    return [plan.runtime ? runtimeAdvice(plan.runtime) : 'split the cluster.'];
  const remedy = answer.isEstimate ? undefined : firstRemedy(answer.diagnosis);
  if (remedy !== undefined) return [tryText(remedy)];
  return verdict === 'undecided' ? ['raise `horizon` or --seeds-max.'] : [];
}
