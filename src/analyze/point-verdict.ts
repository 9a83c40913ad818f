/** Judges one simulated point of a capacity or sizing study, and finds why it is inconclusive. */
import { NS_PER_S } from '../../engine/core/index.ts';
import type { RunResult } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import type { CapacityVerdict } from './capacity.ts';
import type { PointSummary } from './summary.ts';
import { MISSING_PODS_MAX } from './warnings.ts';

/** A cluster's slowest regular traffic, the node lease renewal, has a period of 10 s. */
const CLUSTER_PROBE_NS = 10 * NS_PER_S;
const ETCD_PROBE_NS = 2 * NS_PER_S;
const PROBE_SHARE = 1 / 8;

/** Pods that were not created or not scheduled: no latency metric counts them. */
export function missingPods({ pods }: PointSummary): number {
  return pods === undefined ? 0 : pods.notCreated + pods.unscheduled;
}

function lacksPods(summary: PointSummary): boolean {
  const { created = 0, notCreated = 0 } = summary.pods ?? {};
  return missingPods(summary) > MISSING_PODS_MAX * (created + notCreated);
}

export function hasFaults({ faults, randomFaults = [] }: Scenario): boolean {
  return faults.length + randomFaults.length > 0;
}

/** The first process that ran out of memory; '' if none did, or if a fault may be the cause. */
export function oomKilled(scenario: Scenario, runs: readonly RunResult[]): string {
  if (hasFaults(scenario)) return '';
  const events = runs.flatMap(({ metrics }) => metrics.events);
  return events.find(({ kind }) => kind === 'oomKill')?.subject ?? '';
}

export function pointVerdict(summary: PointSummary): CapacityVerdict {
  if (lacksPods(summary)) return 'bad';
  const verdicts = summary.thresholds.map(({ verdict }) => verdict);
  if (verdicts.includes('fail') || verdicts.includes('overloaded')) return 'bad';
  return verdicts.every((verdict) => verdict === 'pass') ? 'good' : 'undecided';
}

/** A queue grows without bound, so a longer run could only be worse. */
export function isOverloaded({ thresholds }: PointSummary): boolean {
  return thresholds.some(({ verdict }) => verdict === 'overloaded');
}

/** True if a threshold is inconclusive because its percentile has too few samples. */
export function lacksSamples({ thresholds }: PointSummary): boolean {
  return thresholds.some(
    ({ verdict, note }) =>
      verdict !== 'pass' && /samples are too few|no samples|no value of/.test(note),
  );
}

/** True if the load is constant and no threshold depends on the length of the run. */
export function isStationary(scenario: Scenario): boolean {
  const { workload, kubernetes, thresholds, warmupNs, horizonNs } = scenario;
  const loads = kubernetes?.load ?? [];
  return (
    !hasFaults(scenario) &&
    thresholds.every(({ window, expect }) => window.text === 'all' && !/^\s*count/.test(expect)) &&
    loads.every((load) => load.kind === 'churn' || (load.kind === 'requests' && !load.stretches)) &&
    [...workload, ...loads].every(
      ({ startNs, stopNs }) => startNs <= warmupNs && stopNs >= horizonNs,
    )
  );
}

/** Horizon of a short probe; null if a probe would not be representative or would save little. */
export function probeHorizonNs(scenario: Scenario): number | null {
  const { warmupNs, horizonNs, kubernetes } = scenario;
  const leastNs = kubernetes === null ? ETCD_PROBE_NS : CLUSTER_PROBE_NS;
  const measuredNs = Math.max(leastNs, (horizonNs - warmupNs) * PROBE_SHARE);
  const probeNs = Math.ceil((warmupNs + measuredNs) / NS_PER_S) * NS_PER_S;
  return isStationary(scenario) && 2 * probeNs <= horizonNs ? probeNs : null;
}
