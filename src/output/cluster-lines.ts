/** Prints the size of a cluster and the use of its control-plane components. */

import type { ClusterSize } from '../analyze/cluster/cluster-size.ts';
import type { ComponentForecast, ForecastRange } from '../plan/forecast.ts';
import { type Block, lines, right, table } from './answer.ts';
import { counted, formatBytes } from './format.ts';

/** 18500 -> 18,500; the unit stays. */
export function grouped(value: string): string {
  return value.replace(/^\d+/, (digits) => digits.replace(/\B(?=(\d{3})+$)/g, ','));
}

export function clusterText({ nodes, pods }: ClusterSize): string {
  const size = grouped(counted(nodes, 'node'));
  return pods === 0 ? size : `${size} and ${grouped(counted(pods, 'pod'))}`;
}

export function formatCores(cores: number): string {
  return cores.toFixed(cores < 0.1 ? 3 : cores < 10 ? 2 : 0);
}

function rangeText({ low, high }: ForecastRange, format: (value: number) => string): string {
  return format(low) === format(high) ? format(high) : `${format(low)} to ${format(high)}`;
}

/** The use of each component. */
export function forecastBlocks(forecast: readonly ComponentForecast[] = []): Block[] {
  const rows = forecast.map(({ component, cores, bytes }) => [
    component,
    rangeText(cores, formatCores),
    rangeText(bytes, formatBytes),
  ]);
  const hasRange = forecast.some(
    ({ cores, bytes }) => cores.low < cores.high || bytes.low < bytes.high,
  );
  const note = 'Unexplained use may stay fixed or grow. The plan covers the top of each range.';
  return [table(['component', right('cores'), right('memory')], rows), lines(hasRange ? note : '')];
}
