/**
 * Finds the causes of one point.
 *
 * It starts from what missed: an outage, then the thresholds, then other ill health and lost work.
 * For each, it looks for an event that stopped the work, and for the limit where the work waited.
 * Utilization is never evidence, because an idle resource can be the busiest one.
 */
import {
  HEALTH_METRIC,
  LOST_SHARE_MAX,
  type Segment,
  WORK_METRIC,
} from '../../../engine/metrics/index.ts';
import { COMPONENTS, type Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/index.ts';
import type { PointSummary } from '../summary.ts';
import { judge } from '../verdicts/expectation.ts';
import type { ThresholdResult } from '../verdicts/thresholds.ts';
import { worstFirst } from '../verdicts/verdict-order.ts';
import { lostShare } from '../verdicts/work.ts';
import type { Cause, UseCause } from './cause.ts';
import { largestUse } from './consumers.ts';
import { faultCauses, isFinal, stopCause } from './event-causes.ts';
import type { Evidence } from './evidence.ts';
import type { HealthSignal } from './health-signal.ts';
import { LIMITS } from './limits.ts';
import { healthEvidence, lostWorkEvidence, selectorOf, thresholdEvidence } from './misses.ts';
import { causesOfEvidence, isAbnormal } from './wait-causes.ts';
import { WaitReader } from './wait-reader.ts';
import { WaitTracer } from './wait-tracer.ts';

const CAUSES_MAX = 4;
/** Later misses rarely have another cause, and each takes time to trace. */
const MISSES_MAX = 4;

interface Miss {
  readonly window?: Segment;
  /** When it began, if that is known without the evidence. */
  readonly sinceNs?: number | null;
  evidence(tracer: WaitTracer): Evidence | null;
}

/** A threshold that is undecided counts if its estimate is beyond the limit. */
function isMissed({ verdict, value, sparse, operator, limit, reason }: ThresholdResult): boolean {
  if (verdict !== 'inconclusive') return verdict === 'fail' || verdict === 'overloaded';
  const estimate = value ?? sparse?.estimate ?? null;
  return (
    reason === 'lost-work' ||
    (estimate !== null && judge(estimate, estimate, operator, limit) === 'fail')
  );
}

function useCause(threshold: ThresholdResult, runs: readonly RunResult[]): UseCause[] {
  const selector = selectorOf(threshold);
  const resource = (['memory', 'cpu'] as const).find((word) => selector.name.includes(word));
  if (resource === undefined) return [];
  const labels = selector.matchers
    .filter(({ operator }) => operator[0] === '=')
    .map(({ value }) => value);
  const name =
    COMPONENTS.find((one) => labels.some((value) => value.includes(one))) ??
    COMPONENTS.find((one) => largestUse(runs, one, resource));
  const found = name && largestUse(runs, name, resource);
  if (!found) return [];
  const { client, use, share } = found;
  return [{ kind: 'use', name, resource, consumer: { client, use }, share, remedy: null }];
}

/** After an event, only an unusual wait is named, and only a queue has a remedy. */
function afterEvent(causes: readonly Cause[]): Cause[] {
  return causes.slice(0, 1).flatMap((cause): Cause[] => {
    if (!('path' in cause) || !isAbnormal(cause) || cause.kind === 'cpu-speed') return [];
    if (LIMITS[cause.kind].nature === 'queue') return [cause];
    return [
      { ...cause, remedy: null, path: cause.path.map((limit) => ({ ...limit, remedy: null })) },
    ];
  });
}

function causesOfMiss(miss: Miss, runs: readonly RunResult[], scenario: Scenario): Cause[] {
  const tracer = new WaitTracer(new WaitReader(runs, miss.window), scenario);
  const stop = stopCause(tracer);
  const evidence = miss.evidence(tracer);
  const sinceNs = (stop !== null && isFinal(stop) ? stop.atNs : miss.sinceNs) ?? null;
  const whenNs = sinceNs === null ? (evidence?.whenNs ?? []) : [sinceNs];
  const faults = faultCauses(runs, scenario, whenNs, tracer.reader.window.toNs);
  if (stop !== null) return [...faults, stop];
  const waits = evidence === null ? [] : causesOfEvidence(tracer, evidence);
  return faults.length === 0 ? waits : [...faults, ...afterEvent(waits)];
}

/** `health` is worst first. */
export function causesOf(
  { thresholds, work = [] }: PointSummary,
  health: readonly HealthSignal[],
  scenario: Scenario,
  runs: readonly RunResult[],
): Cause[] {
  const missed = worstFirst(thresholds).filter(isMissed);
  // Lost work tells more than the latency of the rest.
  const isWork = (threshold: ThresholdResult): number =>
    Number(threshold.verdict === 'fail' && threshold.metric === WORK_METRIC);
  const ofHealth = (state: HealthSignal['state']): Miss[] =>
    health
      .filter((signal) => signal.state === state)
      .map((signal) => ({
        sinceNs: signal.sinceNs,
        evidence: (tracer) => healthEvidence(tracer, signal),
      }));
  const ofThresholds = missed
    // The signals themselves tell more than a threshold on health.
    .filter((one) => selectorOf(one).name !== HEALTH_METRIC && useCause(one, runs).length === 0)
    .sort((a, b) => isWork(b) - isWork(a))
    .map(
      (threshold): Miss => ({
        window: threshold,
        evidence: (tracer) => thresholdEvidence(tracer, threshold),
      }),
    );
  const ofWork = work
    .filter((one) => lostShare(one) > LOST_SHARE_MAX)
    .map((one): Miss => ({ evidence: (tracer) => lostWorkEvidence(tracer, one) }));
  const first = (misses: readonly Miss[]): Cause[] => {
    for (const miss of misses.slice(0, MISSES_MAX)) {
      const found = causesOfMiss(miss, runs, scenario);
      if (found.length > 0) return found;
    }
    return [];
  };
  const uses = missed.flatMap((threshold) => useCause(threshold, runs)).slice(0, 1);
  const leading = [...first(ofHealth('outage')), ...first(ofThresholds), ...uses];
  const all = leading.length > 0 ? leading : first([...ofHealth('degraded'), ...ofWork]);
  const isNew = (cause: Cause, i: number): boolean =>
    all.findIndex(
      ({ kind, name }) => kind === cause.kind && (kind !== 'fault' || name === cause.name),
    ) === i;
  const unique = all.filter(isNew);
  // Faults come first, because the rest can follow from them.
  return [
    ...unique.filter(({ kind }) => kind === 'fault'),
    ...unique.filter(({ kind }) => kind !== 'fault'),
  ].slice(0, CAUSES_MAX);
}
