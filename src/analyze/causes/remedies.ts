/** Gives the proposed causes of a point the remedies that depend on more than one limit. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import type { HealthSignal } from '../runs/health-signal.ts';
import type { Recovery } from '../runs/recovery/types.ts';
import type { PointResults } from '../verdicts/point-results.ts';
import type { Cause } from './cause.ts';
import { failoverRemedies, strandsServer } from './faults/failover.ts';
import { patienceWithNodes } from './faults/tolerance.ts';
import { retentionRemedies, withQuotaLifetime } from './limits/retention.ts';
import { loopBreakers } from './loop-breakers.ts';
import { proposeCauses } from './propose.ts';
import { remediesToTry } from './remedy-order.ts';

function loopCauses(scenario: Scenario, recovery: Recovery | undefined): Cause[] {
  if (recovery?.state !== 'collapsed') return [];
  const [remedy = null, ...alternatives] = loopBreakers(scenario, recovery);
  return [
    { kind: 'loop', name: '', loops: recovery.loops, remedy, alternatives, needsRerun: true },
  ];
}

/** A longer lease slows every later failover, so the ways to another API server come first. */
function withFailover(cause: Cause, faults: readonly Cause[], scenario: Scenario): Cause {
  if (cause.kind !== 'leader-lease' && cause.kind !== 'silent-connection') return cause;
  const first = faults.flatMap((one) =>
    one.kind === 'fault' ? failoverRemedies(one, scenario, true) : [],
  );
  const isStranded = faults.some((one) => one.kind === 'fault' && strandsServer(one, scenario));
  if (first.length === 0 && !isStranded) return cause;
  const [remedy = null, ...alternatives] = [
    ...first,
    ...(isStranded ? [] : remediesToTry([cause])),
  ];
  const path = cause.path.map((one) => (isStranded ? { ...one, remedy: null } : one));
  return { ...cause, path, remedy, alternatives, needsRerun: true };
}

/** A link that delays heartbeats is given, but nodes can be allowed more time. */
function withPatience(cause: Cause, health: readonly HealthSignal[], scenario: Scenario): Cause {
  const isOfLink =
    cause.kind === 'packet-loss' ||
    cause.kind === 'lossy-window' ||
    cause.kind === 'client-latency';
  if (!isOfLink || !health.some(({ reason }) => reason === 'notReady')) return cause;
  return { ...cause, remedy: patienceWithNodes(scenario)[0] ?? null };
}

/** The causes with their remedies. `health` is worst first. */
export function causesOf(
  point: PointResults,
  health: readonly HealthSignal[],
  scenario: Scenario,
  runs: readonly RunResult[],
  recovery?: Recovery,
): Cause[] {
  const { faults, limits } = proposeCauses(point, health, scenario, runs, recovery);
  const remedied = limits.map((cause): Cause => {
    if (cause.kind !== 'etcd-quota')
      return withPatience(withFailover(cause, faults, scenario), health, scenario);
    const larger = remediesToTry([cause]).map((one) => withQuotaLifetime(one, scenario, runs[0]));
    const [remedy = null, ...alternatives] = [
      ...retentionRemedies(point.store, scenario),
      ...larger,
    ];
    return { ...cause, remedy, alternatives };
  });
  // Faults come first, because the rest can follow from them.
  return [...faults, ...loopCauses(scenario, recovery), ...remedied];
}
