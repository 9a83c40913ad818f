/** Prepares the sides of a gate when the benchmark itself is what changes. */

import { InvalidScenario } from '../../host/invalid-scenario.ts';
import type { Messages } from '../../host/messages.ts';
import { hasBenchmark } from '../../questions/gate/cluster/cluster.ts';
import { plainScenario } from '../../questions/gate/layers.ts';
import { toolOf } from '../../scenario/benchmark/tools.ts';
import { problemTexts } from '../../scenario/syntax/problem.ts';
import type { Benchmarks } from '../benchmark/compose.ts';
import type { Side } from './sides.ts';

export function isBenchmarkSide(side: Side): boolean {
  if (side.kind !== 'scenario') return false;
  return (
    toolOf(side.text) !== null ||
    (side.text.includes('benchmark') && hasBenchmark(plainScenario(side)))
  );
}

/** Each side keeps its own templates. `path` is its file, without a git ref. */
export function onCluster(side: Side, path: string, benchmarks: Benchmarks, io: Messages): Side {
  if (side.kind !== 'scenario' || (toolOf(side.text) === null && !benchmarks.hasFlags)) return side;
  const composed = benchmarks.compose(side, path);
  if (composed.problems.length > 0) throw new InvalidScenario(problemTexts(composed.problems));
  io.err(benchmarks.takeAssumptions());
  return { ...composed, kind: 'scenario' };
}
