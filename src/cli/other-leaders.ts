/** Shows how an answer depends on the etcd leader when the members differ. */
import { figureValues, REQUEST_METRIC, summarize } from '../analyze/index.ts';
import { formatValue } from '../output/index.ts';
import {
  leaderWarnings,
  MODEL_REVISION,
  otherLeaders,
  type RunResult,
  VERSION,
  withLeader,
} from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import type { ExecuteOptions } from './execute.ts';
import { EXIT } from './exit-codes.ts';
import type { Io } from './io.ts';
import { simulatePoints } from './workbench/result-set.ts';

const API_SERVER_METRIC = 'etcd_request_duration_seconds';

/** The result with one member as the leader. */
export interface LeaderPlacement {
  readonly leader: string;
  readonly exitStatus: number;
  readonly text: string;
}

function placementOf(scenario: Scenario, runs: readonly RunResult[]): LeaderPlacement {
  const { etcd, kubernetes, thresholds } = scenario;
  const metric = kubernetes === null ? REQUEST_METRIC : API_SERVER_METRIC;
  const parts = ['p50', 'p99'].flatMap((word) => {
    const { pooled } = figureValues(metric, word, runs);
    return pooled === null ? [] : [`${word} ${formatValue(pooled, 's')}`];
  });
  const { exitStatus } = summarize(
    runs.map((run) => ({ ...run, point: 0 })),
    [{ scenario }],
    { version: VERSION, modelRevision: MODEL_REVISION },
  );
  const bad = exitStatus === EXIT.inconclusive ? 'are inconclusive' : 'FAIL';
  const verdict =
    thresholds.length === 0 ? '' : `; thresholds ${exitStatus === EXIT.good ? 'pass' : bad}`;
  const latency = parts.length === 0 ? 'too few successes' : `etcd latency ${parts.join(', ')}`;
  const leader = etcd.members[etcd.firstLeader ?? 0].name;
  return { leader, exitStatus, text: `If ${leader} leads: ${latency}${verdict}.` };
}

/** Simulates the other leader placements. That of `runs` comes first. */
export async function leaderPlacements(
  scenario: Scenario,
  runs: readonly RunResult[],
  { jobs, executor }: Pick<ExecuteOptions, 'jobs' | 'executor'>,
  signal: AbortSignal,
  io: Io,
): Promise<LeaderPlacement[]> {
  const others = otherLeaders(scenario).map((leader) => withLeader(scenario, leader));
  if (others.length === 0) return [];
  const more = await simulatePoints(others, { jobs, executor, label: 'other leaders' }, signal, io);
  if (more === null) return [];
  return [placementOf(scenario, runs), ...others.map((one, i) => placementOf(one, more[i]))];
}

/** Warns that another etcd leader may give other results. Slow commands try only one leader. */
export function warnOfOtherLeaders(scenario: Scenario, io: Io): void {
  for (const { message, hint } of leaderWarnings(scenario))
    io.err(`wavetank: ${message} ${hint}\n`);
}
