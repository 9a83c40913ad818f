/** Conditions that need a further run: a longer one, and one on slower CPUs. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { processOf } from '../../../models/machine/index.ts';
import { componentOfProcess, type Scenario } from '../../../spec/scenario/index.ts';
import { onSlowerCpusText } from '../../explain/causes/diagnosis.ts';
import type { Assessed, Outcome } from '../../explain/reruns/outcome.ts';
import { isUpper } from '../../judge/runs/expectation.ts';
import { hasRecovered } from '../../judge/runs/recovery/recovery.ts';
import type { Recovery } from '../../judge/runs/recovery/types.ts';
import { verdictOf } from '../../judge/verdicts/objections.ts';
import { isStationary } from '../../judge/verdicts/point-verdict.ts';
import type { ThresholdResult } from '../../judge/verdicts/thresholds.ts';
import { EVENTS } from '../../run/budgets.ts';
import type { RunResult } from '../../run/result.ts';
import type { Study } from '../../run/study.ts';
import { wholeRun } from '../../scenario/derived/open-ended.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import { isSaturated } from '../study/seeds.ts';
import { type RunVariant, rerunWith } from './condition.ts';

const TIMES = 5;
/** With an exponential tail, the maximum of n samples grows like ln n. */
const NARROW_SHARE = 0.5;

function isRisingMaximum(threshold: ThresholdResult): boolean {
  const { statistic, operator, unit, value, limit } = threshold;
  const isLatency = unit === 's' && isUpper(operator) && !isHealthThreshold(threshold);
  return isLatency && statistic === 'max' && (value ?? 0) >= NARROW_SHARE * limit;
}

/** Fixes the warm-up and horizon of a fault-free scenario, and its threshold windows to match. */
export function withTimes(given: Scenario, warmupNs: number, horizonNs: number): Scenario {
  const { longestNs: _, ...scenario } = given;
  const window = wholeRun({ warmupNs, horizonNs });
  const thresholds = scenario.thresholds.map((threshold) => ({ ...threshold, window }));
  const lasting = <T extends { readonly stopNs: number }>(load: T): T =>
    load.stopNs < scenario.horizonNs
      ? load
      : { ...load, stopNs: load.stopNs === Infinity ? Infinity : horizonNs };
  const workload = scenario.workload.map(lasting);
  const cluster = scenario.kubernetes;
  const kubernetes = cluster && { ...cluster, load: cluster.load.map(lasting) };
  return { ...scenario, warmupNs, horizonNs, thresholds, workload, kubernetes };
}

/** Undefined unless the scenario is steady, and a longer run is cheap. */
export function longerRun({ scenario, runs }: Assessed): RunVariant | undefined {
  if (!isStationary(scenario) || TIMES * runs[0].eventCount > EVENTS.cheap) return undefined;
  const horizonNs = TIMES * scenario.horizonNs;
  return {
    when: `in a run ${TIMES} times as long`,
    set: [`horizon=${horizonNs / NS_PER_S}s`],
    apply: (one) => withTimes(one, one.warmupNs, horizonNs),
  };
}

export function mayFailLater(subject: Assessed): boolean {
  const { point, scenario } = subject;
  if (verdictOf(point) !== 'pass') return false;
  const fillsEtcd =
    (point.store?.full?.seconds ?? Infinity) * NS_PER_S < TIMES * scenario.horizonNs;
  return point.thresholds.some(isRisingMaximum) || fillsEtcd || isSaturated(subject);
}

// Tests whether a recovery depends on the model's CPU costs. Close to a collapse, a few percent of
// CPU speed decide the outcome, which is far less than the error of those costs.

/** The error of the highest request rate that a server can serve (docs/accuracy.md). */
export const CPU_COST_FACTOR = 1.5;
/**
 * A warning uses less. The limit of recovery falls about with the square of the CPU speed, so the
 * whole error would also warn at half that limit (validation/overload/README.md).
 */
