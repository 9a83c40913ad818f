/** Warns about anomalies in a cluster's initial pods. */
import type { RunWarning } from '../result.ts';

export function unplacedWarning(unplaced: number): RunWarning[] {
  if (unplaced === 0) return [];
  const message = `${unplaced} initial pods do not fit on any node and start as Pending`;
  const hint =
    '`wavetank explain-pod` prints the reason. Add nodes, or lower replicas or requests.';
  return [{ code: 'unplaced', message, hint }];
}

export function overfullWarning([first, ...others]: readonly string[]): RunWarning[] {
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : `, and ${others.length} more`;
  const message = `pods assigned to a node request more than its allocatable resources: ${first}${more}`;
  const hint = 'They run there anyway. Remove `nodes` from their object sets to place them again.';
  return [{ code: 'overfull', message, hint }];
}
