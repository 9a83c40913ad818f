/** The verdict of `review`: the worst of its drills, its faults and the scenario as it is. */

import type { FaultCost } from '../../analyze/figures/fault-cost.ts';
import { hasRecovered, staysDown } from '../../analyze/runs/recovery/recovery.ts';
import type { Recovery } from '../../analyze/runs/recovery/types.ts';
import { type JudgedResults, verdictOf } from '../../analyze/verdicts/objections.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import type { ReviewFault } from './faults.ts';
import type { ReviewedDrill } from './result.ts';

export type ReviewVerdict = 'pass' | 'fail' | 'inconclusive';

interface CostOfFault {
  readonly fault: ReviewFault;
  readonly cost: FaultCost;
}

interface ReviewFacts {
  readonly asWritten?: JudgedResults;
  readonly drills?: readonly ReviewedDrill[];
  readonly hasOnlyDrills?: true;
  readonly faults: readonly CostOfFault[];
  readonly fewer: { readonly steps: readonly { readonly holds: boolean }[] } | null;
  readonly recoveries?: readonly { readonly recovery: Recovery }[];
}

/** A fault is a single point of failure if this fraction of a service stays down until repair. */
const AWAY = 0.5;

export function isSinglePoint({ fault, cost }: CostOfFault): boolean {
  return Boolean(fault.single) && cost.lostAtEnd >= AWAY;
}

export function isFatalDrill({ drill, failover }: ReviewedDrill): boolean {
  return drill.stops !== undefined || (failover !== undefined && failover.outcome !== 'recovered');
}

export function reviewVerdict(facts: ReviewFacts): ReviewVerdict {
  const { asWritten, drills = [], hasOnlyDrills, faults, fewer, recoveries = [] } = facts;
  const own = (asWritten && verdictOf(asWritten)) ?? 'pass';
  const fails =
    own === 'fail' ||
    drills.some(isFatalDrill) ||
    faults.some(isSinglePoint) ||
    fewer?.steps[0]?.holds === false ||
    recoveries.some(({ recovery }) => staysDown(recovery));
  if (fails) return 'fail';
  const isJudged = hasOnlyDrills ? drills.some(({ failover }) => failover) : faults.length > 0;
  const isOpen =
    isMiss(own) ||
    drills.some(({ drill }) => drill.obstacle === 'invalid') ||
    recoveries.some(({ recovery }) => !hasRecovered(recovery));
  return isJudged && !isOpen ? 'pass' : 'inconclusive';
}