export const WARNING_FACTOR = 1.3;
/** If no CPU is used more than this, slower ones cannot sustain an overload either. */
const UTILIZATION_MIN = 0.05;
/** Nor can they harm requests that were unharmed, if CPU use never peaked above this. */
const PEAK_MIN = 1 / 2;
/** A shorter peak, as of a compaction, delays requests by less than a second on such CPUs. */
const PEAK_NS = 3 * NS_PER_S;

/** By default, all CPU costs are at the pessimistic end of their error. */
export function onSlowerCpus(scenario: Scenario, factor = CPU_COST_FACTOR): Scenario {
  const hosts = scenario.hosts.map((host) => ({
    ...host,
    cpuSpeed: (host.cpuSpeed ?? 1) / factor,
  }));
  return { ...scenario, hosts };
}

function utilizationOf({ metrics }: RunResult, kind: 'cpu' | 'go-runtime'): number {
  const own = metrics.resources.filter(({ limit }) => limit?.kind === kind);
  return Math.max(0, ...own.map(({ utilization }) => utilization));
}

/** CPUs can idle during an outage, so their use is compared with the time outside it. */
function usesCpus(run: RunResult): boolean {
  const outageNs = Math.max(0, ...run.health.map(({ outage }) => outage?.durationNs ?? 0));
  return utilizationOf(run, 'cpu') >= UTILIZATION_MIN * (1 - outageNs / run.simulatedNs);
}

function highestMean(values: Float64Array, rows: number): number {
  let highest = 0;
  for (let from = 0; from < values.length; from++) {
    const sum = values.subarray(from, from + rows).reduce((all, one) => all + (one || 0), 0);
    highest = Math.max(highest, sum / rows);
  }
  return highest;
}

/**
 * The highest share of a host's cores, of a CPU quota or of the serial part of Go's runtime, if all
 * processes peaked at once. That part is taken to peak as the CPU time of an API server does.
 */
function peakCpuShare(scenario: Scenario, run: RunResult): number {
  const { metrics } = run;
  const shares: number[] = [];
  const coresOn = new Map<string, number>();
  for (const { name, field, labels, values } of metrics.series) {
    if (name !== 'process_cpu_seconds_total' || field !== 'rate') continue;
    const process = processOf(scenario, labels.instance);
    if (process === undefined) continue;
    const peak = highestMean(values, Math.ceil(PEAK_NS / metrics.seriesIntervalNs));
    coresOn.set(process.host, (coresOn.get(process.host) ?? 0) + peak);
    shares.push(peak / process.cpuQuotaCores);
    if (componentOfProcess(labels.instance) === 'kube-apiserver' && peak > 0)
      shares.push((utilizationOf(run, 'go-runtime') * peak) / highestMean(values, values.length));
  }
  if (shares.length === 0) return Infinity;
  const ofHosts = scenario.hosts.map(({ name, cores }) => (coresOn.get(name) ?? 0) / cores);
  return Math.max(...shares, ...ofHosts);
}

function dependsOnCpu(scenario: Scenario, run: RunResult, { state }: Recovery): boolean {
  return usesCpus(run) && (state !== 'unharmed' || peakCpuShare(scenario, run) >= PEAK_MIN);
}

/** Undefined unless the runs recover, and slower CPUs could change that. Null if unfinished. */
export async function rerunOnSlowerCpus(
  subject: Assessed,
  study: Study,
): Promise<Outcome | null | undefined> {
  const { scenario, runs, point } = subject;
  const { recovery } = point.diagnosis;
  if (!recovery || !hasRecovered(recovery) || !dependsOnCpu(scenario, runs[0], recovery))
    return undefined;
  const slower = onSlowerCpus(scenario, WARNING_FACTOR);
  return rerunWith(slower, subject, onSlowerCpusText(WARNING_FACTOR), study);
}

export async function recoveryOnSlowerCpus(
  subject: Assessed,
  study: Study,
): Promise<Recovery['onSlowerCpus']> {
  const after = await rerunOnSlowerCpus(subject, study);
  if (after === undefined) return undefined;
  return { factor: WARNING_FACTOR, outcome: after?.point.diagnosis.recovery ?? null };
}
