/** What is odd about the pods that a cluster has when its run begins. */
import type { RunWarning } from './result.ts';

export function unplacedWarning(unplaced: number): RunWarning[] {
  if (unplaced === 0) return [];
  const message = `${unplaced} pods of the start found no node: they begin as Pending`;
  const hint = 'wavetank explain-pod says why; more nodes, fewer replicas or smaller requests help';
  return [{ code: 'unplaced', message, hint }];
}

export function overfullWarning([first, ...others]: readonly string[]): RunWarning[] {
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : `, and ${others.length} more`;
  const message = `the pods that name a node need more than it has: ${first}${more}`;
  const hint = 'they run there all the same; without `nodes` in their sets they are placed anew';
  return [{ code: 'overfull', message, hint }];
}
