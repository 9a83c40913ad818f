/** Simulates a drill for as long as it takes to tell whether the cluster survives it. */
import { NS_PER_S } from '../../engine/core/index.ts';
import {
  type Drill,
  type Failover,
  judgeFailover,
  RECOVERY_SECONDS_MAX,
  RECOVERY_WINDOW_NS,
  recoveryThresholds,
} from '../analyze/index.ts';
import type { RunResult } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import type { Study } from './study.ts';

export const DRILL_AT_S = 5;
const WINDOW_S = RECOVERY_WINDOW_NS / NS_PER_S;

export interface DrillOptions {
  /** The scenario with the drill and canaries, whose warm-up ends at `DRILL_AT_S`. */
  lasting(horizonS: number): Scenario;
  /** Whether the offered work must get done again, and not only the API calls. */
  readonly judgesWork: boolean;
  /** The checks must hold for this long at the end of the run. */
  readonly settledS: number;
  /** The time that clients are expected to need to list again. */
  readonly relistS?: number;
  readonly label: string;
}

export interface DrillRun {
  readonly scenario: Scenario;
  readonly run: RunResult;
  readonly failover: Failover;
}

/** The assignment that makes the drill a scenario's only fault. */
export function drillFaults({ kind, fault }: Drill, atS: number): string {
  const fields = Object.entries({ name: kind, at: `${atS}s`, ...fault }).map(
    ([key, value]) =>
      `${key}: ${/^[a-z][\w/-]*$|^\d+s$/.test(`${value}`) ? value : JSON.stringify(value)}`,
  );
  return `faults=[{ ${fields.join(', ')} }]`;
}

/** A run ends soon after the expected recovery, and is repeated in full if that was too early. */
export async function runDrill(
  drill: Drill,
  { lasting, judgesWork, settledS, relistS = 0, label }: DrillOptions,
  study: Study,
): Promise<DrillRun> {
  const attempt = async (seconds: number): Promise<DrillRun> => {
    const timed = lasting(DRILL_AT_S + WINDOW_S * Math.ceil((seconds + settledS) / WINDOW_S));
    const scenario = {
      ...timed,
      thresholds: recoveryThresholds(timed, judgesWork),
      replications: 1,
      seriesIntervalNs: RECOVERY_WINDOW_NS,
    };
    const [[run]] = await study.simulate([scenario], label);
    return { scenario, run, failover: judgeFailover(drill, scenario, run, settledS * NS_PER_S) };
  };
  const longestS = drill.lastsSeconds + RECOVERY_SECONDS_MAX;
  const first = await attempt(Math.min(drill.quietSeconds + relistS, longestS));
  return first.failover.outcome === 'slow' ? attempt(longestS) : first;
}
