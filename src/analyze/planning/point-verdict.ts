/** Judges one simulated point of a capacity or sizing study, and finds why it is inconclusive. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import { runsThroughout } from '../../../spec/objects/index.ts';
import type { RunResult } from '../../run/index.ts';
import { ALL_STEPS_DONE, ALL_WORK_DONE, type Scenario } from '../../scenario/index.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { MISSING_PODS_MAX } from '../notes/run-notes.ts';
import type { PointSummary } from '../summary.ts';
import { evaluateThreshold } from '../verdicts/thresholds.ts';
import { isMiss } from '../verdicts/verdict-order.ts';
import { WHOLE_RUN } from '../verdicts/window.ts';
import { offeredWork, type WorkSummary } from '../verdicts/work.ts';

export type CapacityVerdict = 'good' | 'bad' | 'undecided';

/** A cluster's slowest regular traffic, the node lease renewal, has a period of 10 s. */
const CLUSTER_PROBE_NS = 10 * NS_PER_S;
const ETCD_PROBE_NS = 2 * NS_PER_S;
const PROBE_SHARE = 1 / 8;
/** The default --kube-api-burst. A smaller backlog of pod creations is normal. */
const BURST_PODS = 30;

function podWork({ work = [] }: PointSummary): WorkSummary | undefined {
  return work.find(({ kind }) => kind === 'pods');
}

/** Pods of the load that are not created yet, or that fit on no node. */
export function missingPods(summary: PointSummary): number {
  const { neverAttempted = 0, pending = 0, unschedulable = 0 } = podWork(summary) ?? {};
  const backlog = Math.min(summary.pods?.notCreated ?? 0, neverAttempted + pending);
  return unschedulable + (backlog > BURST_PODS ? backlog : neverAttempted);
}

/** Whether too many pods are missing. They cause no load, so such a run must not pass. */
function lacksPods(summary: PointSummary): boolean {
  const pods = podWork(summary);
  return pods !== undefined && missingPods(summary) > MISSING_PODS_MAX * offeredWork(pods);
}

/**
 * The pods that wait to be created, less those that may wait, as a share of the offered pods. It
 * crosses 0 near the load at which a backlog fails a run. Undefined without a backlog.
 */
export function excessBacklog(
  summary: PointSummary,
  { warmupNs, horizonNs }: Scenario,
): number | undefined {
  const [pods, waiting] = [podWork(summary), summary.pods?.notCreated];
  if (pods === undefined || !waiting) return undefined;
  const offered = offeredWork(pods);
  const notYetDue = WORK_DEADLINE_NS / (horizonNs - warmupNs);
  return waiting / offered - Math.min(notYetDue, Math.max(MISSING_PODS_MAX, BURST_PODS / offered));
}

/** Applies the planner's stricter rules on work, and diagnoses again if they find a failure. */
export function withRequiredWork(
  given: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
): PointSummary {
  const summary = withWorkThreshold(given, scenario, runs);
  if (summary === given && !lacksPods(given)) return given;
  const work = summary.work?.map((one) =>
    one.kind === 'pods' ? { ...one, neverAttempted: missingPods(summary) } : one,
  );
  return { ...summary, diagnosis: diagnose({ ...summary, work }, scenario, runs) };
}

/**
 * Adds a failed threshold if the offered work is not done. A scenario with its own limit on lost
 * work keeps that limit, and one with faults is judged only in the windows of its thresholds.
 */
function withWorkThreshold(
  summary: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
): PointSummary {
  const { thresholds, warmupNs, horizonNs } = scenario;
  const limited = thresholds.filter(
    ({ metric, expect }) => /^\s*availability/.test(expect) && metric !== ALL_STEPS_DONE.metric,
  );
  if (limited.some(({ metric }) => metric.startsWith(ALL_WORK_DONE.metric))) return summary;
  const metric = `${ALL_WORK_DONE.metric}${limited.length > 0 ? '{kind!~"requests|polls"}' : ''}`;
  const windows = hasFaults(scenario)
    ? thresholds.map(({ window }) => window)
    : [{ text: WHOLE_RUN, fromNs: warmupNs, toNs: horizonNs }];
  const miss = windows
    .map((window) =>
      evaluateThreshold({ ...ALL_WORK_DONE, metric, window }, runs, summary.overload),
    )
    .find(({ verdict }) => verdict === 'fail' || verdict === 'overloaded');
  return miss === undefined ? summary : { ...summary, thresholds: [...summary.thresholds, miss] };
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
  return verdicts.some(isMiss) ? 'undecided' : 'good';
}

/** Whether a queue grows without bound, in which case a longer run could only be worse. */
export function isOverloaded({ thresholds }: PointSummary): boolean {
  return thresholds.some(({ verdict, growing }) => verdict === 'overloaded' || growing);
}

/** True if a threshold is inconclusive because its percentile has too few samples. */
export function lacksSamples({ thresholds }: PointSummary): boolean {
  return thresholds.some(
    ({ verdict, reason }) =>
      isMiss(verdict) && (reason === 'few-samples' || reason === 'no-samples'),
  );
}

/** True if the load is constant and no threshold depends on the length of the run. */
export function isStationary(scenario: Scenario): boolean {
  const { workload, kubernetes, thresholds, warmupNs, horizonNs } = scenario;
  const loads = kubernetes?.load ?? [];
  return (
    !hasFaults(scenario) &&
    thresholds.every(({ window, expect }) => window.text === 'all' && !/^\s*count/.test(expect)) &&
    loads.every(
      (load) =>
        ['churn', 'rollouts', 'watches'].includes(load.kind) ||
        (load.kind === 'requests' && !load.stretches),
    ) &&
    (kubernetes?.agents ?? []).every(({ start }) => start === undefined) &&
    [...workload, ...loads].every((load) => runsThroughout(load, warmupNs, horizonNs))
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
