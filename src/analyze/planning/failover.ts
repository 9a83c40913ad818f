/** Judges whether a cluster survived a fault at the end of its warm-up, and how soon. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { RunResult } from '../../run/index.ts';
import {
  ALL_WORK_DONE,
  componentOfProcess,
  isHealthThreshold,
  type Scenario,
  sloTitle,
  type ThresholdScenario,
} from '../../scenario/index.ts';
import { NO_OVERLOAD } from '../overload.ts';
import { isUpper, readExpectation } from '../verdicts/expectation.ts';
import { evaluateThreshold, figureValues } from '../verdicts/thresholds.ts';

export interface Failover {
  readonly fault: string;
  readonly outcome: 'recovered' | 'slow' | 'OOM kill' | 'crash loop';
  /** The process that was killed, or the last threshold that failed. */
  readonly subject: string;
  /** From the start of the fault to the end of the last window in which a threshold failed. */
  readonly recoverySeconds: number;
  /** The most memory that the processes of one control-plane host used, without mapped files. */
  readonly peakBytes: number;
}

export const RECOVERY_WINDOW_NS = 15 * NS_PER_S;
/** A leader exits when it loses its lease, which can happen once for each restarted server. */
const EXITS_MAX = 3;
/** Disables overload detection, because queues are expected to grow during the fault. */
const API_CALLS = { metric: 'rest_client_requests_total', expect: 'availability >= 90%' };

export function isLatencyLimit(threshold: ThresholdScenario): boolean {
  const { duration, operator } = readExpectation(threshold.expect);
  return duration && isUpper(operator) && !isHealthThreshold(threshold);
}

/** The latency and availability thresholds, and the offered work, in consecutive windows. */
export function recoveryThresholds({
  thresholds,
  warmupNs,
  horizonNs,
}: Scenario): ThresholdScenario[] {
  const own = thresholds.filter(
    (one) =>
      one.metric !== ALL_WORK_DONE.metric &&
      (isLatencyLimit(one) || readExpectation(one.expect).statistic === 'availability'),
  );
  return Array.from({ length: (horizonNs - warmupNs) / RECOVERY_WINDOW_NS }, (_, i) => {
    const [fromNs, toNs] = [i, i + 1].map((edge) => warmupNs + edge * RECOVERY_WINDOW_NS);
    const window = { text: `${fromNs / NS_PER_S}s..${toNs / NS_PER_S}s`, fromNs, toNs };
    return [...own, ALL_WORK_DONE, API_CALLS].map((threshold) => ({ ...threshold, window }));
  }).flat();
}

/** The run must have `recoveryThresholds`. None may fail in its last `settledNs`. */
export function judgeFailover(
  fault: string,
  scenario: Scenario,
  run: RunResult,
  settledNs: number,
): Failover {
  const { thresholds, hosts, warmupNs, horizonNs } = scenario;
  const failed = thresholds
    .filter((threshold) => evaluateThreshold(threshold, [run], NO_OVERLOAD).verdict === 'fail')
    .at(-1);
  const backNs = failed?.window.toNs ?? warmupNs;
  const peaks = hosts.map(({ name }) => {
    const selector = `wavetank_host_memory_used_bytes{memory=${JSON.stringify(`${name}/memory`)}}`;
    return figureValues(selector, 'max', [run]).values[0] ?? 0;
  });
  const found = {
    fault,
    recoverySeconds: (backNs - warmupNs) / NS_PER_S,
    peakBytes: Math.max(...peaks),
  };
  const events = run.metrics.events.filter(
    ({ subject }) => componentOfProcess(subject) !== undefined,
  );
  const killed = events.find(({ kind }) => kind === 'oomKill');
  if (killed !== undefined) return { ...found, outcome: 'OOM kill', subject: killed.subject };
  const count = (kind: string, subject: string): number =>
    events.filter((event) => event.kind === kind && event.subject === subject).length;
  const looping = events.find(
    ({ subject }) => count('apiserverKilled', subject) > 1 || count('exit', subject) > EXITS_MAX,
  );
  if (looping !== undefined) return { ...found, outcome: 'crash loop', subject: looping.subject };
  const outcome = backNs <= horizonNs - settledNs ? 'recovered' : 'slow';
  return { ...found, outcome, subject: sloTitle(failed?.metric ?? '') };
}
