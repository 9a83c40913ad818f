/** Distributions as plain data, their means and quantiles, and samplers that draw from them. */
import { checkedProperties, pushInward } from './properties-of.ts';
import type { DistributionSpec, StallSpec } from './spec.ts';

export { checkDistribution } from './check.ts';
export { describe } from './describe.ts';

export { createSampler, type Sampler } from './sampler.ts';
export type { SlowRuns } from './slow-runs.ts';
export type * from './spec.ts';

/**
 * Returns the mean before rounding; Infinity if it diverges. The mean of a mixture depends on when
 * the draws happen (docs/models/statistics.md).
 */
export function mean(spec: DistributionSpec): number {
  return checkedProperties(spec).mean;
}

/** The p-quantile before rounding, 0 < p < 1. */
export function quantile(spec: DistributionSpec, p: number): number {
  return checkedProperties(spec).quantile(p);
}

/** Returns the function that gives the probability of a value of at most `x`. */
export function cdfOf(spec: DistributionSpec): (x: number) => number {
  const properties = checkedProperties(spec);
  return (x) => properties.cdf(x);
}

/** Whether two draws can differ; a scenario in which nothing is random needs one replication. */
export function isRandom(spec: DistributionSpec): boolean {
  return checkedProperties(spec).random;
}

/** A distribution between its stalls, and its stalls. A scale or a shift is applied to both. */
export function splitStalls(spec: DistributionSpec): {
  readonly body: DistributionSpec;
  readonly stall?: StallSpec;
} {
  const flat = pushInward(spec);
  return flat.kind === 'mixture' ? { body: flat.body, stall: flat.stall } : { body: spec };
}
