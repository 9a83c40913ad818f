/** What differs between the runs of a scenario and its runs under a condition. */
import type { ConditionEffect } from '../analyze/causes/conditions.ts';
import { isWorkMissed } from '../analyze/runs/work.ts';
import { hasFaults } from '../analyze/verdicts/point-verdict.ts';
import { isMiss } from '../analyze/verdicts/verdict-order.ts';
import { isHealthThreshold } from '../scenario/thresholds/slos.ts';
import type { RunCondition } from './conditions/condition.ts';
import { passedIfFarBelow } from './few-samples.ts';
import type { Assessed } from './outcome.ts';

function stateOf(
  found: Omit<ConditionEffect, 'state'>,
  isCured: boolean,
): ConditionEffect['state'] {
  const missed = found.thresholds.filter(({ verdict }) => isMiss(verdict));
  const isRefuted = missed.some(({ verdict }) => verdict !== 'inconclusive');
  if (isRefuted || found.health.length > 0 || found.lostWork) return 'fails';
  if (missed.length > 0) return 'may fail';
  if (isCured) return 'passes';
  return found.elections ? 'is slower' : 'holds';
}

export function effectOf(
  before: Assessed,
  after: Assessed,
  condition: RunCondition,
): ConditionEffect {
  const thresholds = after.point.thresholds.filter((one, i) => {
    const { verdict = 'pass' } = before.point.thresholds[i] ?? {};
    // One run can be inconclusive only because the others are missing.
    const isNoise = one.verdict === 'inconclusive' && condition.needsOneRun;
    const isChance =
      passedIfFarBelow(one).verdict === 'pass' || (one.sparse?.missesByChance && !one.unfinished);
    if (verdict === 'pass' && isChance) return false;
    const hasTurned =
      isMiss(one.verdict) !== isMiss(verdict) || (one.verdict === 'fail' && verdict !== 'fail');
    return hasTurned && !isNoise;
  });
  const [illBefore, illAfter] = [before, after].map(({ point }) =>
    point.diagnosis.health.filter(({ state }) => state !== 'healthy'),
  );
  const health = illAfter.filter(({ kind }) => !illBefore.some((one) => one.kind === kind));
  const [lostBefore, lostAfter] = [before, after].map(({ point }) =>
    point.work?.find(isWorkMissed),
  );
  const elections = { before: before.point.leaderChanges, after: after.point.leaderChanges };
  // Any change of timing can turn the outcome of a fault, so one more election then says nothing.
  const electionsByChance = hasFaults(before.scenario) ? 1 : 0;
  const found = {
    thresholds: thresholds.filter((one) => health.length === 0 || !isHealthThreshold(one)),
    health,
    durations: [],
    ...(lostAfter && !lostBefore && { lostWork: lostAfter }),
    ...(elections.after > elections.before + electionsByChance && { elections }),
  };
  const isCured = thresholds.length > 0 && after.point.diagnosis.verdict === 'pass';
  return { ...found, state: stateOf(found, isCured) };
}
