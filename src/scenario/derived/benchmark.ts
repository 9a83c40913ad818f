/** Finds a scenario's benchmark, and the names of its figures. */
import { BENCHMARK_METRICS, parseSelector } from '../../../engine/metrics/index.ts';
import type { BenchmarkScenario, Scenario } from '../../../spec/scenario/index.ts';

export function benchmarkOf({
  kubernetes,
}: Pick<Scenario, 'kubernetes'>): BenchmarkScenario | null {
  return kubernetes?.load.find((load) => load.kind === 'benchmark')?.benchmark ?? null;
}

/** The name of the benchmark's figure that a threshold selects; undefined for other metrics. */
export function benchmarkFigureName(metric: string): string | undefined {
  if (metric === BENCHMARK_METRICS.skipped) return 'skipped checks';
  const isOwn = Object.values(BENCHMARK_METRICS).some((name) => metric.startsWith(`${name}{`));
  if (!isOwn || !metric.endsWith('}')) return undefined;
  return parseSelector(metric).matchers.find(({ operator }) => operator === '=')?.value;
}
