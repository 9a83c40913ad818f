/** Test bed: an empty simulation that holds only what a test builds. */
import { Constants, Simulation } from '../../engine/core/index.ts';
import { Metrics, type MetricsResult } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';

export const US = 1e3;
export const MS = 1e6;
export const S = 1e9;

export function testBed(horizonNs: number, seed = 'resource', warmupNs = 0): ModelContext {
  return {
    sim: new Simulation({ seed, horizonNs }),
    metrics: new Metrics({ warmupNs, horizonNs, cutsNs: [], seriesIntervalNs: 0 }),
    constants: new Constants([]),
  };
}

/** Runs to the end of the simulation, calling `metrics.cut` whenever it is due. */
export function runToEnd({ sim, metrics }: ModelContext): MetricsResult {
  const cutType = sim.eventType('test/cut', () => {
    metrics.cut(sim.nowNs);
    planCut();
  });
  const planCut = () => {
    if (metrics.nextCutNs() < sim.horizonNs) sim.scheduleAt(metrics.nextCutNs(), cutType);
  };
  planCut();
  while (!sim.finished) sim.advance(1_000_000);
  return metrics.finish(sim.horizonNs);
}
