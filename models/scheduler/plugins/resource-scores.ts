/**
 * Computes resource scores, 0 to 100: NodeResourcesFit (LeastAllocated or MostAllocated, with equal
 * CPU and memory weights) and NodeResourcesBalancedAllocation. Uses integer arithmetic, as in Go.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/noderesources/{least_allocated,
 * most_allocated,balanced_allocation,resource_allocation}.go.
 */
import type { NodeTable } from '../cache/node-table.ts';
import type { PodRequest } from '../cache/pod-entry.ts';

export const MAX_NODE_SCORE = 100;

export type ScoringStrategy = 'LeastAllocated' | 'MostAllocated';

export function fitScore(
  strategy: ScoringStrategy,
  request: PodRequest,
  table: NodeTable,
  row: number,
): number {
  let score = 0;
  let weight = 0;
  const cpu = table.allocCpu[row];
  if (cpu !== 0) {
    score += share(strategy, table.nonZeroCpu[row] + request.incomingCpu, cpu);
    weight++;
  }
  const memory = table.allocMemory[row];
  if (memory !== 0) {
    score += share(strategy, table.nonZeroMemory[row] + request.incomingMemory, memory);
    weight++;
  }
  return weight === 0 ? 0 : Math.floor(score / weight);
}

function share(strategy: ScoringStrategy, requested: number, capacity: number): number {
  if (strategy === 'MostAllocated') {
    // Requests can exceed the capacity, because pods without requests are given defaults.
    return Math.floor((Math.min(requested, capacity) * MAX_NODE_SCORE) / capacity);
  }
  if (requested > capacity) return 0;
  return Math.floor(((capacity - requested) * MAX_NODE_SCORE) / capacity);
}

/** Scores CPU and memory balance; 0 for best-effort pods. With `byChange`, no change gives 75. */
export function balancedScore(
  request: PodRequest,
  table: NodeTable,
  row: number,
  byChange: boolean,
): number {
  if (request.cpu === 0 && request.memory === 0) return 0;
  const after = balanceWith(request.cpu, request.memory, table, row);
  if (!byChange) return after;
  const half = MAX_NODE_SCORE / 2;
  return half + Math.floor((half + after - balanceWith(0, 0, table, row)) / 2);
}

function balanceWith(cpuMilli: number, bytes: number, table: NodeTable, row: number): number {
  const cpu = table.allocCpu[row];
  const memory = table.allocMemory[row];
  if (cpu === 0 || memory === 0) return MAX_NODE_SCORE;
  const cpuFraction = Math.min(1, (table.usedCpu[row] + cpuMilli) / cpu);
  const memoryFraction = Math.min(1, (table.usedMemory[row] + bytes) / memory);
  const std = Math.abs((cpuFraction - memoryFraction) / 2);
  return Math.trunc((1 - std) * MAX_NODE_SCORE);
}
