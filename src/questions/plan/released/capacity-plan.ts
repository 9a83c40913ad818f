/** The fields of a `CapacityAnswer` that describe the value to plan for. */

import { drillsOf } from '../../../analyze/drills/drills.ts';
import { GROW_PATH } from '../../../scenario/kubernetes/grow.ts';
import { valueText } from '../../../scenario/syntax/range.ts';
import { hostsOf, type Planned, type TriedPlan } from '../capacity/plan.ts';
import { growsCluster, type Question } from '../capacity/question.ts';
import type { CapacityAnswer } from '../capacity/result.ts';
import type { ConfirmationResult } from '../confirm.ts';
import type { ClusterDemand } from '../demand/demand.ts';
import { withSimulatedPeak } from '../failover.ts';
import { peakOn, type Supply } from '../limits/growth.ts';
import { holds } from '../limits/limits.ts';
import { planTier } from '../limits/managed.ts';
import { marginSummary } from '../limits/margin.ts';

type Fields<Key extends keyof CapacityAnswer> = Pick<CapacityAnswer, Key>;

function useAt(
  demand: ClusterDemand,
  supply: Supply,
  failovers: ConfirmationResult['failovers'] = [],
): Fields<'margin' | 'plan' | 'managed'> {
  const { scenario, headroom, managed } = supply;
  const { steady, peak, needed, likely, ...rest } = peakOn(demand, supply);
  const margins = marginSummary(scenario, demand);
  const recoverySeconds = rest.recoverySeconds(hostsOf(supply).cores);
  const use = { steady, peak: withSimulatedPeak(peak, failovers), needed, likely, headroom };
  return {
    margin: margins.margin,
    plan: { ...use, ...margins, recoverySeconds, failovers },
    managed: managed && planTier(managed, demand, scenario, supply),
  };
}

function ofAttempts(
  { range }: Question,
  { attempts }: TriedPlan,
): Fields<'lowered' | 'isConfirmed'> {
  const failed = attempts.flatMap(({ plan, diagnosis, failovers }) =>
    diagnosis ? { value: valueText(range, plan), diagnosis, drill: failovers?.at(-1)?.fault } : [],
  );
  return { lowered: failed.at(-1), isConfirmed: attempts.at(-1)?.verdict === 'good' };
}

export function planFields(question: Question, planned: Planned): Partial<CapacityAnswer> {
  if (planned.kind === 'none') return {};
  const { range, path } = question;
  const { value, limit, estimate, supply, from } = planned;
  const last = planned.kind === 'tried' ? planned.attempts.at(-1) : undefined;
  const demand = last?.demand ?? estimate?.demandAt(value ?? range.low);
  const { nodes = 0, pods = 0 } = demand ?? {};
  const grow = path === GROW_PATH ? (value ?? 1) : (supply.scenario.kubernetes?.grow ?? 1);
  const atLowEnd = estimate?.growth.limitsAt(estimate.nodesAt(range.low));
  const short =
    value === null
      ? atLowEnd
          ?.filter(({ kind }) => kind === 'cpu' || kind === 'memory')
          .find((one) => !holds(one))
      : undefined;
  const label = limit < range.high ? 'limit' : 'end of the range';
  return {
    ...(demand && useAt(demand, supply, last?.failovers)),
    ...(planned.kind === 'tried' && ofAttempts(question, planned)),
    recommended: value === null ? '' : valueText(range, value),
    ...(short && { lacksMargin: { value: valueText(range, range.low), limit: short } }),
    ...(from !== undefined && { passesFrom: valueText(range, from) }),
    recommendedCluster:
      value && demand && growsCluster(question) ? { nodes, pods, grow } : undefined,
    drills: supply.managed || question.isClockError ? [] : drillsOf(supply.scenario),
    hosts: supply.managed ? undefined : hostsOf(supply),
    isBeyondAdvice: atLowEnd?.some((one) => one.isAdvice && one.demand > one.value) || undefined,
    steps: estimate?.steps(),
    growth: estimate?.growth.curve([
      ...(value === null ? [] : [{ label: 'plan for', nodes }]),
      { label, nodes: estimate.nodesAt(limit), isLimit: limit < range.high },
    ]),
  };
}
