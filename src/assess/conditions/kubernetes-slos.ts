/** A plan judges a cluster without limits by the Kubernetes SLOs. Health allows a slow one. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { isStationary } from '../../analyze/verdicts/point-verdict.ts';
import { estimateOf, type ThresholdResult } from '../../analyze/verdicts/thresholds.ts';
import { isHealthThreshold, profileThresholds } from '../../scenario/thresholds/slos.ts';
import { impliedSlos, withDecidableStartup } from '../implied-slos.ts';
import { pointOf } from '../outcome.ts';
import type { RunCondition } from './condition.ts';

/** From this share of its limit on, a latency can miss it with another seed. */
const NEAR_LIMIT = 0.6;

/** The runs lack the polls of /readyz and may have few samples, so an open verdict says nothing. */
function isAtRisk(one: ThresholdResult): boolean {
  if (one.verdict === 'fail' || one.verdict === 'overloaded') return true;
  return one.unit === 's' && (estimateOf(one) ?? 0) > NEAR_LIMIT * one.limit;
}

function withSlos(scenario: Scenario): Scenario {
  const thresholds = [...scenario.thresholds, ...profileThresholds(['sig-scalability'], scenario)];
  return withDecidableStartup({ ...scenario, thresholds });
}

export const KUBERNETES_SLOS: RunCondition = {
  variantsOf(scenario) {
    const set = impliedSlos(scenario);
    // A burst or a fault without any threshold asks what happens, and gets no pass.
    const canPass = isStationary(scenario) || scenario.thresholds.some(isHealthThreshold);
    if (set.length === 0 || !canPass) return [];
    const remark = 'It is too slow for the Kubernetes SLOs, which the scenario does not set.';
    return [{ label: 'SLOs', when: 'under the Kubernetes SLOs', remark, set, apply: withSlos }];
  },
  mayMatter({ scenario: given, runs, point: { diagnosis } }) {
    const { health } = diagnosis;
    if (health.some(({ state }) => state !== 'healthy')) return false;
    const scenario = withSlos(given);
    return pointOf(scenario, runs).thresholds.some(isAtRisk);
  },
};
