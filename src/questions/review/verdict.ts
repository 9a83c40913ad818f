/** The verdict of `review`: the worst of its drills, its faults and the scenario as it is. */

import { hasRecovered, staysDown } from '../../analyze/runs/recovery/recovery.ts';
import { verdictOf } from '../../analyze/verdicts/objections.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import type {
  CostedFault,
  DesignReview,
  ReviewedDrill,
  ReviewFindings,
  ReviewResult,
} from './result.ts';

/** A fault is a single point of failure if this fraction of a service stays down until repair. */
const AWAY = 0.5;

export function isSinglePoint({ fault, cost }: CostedFault): boolean {
  return Boolean(fault.single) && cost.lostAtEnd >= AWAY;
}

export function isFatalDrill({ drill, failover }: ReviewedDrill): boolean {
  return drill.stops !== undefined || (failover !== undefined && failover.outcome !== 'recovered');
}

function designVerdict({ faults, fewer, recoveries }: DesignReview): ReviewResult['verdict'] {
  const fails =
    faults.some(isSinglePoint) ||
    fewer?.steps[0]?.holds === false ||
    recoveries.some(({ recovery }) => staysDown(recovery));
  if (fails) return 'fail';
  const isOpen = faults.length === 0 || recoveries.some(({ recovery }) => !hasRecovered(recovery));
  return isOpen ? 'inconclusive' : 'pass';
}

export function reviewVerdict(found: ReviewFindings): ReviewResult['verdict'] {
  const { asWritten, drills } = found;
  const own = (asWritten && verdictOf(asWritten)) ?? 'pass';
  const ofDrills = drills.some(({ failover }) => failover) ? 'pass' : 'inconclusive';
  const rest = found.hasOnlyDrills ? ofDrills : designVerdict(found);
  if (own === 'fail' || drills.some(isFatalDrill) || rest === 'fail') return 'fail';
  const isOpen = isMiss(own) || drills.some(({ drill }) => drill.obstacle === 'invalid');
  return isOpen ? 'inconclusive' : rest;
}
