/** Prints the size of a cluster, and numbers of cores. */

import type { ClusterSize } from '../analyze/cluster/cluster-size.ts';
import { counted } from './format.ts';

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
