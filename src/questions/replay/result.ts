/** Decides how long a replay continues after its trace, and reports the trace's own results. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { countOf } from '../../../engine/metrics/index.ts';
import type { RateInterval, Scenario } from '../../../spec/scenario/index.ts';
import { API_REQUESTS_METRIC } from '../../analyze/runs/pods.ts';
import type { Trace } from '../../import/replay/types.ts';
import { type Block, lines } from '../../output/answer.ts';
import { formatValue } from '../../output/format.ts';
import type { RunResult } from '../../run/result.ts';

const CALLS = 'wavetank_load_requests';
/** Time for the last pods to start, or for a burst of calls to succeed or time out. */
export const LONG_TAIL_NS = 60e9;
export const SHORT_TAIL_NS = 0.5e9;
/** A log ends in a burst if this last part of it has many calls, at over twice the mean rate. */
const END_NS = 5e9;
const BURST_CALLS_MIN = 50;

function rateIntervalsOf(loads: Trace['loads']): RateInterval[] {
  return loads.flatMap((load) => ('stretches' in load ? (load.stretches ?? []) : []));
}

function callsSince(loads: Trace['loads'], fromNs: number): number {
  return rateIntervalsOf(loads).reduce((sum, { firstNs, lastNs, calls }) => {
    if (lastNs < fromNs) return sum;
    return sum + (firstNs >= fromNs ? calls : (calls * (lastNs - fromNs)) / (lastNs - firstNs));
  }, 0);
}

/** Idle time after the trace lowers every rate and utilization, so it is added only if needed. */
export function needsLongTail({ spanNs, pods, loads }: Trace, scenario: Scenario): boolean {
  const { faults, thresholds, workload, kubernetes, warmupNs } = scenario;
  const hasLaterEvents =
    faults.length > 0 ||
    thresholds.some(({ window }) => window.text !== 'all') ||
    [...workload, ...(kubernetes?.load ?? [])].some(({ startNs }) => startNs > warmupNs);
  const last = callsSince(loads, spanNs - END_NS);
  const isSteady = spanNs > 2 * END_NS && last / END_NS <= (2 * callsSince(loads, 0)) / spanNs;
  return pods.length > 0 || hasLaterEvents || (!isSteady && last >= BURST_CALLS_MIN);
}

/** What became of a trace's requests in one run. */
export interface ReplayOutcome {
  readonly accepted: number;
  /** By status code or error. */
  readonly rejected: readonly { readonly outcome: string; readonly calls: number }[];
  readonly unfinished: number;
  /** Updates that created their object, because the scenario lacks it. */
  readonly createdByUpdates: number;
  /** The rate of all API calls during the trace; null unless the run's rates include idle time. */
  readonly during: { readonly callsPerSecond: number; readonly idleNs: number } | null;
}

function rateDuring(
  { metrics, simulatedNs }: RunResult,
  { spanNs }: Trace,
): ReplayOutcome['during'] {
  const { seriesIntervalNs: stepNs, series, segments } = metrics;
  const { fromNs } = segments[0];
  const idleNs = simulatedNs - fromNs - spanNs;
  if (idleNs < END_NS) return null;
  const [first, last] = [fromNs, fromNs + spanNs].map((ns) => Math.floor(ns / stepNs));
  let sum = 0;
  for (const { name, field, values } of series) {
    if (name !== API_REQUESTS_METRIC || field !== 'rate') continue;
    for (const value of values.slice(first, last + 1)) sum += value || 0;
  }
  return { callsPerSecond: sum / (last + 1 - first), idleNs };
}

export function replayOutcome(result: RunResult, trace: Trace): ReplayOutcome {
  const counters = result.metrics.counters.filter(
    ({ name, labels }) => name === CALLS && /^(replay|audit-)/.test(labels.load ?? ''),
  );
  const accepted = countOf(counters, CALLS, ({ outcome = '' }) => /^[123]/.test(outcome));
  const rejected = [...new Set(counters.map(({ labels }) => labels.outcome ?? ''))]
    .filter((code) => !/^[123]/.test(code))
    .map((code) => ({
      outcome: code,
      calls: countOf(counters, CALLS, ({ outcome }) => outcome === code),
    }));
  const createdByUpdates = countOf(
    counters,
    CALLS,
    ({ load = '', outcome }) => outcome === '201' && /-(update|patch)-/.test(load),
  );
  const unfinished = Math.max(0, callsSince(trace.loads, 0) - countOf(counters, CALLS));
  return { accepted, rejected, unfinished, createdByUpdates, during: rateDuring(result, trace) };
}

/** Describes the outcome, and what became of the trace's pods. */
export function replayLines(found: ReplayOutcome, result: RunResult, trace: Trace): Block {
  const { accepted, unfinished: open, createdByUpdates, during } = found;
  const rejected = found.rejected.reduce((sum, { calls }) => sum + calls, 0);
  const codes = found.rejected.map(({ outcome, calls }) => `${outcome}: ${calls}`);
  const why = rejected === 0 ? '' : ` (${codes.join(', ')})`;
  const counts = result.timeline?.counts;
  const texts = [
    `Replay ${result.replication}: ${accepted} calls accepted, ${rejected} rejected${why}`,
  ];
  if (found.rejected.some(({ outcome }) => outcome === '404')) {
    texts.push(
      '404 does not mean overload: the scenario lacks these objects. Import them and pass ' +
        '--scenario.',
    );
  }
  if (counts !== undefined && counts.created > 0) {
    const { created, unscheduled, deletedEarly, started, failed } = counts;
    const placed = created - unscheduled - deletedEarly;
    texts.push(
      `${created} pods created: ${placed} placed, ${unscheduled} unscheduled, ` +
        `${started} started, ${failed} failed, ${deletedEarly} deleted before they started`,
    );
  }
  if (open > 0) {
    const horizonS = Math.ceil(
      (result.metrics.segments[0].fromNs + trace.spanNs + LONG_TAIL_NS) / NS_PER_S,
    );
    texts.push(`${open} calls had not finished at the end. To wait, add -s horizon=${horizonS}s.`);
  }
  if (createdByUpdates > 0) {
    texts.push(
      `${createdByUpdates} updates were replayed as creations, because the scenario lacks their objects.`,
    );
  }
  if (during !== null) {
    texts.push(
      `API calls during the trace: ${formatValue(during.callsPerSecond, '1/s')}. The averages ` +
        `above include ${Math.round(during.idleNs / NS_PER_S)} s after its end.`,
    );
  }
  return lines(...texts);
}
