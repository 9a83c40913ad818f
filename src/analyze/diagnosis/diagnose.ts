/** Computes the diagnosis of one point. */

import type { RunResult } from '../../run/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { recoveryOf } from '../recovery/recovery.ts';
import type { PointSummary } from '../summary.ts';
import { worstFirst } from '../verdicts/verdict-order.ts';
import { causesOf } from './causes.ts';
import { healthOf } from './health.ts';
import { roomOf } from './room.ts';
import type { Diagnosis } from './types.ts';

export function diagnose(
  summary: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
): Diagnosis {
  const verdict = worstFirst(summary.thresholds)[0]?.verdict ?? null;
  const health = healthOf(runs);
  const recovery = recoveryOf(scenario, runs);
  const causes = causesOf(summary, health, scenario, runs, recovery);
  // A pod that no node could run leaves the control plane's room as it is.
  const hasLimit = causes.some(({ kind, remedy }) => kind !== 'node-capacity' || remedy !== null);
  const hasMissed = verdict === 'fail' || hasLimit;
  const room = hasMissed ? null : roomOf(summary, scenario, runs);
  return { verdict, health, causes, room, ...(recovery && { recovery }) };
}
