/** A scenario with a benchmark is open-ended: its run ends when the benchmark does. */
import { NS_PER_DAY, NS_PER_S } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';

export const OPEN_HORIZON_NS = NS_PER_DAY;
const NOMINAL_NS = 60 * NS_PER_S;

/** Whether the horizon is only an upper limit. */
export function isOpenEnded({ kubernetes }: Pick<Scenario, 'kubernetes'>): boolean {
  return kubernetes?.load.some(({ kind }) => kind === 'benchmark') ?? false;
}

/** The length of the run, for estimates that are made before it. */
export function nominalHorizonNs(scenario: Pick<Scenario, 'kubernetes' | 'horizonNs'>): number {
  return Math.min(scenario.horizonNs, isOpenEnded(scenario) ? NOMINAL_NS : Infinity);
}

/** Lowers the horizon and the thresholds' windows to the end of the longest run, for analysis. */
export function asRun(
  scenario: Scenario,
  runs: readonly { readonly simulatedNs: number }[],
): Scenario {
  const horizonNs = runs.reduce((most, run) => Math.max(most, run.simulatedNs), 0);
  if (horizonNs === 0 || !isOpenEnded(scenario)) return scenario;
  const thresholds = scenario.thresholds.map((threshold) => {
    const { window } = threshold;
    const toNs = Math.max(window.fromNs, Math.min(window.toNs, horizonNs));
    return { ...threshold, window: { ...window, toNs } };
  });
  return { ...scenario, horizonNs, warmupNs: Math.min(scenario.warmupNs, horizonNs), thresholds };
}
