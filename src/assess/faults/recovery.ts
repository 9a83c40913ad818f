/** Simulates a trigger for as long as it takes to tell whether the cluster recovers. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { hasRecovered } from '../../analyze/runs/recovery/recovery.ts';
import type { Recovery } from '../../analyze/runs/recovery/types.ts';
import { judgeOnce } from '../judge.ts';
import type { Study } from '../study.ts';

/**
 * The first run outlasts the 45 s in which a client notices a dead connection. The second lasts as
 * long as pods tolerate an unreachable node.
 */
export const RECOVERY_WAIT_S = { first: 60, longest: 300 } as const;

export interface RecoveryRun {
  /** Absent if the run has no requests, or if they failed only long after the trigger. */
  readonly recovery?: Recovery;
  /** How long the run went on after the trigger. */
  readonly afterS: number;
}

/** `lasting` returns the scenario that goes on for so many seconds after its trigger. */
export async function runUntilRecovery(
  lasting: (afterS: number) => Scenario,
  label: string,
  study: Study,
): Promise<RecoveryRun> {
  const attempt = async (afterS: number): Promise<RecoveryRun> => {
    const { summary } = await judgeOnce(lasting(afterS), label, study);
    return { recovery: summary.diagnosis.recovery, afterS };
  };
  const first = await attempt(RECOVERY_WAIT_S.first);
  const state = first.recovery?.state;
  const isDecided =
    hasRecovered(first.recovery) || state === 'collapsed' || state === 'failed-before';
  return isDecided ? first : attempt(RECOVERY_WAIT_S.longest);
}
